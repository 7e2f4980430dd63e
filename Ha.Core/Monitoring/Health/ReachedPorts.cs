using Ha.Core.Configuration;
using Ha.Core.Driver;

namespace Ha.Core.Monitoring.Health;

/// <summary>
/// Remembers the ports that one node has reached on another. Only those can show that a move has failed: a firewall may
/// separate the nodes on purpose.
/// </summary>
public sealed class ReachedPorts
{
    private const int MaxRemembered = 4096;

    /// <summary>A former owner may reach itself during a handover, and its probe needs this long to fail.</summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(5);

    private ImmutableHashSet<(string Address, int Port)> reached = [];
    private ImmutableHashSet<(string Address, int Port, string? On)> failing = [];
    private readonly Dictionary<string, MonotonicTime> settledAt = new(StringComparer.Ordinal);
    private ClusterSnapshot? previous;

    /// <summary>Evaluates the previous snapshot, which was valid until now.</summary>
    public void Observe(ClusterSnapshot current, MonotonicTime now)
    {
        (var cluster, previous) = (previous, current);
        if (cluster is not { Transition: null, ServiceProbes.IsEmpty: false }) return;
        if (reached.Count + failing.Count > MaxRemembered) (reached, failing) = ([], []);
        foreach (var on in cluster.Groups.SelectMany(static group => group.Resources)
            .SelectMany(static resource => resource.Nodes).Where(static on => on.Drain is not null))
            settledAt[on.Node] = now + SettleTime;
        foreach (var port in cluster.ServiceProbes
            .Where(probe => !probe.IsStandby && probe.From != probe.On
                && now >= settledAt.GetValueOrDefault(probe.From, now))
            .GroupBy(static probe => (probe.Address, probe.Port, probe.On)))
        {
            if (port.Any(static probe => probe is { Problem: null } or { IsSilent: true } or { IsGatewayError: true }))
            {
                reached = reached.Add((port.Key.Address, port.Key.Port));
                failing = failing.Remove(port.Key);
            }
            else failing = failing.Add(port.Key);
        }
    }

    /// <summary>The ports that accepted connections on a node. May be called on any thread.</summary>
    public ImmutableArray<MovedPort> On(string node, IEnumerable<string> groups, ActiveConfiguration configuration) =>
    [
        .. groups.SelectMany(group => configuration.GroupNamed(group)?.Resources ?? [])
            .Join(reached.Where(port => !failing.Contains((port.Address, port.Port, node))),
                static resource => resource.Vip?.Address, static port => port.Address,
                static (resource, port) => new MovedPort(resource.Id, port.Port))
            .OrderBy(static port => port.Port).Take(MoveEvidence.MaxPorts),
    ];
}
