using Ha.Tests;

namespace Ha.Core.Tests.Transitions;

/// <summary>
/// The planner runs on the heartbeat thread, so its cost must grow linearly: through a first start during which the
/// peer is lost, a switchover and the end of a split-brain, with new plans in the middle of each.
/// </summary>
public sealed class PlannerScalingTests(ITestOutputHelper output)
{
    /// <summary>How much faster than the number of resources a cost may grow.</summary>
    private const double Tolerance = 1.5;

    public static TheoryData<string> Shapes => new(LargeDocuments.Names);

    [Theory]
    [MemberData(nameof(Shapes))]
    [Trait(Category.Name, Category.Ci)]
    public void TenTimesTheResources_CostAtMostFifteenTimesAsMuch(string shape) =>
        AssertLinear(shape, (20, 1), (200, 100));

    // A cost that depends on the step shows at any size, and a walk of this kind costs the square of its size.
    [Theory]
    [Trait(Category.Name, Category.Extended)]
    [MemberData(nameof(Shapes))]
    public void WithAPlanAtEveryStep_TheCostStaysLinear(string shape) => AssertLinear(shape, (20, 1), (60, 1));

    // A plan at each of the 20,000 steps would take half an hour for one shape.
    [Theory]
    [Trait(Category.Name, Category.Extended)]
    [MemberData(nameof(Shapes))]
    public void UpToTheLimitOfResources_TheCostStaysLinear(string shape) =>
        AssertLinear(shape, (200, 5), (2000, 2000));

    private void AssertLinear(string shape, (int Size, int StepsPerPlan) from, (int Size, int StepsPerPlan) to)
    {
        var (small, large) = (Walk(shape, from.Size, from.StepsPerPlan), Walk(shape, to.Size, to.StepsPerPlan));
        var maxGrowth = Tolerance * to.Size / from.Size;

        Assert.InRange(large.MaxBytes, 1, small.MaxBytes * maxGrowth);
        Assert.InRange(large.MaxEdges, 1, small.MaxEdges * maxGrowth);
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
