using Ha.Agent.Linux.Netlink;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>Sends the probes that are due in each round, and applies their replies to the results.</summary>
internal sealed class ProbeRounds(ProbeMap map, ProbeWire wire)
{
    public static readonly TimeSpan FirewallInterval = TimeSpan.FromSeconds(10);

    /// <summary>The virtual IPs of one round. More of them take turns.</summary>
    private const int MaxAddresses = 16;

    /// <summary>The further ports that are tried after a miss.</summary>
    private const int OtherPorts = 2;

    private static readonly TimeSpan HostInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan SlowInterval = TimeSpan.FromSeconds(1);

    private int next;

    /// <summary>Whether a virtual IP on this node can be judged only by its clients' handshakes.</summary>
    public bool NeedsHandshakes { get; private set; }

    public void Run(MonotonicTime now)
    {
        var addresses = map.Addresses;
        var turn = ProbeSeries.Round * ((addresses.Count + MaxAddresses - 1) / MaxAddresses);
        NeedsHandshakes = false;
        foreach (var vip in addresses) EndRound(vip, now, turn);
        foreach (var link in map.Links) Resolve(link, now);
        for (var i = 0; i < Math.Min(addresses.Count, MaxAddresses); i++)
        {
            var vip = addresses[next = (next + 1) % addresses.Count];
            foreach (var copy in vip.Copies) Probe(vip, copy, now);
        }
    }

    /// <summary>Applies the reply to a SYN of any purpose.</summary>
    /// <returns>Whether it shows that a client would be served.</returns>
    public bool NoteSegment(in SentProbe probe, in CapturedFrame reply, MonotonicTime now)
    {
        var isServed = reply.IsAcceptance || probe.Purpose == ProbePurpose.Host
            || (!probe.Vip.HasPorts && probe.Segment.Port == ProbeSegment.UnusedPort);
        if (reply.IsAcceptance || (isServed && probe.Purpose != ProbePurpose.Host)) wire.Reset(probe);
        if (!isServed) return false;
        if (!probe.IsScan || probe.Ports.Series.Misses > 0) probe.Ports.Port = probe.Segment.Port;
        probe.Ports.SegmentAt = now;
        probe.Ports.Series.NoteAnswer(now);
        return true;
    }

    /// <summary>Applies an ARP reply or neighbour advertisement.</summary>
    public void NoteReply(in CapturedFrame reply, MonotonicTime now)
    {
        // A router with proxy ARP answers for a failed node too.
        var node = map.NodeOf(reply.Hardware);
        foreach (var link in map.Links)
        {
            foreach (var peer in link.Peers)
            {
                if (link.Device.Index != reply.Link || peer.Node != node || peer.Address != reply.Source) continue;
                if (peer.IsUnresolved) Restart(peer);
                peer.Hardware = reply.Hardware;
                peer.Resolution.NoteAnswer(now);
            }
        }

        if (map.Find(reply.Source) is not { } vip || vip.Link.Device.Index != reply.Link) return;
        (vip.Resolved.Peer.Hardware, vip.ResolvedAt) = (reply.Hardware, now);
        foreach (var copy in vip.Copies)
        {
            if (copy.Peer.Node == node && copy.Peer.Hardware == 0) copy.Peer.Hardware = reply.Hardware;
            copy.HasResumed |= copy.MayHaveResumed && copy.Peer.Node == node;
            if (vip.ReliesOnArp(copy) && (copy.Peer.Node == node || vip.HardwareOf(copy) == reply.Hardware))
                copy.Address.Series.NoteAnswer(now);
            if (copy.IsHolder && vip.HardwareOf(copy) == reply.Hardware) copy.Peer.VirtualResolution.NoteAnswer(now);
        }
    }

    /// <summary>Applies another host's segment to a virtual IP of this node, or the response to one.</summary>
    public void NoteHandshake(in CapturedFrame frame)
    {
        if (map.Find(frame.IsOutgoing ? frame.Source : frame.Target) is not { IsHeld: true } vip) return;
        var isClientPort = Array.IndexOf(vip.Ports, frame.IsOutgoing ? frame.SourcePort : frame.Port) >= 0;
        if (frame.IsOutgoing)
        {
            if (vip.HasPorts ? frame.IsAcceptance && isClientPort : frame.IsAcceptance || isClientPort)
                vip.Own.NoteResponse();
        }
        // A peer without the address may route this node's own probe back to it.
        else if (frame.Flags == ProbeSegment.Syn && isClientPort && frame.Source != vip.Link.Source
            && (vip.HasPorts || vip.Own.HasServed))
        {
            vip.Own.NoteArrival();
        }
    }

    /// <summary>Applies another node's probe. It resets only what has served it.</summary>
    public void NoteProbe(in CapturedFrame probe)
    {
        map.Learn(probe);
        if (probe.Flags == ProbeSegment.Reset && map.Find(probe.Target) is { } vip && probe.Source != vip.Link.Source
            && Array.IndexOf(vip.Ports, probe.Port) >= 0) vip.Own.NoteResponse();
    }

