using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Simulation.Faults;
using Ha.Simulation.Oracle;
using Ha.Simulation.World;

namespace Ha.Simulation.Tests;

/// <summary>
/// Drawn clusters, with safety checked at every step and liveness in every calm phase: a few in CI, 1,800 in the
/// full run. A failure prints its seed; each one found becomes a plan in <c>Regressions</c>.
/// </summary>
public sealed class SeedTests
{
    private const int Seeds = 800;

    // Among these each situation is met, also the rare ones.
    private const ulong FirstOfHours = 601;
    private const int OtherSeeds = 200;
    private const ulong First = 1;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void CoveringSeeds_KeepEveryPromiseAndReachEveryMark()
    {
        var coverage = new Coverage();

        // From ./test.sh seeds 800 --cover. A minority comes to rest only in a longer run.
        foreach (var seed in (ulong[])[1, 11, 13, 84, 186, 251, 351, 453, 520])
            coverage.Add(Passing(seed, new SeedOptions { Mix = ClusterMix.All, Length = Micros.Hour / 10 }).Coverage);
        coverage.Add(Passing(602, new SeedOptions()).Coverage);

        var missed = Coverage.Required.Concat(Coverage.OfTroubles).Where(mark => coverage[mark] == 0).ToList();
        Assert.True(missed.Count == 0,
            $"These seeds do not reach {string.Join(", ", missed)}. Choose others: see "
            + "docs/internals/simulation-testing.md.");
    }

