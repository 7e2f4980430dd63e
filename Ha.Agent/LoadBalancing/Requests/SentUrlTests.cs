using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Requests;

/// <summary>The control method <c>sendUrlTest</c>: requests a URL through its virtual IPs and each node.</summary>
internal sealed class SentUrlTests(NodeRequests requests, IReadOnlyList<string> nodes, Func<ClusterSnapshot?> cluster)
{
    /// <summary>With these, each node has only one part to send, and the client waits for one time limit.</summary>
    private const int MaxAddresses = RequestProcess.MaxRequests / 2;

    private static readonly ChangeRejection Invalid =
        new() { Kind = ChangeRejectionKind.Invalid, Detail = "the test is invalid" };

    public async Task<ControlReply> RespondAsync(
        ControlRequest control, ConfigurationDocument document, CancellationToken cancel)
    {
        var reply = new ControlReply { Id = control.Id };
        if (control.UrlTest is not { Url: not null } test)
            return reply with { Error = "method sendUrlTest needs the field urlTest with a url" };
        var (url, error) = TestedRequest.Read(test);
        if (test.Node is not null && !nodes.Contains(test.Node, StringComparer.Ordinal))
            error = new("/node", $"Must be a node of the cluster: {string.Join(", ", nodes)}.");
        if (error is not null)
            return reply with { Rejection = Invalid with { Errors = [error] } };

        var topology = new ServiceTopology(document);
        var client = url!.Client?.ToString();
        // Through the virtual IP, the client is always the requesting node.
        string?[] ways = test.Node is not null ? [test.Node] : client is null ? [null, .. nodes] : [.. nodes];
        var seen = await requests.SendAsync([.. AddressesOf(url, topology).SelectMany(_ => ways,
            (address, node) => new UrlRequest(test.Url, address, node, client))], topology, cancel);
        seen = [.. seen.Select(one => BehindFirewall(one, url.Address.Port))];
        var isServed = seen.All(static one => one.Sight != Sight.Failed) && seen.Any(one =>
            one.Sight == Sight.Served && (one.Node is null || seen.All(static other => other.Node is not null)));
        return reply with { SentUrlTest = new(isServed, seen) };
    }

    // A request through a node begins on that node, so it does not pass its firewall.
    private UrlObservation BehindFirewall(UrlObservation seen, int port) =>
        seen is { Sight: Sight.Served, Node: { } node }
        && (cluster()?.Groups ?? []).SelectMany(static group => group.Unreachable ?? []).Any(one =>
            (one.Node, one.Address) == (node, seen.Address) && (one.Ports is [] || one.Ports.Contains(port)))
            ? seen with { Sight = Sight.Failed, Cause = MoveMessages.MoveTargetHidesService(node, port).Text } : seen;

    // Those that route the URL to a service, or else all with its port, which then show how they reject it.
    private static IEnumerable<string> AddressesOf(TestedRequest url, ServiceTopology topology)
    {
        var routes = new UrlRouting(
            topology.Services, ImmutableDictionary<string, ServedCertificate>.Empty, static (_, _) => true).Test(url);
        var isUnrouted = routes[0].Service is null;
        return routes.Where(route => route.Listen is not null && (route.Service is null) == isUnrouted)
            .Select(static route => HostPort.Parse(route.Listen!).Host).Take(MaxAddresses);
    }
}
