using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using static Ha.Core.Catalog.ClusterHealthMessages;
using static Ha.Core.Catalog.RemedyMessages;
using static Ha.Core.Tests.Verdict.ExampleSnapshot;

namespace Ha.Core.Tests.Verdict;

/// <summary>Cluster health: whether clients are served, and the remedy if not.</summary>
public sealed class VerdictScenarios
{
    private const string Failure = "http://192.168.1.100:80/ did not respond: Connection refused";

    [Fact]
    public void EmptyBackend_IsDownAndNamesTheUserWhoDisabledTheServer()
    {
        var cluster = Cluster() with { EmptyBackends = [new EmptyBackend("s1", "haproxy", "web")] };
        var verdict = VerdictRules.Of(cluster, Now);

        Assert.Equal((VerdictLevel.Down, HealthBackendEmpty("web").Text), (verdict.Level, verdict.Sentence));

        var takenOut = new ServerIntent
        {
            Backend = "web", Server = "one", State = HaproxyServerAdmin.Maintenance, Actor = "alice", Reason = "kernel",
            At = Now,
        };
        var group = cluster.Groups[0];
        verdict = VerdictRules.Of(cluster with
        {
            Groups =
            [
                group with { Resources = [group.Resources[0], group.Resources[1] with { ServerIntents = [takenOut] }] },
            ],
        }, Now);
        Assert.Equal(RemedyEnableServer("web", "one", "alice", "kernel").Text, verdict.Problems[0].Remedy);
    }

