using System.Net;
using System.Net.Sockets;
using Ha.Agent.Monitoring.Drills;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Drills;

namespace Ha.Agent.Tests.Drills;

/// <summary>A drill that does not go as planned still ends, says what it did, and gives back what has moved.</summary>
public sealed class DrillRunTests : IDisposable
{
    private readonly TcpListener service = new(IPAddress.Loopback, 0);
    private readonly List<string> movedTo = [];
    private ClusterSnapshot cluster = ExampleCluster.Snapshot();

    public DrillRunTests() => service.Start();

    public void Dispose() => service.Dispose();

    [Fact]
    public async Task MoveFailsHalfWay_ClientsAreCounted_AndTheGroupIsGivenBack()
    {
        var run = Drill(command => Moved(command, command.To == "s2" ? CommandState.Failed : CommandState.Succeeded));

        var report = await run.RunAsync(TimeSpan.Zero, CancellationToken.None);

        Assert.True(run.HasActed);
        Assert.Equal(["s2", "s1"], movedTo);
        Assert.Equal(("s1", DrillMessages.DrillSwitchoverFailed("s2", "haproxy did not stop on s1").Text),
            (report.ServedBy, report.Problem));
        Assert.NotEqual(0, report.Tried);
    }

    [Fact]
    public async Task MoveIsRefused_NothingWasDone()
    {
        var run = Drill(_ => new CommandAnswer(null, new(RejectionCode.Busy, "s2 is leaving")));

        var report = await run.RunAsync(TimeSpan.Zero, CancellationToken.None);

        Assert.Equal((false, 0, "s2 is leaving"), (run.HasActed, report.Tried, report.Problem));
    }

    [Fact]
    public async Task UnexpectedException_AbortsTheDrill_AndTheReportNamesItAndTheActiveNode()
    {
        var run = Drill(command => command.To == "s2" ? Moved(command, CommandState.Succeeded)
            : throw new InvalidOperationException("too many commands wait"));

        var report = await run.RunAsync(TimeSpan.Zero, CancellationToken.None);

        Assert.Equal(("s2", DrillMessages.DrillAborted("too many commands wait").Text),
            (report.ServedBy, report.Problem));
    }

    [Fact]
    public async Task PortNeitherAnswersNorRefuses_NothingIsDone()
    {
        // A full queue drops what comes, as a firewall does.
        service.Server.Listen(0);
        using var first = new TcpClient();
        await first.ConnectAsync((IPEndPoint)service.LocalEndpoint);
        Assert.True(service.Server.Poll(TimeSpan.FromMinutes(1), SelectMode.SelectRead));

        var report = await Drill(command => Moved(command, CommandState.Succeeded))
            .RunAsync(TimeSpan.Zero, CancellationToken.None);

        Assert.Empty(movedTo);
        Assert.Equal(DrillMessages.DrillPortClosed(report.Address).Text, report.Problem);
    }

    private CommandAnswer Moved(OperatorCommand command, CommandState end)
    {
        movedTo.Add(command.To!);
        cluster = cluster with
        {
            Groups = [cluster.Groups[0] with { ActiveOn = [command.To!] }],
            Operations = [ExampleCluster.Operation(command.Id, end)],
        };
        return new CommandAnswer(command.Id, null);
    }

    private DrillRun Drill(Func<OperatorCommand, CommandAnswer> response)
    {
        var request = new DrillRequest { Kind = DrillKind.Move };
        var parts = DrillRules.Find(cluster, request, out _)!;
        var begun = new DrillReport
        {
            Id = "s2-1", Kind = request.Kind, Group = parts.Group, Address = service.LocalEndpoint.ToString()!,
            On = parts.On, From = parts.From, Actor = "anna", StartedAt = DateTimeOffset.UtcNow,
        };
        return new DrillRun(request, parts, begun,
            new DrillCallbacks(() => cluster, command => Task.FromResult(response(command)), static _ => { }));
    }
}
