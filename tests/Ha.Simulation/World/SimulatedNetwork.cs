using System.Buffers.Text;
using Ha.Core.Primitives;
using Ha.Simulation.Faults;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>
/// All directed links of the cluster, one per (sender, receiver, medium). Each has its own random stream, so that a
/// fault on one does not change what another draws. Faults that overlap add up: a link is as bad as its worst active
/// fault.
/// </summary>
public sealed class SimulatedNetwork
{
    /// <summary>Statuses of each sender whose first sending is known.</summary>
    private const int StatusesKept = 1024;

    private readonly SimulationProfile profile;
    private readonly EventQueue queue;
    private readonly Coverage coverage;
    private readonly NetworkLink[] links;
    private readonly List<Fault> active = [];
    private readonly PacketPool pool = new();
    private readonly (uint Generation, ulong Sequence, long At)[,] statuses;
    private readonly Intruder intruder;
    private readonly bool remember;

    /// <summary>Builds a healthy network.</summary>
    /// <param name="profile">The cluster.</param>
    /// <param name="random">The network's own stream.</param>
    /// <param name="queue">Receives the deliveries.</param>
    /// <param name="coverage">Told what was reached.</param>
    /// <param name="remember">Whether earlier packets are kept for <see cref="FaultKind.Replay"/>.</param>
    public SimulatedNetwork(
        SimulationProfile profile, SplitMix64 random, EventQueue queue, Coverage coverage, bool remember)
    {
        this.profile = profile;
        this.queue = queue;
        this.coverage = coverage;
        this.remember = remember;
        links = new NetworkLink[profile.Nodes * profile.Nodes * profile.Media];
        for (var link = 0; link < links.Length; link++)
        {
            var own = random.Split();
            links[link] = new NetworkLink(own, minimum: own.Next(50, 400), mean: own.Next(50, 800));
        }

        statuses = new (uint, ulong, long)[profile.Nodes, StatusesKept];
        intruder = new Intruder(profile, random.Split(), queue, pool, coverage);
    }

    /// <summary>Sends a datagram to every other node over the media of the mask.</summary>
    /// <param name="now">World time.</param>
    /// <param name="from">Sending node.</param>
    /// <param name="generation">Its life.</param>
    /// <param name="mask">Bit i: medium i.</param>
    /// <param name="datagram">The payload; copied.</param>
    /// <param name="otherKey">Whether its sender runs with another key than the cluster.</param>
    public void Send(
        long now, int from, uint generation, ulong mask, ReadOnlySpan<byte> datagram, bool otherKey = false)
    {
        var packet = pool.Take(datagram.Length);
        datagram.CopyTo(packet.Data);
        packet.From = from;
        packet.Generation = generation;
        packet.IsStatus = datagram.IndexOf("(0)t=status,"u8) >= 0;
        packet.Sequence = packet.IsStatus ? SequenceOf(datagram) : 0;
        packet.SentAt = packet.IsStatus ? FirstSent(now, packet) : now;
        packet.References = 1;
        packet.OtherKey = otherKey;
        for (var medium = 0; medium < profile.Media; medium++)
        {
            if ((mask & (1UL << medium)) == 0) continue;
            for (var to = 0; to < profile.Nodes; to++)
            {
                if (to != from || (profile.Loopback && medium == profile.Media - 1)) Carry(now, packet, to, medium);
            }
        }

        if (remember) intruder.Remember(packet);
        pool.Release(packet);
    }

    /// <summary>Gives a delivered packet back.</summary>
    public void Release(Packet packet) => pool.Release(packet);

    /// <summary>A fault of the network begins. Others are ignored.</summary>
    public void Begin(long now, Fault fault)
    {
        intruder.Begin(now, fault);
        if (!IsLinkFault(fault.Kind) && !fault.IsOfHost) return;
        active.Add(fault);
        Recompute();
    }

    /// <summary>A fault of the network ends.</summary>
    public void End(Fault fault)
    {
        if (active.Remove(fault)) Recompute();
    }

    /// <summary>Whether no fault acts on any link.</summary>
    public bool IsQuiet => active.Count == 0;

    /// <summary>
    /// Whether long messages get through somewhere where short ones do not: nodes hear each other and learn nothing.
    /// </summary>
    public bool LosesLarge
    {
        get
        {
            foreach (var fault in active)
            {
                if (fault.Kind == FaultKind.LargeLost) return true;
            }

            return false;
        }
    }

    /// <summary>Whether a link carries nothing now.</summary>
    public bool IsCut(int from, int to, int medium) => links[Index(from, to, medium)].Cut;

    /// <summary>The time of a request and its response on the first medium; null if one of them is lost.</summary>
    public long? RoundTrip(int from, int to)
    {
        static long? Cross(NetworkLink link) =>
            link.Cut || (link.Loss > 0 && link.Random.Chance(link.Loss, 1000)) ? null : Latency(link);
        return Cross(links[Index(from, to, 0)]) + Cross(links[Index(to, from, 0)]);
    }

    private static ulong SequenceOf(ReadOnlySpan<byte> datagram)
    {
        var at = datagram.IndexOf("(0)seq="u8);
        return at >= 0 && Utf8Parser.TryParse(datagram[(at + 7)..], out ulong sequence, out _, 'x') ? sequence : 0;
    }

