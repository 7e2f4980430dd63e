using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Policy.Model;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>A warm HAProxy dies and takes its time to start again: where clients go meanwhile.</summary>
public sealed class DetourScenarios
{
    private static readonly TimeSpan SlowStart = 3 * Second;

    [Fact]
    public void HaproxyCrashes_TheAddressFailsOverAtOnce_AndFailsBackAfterTheRestart()
    {
        var cluster = Warm();

        Kill(cluster["s1"]);
        var took = cluster.RunUntil(() => cluster["s2"].Runs(Address), Long);

        Assert.True(took < Second / 10, $"took {took}");
        cluster.Run(SlowStart - (Second / 2));
        Assert.Equal(["s2"], cluster.HoldersOf(Address));
        cluster.Run(Second);
        Assert.Equal(["s1"], cluster.HoldersOf(Address));
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Haproxy));
        Assert.Single(cluster["s2"].Operations, one => one.Text == "Start address");
        var transitions = cluster["s1"].Events.FindAll(one => one.Kind == EventKind.TransitionStarted);
        var (away, back) = (transitions[^2], transitions[^1]);
        AssertMentions(away, TransitionMessages.TransitionMoves([Address], ["s1"], ["s2"]));
        AssertMentions(away,
            NodeReasonMessages.PlacementNodeReason(NodeReasonKind.ServiceRestarting, Haproxy, "", 0, 0, null));
        AssertMentions(back, TransitionMessages.TransitionMoves([Address], ["s2"], ["s1"]));
        Assert.True(back.Has("causeMessage", nameof(TransitionMessages.TransitionResourceRecoveredCause)));
        Assert.Equal((Haproxy, "s1"), (back.Fact("resource"), back.Fact("node")));
    }

    [Fact]
    public void HaproxyDiesAfterATakeover_TheOtherOneIsLeftAlone_AndServes()
    {
        var cluster = Warm();
        cluster["s2"].Ask(Ask(CommandKind.Takeover) with { Node = "s2" });
        cluster.Run(Second);

        Kill(cluster["s2"]);
        cluster.Run(Second);

        Assert.Equal(["s1"], cluster.HoldersOf(Address));
        Assert.DoesNotContain(cluster["s1"].Operations, one => one.Text == "Stop haproxy");
    }

    [Fact]
    public void NoOrderNamesTheAddress_ItStaysAwayAllTheSameUntilHaproxyRuns()
    {
        var cluster = Warm(document => document with { Orders = [] });

        Kill(cluster["s1"]);
        cluster.Run(SlowStart + Second);

        Assert.Equal(["s1"], cluster.HoldersOf(Address));
        Assert.Single(cluster["s2"].Operations, one => one.Text == "Start address");
    }

    [Fact]
    public void NothingFailsBack_TheAddressStaysWhereItWent()
    {
        var cluster = Warm(document => document with { Options = document.Options! with { Failback = false } });

        Kill(cluster["s1"]);
        cluster.Run(SlowStart + Second);

        Assert.Equal(["s2"], cluster.HoldersOf(Address));
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Haproxy));
    }

    [Fact]
    public void HaproxyOfTheStandbyDies_TheAddressStays() => StaysWhenKilled(Warm(), "s2");

    [Fact]
    public void BothDie_TheAddressStaysUntilOneRuns_AndGoesToThatOne()
    {
        var cluster = Warm();
        Kill(cluster["s2"]);
        cluster.Run(Second);

        Kill(cluster["s1"]);

        cluster.Run(Second);
        Assert.Equal(["s1"], cluster.HoldersOf(Address));
        cluster.Run(Second + (Second / 2));
        Assert.Equal(["s2"], cluster.HoldersOf(Address));
    }

    [Fact]
    public void OtherNodeHasLoadedOtherFiles_TheAddressStays()
    {
        var cluster = Warm();
        cluster["s1"].See(Haproxy, "aaaa");
        cluster["s2"].See(Haproxy, "bbbb");
        cluster.Run(Second);

        StaysWhenKilled(cluster, "s1");
    }

    [Fact]
    public void AddressMayNotRunOnTheOtherNode_ItIsNotStopped() => StaysWhenKilled(
        Warm(document => document with
        {
            Locations = document.Locations.Add(new ConfiguredLocation
            {
                Id = "never", Resource = Address, Node = "s2", Score = -Score.Infinity,
            }),
        }), "s1");

    [Fact]
    public void DatabaseFollowsTheAddress_NeitherMoves() => StaysWhenKilled(
        Warm(document => document with
        {
            Resources = document.Resources.Add(new ConfiguredResource { Id = "database", Type = "systemd:postgresql" }),
            Colocations = document.Colocations.Add(new ConfiguredColocation
            {
                Id = "together", Resource = "database", With = Address,
            }),
        }), "s1");

    [Fact]
    public void OtherNodeDiesMeanwhile_TheAddressReturnsAsSoonAsHaproxyRuns()
    {
        var cluster = Warm();
        Kill(cluster["s1"]);
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Long);

        cluster["s2"].PowerOff();
        cluster.Run(SlowStart + (Second / 2));

        Assert.True(cluster["s1"].Runs(Address) && cluster["s1"].Runs(Haproxy));
    }

    private static void AssertMentions(ClusterEvent transition, Message clause) =>
        Assert.Contains(clause.Text, transition.Sentence, StringComparison.Ordinal);

    private static void StaysWhenKilled(ScenarioCluster cluster, string node)
    {
        Kill(cluster[node]);
        cluster.Run(SlowStart + Second);

        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Haproxy));
        Assert.Equal(["s1"], cluster.HoldersOf(Address));
        Assert.DoesNotContain(cluster["s1"].Operations, one => one.Text == "Stop address");
    }

    private static void Kill(ScenarioNode node)
    {
        node.Takes = run => run is { Kind: OperationKind.Start, Resource.Id: Haproxy } ? SlowStart : null;
        node.TakeAway(Haproxy);
    }
}
