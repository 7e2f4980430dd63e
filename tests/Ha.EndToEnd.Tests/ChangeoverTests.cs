using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// A Heartbeat cluster that changes over node by node: a real Heartbeat 3.0.6 and this product share address and
/// HAProxy.
/// </summary>
public sealed class ChangeoverTests(ITestOutputHelper output)
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void HeartbeatOnThePreferredNode_GroupsMoveByEitherSidesCommands_AndNeverHaveTwoOwners()
    {
        using var pair = new MixedPair();
        pair.StartHeartbeat(pair.S1);
        pair.StartOurs(pair.S2);
        pair.WaitUntilServedBy(pair.S1);
        pair.WaitUntil(() => pair.Ours(pair.S2).Snapshot?.Groups[0] is { State: GroupState.Active, ActiveOn: ["s1"] },
            "this product does not show where the group runs");
        var from = LabClock.Now;

        pair.Move(pair.S2, () => pair.Heartbeat(pair.S1).Standby("all"));
        pair.Move(pair.S1, () => pair.Heartbeat(pair.S1).Takeover("all"));
        pair.Command(pair.S2, "takeover");
        pair.WaitUntilServedBy(pair.S2);
        pair.Command(pair.S2, "standby");
        pair.WaitUntilServedBy(pair.S1);
        pair.Stop(pair.S1);
        pair.WaitUntilServedBy(pair.S2);

        AssertOneOwner(pair, from);
    }

    [Fact]
    public void TwoHeartbeats_ChangeOverOneByOne_AndBack()
    {
        using var pair = new MixedPair();
        pair.StartHeartbeat(pair.S1);
        pair.StartHeartbeat(pair.S2);
        pair.WaitUntilServedBy(pair.S1);
        var from = LabClock.Now;

        pair.Stop(pair.S2);
        pair.StartOurs(pair.S2);
        WaitUntilReceived(pair, by: "s2");
        pair.Move(pair.S2, () => pair.Heartbeat(pair.S1).Standby("all"));
        pair.Stop(pair.S1);
        pair.StartOurs(pair.S1);
        pair.WaitUntilServedBy(pair.S1);
        Print(pair, from, "both run this product");

        from = LabClock.Now;
        pair.Stop(pair.S2);
        pair.StartHeartbeat(pair.S2);
        WaitUntilReceived(pair, by: "s1");
        pair.Command(pair.S1, "standby");
        pair.WaitUntilServedBy(pair.S2);
        pair.Stop(pair.S1);
        pair.StartHeartbeat(pair.S1);
        pair.WaitUntilServedBy(pair.S1);
        Print(pair, from, "both run Heartbeat again");
    }

    private static void WaitUntilReceived(MixedPair pair, string by)
    {
        var node = pair.Lab.Nodes.Single(one => one.Name == by);
        var other = pair.Lab.Other(node);
        pair.WaitUntil(() => pair.Ours(node).View(other.Name) is
            { State: NodeState.Online, Product: NodeProduct.Heartbeat }
            && pair.Heartbeat(other).Resources is not ("" or "transition"), $"{by} does not hear Heartbeat");
    }

    private static void AssertOneOwner(MixedPair pair, long from) => Assert.True(
        pair.Lab.Vip.Ownership.WithSeveralOwners(from, LabClock.Now).Count == 0, pair.Lab.Vip.Ownership.Since(from));

    private void Print(MixedPair pair, long from, string title)
    {
        AssertOneOwner(pair, from);
        var holes = pair.Probe.OutagesSince(from, leastMs: 50);
        output.WriteLine($"{title}: the client waited {holes.Sum(one => one.Milliseconds):0} ms in all: "
            + string.Join(", ", holes.Select(one => $"{one.Milliseconds:0}")));
    }
}
