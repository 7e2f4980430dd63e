using System.Collections.Immutable;
using Ha.Core.Model.Safety;
using Ha.Core.Policy.Model;
using static Ha.Core.Catalog.GuaranteeMessages;
using static Ha.Core.Tests.Fencing.FenceScenario;

namespace Ha.Core.Tests.Fencing;

public sealed class SafetyGuaranteeTests
{
    private static readonly ImmutableArray<string> Pair = ["s1", "s2"];
    private static readonly ImmutableArray<string> Four = ["s1", "s2", "s3", "s4"];
    private static readonly WatchdogSettings Watchdog = new(Seconds(2), Seconds(1));
    private static readonly ImmutableArray<FenceDevice> Pdu = [Device("pdu", "s1", "s2", "s3", "s4")];

    private static SafetyGuarantee Of(ImmutableArray<string> nodes, SafetySettings safety,
        NoQuorumPolicy policy = NoQuorumPolicy.Stop, bool hasPingNodes = true) =>
        SafetyGuarantee.Of(nodes, safety, policy, Seconds(5), hasPingNodes);

    [Theory]
    [InlineData(3, 4000, 0)]
    [InlineData(1, 2000, 0)]
    [InlineData(3, 3000, 1000)]
    [InlineData(1, 20, 1980)]
    public void DeadtimeShorterThanTheLeaseAndOneSecond_LeavesAnOverlap(int lease, int deadtimeMs, int overlapMs) =>
        Assert.Equal(TimeSpan.FromMilliseconds(overlapMs),
            LeaseRule.Overlap(lease, TimeSpan.FromMilliseconds(deadtimeMs)));

    [Fact]
    public void LeaseOverlap_IsStatedOnlyWhereNothingDelaysTheTakeover()
    {
        bool States(SafetyGuarantee promise, TimeSpan overlap) => promise.WithLeaseOverlap(overlap) != promise;

        Assert.True(States(Of(Pair, new()), Seconds(1)));
        Assert.True(States(Of(Pair, new()), LeaseRule.Overlap(0, Seconds(30))));
        Assert.True(States(Of(Four, new(), NoQuorumPolicy.Ignore), Seconds(1)));
        Assert.False(States(Of(Pair, new()), TimeSpan.Zero));
        Assert.False(States(Of(Pair, new() { Devices = Pdu }), Seconds(1)));
        Assert.False(States(Of(Pair, new() { HasArbiter = true }), Seconds(1)));
        Assert.False(States(Of(["s1"], new()), Seconds(1)));
    }

    [Fact]
    public void EachConfiguration_HasItsMode()
    {
        Assert.Equal(PromiseMode.Alone, Of(["s1"], new()).Mode);
        Assert.Equal(PromiseMode.Classic, Of(Pair, new()).Mode);
        Assert.Equal(PromiseMode.Classic, Of(Pair, new() { Watchdog = Watchdog }).Mode);
        Assert.Equal(PromiseMode.Veto, Of(Pair, new() { Unprotected = UnprotectedTakeover.Veto }).Mode);
        Assert.Equal(PromiseMode.Fencing, Of(Pair, new() { Devices = Pdu, HasArbiter = true }).Mode);
        Assert.Equal(PromiseMode.Arbiter, Of(Pair, new() { HasArbiter = true }).Mode);
        Assert.Equal(PromiseMode.ArbiterAndWatchdog, Of(Pair, new() { HasArbiter = true, Watchdog = Watchdog }).Mode);
        Assert.Equal(PromiseMode.Quorum, Of(Four, new()).Mode);
    }

    [Fact]
    public void ClassicCluster_SaysWhatASplitDoes() => Assert.Equal(
        Guarantee(GuaranteeUnprotected(), [GuaranteeLimitSplitBrain()]).Text, Of(Pair, new()).ToString());

    [Fact]
    public void VetoWithoutPingNodes_PromisesNoMoreThanClassic()
    {
        var promise = Of(Pair, new() { Unprotected = UnprotectedTakeover.Veto }, hasPingNodes: false);
        Assert.Equal(PromiseMode.Classic, promise.Mode);
        Assert.Equal(GuaranteeWithoutPingNode(GuaranteeUnprotected()), promise.Guaranteed);
    }

    [Fact]
    public void OneNodeThatCannotBeFenced_SpoilsThePromise()
    {
        var promise = Of(Pair, new() { Devices = [Device("ipmi1", "s1")] });
        Assert.Equal(PromiseMode.Classic, promise.Mode);
        Assert.Equal(GuaranteeWithUnfencedNode("s2", GuaranteeUnprotected()), promise.Guaranteed);
    }

    [Fact]
    public void ArbiterAndWatchdog_NamesTheTimesItRestsOn() => Assert.Equal(
        GuaranteeArbiterAndWatchdog(Seconds(2), Seconds(1), Seconds(5)),
        Of(Pair, new() { HasArbiter = true, Watchdog = Watchdog }).Guaranteed);

    [Theory]
    [InlineData(NoQuorumPolicy.Stop)]
    [InlineData(NoQuorumPolicy.Freeze)]
    [InlineData(NoQuorumPolicy.Ignore)]
    [InlineData(NoQuorumPolicy.Fence)]
    public void OneOwner_IsPromisedOnlyWhereSomethingEnforcesIt(NoQuorumPolicy policy)
    {
        var bare = Of(Four, new(), policy);
        var fenced = Of(Four, new() { Devices = Pdu }, policy);
        var watched = Of(Four, new() { Watchdog = Watchdog }, policy);
        Assert.All([bare, fenced, watched], promise => Assert.NotEmpty(promise.Limits));
        Assert.Equal(policy == NoQuorumPolicy.Ignore, bare.Limits.Contains(GuaranteeLimitPartition()));
        Assert.Equal(policy is NoQuorumPolicy.Stop or NoQuorumPolicy.Fence,
            watched.Limits.Contains(GuaranteeLimitWatchdog()));
        Assert.DoesNotContain(GuaranteeLimitPartition(), fenced.Limits);
        Assert.Equal(policy != NoQuorumPolicy.Ignore, bare.Limits.Contains(GuaranteeLimitTie(needed: 3, half: 2)));
    }
}
