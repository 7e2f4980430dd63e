using Ha.Core.Primitives;
using Ha.Simulation.Faults;
using Ha.Simulation.Oracle;
using Ha.Simulation.World;

namespace Ha.Simulation;

/// <summary>What came out of one run.</summary>
public sealed record SimulationResult
{
    /// <summary>The seed.</summary>
    public required ulong Seed { get; init; }

    /// <summary>The cluster.</summary>
    public required SimulationProfile Profile { get; init; }

    /// <summary>What it went through.</summary>
    public required FaultPlan Plan { get; init; }

    /// <summary>The first broken promise; null when all were kept.</summary>
    public required Violation? Violation { get; init; }

    /// <summary>Equal for equal runs.</summary>
    public required ulong TraceHash { get; init; }

    /// <summary>Equal for runs that did the same to their resources, in the same order.</summary>
    public required ulong OperationsHash { get; init; }

    /// <summary>What was reached.</summary>
    public required Coverage Coverage { get; init; }

    /// <summary>Simulated time, microseconds.</summary>
    public required long Simulated { get; init; }

    /// <summary>The last trace lines; empty when all went well.</summary>
    public required ImmutableArray<string> LastLines { get; init; }
}

/// <summary>Runs one seed.</summary>
public static class SimulationRun
{
    /// <summary>Draws cluster and plan from the seed and runs them.</summary>
    /// <param name="seed">The seed.</param>
    /// <param name="options">Which clusters are drawn, and for how long.</param>
    /// <param name="live">Receives the trace as it happens; null: nobody listens.</param>
    public static SimulationResult Seed(ulong seed, SeedOptions options, TextWriter? live = null)
    {
        var (profile, plan) = Draw(seed, options);
        return Of(profile, plan, seed, live);
    }

    /// <summary>Cluster and plan of a seed.</summary>
    public static (SimulationProfile Profile, FaultPlan Plan) Draw(ulong seed, SeedOptions options)
    {
        options = options.Of(seed);
        if (options.Mix == ClusterMix.Guarantees) return GuaranteeDraw.Draw(new SplitMix64(seed ^ 0x6A7E));
        if (options.Mix == ClusterMix.Outages) return OverlapDraw.Draw(new SplitMix64(seed ^ 0x0A7A), maxFaults: 5);
        if (options.Mix == ClusterMix.Records) return OverlapDraw.Draw(new SplitMix64(seed ^ 0x51A6), maxFaults: 1);
        if (options.Mix == ClusterMix.Leases) return LeaseDraw.Draw(new SplitMix64(seed ^ 0x1EA5));
        if (options.Mix == ClusterMix.Reach) return ReachMatrix.Draw(seed);
        if (options.Mix == ClusterMix.Stalls) options = options with { Nodes = 2, Mode = SafetyMode.Classic };
        if (options.Mix == ClusterMix.Witness) options = options with { Nodes = 2, Mode = SafetyMode.Arbiter };
        // Streams of their own: more draws in one do not change the other.
        var root = new SplitMix64(seed ^ 0x5EED);
        var profile = SimulationProfile.Draw(root.Split(), options) with { Large = options.Large };
        if (options.Mix == ClusterMix.Ties) profile = TieDraw.Tie(new SplitMix64(seed ^ 0x71E5), profile);
        if (options.Mix == ClusterMix.Checks) profile = CheckDraw.Add(new SplitMix64(seed ^ 0xC4EC), profile);
        if (options.Mix == ClusterMix.Troubles) profile = Trouble(new SplitMix64(seed ^ 0x7B0B), profile);
        if (options.Mix == ClusterMix.Warm) profile = TieDraw.Warm(new SplitMix64(seed ^ 0x3A53), profile);
        if (options.Mix == ClusterMix.Stalls) profile = Tolerate(new SplitMix64(seed ^ 0x57A1), profile);
        if (options.Mix == ClusterMix.Witness) profile = WitnessDraw.Pair(new SplitMix64(seed ^ 0x817E), profile);
        var plan = FaultPlan.Draw(root.Split(), profile, options.Length);
        if (options.Mix == ClusterMix.Witness) return (profile, WitnessDraw.WithinGuarantee(plan));
        if (profile.EarlyTakeover is not null) plan = AddPauses(new SplitMix64(seed ^ 0xEA21), profile, plan);
        plan = AdministrationDraw.Change(root.Split(), profile, plan);
        return (profile, AdministrationDraw.Confirm(root.Split(), profile, plan));
    }

