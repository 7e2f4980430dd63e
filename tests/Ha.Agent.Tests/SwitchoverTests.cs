using Ha.Agent.Commands;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary>What <c>ha-agent switchover</c> moves, and how it reports the outcome.</summary>
public sealed class SwitchoverTests
{
    private static readonly ClusterSnapshot Pair = ExampleCluster.Pair();
    private static readonly NodeSnapshot Standby = Pair.Nodes[1] with { Mode = NodeMode.Standby };

    [Fact]
    public void Pair_OnlyTheVirtualIpMoves() => Assert.Equal(["Move vip s1 s2"], Commands(Pair, new()));

    [Fact]
    public void SeveralGroups_MoveInOneCommand() =>
        Assert.Equal(["Takeover s2"], Commands(WithGroups(("db", "s1")), new()));

    [Fact]
    public void NamedGroup_MovesAlone() =>
        Assert.Equal(["Move db s1 s2"], Commands(WithGroups(("db", "s1")), new(Group: "db")));

    [Fact]
    public void GroupsOfAThirdNode_Stay() => Assert.Equal(["Move vip s1 s2", "Move db s1 s2"],
        Commands(WithGroups(("db", "s1"), ("mail", "s3")), new(From: "s1")));

    [Fact]
    public void TargetInStandby_IsNotTakenOutOfStandby() => Assert.Equal(["Move vip s1 s2", "Move db s1 s2"],
        Commands(WithGroups(("db", "s1")) with { Nodes = [Pair.Nodes[0], Standby] }, new(To: "s2")));

    [Fact]
    public void NodeThatIsNotReady_IsSkipped()
    {
        var cluster = ExampleCluster.Snapshot();
        cluster = cluster with { Nodes = [cluster.Nodes[0], Standby, cluster.Nodes[1] with { Name = "s3" }] };

        Assert.Equal("s3", Plan(cluster, new()).To);
    }

    [Fact]
    public void OnlyCandidateHasAProblem_ItIsChosenOnlyWithForce()
    {
        var cluster = Pair with { Nodes = [Pair.Nodes[0], Pair.Nodes[1] with { Name = "s3" }] };

        Assert.NotNull(Plan(cluster, new()).Rejection);
        Assert.Equal(["Move vip s1 s3"], Commands(cluster, new(Force: true)));
    }

    [Fact]
    public void AlreadyOnTheTarget_NothingIsSent() => Assert.Empty(Commands(Pair, new(To: "s1")));

    [Theory]
    [InlineData(null, null, "--from")]
    [InlineData("haproxy-clone", null, "ha-agent standby")]
    [InlineData("haproxy", null, "ha-agent standby")]
    [InlineData("web", null, "web")]
    [InlineData("vip", "s2", "s2")]
    public void AmbiguousOrWrongSelection_IsRejected(string? group, string? from, string named)
    {
        var plan = Plan(WithGroups(("db", "s2")), new(group, from));

        Assert.Contains(named, plan.Rejection, StringComparison.Ordinal);
        Assert.Empty(plan.Commands);
    }

    [Theory]
    [InlineData(CommandState.Succeeded, 0, "Switchover completed: s2 runs ")]
    [InlineData(CommandState.Failed, 1, " is active on s1")]
    public async Task Program_WaitsAndReportsTheOutcome(CommandState end, int expectedCode, string outcome)
    {
        await using var agent = new ControlFixture();
        agent.OnCommand = command =>
        {
            agent.Publish(ExampleCluster.Snapshot() with { Operations = [ExampleCluster.Operation(command.Id, end)] });
            return new CommandAnswer(command.Id, null);
        };

        var (code, output, error) = AgentProgram.Run(agent, "switchover", "--to", "S2", "--force", "--reason", "disk");

        Assert.Equal(expectedCode, code);
        Assert.Contains(outcome, code == 0 ? output : error, StringComparison.Ordinal);
        var sent = Assert.Single(agent.Commands);
        Assert.Equal((CommandKind.Move, "s2", true, "disk"), (sent.Kind, sent.To, sent.Force, sent.Reason));
    }

    [Fact]
    public async Task NoNodeIsReady_Exit4AndNothingIsSent()
    {
        await using var agent = new ControlFixture();
        agent.Publish(ExampleCluster.Snapshot() with { Nodes = [Pair.Nodes[0], Standby] });

        var (code, _, error) = AgentProgram.Run(agent, "switchover", "--force");

        Assert.Equal(4, code);
        Assert.Contains("standby", error, StringComparison.Ordinal);
        Assert.Empty(agent.Commands);
    }

    private static ClusterSnapshot WithGroups(params (string Id, string Node)[] groups) => Pair with
    {
        Groups =
        [
            .. Pair.Groups,
            .. groups.Select(static group => Pair.Groups[1] with { Id = group.Id, ActiveOn = [group.Node] }),
        ],
    };

    private static SwitchoverPlan Plan(ClusterSnapshot cluster, SwitchoverRequest request) =>
        SwitchoverPlan.Of(cluster, ["haproxy-clone"], request);

    private static IEnumerable<string> Commands(ClusterSnapshot cluster, SwitchoverRequest request)
    {
        var plan = Plan(cluster, request);
        Assert.Null(plan.Rejection);
        return plan.Commands.Select(static command =>
            $"{command.Kind} {command.Node ?? $"{command.Group} {command.From} {command.To}"}");
    }
}
