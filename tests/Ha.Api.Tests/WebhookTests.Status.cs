using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Agent;

namespace Ha.Api.Tests;

public sealed partial class WebhookTests
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task Status_ShowsTheFailuresOfAnotherNode_AndThatNodeWhenItStopsReporting()
    {
        await using var receiver = await Receiver.StartAsync();
        receiver.Answer = _ => 503;
        await using var one = await ApiApplication.StartAsync(Local);
        await using var two = await ApiApplication.StartAsync(
            Local, before: application => application.Agent.Show(Sample.Cluster(node: "s2")));
        one.Agent.Peers.Add(two.Agent);
        two.Agent.Peers.Add(one.Agent);
        await MakeAsync(one, receiver);
        one.Agent.Append(Now(1), Now(2));

        await Until.TrueAsync(async () => await StatusAsync(two) is
        {
            State: WebhookState.Failing, Pending: 2, DeadLetters: 0,
            Nodes: [{ Node: "s1", IsCoordinator: true, Pending: 2, Error: not null }, { Pending: 0, Error: null }],
        }, "s2 shows the queue of s1");
        receiver.Answer = _ => 200;
        await Until.TrueAsync(async () => await StatusAsync(two) is { State: WebhookState.Ok }, "all is delivered");

        one.Agent.Partition();
        Assert.True(await StatusAsync(two) is
        {
            State: WebhookState.Unknown,
            Nodes: [{ Reach: OutboxReach.NoResponse, Pending: null }, { Reach: OutboxReach.Reported }],
        });
    }

    [Theory]
    [InlineData(true, 0, 0, null, WebhookState.Ok)]
    [InlineData(true, 1, 0, null, WebhookState.Pending)]
    [InlineData(true, 1, 2, null, WebhookState.DeadLetters)]
    [InlineData(true, 1, 2, "timeout", WebhookState.Failing)]
    [InlineData(false, 1, 2, "timeout", WebhookState.Disabled)]
    public void Status_SumsTheNodes(bool enabled, int pending, int dead, string? error, WebhookState state)
    {
        ImmutableArray<OutboxSummary> report = [new("other", 9, 9, "other"), new("wh-1", pending, dead, error)];

        var status = Combine(
            new(Connected: true, Sample.Cluster(), null, 0), enabled, new() { ["s1"] = report, ["s2"] = report });

        Assert.Equal((state, pending * 2, dead * 2), (status.State, status.Pending, status.DeadLetters));
    }

    [Fact]
    public void Status_ShowsDeadLetters_AlthoughAPeerDoesNotReport() => Assert.Equal(WebhookState.DeadLetters, Combine(
        new(Connected: true, Sample.Cluster(), null, 0), enabled: true,
        new() { ["s1"] = [new("wh-1", 0, 2, null)] }).State);

    [Fact]
    public void Status_IsUnknown_WithoutAPeerOrTheLocalAgent()
    {
        var alone = Sample.Cluster() with { View = new ViewSnapshot("2.s1", "s1", ["s1"]) };
        AgentState[] states = [new(Connected: true, alone, null, 0), new(Connected: false, Sample.Cluster(), null, 0)];

        Assert.All(states, state => Assert.True(Combine(state, enabled: true, new() { ["s1"] = [] }) is
        {
            State: WebhookState.Unknown,
            Nodes: [{ Reach: OutboxReach.Reported }, { Reach: OutboxReach.Unreachable, Pending: null }],
        }));
        Assert.Equal(WebhookState.Unknown,
            Combine(AgentState.Nothing, enabled: true, new() { [Environment.MachineName] = [] }).State);
    }

    private static WebhookStatus Combine(
        AgentState agent, bool enabled, Dictionary<string, ImmutableArray<OutboxSummary>> reports) =>
        StatusEndpoint.Combine(new SharedWebhook("wh-1", "", "", enabled, null, EventSeverity.Info, "[]", 0, 0).ToRow(),
            StatusEndpoint.NodesOf(agent), reports, agent.Snapshot?.View?.Coordinator, new("wh-1", "", Sample.Noon));

    private static async Task<WebhookStatus?> StatusAsync(ApiApplication api) =>
        (await api.GetAsync($"{Path}/status", ApiJson.Shared.PageWebhookStatus)).Items.SingleOrDefault();
}
