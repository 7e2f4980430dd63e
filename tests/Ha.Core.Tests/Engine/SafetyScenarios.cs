using System.Collections.Immutable;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Model.Safety;
using Ha.Core.Policy.Model;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>Fencing, quorum, arbiter and watchdog as the engine uses them.</summary>
public sealed class SafetyScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static bool IsActiveOnly(ScenarioCluster cluster, string node) =>
        cluster.HoldersOf(Group).SequenceEqual([node]) && cluster.HoldersOf(Proxy).SequenceEqual([node]);

    internal static ActiveConfiguration Fenced(ActiveConfiguration configuration) => configuration with
    {
        Model = configuration.Model with
        {
            Options = configuration.Model.Options with
            {
                FencingEnabled = true, NoQuorumPolicy = NoQuorumPolicy.Stop,
            },
        },
        Safety = new SafetySettings
        {
            WaitForAll = true,
            Devices =
            [
                new FenceDevice
                {
                    Id = "bmc", Agent = "fence_dummy", Timeout = 5 * Second,
                    Plugs = configuration.Model.Nodes.ToImmutableSortedDictionary(node => node.Name, node => node.Name),
                },
            ],
        },
    };

    internal static ActiveConfiguration Arbitrated(ActiveConfiguration configuration) => configuration with
    {
        Safety = new SafetySettings
        {
            HasArbiter = true,
            WaitForAll = true,
            AuthorityValidity = Second,
            Watchdog = new WatchdogSettings(2 * Second, Second),
            TakeoverDelay = 5 * Second,
        },
    };

    private static ScenarioCluster Running(
        Func<ActiveConfiguration, ActiveConfiguration> configure, params string[] names)
    {
        var cluster = new ScenarioCluster(AutoFailback.Off, names) { Reconfigure = configure };
        cluster.StartAll();
        cluster.RunUntil(() => IsActiveOnly(cluster, "s1"), 5 * Second);
        cluster.Run(Second);
        return cluster;
    }

    [Fact]
    public void PeerSilentOnAllMedia_GroupStartsOnlyAfterFenceConfirmed()
    {
        var cluster = Running(Fenced);
        cluster["s1"].Pause();
        cluster.RunUntil(() => cluster["s2"].Fencings.Count > 0, 60 * Second);
        Assert.DoesNotContain("s2", cluster.HoldersOf(Group));
        Assert.Equal(("s1", FenceAction.Reboot),
            (cluster["s2"].Fencings[0].Target, cluster["s2"].Fencings[0].Action));
        cluster.RunUntil(() => IsActiveOnly(cluster, "s2"), 2 * Second);
        Assert.Contains(cluster["s2"].Events, one => one.Kind == EventKind.NodeFenced);
        Assert.Contains(cluster["s2"].Events, one => one.Kind == EventKind.AuthorityDecided
            && one.Data.GetValueOrDefault("row") == "9");
    }

    [Fact]
    public void NoDeviceWorks_NothingIsTakenOver_AndTheDeviceIsTriedAgain()
    {
        var cluster = Running(Fenced);
        cluster.FenceFate = (_, _) => FenceOutcome.Failed;
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => cluster["s2"].Fencings.Count > 2, 90 * Second);
        Assert.Empty(cluster.HoldersOf(Group));
        Assert.Contains(cluster["s2"].Events, one => one.Kind == EventKind.FencingFailed);
        Assert.False(cluster["s2"].Snapshot.Groups[0].Reason.Length == 0);

        cluster.FenceFate = (_, _) => FenceOutcome.Succeeded;
        cluster.RunUntil(() => IsActiveOnly(cluster, "s2"), 60 * Second);
    }

    [Fact]
    public void CutBetweenTwo_OnlyTheHolderShoots_AndOneSurvives()
    {
        var cluster = Running(Fenced);
        cluster.CutBoth("s1", "s2");
        cluster.RunUntil(() => cluster["s1"].Fencings.Count + cluster["s2"].Fencings.Count > 0, 30 * Second);
        cluster.Run(20 * Second);
        Assert.Single(cluster["s1"].Fencings);
        Assert.Empty(cluster["s2"].Fencings);
        Assert.True(IsActiveOnly(cluster, "s1"), cluster.Transcript.ToString());
    }

    [Fact]
    public void NodeBootsAlone_NeitherStartsResourcesNorFences()
    {
        var cluster = new ScenarioCluster { Reconfigure = Fenced };
        cluster["s2"].Start();
        cluster.Run(60 * Second);
        Assert.Empty(cluster.HoldersOf(Group));
        Assert.Empty(cluster["s2"].Fencings);
        Assert.Contains(QuorumMessages.QuorumWaitsForAll(["s1"]).Text, cluster["s2"].Snapshot.Groups[0].Reason,
            StringComparison.Ordinal);
        cluster["s1"].Start();
        cluster.RunUntil(() => IsActiveOnly(cluster, "s1"), 5 * Second);
    }

    [Fact]
    public void StopFails_TheNodeIsFencedByAnother_AndItsGroupMoves()
    {
        var cluster = Running(Fenced);
        cluster["s1"].Fate = run =>
            run.Kind == OperationKind.Stop && run.Resource.Id == Proxy ? OperationOutcome.Failed : null;
        cluster["s1"].Ask(new OperatorCommand { Id = "1", Kind = CommandKind.Standby, Node = "s1", Actor = "test" });
        cluster.RunUntil(() => IsActiveOnly(cluster, "s2"), 60 * Second);
        Assert.Contains(cluster["s2"].Fencings, one => one.Target == "s1");
    }

    [Fact]
    public void StopFails_AndTheDeviceLies_TheNodeIsNotLetInAgainAndAgain()
    {
        var cluster = Running(Fenced);
        cluster.DevicesLie = true;
        cluster["s1"].Fate = run => run.Kind == OperationKind.Stop ? OperationOutcome.Failed : null;
        cluster["s1"].Ask(new OperatorCommand { Id = "1", Kind = CommandKind.Standby, Node = "s1", Actor = "test" });
        cluster.RunUntil(() => cluster["s2"].Fencings.Count > 0, 60 * Second);
        cluster.Run(10 * Second);

        Assert.InRange(cluster["s2"].Events.Count(one => one.Kind == EventKind.NodeDead), 1, 3);
        Assert.Contains(cluster["s2"].Events, one => one.Kind == EventKind.FencingNeedsAttention);
    }

    [Fact]
    public void PacketsOfAFencedNodeWereHeldBackAndAreLetGo_ItsFenceDeviceIsBelievedOn()
    {
        var cluster = Running(Fenced);
        var held = new List<byte[]>();
        cluster.CutBoth("s1", "s2");
        cluster.Overhears = (from, datagram) =>
        {
            if (from == "s2") held.Add(datagram);
        };
        cluster.RunUntil(() => cluster["s1"].Events.Any(one => one.Kind == EventKind.NodeFenced), 60 * Second);
        cluster.Overhears = (_, _) => { };
        cluster.Run(5 * Second);

        foreach (var datagram in held) cluster["s1"].Receive(datagram);
        cluster.Run(5 * Second);
        Assert.Contains(cluster["s1"].Events, one => one.Kind == EventKind.PartitionHealed);
        Assert.DoesNotContain(cluster["s1"].Events, one => one.Kind == EventKind.FencingNeedsAttention);
    }

    [Fact]
    public void ThreeNodes_TheSideWithoutQuorumStops_TheOtherFencesAndTakesOver()
    {
        var cluster = Running(Fenced, "s1", "s2", "s3");
        cluster.CutBoth("s1", "s2");
        cluster.CutBoth("s1", "s3");
        cluster.RunUntil(() => cluster.HoldersOf(Group).SequenceEqual(["s2"]), 30 * Second);
        Assert.Empty(cluster["s1"].Fencings);
        Assert.Contains(cluster["s1"].Events, one => one.Kind == EventKind.QuorumLost);
    }

    [Fact]
    public void ThreeNodesWithoutFencing_TheMinorityStops()
    {
        var cluster = Running(configuration => configuration, "s1", "s2", "s3");
        cluster.CutBoth("s1", "s2");
        cluster.CutBoth("s1", "s3");
        cluster.RunUntil(() => cluster.HoldersOf(Group).SequenceEqual(["s2"]), 5 * Second);
        Assert.Equal(
            PlacementMessages.PlacementNoQuorum(["s1"], 3, "stop").Text, cluster["s1"].Snapshot.Groups[0].Reason);
        cluster.HealAll();
        cluster.Run(3 * Second);
        Assert.True(IsActiveOnly(cluster, "s2"), cluster.Transcript.ToString());
    }

    [Fact]
    public void ArbiterGrantsTheHolder_TheOtherStaysPassive()
    {
        var cluster = Running(Arbitrated);
        cluster.Arbiter = (name, _) => name == "s1" ? ArbiterGrant.Mine : ArbiterGrant.Others;
        cluster.Run(10 * Second);
        cluster.CutBoth("s1", "s2");
        cluster.Run(60 * Second);
        Assert.True(IsActiveOnly(cluster, "s1"), cluster.Transcript.ToString());
        Assert.True(cluster["s1"].AuthorityUntil > cluster.Now);
    }

    [Fact]
    public void NeitherPeerNorArbiterAnswers_TheHolderGivesUpAtTheEndOfItsAuthority()
    {
        var cluster = Running(Arbitrated);
        cluster.CutBoth("s1", "s2");
        cluster.RunUntil(() => !cluster.HoldersOf(Group).Any(), 5 * Second);
        cluster.Run(60 * Second);
        Assert.Empty(cluster.HoldersOf(Proxy));
        Assert.True(cluster["s1"].AuthorityUntil < cluster.Now);
    }

    [Fact]
    public void HolderDies_TheOtherTakesOverOnlyWhenItsWatchdogHasCertainlyReset()
    {
        var cluster = Running(Arbitrated);
        cluster.Arbiter = (name, wanted) => wanted ? ArbiterGrant.Mine : ArbiterGrant.Unknown;
        cluster.Run(10 * Second);
        cluster["s1"].PowerOff();
        var took = cluster.RunUntil(() => IsActiveOnly(cluster, "s2"), 30 * Second);
        Assert.InRange(took, TimeSpan.FromSeconds(4.9), TimeSpan.FromSeconds(6));
    }

    [Fact]
    public void AgentStartsAgainWithoutItsPeer_ItDoesNotWaitForAllASecondTime_ButAMachineThatBootsDoes()
    {
        var cluster = Running(Fenced);
        cluster["s2"].PowerOff();
        cluster["s1"].KillAgent();
        cluster.Run(Second);
        cluster["s1"].Start();
        cluster.RunUntil(() => cluster["s1"].Fencings.Count > 0 && IsActiveOnly(cluster, "s1"), 30 * Second);

        cluster["s1"].PowerOff();
        cluster["s1"].Start();
        cluster.Run(60 * Second);
        Assert.Empty(cluster.HoldersOf(Group));
        Assert.False(cluster["s1"].Runs(Proxy));
    }

    // Found by the simulator, seed 443: of a node that this life had never heard, nothing was waited for.
    // Seed 5014151: nor when the partner was met before initdead had passed.
    [Theory]
    [InlineData(10)]
    [InlineData(1)]
    public void NodeStartsCutOff_ThenReceivesOnlyTheHoldersPartner_TakesOverOnlyWhenTheHolderHasGivenUp(int after)
    {
        var cluster = Running(Watched, "s1", "s2", "s3");
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => IsActiveOnly(cluster, "s2"), 30 * Second);
        cluster.CutBoth("s1", "s2");
        cluster.CutBoth("s1", "s3");
        cluster["s1"].Start();
        cluster.Run(after * Second);
        Assert.True(IsActiveOnly(cluster, "s2"), cluster.Transcript.ToString());

        cluster.HealAll();
        cluster.CutBoth("s1", "s2");
        cluster.CutBoth("s2", "s3");
        cluster.RunUntil(() =>
        {
            Assert.True(cluster.HoldersOf(Group).Count() <= 1, cluster.Transcript.ToString());
            return cluster["s1"].Runs(Group);
        }, 30 * Second);
    }

    private static ActiveConfiguration Watched(ActiveConfiguration configuration) => configuration with
    {
        Model = configuration.Model with
        {
            Options = configuration.Model.Options with { NoQuorumPolicy = NoQuorumPolicy.Stop },
        },
        Safety = new SafetySettings
        {
            WaitForAll = false, AuthorityValidity = Second, Watchdog = new WatchdogSettings(2 * Second, Second),
            TakeoverDelay = 5 * Second,
        },
    };
}
