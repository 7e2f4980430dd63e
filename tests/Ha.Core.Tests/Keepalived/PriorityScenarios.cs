using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Monitoring.Roles;
using Ha.Core.Tests.Engine;
using static Ha.Core.Tests.Keepalived.Samples;

namespace Ha.Core.Tests.Keepalived;

/// <summary>Imported priorities, weights and preemption on two engines, in virtual time.</summary>
public sealed class PriorityScenarios
{
    private ScenarioCluster cluster = null!;
    private ActiveConfiguration active = null!;

    [Fact]
    public void FailbackDelay_DelaysOnlyTheReturn()
    {
        Start("preempt_delay 60");
        cluster["s1"].PowerOff();
        Assert.Equal("s2", OwnerAfter(2));

        cluster["s1"].Start();

        Assert.Equal(["s2", "s1"], [OwnerAfter(62), OwnerAfter(5)]);
    }

    [Fact]
    public void OwnerThatFailsDuringTheDelay_IsReplacedAtOnce()
    {
        Start("preempt_delay 60");
        Fail("s1");
        Assert.Equal("s2", OwnerAfter(2));
        Recover("s1");
        Assert.Equal("s2", OwnerAfter(5));

        Fail("s2");

        Assert.Equal("s1", OwnerAfter(2));
    }

    [Fact]
    public void PreemptDelayOfThePreferredNode_DoesNotDelayAFailoverByWeight()
    {
        Start("preempt_delay 60", "check weight -20");
        Fail("s1");
        Assert.Equal("s2", OwnerAfter(5));

        Recover("s1");

        Assert.Equal(["s2", "s1"], [OwnerAfter(60), OwnerAfter(6)]);
    }

    [Fact]
    public void BackupThatKeepalivedHasLeftInFault_RunsItsHooksOnlyWhenItRecovers()
    {
        Start("");
        Fail("s2");
        OwnerAfter(3);
        var tracker = new RoleTracker("web", NodeRole.Standby, mayBeFault: true);
        bool RunsHooksAfter(Action<string> change)
        {
            change("s2");
            OwnerAfter(3);
            return tracker.Advance(active, cluster["s2"].Snapshot, cluster.Now);
        }

        Assert.Equal([false, true, true], [RunsHooksAfter(Fail), RunsHooksAfter(Recover), RunsHooksAfter(Fail)]);
    }

    [Fact]
    public void NopreemptOnThePreferredNodeOnly_FailsOverByWeight_AndStays()
    {
        Start("nopreempt", "check weight -20");
        Fail("s1");
        Assert.Equal("s2", OwnerAfter(5));

        Recover("s1");

        Assert.Equal("s2", OwnerAfter(60));
    }

    [Fact]
    public void NodeThatWasCutOff_DoesNotPreemptByTheSplitBrain()
    {
        Start("nopreempt");
        cluster.CutBoth("s1", "s2");
        cluster["s1"].HasCarrier(false);
        OwnerAfter(5);

        cluster["s1"].HasCarrier(true);
        cluster.HealAll();

        Assert.Equal("s2", OwnerAfter(30));
    }

    [Theory]
    [InlineData("check", "")]
    [InlineData("check weight -200", "s1")]
    public void CheckThatFailsEverywhere_StopsTheGroupOnlyWithoutAWeight(string track, string owner)
    {
        Start("", track);
        Fail("s1");
        Fail("s2");

        Assert.Equal(owner, OwnerAfter(10));
    }

    [Fact]
    public void SwitchoverByAnOperator_IsImmediate_AndLeavesTheWeightsInEffect()
    {
        Start("", "check weight 2");
        SwitchOver("s2");
        Assert.Equal(["s2", "s2"], [OwnerAfter(1), OwnerAfter(30)]);

        Fail("s2");

        Assert.Equal("s1", OwnerAfter(5));
    }

