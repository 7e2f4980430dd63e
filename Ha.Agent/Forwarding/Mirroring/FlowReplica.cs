using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Primitives;

namespace Ha.Agent.Forwarding.Mirroring;

/// <summary>The standby's side of mirroring: writes the peers' connections into the kernel's table.</summary>
internal sealed class FlowReplica(FlowChannel channel, FlowTable table)
{
    /// <summary>The lifetime of an entry whose connection may not exist. Its next packet extends it.</summary>
    private static readonly TimeSpan Probation = TimeSpan.FromMinutes(2);

    /// <summary>The time that the transport has to retransmit a message.</summary>
    private static readonly TimeSpan GapTimeout = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, Copy> copies = new(StringComparer.Ordinal);

    /// <summary>The virtual IPs whose owner's table is complete here.</summary>
    public IEnumerable<UInt128> Copied =>
        copies.Values.Where(static copy => copy.IsComplete).SelectMany(static copy => copy.Addresses);

    public bool HasReturned(string peer, UInt128 address) =>
        copies.GetValueOrDefault(peer) is { IsComplete: true } copy && copy.Returned.Contains(address);

    public void Receive(string peer, FlowMessage message, LocalFlows local, MonotonicTime now)
    {
        if (!copies.TryGetValue(peer, out var copy) || copy.Series < message.Series)
            copies[peer] = copy = new(message.Series);
        if (copy.Series != message.Series) return;
        if (message is { Kind: FlowMessage.Owns, Address: { } owned }) copy.Addresses.Add(owned);
        else if (message is { Kind: FlowMessage.Returns, Address: { } returned }) copy.Returned.Add(returned);
        else if (message.Kind == FlowMessage.Checkpoint && copy.Checkpoint is null)
            (copy.Checkpoint, copy.RequestAt) = (message, now + (copy.IsDamaged ? RetryDelay : GapTimeout));
        else if (message.Kind == FlowMessage.Flows) Apply(copy, message, local);
    }

    /// <summary>Confirms the checkpoints up to which the table is complete.</summary>
    public void Advance(LocalFlows local, MonotonicTime now)
    {
        foreach (var (peer, copy) in copies)
        {
            if (copy.Checkpoint is not { } checkpoint) continue;
            if (!copy.IsDamaged && channel.HasAll(peer, copy.Series, checkpoint.Number))
            {
                Sweep(copy, local);
                copy.IsComplete = true;
                if (local.IsReady) channel.Confirm(peer, checkpoint);
            }
            else if (now < copy.RequestAt) continue;
            else channel.RequestSeries(peer, copy.Series);
            copy.Checkpoint = null;
        }
    }

    /// <summary>Requests all tables again, because the kernel's may differ from what was received.</summary>
    public void Invalidate()
    {
        foreach (var (peer, copy) in copies.Where(static entry => !entry.Value.IsDamaged))
        {
            copy.IsDamaged = true;
            channel.RequestSeries(peer, copy.Series);
        }
    }

    public void KeepOnly(IEnumerable<string> peers)
    {
        foreach (var gone in copies.Keys.Except(peers).ToList()) copies.Remove(gone);
    }

    private static TimeSpan LifetimeOf(Flow flow, LocalFlows local) =>
        (local.Services.GetValueOrDefault(flow.ServerId)?.Timeout(flow.IsUdp)
            ?? ForwardedService.DefaultTimeout(flow.IsUdp))
        + ((flow.IsUdp ? FlowPublisher.UdpRefresh : FlowPublisher.TcpRefresh) * 2);

    private void Apply(Copy copy, FlowMessage message, LocalFlows local)
    {
        var isLate = message.Number < copy.Newest;
        copy.Newest = Math.Max(copy.Newest, message.Number);
        List<FlowRecord> adopted = [];
        foreach (var (change, flow) in FlowRecords.Read(message.Value))
        {
            // This host tracks the connections of its own programs under the same addresses.
            if (local.HostAddresses.Contains(flow.Original.Source) || local.HostAddresses.Contains(flow.Reply.Source))
                continue;
            foreach (var any in copies.Values) any.Note(flow);
            if (!local.Owned.Contains(flow.Original.Target)) copy.IsDamaged |= !TryCopy(change, flow, isLate, local);
            else if (TryAdopt(change, flow, local))
                adopted.Add(new(change == FlowChange.Opening ? FlowChange.Opened : change, flow));
        }

        // This node's own table was sent without them.
        channel.Publish(adopted);
    }

    // A retransmitted opening must not shorten the life of a connection that has opened since.
    private bool TryCopy(FlowChange change, Flow flow, bool isLate, LocalFlows local)
    {
        if (change >= FlowChange.Closed)
        {
            table.Delete(flow);
            return true;
        }

        return change != FlowChange.Opening ? table.Replace(flow, LifetimeOf(flow, local)) == Errno.None
            : (isLate ? table.Create(flow, Probation) : table.Replace(flow, Probation)) is Errno.None or Errno.Exists;
    }

    // The owner's entries are current, so a former owner only adds those that it has seen last.
    private bool TryAdopt(FlowChange change, Flow flow, LocalFlows local)
    {
        if (change == FlowChange.Closed) return table.Delete(flow);
        return change != FlowChange.Expired
            && table.Create(flow, change == FlowChange.Listed ? Probation : LifetimeOf(flow, local)) == Errno.None;
    }

    // Deletes the connections that have ended while this node was not listening.
    private void Sweep(Copy copy, LocalFlows local)
    {
        if (copy.Seen is not { } seen) return;
        List<Flow> ended = [];
        table.ListMirrored((flow, _) =>
        {
            if (copy.Addresses.Contains(flow.Original.Target) && !local.Owned.Contains(flow.Original.Target)
                && !seen.Contains(flow.GetHashCode())) ended.Add(flow);
        });
        foreach (var flow in ended) table.Delete(flow);
        copy.Seen = null;
    }

    private sealed class Copy(ulong series)
    {
        private const int MaxSeen = 4 * ClientConnection.MaxPerNode;

        public ulong Series => series;

        public HashSet<UInt128> Addresses { get; } = [];

        public HashSet<UInt128> Returned { get; } = [];

        public bool IsComplete { get; set; }

        /// <summary>The hashes of the connections that the sweep keeps; null after it.</summary>
        public HashSet<int>? Seen { get; set; } = [];

        public FlowMessage? Checkpoint { get; set; }

        public MonotonicTime RequestAt { get; set; }

        public long Newest { get; set; }

        public bool IsDamaged { get; set; }

        public void Note(Flow flow)
        {
            if (Seen?.Add(flow.GetHashCode()) == true && Seen.Count > MaxSeen) Seen = null;
        }
    }
}
