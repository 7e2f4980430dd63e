namespace Ha.Policy.Tests;

/// <summary>
/// The policy engine plans as Pacemaker 2.1.5 does, for random clusters (docs/internals/policy-engine.md).
/// </summary>
public sealed class PacemakerComparisonTests(ITestOutputHelper output)
{
    private const int Cases = 400;
    private const int ChangedCases = 150;

    private static readonly string Regressions = Path.Combine(AppContext.BaseDirectory, "Regressions");

    /// <summary>Clusters that were once planned differently, one for each reason there was.</summary>
    public static TheoryData<string> OnceDifferent =>
        [.. Directory.GetFiles(Regressions).Select(static file => Path.GetFileName(file))];

    [Theory]
    [MemberData(nameof(OnceDifferent))]
    public void WhatOnceDifferedIsPlannedAlike(string file) =>
        PlansAlike(PolicyCase.Of(File.ReadAllText(Path.Combine(Regressions, file)))!);

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void OfRandomClusters_NinetyNineInAHundredArePlannedAsPacemakerPlansThem() =>
        NearlyAllAreEqual(PolicyCase.RunAll(Rounds.LongSeed(1), Cases, seed => PolicyCase.Run(seed)));

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void OfClustersChangedAtRandom_NinetyNineInAHundredArePlannedAsPacemakerPlansThem() =>
        NearlyAllAreEqual(PolicyCase.RunAll(Rounds.LongSeed(1), ChangedCases, PolicyCase.RunChanged));

    private void NearlyAllAreEqual(ImmutableArray<PolicyCase> cases)
    {
        var summary = Report.Summary(cases, max: 10);
        output.WriteLine(summary);
        Assert.True(cases.Count(one => one.HasEqualActions) >= cases.Length * 99 / 100, summary);
    }

    private static void PlansAlike(PolicyCase one) => Assert.True(one.HasEqualActions, one.Difference());
}