    private static SimulationProfile Tolerate(SplitMix64 random, SimulationProfile profile)
    {
        var mixed = random.Next(0, 6) switch
        {
            0 or 1 or 2 => TieDraw.Warm(random, profile),
            3 => TieDraw.Tie(random, profile),
            4 => Trouble(random, profile),
            _ => profile,
        };
        return mixed with
        {
            StallTolerance = random.Chance(3, 4) ? TimeSpan.FromSeconds(random.Next(1, 61)) : null,
            // The simulated heartbeats are slow, so the delay is too. A shorter one only costs time.
            EarlyTakeover = random.Chance(7, 8) ? profile.Keepalive * random.Next(15, 31) / 10 : null,
        };
    }

    // Interruptions around the delay and the deadtime: of either node, of both, and of one direction.
    private static FaultPlan AddPauses(SplitMix64 random, SimulationProfile profile, FaultPlan plan)
    {
        var (faults, longest) = (plan.Faults.ToList(), (int)(1.2 * profile.Deadtime.TotalMilliseconds));
        var (first, last) = ((int)profile.Initdead.TotalMilliseconds, plan.Calms[0].Begins / Micros.Millisecond);
        for (var count = random.Next(1, 6); count > 0 && last - longest > first; count--)
        {
            var (at, node) = (random.Next(first, (int)last - longest) * Micros.Millisecond, random.Next(0, 2));
            var pause = new Fault(FaultKind.MachineFrozen, at, random.Next(1, longest) * Micros.Millisecond, node);
            faults.AddRange(random.Next(0, 4) switch
            {
                0 => [pause with { Kind = FaultKind.OneWay }],
                1 => [pause, pause with { Node = 1 - node, Duration = pause.Duration * random.Next(1, 11) / 10 }],
                _ => (Fault[])[pause],
            });
        }

        return plan.With(faults.OrderBy(static fault => fault.At));
    }

    private static SimulationProfile Trouble(SplitMix64 random, SimulationProfile profile)
    {
        var mixed = random.Next(0, 4) switch
        {
            0 => TieDraw.Tie(random, profile),
            1 => CheckDraw.Add(random, profile),
            _ => profile,
        };
        return mixed with
        {
            Unattended = true, PathLimit = random.Chance(1, 4) ? random.Next(1200, 1473) : int.MaxValue,
        };
    }

    /// <summary>Runs a given cluster through a given plan.</summary>
    /// <param name="profile">The cluster.</param>
    /// <param name="plan">What it goes through.</param>
    /// <param name="seed">Drives what the plan leaves open.</param>
    /// <param name="live">Receives the trace as it happens; null: nobody listens.</param>
    /// <param name="until">World time at which the run ends at the latest.</param>
    public static SimulationResult Of(
        SimulationProfile profile, FaultPlan plan, ulong seed, TextWriter? live = null, long until = long.MaxValue)
    {
        profile = profile.WithSetupGroups();
        var trace = new Trace(live);
        var world = new SimulatedWorld(profile, plan, seed, trace);
        var violation = world.Run(until)
            ?? world.Clients.Select(static clients => clients.Record?.Compare()).OfType<Violation>().FirstOrDefault()
            ?? GuaranteeRule.CompareWithoutEarlyTakeover(world, plan, seed, until);
        return new SimulationResult
        {
            Seed = seed,
            Profile = profile,
            Plan = plan,
            Violation = violation,
            TraceHash = trace.Hash,
            OperationsHash = trace.OperationsHash,
            Coverage = world.Coverage,
            Simulated = world.Now,
            LastLines = violation is null ? [] : [.. trace.LastLines(profile.Nodes), .. world.Describe()],
        };
    }
}
