using System.Text.Json;
using Ha.Simulation.Faults;
using Ha.Simulation.World;

namespace Ha.Simulation.Tests;

/// <summary>Schedules kept as files: each broke a promise once, and must keep them all from then on.</summary>
public sealed class PlanFileTests
{
    public static TheoryData<string> Regressions => new(
        Directory.GetFiles(Folder, "*.json").Select(path => Path.GetFileNameWithoutExtension(path)!).Order());

    private static string Folder => Path.Combine(AppContext.BaseDirectory, "Regressions");

    [Theory]
    [MemberData(nameof(Regressions))]
    [Trait(Category.Name, Category.Ci)]
    public void ScheduleThatFailedOnce_KeepsEveryPromise(string name) => AssertPasses(name, firstOffset: 0, seeds: 1);

    // Most of what was found is a race: the neighbours of the seed count as well.
    [Theory]
    [MemberData(nameof(Regressions))]
    [Trait(Category.Name, Category.Extended)]
    public void ScheduleThatFailedOnce_KeepsEveryPromiseOnNeighbouringSeeds(string name) =>
        AssertPasses(name, Rounds.LongSeed(1), seeds: 7);

    private static void AssertPasses(string name, ulong firstOffset, ulong seeds)
    {
        var file = PlanFile.Read(Path.Combine(Folder, name + ".json"));
        for (var offset = firstOffset; offset < firstOffset + seeds; offset++)
        {
            var result = SimulationRun.Of(file.Cluster, file.Plan, file.Seed + offset);

            Assert.True(result.Violation is null, Report.Failure(result, new SeedOptions()));
        }
    }

    [Theory]
    [InlineData(ClusterMix.Drawn)]
    [InlineData(ClusterMix.Ties)]
    [InlineData(ClusterMix.Checks)]
    [InlineData(ClusterMix.Warm)]
    [InlineData(ClusterMix.Witness)]
    [InlineData(ClusterMix.Outages)]
    [InlineData(ClusterMix.Leases)]
    [Trait(Category.Name, Category.Extended)]
    public void PlanOfASeed_IsTheSameFromItsFile(ClusterMix mix)
    {
        var first = Rounds.LongSeed(40);
        for (var seed = first; seed < first + 12; seed++)
        {
            var drawn = SimulationRun.Seed(seed, new SeedOptions { Length = 10 * Micros.Minute, Mix = mix });
            var path = Path.GetTempFileName();
            PlanFile.Of(drawn).Write(path);
            var read = PlanFile.Read(path).Run();
            File.Delete(path);

            Assert.Equal(drawn.TraceHash, read.TraceHash);
            Assert.Equal(drawn.Simulated, read.Simulated);
        }
    }

    [Fact]
    public void FileThatIsNoPlan_IsRefused()
    {
        var path = Path.GetTempFileName();
        File.WriteAllText(path, """{"story":"s","seed":1,"cluster":{},"plan":{"faults":[],"calms":[]},"faults":[]}""");

        Assert.Throws<JsonException>(() => PlanFile.Read(path));
        File.Delete(path);
    }
}
