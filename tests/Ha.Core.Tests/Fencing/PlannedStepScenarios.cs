using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Drills;
using Ha.Core.Monitoring.Health;
using Ha.Core.Primitives;
using Ha.Core.Scheduling.WhatIf;
using static Ha.Core.Tests.Engine.HaproxyCluster;
using static Ha.Core.Tests.Fencing.ProtectedCluster;

namespace Ha.Core.Tests.Fencing;

/// <summary>Planned steps while the witness or a third node is down, and the way out of a standstill.</summary>
public sealed class PlannedStepScenarios
{
    [Theory]
    [InlineData("s1", "s2", "s1", 0)]
    [InlineData("s2", "s1", "s2", 5)]
    [InlineData("s1", "s1", "s2", 5)]
    public void WitnessIsDown_ANodeReboots_ItsPeerServes(string owner, string leaver, string survivor, int after)
    {
        var cluster = Serving(2, owner);
        cluster.StopWitness();
        cluster.RunSafely(after);
        cluster[leaver].Stop();
        cluster.RunSafely(15);
        Assert.Equal([survivor], cluster.HoldersOf(Address));
        Assert.NotNull(Standstill.AfterRestart(cluster[survivor].Snapshot, staysMember: true));

        cluster[leaver].Start();
        cluster.RunSafely(5);
        Assert.DoesNotContain(survivor, cluster.NodesThat(OperationKind.Stop, Address));
        Assert.False(cluster[leaver].HasCededGrant);

        cluster.CutBoth("s1", "s2");
        cluster.RunSafely(5);
        Assert.Empty(cluster.HoldersOf(Address));
    }

    [Fact]
    public void NodeThatCededBootsBehindAPartitionWithTheWitness_ItServesOnlyAfterStartAlone()
    {
        var cluster = Serving(2, "s1");
        cluster.StopWitness();
        cluster["s2"].Stop();
        cluster.RunSafely(5);
        cluster.Isolate("s1");
        cluster["s2"].Start();
        cluster.RunSafely(20);
        Assert.Equal(["s1"], cluster.HoldersOf(Address));

        cluster["s1"].PowerOff();
        Assert.Null(cluster["s2"].Submit(Ask(CommandKind.StartAlone)));
        cluster.RunSafely(5);
        Assert.Equal(["s2"], cluster.HoldersOf(Address));
    }

    [Fact]
    public void CessionCannotBeStored_ThePeerDoesNotRelyOnIt()
    {
        var cluster = Serving(2, "s1");
        cluster.StopWitness();
        cluster["s2"].IsDiskFull = true;
        cluster["s2"].Stop();
        cluster.RunSafely(12);

        Assert.NotNull(cluster["s2"].Halted);
        Assert.Empty(cluster.HoldersOf(Address));
    }

