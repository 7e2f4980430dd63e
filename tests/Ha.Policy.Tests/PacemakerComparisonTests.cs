namespace Ha.Policy.Tests;

/// <summary>
/// The policy engine plans as Pacemaker 2.1.5 does, for random clusters (docs/internals/policy-engine.md).
/// </summary>
public sealed class PacemakerComparisonTests(ITestOutputHelper output)
{
    private const int Cases = 400;
    private const int ChangedCases = 150;

    /// <summary>Clusters that were once planned differently, one for each reason there was.</summary>
    public static TheoryData<ulong> OnceDifferent { get; } =
    [
        19, 35, 42, 62, 97, 147, 193, 205, 206, 427, 433, 604, 626, 822, 1010, 1148, 1332, 1466, 1511, 1566, 1707, 1930,
    ];

    /// <summary>The same for clusters with something rare in them.</summary>
    public static TheoryData<ulong> OnceDifferentInSomethingRare { get; } =
    [
        47, 52, 89, 91, 129, 136, 151, 176, 182, 192, 277, 296, 342, 384, 521, 616, 738, 1058, 1133, 1443, 1519, 1527,
        1618, 1724, 1927, 700004, 700486, 700198, 700232, 700389, 700534, 701193, 701347, 701521, 701559, 701754,
        701772, 900437, 900674, 900761, 900941, 901322, 901348, 901571, 901610, 901766, 901793, 1400544, 1401500,
    ];

    /// <summary>The same for clusters that were changed at random.</summary>
    public static TheoryData<ulong> OnceDifferentWhenChanged { get; } =
    [
        71, 97, 139, 170, 222, 369, 516, 653, 807, 957, 1004, 1035, 1144, 1367, 1465, 1719, 1861, 2181, 2312, 50436,
        52529, 53353, 54586, 54605, 63311,
    ];

    [Theory]
    [MemberData(nameof(OnceDifferent))]
    public void WhatOnceDifferedIsPlannedAlike(ulong seed) => PlansAlike(PolicyCase.Run(seed, wide: false));

    [Theory]
    [MemberData(nameof(OnceDifferentInSomethingRare))]
    public void SomethingRareThatOnceDifferedIsPlannedAlike(ulong seed) => PlansAlike(PolicyCase.Run(seed));

    [Theory]
    [MemberData(nameof(OnceDifferentWhenChanged))]
    public void ChangedClusterThatOnceDifferedIsPlannedAlike(ulong seed) => PlansAlike(PolicyCase.RunChanged(seed));

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void OfRandomClusters_NinetyNineInAHundredArePlannedAsPacemakerPlansThem() =>
        NearlyAllAreEqual(PolicyCase.RunAll(first: 1, Cases, seed => PolicyCase.Run(seed)));

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void OfClustersChangedAtRandom_NinetyNineInAHundredArePlannedAsPacemakerPlansThem() =>
        NearlyAllAreEqual(PolicyCase.RunAll(first: 1, ChangedCases, PolicyCase.RunChanged));

    private void NearlyAllAreEqual(ImmutableArray<PolicyCase> cases)
    {
        var summary = Report.Summary(cases, max: 10);
        output.WriteLine(summary);
        Assert.True(cases.Count(one => one.HasEqualActions) >= cases.Length * 99 / 100, summary);
    }

    private static void PlansAlike(PolicyCase one) => Assert.True(one.HasEqualActions, one.Difference());
}
