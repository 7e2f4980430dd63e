using Ha.Agent.Commands;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Tests;

/// <summary>The default output of <c>ha-agent status</c>.</summary>
public sealed class StatusSummaryTests
{
    private readonly ClusterSnapshot pair = ExampleCluster.Pair();

    [Fact]
    public void HealthyPair_FitsIn12LinesOf80Columns_EvenWithConfigurationWarnings()
    {
        var advice = Warning(1, EventKind.ConfigurationWarning);
        var text = StatusSummary.Of(pair, [advice], pair.TakenAt);
        var lines = text.TrimEnd('\n').Split('\n');

        Assert.InRange(lines.Length, 1, 12);
        Assert.All(lines, static line => Assert.InRange(line.Length, 0, 80));
        Assert.Equal($"OK: {VerdictRules.Of(pair, pair.TakenAt).Sentence}", lines[0]);
        Assert.Matches(@"\ns1 +ONLINE .*\ns2 +ONLINE\n", text);
        Assert.Matches(@"RESOURCES\nvip +ACTIVE +s1 .* 192\.168\.1\.100, haproxy\n", text);
        Assert.Contains("ha-agent doctor", lines[^1], StringComparison.Ordinal);
        Assert.All([pair.Promise, pair.Warnings[0], advice.Event.Sentence, "ucast", "clone", "coordinator"],
            detail => Assert.DoesNotContain(detail, text, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("configure", false)]
    [InlineData("standby", true)]
    public void FailedCommand_IsListed_UnlessItIsARejectedChange(string command, bool isListed)
    {
        var entry = Warning(1, EventKind.CommandFailed);
        var failed = entry with { Event = entry.Event with { Data = entry.Event.Data.Add("command", command) } };

        var text = StatusSummary.Of(pair, [failed], pair.TakenAt);

        Assert.Equal(isListed, text.Contains(entry.Event.Sentence, StringComparison.Ordinal));
    }

    [Fact]
    public void UnreachableNodeAndStaleState_AreListedWithTheirRemedies()
    {
        var cluster = pair with { Nodes = [pair.Nodes[0], pair.Nodes[1] with { State = NodeState.Dead }] };
        var now = cluster.TakenAt.AddSeconds(10);
        var problems = VerdictRules.Of(cluster, now).Problems;

        var text = StatusSummary.Of(cluster, [], now);

        Assert.Equal([VerdictLevel.Unknown, VerdictLevel.Warning], problems.Select(static problem => problem.Level));
        Assert.All(problems, problem =>
            Assert.Contains($"  {problem.Sentence}\n    Remedy: {problem.Remedy}\n", text, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true, "UNREACHABLE")]
    [InlineData(false, "FENCED")]
    public void NodeWithoutHeartbeats_HasOneStateNameInTableAndHealth(bool mayStillServe, string name)
    {
        var peer = pair.Nodes[1] with { State = NodeState.Dead, Loss = NodeLoss.Dead, MayStillServe = mayStillServe };
        var text = StatusSummary.Of(pair with { Nodes = [pair.Nodes[0], peer] }, [], pair.TakenAt);

        Assert.Matches($@"\ns2 +{name} ", text);
        Assert.Contains(name, text.Split('\n')[0], StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain("dead", text, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public void FailedGroup_ShowsTheErrorOfItsResource()
    {
        var text = StatusSummary.Of(
            WithVip(GroupState.Failed, new("s1", ResourceState.Failed, "no such device")), [], pair.TakenAt);

        Assert.StartsWith("CRITICAL: ", text, StringComparison.Ordinal);
        Assert.Contains("vip on s1: no such device", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(GroupState.Active)]
    [InlineData(GroupState.Failed)]
    public void ServicesInTheSameState_TakeNoMoreLines(GroupState state)
    {
        var cluster = state == GroupState.Active ? pair : WithVip(state, new("s1", ResourceState.Failed, "no device"));

        Assert.Equal(Lines(5), Lines(500));

        int Lines(int count) => StatusSummary.Of(cluster with
        {
            Services = [.. Enumerable.Range(1, count).Select(static number =>
                new ServiceSnapshot($"site{number}", "haproxy", [new("192.168.1.100", 80, "vip")], Servers: 1))],
        }, [], pair.TakenAt).Count('\n');
    }

    [Fact]
    public void DrainedServer_IsNamed_WhileHaproxyHasIt()
    {
        var backend = Service.HaproxySamples.WithServers("UP").Backends[0];
        var kept = new ServerIntent
        {
            Backend = backend.Name, Server = backend.Servers[0].Name, State = HaproxyServerAdmin.Maintenance,
            Actor = "anna", At = default, Reason = "",
        };
        var group = pair.Groups[0];
        var resource = group.Resources[0] with { ServerIntents = [kept, kept with { Server = "removed" }] };
        var cluster = pair with { Groups = pair.Groups.SetItem(0, group with { Resources = [resource] }) };

        var text = StatusSummary.Of(cluster, [], pair.TakenAt, backends: () => [backend]);

        Assert.Contains($": {kept.Backend}/{kept.Server}\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Problem_ShowsItsDurationAndIncident_IfTheyAreKnown()
    {
        var problem = new VerdictProblem(VerdictLevel.Warning, "s2", "problem", null);
        var dated = problem with { Since = pair.TakenAt.AddMinutes(-7) };

        Assert.Equal("problem", StatusText.Describe(problem, pair.TakenAt));
        Assert.Contains("7 min", StatusText.Describe(dated, pair.TakenAt), StringComparison.Ordinal);
        Assert.Matches("7 min.*20261227-120003-s2",
            StatusText.Describe(dated with { Incident = "20261227-120003-s2" }, pair.TakenAt));
    }

    [Fact]
    public void OperationsAndDrainingClients_AreListed()
    {
        var drain = new ClientDrain(3, pair.TakenAt.AddSeconds(30));
        var operation = ExampleCluster.Operation("1", CommandState.Running);
        var cluster = WithVip(GroupState.Active, new("s2", ResourceState.Stopped, "") { Drain = drain })
            with { Operations = [operation] };

        var text = StatusSummary.Of(cluster, [], pair.TakenAt);

        Assert.Contains(operation.Title, text, StringComparison.Ordinal);
        Assert.Contains($"vip on s2: {drain.Describe(pair.TakenAt)}", text, StringComparison.Ordinal);
    }

    [Fact]
    public void ManyOpenWarnings_TheNewestAreListedAndTheRestCounted()
    {
        var text = StatusSummary.Of(
            pair, [.. Enumerable.Range(1, 7).Select(static number => Warning(number, EventKind.LinkDead))],
            pair.TakenAt);

        Assert.Equal([3, 4, 5, 6, 7],
            Enumerable.Range(1, 7).Where(number => text.Contains($"sentence {number}", StringComparison.Ordinal)));
        Assert.Contains("2 earlier", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task WithoutVerbose_TheProgramPrintsTheSummary()
    {
        await using var agent = new ControlFixture { Snapshot = pair };

        var (code, output, _) = AgentProgram.Run(agent, "status");

        Assert.Equal(0, code);
        Assert.Matches(@"\nvip +ACTIVE +s1 ", output);
        Assert.DoesNotContain(pair.Promise, output, StringComparison.Ordinal);
    }

    private static JournalEntry Warning(int position, EventKind kind)
    {
        var entry = ExampleCluster.Entry(position, EventSeverity.Warning);
        return entry with { Event = entry.Event with { Kind = kind } };
    }

    private ClusterSnapshot WithVip(GroupState state, ResourceOnNode instance)
    {
        var vip = pair.Groups[1];
        var changed = vip with { State = state, Resources = [vip.Resources[0] with { Nodes = [instance] }] };
        return pair with { Groups = [pair.Groups[0], changed] };
    }
}