    [Fact]
    public void WitnessWorks_ThePeerLeavesWithoutCeding_AndARestartedAgentKeepsItsAddress()
    {
        var cluster = Serving(2, "s1");
        cluster["s2"].Stop();
        cluster.RunSafely(5);
        Assert.False(cluster["s2"].HasCededGrant);
        Assert.Null(Standstill.AfterRestart(cluster["s1"].Snapshot, staysMember: true));

        cluster["s1"].KillAgent();
        cluster["s1"].Start();
        cluster.RunSafely(3);
        Assert.True(cluster["s1"].AuthorityUntil > cluster.Now);
        cluster.RunSafely(15);
        Assert.Empty(cluster.NodesThat(OperationKind.Stop, Address));
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void OneOfThreeIsDown_AStandbyNeedsForce(string node)
    {
        var cluster = Serving(3, "s1");
        cluster["s3"].PowerOff();
        cluster.RunSafely(5);
        var standby = Ask(CommandKind.Standby) with { Node = node };

        Assert.NotNull(Standstill.AfterRestart(cluster[node].Snapshot, staysMember: false));
        Assert.Null(Standstill.AfterRestart(cluster[node].Snapshot, staysMember: true));
        Assert.Equal(RejectionCode.ServiceWouldStop, cluster["s2"].Submit(standby));
        Assert.Null(cluster["s2"].Submit(standby with { Force = true }));
    }

    [Theory]
    [InlineData(3, VerdictLevel.Warning)]
    [InlineData(5, VerdictLevel.Well)]
    public void NodeThatHasLeft_IsAWarning_IfAFailoverNeedsItsVote(int nodes, VerdictLevel level)
    {
        var cluster = Serving(nodes, "s1");
        cluster["s3"].Stop();
        cluster.RunSafely(5);

        Assert.Equal(level, cluster["s1"].Health().Level);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void ThirdVoteIsMissing_OnlyDrillsThatKeepTheAgentMayRun(int nodes)
    {
        var cluster = Serving(nodes, "s1");
        if (nodes > 2) cluster["s3"].PowerOff();
        cluster.StopWitness();
        cluster.RunSafely(5);

        Assert.Null(DrillRules.Find(cluster["s2"].Snapshot, new() { Kind = DrillKind.Cut }, out _));
        Assert.NotNull(DrillRules.Find(cluster["s2"].Snapshot, new() { Kind = DrillKind.Move }, out _));
    }

    [Theory]
    [InlineData(2, false)]
    [InlineData(2, true)]
    [InlineData(3, false)]
    [InlineData(3, true)]
    public void NoNodeMayServe_HealthNamesStartAlone_WhichAppliesUntilAPeerReturns(int nodes, bool boots)
    {
        var cluster = Serving(nodes, "s1");
        cluster.StopWitness();
        foreach (var name in cluster.Names.Skip(boots ? 0 : 1)) cluster[name].PowerOff();
        if (boots) cluster["s1"].Start();
        cluster.RunSafely(15);
        Assert.Empty(cluster.HoldersOf(Address));
        Assert.Equal(
            Message.CodeOf(nameof(StandstillMessages.RemedyStartAlone)), cluster["s1"].Health().Problems[0].RemedyCode);

        Assert.Null(cluster["s1"].Submit(Ask(CommandKind.StartAlone)));
        cluster["s1"].Operations.Clear();
        cluster.RunSafely(10);
        Assert.Equal(["s1"], cluster.HoldersOf(Address));
        Assert.True(cluster["s1"].Snapshot.View!.Authority!.IsOverridden);

        cluster["s2"].Start();
        cluster.RunSafely(15);
        Assert.Empty(cluster.NodesThat(OperationKind.Stop, Address));
        cluster["s2"].PowerOff();
        cluster.RunSafely(5);
        Assert.Empty(cluster.HoldersOf(Address));
    }

    [Fact]
    public void PeerHoldsTheGrant_HealthOnlyWarns_AndStartAloneIsRejected()
    {
        var cluster = Serving(2, "s1");
        cluster.CutBoth("s1", "s2");
        cluster.RunSafely(8);

        Assert.Equal(VerdictLevel.Warning, cluster["s2"].Health().Level);
        Assert.Equal(AuthorityObstacle.PeerHoldsGrant, cluster["s2"].Snapshot.View!.Authority!.Obstacle);
        Assert.Equal(RejectionCode.WrongBelief, cluster["s2"].Submit(Ask(CommandKind.StartAlone)));
    }

    [Theory]
    [InlineData("s1", true, false, null)]
    [InlineData("s1", true, false, "s2")]
    [InlineData("s1", false, true, null)]
    [InlineData("s2", false, true, null)]
    [InlineData("s2", true, true, null)]
    [InlineData(null, false, true, null)]
    public void Simulation_PredictsTheOwnerAfterAFailureOfTheWitnessOrTheLink(
        string? ownerWithWitness, bool witness, bool link, string? node)
    {
        var cluster = ownerWithWitness is null ? Warm() : Serving(2, ownerWithWitness);
        cluster["s1"].ServesWithoutHeartbeats = ownerWithWitness is null;
        var (active, state) = (cluster.Options("s1", 1).Configuration, cluster["s1"].PlannerState);
        var assumed = Assumptions.Apply(
            active, state, new() { FailWitness = witness, FailLink = link, FailNodes = node is null ? null : [node] });

        if (witness) cluster.StopWitness();
        if (link) cluster.CutBoth("s1", "s2");
        if (node is not null) cluster[node].PowerOff();
        cluster.RunSafely(10);

        Assert.Equal(cluster.HoldersOf(Address),
            SimulatedWalk.Run(active, state, assumed.State!).Groups.Single(static one => one.Group == Address).After);
    }

    [Fact]
    public void Simulation_OfALinkFailure_IsRejected_IfBothNodesWouldRunAGroup()
    {
        var cluster = Cold();

        Assert.Null(Assumption.LinkFails(cluster.Options("s1", 1).Configuration, cluster["s1"].PlannerState).State);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    [Trait(Category.Name, Rounds.Category)]
    public void Simulation_PredictsWhereTheEnginesRunEachGroupAfterAFailure()
    {
        for (var seed = 0UL; seed < 24; seed++)
        {
            var random = new SplitMix64(Rounds.LongSeed(seed));
            var nodes = random.Next(2, 4);
            var cluster = Serving(nodes, $"s{random.Next(1, nodes + 1)}");
            var impaired = cluster.Names.Where(_ => random.Chance(1, 2)).ToList();
            var alive = cluster.Names.Except(impaired.Take(nodes - 2)).ToList();
            cluster.ArbiterProblem = name => impaired.Contains(name) ? "timeout" : null;
            foreach (var name in cluster.Names.Except(alive)) cluster[name].PowerOff();
            cluster.RunSafely(6);

            var victim = alive[random.Next(0, alive.Count)];
            var (active, state) = (cluster.Options("s1", 1).Configuration, cluster[alive[0]].PlannerState);
            var walk = SimulatedWalk.Run(active, state, Assumption.NodeFails(active, state, victim).State!);
            cluster[victim].PowerOff();
            cluster.RunSafely(8);

            Assert.Equal(walk.Groups.Select(group => (seed, string.Join(' ', group.After))),
                active.Groups.Select(group => (seed, string.Join(' ', cluster.HoldersOf(group.Resources[0].Id)))));
        }
    }
}
