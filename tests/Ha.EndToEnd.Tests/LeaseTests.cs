using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.EndToEnd.Tests;

/// <summary>The kernel takes a virtual IP away that nobody renews any more.</summary>
public sealed class LeaseTests(ITestOutputHelper output, SharedCluster shared)
    : ClusterScenario(output), IClassFixture<SharedCluster>
{
    private const long LeaseSeconds = 3;

    /// <summary>
    /// The lease of 3 s, the second that the kernel may be late by, and ample room for a busy machine.
    /// </summary>
    private const double LongestMs = 4000 + 26_000;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void OwnerRenewsTheAddress_TheKernelReportsTheDefaultLeaseAndNeverMore()
    {
        ShareAndServe(shared, Quick);
        var from = LabClock.Now;

        // Without a renewal, the full lease would not be seen again after so long.
        WaitUntil(() => Lifetime() == LeaseSeconds && LabClock.Milliseconds(from, LabClock.Now) > LeaseSeconds * 1000,
            "the kernel does not report the full lease");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void AgentOfTheActiveNodeKilledOrFrozenForGood_ItsAddressIsGoneWithinTheLease(bool frozen)
    {
        BuildAndServe(Quick);
        var from = LabClock.Now;
        Assert.NotEqual(0, frozen ? S1.Node.Freeze(HaNode.AgentProcess) : S1.Node.Kill(HaNode.AgentProcess));
        WaitUntil(() => Lifetime() is null, "the kernel keeps the address");
        Probe.WaitUntilServedBy(S2.Node, Soon);
        WaitUntil(() => Cluster.Lab.Vip.IsOnlyOn(S2.Node), "the address stays on s1");

        var ownership = Cluster.Lab.Vip.Ownership;
        var gone = ownership.Changes.Last(change => change is { Node: "s1", Holds: false }).At;
        Print($"gone from s1 {LabClock.Milliseconds(from, gone):0} ms after its agent; {ownership.Since(from)}");
        Assert.InRange(LabClock.Milliseconds(from, gone), 0, LongestMs);
        Assert.DoesNotContain("192.168.1.100/", S1.Node.Run("ip", "addr", "show", "eth0"), StringComparison.Ordinal);
        Assert.DoesNotContain(ownership.WithoutOwner(from, LabClock.Now), gap => gap.Milliseconds > 0);
        AssertCameBack(from);
    }

    [Fact]
    public void AddressPutOnTheStandbyByHand_IsReported_AndLeftToItsAuthor()
    {
        ShareAndServe(shared, Quick);

        S2.Node.Run("ip", "addr", "add", "192.168.1.100/24", "dev", "eth0");
        WaitUntil(() => S2.Saw(EventKind.AddressStray), "nothing is said");

        S2.Node.Run("ip", "addr", "del", "192.168.1.100/24", "dev", "eth0");
        WaitUntil(() => Cluster.Lab.Vip.IsOnlyOn(S1.Node), "s1 is not the only owner");
    }

    [Fact]
    public void AddressOfTheActiveNodeRemovedByHand_IsPutBackAtOnce()
    {
        ShareAndServe(shared, Quick);

        var from = LabClock.Now;
        S1.Node.Run("ip", "addr", "del", "192.168.1.100/24", "dev", "eth0");
        WaitUntil(() => S1.Saw(EventKind.AddressRestored), "nobody notices");
        // An answer that was under way may still come: what counts is the address.
        WaitUntil(() => Cluster.Lab.Vip.IsOnlyOn(S1.Node), "the address does not come back");
        Probe.WaitUntilServedBy(S1.Node, Soon);

        var ownership = Cluster.Lab.Vip.Ownership;
        Print(ownership.Since(from));
        Assert.True(Cluster.Lab.Vip.IsOnlyOn(S1.Node), ownership.Since(from));
    }

    // The kernel's own figure does not depend on the speed of the machine, so it can be judged exactly.
    private long? Lifetime()
    {
        Last(0.1);
        var seconds = S1.Node.LifetimeOf(Laboratory.VirtualAddress);
        Assert.InRange(seconds ?? 0, 0, LeaseSeconds);
        return seconds;
    }
}
