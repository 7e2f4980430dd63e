using static Ha.Policy.Tests.WrittenCluster;

namespace Ha.Policy.Tests;

/// <summary>Nodes that a fence device lets use what they share: what happens when that device changes.</summary>
public sealed class UnfencingTests
{
    // The digest of a device without parameters.
    private const string Known = "Fencing:fence_xvm:f2317cad3d54cec5d7d7aa7d0bf35cf8,";
    private const string Other = "Fencing:fence_xvm:00000000000000000000000000000000,";

    private static readonly string[] AllRestartOnS1 =
    [
        "monitor=10000 files s1", "monitor=10000 locks s1", "start Fencing s1", "start files s1", "start locks s1",
        "stop Fencing s1", "stop files s1", "stop locks s1",
    ];

    [Fact]
    public void NodeWasLetInByAnotherDevice_WhatNeedsItRestartsThereWithAllThatIsOrderedAfterIt() =>
        Assert.Equal(AllRestartOnS1, LockedFiles(new WrittenCluster().UnfencingDevice())
            .Attribute("s1", "#digests-all", Other).Attribute("s2", "#digests-all", Known).Plan().Order());

    [Fact]
    public void DeviceRunsWithOtherParameters_ItsNodeIsLetInAgain() =>
        Assert.Equal(AllRestartOnS1, LockedFiles(
            new WrittenCluster().UnfencingDevice(fake: "b", startedWith: " fake=\"a\"")).Plan().Order());

    [Fact]
    public void OnlyThePasswordOfTheDeviceIsBlottedOut_NothingRestarts() =>
        Assert.Empty(LockedFiles(new WrittenCluster().UnfencingDevice())
            .Attribute("s1", "#digests-all", Other).Attribute("s1", "#digests-secure", Known).Plan());

    [Fact]
    public void NodeIsLetInForTheFirstTime_WhatRunsThereRestarts() =>
        Assert.Equal(["monitor=10000 web s1", "start Fencing s1", "start web s1", "stop Fencing s1", "stop web s1"],
            new WrittenCluster().UnfencingDevice().Resource(Clone("webs", Primitive("web")))
                .Runs("web", "s1").Runs("web", "s2").Attribute("s2", "#node-unfenced", "1").Plan().Order());

    [Fact]
    public void NodeThatWasNeverLetInLeaves_ItIsNotLetInForThat() =>
        Assert.Equal(["stop web s2"],
            new WrittenCluster().UnfencingDevice().Resource(Clone("webs", Primitive("web")))
                .Runs("web", "s1").Runs("web", "s2").Attribute("s1", "#node-unfenced", "1")
                .Attribute("s2", "shutdown", "1000000").Plan());

    // Files need locks, on each node.
    private static WrittenCluster LockedFiles(WrittenCluster cluster)
    {
        foreach (var node in (string[])["s1", "s2"])
            cluster.Attribute(node, "#node-unfenced", "1").Runs("locks", node).Runs("files", node);
        return cluster.Resource(Clone("all-locks", Primitive("locks"), ("interleave", "true")))
            .Resource(Clone("all-files", Primitive("files"), ("interleave", "true"))).Order("all-locks", "all-files");
    }
}
