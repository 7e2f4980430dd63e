using Ha.Api.Alerts.Settings;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// Alerts that the local agent does not run. Incidents and the election of their sender come from the agents, so a
/// cluster without one would be silent. No agent has this incident, so <see cref="FiringSet"/> resolves its entry in
/// the ledger when the agent returns.
/// </summary>
internal sealed class AgentAbsenceAlerts(AgentClient agent, IncidentSender incidents, DeliveryAttempts attempts,
    DeliveryLedger ledger, IncidentLinks links, WebhookOptions options, TimeProvider clock) : BackgroundService
{
    private const int PollsPerLimit = 4;

    private string Node => agent.State.Snapshot?.Node ?? Environment.MachineName;

    private string IdPrefix => $"{Node}-agent-";

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var (limit, seenAt) = (TimeSpan.FromSeconds(options.AgentAbsenceSeconds), clock.GetTimestamp());
        Incident? absence = null;
        while (true)
        {
            await Task.Delay(limit / PollsPerLimit, clock, stoppingToken);
            // An agent that an operator stops has reported that itself. A copy of a node has nothing to report.
            if (agent.State.Connected || agent.State.Snapshot?.Nodes.Any(static node =>
                node is { IsLocal: true, State: NodeState.Leaving or NodeState.Left } or { IsRejected: true }) == true)
                (absence, seenAt) = (null, clock.GetTimestamp());
            else if (clock.GetElapsedTime(seenAt) is var absent && absent >= limit) absence ??= Describe(absent);
            if (absence is null) continue;
            foreach (var receiver in incidents.Receivers ?? [])
            {
                if (receiver is { Enabled: true, Content: WebhookContent.Incidents } && !HasAlert(receiver, absence))
                    await SendAsync(receiver, new(AlertStage.Opened, absence, absence.Id), stoppingToken);
            }
        }
    }

    // The alert may be from before a reboot.
    private bool HasAlert(WebhookRow receiver, Incident absence) => ledger.Of(receiver.Id).Exists(entry =>
        entry.Subject == absence.Id
        || (!entry.IsResolved && entry.Subject.StartsWith(IdPrefix, StringComparison.Ordinal)));

    private async Task SendAsync(WebhookRow receiver, IncidentAlert alert, CancellationToken cancel)
    {
        var message = WebhookBody.Of(receiver, new([alert]), agent.State.Snapshot?.Cluster ?? Environment.MachineName,
            _ => links.UrlOf(""), clock.GetUtcNow());
        if ((await attempts.SendAsync(receiver, message.Id, message.Body, cancel)).IsSuccess)
            ledger.Add([.. alert.EntriesFor(receiver, Node, clock.GetUtcNow())]);
    }

    private Incident Describe(TimeSpan absent)
    {
        var (node, began) = (Node, clock.GetUtcNow() - absent);
        return new()
        {
            Id = $"{IdPrefix}{began.ToUnixTimeSeconds()}", Subject = $"node/{node}", Kind = IncidentKind.Failure,
            StartedAt = began, Severity = EventSeverity.Critical, AlertSeverity = EventSeverity.Critical,
            Nodes = [node], Title = HostMessages.HostWithoutAgent(node).Text,
            Effect = HostMessages.HostWithoutAgentEffect().Text, Remedy = HostMessages.HostStartAgent(node).Text,
        };
    }
}
