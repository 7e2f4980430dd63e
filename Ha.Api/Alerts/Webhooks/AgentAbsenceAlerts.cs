using Ha.Api.Alerts.Settings;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// Alerts that the local agent does not run. Incidents and the election of their sender come from the agents, so a
/// cluster without one would be silent.
/// </summary>
internal sealed class AgentAbsenceAlerts(AgentClient agent, IncidentSender incidents, DeliveryAttempts attempts,
    IncidentLinks links, WebhookOptions options, TimeProvider clock) : BackgroundService
{
    private const int PollsPerLimit = 4;

    // The receivers that have the opening of an absence, and not yet its end.
    private readonly Dictionary<string, Incident> opened = [];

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
            foreach (var receiver in incidents.Receivers ?? [])
            {
                if (receiver is { Enabled: true, Content: WebhookContent.Incidents })
                    await UpdateAsync(receiver, absence, stoppingToken);
            }
        }
    }

    private async Task UpdateAsync(WebhookRow receiver, Incident? absence, CancellationToken cancel)
    {
        var known = opened.GetValueOrDefault(receiver.Id);
        if (ReferenceEquals(known, absence)) return;
        var alert = known is null ? new IncidentAlert(AlertStage.Opened, absence!, absence!.Id)
            : new(AlertStage.Resolved, known with { EndedAt = clock.GetUtcNow(), IsClosed = true }, known.Id);
        var message = WebhookBody.Of(receiver, alert, agent.State.Snapshot?.Cluster ?? Environment.MachineName,
            links.UrlOf(""), clock.GetUtcNow());
        if (!(await attempts.SendAsync(receiver, message.Id, message.Body, cancel)).IsSuccess) return;
        if (known is null) opened[receiver.Id] = alert.Incident;
        else opened.Remove(receiver.Id);
    }

    private Incident Describe(TimeSpan absent)
    {
        var (node, began) = (agent.State.Snapshot?.Node ?? Environment.MachineName, clock.GetUtcNow() - absent);
        return new()
        {
            Id = $"{node}-agent-{began.ToUnixTimeSeconds()}", Kind = IncidentKind.Failure, StartedAt = began,
            Severity = EventSeverity.Critical, AlertSeverity = EventSeverity.Critical, Nodes = [node],
            Title = HostMessages.HostWithoutAgent(node).Text, Effect = HostMessages.HostWithoutAgentEffect().Text,
            Remedy = HostMessages.HostStartAgent(node).Text,
        };
    }
}
