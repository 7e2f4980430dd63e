using Ha.Core.Primitives;
using Ha.Simulation.World;

namespace Ha.Simulation.Faults;

/// <summary>A cluster of setup with a lease by majority, and faults that follow each other within its timers.</summary>
internal static class LeaseDraw
{
    private const long Formed = 4 * Micros.Second;
    private const long Aftermath = 14 * Micros.Second;

    private static readonly FaultKind[] Stops =
        [FaultKind.PowerLost, FaultKind.MachineFrozen, FaultKind.Pause, FaultKind.AgentKilled];

    private static readonly FaultKind[] Cuts =
    [
        FaultKind.Isolate, FaultKind.CutPair, FaultKind.OneWay, FaultKind.Deaf, FaultKind.MediumDown, FaultKind.Loss,
        FaultKind.Delay, FaultKind.Reordering, FaultKind.Duplication, FaultKind.Clog, FaultKind.Command,
    ];

    private static readonly FaultKind[] OfWitness =
        [FaultKind.ArbiterDown, FaultKind.ArbiterCut, FaultKind.ArbiterPaused, FaultKind.ArbiterLosesDisk];

    public static (SimulationProfile Profile, FaultPlan Plan) Draw(SplitMix64 random)
    {
        var profile = GuaranteeDraw.Clusters[random.Next(0, 2)] with { HasOverlappingFaults = true };
        if (profile.Nodes == 3) profile = profile with { Nodes = random.Chance(2, 3) ? 3 : random.Next(4, 6) };
        // With the longer delay, the successor's authority has expired when it wins.
        var slowness = random.Chance(1, 6) ? 4 : 1;
        profile = profile with { EarlyTakeover = profile.EarlyTakeover * slowness };
        profile = GuaranteeDraw.DrawAddresses(random, profile);
        var (faults, at) = (new List<Fault>(), Formed * slowness);
        for (var count = random.Next(1, 5); count > 0; count--)
        {
            at += random.Next(0, random.Chance(3, 4) ? 500_000 : 3_000_000);
            var fault = Strike(random, profile, at);
            if (!Stops.Contains(fault.Kind)
                || !faults.Exists(other => other.End >= at && other.Node == fault.Node && Stops.Contains(other.Kind)))
                faults.Add(fault);
        }

        var end = faults.Max(static fault => fault.End) + Aftermath;
        return (profile, new FaultPlan { Faults = [.. faults], Calms = [new(end, -1, end + Micros.Second)] });
    }

    private static Fault Strike(SplitMix64 random, SimulationProfile profile, long at)
    {
        FaultKind[] kinds = [.. Stops, .. Stops, .. Cuts, .. profile.Safety.HasArbiter ? OfWitness : []];
        var kind = kinds[random.Next(0, kinds.Length)];
        var node = random.Chance(1, 2) ? 0 : random.Next(0, profile.Nodes);
        var isShort = random.Chance(1, 2);
        var fault = new Fault(kind, at, random.Next(20_000, isShort ? 900_000 : 6_000_000), node);
        return kind switch
        {
            FaultKind.Command => GuaranteeDraw.Move(at, node),
            FaultKind.CutPair => fault with { Peer = (node + 1) % profile.Nodes },
            FaultKind.MediumDown or FaultKind.ArbiterDown or FaultKind.ArbiterPaused or FaultKind.ArbiterLosesDisk =>
                fault with { Node = -1 },
            FaultKind.MachineFrozen => fault with { Amount = random.Next(0, 2) },
            FaultKind.Loss or FaultKind.Delay or FaultKind.Reordering or FaultKind.Duplication =>
                fault with { Amount = random.Next(20, 600) },
            _ => fault,
        };
    }
}
