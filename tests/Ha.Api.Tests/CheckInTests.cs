using Ha.Api.Alerts.CheckIns;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Api.Tests;

/// <summary>The dead man's switch of s1, in virtual time against a monitor on loopback.</summary>
public sealed class CheckInTests : IAsyncLifetime
{
    private const string Target = "/ping/secret-key?status=up";

    private readonly SettingsNode node = new();
    private readonly WebhookOptions options = new() { AllowLoopback = true };
    private readonly CheckInRequest request;
    private readonly LastCheckIn last;
    private readonly CheckInSender sender;
    private ServiceMock monitor = null!;
    private ClusterSnapshot cluster = Sample.Cluster();
    private TimeSpan silence;

    public CheckInTests()
    {
        request = new(Guards.Of(options, static () => []), node);
        last = new(node.Agent, node);
        sender = new(node.Store, last, request, node.Agent, node, NullLogger<CheckInSender>.Instance);
    }

    private AgentState State => new(Connected: true, cluster, null, (node.Elapsed - silence).Ticks);

    private DeadMansSwitch Status => CheckInStatus.Of(node.Store.DeadMansSwitch, last, State, node);

    public async ValueTask InitializeAsync()
    {
        monitor = await ServiceMock.StartAsync(HttpMethod.Get);
        node.Store.SetDeadMansSwitch(monitor.Origin + Target);
    }

    [Fact]
    public async Task HealthyCluster_CallsAtOnceAndThenWithinEveryMinute()
    {
        Assert.Equal(DeadMansSwitchState.Pending, Status.State);

        Assert.Equal([0, 58, 116, 174], await CallsInAsync(180));

        Assert.All(monitor.Received, call => Assert.Equal(Target, call.Target));
        Assert.Equal((DeadMansSwitchState.Ok, "s1", 200), (Status.State, Status.Caller, Status.LastCall!.Status));
    }

    [Fact]
    public async Task NewUrl_IsCalledAtOnce_AndARemovedOneNever()
    {
        await CallsInAsync(10);

        node.Store.SetDeadMansSwitch($"{monitor.Origin}/other");
        Assert.Null(Status.LastCall);
        Assert.Equal([0], await CallsInAsync(10));

        node.Store.SetDeadMansSwitch(null);
        Assert.Empty(await CallsInAsync(120));
        Assert.Equal(new() { State = DeadMansSwitchState.Off }, Status);
    }

    [Fact]
    public async Task FailedCall_IsRetriedTwiceEachMinute()
    {
        monitor.Respond = static _ => new(503);
        Assert.Equal([0, 5, 10, 58], await CallsInAsync(60));
        Assert.Equal((DeadMansSwitchState.Failing, 503), (Status.State, Status.LastCall!.Status));

        monitor.Respond = static _ => new(200);
        Assert.Equal([3], await CallsInAsync(50));
    }

