using System.Net;
using Ha.Api.Access.Security;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Ha.Hosting;

namespace Ha.Api.Access.Networks;

/// <summary>Gives the cluster's further networks to the <see cref="NetworkGate"/> of each program.</summary>
internal static class NetworkAdmission
{
    public static void AddTo(IServiceCollection parts) =>
        parts.AddRunning<NetworkStore>().AddHostedService<NetworkChangeListener>();

    public static void UseNetworkGate(this WebApplication app)
    {
        var parts = app.Services;
        var gate = new NetworkGate(
            () => Task.FromResult(
                Further(parts.GetRequiredService<NetworkStore>(), parts.GetRequiredService<AgentClient>())),
            static (context, text) => new ProblemResult(ProblemType.NotAdmitted, text).ExecuteAsync(context),
            parts.GetRequiredService<TimeProvider>());
        app.Use(gate.InvokeAsync);
    }

    public static void MapNetworks(this WebApplication app) => app.MapGet($"{RequestLimits.SignInPath}/networks",
            static (NetworkStore store, AgentClient agent) =>
                TypedResults.Ok(new AdmittedNetworks([.. Further(store, agent).Distinct(StringComparer.Ordinal)])))
        .WithTags("Sign-in").AllowAnonymous().AddEndpointFilter(KnownQuery.Filter)
        .WithName("getAdmittedNetworks").WithSummary("Get the admitted networks")
        .WithDescription("Returns the networks that the dashboards admit, besides private ones and their own subnets.")
        .WithProblems(ProblemType.TooManyRequests, ProblemType.InternalError);

    public static string OfHost(IPAddress address) => $"{address}/{address.GetAddressBytes().Length * 8}";

    private static IEnumerable<string> Further(NetworkStore store, AgentClient agent) =>
        NetworkStore.AdmittedIn(store.All).Concat((agent.State.Snapshot?.Nodes ?? []).SelectMany(AddressesOf)
            .Select(static text => IPAddress.TryParse(text, out var address) ? OfHost(address) : null)
            .OfType<string>());

    // A peer's dashboard connects from the address of its heartbeats, or from that of its default route.
    private static IEnumerable<string?> AddressesOf(NodeSnapshot node) =>
        node.Links.Select(static link => link.Destination).Concat(node.DefaultRouteSources ?? []);
}
