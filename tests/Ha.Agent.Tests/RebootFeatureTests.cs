using Ha.Agent.Administration;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Commands;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Tests;

public sealed class RebootFeatureTests : IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly OperatorCommand request =
        RebootRules.Request(OperatorCommands.New(CommandKind.Standby) with { Node = "s1" }, DateTimeOffset.UtcNow);

    private readonly List<OperatorCommand> sent = [];
    private int reboots;

    public void Dispose() => folder.Dispose();

    [Fact]
    public void Node_RebootsOnceAfterItsDrain_AndTheNextAgentEndsTheStandby()
    {
        RunAgent(CommandState.Running);
        Assert.Equal((0, 0), (reboots, sent.Count));
        RunAgent(CommandState.Succeeded);
        Assert.Equal((1, 0), (reboots, sent.Count));
        RunAgent(CommandState.Succeeded);

        Assert.Equal(1, reboots);
        AssertReturns();
    }

    [Theory]
    [InlineData(CommandState.Failed, "record", 0)]
    [InlineData(CommandState.Succeeded, "missing/record", 0)]
    [InlineData(CommandState.Succeeded, "record", 1)]
    public void FailureOfTheDrain_TheDiskOrSystemctl_EndsTheStandby(CommandState drain, string record, int attempts)
    {
        RunAgent(drain, record, isRejected: true);

        Assert.Equal(attempts, reboots);
        AssertReturns();
    }

    private void AssertReturns() => Assert.Equal((CommandKind.Online, true, request.Until),
        sent.Select(static command => (command.Kind, command.ForReboot, command.Until)).Distinct().Single());

    private void RunAgent(CommandState drain, string record = "record", bool isRejected = false)
    {
        var cluster = ExampleCluster.Pair();
        cluster = cluster with
        {
            Nodes = [cluster.Nodes[0] with { Mode = NodeMode.Standby, StandbyUntil = request.Until }, cluster.Nodes[1]],
            Operations =
            [
                new()
                {
                    Id = "o1", Kind = request.Kind, Command = request, Title = "", State = drain, Actor = "",
                    Reason = "", RequestedAt = default, Detail = "", Steps = [],
                },
            ],
        };
        using var feature = new RebootFeature(folder.File(record), () => cluster, Execute, Reboot);
        for (var tick = 0; tick < 3; tick++) feature.Advance();

        void Reboot()
        {
            reboots++;
            if (isRejected) throw new SetupException("an inhibitor");
        }
    }

    private bool Execute(OperatorCommand command)
    {
        sent.Add(command);
        return true;
    }
}
