using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Health;

/// <summary>The health check of type service moves a group only if the move helps its clients.</summary>
public sealed class ServiceFailoverTests
{
    private static readonly ServiceSnapshot Forwarded = new("db", HaproxyCluster.Haproxy,
        [new("192.168.1.100", 5432, HaproxyCluster.Address)], 1) { IsMirrored = true };

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    [Trait(Category.Name, Category.Ci)]
    public void FaultOnTheActiveNode_FailsOver_AndBackOnlyAfterTheRepair(bool isBackend, bool failback)
    {
        var cluster = new ProbedCluster(failback: failback);
        if (isBackend) cluster.Down.Add(("s1", "app"));
        else cluster.Broken.Add(("s1", 443));

        cluster.Run(17);
        Assert.Equal("s1 s2", cluster.Holders);
        cluster.Run(90);
        Assert.Equal(("s1 s2", CheckState.Unhealthy), (cluster.Holders, cluster.StateOn("s1")));

        cluster.Down.Clear();
        cluster.Broken.Clear();
        cluster.Run(7);
        Assert.Equal((failback ? "s1 s2 s1" : "s1 s2", CheckState.Healthy), (cluster.Holders, cluster.StateOn("s1")));
    }

    [Theory]
    [InlineData("s1", "s1 s2")]
    [InlineData("s2", "s1")]
    [InlineData("s1 s2", "s1")]
    public void LargePacketsAreLost_FailsOverOnlyToANodeThatGetsThem(string nodes, string holders)
    {
        var cluster = new ProbedCluster();
        cluster.Distort = snapshot => snapshot with
        {
            ServiceFindings = [.. nodes.Split(' ').Select(static node =>
                new ServiceFinding(node, node, ServiceFinding.LargePacketsLost, "lost", ""))],
        };

        cluster.Run(20);

        Assert.Equal(holders, cluster.Holders);
    }

