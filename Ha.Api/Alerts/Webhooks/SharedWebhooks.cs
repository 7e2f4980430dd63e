using Ha.Api.Alerts.Webhooks.Services;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Webhooks belong to the cluster: each node stores all of them, so that any node can send.</summary>
internal sealed class SharedWebhooks(
    SqliteFile<WebhooksContext> file, AgentClient agent, OutboxSignal outbox, TimeProvider clock,
    ILogger<SharedWebhooks> log) : RecordReplicator<WebhookRecord>(agent, PeerTopics.WebhookRecords, clock)
{
    protected override Replica<WebhookRecord> Read() => file.Use(static known => new Replica<WebhookRecord>(
        [.. known.Webhooks.AsNoTracking().AsEnumerable().Select(WebhookRecord.Of)],
        [.. known.Removed.Select(static row => row.Id)]));

    protected override void HeldUp(string reason) => log.WebhooksHeldUp(reason);

    protected override bool Merge(Replica<WebhookRecord> theirs)
    {
        var changed = file.Use(known =>
        {
            // A local edit must not come between reading a row and writing it.
            using var transaction = known.Database.BeginTransaction();
            var removed = known.Removed.Select(static row => row.Id).ToHashSet();
            Remove(known, removed, theirs.Removed);
            var rows = known.Webhooks.ToDictionary(static row => row.Id);
            foreach (var record in theirs.Records.Where(record => !removed.Contains(record.Settings.Id)))
            {
                var isNew = !rows.TryGetValue(record.Settings.Id, out var row);
                row ??= rows[record.Settings.Id] = known.Webhooks.Add(record.Settings.ToRow()).Entity;
                (isNew ? record : WebhookRecord.Of(row).Merge(record)).CopyTo(row);
            }

            Remove(known, removed,
                FindDuplicates(rows.Values.Where(row => !removed.Contains(row.Id))).Select(row => row.Id));
            foreach (var row in rows.Values.Where(row => removed.Contains(row.Id)))
            {
                known.Deliveries.Where(message => message.WebhookId == row.Id).ExecuteDelete();
                known.Webhooks.Remove(row);
            }

            var written = known.SaveChanges();
            transaction.Commit();
            return written > 0;
        });
        if (changed) outbox.Raise();
        return changed;
    }

    private void Remove(WebhooksContext known, HashSet<string> removed, IEnumerable<string> ids)
    {
        var now = Clock.GetUtcNow().ToMicroseconds();
        foreach (var id in ids.Where(removed.Add)) known.Removed.Add(new() { Id = id, AtMicroseconds = now });
    }

    // Older releases had per-node lists, with the same receiver on each node. Such copies become one webhook.
    private static List<WebhookRow> FindDuplicates(IEnumerable<WebhookRow> rows) =>
    [
        .. rows
            .Where(row => row.ChangedAtMicroseconds == 0)
            .GroupBy(row => (row.Url, row.Kinds, row.MinimumSeverity, row.Enabled))
            .SelectMany(same => same.OrderBy(row => row.CreatedAtMicroseconds)
                .ThenBy(row => row.Id, StringComparer.Ordinal).Skip(1)),
    ];
}

/// <summary>A replicated webhook. It includes the secret because any node may have to sign.</summary>
internal sealed record SharedWebhook(string Id, string Url, string Secret, bool Enabled, string? DisabledReason,
    EventSeverity MinimumSeverity, string Kinds, long CreatedAt, long ChangedAt)
{
    /// <summary>Null for the signed format.</summary>
    public WebhookFormat? Format { get; init; }

    public static SharedWebhook Of(WebhookRow row) => new(row.Id, row.Url, row.Secret, row.Enabled, row.DisabledReason,
        row.MinimumSeverity, row.Kinds, row.CreatedAtMicroseconds, row.ChangedAtMicroseconds)
    {
        Format = row.Format == WebhookFormat.Signed ? null : row.Format,
    };

    public bool Differs(SharedWebhook other) => this != other with { ChangedAt = ChangedAt };

    public WebhookRow ToRow()
    {
        var row = AlertService.Of(Format) is null
            ? new WebhookRow
            {
                Id = Id, Url = Url, Secret = Secret, Enabled = Enabled, MinimumSeverity = MinimumSeverity,
                Kinds = Kinds, CreatedAtMicroseconds = CreatedAt,
            }
            : new ServiceWebhookRow
            {
                Id = Id, Url = Url, Secret = Secret, Enabled = Enabled, MinimumSeverity = MinimumSeverity,
                Kinds = Kinds, CreatedAtMicroseconds = CreatedAt,
            };
        CopyTo(row);
        return row;
    }

    public void CopyTo(WebhookRow row)
    {
        (row.Url, row.Secret, row.Enabled, row.DisabledReason) = (Url, Secret, Enabled, DisabledReason);
        (row.MinimumSeverity, row.Kinds, row.ChangedAtMicroseconds) = (MinimumSeverity, Kinds, ChangedAt);
        (row.Format, row.CreatedAtMicroseconds) = (Format ?? WebhookFormat.Signed, CreatedAt);
    }
}