    [Fact]
    public void FailedCheckOnActiveNode_IsDown()
    {
        var verdict = VerdictRules.Of(Cluster() with
        {
            Checks = [Check("page", CheckState.Unhealthy, CheckState.Unhealthy, "503 Service Unavailable")],
        }, Now);

        Assert.Equal(VerdictLevel.Down, verdict.Level);
        var problem = HealthCheckFailingOnActiveNode(Vip, "s1", "page", "503 Service Unavailable");
        AssertProblem(problem, verdict.Problems[0]);
        Assert.StartsWith(problem.Text, verdict.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void MaintenanceMode_IsAWarningThatNamesItsUser()
    {
        var verdict = VerdictRules.Of(Cluster() with
        {
            Maintenance = true,
            Operations = [Maintenance(enabled: false, "bob", ""), Maintenance(enabled: true, "alice", "new disks")],
        }, Now);

        Assert.Equal(VerdictLevel.Warning, verdict.Level);
        Assert.Equal(HealthMaintenance(null, "alice", "new disks").Text, verdict.Sentence);
        Assert.Equal(RemedyEndMaintenance().Text, Assert.Single(verdict.Problems).Remedy);
        Assert.Equal(VerdictAction.EndMaintenance, verdict.Problems[0].Action);
    }

    [Fact]
    public void FailedGroup_HasItsReasonAndRemedy()
    {
        var cluster = Cluster();
        var verdict = VerdictRules.Of(cluster with
        {
            Groups =
            [
                cluster.Groups[0] with
                {
                    State = GroupState.Failed, ActiveOn = [], Reason = "haproxy failed on s1 and s2",
                },
            ],
        }, Now);

        Assert.Equal(VerdictLevel.Down, verdict.Level);
        Assert.Equal(HealthGroupDown(Vip, "haproxy failed on s1 and s2").Text, verdict.Sentence);
        Assert.Contains($"ha-agent cleanup {Web}", verdict.Problems[0].Remedy, StringComparison.Ordinal);
    }

    [Fact]
    public void EveryNodeWaitsForAnInterface_NeedsNoCleanup()
    {
        var cluster = Cluster(new("s2", ResourceState.Stopped, "") { WaitsFor = "interface eth1" });
        var verdict = VerdictRules.Of(cluster with
        {
            Groups =
                [cluster.Groups[0] with { State = GroupState.Stopped, ActiveOn = [], Reason = "no node can run it" }],
        }, Now);

        Assert.Equal(RemedyMeetCondition().Text, verdict.Problems[0].Remedy);
        Assert.Null(verdict.Problems[0].Action);
    }

    [Fact]
    public void ScheduledRetry_NeedsAFixButNoCleanup()
    {
        var cluster = Cluster();
        var verdict = VerdictRules.Of(cluster with
        {
            Groups =
            [
                cluster.Groups[0] with
                {
                    State = GroupState.Failed, ActiveOn = [], NextTry = new NextTrySnapshot("s1", Now.AddSeconds(4)),
                },
            ],
        }, Now);

        Assert.Equal(VerdictLevel.Down, verdict.Level);
        Assert.Equal((RemedyFixBeforeRetry().Text, null),
            (verdict.Problems[0].Remedy, verdict.Problems[0].Action));
    }

    [Fact]
    public void StaleSnapshot_IsUnknown()
    {
        var verdict = VerdictRules.Of(Cluster(), Now.AddSeconds(12));

        Assert.Equal(VerdictLevel.Unknown, verdict.Level);
        Assert.Equal(HealthStateStale("s1", TimeSpan.FromSeconds(12)).Text, verdict.Sentence);
    }

    [Fact]
    public void EmptyConfiguration_HasARemedy()
    {
        var verdict = VerdictRules.Of(Cluster() with { Groups = [] }, Now);

        Assert.Equal(HealthNoResources().Text, verdict.Sentence);
        Assert.NotNull(verdict.Problems[0].Remedy);
    }

    [Fact]
    public void SuccessfulServiceProbe_IsInTheSummary()
    {
        var verdict = VerdictRules.Of(Cluster() with { ServiceProbes = [Probe("s2", "s1", null)] }, Now);

        Assert.Equal((VerdictLevel.Well, HealthOk(ActiveOnS1(isProbed: true), ["s2"]).Text),
            (verdict.Level, verdict.Sentence));
    }

    [Fact]
    public void FailedServiceProbeInMaintenance_IsDown()
    {
        var verdict = VerdictRules.Of(Cluster() with
        {
            Maintenance = true,
            ServiceProbes = [Probe("s2", "s1", Failure)],
        }, Now);

        var problem = HealthServiceProbeFailed(Vip, ["s1"], Failure);
        Assert.Equal((VerdictLevel.Down, HealthSeveralProblems(problem.Text, 1).Text),
            (verdict.Level, verdict.Sentence));
    }

    [Fact]
    public void UnreachableVirtualIp_IsOnlyAWarning()
    {
        var cluster = Cluster() with
        {
            ServiceProbes = [Probe("s2", "s1", "no response") with { IsNeverReached = true }],
        };

        Assert.Equal(VerdictLevel.Warning, VerdictRules.Of(cluster, Now).Level);
        // The probe of a third node succeeded.
        Assert.Equal(VerdictLevel.Well, VerdictRules.Of(
            cluster with { ServiceProbes = [.. cluster.ServiceProbes, Probe("s3", "s1", null)] }, Now).Level);
    }

    [Fact]
    public void ServiceProbeOfAFormerNode_IsIgnored()
    {
        var verdict = VerdictRules.Of(Cluster() with { ServiceProbes = [Probe("s1", "s2", "no answer")] }, Now);

        Assert.Equal(HealthOk(ActiveOnS1(), ["s2"]).Text, verdict.Sentence);
    }

    [Fact]
    public void EmptyBackend_ReplacesTheFailedServiceProbe()
    {
        var verdict = VerdictRules.Of(Cluster() with
        {
            EmptyBackends = [new EmptyBackend("s1", "haproxy", "web")],
            ServiceProbes = [Probe("s2", "s1", "http://192.168.1.100:80/ answers with 503")],
        }, Now);

        AssertProblem(HealthBackendEmpty("web"), Assert.Single(verdict.Problems));
    }

    private static ServiceProbe Probe(string from, string on, string? problem) =>
        new(from, Web, on, "192.168.1.100", 80, problem);

    private static CommandSnapshot Maintenance(bool enabled, string actor, string reason) => new()
    {
        Id = actor, Kind = CommandKind.Maintenance, Title = "maintenance", State = CommandState.Succeeded,
        Actor = actor, Reason = reason, RequestedAt = Now, Detail = "", Steps = [],
        Command = new OperatorCommand { Id = actor, Kind = CommandKind.Maintenance, Enabled = enabled, Actor = actor },
    };
}
