using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Primitives;

namespace Ha.Agent.Checks;

/// <summary>Whether another node would serve a group's clients better. It reads probe results and sends nothing.
/// </summary>
/// <param name="snapshot">The latest snapshot; null before the first.</param>
/// <param name="findBusy">Why an HAProxy of this node may not respond in time; null if it should.</param>
/// <param name="countConnectFailures">How often the local HAProxies have failed to connect; null if unknown.</param>
internal sealed class ServiceCheck(
    Func<ClusterSnapshot?> snapshot, Func<string?> findBusy, Func<long?> countConnectFailures) : ICheckKind
{
    /// <summary>Connections to an unreachable server fail in waves, one <c>timeout connect</c> apart.</summary>
    private static readonly TimeSpan ConnectFailureWindow = TimeSpan.FromSeconds(12);

    private readonly Lock gate = new();
    private readonly Dictionary<string, GroupHistory> byGroup = new(StringComparer.Ordinal);

    public CheckFinding Probe(CheckAttempt attempt) =>
        FindFault(attempt.Check.Group!) is var (fault, history) && !IsOverloaded(history)
            ? CheckFinding.Bad(fault) with
            {
                IsConclusive = history.Comparison.IsConclusive,
                SparesConnections = history.Comparison.SparesConnections,
            }
            : CheckFinding.Good(ServiceCheckMessages.ServiceCheckPassed());

    // An overload would follow the virtual IP to the idle standby. Requests that wait for unreachable servers also
    // exhaust the connection limit, but are no overload.
    private bool IsOverloaded(GroupHistory history)
    {
        var (count, now) = (countConnectFailures(), LoopClocks.Monotonic);
        bool cannotConnect;
        lock (gate)
        {
            if (count > history.ConnectFailures) history.ConnectFailedAt = now;
            history.ConnectFailures = count ?? history.ConnectFailures;
            cannotConnect = now - history.ConnectFailedAt < ConnectFailureWindow;
        }

        return !cannotConnect && findBusy() is not null;
    }

    private (Message Fault, GroupHistory History)? FindFault(string group)
    {
        lock (gate)
        {
            if (snapshot() is not { } cluster) return null;
            foreach (var removed in byGroup.Keys.Except(cluster.Groups.Select(static known => known.Id)).ToList())
                byGroup.Remove(removed);
            if (!byGroup.TryGetValue(group, out var history)) byGroup[group] = history = new GroupHistory();
            if (history.Comparison.FindFault(cluster, group, LoopClocks.Monotonic) is { } fault)
                return (fault, history);
            history.ConnectFailures = null;
            return null;
        }
    }

    private sealed class GroupHistory
    {
        public ServiceComparison Comparison { get; } = new();

        /// <summary>The last count during the current fault; null if there is none.</summary>
        public long? ConnectFailures { get; set; }

        public MonotonicTime? ConnectFailedAt { get; set; }
    }
}
