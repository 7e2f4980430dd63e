using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

/// <summary>The reference cluster on good days: it starts, moves, stops and fails over.</summary>
public sealed class FailoverTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const string Log = "/var/log/ha-log";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void SeedFilesAsTheyAre_BothNodesStarted_ServiceAtOnce()
    {
        Build(timers: null);
        _ = Probe;

        var from = LabClock.Now;
        Cluster.StartAgents();
        Probe.WaitUntilServedBy(S1.Node, Soon);

        // Nobody waited until initdead was over: nobody was given up.
        Assert.All(Cluster.Nodes, node => Assert.False(node.Saw(EventKind.NodeDead), node.Transcript));
        AssertNeverTwoOwners(from);
        Assert.Contains("md5", string.Join(' ', S1.Snapshot!.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void BothStartedAtTheSameMoment_OnlyThePreferredNodeServes()
    {
        Build(Quick);
        _ = Probe;

        var from = LabClock.Now;
        Cluster.StartAgents();
        Probe.WaitUntilServedBy(S1.Node, Soon);

        Assert.Equal(["s1"], Probe.Recording.ServedBy(from));
        AssertNeverTwoOwners(from);
    }

    [Fact]
    public void PeerAbsentAtStart_NodeServesAloneAfterInitdead()
    {
        Build(TimerProfile.Fast);
        _ = Probe;

        var from = LabClock.Now;
        S2.StartAgent();
        Probe.WaitUntilServedBy(S2.Node, Soon);

        Assert.InRange(LabClock.Milliseconds(from, FirstAnswer(from)), 1000, double.MaxValue);
        WaitUntil(() => S2.View("s1") is { State: NodeState.Dead }, "s1 is not called dead");
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void ActiveNodeDies_OtherServes_AndServiceReturnsWithTheNode()
    {
        BuildAndServe(Quick);
        var group = Assert.Single(S1.Snapshot!.Groups).Id;
        AssertRoleChanges(S1, group, "ACTIVE");
        AssertRoleChanges(S2, group);

        var died = S1.Node.Die();
        Probe.WaitUntilServedBy(S2.Node, Soon);
        AssertCameBack(died);
        Assert.True(S2.Saw(EventKind.NodeDead, e => e.Subject == "s1"), S2.Transcript);
        AssertRoleChanges(S2, group, "ACTIVE");
        WaitUntil(() => S2.Node.Read(Log).Contains("info: Resources being acquired from s1.", StringComparison.Ordinal),
            "the log of s2 lacks Heartbeat's line for the failover");

        S1.Node.Boot();
        var back = LabClock.Now;
        S1.StartAgent();
        Probe.WaitUntilServedBy(S1.Node, Soon);
        AssertCameBack(back);
        AssertNeverTwoOwners(died);
        // A crash logs nothing, and the role that the agent finds at startup is not a change.
        AssertRoleChanges(S1, group, "ACTIVE", "ACTIVE");
        AssertRoleChanges(S2, group, "ACTIVE", "STANDBY");
    }

    [Fact]
    public void SeedTimers_ActiveNodeDies_OtherServesAfterDeadtime()
    {
        BuildAndServe(timers: null);

        var died = S1.Node.Die();
        Probe.WaitUntilServedBy(S2.Node, Soon);

        Assert.InRange(OutageMs(died), 26_000, double.MaxValue);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void GracefulStop_HandsOverWithoutWaitingForDeadtime()
    {
        BuildAndServe(timers: null);

        var from = LabClock.Now;
        S1.StopAgent();
        Probe.WaitUntilServedBy(S2.Node, Soon);
        Assert.True(S1.Agent!.WaitForEnd(Soon), "the agent does not end");

        Assert.Equal(0, S1.Agent.ExitCode);
        AssertCameBack(from);
        Assert.False(S2.Saw(EventKind.NodeDead), S2.Transcript);
        AssertNeverTwoOwners(from);
        Assert.Empty(S1.Node.Processes("haproxy"));
        WaitUntil(() => S2.View("s1") is { State: NodeState.Left }, "s2 does not know that s1 has left");
    }

    [Fact]
    public void StandbyAndOnline_ServiceMovesAwayAndBack()
    {
        BuildAndServe(Quick);

        var from = LabClock.Now;
        var standby = S1.Cli("standby", "s1", "--reason", "kernel update", "--wait");
        Assert.True(standby.ExitCode == 0, standby.Output + standby.Error);
        Probe.WaitUntilServedBy(S2.Node, Soon);
        WaitUntil(() => Cluster.Lab.Vip.IsOnlyOn(S2.Node), "s1 keeps the address");
        WaitUntil(() => S2.View("s1") is { Mode: NodeMode.Standby }, "s2 does not know of the standby");

        var online = S1.Cli("online", "s1", "--wait");
        Assert.True(online.ExitCode == 0, online.Output + online.Error);
        Probe.WaitUntilServedBy(S1.Node, Soon);

        AssertCameBack(from);
        AssertNeverTwoOwners(from);
        Assert.Contains(S1.Events, one => one.Sentence.Contains("kernel update", StringComparison.Ordinal));
    }

    [Fact]
    public void Takeover_TheAskedNodeServes()
    {
        BuildAndServe(Quick);

        var from = LabClock.Now;
        var takeover = S2.Cli("takeover", "--wait");
        Assert.True(takeover.ExitCode == 0, takeover.Output + takeover.Error);
        Probe.WaitUntilServedBy(S2.Node, Soon);

        AssertNeverTwoOwners(from);
    }

    [Fact]
    public void StandbyOfTheOnlyNode_IsRejectedWithTheReason()
    {
        Build(TimerProfile.Fast);
        S1.StartAgent();
        Probe.WaitUntilServedBy(S1.Node, Soon);

        var standby = S1.Cli("standby", "s1", "--wait");

        Assert.Equal(4, standby.ExitCode);
        Assert.Contains("noOtherNode", standby.Error, StringComparison.Ordinal);
        Assert.True(Cluster.Lab.Vip.IsOnlyOn(S1.Node));
    }

    private void AssertRoleChanges(HaNode node, string group, params string[] roles)
    {
        const string Prefix = "Role change: ";
        string[] Logged() => [.. node.Node.Read(Log).Split('\n')
            .Where(static line => line.Contains(Prefix, StringComparison.Ordinal))
            .Select(static line => line[line.IndexOf(Prefix, StringComparison.Ordinal)..])];

        WaitUntil(() => Logged().Length >= roles.Length, $"the log of {node.Node.Name} lacks a role change");
        Assert.Equal(roles.Select(role => $"{Prefix}node {node.Node.Name} is now {role} for group {group}"), Logged());
    }

    private long FirstAnswer(long from) => Probe.Recording.Records.First(r => r.IsAnswered && r.End > from).End;
}