    private void EndRound(ProbedAddress vip, MonotonicTime now, TimeSpan turn)
    {
        if (vip.IsHeld) vip.Own.EndRound(now, turn);
        else vip.Own.Restart();
        NeedsHandshakes |= vip.Own.NeedsCapture;
        foreach (var copy in vip.Copies)
        {
            EndRound(copy.Address.Series, vip.Link, now);
            EndRound(copy.Host.Series, vip.Link, now);
            var isSought = copy.IsHolder ? vip.HardwareOf(copy) == 0 : copy.MayHaveResumed && !copy.Peer.IsUnresolved;
            if (isSought && now >= vip.NextSearchAt && wire.Resolve(vip.Link, vip.Address, vip.HardwareOf(copy)))
                vip.NextSearchAt = now + SlowInterval;
        }
    }

    private void EndRound(ProbeSeries series, ProbedLink link, MonotonicTime now)
    {
        series.EndRound(now, link.AnsweredAt);
        link.NeedsEvidence |= series.NeedsEvidence(now, link.AnsweredAt);
        map.IsSuspect |= link.NeedsEvidence;
    }

    // The peers of a link share one rate of ARP requests.
    private void Resolve(ProbedLink link, MonotonicTime now)
    {
        foreach (var peer in link.Peers)
        {
            EndRound(peer.Resolution, link, now);
            ResolveVirtualIp(link, peer, now);
        }

        var seeksEvidence = link.NeedsEvidence && now >= link.NextEvidenceAt;
        foreach (var peer in link.Peers)
        {
            var series = peer.Resolution;
            if (peer.Address == 0 || !((seeksEvidence && series.Misses == 0)
                || series.IsDue(now, HostInterval * link.Peers.Count, FirewallInterval))) continue;
            // A broadcast finds a peer whose MAC address has changed.
            var hardware = series.Misses < ProbeSeries.MaxMisses - 1 ? peer.Hardware : 0;
            // If a holder answers everything but ARP, its failover waits for these requests alone.
            var isAwaited = series.IsInDoubt && FindServedBy(peer) is { Copy.Address.Series.Misses: 0 };
            if (wire.Resolve(link, peer.Address, hardware, isAwaited ? ArpPriority.Probe : ArpPriority.Repeat)
                && (link.Source != 0 || ClientConnection.IsIPv4(peer.Address))) series.NoteSent(now, link.AnsweredAt);
        }

        foreach (var vip in map.Addresses)
        {
            if (vip.Link != link) continue;
            vip.UplinkAnsweredAt = link.AnsweredAt;
            vip.Uplink = !link.NeedsEvidence ? Sight.Served
                : link.AnsweredAt + HostInterval < link.NextEvidenceAt ? Sight.Failed : Sight.Blind;
        }

        link.NeedsEvidence = false;
        if (!seeksEvidence) return;
        link.Neighbours.Send([link.Device], now);
        // The requests for a lost peer can fill the rate limit.
        if (!link.Neighbours.WasWithheld) link.NextEvidenceAt = now + HostInterval;
    }

    // Clients need only the virtual IP, so a holder that has lost its own address still serves them.
    private void ResolveVirtualIp(ProbedLink link, LinkPeer peer, MonotonicTime now)
    {
        var series = peer.VirtualResolution;
        if (peer.Resolution.Misses == 0 || FindServedBy(peer) is not var (vip, copy))
        {
            series.Restart();
            return;
        }

        series.EndRound(now, link.AnsweredAt);
        if (copy.Address.Series.Misses == 0 && series.IsDue(now, SlowInterval, FirewallInterval)
            && wire.Resolve(link, vip.Address, vip.HardwareOf(copy))) series.NoteSent(now, link.AnsweredAt);
    }

    private (ProbedAddress Vip, AddressCopy Copy)? FindServedBy(LinkPeer peer)
    {
        foreach (var vip in map.Addresses)
        {
            foreach (var copy in vip.Copies)
            {
                if (copy.Peer == peer && copy is { IsHolder: true, Address.Series.Result: Sight.Served })
                    return (vip, copy);
            }
        }

        return null;
    }

    private void Probe(ProbedAddress vip, AddressCopy copy, MonotonicTime now)
    {
        var (link, address, host) = (vip.Link, copy.Address.Series, copy.Host.Series);
        var usesArp = vip.ReliesOnArp(copy);
        // An owner that has lost its own address waits for the peer's copy, to release its own.
        var slow = vip.IsHeld && link.HasLostAddress ? HostInterval : SlowInterval;
        // A switch floods the frames to a host that is gone.
        var interval = usesArp || copy.Peer.IsUnresolved ? slow : ProbeSeries.Round;
        if (copy.IsProbed && vip.HardwareOf(copy) is not 0 and var hardware && address.IsDue(now, interval, slow))
        {
            var isSent = wire.Connect(vip, copy, ProbePurpose.Address, address.Misses > 0 ? OtherPorts : 0);
            if (usesArp ? wire.Resolve(link, vip.Address, hardware) : isSent) address.NoteSent(now, link.AnsweredAt);
        }

        if (host.IsDue(now, HostInterval, FirewallInterval)
            && wire.Connect(vip, copy, ProbePurpose.Host, host.Misses > 0 ? OtherPorts : 0))
            host.NoteSent(now, link.AnsweredAt);
    }

    // The misses of a host that was gone say nothing about its firewall.
    private void Restart(LinkPeer peer)
    {
        foreach (var copy in map.Addresses.SelectMany(static vip => vip.Copies).Where(copy => copy.Peer == peer))
        {
            copy.Address.Series.Restart();
            copy.Host.Series.Restart();
        }
    }
}
