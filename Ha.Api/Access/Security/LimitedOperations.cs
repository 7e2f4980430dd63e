using System.Collections.Frozen;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Rest.Problems;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.Authorization;

namespace Ha.Api.Access.Security;

/// <summary>
/// The REST operations that a caller with a <see cref="ServiceLimit"/> may use, and with which arguments. Any other is
/// refused, so a new operation is closed until it is listed here. <see cref="LimitedView"/> reduces the responses.
/// </summary>
internal static class LimitedOperations
{
    private static readonly FrozenDictionary<string, Rule> Rules = new (Rule Admits, string[] Names)[]
    {
        // The caller's own data. The id of a rollout is random, and only the response to its change has it.
        (static (_, _) => true,
        [
            "getCaller", "getOwnAccount", "changeOwnPassword", "addOwnAuthenticator", "removeOwnAuthenticator",
            "addSignOut", "findSignOuts", "listServiceTemplates", "getRollout",
        ]),
        // The view leaves only the caller's part of these.
        (static (_, _) => true,
        [
            "getCluster", "getHaproxy", "listServices", "listAccessLists", "listCertificates", "listSilences",
            "listServiceTrends", "listStatisticsSubjects", "getOperation",
        ]),
        // The agent checks the content of a change.
        (static (call, limit) => limit.Covers(call.HttpContext.GetRouteValue("id") as string),
        [
            "getService", "putService", "deleteService", "listServiceRequests", "silenceService", "endServiceSilence",
        ]),
        (static (call, limit) => limit.Covers(call.Arguments.OfType<ServiceDefinition>().SingleOrDefault()?.Id),
            ["createService"]),
        (static (call, limit) => limit.Covers(call.HttpContext.Request.Query["service"]),
            ["listRequests", "exportRequests", "listTopClients"]),
        (static (call, limit) => new LimitedView(limit).Shows(
            StatisticsSubject.Parse(call.HttpContext.Request.Query["subject"].ToString())), ["getStatistics"]),
        (AdmitsServer, ["setHaproxyServerState"]),
    }.SelectMany(static entry => entry.Names, static (entry, name) => KeyValuePair.Create(name, entry.Admits))
        .ToFrozenDictionary(StringComparer.Ordinal);

    private delegate bool Rule(EndpointFilterInvocationContext call, ServiceLimit limit);

    /// <summary>Refuses an operation that is not listed, before its body is read.</summary>
    public static Task GateAsync(HttpContext context, RequestDelegate next) =>
        LimitRules.Of(context) is not { } limit || context.GetEndpoint() is not { } endpoint
        || endpoint.Metadata.GetMetadata<IAllowAnonymous>() is not null || Rules.ContainsKey(NameOf(context))
        || context.Request.Path.StartsWithSegments(ApiOptions.HubPath, StringComparison.Ordinal)
            ? next(context) : Refusal(limit).ExecuteAsync(context);

    public static async ValueTask<object?> FilterAsync(
        EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        if (LimitRules.Of(call.HttpContext) is not { } limit) return await next(call);
        if (!Rules[NameOf(call.HttpContext)](call, limit)) return Refusal(limit);

        var result = await next(call);
        while (result is INestedHttpResult nested) result = nested.Result;
        if (result is not (IValueHttpResult { Value: { } value } and IStatusCodeHttpResult response)) return result;

        var shown = new LimitedView(limit).Of(value, call.HttpContext.User.Identity!.Name!);
        return shown is null ? Refusal(limit)
            : ReferenceEquals(shown, value) ? result : Results.Json(shown, statusCode: response.StatusCode);
    }

    private static string NameOf(HttpContext context) =>
        context.GetEndpoint()?.Metadata.GetMetadata<IEndpointNameMetadata>()?.EndpointName ?? "";

    // The agent could take a service's name for that of a backend in haproxy.cfg, so it gets the generated name.
    private static bool AdmitsServer(EndpointFilterInvocationContext call, ServiceLimit limit)
    {
        if (call.Arguments is not [string backend, _, ServerStateChange { AllServices: not true }, ..]) return false;

        call.Arguments[0] = backend = ProxyNames.IsGenerated(backend) ? backend
            : ProxyNames.Backend(new() { Id = backend });
        return limit.Covers(ProxyNames.ServiceOf(backend));
    }

    private static ProblemResult Refusal(ServiceLimit limit) => new(ProblemType.Forbidden,
        $"This request is outside your limit ({limit.Describe()}). Name one of your services, or ask an "
        + "administrator.");
}