    [Theory]
    [InlineData("nopreempt", "s2", "s2")]
    [InlineData("preempt_delay 60", "s2", "s1")]
    public void FailoverAfterASwitchover_EndsThePlacement_SoThePreemptionSettingsHold(
        string setting, string soon, string later)
    {
        Start(setting);
        SwitchOver("s2");
        OwnerAfter(1);
        SwitchOver("s1");
        Assert.Equal("s1", OwnerAfter(1));
        Fail("s1");
        Assert.Equal("s2", OwnerAfter(3));

        Recover("s1");

        Assert.Equal([soon, later], [OwnerAfter(30), OwnerAfter(60)]);
    }

    [Fact]
    public void TimeoutAboveTheInterval_DoesNotDelayTheFailover()
    {
        Start("", script: "script /bin/check\ninterval 3\ntimeout 10\nfall 5");

        Fail("s1");

        Assert.Equal(["s1", "s2"], [OwnerAfter(11), OwnerAfter(5)]);
    }

    [Fact]
    public void ReturningNodeWhoseCheckHasNoResultYet_TakesNothing()
    {
        Start("", script: "script /bin/check\nfall 20");
        cluster["s1"].PowerOff();
        OwnerAfter(2);
        Fail("s1");

        cluster["s1"].Start();

        Assert.All(Enumerable.Range(0, 30), _ => Assert.Equal("s2", OwnerAfter(1)));
        Assert.NotNull(
            FailoverCandidates.Of(cluster["s2"].Snapshot, cluster["s2"].Snapshot.Groups[0]).Single().Obstacle);
    }

    [Fact]
    public void RestartOfTheOwnersAgent_MovesNothing_AndRunsNoHook()
    {
        Start("notify /bin/any", "check weight 2");
        var tracker = new RoleTracker("web", NodeRole.Active);

        cluster["s1"].KillAgent();
        cluster["s1"].Start();

        for (var step = 0; step < 1000; step++)
        {
            Assert.Equal("s1", OwnerAfter(0.01));
            Assert.False(tracker.Advance(active, cluster["s1"].Snapshot, cluster.Now));
        }

        Assert.Equal(["/bin/any", "INSTANCE", "web", "MASTER", "103"],
            tracker.Hooks(active, cluster["s1"].Snapshot).Single().Command.ToArray());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void NodeThatTheConfigurationKeepsInStandbyOrMaintenance_IsNotReadyForFailover(bool isStandby)
    {
        var document = Import(Instance("priority 101"), Instance("")).Document;
        Start(document with { Nodes = [new() { Name = "s2", Standby = isStandby, Maintenance = !isStandby }] });

        var snapshot = cluster["s1"].Snapshot;

        Assert.NotNull(FailoverCandidates.Of(snapshot, snapshot.Groups[0]).Single().Obstacle);
    }

    private void Start(string first, string track = "check", string script = "script /bin/check") =>
        Start(Import(Instance($"priority 101\n{first}", script, track), Instance("", script, track)).Document);

    private void Start(ConfigurationDocument document)
    {
        active = Read(document).Active!;
        cluster = new() { Reconfigure = given => active with { Version = given.Version, Hash = given.Hash } };
        cluster.StartAll();
        Assert.Equal("s1", OwnerAfter(10));
        Assert.DoesNotContain(cluster["s1"].Events, static logged => logged.Severity >= EventSeverity.Error);
    }

    private void SwitchOver(string node) => cluster["s1"].Ask(
        new() { Id = $"to-{node}", Kind = CommandKind.Move, Group = "web", To = node, Actor = "root", Reason = "" });

    private void Fail(string node) => cluster[node].Trouble = _ => "failed";

    private void Recover(string node) => cluster[node].Trouble = _ => null;

    private string OwnerAfter(double seconds)
    {
        cluster.Run(TimeSpan.FromSeconds(seconds));
        return string.Join(' ', cluster.HoldersOf("vip-10.0.0.1"));
    }
}
