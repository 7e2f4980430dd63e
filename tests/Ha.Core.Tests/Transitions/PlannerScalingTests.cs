using Ha.Tests;
using Xunit.Abstractions;

namespace Ha.Core.Tests.Transitions;

/// <summary>
/// The planner runs on the heartbeat thread, so its cost must grow linearly: through a first start during which the
/// peer is lost, a switchover and the end of a split-brain, with new plans in the middle of each.
/// </summary>
public sealed class PlannerScalingTests(ITestOutputHelper output)
{
    private const double MaxGrowth = 15;

    public static TheoryData<string> Shapes => new(LargeDocuments.Names);

    [Theory]
    [MemberData(nameof(Shapes))]
    public void TenTimesTheResources_CostAtMostFifteenTimesAsMuch(string shape) =>
        AssertLinear(Walk(shape, 20, stepsPerPlan: 1), Walk(shape, 200, stepsPerPlan: 100));

    [Theory]
    [Trait(Category.Name, Category.Extended)]
    [MemberData(nameof(Shapes))]
    public void UpToTheLimitOfResources_TheCostStaysLinear(string shape) => AssertLinear(
        Walk(shape, 20, stepsPerPlan: 1),
        Walk(shape, 200, stepsPerPlan: shape.Contains("address", StringComparison.Ordinal) ? 1 : 5),
        // A plan at each of the 20,000 steps would take half an hour for one shape.
        Walk(shape, 2000, stepsPerPlan: 1000));

    private static void AssertLinear(params ReplanningWalk[] walks)
    {
        foreach (var (small, large) in walks.Zip(walks.Skip(1)))
        {
            Assert.InRange(large.MaxBytes, 1, small.MaxBytes * MaxGrowth);
            Assert.InRange(large.MaxEdges, 1, small.MaxEdges * MaxGrowth);
        }
    }

    private ReplanningWalk Walk(string shape, int resources, int stepsPerPlan)
    {
        var walk = new ReplanningWalk(LargeDocuments.Text(shape, resources), seed: resources, stepsPerPlan);
        walk.Standby("s2");
        walk.Settle(loseNode: "s2");
        Assert.Equal((resources, 0), (walk.StartedOn("s1"), walk.StartedOn("s2")));
        walk.Standby("s1");
        walk.Settle();
        Assert.Equal((0, resources), (walk.StartedOn("s1"), walk.StartedOn("s2")));
        walk.Standby();
        walk.StartEverywhere();
        walk.Settle();
        var durations = walk.Durations.Order().ToList();
        output.WriteLine($"{shape}, {resources} resources, {durations.Count} plans: at most {walk.MaxBytes / 1024} KiB "
            + $"and {walk.MaxEdges} edges; median {durations[durations.Count / 2].TotalMilliseconds:0.0} ms, "
            + $"longest {durations[^1].TotalMilliseconds:0.0} ms");
        return walk;
    }
}
