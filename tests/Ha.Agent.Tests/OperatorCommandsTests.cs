using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary>What operators order on the command line, and how they learn what came of it.</summary>
public sealed class OperatorCommandsTests
{
    [Fact]
    public async Task CommandIsRefused_Exit4AndTheReasonOnStderr()
    {
        await using var agent = new ControlFixture();
        agent.OnCommand = static _ => new CommandAnswer(null,
            new CommandRejection(RejectionCode.NoOtherNode, "s2 is dead: no other node can take the groups"));
        var (code, output, error) = AgentProgram.Run(agent, "standby");

        Assert.Equal(4, code);
        Assert.Empty(output);
        Assert.Contains("noOtherNode", error, StringComparison.Ordinal);
        Assert.Contains("s2 is dead", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task OptionsOfACommand_ReachTheAgent()
    {
        await using var agent = new ControlFixture();
        int Submit(params string[] words) => AgentProgram.Run(agent, [.. words, "--no-wait"]).Code;
        Assert.Equal(0, Submit("standby", "s2", "--kind", "local", "--reason", "new disk"));
        Assert.Equal(0, Submit("takeover", "--kind", "foreign"));
        Assert.Equal(0, Submit("online"));
        Assert.Equal(0, Submit("move", "web", "--to", "s2"));
        Assert.Equal(0, Submit("cleanup"));
        Assert.Equal([false, false, false, false, false], agent.Commands.Select(static c => c.Force));
        Assert.Equal(0, Submit("standby", "--force"));
        Assert.Equal(0, Submit("online", "--force"));
        Assert.Equal(0, Submit("takeover", "--force"));
        Assert.Equal(0, Submit("move", "web", "--to", "s2", "--force"));
        Assert.Equal([true, true, true, true], agent.Commands.Skip(5).Select(static c => c.Force));
        Assert.Equal(0, Submit("confirm-off", "s2", "--generation", "7"));
        Assert.Equal((CommandKind.ConfirmOff, "s2", 7u),
            (agent.Commands[^1].Kind, agent.Commands[^1].Node, agent.Commands[^1].Generation!.Value));
        Assert.Equal(2, Submit("start-alone"));
        Assert.Equal(0, Submit("start-alone", "--reason", "s2 has burnt"));
        Assert.Equal((CommandKind.StartAlone, "s2 has burnt"), (agent.Commands[^1].Kind, agent.Commands[^1].Reason));

        Assert.Equal(
            [
                "Standby s2 Local   new disk", "Takeover  Foreign   ", "Online  All   ", "Move  All web s2 ",
                "Cleanup  All   ",
            ],
            agent.Commands.Take(5).Select(static c => $"{c.Kind} {c.Node} {c.Set} {c.Group} {c.To} {c.Reason}"));
    }

    [Fact]
    public async Task Wait_PrintsTheStepsAndReturnsWhenTheOperationHasEnded()
    {
        await using var agent = new ControlFixture();
        agent.OnCommand = command =>
        {
            var id = command.Id;
            var cluster = ExampleCluster.Snapshot();
            agent.Publish(cluster with { Operations = [ExampleCluster.Operation(id, CommandState.Running,
                ExampleCluster.Step("stop haproxy on s1", StepState.Succeeded),
                ExampleCluster.Step("start haproxy on s2", StepState.Running))] });
            agent.Publish(cluster with { Operations = [ExampleCluster.Operation(id, CommandState.Succeeded,
                ExampleCluster.Step("stop haproxy on s1", StepState.Succeeded),
                ExampleCluster.Step("start haproxy on s2", StepState.Succeeded))] });
            return new CommandAnswer(id, null);
        };
        var (code, output, error) = AgentProgram.Run(agent, "standby");

        Assert.True(code == 0, error);
        Assert.Contains("stop haproxy on s1  succeeded in 1 s", output, StringComparison.Ordinal);
        Assert.Contains("start haproxy on s2  succeeded in 1 s", output, StringComparison.Ordinal);
        Assert.Contains("standby s1 (all): done in 2 s", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task OtherNodeLacksSomething_IsReported_ButNotWhatItSaidLongBefore()
    {
        await using var agent = new ControlFixture();
        agent.OnCommand = command =>
        {
            agent.Add(
                Warning("s2", "its ha.cf is odd", DateTimeOffset.UtcNow.AddMinutes(-1)),
                // The clocks of nodes may differ.
                Warning("configuration", "no interface eth1", DateTimeOffset.UtcNow.AddMinutes(-1)),
                Warning("haproxy", "it runs unwatched", DateTimeOffset.UtcNow.AddMinutes(1)));
            agent.Publish(ExampleCluster.Snapshot() with
            {
                Operations =
                [
                    ExampleCluster.Operation(command.Id, CommandState.Succeeded) with { Kind = CommandKind.RollBack },
                ],
            });
            return new CommandAnswer(command.Id, null);
        };
        var (code, output, error) = AgentProgram.Run(agent, "config", "rollback", "1.0");

        Assert.True(code == 0, output + error);
        Assert.Equal("warning: s2: no interface eth1\nwarning: s2: it runs unwatched\n", error);
    }

    [Fact]
    public async Task WaitForAnOperationThatFails_Exit1AndWhy()
    {
        await using var agent = new ControlFixture();
        agent.OnCommand = command =>
        {
            agent.Publish(ExampleCluster.Snapshot() with
            {
                Operations = [ExampleCluster.Operation(command.Id, CommandState.Failed)],
            });
            return new CommandAnswer(command.Id, null);
        };
        var (code, _, error) = AgentProgram.Run(agent, "takeover");

        Assert.Equal(1, code);
        Assert.Contains("haproxy did not stop on s1", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task WaitIsOver_Exit1AndTheOperationGoesOn()
    {
        await using var agent = new ControlFixture();
        var (code, _, error) = AgentProgram.Run(agent, "online", "--timeout", "1");

        Assert.Equal(1, code);
        Assert.Contains("did not finish within 1 s and is still running", error, StringComparison.Ordinal);
    }

    private static ClusterEvent Warning(string subject, string text, DateTimeOffset at) =>
        ExampleCluster.Entry(1).Event with
        {
            Node = "s2", Kind = EventKind.ConfigurationWarning, Subject = subject, Sentence = text, At = at,
        };
}
