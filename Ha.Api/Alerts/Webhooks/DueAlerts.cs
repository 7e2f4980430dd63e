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
    /// <summary>The messages that a receiver lacks, oldest first; null while the incidents are unknown.</summary>
    public List<AlertGroup>? For(WebhookRow receiver)
    {
        if (!receiver.Enabled || receiver.Content != WebhookContent.Incidents) return [];
        if (feed.Current is not { } current || agent.State.Snapshot is not { } cluster) return null;
        // A new or wider subscription does not apply to the past.
        var since = UnixTime.FromMicroseconds(new[]
        {
            receiver.CreatedAtMicroseconds, receiver.EnabledAt, receiver.FilterAt, receiver.ContentAt,
            ledger.KeptSince.ToMicroseconds(),
        }.Max());
        return new FiringSet(receiver, current.Incidents, since, clock.GetUtcNow())
        {
            Silences = [.. silences.Known],
            AbsentNodes = [.. cluster.Nodes.Select(static node => node.Name).Except(cluster.View?.Members ?? [])],
        }.Due(ledger.Of(receiver.Id));
    }

    /// <summary>Renews the ledger entries of open incidents, which may last longer than an entry.</summary>
    public void Renew(WebhookRow receiver)
    {
        var until = clock.GetUtcNow() + LedgerEntry.IncidentLifetime;
        var open = (feed.Current?.Incidents ?? []).Where(static incident => !incident.IsClosed)
            .SelectMany(FiringSet.IdsOf).ToHashSet();
        if (open.Count == 0) return;
        ImmutableArray<LedgerEntry> renewed = [.. ledger.Of(receiver.Id)
            .Where(entry => until - entry.KeptUntil > LedgerEntry.MaxAlertAge && open.Contains(entry.IncidentId()))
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
        WebhookRow receiver, List<AlertGroup> groups, CancellationToken cancel)
    {
        if (groups.Count == 0) return [];
        var mask = await secrets.MaskAsync(cancel);
        var cluster = agent.State.Snapshot?.Cluster ?? Environment.MachineName;
        return groups.ConvertAll(group => WebhookBody.Of(receiver, group with
        {
            Alerts = [.. group.Alerts.Select(alert => alert with { Incident = mask.ForAlert(alert.Incident) })],
            StillFiring = [.. group.StillFiring.Select(mask.ForAlert)],
        }, cluster, links.UrlOf, clock.GetUtcNow()));
    }

    public void NoteDelivered(WebhookRow receiver, string label, AlertGroup group)
    {
        var local = agent.State.Snapshot?.Node ?? Environment.MachineName;
        var isSubstitute = LastSuccess(receiver.Id)?.Substitute == local
            || FailingNodes(label).Any(node => node != local);
        ledger.Add([Success(receiver.Id, isSubstitute ? local : null),
            .. group.Alerts.SelectMany(alert => alert.EntriesFor(receiver, local, clock.GetUtcNow()))]);
        ledger.NoteResult(receiver);
    }

    /// <summary>A successful test ends the failing state on all nodes.</summary>
    public void NoteTested(WebhookRow receiver, string? error)
    {
        if (error is null) ledger.Add([Success(receiver.Id, LastSuccess(receiver.Id)?.Substitute)]);
        ledger.NoteResult(receiver, error);
    }

    private HashSet<string> FailingNodes(string label) => agent.State.Snapshot is not { } cluster ? []
        : [.. SenderElection.Running(cluster).Where(sender => sender.Failing.Contains(label))
            .Select(static sender => sender.Node)];

    private LedgerEntry Success(string receiverId, string? substitute) =>
        ledger.Successor(receiverId, LedgerEntry.LastSuccess, LedgerEntry.MaxAlertAge) with { Substitute = substitute };
}