    [Theory]
    [InlineData(ClusterMix.Drawn, false)]
    [InlineData(ClusterMix.Ties, false)]
    [InlineData(ClusterMix.Checks, false)]
    [InlineData(ClusterMix.Troubles, false)]
    [InlineData(ClusterMix.Warm, false)]
    [InlineData(ClusterMix.Stalls, false)]
    [InlineData(ClusterMix.Witness, false)]
    [InlineData(ClusterMix.Drawn, true)]
    [Trait(Category.Name, Category.Ci)]
    public void OneSeedOfEachProfile_KeepsEveryPromiseAndRepeatsItself(ClusterMix mix, bool large)
    {
        var options = new SeedOptions { Mix = mix, Length = Micros.Hour / 10, Large = large };

        Assert.Equal(Passing(First, options).TraceHash, Passing(First, options).TraceHash);
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void EverySeed_KeepsEveryPromiseAndReachesEveryMark()
    {
        var batch = new SeedBatch();
        batch.Run(Rounds.LongSeed(FirstOfHours), Seeds, new SeedOptions());

        Assert.True(batch.Failed == 0, string.Join("\n\n", batch.Failures.Take(3)
            .Select(failed => Report.Failure(failed, new SeedOptions()))
            .Append($"{batch.Failed} of {Seeds} seeds failed")));
        Assert.All(
            Coverage.Required,
            mark => Assert.True(batch.Coverage[mark] > 0, $"{mark} was never reached"));
    }

    [Theory]
    [InlineData(ClusterMix.Drawn)]
    [InlineData(ClusterMix.Ties)]
    [InlineData(ClusterMix.Checks)]
    [InlineData(ClusterMix.Warm)]
    [Trait(Category.Name, Category.Ci)]
    public void DrawnClusters_HaveDocumentsThatHold(ClusterMix mix)
    {
        for (ulong seed = 1; seed <= 300; seed++)
        {
            var (profile, _) = SimulationRun.Draw(seed, new SeedOptions { Mix = mix });

            var reading = ConfigurationReader.Read(ConfigurationText.Write(profile.Document()), profile.Facts);

            Assert.True(reading.Document is not null, $"seed {seed}: {string.Join('\n', reading.Findings)}");
            Assert.Equal(mix == ClusterMix.Checks, !reading.Document.Checks.IsEmpty);
        }
    }

    [Theory]
    [InlineData(ClusterMix.Ties, OtherSeeds)]
    [InlineData(ClusterMix.Checks, OtherSeeds)]
    [InlineData(ClusterMix.Troubles, OtherSeeds)]
    [Trait(Category.Name, Category.Extended)]
    public void ShortSeedsOfOtherClusters_KeepEveryPromise(ClusterMix mix, int seeds)
    {
        var options = new SeedOptions { Mix = mix, Length = Micros.Hour / 10 };
        var batch = new SeedBatch();
        batch.Run(Rounds.LongSeed(First), seeds, options);

        Assert.True(batch.Failed == 0, string.Join("\n\n", batch.Failures.Take(3)
            .Select(failed => Report.Failure(failed, options))));
        Assert.All(
            Coverage.OfTroubles,
            mark => Assert.Equal(mix == ClusterMix.Troubles, batch.Coverage[mark] > 0));
    }

    [Theory]
    [InlineData(ClusterMix.All, true)]
    [InlineData(ClusterMix.Warm, false)]
    [InlineData(ClusterMix.Witness, false)]
    [Trait(Category.Name, Category.Extended)]
    public void LargeClusters_WarmHaproxies_AndWitnesses_KeepEveryPromise(ClusterMix mix, bool large)
    {
        var options = new SeedOptions { Mix = mix, Length = Micros.Hour / 10, Large = large };
        var batch = new SeedBatch();

        batch.Run(Rounds.LongSeed(First), OtherSeeds, options);

        Assert.True(batch.Failed == 0, string.Join("\n\n", batch.Failures.Take(3)
            .Select(failed => Report.Failure(failed, options))));
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void PairsThatTolerateStalls_KeepEveryPromise()
    {
        var options = new SeedOptions { Mix = ClusterMix.Stalls, Length = Micros.Hour / 10 };
        var batch = new SeedBatch();

        batch.Run(Rounds.LongSeed(First), OtherSeeds, options);

        Assert.True(batch.Failed == 0, string.Join("\n\n", batch.Failures.Take(3)
            .Select(failed => Report.Failure(failed, options))));
        Assert.NotEqual(0, batch.Coverage[CoverageMark.StallTolerated]);
        Assert.NotEqual(0, batch.Coverage[CoverageMark.TakenOverEarly]);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1500)]
    [InlineData(77_777)]
    [Trait(Category.Name, Category.Extended)]
    public void SameSeed_GivesTheSameRun(ulong offset)
    {
        var first = Rounds.LongSeed(First) + offset;
        for (var seed = first; seed < first + 8; seed++)
        {
            var one = SimulationRun.Seed(seed, new SeedOptions());
            var again = SimulationRun.Seed(seed, new SeedOptions());

            Assert.True(one.TraceHash == again.TraceHash, $"seed {seed} does not repeat itself");
            Assert.Equal(one.Simulated, again.Simulated);
        }
    }

    [Fact]
    public void DriverThatHidesItsOwnStalls_IsFound()
    {
        // The oracle must notice an engine that blames its peers for its own pauses; here the driver makes it do so.
        // Before it took an address, the node would ask a neighbour, and meet its peer meanwhile.
        var profile = new SimulationProfile
        {
            Nodes = 2, Groups = [SimulationProfile.Group(0, preferred: 0, scripts: 1, addresses: 0)],
        };
        var plan = FaultPlan.Of(profile, new Fault(FaultKind.Pause, Micros.Minute, 20 * Micros.Second, Node: 1));
        var honest = new SimulatedWorld(profile, plan, seed: 5, new Trace(live: null));
        var hiding = new SimulatedWorld(profile with { HidesStalls = true }, plan, seed: 5, new Trace(live: null));

        Assert.Null(honest.Run());
        Assert.Equal("S1 two owners", hiding.Run()?.Rule);
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void FailingPlan_IsShrunkToTheFaultsThatMatter()
    {
        var failures = new List<SimulationResult>();
        for (var seed = Rounds.LongSeed(First); failures.Count < 3; seed++)
        {
            var (profile, plan) = SimulationRun.Draw(seed, new SeedOptions());
            var result = SimulationRun.Of(profile with { HidesStalls = true }, plan, seed);
            if (result.Violation is not null && plan.Faults.Length > 12) failures.Add(result);
        }

        foreach (var failed in failures)
        {
            var shrinker = new Shrinker(timeLimit: TimeSpan.FromMinutes(5));
            var small = shrinker.Shrink(failed);

            Assert.Equal(failed.Violation!.Rule, small.Violation?.Rule);
            Assert.InRange(small.Plan.Faults.Length, 1, 12);
        }
    }

    private static SimulationResult Passing(ulong seed, SeedOptions options)
    {
        var result = SimulationRun.Seed(seed, options);
        Assert.True(result.Violation is null, Report.Failure(result, options));
        return result;
    }
}