    [Theory]
    [InlineData("s1", true, "s1 s2", "s1")]
    [InlineData("s1", false, "s1", "")]
    [InlineData("s2", false, "s1", "")]
    [InlineData("s1 s2", true, "s1", "")]
    [InlineData("", true, "s1", "")]
    public void ForwardChainDropsProbes_FailsOverIfClientsFailToo_AndBackOnlyAfterTheRepair(
        string dropping, bool clientsFail, string holders, string unhealthy)
    {
        var cluster = new ProbedCluster(failback: true);
        var nodes = dropping.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var (began, isRepaired) = (cluster.Cluster.Now, false);
        cluster.Distort = snapshot => isRepaired ? snapshot : snapshot with
        {
            Services = [Forwarded],
            // Each further node reports the rule later.
            ServiceFindings =
            [
                .. nodes.Where((_, index) => cluster.Cluster.Now - began >= TimeSpan.FromSeconds(3 * index))
                    .Select(static node => new ServiceFinding(node, node, ServiceFinding.ForwardingAtRisk, "may", "")),
                .. cluster.Cluster.HoldersOf(HaproxyCluster.Address).Where(node => clientsFail && node == "s1")
                    .Select(static node =>
                        new ServiceFinding(node, "db", ServiceFinding.NotForwarded, "does", "") { Services = ["db"] }),
            ],
        };

        cluster.Run(7);
        Assert.Equal(holders, cluster.Holders);
        cluster.Run(30);
        Assert.Equal((holders, unhealthy), (cluster.Holders,
            string.Join(' ', cluster.Cluster.Names.Where(node => cluster.StateOn(node) != CheckState.Healthy))));

        Assert.Equal(unhealthy == "s1", cluster.Cluster["s2"].Snapshot.Checks[0].Nodes[0]
            is { State: CheckState.Unhealthy, SparesConnections: true });

        isRepaired = true;
        cluster.Run(7);
        Assert.EndsWith("s1", cluster.Holders, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("s2", "s1 s3")]
    [InlineData("s3", "s1 s2")]
    [InlineData("s1 s2", "s1 s3")]
    [InlineData("s2 s3", "s1 s2")]
    public void OwnerOfThreeDies_AStandbyThatDropsProbesIsTheLastChoice(string dropping, string holders)
    {
        var cluster = new ProbedCluster(names: ["s1", "s2", "s3"]);
        cluster.Distort = snapshot => snapshot with
        {
            Services = [Forwarded],
            ServiceFindings =
            [
                .. dropping.Split(' ')
                    .Select(static node => new ServiceFinding(node, node, ServiceFinding.ForwardingAtRisk, "may", "")),
            ],
        };
        cluster.Run(20);

        cluster.Cluster["s1"].PowerOff();
        cluster.Run(60);

        Assert.Equal(holders, cluster.Holders);
    }

    [Theory]
    [InlineData("s1", "s3", "s2", "s1 s2 s1")]
    [InlineData("s3", "s2", "s1", "s1 s3")]
    public void OwnerDies_ARepairedNodeInItsHoldDownIsBetterThanOneThatDropsProbes(
        string repaired, string dropping, string owner, string holders)
    {
        var cluster = new ProbedCluster(names: ["s1", "s2", "s3"]);
        for (var fault = 0; fault < 2; fault++)
        {
            cluster.Broken.Add((repaired, 443));
            cluster.Run(18);
            cluster.Broken.Clear();
            cluster.Run(5);
        }

        cluster.Distort = snapshot => snapshot with
        {
            Services = [Forwarded],
            ServiceFindings = [new(dropping, dropping, ServiceFinding.ForwardingAtRisk, "may", "")],
        };
        cluster.Run(7);
        Assert.Equal(CheckState.Flapping, cluster.StateOn(repaired));

        cluster.Cluster[owner].PowerOff();
        cluster.Run(60);

        Assert.Equal(holders, cluster.Holders);
    }

    [Fact]
    public void FullConntrackTableAdmitsOneProbe_TheFailoverIsNotDelayed()
    {
        var cluster = new ProbedCluster();
        cluster.Distort = static snapshot =>
            snapshot with { ServiceFindings = [new("s1", "s1", ServiceFinding.ConntrackFull, "full", "")] };
        cluster.Broken.Add(("s1", 443));
        cluster.Run(8);
        cluster.Broken.Clear();
        cluster.Run(3);
        cluster.Broken.Add(("s1", 443));
        cluster.Run(6);

        Assert.Equal("s1 s2", cluster.Holders);
    }

    [Theory]
    [InlineData(CheckState.Healthy, CheckState.Unhealthy)]
    [InlineData(CheckState.Unhealthy, CheckState.Healthy)]
    public void StandbyLacksAPort_IsUnhealthy_UnlessTheActiveNodeFailsAnotherCheck(CheckState other, CheckState standby)
    {
        var cluster = new ProbedCluster();
        cluster.Distort = snapshot => snapshot with
        {
            Checks =
            [
                .. snapshot.Checks,
                .. snapshot.Checks.Select(check =>
                    check with { Id = "port", Type = "tcp", Nodes = [new("s1", other, "", null)] }),
            ],
        };
        cluster.Broken.Add(("s2", 443));

        cluster.Run(20);

        Assert.Equal(standby, cluster.StateOn("s2"));
    }

    [Theory]
    [InlineData("s1", "s1")]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    [InlineData("s2", "s2")]
    public void AllServersFailAndRecover_NoticedTwelveSecondsApart_NothingMoves(string failsFirst, string recoversFirst)
    {
        var cluster = new ProbedCluster();
        foreach (var node in (string[])[failsFirst, Other(failsFirst)])
        {
            cluster.Down.Add((node, "app"));
            cluster.Broken.Add((node, 80));
            cluster.Run(12);
        }

        cluster.Run(20);
        foreach (var node in (string[])[recoversFirst, Other(recoversFirst)])
        {
            cluster.Down.Remove((node, "app"));
            cluster.Broken.Remove((node, 80));
            cluster.Run(12);
        }

        Assert.Equal(("s1", 0), (cluster.Holders, cluster.FailedChecks));
    }

    [Fact]
    public void OwnProbesOfTheActiveNodeTimeOutLater_ThePeersFailureCountsFromItsStart()
    {
        var cluster = new ProbedCluster
        {
            Distort = static snapshot => snapshot with
            {
                ServiceProbes = [.. snapshot.ServiceProbes.Select(static probe =>
                    !probe.IsStandby && probe.From == probe.On ? probe with { Problem = null } : probe)],
            },
        };
        cluster.Run(2);
        cluster.Broken.Add(("s1", 443));
        cluster.Run(3);
        cluster.Distort = static snapshot => snapshot;

        cluster.Run(14);

        Assert.Equal("s1 s2", cluster.Holders);
    }

    [Fact]
    public void BothNodesFail_AndOnlyTheStandbyRecovers_FailsOver()
    {
        var cluster = new ProbedCluster();
        cluster.Broken.AddRange([("s1", 80), ("s2", 80)]);
        cluster.Run(30);
        Assert.Equal("s1", cluster.Holders);

        cluster.Broken.Remove(("s2", 80));
        cluster.Run(17);
        Assert.Equal("s1 s2", cluster.Holders);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void DifferentFaultsOnTheTwoNodes_NothingMoves(bool areBackends)
    {
        var cluster = new ProbedCluster();
        if (areBackends) cluster.Down.AddRange([("s1", "app"), ("s2", "api")]);
        else cluster.Broken.AddRange([("s1", 80), ("s2", 443)]);

        cluster.Run(40);

        Assert.Equal("s1", cluster.Holders);
    }

    [Theory]
    [InlineData(false, false, "s1 s2")]
    [InlineData(true, false, "s1 s2")]
    [InlineData(false, true, "s1 s2 s1")]
    [InlineData(true, true, "s1 s2 s1")]
    [Trait(Category.Name, Category.Ci)]
    public void FaultFollowsTheVirtualIp_EachNodeIsTriedOnce(bool isCold, bool failback, string holders)
    {
        var cluster = new ProbedCluster(isCold, failback) { FailsThroughVirtualIp = (_, _) => true };

        cluster.Run(300);

        Assert.Equal(holders, cluster.Holders);
    }

    [Fact]
    public void FaultShowsOnlyOnTheActiveNode_AndLaterTheOtherFails_FailsOverEachTime()
    {
        var cluster = new ProbedCluster { FailsThroughVirtualIp = (_, on) => on == "s1" };
        cluster.Run(40);
        cluster.FailsThroughVirtualIp = (_, on) => on == "s2";
        cluster.Run(17);

        Assert.Equal("s1 s2 s1", cluster.Holders);
    }

    [Theory]
    [InlineData(60, "s1")]
    [InlineData(80, "s1 s2")]
    public void ServiceOnOneNodeAtATime_MovesOnlyAfterItsStartTime(int secondsWithoutService, string holders)
    {
        var cluster = new ProbedCluster(isCold: true);
        cluster.Broken.Add(("s1", 80));
        cluster.Run(secondsWithoutService);
        cluster.Broken.Clear();
        cluster.Run(20);

        Assert.Equal(holders, cluster.Holders);
    }

    [Fact]
    public void HaproxyWithoutAFrontend_IsHealthy()
    {
        var cluster = new ProbedCluster { Ports = _ => [] };
        cluster.Run(20);

        Assert.Equal(("s1", 0, CheckState.Healthy), (cluster.Holders, cluster.FailedChecks, cluster.StateOn("s2")));
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void PortExistsOnOneNodeOnly_NothingMoves(string node)
    {
        var cluster = new ProbedCluster { Ports = name => name == node ? [80, 81] : [80] };
        cluster.Run(20);
        cluster.Broken.Add((node, 81));
        cluster.Run(20);

        Assert.Equal(("s1", 0), (cluster.Holders, cluster.FailedChecks));
    }

    [Theory]
    [InlineData(false, "s1")]
    [InlineData(true, "s1 s2")]
    public void FilesDiffer_OnlyAPortThatWorksOnTheStandbyIsEvidence(bool portFails, string holders)
    {
        var cluster = new ProbedCluster();
        cluster.Cluster["s1"].See(HaproxyCluster.Haproxy, "edited");
        cluster.Cluster["s2"].See(HaproxyCluster.Haproxy, "original");
        cluster.Down.Add(("s1", "new"));
        if (portFails) cluster.Broken.Add(("s1", 80));

        cluster.Run(30);

        Assert.Equal(holders, cluster.Holders);
    }

    [Theory]
    [InlineData("tcp", "s1")]
    [InlineData("http", "s1 s2")]
    public void RequestsFail_FailsOverOnlyIfTheStandbyRespondsToThem(string standbyProtocol, string holders)
    {
        var cluster = new ProbedCluster
        {
            FailsThroughVirtualIp = (_, on) => on == "s1",
            Distort = snapshot => snapshot with
            {
                ServiceProbes = [.. snapshot.ServiceProbes.Select(probe =>
                    probe with { Protocol = probe.IsStandby ? standbyProtocol : "http" })],
            },
        };
        cluster.Run(30);

        Assert.Equal(holders, cluster.Holders);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait(Category.Name, Category.Ci)]
    public void FirewallOfTheActiveNode_FailsOver_AndBackOnlyAfterTheRepair(bool failback)
    {
        var cluster = new ProbedCluster(failback: failback);
        cluster.Firewalled.Add("s1");
        cluster.Run(4);
        Assert.Equal("s1 s2", cluster.Holders);
        cluster.Run(120);
        Assert.Equal(("s1 s2", CheckState.Unhealthy), (cluster.Holders, cluster.StateOn("s1")));

        cluster.Firewalled.Clear();
        cluster.Run(7);
        Assert.Equal((failback ? "s1 s2 s1" : "s1 s2", CheckState.Healthy), (cluster.Holders, cluster.StateOn("s1")));
    }

    [Fact]
    public void FirewallOfTheStandby_MakesItUnhealthy()
    {
        var cluster = new ProbedCluster();
        cluster.Firewalled.Add("s2");
        cluster.Run(20);

        Assert.Equal(("s1", CheckState.Unhealthy), (cluster.Holders, cluster.StateOn("s2")));
    }

    [Fact]
    public void ProbesFailInBothDirections_NothingMoves()
    {
        var cluster = new ProbedCluster();
        cluster.Firewalled.AddRange(["s1", "s2"]);
        cluster.Run(30);

        Assert.Equal(("s1", 0), (cluster.Holders, cluster.FailedChecks));
    }

    [Theory]
    [InlineData("eth0", "s1 s2")]
    [InlineData("eth1", "s1")]
    public void OnlyPeerReachesNothing_AndCannotBeProbed_FailsOverOnlyWithHeartbeatsInThatNetwork(
        string serviceInterface, string holders)
    {
        var cluster = new ProbedCluster
        {
            ProbesFromOutside = false,
            FailsThroughVirtualIp = (from, _) => from == "s2",
            Distort = snapshot => snapshot with
            {
                Groups = [.. snapshot.Groups.Select(group => group with
                {
                    Resources = [.. group.Resources.Select(resource => resource.Vip is { } vip
                        ? resource with { Vip = vip with { Interface = serviceInterface } } : resource)],
                })],
            },
        };
        cluster.Run(30);

        Assert.Equal(holders, cluster.Holders);
    }

    [Fact]
    public void RepairOfAFirewallCannotBeVerified_FailsBackOnlyAfterACleanup()
    {
        var cluster = new ProbedCluster(failback: true) { ProbesFromOutside = false };
        cluster.Firewalled.Add("s1");
        cluster.Run(200);
        Assert.Equal("s1 s2", cluster.Holders);

        cluster.Firewalled.Clear();
        cluster.Cluster["s2"].Ask(HaproxyCluster.Ask(CommandKind.Cleanup));
        cluster.Run(15);
        Assert.Equal("s1 s2 s1", cluster.Holders);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void FirewallBlocksOnlyTheVirtualIp_FailsBackOnce()
    {
        var cluster = new ProbedCluster(failback: true)
        {
            FailsThroughVirtualIp = (from, on) => on == "s1" && from != on,
        };
        cluster.Run(400);

        Assert.Equal("s1 s2 s1 s2", cluster.Holders);
    }

    [Fact]
    public void BackendRespondsOnlyToTheVirtualIp_ACommonOutageFailsNoCheck()
    {
        var cluster = new ProbedCluster
        {
            Distort = static snapshot => snapshot with
            {
                EmptyBackends = [.. snapshot.DownServers.Select(static down =>
                    new EmptyBackend(down.Node, down.Resource, down.Backend))],
            },
        };
        cluster.Down.Add(("s2", "app"));
        cluster.Run(20);
        cluster.Down.Add(("s1", "app"));
        cluster.Run(20);
        cluster.Down.Remove(("s1", "app"));
        cluster.Run(20);

        Assert.Equal(("s1", 0), (cluster.Holders, cluster.FailedChecks));
    }

    [Fact]
    public void TwoPeersSeeAFailure_FailsOverToTheStandbyThatWorks()
    {
        var cluster = new ProbedCluster(names: ["s1", "s2", "s3"])
        {
            FailsThroughVirtualIp = (from, on) => on == "s1" && from != on,
        };
        cluster.Broken.Add(("s2", 80));
        cluster.Run(30);

        Assert.Equal("s1 s3", cluster.Holders);
    }

    [Fact]
    public void ResultsOfThePreviousHolder_DoNotCountAgainstTheNewOne()
    {
        var cluster = new ProbedCluster
        {
            Distort = static snapshot => snapshot with
            {
                ServiceProbes = [.. snapshot.ServiceProbes.Select(static probe =>
                    probe.IsStandby ? probe : probe with { On = "s2", Problem = "refused" })],
            },
        };
        cluster.Run(30);

        Assert.Equal(("s1", 0), (cluster.Holders, cluster.FailedChecks));
    }

    [Fact]
    public void SwitchoverAndAgentRestart_FailNoCheck()
    {
        var cluster = new ProbedCluster();
        cluster.Cluster["s1"].Clients = 3;
        cluster.Cluster["s1"].Ask(HaproxyCluster.Ask(CommandKind.Standby) with { Node = "s1" });
        cluster.Run(20);
        cluster.Cluster["s1"].Ask(HaproxyCluster.Ask(CommandKind.Online) with { Node = "s1" });
        cluster.Run(5);
        cluster.Cluster["s2"].ExpectRestart();
        cluster.Cluster["s2"].KillAgent();
        cluster.Start("s2");
        cluster.Run(30);

        Assert.Equal(("s1 s2", 0), (cluster.Holders, cluster.FailedChecks));
    }

    [Fact]
    public void ActiveNodeDies_AnUnhealthyStandbyStillTakesOver()
    {
        var cluster = new ProbedCluster();
        cluster.Broken.Add(("s2", 443));
        cluster.Run(20);
        Assert.Equal(CheckState.Unhealthy, cluster.StateOn("s2"));

        cluster.Cluster["s1"].PowerOff();
        cluster.Run(3);
        Assert.Equal("s1 s2", cluster.Holders);
    }

    [Fact]
    public void FaultDuringMaintenance_FailsNoCheck()
    {
        var cluster = new ProbedCluster();
        cluster.Cluster["s1"].Ask(HaproxyCluster.Ask(CommandKind.Maintenance) with { Enabled = true });
        cluster.Broken.Add(("s1", 80));
        cluster.Run(30);

        Assert.Equal(0, cluster.FailedChecks);
    }

    private static string Other(string node) => node == "s1" ? "s2" : "s1";
}
