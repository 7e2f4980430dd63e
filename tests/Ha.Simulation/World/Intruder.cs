using Ha.Core.Primitives;
using Ha.Core.Protocol.Packets;
using Ha.Simulation.Faults;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>
/// Sends what no node of the cluster sends now: earlier packets once more, garbage, and what a foreign cluster says.
/// </summary>
internal sealed class Intruder
{
    /// <summary>Earlier packets that it may remember, per sender.</summary>
    private const int RememberedPackets = 256;

    private readonly SimulationProfile profile;
    private readonly SplitMix64 random;
    private readonly EventQueue queue;
    private readonly PacketPool pool;
    private readonly Coverage coverage;
    private readonly Packet?[][] history;
    private readonly int[] remembered;

    /// <summary>An intruder that has heard nothing.</summary>
    /// <param name="profile">The cluster.</param>
    /// <param name="random">Its own stream.</param>
    /// <param name="queue">Receives the deliveries.</param>
    /// <param name="pool">The packets of the network.</param>
    /// <param name="coverage">Told what was reached.</param>
    public Intruder(
        SimulationProfile profile, SplitMix64 random, EventQueue queue, PacketPool pool, Coverage coverage)
    {
        this.profile = profile;
        this.random = random;
        this.queue = queue;
        this.pool = pool;
        this.coverage = coverage;
        history = new Packet?[profile.Nodes][];
        remembered = new int[profile.Nodes];
        for (var node = 0; node < profile.Nodes; node++) history[node] = new Packet?[RememberedPackets];
    }

    /// <summary>Keeps a copy of some of what is sent.</summary>
    public void Remember(Packet packet)
    {
        // The first packet of each life, then a sample of what follows.
        var ring = history[packet.From];
        ref var kept = ref remembered[packet.From];
        if (kept > 0 && ring[(kept - 1) % RememberedPackets]!.Generation == packet.Generation && !random.Chance(1, 5))
            return;
        var copy = pool.Copy(packet);
        copy.References = 1;
        copy.Replayed = true;
        ref var place = ref ring[kept++ % RememberedPackets];
        if (place is { } oldest) pool.Release(oldest);
        place = copy;
    }

    /// <summary>It sends as long as a fault of its kinds lasts; others are ignored.</summary>
    public void Begin(long now, Fault fault)
    {
        if (fault.Kind == FaultKind.Replay) Replay(now, fault);
        else if (fault.Kind == FaultKind.Garbage) SendGarbage(now, fault);
        else if (fault.Kind == FaultKind.ForeignCluster) SendForeign(now, fault);
    }

    private void Replay(long now, Fault fault)
    {
        for (var number = 0; number < fault.Amount; number++)
        {
            var from = random.Next(0, profile.Nodes);
            var chosen = random.Next(0, Math.Clamp(remembered[from], 1, RememberedPackets));
            var at = DrawTime(now, fault);
            var to = random.Next(0, profile.Nodes);
            var medium = random.Next(0, profile.Media);
            if (history[from][chosen] is { } packet && to != from) pool.Copy(packet).Deliver(queue, at, to, medium);
        }
    }

    private void SendGarbage(long now, Fault fault)
    {
        int[] lengths = [0, 1, 3, 4, 20, 200, 700, 1472, 65_507];
        for (var number = 0; number < fault.Amount; number++)
        {
            var packet = pool.Take(lengths[random.Next(0, lengths.Length)]);
            for (var i = 0; i < packet.Length; i++) packet.Data[i] = (byte)((i * 31) + number);
            if (packet.Length > 20) "###\n99999999999999999999:(0)t=status,"u8[..20].CopyTo(packet.Data);
            SendOwn(now, fault, packet);
        }
    }

    // The same names and the same port, but not our key: what its packets say is nobody's business here.
    private void SendForeign(long now, Fault fault)
    {
        var encoder = new MessageEncoder(profile.ForeignKeys(), profile.InnerAuth);
        for (var number = 0; number < fault.Amount; number++)
        {
            encoder.Begin();
            encoder.Add(FieldNames.Type, MessageTypes.Status);
            encoder.Add(FieldNames.Source, SimulationProfile.NodeName(random.Next(0, profile.Nodes)));
            encoder.AddHex(FieldNames.Sequence, (ulong)random.Next(1, 100_000));
            encoder.AddHex(FieldNames.Generation, (ulong)random.Next(1, 100_000));
            encoder.AddHex(FieldNames.Timestamp, 1);
            encoder.Add(FieldNames.Status, "active"u8);
            var datagram = encoder.Finish();
            var packet = pool.Take(datagram.Length);
            datagram.CopyTo(packet.Data);
            SendOwn(now, fault, packet);
        }

        coverage.Reach(CoverageMark.ForeignClusterHeard);
    }

    private void SendOwn(long now, Fault fault, Packet packet)
    {
        packet.From = -1;
        packet.Intact = false;
        packet.Deliver(queue, DrawTime(now, fault), random.Next(0, profile.Nodes), random.Next(0, profile.Media));
    }

    private long DrawTime(long now, Fault fault) => now + (random.Next(0, 1000) * (fault.Duration / 1000));
}
