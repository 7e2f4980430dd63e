using Ha.Agent.Linux.Netlink;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>Why a SYN was sent.</summary>
internal enum ProbePurpose
{
    /// <summary>A round, to the virtual IP.</summary>
    Address,

    /// <summary>A round, to a peer's own address.</summary>
    Host,

    /// <summary>The engine asks whether another host serves the virtual IP.</summary>
    Served,

    /// <summary>The engine asks whether the holder's kernel runs.</summary>
    Kernel,

    /// <summary>The engine asks whether a process runs on the holder.</summary>
    Process,
}

internal readonly record struct SentProbe(
    ProbedAddress Vip, AddressCopy Copy, ProbePurpose Purpose, ulong Hardware, ProbeSegment Segment)
{
    /// <summary>Whether it tests one particular port, instead of the one that last answered.</summary>
    public bool IsScan { get; init; }

    public PortSeries Ports => Purpose == ProbePurpose.Host ? Copy.Host : Copy.Address;
}

/// <summary>
/// Sends probes as frames to a MAC address, so that neither this node's firewall, its routes nor its own copy of a
/// virtual IP affect them. A reply names its probe by the sequence number. Nothing here allocates.
/// </summary>
internal sealed class ProbeWire(FrameSocket frames)
{
    private const int MaxRequestBytes = 96;

    private readonly SentProbe[] pending = new SentProbe[ProbeTag.Slots];
    private uint sequence = (uint)RandomNumberGenerator.GetInt32(int.MaxValue);

    /// <summary>Sends a SYN to the port that last answered, and to some of the others in turn.</summary>
    /// <returns>False if this node lacks an address for it.</returns>
    public bool Connect(ProbedAddress vip, AddressCopy copy, ProbePurpose purpose, int others)
    {
        if (Aim(vip, copy, purpose) is not { Ports: var ports } probe) return false;
        // The answers of the former port do not show that a firewall admits this node to the next.
        if (Array.IndexOf(vip.Ports, ports.Port) < 0)
            (ports.Port, ports.SegmentAt) = (ports.NextPort(vip.Ports), MonotonicTime.LongAgo);
        for (var i = 0; i <= Math.Min(others, vip.Ports.Length - 1); i++)
        {
            var port = ports.Port;
            while (i > 0 && port == ports.Port) port = ports.NextPort(vip.Ports);
            Connect(probe, port);
        }

        return true;
    }

    /// <summary>Sends a SYN for the <see cref="PortScan"/>.</summary>
    /// <returns>False if this node lacks an address for it.</returns>
    public bool ConnectTo(ushort port, ProbedAddress vip, AddressCopy copy, ProbePurpose purpose)
    {
        if (Aim(vip, copy, purpose) is not { } probe) return false;
        Connect(probe with { IsScan = true }, port);
        return true;
    }

    /// <summary>Finds the probe that a segment answers, only once.</summary>
    public bool TryTake(in CapturedFrame reply, out SentProbe probe)
    {
        ref var slot = ref pending[(reply.Acknowledged - 1) % ProbeTag.Slots];
        probe = slot;
        var sent = slot.Segment;
        if (slot.Vip is null || !(reply.IsAcceptance || reply.IsRefusal) || reply.IsOutgoing
            || (sent.Sequence + 1, sent.Target, sent.Port) != (reply.Acknowledged, reply.Source, reply.SourcePort))
            return false;
        slot = default;
        return true;
    }

    /// <summary>Ends the handshake before a service sees it, and shows the holder that its response arrived.</summary>
    public void Reset(in SentProbe probe) => Send(probe.Vip.Link, probe.Hardware, probe.Segment.Abort);

    /// <summary>Sends an ARP request or a neighbour solicitation.</summary>
    /// <param name="hardware">0 for all hosts. Most switches answer only broadcasts themselves.</param>
    /// <returns>False if the ARP rate limit has dropped it.</returns>
    public bool Resolve(ProbedLink link, UInt128 address, ulong hardware, ArpPriority priority = ArpPriority.Repeat)
    {
        var request = link.RequestFor(address);
        var frame = (stackalloc byte[MaxRequestBytes])[..request.Length];
        request.CopyTo(frame);
        if (hardware != 0) CapturedFrame.WriteHardware(frame, hardware);
        return frames.Send(link.Device.Index, frame, priority) != FrameSocket.OverBudget;
    }

    private static SentProbe? Aim(ProbedAddress vip, AddressCopy copy, ProbePurpose purpose)
    {
        var (hardware, target) = purpose == ProbePurpose.Host
            ? (copy.Peer.Hardware, copy.Peer.Address) : (vip.HardwareOf(copy), vip.Address);
        var size = purpose == ProbePurpose.Process ? ForwardRules.ProcessProbeSize : ForwardRules.KernelProbeSize;
        return vip.Link.Source == 0 || hardware == 0 || target == 0 ? null
            : new(vip, copy, purpose, hardware, new(vip.Link.Source, 0, target, 0, 0, ProbeSegment.Syn, (ushort)size));
    }

    private void Connect(in SentProbe probe, ushort port)
    {
        var slot = ++sequence % ProbeTag.Slots;
        var number = probe.Purpose == ProbePurpose.Host ? ProbeTag.Of(probe.Vip.Address) + slot
            : sequence & ~ProbeTag.Tagged;
        var source = probe.Ports.NextSourcePort(ProbeSegment.FirstPort, ProbeSegment.PortCount);
        var syn = probe.Segment with { SourcePort = source, Port = port, Sequence = number };
        pending[slot] = probe with { Segment = syn };
        Send(probe.Vip.Link, probe.Hardware, syn);
    }

    // A frame that cannot be sent is a miss, and the link then gives no evidence either.
    private void Send(ProbedLink link, ulong hardware, ProbeSegment segment) => _ = frames.Send(link.Device.Index,
        segment.Write(stackalloc byte[ProbeSegment.MaxFrameBytes], link.Device.HardwareAddress.Span, hardware));
}
