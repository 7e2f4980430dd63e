using static Ha.Policy.Tests.WrittenCluster;

namespace Ha.Policy.Tests;

/// <summary>Parameters that one operation gets and the others do not: what happens when they are changed.</summary>
public sealed class OperationParameterTests
{
    private static WrittenCluster Cluster => new WrittenCluster().WithoutFencing();

    [Fact]
    public void StartGetsOtherParameters_ResourceThatCanReloadIsRestarted() =>
        Assert.Equal(["stop web s1", "start web s1", "monitor=10000 web s1"],
            Cluster.Resource(Primitive("web", startDepth: "2"))
                .Runs("web", "s1", startedWith: " depth=\"1\"").NotOn("s2", "web").Plan());

    [Fact]
    public void StartGetsParametersForTheFirstTime_ResourceIsRestarted() =>
        Assert.Equal(["stop web s1", "start web s1", "monitor=10000 web s1"],
            Cluster.Resource(Primitive("web", startDepth: "2")).Runs("web", "s1").NotOn("s2", "web").Plan());

    [Fact]
    public void StartGetsNoParametersAnyMore_ResourceReloads() =>
        Assert.Equal(["monitor=10000 web s1"],
            Cluster.Resource(Primitive("web"))
                .Runs("web", "s1", startedWith: " depth=\"1\"").NotOn("s2", "web").Plan());

    [Fact]
    public void ParameterOfTheResourceChanges_ItIsRestartedWhereStartHasItsOwn() =>
        Assert.Equal(["stop web s1", "start web s1", "monitor=10000 web s1"],
            Cluster.Resource(Primitive("web", fake: "b", startDepth: "1"))
                .Runs("web", "s1", with: " fake=\"a\"", startedWith: " depth=\"1\"").NotOn("s2", "web").Plan());

    [Fact]
    public void MonitorGetsOtherParameters_OnlyTheMonitorRestarts() =>
        Assert.Equal(["monitor=10000 web s1"],
            Cluster.Resource(Primitive("web", monitorDepth: "2")).Runs("web", "s1").NotOn("s2", "web").Plan());

    [Fact]
    public void StartOfAMemberGetsOtherParameters_ThoseAfterItRestartToo() =>
        Assert.Equal(
            [
                "stop web s1", "stop disk s1", "start disk s1", "monitor=10000 disk s1", "start web s1",
                "monitor=10000 web s1",
            ],
            Cluster.Resource(Group("site", Primitive("address"), Primitive("disk", startDepth: "2"), Primitive("web")))
                .Runs("address", "s1").Runs("disk", "s1", startedWith: " depth=\"1\"").Runs("web", "s1")
                .NotOn("s2", "address", "disk", "web").Plan());

    [Fact]
    public void StartOfAClonedResourceGetsOtherParameters_TheCopyThatHasTheNewOnesStays() =>
        Assert.Equal(["stop web s1", "start web s1", "monitor=10000 web s1"],
            Cluster.Resource(Clone("webs", Primitive("web", startDepth: "2")))
                .Runs("web", "s1", startedWith: " depth=\"1\"").Runs("web", "s2", startedWith: " depth=\"2\"").Plan());
}
