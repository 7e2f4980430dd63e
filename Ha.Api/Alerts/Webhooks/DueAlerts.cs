using Ha.Api.Access.Masking;
using Ha.Api.Alerts.Settings;
using Ha.Api.Alerts.Silences;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Monitoring.Incidents;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Derives from the incidents and the ledger which alerts are due, and which node sends them.</summary>
internal sealed class DueAlerts(
    IncidentFeed feed, DeliveryLedger ledger, AgentClient agent, KnownSecrets secrets, IncidentLinks links,
    SilenceStore silences, TimeProvider clock)
{
    /// <summary>The alerts that a receiver lacks, oldest first; null while the incidents are unknown.</summary>
    public List<IncidentAlert>? For(WebhookRow receiver)
    {
        if (!receiver.Enabled || receiver.Content != WebhookContent.Incidents) return [];
        // A new or wider subscription does not apply to the past.
        var since = UnixTime.FromMicroseconds(new[]
        {
            receiver.CreatedAtMicroseconds, receiver.EnabledAt, receiver.FilterAt, receiver.ContentAt,
            ledger.KeptSince.ToMicroseconds(),
        }.Max());
        var now = clock.GetUtcNow();
        return feed.Current?.Incidents.OrderBy(static incident => incident.StartedAt).SelectMany(incident =>
            IncidentAlert.Due(incident, receiver, id => ledger.Find(receiver.Id, id), since, now,
                SilenceRules.Hold(silences.Known, incident, now))).ToList();
    }

    /// <summary>Renews the ledger entries of open incidents, which may last longer than an entry.</summary>
    public void Renew(WebhookRow receiver)
    {
        var until = clock.GetUtcNow() + LedgerEntry.IncidentLifetime;
        ImmutableArray<LedgerEntry> renewed = [.. (feed.Current?.Incidents ?? [])
            .Where(static incident => !incident.IsClosed)
            .SelectMany(static incident => incident.MergedIds.Add(incident.Id))
            .Select(id => ledger.Find(receiver.Id, id)).OfType<LedgerEntry>()
            .Where(entry => until - entry.KeptUntil > LedgerEntry.MaxAlertAge)
            .Select(entry => entry with { KeptUntil = until })];
        if (!renewed.IsEmpty) ledger.Add(renewed);
    }

    public LedgerEntry? LastSuccess(string receiverId) => ledger.Find(receiverId, LedgerEntry.LastSuccess);

    /// <summary>The node that sends to a receiver; null if that is unknown.</summary>
    public string? SenderOf(WebhookRow receiver, string label) =>
        agent.State is not { Connected: true, Snapshot: { } cluster } ? null
        : receiver.Content == WebhookContent.Events ? SenderElection.Default(cluster)
        : SenderElection.ForIncidents(cluster, label, LastSuccess(receiver.Id)?.Substitute);

    /// <summary>Whether this node sends. If all nodes are failing, all retry, because any may recover first.</summary>
    public bool IsLocalSender(WebhookRow receiver, string label) =>
        agent.State is { Connected: true, Snapshot: { } cluster } && SenderOf(receiver, label) is { } sender
        && (sender == cluster.Node || FailingNodes(label).IsSupersetOf([sender, cluster.Node]));

    public async Task<List<OutgoingMessage>> RenderAsync(
        WebhookRow receiver, List<IncidentAlert> alerts, CancellationToken cancel)
    {
        if (alerts.Count == 0) return [];
        var mask = await secrets.MaskAsync(cancel);
        var cluster = agent.State.Snapshot?.Cluster ?? Environment.MachineName;
        return [.. alerts.Select(alert => alert with { Incident = mask.ForAlert(alert.Incident) }).Select(
            alert => WebhookBody.Of(receiver, alert, cluster, links.UrlOf(alert.Incident.Id), clock.GetUtcNow()))];
    }

    public void NoteDelivered(WebhookRow receiver, string label, IncidentAlert alert)
    {
        var local = agent.State.Snapshot?.Node;
        var isSubstitute = LastSuccess(receiver.Id)?.Substitute == local
            || FailingNodes(label).Any(node => node != local);
        ledger.Add(
            [Success(receiver.Id, isSubstitute ? local : null), .. alert.EntriesFor(receiver, clock.GetUtcNow())]);
    }

    /// <summary>A successful test ends the failing state on all nodes.</summary>
    public void NoteTested(string receiverId) => ledger.Add([Success(receiverId, LastSuccess(receiverId)?.Substitute)]);

    private HashSet<string> FailingNodes(string label) => agent.State.Snapshot is not { } cluster ? []
        : [.. SenderElection.Running(cluster).Where(sender => sender.Failing.Contains(label))
            .Select(static sender => sender.Node)];

    private LedgerEntry Success(string receiverId, string? substitute)
    {
        // It must supersede the last entry, even if that came from a clock that is ahead.
        var (until, last) = (clock.GetUtcNow() + LedgerEntry.MaxAlertAge, LastSuccess(receiverId)?.KeptUntil);
        return new(receiverId, LedgerEntry.LastSuccess, last >= until ? last.Value.AddMilliseconds(1) : until)
        {
            Substitute = substitute,
        };
    }
}
