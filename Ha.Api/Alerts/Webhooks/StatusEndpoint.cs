using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Combines the outboxes of all nodes into one status for each webhook.</summary>
internal static class StatusEndpoint
{
    public static void MapStatus(this RouteGroupBuilder webhooks) =>
        webhooks.MapGet("/status", ListAsync).WithName("listWebhookStatus")
            .WithSummary("Get the delivery status of all webhooks")
            .WithDescription(
                "Sums the outboxes of all nodes, and waits up to 2 s for their replies. A node that does not report " +
                "is listed without counts, and the state is then never 'ok'.");

    /// <param name="nodes">The nodes, without counts.</param>
    /// <param name="reports">The summaries of the nodes that reported.</param>
    /// <param name="sender">The node that is elected to send; null if that is unknown.</param>
    /// <param name="result">The last delivery or failed test; null if there was none.</param>
    internal static WebhookStatus Combine(WebhookRow webhook, IEnumerable<WebhookNodeStatus> nodes,
        Dictionary<string, ImmutableArray<OutboxSummary>> reports, string? sender, LedgerEntry? result)
    {
        ImmutableArray<WebhookNodeStatus> counted = [.. nodes.Select(node =>
        {
            node = node with { IsSender = node.Node == sender };
            if (!reports.TryGetValue(node.Node, out var report)) return node;
            var own = report.FirstOrDefault(summary => summary.Id == webhook.Id) ?? new(webhook.Id, 0, 0, null);
            return node with
            {
                Reach = OutboxReach.Reported, Pending = own.Pending, DeadLetters = own.DeadLetters, Error = own.Error,
            };
        })];
        var pending = counted.Sum(static node => node.Pending ?? 0);
        var deadLetters = counted.Sum(static node => node.DeadLetters ?? 0);
        var isComplete = counted.All(static node => node.Reach == OutboxReach.Reported)
            && counted.Any(static node => node.IsSender);
        return new()
        {
            Id = webhook.Id,
            State = !webhook.Enabled ? WebhookState.Disabled
                : result?.Error is not null || counted.Any(static node => node.Error is not null) ? WebhookState.Failing
                : deadLetters > 0 ? WebhookState.DeadLetters
                : !isComplete ? WebhookState.Unknown
                : pending > 0 ? WebhookState.Pending
                : result is null ? WebhookState.Untested : WebhookState.Ok,
            TestError = result?.Error,
            Pending = pending,
            DeadLetters = deadLetters,
            Nodes = counted,
        };
    }

    /// <summary>The nodes as they appear if they do not report. Linux-HA Heartbeat nodes have no outbox.</summary>
    internal static List<WebhookNodeStatus> NodesOf(AgentState agent)
    {
        var view = agent.Connected ? agent.Snapshot?.View : null;
        var names = agent.Snapshot?.Nodes.Where(
            static node => node.Product is not (NodeProduct.Heartbeat or NodeProduct.Keepalived))
            .Select(static node => node.Name) ?? [];
        return [.. names.Union([LocalName(agent)]).Select(name => new WebhookNodeStatus
        {
            Node = name,
            Reach = view is not null && view.Members.Contains(name) ? OutboxReach.NoResponse : OutboxReach.Unreachable,
            IsCoordinator = name == view?.Coordinator,
        })];
    }

    private static async Task<Ok<Page<WebhookStatus>>> ListAsync(
        SqliteFile<WebhooksContext> file, AgentClient agent, PeerOutboxes peers, DueAlerts alerts,
        DeliveryLedger ledger, CancellationToken cancel)
    {
        var webhooks = file.Use(static outbox =>
            outbox.Webhooks.AsNoTracking().OrderBy(static row => row.CreatedAtMicroseconds).ToList());
        if (webhooks.Count == 0) return TypedResults.Ok(new Page<WebhookStatus>([], null));
        var state = agent.State;
        var (local, nodes) = (LocalName(state), NodesOf(state));
        var reports = await peers.CollectAsync([.. nodes
            .Where(node => node.Reach == OutboxReach.NoResponse && node.Node != local)
            .Select(static node => node.Node)], cancel);
        reports[local] = file.Use(OutboxSummary.Read);
        return TypedResults.Ok(new Page<WebhookStatus>([.. webhooks.Select(webhook => Combine(webhook, nodes, reports,
            alerts.SenderOf(webhook, SenderElection.LabelOf(webhook, webhooks)), ledger.ResultOf(webhook)))], null));
    }

    private static string LocalName(AgentState agent) => agent.Snapshot?.Node ?? Environment.MachineName;
}
