using Ha.Lab;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// Debian's <c>fence_ipmilan</c> against board controllers that speak IPMI, as an operator sets it up.
/// </summary>
public sealed class BoardControllerTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Fact]
    public void NodeIsCutOff_ItsBoardTakesItsPower_ThenTheOtherServes_AndItComesBack()
    {
        BuildAndServe(Quick);
        using var boards = new NodeBoards(Cluster);
        var from = LabClock.Now;
        boards.Use();
        WaitUntil(() => boards.AreKnown, "the boards are not asked");

        var cut = LabClock.Now;
        Cluster.Lab.Switch.PortDown(S1.Node);
        WaitUntil(() => boards[S1].Requests.Count > 0, "s1 is not fenced");
        Probe.WaitUntilAnsweredBy(S2.Node, cut, Soon);
        Print($"served by s2 {LabClock.Milliseconds(cut, LabClock.Now) / 1000:0.0} s after the cut");
        // It gets its power back, joins, and takes its group home.
        Probe.WaitUntilServedBy(S1.Node, Soon);
        Assert.Equal(["off", "on"], boards[S1].Requests);
        Assert.Empty(boards[S2].Requests);
        AssertNeverTwoOwners(from);
    }
}
