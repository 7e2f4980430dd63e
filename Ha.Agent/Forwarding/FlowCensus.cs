using Ha.Agent.Addresses.Clients;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Primitives;

namespace Ha.Agent.Forwarding;

/// <summary>Counts the connections that this node forwards, and ends those that must not continue.</summary>
internal sealed class FlowCensus : IDisposable
{
    /// <summary>The pause after a listing, in multiples of its CPU time.</summary>
    private const int Pause = 100, Tickles = 3;

    private const int MaxClients = 8192;

    private static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(2);

    private readonly FlowTable table = new();
    private readonly Dictionary<UInt128, HeldAddress> tickledFrom = [];
    private readonly HashSet<UInt128> clients = [];
    private TickleSender? resets;

    public MonotonicTime Next { get; private set; }

    /// <summary>The open connections of each server id.</summary>
    public Dictionary<uint, int> Open { get; private set; } = [];

    /// <summary>The virtual IP of each TCP connection that the last run has ended because it has no service.</summary>
    public List<UInt128> Withdrawn { get; } = [];

    /// <param name="owned">Only their owner judges the connections of virtual IPs; a standby may be cut off.</param>
    /// <param name="afterChange">Also finds the UDP flows that began without the rules, and would bypass them.</param>
    public void Run(List<SelectedServers> services, IReadOnlySet<UInt128> owned, bool afterChange, MonotonicTime now)
    {
        var (open, ended, start) = (new Dictionary<uint, int>(), new List<Flow>(), LoopCalls.ThreadCpuTime());
        Dictionary<(UInt128, ushort, bool), SelectedServers?> byPort = [];
        HashSet<uint> known = [.. services.SelectMany(static one => one.Service.Servers).Select(static one => one.Id)];
        Withdrawn.Clear();
        var mask = afterChange ? 0 : FlowMark.PrefixMask;
        if (owned.Count > 0 || afterChange) table.List(FlowMark.Prefix & mask, mask, Judge);
        (Open, Next) = (open, now + MinInterval + ((LoopCalls.ThreadCpuTime() - start) * Pause));
        foreach (var flow in ended) End(flow, now);

        void Judge(Flow flow, FlowState state)
        {
            var isOwned = owned.Contains(flow.Original.Target);
            var isForwarded = (flow.Mark & FlowMark.PrefixMask) == FlowMark.Prefix;
            if (isForwarded && clients.Count < MaxClients) clients.Add(flow.Original.Source);
            if (!isForwarded)
            {
                if (isOwned && (flow.IsUdp || state == FlowState.SynSent) && ServiceOf(flow) is not null)
                    ended.Add(flow);
            }
            else if (ServiceOf(flow) is not { } selected)
            {
                ended.Add(flow);
                if (!flow.IsUdp && state == FlowState.Established) Withdrawn.Add(flow.Original.Target);
            }
            else if (state >= FlowState.LastAck || (!isOwned && FlowMark.IsMirrored(flow.Mark))) return;
            else if (MustEnd(flow, selected, isRemoved: !known.Contains(flow.ServerId))) ended.Add(flow);
            else open[flow.ServerId] = open.GetValueOrDefault(flow.ServerId) + 1;
        }

        SelectedServers? ServiceOf(Flow flow)
        {
            var (address, port) = (flow.Original.Target, flow.Original.TargetPort);
            return byPort.TryGetValue((address, port, flow.IsUdp), out var found) ? found
                : byPort[(address, port, flow.IsUdp)] =
                    services.Find(one => one.Service.Serves(new(ClientConnection.Show(address), port), flow.IsUdp));
        }
    }

    /// <summary>Whether one of these has had a connection. Without any client, or with a crowd, all count.</summary>
    /// <param name="own">This node's addresses, whose programs do not count as clients.</param>
    public bool KnowsAny(IEnumerable<UInt128> addresses, HashSet<UInt128> own) =>
        clients.IsSubsetOf(own) || clients.Count == MaxClients || clients.Overlaps(addresses);

    /// <summary>Provokes the resets of ended connections.</summary>
    /// <returns>When it is due again; never if all are done.</returns>
    public MonotonicTime SendResets(MonotonicTime now)
    {
        resets?.Advance(tickledFrom, now);
        if (resets?.IsOver(now) == false) return resets.Next;
        resets?.Dispose();
        tickledFrom.Clear();
        resets = null;
        return MonotonicTime.Never;
    }

    public void Dispose()
    {
        resets?.Dispose();
        table.Dispose();
    }

    // As in HAProxy, a change lets TCP connections finish. A UDP flow need never finish.
    private static bool MustEnd(Flow flow, SelectedServers selected, bool isRemoved) =>
        selected.Evicted.Contains(flow.ServerId) || (isRemoved && (flow.IsUdp || selected.Service.UsesOneServer))
        || (flow.IsUdp && !selected.Service.Admits(ClientConnection.AddressOf(flow.Original.Source)));

    // Both ends would otherwise wait: the client for a response, and a database with its locks.
    private void End(Flow flow, MonotonicTime now)
    {
        if (!table.Delete(flow) || flow.IsUdp) return;
        ClientConnection[] ends = flow.Reply.Target == flow.Original.Source ? [flow.Original.AtTarget]
            : [flow.Original.AtTarget, flow.Reply.AtTarget];
        foreach (var end in ends) tickledFrom[end.Own] = new(Resource: "", InterfaceIndex: 0, Tickles);
        (resets ??= new()).AddLocal(ends, now);
    }
}
