using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Ha.Api.Alerts.Webhooks;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>Two API hosts over joined fake agents, and a receiver. The test does what the agents would do.</summary>
internal sealed class AlertPair(ApiApplication s1, ApiApplication s2, ServiceMock mock) : IAsyncDisposable
{
    public const string Route = "/api/v1/webhooks";

    private static readonly string[] Settings =
    [
        "--Webhooks:AllowLoopback=true", "--Webhooks:FirstRetryMs=20", "--Webhooks:LongestRetrySeconds=1",
        "--Webhooks:SyncWaitMs=0", "--Webhooks:GroupWaitMs=0",
    ];

    public ApiApplication S1 => s1;

    public ApiApplication S2 => s2;

    public ServiceMock Mock => mock;

    /// <summary>The ids of the messages that arrived, in order.</summary>
    public string[] Ids => [.. mock.Received.Select(request => request.Headers["webhook-id"])];

    public JsonNode[] Bodies => [.. mock.Received.Select(request => JsonNode.Parse(request.Body)!)];

    public static async Task<AlertPair> StartAsync(params string[] settingsOfS1)
    {
        var s1 = ApiApplication.StartAsync([.. Settings, .. settingsOfS1]);
        var s2 = ApiApplication.StartAsync(Settings, before: api => api.Agent.Show(Sample.Cluster(node: "s2")));
        var pair = new AlertPair(await s1, await s2, await ServiceMock.StartAsync());
        pair.Join();
        return pair;
    }

    public static Incident Incident(string id, EventSeverity severity = EventSeverity.Error) => new()
    {
        Id = id, Kind = IncidentKind.Failure, Severity = severity, AlertSeverity = severity,
        StartedAt = DateTimeOffset.UtcNow, Title = "s1 is down", Effect = "no service for 429 ms",
        Remedy = "Check the power of s1.", Nodes = ["s1"], Addresses = ["192.168.1.100"],
        Outages = [new(Sample.Group, Sample.Noon, Sample.Noon.AddMilliseconds(429))],
    };

    public static Incident Closed(Incident incident) =>
        incident with { EndedAt = DateTimeOffset.UtcNow, IsClosed = true };

    public static AlertSender Running(string node) => new(node, 1, []) { IsRunning = true };

    public static AlertSender? ReportOf(ApiApplication api) => api.Parts.GetRequiredService<SenderReporter>().Report();

    public static Task KnowsAsync(ApiApplication api, string receiver, string subject, bool isResolved = false) =>
        Until.TrueAsync(() => api.Parts.GetRequiredService<DeliveryLedger>().Find(receiver, subject) is { } entry
            && entry.IsResolved == isResolved, $"the ledger has {subject}");

    public void Join()
    {
        s1.Agent.Peers.Add(s2.Agent);
        s2.Agent.Peers.Add(s1.Agent);
    }

    /// <summary>Creates a receiver on s2 and waits until s1 has it.</summary>
    public async Task<string> AddAsync(WebhookSettings settings)
    {
        using var created = await s2.Client.PostAsJsonAsync(Route, settings, ApiJson.Shared.WebhookSettings);
        Assert.True(created.IsSuccessStatusCode, await created.Content.ReadAsStringAsync());
        var id = (await created.Content.ReadFromJsonAsync(ApiJson.Shared.Webhook))!.Id;
        await Until.TrueAsync(async () =>
            (await s1.GetAsync(Route, ApiJson.Shared.PageWebhook)).Items.Any(one => one.Id == id), "s1 has it");
        return id;
    }

    public Task<string> AddAsync(WebhookFormat format, WebhookContent? content = null) =>
        AddAsync(new WebhookSettings { Url = $"{mock.Origin}/hook", Format = format, Content = content });

    public void ShowIncidents(params ImmutableArray<Incident> incidents) =>
        s1.Agent.Incidents = s2.Agent.Incidents = incidents;

    public void ShowSenders(params ImmutableArray<AlertSender> senders)
    {
        s1.Agent.Show(Sample.Cluster(2) with { AlertSenders = senders });
        s2.Agent.Show(Sample.Cluster(2, node: "s2") with { AlertSenders = senders });
    }

    /// <summary>Puts the current reports of both hosts into both snapshots.</summary>
    public void RelayReports() => ShowSenders(
        [.. new[] { s1, s2 }.Select(ReportOf).OfType<AlertSender>().Select(one => one with { IsRunning = true })]);

    public Task ReceivesAsync(int count) => Until.TrueAsync(() => mock.Received.Length >= count, $"{count} messages");

    public async ValueTask DisposeAsync()
    {
        await s1.DisposeAsync();
        await s2.DisposeAsync();
        await mock.DisposeAsync();
    }
}
