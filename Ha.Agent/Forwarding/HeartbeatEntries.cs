using Ha.Agent.Linux.Netlink;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Primitives;

namespace Ha.Agent.Forwarding;

/// <summary>
/// Protects the conntrack entries of heartbeats. A full table evicts flows without replies, and then drops their
/// packets; mirroring fills the tables of all nodes at once. <c>notrack</c> would fail firewalls that match states.
/// </summary>
internal sealed class HeartbeatEntries(IEnumerable<MediumDefinition> media)
{
    private const int MaxEntries = 1024;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly HashSet<int?> ports = [.. media.Select(static medium =>
        (medium as UnicastMedium)?.Port ?? (medium as BroadcastMedium)?.Port ?? (medium as MulticastMedium)?.Port)];

    private MonotonicTime next;

    public void Advance(MonotonicTime now)
    {
        if (now < next) return;
        next = now + Interval;
        using var table = new FlowTable();
        List<Flow> found = [];
        table.List(mark: 0, FlowMark.PrefixMask, (flow, _) =>
        {
            if (flow.IsUdp && ports.Contains(flow.Original.TargetPort) && found.Count < MaxEntries) found.Add(flow);
        });
        found.ForEach(table.Assure);
    }
}
