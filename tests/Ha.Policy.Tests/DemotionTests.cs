using static Ha.Policy.Tests.WrittenCluster;

namespace Ha.Policy.Tests;

/// <summary>What is promoted is demoted before it stops.</summary>
public sealed class DemotionTests
{
    private static readonly (string, string) Promotable = ("promotable", "true");

    private static WrittenCluster Cluster => new WrittenCluster().WithoutFencing();

    [Theory]
    [InlineData(8)]
    [InlineData(191)]
    public void PlainResourceIsFoundPromoted_ItIsRestartedAsAPlainOne(int code) =>
        Assert.Equal(["demote disk s1", "stop disk s1", "start disk s1", "monitor=10000 disk s1"],
            Cluster.Resource(Primitive("disk")).Found("disk", "s1", 0, code).NotOn("s2", "disk").Plan());

    [Fact]
    public void CloneIsNotPromotableAnyMore_OnlyThePromotedCopyRestarts() =>
        Assert.Equal(["demote disk s1", "stop disk s1", "start disk s1", "monitor=10000 disk s1"],
            Cluster.Resource(Clone("disks", Primitive("disk")))
                .Runs("disk", "s1").Did("disk", "s1", "promote").Runs("disk", "s2").Plan());

    [Fact]
    public void ItWasDemotedAlready_ItIsOnlyRestarted() =>
        Assert.Equal(["stop disk s1", "start disk s1", "monitor=10000 disk s1"],
            Cluster.Resource(Primitive("disk")).Runs("disk", "s1").Did("disk", "s1", "promote")
                .Did("disk", "s1", "demote").NotOn("s2", "disk").Plan());

    [Fact]
    public void PromotableCloneIsWantedStopped_ThePromotedCopyIsDemotedFirst()
    {
        var plan = Cluster.Resource(Clone("disks", Primitive("disk"), Promotable, ("target-role", "Stopped")))
            .Runs("disk", "s1").Did("disk", "s1", "promote").Runs("disk", "s2").Plan();
        Assert.Equal(["demote disk s1", "stop disk s1", "stop disk s2"], plan.Order());
        Assert.True(Array.IndexOf(plan, "demote disk s1") < Array.IndexOf(plan, "stop disk s1"));
    }
}
