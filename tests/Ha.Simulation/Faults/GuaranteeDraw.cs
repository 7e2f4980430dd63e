using Ha.Core.Configuration;
using Ha.Core.Configuration.Setup;
using Ha.Core.Contracts;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;
using Ha.Simulation.Oracle;
using Ha.Simulation.World;

namespace Ha.Simulation.Faults;

/// <summary>A cluster of setup, its history, and one fault whose duration is close to a timer.</summary>
internal static class GuaranteeDraw
{
    /// <summary>Every timer has expired this long after a fault.</summary>
    private const long Aftermath = SimulatedClients.Drain + (4 * Micros.Second);

    private const long Formed = 6 * Micros.Second;

    /// <summary>Early takeover, the leases, the deadtime, the announcements after it, and the tolerance.</summary>
    private static readonly int[] TimersMs = [300, 1_000, 1_500, 2_000, 2_000, 2_000, 3_000, 4_200, 10_000, 13_000];

    /// <summary>Three nodes, a pair with a witness, and a plain pair.</summary>
    public static IReadOnlyList<SimulationProfile> Clusters { get; } = SetupClusters();

    public static (SimulationProfile Profile, FaultPlan Plan) Draw(SplitMix64 random)
    {
        // The plain pair is drawn twice as often.
        var profile = DrawAddresses(random, Clusters[Math.Min(random.Next(0, 4), 2)]);
        var faults = profile.HasSecondAddress ? HistoryOfTwoAddresses(random) : History(random, profile);
        // After the shorter wait, a requested drain is still in progress.
        var at = (faults is [.., var last] ? last.End : 0) + (random.Chance(1, 2) ? Formed : Aftermath);
        faults.Add(Strike(random, profile, at + random.Next(0, 1_000_000)));
        var end = faults[^1].End + Aftermath;
        return (profile, new FaultPlan { Faults = [.. faults], Calms = [new(end, -1, end + Micros.Second)] });
    }

    /// <summary>A third of the clusters have a second virtual IP on another node.</summary>
    public static SimulationProfile DrawAddresses(SplitMix64 random, SimulationProfile profile) =>
        profile with { HasSecondAddress = random.Chance(1, 3) };

    private static SimulationProfile[] SetupClusters()
    {
        var pair = new SimulationProfile
        {
            IsFromSetup = true, Media = 1, AutoFailback = AutoFailback.Off, Keepalive = SetupTimers.Keepalive,
            Deadtime = SetupTimers.Deadtime, Initdead = SetupTimers.Initdead,
        };
        var options = (pair with { EarlyTakeover = EarlyTakeoverDefaults.Delay }).Document().Options!;
        pair = pair with { EarlyTakeover = options.EarlyTakeover };
        return
        [
            pair with { Nodes = 3 },
            pair with
            {
                Mode = SafetyMode.Arbiter,
                Safety = new()
                {
                    HasArbiter = true, ArbiterEndpoints = ["http://192.168.1.204:2379"],
                    ArbiterLease = SelfFencing.WitnessLease(watchdog: null),
                },
            },
            pair with { StallTolerance = options.StallTolerance },
        ];
    }

    private static List<Fault> History(SplitMix64 random, SimulationProfile profile) =>
        random.Next(0, profile.IsLeased ? 5 : 6) switch
        {
            0 => [],
            1 => [Move(Formed, to: profile.Nodes - 1)],
            2 => [Move(Formed, to: 1), Move(2 * Formed, to: 0)],
            3 => [new(FaultKind.PowerLost, Formed, Formed, Node: 0)],
            4 => [new(FaultKind.GracefulStop, Formed, Micros.Second, Node: 0), Online(Formed + Aftermath)],
            _ => [new(FaultKind.MachineFrozen, Formed, Micros.Second, Node: 0)],
        };

    // The addresses stay on different nodes: as they started, or swapped.
    private static List<Fault> HistoryOfTwoAddresses(SplitMix64 random) => random.Chance(2, 3) ? []
        : [MoveOne(Formed, SimulationProfile.FirstVip, to: 1), MoveOne(2 * Formed, SimulationProfile.SecondVip, to: 0)];

    private static Fault MoveOne(long at, string address, int to) => new(FaultKind.Command, at, Node: to, Order: new()
    {
        Id = $"move-{at}", Kind = CommandKind.Move, Group = address, To = SimulationProfile.NodeName(to),
        Actor = "simulation",
    });

    public static Fault Move(long at, int to) => new(FaultKind.Command, at, Node: to, Order: new OperatorCommand
    {
        Id = $"move-{at}", Kind = CommandKind.Takeover, Node = SimulationProfile.NodeName(to), Actor = "simulation",
    });

    private static Fault Online(long at) => new(FaultKind.Command, at, Node: 1, Order: OperatorModel.Online(1, at));

    private static Fault Strike(SplitMix64 random, SimulationProfile profile, long at)
    {
        var duration = TimersMs[random.Next(0, TimersMs.Length)] * (long)random.Next(750, 1250);
        var victim = random.Next(0, profile.Nodes);
        List<FaultKind> kinds =
            [FaultKind.Isolate, FaultKind.Isolate, FaultKind.MediumDown, FaultKind.CutPair, FaultKind.OneWay,
                FaultKind.Deaf, FaultKind.PowerLost, FaultKind.MachineFrozen, FaultKind.Pause, FaultKind.Hung,
                FaultKind.AgentKilled];
        if (profile.Safety.HasArbiter) kinds.AddRange([FaultKind.ArbiterDown, FaultKind.ArbiterLosesDisk]);
        return kinds[random.Next(0, kinds.Count)] switch
        {
            FaultKind.CutPair => new(FaultKind.CutPair, at, duration, victim, (victim + 1) % profile.Nodes),
            FaultKind.MachineFrozen when profile.IsLeased =>
                new(FaultKind.MachineFrozen, at, duration, victim, Amount: random.Next(0, 2)),
            var kind and (FaultKind.MediumDown or FaultKind.ArbiterDown or FaultKind.ArbiterLosesDisk) =>
                new(kind, at, duration),
            var kind => new(kind, at, duration, victim),
        };
    }
}
