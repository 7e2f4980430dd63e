using Ha.Agent.Linux.Netlink;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// Gives each port its own result, where <see cref="ProbeRounds"/> needs only one that answers. A port that has just
/// answered any probe gets no further one. Belongs to the prober's thread.
/// </summary>
internal sealed class PortScan(ProbeMap map, ProbeWire wire)
{
    /// <summary>More closed ports than these do not go into a report.</summary>
    public const int MaxClosed = 32;

    /// <summary>The SYNs of one round. More ports take turns.</summary>
    private const int Budget = 32;

    private volatile OrderedDictionary<PortKey, ScannedPort> ports = [];
    private (List<ProbedAddress>? Addresses, ILookup<string, ushort>? Ports) source;
    private bool hasChanged;
    private int next;

    /// <summary>Whether a port of this node has stopped answering its peers, so that only clients can show more.
    /// </summary>
    public bool NeedsHandshakes { get; private set; }

    /// <summary>Any thread. Null unless the virtual IP is on a shared link.</summary>
    public ScannedPort? Find(PortKey key) => ports.GetValueOrDefault(key);

    /// <param name="expected">The TCP ports of each virtual IP.</param>
    public void Run(ILookup<string, ushort> expected, MonotonicTime now)
    {
        if (source != (map.Addresses, expected)) Rebuild(expected);
        NeedsHandshakes = false;
        foreach (var (key, port) in ports)
        {
            var (vip, before) = (map.Find(key.Resource)!, port.Sighting);
            port.EndRound(DestinationOf(vip, key.Peer), vip.IsHeld && key.Peer is null, vip.Link.AnsweredAt, now);
            hasChanged |= !ReferenceEquals(before, port.Sighting);
            NeedsHandshakes |= port.Unanswered == ProbeSeries.MaxMisses;
        }

        if (hasChanged) ListClosed();
        for (int i = 0, sent = 0; i < ports.Count && sent < Budget; i++)
        {
            var (key, port) = ports.GetAt(next = (next + 1) % ports.Count);
            if (Probe(key, port, now)) sent++;
        }
    }

    /// <summary>Applies the reply to a SYN of any purpose.</summary>
    public void NoteSegment(in SentProbe probe, in CapturedFrame reply, MonotonicTime now)
    {
        var peer = probe.Purpose == ProbePurpose.Host ? probe.Copy.Peer.Node : null;
        // No new client reaches a host that does not answer ARP.
        if (Find(new(probe.Vip.Resource, probe.Segment.Port, peer)) is not { } port
            || port.Destination != probe.Copy || probe.Copy.Peer.IsUnresolved) return;
        hasChanged |= port.Sighting?.Sight != Sight.Served && (reply.IsAcceptance || peer is not null);
        // A listener may be bound to the virtual IP, so a reset from the node's own address shows an open port too.
        if (reply.IsAcceptance || peer is not null) port.NoteAnswer(now);
        else port.IsRefused = true;
    }

    /// <summary>Applies another node's probe.</summary>
    public void NoteProbe(in CapturedFrame probe) =>
        Held(probe.Target, probe.Port)?.NoteProbe(isReset: probe.Flags == ProbeSegment.Reset);

    /// <summary>Applies a client's SYN to a virtual IP of this node, or the response to one.</summary>
    public void NoteHandshake(in CapturedFrame frame)
    {
        if (frame is { IsOutgoing: true, IsAcceptance: true } && !ProbeSegment.IsProbePort(frame.Port))
            Held(frame.Source, frame.SourcePort)?.Clients.NoteResponse();
        if (frame is { IsOutgoing: false, IsProbe: false, Flags: ProbeSegment.Syn })
            Held(frame.Target, frame.Port)?.Clients.NoteArrival();
    }

    private static AddressCopy? DestinationOf(ProbedAddress vip, string? peer)
    {
        if (vip.Link.Source == 0 || (peer is null && vip.IsHeld)) return null;
        AddressCopy? found = null;
        foreach (var copy in vip.Copies)
        {
            // A lost peer may serve without a report. A host that is gone has no closed ports.
            if (peer is null ? copy.AddressSight == Sight.Served || (copy.IsHolder && found is null)
                : copy.Peer.Node == peer && copy.Peer.Address != 0 && !copy.Peer.IsUnresolved) found = copy;
        }

        return found is not null && (peer is null ? vip.HardwareOf(found) : found.Peer.Hardware) != 0 ? found : null;
    }

    private ScannedPort? Held(UInt128 address, ushort port) =>
        map.Find(address) is { IsHeld: true } vip ? Find(new(vip.Resource, port)) : null;

    private void Rebuild(ILookup<string, ushort> expected)
    {
        (source, hasChanged) = ((map.Addresses, expected), true);
        ports = new(
            from vip in map.Addresses
            from peer in vip.Copies.Select(static copy => copy.Peer.Node).Prepend(null)
            from number in expected[vip.Resource].Distinct()
            let key = new PortKey(vip.Resource, number, peer)
            select KeyValuePair.Create(key, Find(key) ?? new()));
    }

    private void ListClosed()
    {
        hasChanged = false;
        foreach (var vip in map.Addresses)
        {
            foreach (var copy in vip.Copies)
            {
                var sights = vip.Ports.ToLookup(
                    port => Find(new(vip.Resource, port, copy.Peer.Node))?.Sighting?.Sight ?? Sight.Blind);
                ImmutableArray<int> closed = [.. sights[Sight.Failed].Select(static port => (int)port).Order()];
                if (sights.Contains(Sight.Blind) || closed.Length > MaxClosed) copy.ClosedPorts = null;
                else if (copy.ClosedPorts?.SequenceEqual(closed) != true) copy.ClosedPorts = closed;
            }
        }
    }

    private bool Probe(PortKey key, ScannedPort port, MonotonicTime now)
    {
        if (port is not { Destination: { } copy, Series: var series }) return false;
        // A firewall may log each probe.
        var isWalled = key.Peer is not null && copy.Host.Series.Result == Sight.Failed;
        var isDue = series is { Result: Sight.Served, Misses: 0 }
            ? now - series.AnsweredAt >= PortProbe.Interval - (ProbeSeries.Round / 2)
            : series.IsDue(now, series.HasAnswered && !isWalled ? PortProbe.RetryInterval : PortProbe.Interval,
                isWalled ? ProbeRounds.FirewallInterval : PortProbe.Interval);
        if (!isDue || map.Find(key.Resource) is not { } vip || !wire.ConnectTo((ushort)key.Port, vip, copy,
            key.Peer is null ? ProbePurpose.Address : ProbePurpose.Host)) return false;
        series.NoteSent(now, vip.Link.AnsweredAt);
        port.IsRefused = false;
        return true;
    }
}
