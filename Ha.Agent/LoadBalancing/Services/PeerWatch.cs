using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>
/// Reports HAProxies that do not share their stick tables, and updates the peers section when a node is added or
/// changes its address. Belongs to one thread.
/// </summary>
/// <param name="directory">The nodes' current entries.</param>
/// <param name="showPeers">The output of <c>show peers</c> for a resource; null if there is no response.</param>
/// <param name="regenerate">Starts a rollout of a set's generated files.</param>
internal sealed class PeerWatch(ServiceHost host, PeerDirectory directory, Func<string, string?> showPeers,
    Action<string> regenerate, TimeProvider time)
{
    public const string FindingKind = "tablesNotShared";

    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    /// <summary>HAProxy reconnects within seconds of a reload, and an update of the section takes two rounds.</summary>
    private const int RoundsUntilFinding = 4;

    private const int RoundsPerRollout = 30;

    private Dictionary<string, Streaks> streaks = [];
    private ImmutableArray<ServiceFinding> findings = [];
    private long? lastRound;

    /// <summary>Runs a round if one is due, and returns the findings.</summary>
    /// <param name="runsOn">The nodes on which a resource is started.</param>
    public ImmutableArray<ServiceFinding> Poll(
        ConfigurationDocument document, ViewSnapshot view, Func<string, IEnumerable<string>> runsOn)
    {
        if (!document.Services.Any(ServiceRenderer.HasTable)) return [];
        if (lastRound is { } last && time.GetElapsedTime(last) < Interval) return findings;
        var (topology, before) = (new ServiceTopology(document), streaks);
        (lastRound, streaks, findings) = (time.GetTimestamp(), [], []);
        foreach (var resource in topology.Haproxies.Where(id => topology.ServicesOf(id).Any(ServiceRenderer.HasTable)))
        {
            if (host.Haproxy(resource) is not { } haproxy || host.Committed(resource) is not { } content) continue;
            var stored = PeerFiles.Read(content, haproxy.Layout, host.Blobs);
            var unconnected = FindUnconnected(resource, stored, [.. runsOn(resource).Intersect(view.Members)]);
            var previous = before.GetValueOrDefault(resource);
            var isCoordinator = view.Coordinator == host.Node;
            var streak = streaks[resource] = new(unconnected.Count == 0 ? 0 : previous.Unconnected + 1,
                isCoordinator && !directory.Merge(resource, stored).SequenceEqual(stored) ? previous.Outdated + 1 : 0);
            if (isCoordinator) directory.Request(resource, view.Members);
            if (streak.Outdated % RoundsPerRollout == 1) regenerate(resource);
            if (streak.Unconnected < RoundsUntilFinding) continue;
            findings = findings.Add(new(host.Node, resource, FindingKind,
                LoadBalancerMessages.TablesNotShared(host.Node, unconnected).Text,
                LoadBalancerMessages.TablesNotSharedRemedy(topology.PeerPortOf(resource)).Text));
        }

        return findings;
    }

    /// <summary>Whether the output of <c>show peers</c> has an established connection to a peer.</summary>
    public static bool IsConnected(string output, TablePeer peer)
    {
        var id = $" id={peer.Name}(remote,active) ";
        foreach (var line in output.AsSpan().EnumerateLines())
        {
            if (line.Contains(id, StringComparison.Ordinal))
                return line.Contains(" last_status=ESTA", StringComparison.Ordinal);
        }

        return false;
    }

    private List<string> FindUnconnected(string resource, ImmutableArray<TablePeer> stored, List<string> running) =>
        running.Remove(host.Node) && running.Count > 0 && showPeers(resource) is { } output
            ? running.FindAll(node => !stored.Any(peer => peer.Node == node && IsConnected(output, peer))) : [];

    /// <summary>The consecutive rounds with a missing connection, and with an outdated section.</summary>
    private readonly record struct Streaks(int Unconnected, int Outdated);
}
