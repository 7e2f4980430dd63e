using Ha.Lab.Topologies;
using Ha.Lab.Troubles;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// A fixed selection of the faults of <c>./test.sh faults</c>. The service stays available while one node is healthy,
/// the cluster recovers without an operator, and it reports what the client experienced.
/// </summary>
public sealed class TroublesTests(ITestOutputHelper output)
{
    [Fact]
    public void WhatPassesByItself_LeavesNothingForAnOperator()
    {
        Trouble[] troubles =
        [
            Warm("port-down", Place.Both, seconds: 3),
            Warm("network-restart", Place.InTurn, seconds: 1),
            Warm("deaf", Place.Standby, seconds: 3),
            Warm("haproxy-killed", Place.InTurn, times: 3),
            Warm("name-missing", Place.Both, seconds: 2),
            Warm("servers-gone", Place.Active, seconds: 7) with { EndsWithPowerOff = true },
        ];
        using var pauses = new MachinePauses();
        using var ring = new Ring(pauses);
        foreach (var trouble in troubles)
        {
            var verdict = ring.Evaluate(trouble);
            output.WriteLine(verdict.ToString());
            Assert.Empty(verdict.Broken);
        }
    }

    [Fact]
    public void FaultsOfSingleServicesAndOfAllNodes_AreReportedForEachServiceAsItsClientSawThem()
    {
        using var pauses = new MachinePauses();
        using var ring = new SiteRing(pauses);

        foreach (var name in (string[])["services-added", "site-down", "reboot-all"])
            Assert.Empty(ring.Evaluate(SiteFaults.All.Single(fault => fault.Name == name), new(1), name));
    }

    [Fact]
    public void FirewallReloadOnBothNodesDuringADrain_LeavesOneOwnerAndNoHangingConnection()
    {
        using var pauses = new MachinePauses();
        using var ring = new Ring(pauses);

        var verdict = ring.Evaluate(
            Warm("firewall-reload", Place.Both) with { Topology = Topology.Named("firewall")! });

        output.WriteLine(verdict.ToString());
        Assert.Empty(verdict.Broken);
    }

    [Fact]
    public void Rollouts_ThatSucceedFailOrAreInterrupted_LeaveOneWholeVersionOnAllNodes()
    {
        Trouble[] faults =
        [
            Warm("rollout", Place.Active),
            Warm("rollout-invalid", Place.Active),
            Warm("rollout-fails", Place.Active),
            Warm("rollout-killed", Place.Active) with { RolloutPercent = 70 },
            Warm("rollout-cut", Place.Standby, seconds: 2) with { RolloutPercent = 50 },
            Warm("rollout-off", Place.Active, seconds: 1) with { RolloutPercent = 80 },
        ];
        using var pauses = new MachinePauses();
        using var ring = new Ring(pauses);

        Assert.All(faults, (fault, number) =>
        {
            var verdict = ring.Evaluate(fault with { Number = number + 1 });
            output.WriteLine(verdict.ToString());
            Assert.Empty(verdict.Broken);
        });
    }

    [Fact]
    public void EverySeed_ReachesAllTopologiesInItsFirst24Faults()
    {
        for (ulong seed = 1; seed <= 100; seed++)
        {
            var topologies = Enumerable.Range(1, 24).Select(n => Trouble.Draw(TroubleKinds.All, seed, n).Topology);
            Assert.Equal(Topology.All.ToHashSet(), topologies.ToHashSet());
        }
    }

    [Fact]
    public void LastFaultOfEachCluster_AndSomeOthers_EndWithAPowerOff()
    {
        var faults = Enumerable.Range(1, 200).Select(n => Trouble.Draw(TroubleKinds.All, seed: 7, n)).ToList();
        var isLast = faults.Zip(faults.Skip(1)).ToLookup(
            pair => pair.First.Kind.FollowsSwitchover || ClusterOf(pair.First) != ClusterOf(pair.Second),
            pair => pair.First.EndsWithPowerOff);

        Assert.DoesNotContain(false, isLast[true]);
        Assert.Equal([false, true], isLast[false].Distinct().Order());

        static (int, Service, Topology) ClusterOf(Trouble fault) => (fault.Nodes, fault.Service, fault.Topology);
    }

    [Fact]
    public void FaultThatDisablesAStandby_LastsUntilHealthMustKnowIt()
    {
        var kinds = TroubleKinds.All.Where(kind => kind.DisablesStandby).ToList();

        Assert.All(Enumerable.Range(1, 50).Select(n => Trouble.Draw(kinds, seed: 7, n)), fault =>
        {
            Assert.Equal((Place.Standby, Service.Warm, 1), (fault.Place, fault.Service, fault.Times));
            Assert.True(fault.Seconds >= ReadinessRule.DetectionSeconds);
        });
    }

    [Theory]
    [InlineData("--seed 7")]
    [InlineData("--seed 7 --topology dnat")]
    [InlineData("--seed 7 --only switchover,cut,deaf")]
    public void ReproducingOptions_SelectTheSameFault(string commandLine)
    {
        var run = TroublesOptions.Read(commandLine.Split(' '))!;
        foreach (var trouble in Enumerable.Range(1, 50).Select(run.Draw))
        {
            var again = TroublesOptions.Read(run.Reproducing(trouble).Split(' '))!;
            Assert.Equal((trouble, 1), (again.Draw(again.First), again.Count));
        }
    }

    [Fact]
    public void TopologyOption_OverridesTheSeed_AndRejectsUnknownNames()
    {
        var run = TroublesOptions.Read(["--topology", "ipv6"])!;

        Assert.All(Enumerable.Range(1, 24).Select(run.Draw), trouble => Assert.Equal("ipv6", trouble.Topology.Name));
        Assert.Null(TroublesOptions.Read(["--topology", "ring"]));
    }

    private static Trouble Warm(string kind, Place place, double seconds = 0, int times = 1) =>
        new(Seed: 0, Number: 0, Nodes: 2, Service.Warm, TroubleKinds.All.Single(one => one.Name == kind),
            place, seconds, times, Pause: 1);
}
