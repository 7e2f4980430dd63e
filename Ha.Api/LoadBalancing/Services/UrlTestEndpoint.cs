using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Cluster.Operations;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Services;

/// <summary>The route that a URL would take, and what it really gets.</summary>
internal static class UrlTestEndpoint
{
    private static readonly KnownQuery Parameters = new(
    [
        new("url", "An http, https or tcp URL.") { IsRequired = true },
        new("client", "The client's IP address. Default: one that no list names."),
    ]);

    public static void MapUrlTest(this RouteGroupBuilder api) => api.MapGet("/url-test", TestAsync)
        .WithTags("Services").WithName("testUrl").WithSummary("Test a URL")
        .WithDescription(
            "Returns the service, certificate, rule and servers that a GET request would get, by the definitions and "
            + "the current health. It sends no request and resolves no name, so each virtual IP with that port has "
            + "an item. Those with a matching service come first.")
        .WithMetadata(Parameters).Produces<Page<UrlRoute>>();

    public static void MapSentUrlTest(this RouteGroupBuilder api) => api.MapPost("/url-test", SendAsync)
        .WithTags("Services").WithName("sendUrlTest").WithSummary("Request a URL")
        .WithDescription(
            "Sends a GET request without credentials through the virtual IP from another node, and through each "
            + "node's HAProxy. With 'client' or 'node', it omits the virtual IP. Stating a client needs the permission "
            + "'configure', because the request then passes address rules. It takes at most 10 s.")
        .WithProblems(ProblemType.UnsupportedMediaType, ProblemType.TooLarge).Produces<SentUrlTest>();

    private static async Task<IResult> SendAsync(UrlTest test, AgentQueues agent, HttpContext context)
    {
        AuditNote.Of(context).Set("client", test.Client);
        if (!string.IsNullOrWhiteSpace(test.Client) && !Rights.Has(context.User, Right.Configure))
            return new ProblemResult(ProblemType.Forbidden, "Stating a client needs the permission 'configure'.");
        var reply = await agent.DryRunAsync(
            new(ControlMethod.SendUrlTest) { UrlTest = test with { Url = test.Url ?? "" } }, context.RequestAborted);
        return reply.SentUrlTest is { } sent ? TypedResults.Ok(sent)
            : reply.Rejection is { Errors: [var error] } ? ProblemResult.Malformed(error)
            : AgentQueues.ProblemOf(reply);
    }

    private static async Task<IResult> TestAsync(
        string? url, string? client, AgentQueues agent, CancellationToken cancel)
    {
        var request = new ServiceRequest { Action = ServiceAction.TestUrl, Test = new(url ?? "", client) };
        var reply = await agent.ReadAsync(AgentQueues.Request(request), cancel);
        return reply.Rejection is { Errors: [var error] }
            ? ProblemResult.Malformed(error with { Pointer = error.Pointer.Replace('/', '?') })
            : reply.ToPage(reply.Routes);
    }
}
