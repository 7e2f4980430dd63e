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

    private readonly HashSet<(string Address, int Port)> reached = [];
    private readonly HashSet<(string Address, int Port, string? On)> failing = [];
    private readonly Dictionary<string, MonotonicTime> settledAt = new(StringComparer.Ordinal);
    private ClusterSnapshot? previous;

    /// <summary>Evaluates the previous snapshot, which was valid until now.</summary>
    public void Observe(ClusterSnapshot current, MonotonicTime now)
    {
        (var cluster, previous) = (previous, current);
        if (cluster is not { Transition: null, ServiceProbes.IsEmpty: false }) return;
        if (reached.Count + failing.Count > MaxRemembered)
        {
            reached.Clear();
            failing.Clear();
        }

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
                reached.Add((port.Key.Address, port.Key.Port));
                failing.Remove(port.Key);
            }
            else failing.Add(port.Key);
        }
    }

    /// <summary>The ports that accepted connections before a move.</summary>
    public ImmutableArray<MovedPort> Before(VerifyMove move, ActiveConfiguration configuration) =>
    [
        .. move.Groups.SelectMany(group => configuration.GroupNamed(group)?.Resources ?? [])
            .Join(reached.Where(port => !failing.Contains((port.Address, port.Port, move.From))),
                static resource => resource.Vip?.Address, static port => port.Address,
                static (resource, port) => new MovedPort(resource.Id, port.Port))
            .OrderBy(static port => port.Port).Take(MoveEvidence.MaxPorts),
    ];
}