    [Theory]
    [InlineData(200, "OK", true)]
    [InlineData(200, """{"ok":true}""", true)]
    [InlineData(202, "Got it, thanks!", true)]
    [InlineData(200, "OK (not found)", false)]
    [InlineData(200, "OK (rate limited)", false)]
    [InlineData(200, """{"ok":false,"msg":"Monitor not found or not active."}""", false)]
    [InlineData(404, Target, false)]
    [InlineData(302, "", false)]
    public async Task Response_DecidesWhetherTheCallCounts(int status, string body, bool succeeds)
    {
        monitor.Respond = _ => new(status, body) { Location = "/elsewhere" };

        await CallsInAsync(1);

        Assert.Single(monitor.Received);
        Assert.Equal((status, succeeds), (Status.LastCall!.Status, Status.LastCall.Error is null));
        Assert.DoesNotContain("secret-key", Status.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task MonitorThatDoesNotRespond_TimesOut()
    {
        using var silent = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, 0);
        silent.Start();
        node.Store.SetDeadMansSwitch($"http://{silent.LocalEndpoint}/");
        node.TimesOut = true;

        await CallsInAsync(1);

        Assert.Equal((DeadMansSwitchState.Failing, null), (Status.State, Status.LastCall!.Status));
    }

    [Fact]
    public async Task AddressThatIsNotAllowed_IsNotCalled()
    {
        options.AllowLoopback = false;

        Assert.Empty(await CallsInAsync(1));
        Assert.Equal(DeadMansSwitchState.Failing, Status.State);
    }

    [Theory]
    [InlineData("outage")]
    [InlineData("stale agent")]
    [InlineData("not joined")]
    public async Task UnhealthyCluster_StopsTheCallsUntilItRecovers(string fault)
    {
        silence = TimeSpan.FromSeconds(fault == "stale agent" ? 4 : 0);
        cluster = fault switch
        {
            "outage" => cluster with { Groups = [cluster.Groups[0] with { State = GroupState.Failed, ActiveOn = [] }] },
            "not joined" => cluster with { View = null },
            _ => cluster,
        };
        Assert.Empty(await CallsInAsync(120));
        Assert.Equal(DeadMansSwitchState.Paused, Status.State);

        (cluster, silence) = (Sample.Cluster(), TimeSpan.Zero);
        Assert.Equal([0], await CallsInAsync(10));
    }

    [Fact]
    public async Task MaintenanceAndAFailingReceiver_DoNotStopTheCalls()
    {
        cluster = cluster with { Maintenance = true, AlertSenders = [new("s1", 1, ["a"]) { IsRunning = true }] };

        Assert.Equal([0, 58], await CallsInAsync(60));
    }

    [Fact]
    public void PlannedOutage_DoesNotStopTheCalls() =>
        Assert.False(CheckInRules.StopsCalls(new(VerdictLevel.Down, "web", "stopped", null) { IsPlanned = true }));

    [Fact]
    public async Task SurvivorOfAFailover_CallsAtOnce()
    {
        cluster = cluster with { View = new("1.s2", "s2", ["s1", "s2"]) };
        Assert.Empty(await CallsInAsync(70));

        cluster = Sample.Cluster() with
        {
            View = new("2.s1", "s1", ["s1"]),
            Nodes = [cluster.Nodes[0], cluster.Nodes[1] with { State = NodeState.Dead }],
        };
        Assert.Equal([0, 58], await CallsInAsync(60));
    }

    [Fact]
    public async Task CallerThatStaysSilent_IsShownAsOverdue()
    {
        await CallsInAsync(1);
        cluster = cluster with { View = new("1.s2", "s2", ["s1", "s2"]) };

        await CallsInAsync(181);

        Assert.Equal((DeadMansSwitchState.Overdue, "s2"), (Status.State, Status.Caller));
    }

    [Theory]
    [InlineData("", "s2")]
    [InlineData("s1 s2 s3", "s2")]
    [InlineData("s1 s3", "s1")]
    [InlineData("s3", "s3")]
    public void Caller_IsTheCoordinatorOrElseTheFirstRunningSender(string running, string caller)
    {
        ImmutableArray<string> members = ["s1", "s2", "s3"];
        Assert.Equal(caller, CheckInRules.CallerOf(cluster with
        {
            View = new("1.s2", "s2", members),
            AlertSenders = [.. members.Select(name =>
                new AlertSender(name, 1, []) { IsRunning = running.Contains(name, StringComparison.Ordinal) })],
        }));
    }

    public async ValueTask DisposeAsync()
    {
        await monitor.DisposeAsync();
        foreach (var part in new IDisposable[] { sender, last, request, node }) part.Dispose();
    }

    // The seconds from now at which the monitor receives a call.
    private async Task<List<int>> CallsInAsync(int seconds)
    {
        List<int> calls = [];
        for (var second = 0; second < seconds; second++, node.Elapsed += TimeSpan.FromSeconds(1))
        {
            var before = monitor.Received.Length;
            await sender.CallIfDueAsync(State, CancellationToken.None);
            if (monitor.Received.Length > before) calls.Add(second);
        }

        return calls;
    }
}