    private void Carry(long now, Packet packet, int to, int medium)
    {
        var link = links[Index(packet.From, to, medium)];
        if (link.Cut || link.Filtered) return;
        var random = link.Random;
        if (packet.Length > link.Largest || packet.Length > profile.PathLimit)
        {
            coverage.Reach(CoverageMark.LargePacketLost);
            return;
        }

        if (link.Loss > 0 && random.Chance(link.Loss, 1000)) return;
        if (link.LongestBurst > 0 && link.IsInBurst(now))
        {
            coverage.Reach(CoverageMark.BurstLost);
            return;
        }

        var carried = packet;
        if (link.Corruption > 0 && random.Chance(link.Corruption, 1000)) carried = Corrupt(packet, random);
        if (link.Truncation > 0 && random.Chance(link.Truncation, 1000)) carried = Truncate(carried, random);
        var at = now + Latency(link);
        if (link.CloggedUntil > now)
        {
            coverage.Reach(CoverageMark.PacketClogged);
            at = Math.Max(at, link.CloggedUntil + random.Next(0, 20_000));
        }

        carried.Deliver(queue, at, to, medium);
        if (link.Duplication > 0 && random.Chance(link.Duplication, 1000))
        {
            coverage.Reach(CoverageMark.PacketDuplicated);
            carried.Deliver(queue, now + Latency(link), to, medium);
        }
    }

    private static long Latency(NetworkLink link)
    {
        var random = link.Random;
        // Mean plus a tail that halves in likelihood with each further mean.
        var drawn = random.Next();
        var tail = Math.Min(System.Numerics.BitOperations.TrailingZeroCount(drawn), 8);
        long latency = link.Minimum + ((long)(drawn >> 44) * link.Mean >> 20) + (tail * link.Mean / 2);
        if (link.Reordering > 0 && random.Chance(link.Reordering, 1000)) latency += random.Next(1_000, 1_500_000);
        if (link.Delay > 0) latency += random.Next(0, link.Delay) * Micros.Millisecond;
        return latency;
    }

    private Packet Corrupt(Packet packet, SplitMix64 random)
    {
        coverage.Reach(CoverageMark.PacketCorrupted);
        var corrupted = pool.Copy(packet);
        corrupted.Intact = false;
        corrupted.IsStatus = false;
        if (corrupted.Length > 0 && random.Chance(1, 8)) corrupted.Length = random.Next(0, corrupted.Length);
        for (var flips = random.Next(1, 5); flips > 0 && corrupted.Length > 0; flips--)
            corrupted.Data[random.Next(0, corrupted.Length)] ^= (byte)(1 << random.Next(0, 8));
        return corrupted;
    }

    private Packet Truncate(Packet packet, SplitMix64 random)
    {
        coverage.Reach(CoverageMark.PacketTruncated);
        var shorter = pool.Copy(packet);
        shorter.Intact = false;
        shorter.IsStatus = false;
        shorter.Length = random.Next(0, Math.Max(1, packet.Length));
        return shorter;
    }

    // A status that was lost and is sent again tells how things were at first.
    private long FirstSent(long now, Packet status)
    {
        ref var sent = ref statuses[status.From, status.Sequence % StatusesKept];
        if (sent.Generation != status.Generation || sent.Sequence != status.Sequence)
            sent = (status.Generation, status.Sequence, now);
        return sent.At;
    }

    private void Recompute()
    {
        foreach (var link in links) link.Heal();
        foreach (var fault in active)
        {
            for (var index = 0; index < links.Length; index++)
            {
                var medium = index % profile.Media;
                var to = index / profile.Media % profile.Nodes;
                var from = index / profile.Media / profile.Nodes;
                if (Concerns(fault, from, to, medium)) links[index].Apply(fault);
            }
        }
    }

    private static bool Concerns(Fault fault, int from, int to, int medium)
    {
        if (fault.Medium >= 0 && fault.Medium != medium) return false;
        if (from == to)
        {
            return fault.Kind is FaultKind.MediumDown or FaultKind.MediumFails or FaultKind.NoCarrier or FaultKind.Deaf
                && fault.Node == from;
        }

        return fault.Kind switch
        {
            FaultKind.CutPair => (from == fault.Node && to == fault.Peer) || (from == fault.Peer && to == fault.Node),
            FaultKind.OneWay => from == fault.Node && (fault.Peer < 0 || to == fault.Peer),
            FaultKind.Deaf => to == fault.Node,
            FaultKind.Firewall or FaultKind.HostChanged => (to == fault.Node && !HostPaths.Of(fault).ReceivesHeartbeats)
                || (from == fault.Node && !HostPaths.Of(fault).SendsHeartbeats),
            _ => fault.Node < 0 || from == fault.Node || to == fault.Node,
        };
    }

    private static bool IsLinkFault(FaultKind kind) => kind is FaultKind.Isolate or FaultKind.CutPair
        or FaultKind.OneWay or FaultKind.MediumDown or FaultKind.Loss or FaultKind.Duplication or FaultKind.Reordering
        or FaultKind.Corruption or FaultKind.Delay or FaultKind.MediumFails or FaultKind.Clog or FaultKind.BurstLoss
        or FaultKind.LargeLost or FaultKind.Truncation or FaultKind.NoCarrier or FaultKind.Deaf;

    private int Index(int from, int to, int medium) => (((from * profile.Nodes) + to) * profile.Media) + medium;
}
