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
    private const string Placeholder = "wh-request";

    // An older node replies only to a list that differs from its own, and its own never has a removed webhook.
    protected override PeerMessage LegacyRequest { get; } = PeerTopics.LegacyWebhooks.Message(Serialize(new(
        [new(Placeholder, "", "", false, null, EventSeverity.Info, "[]", 0, 0)], new() { [Placeholder] = 0 },
        Asks: true)));

    protected override Replica<WebhookRecord> Read() => file.Use(static known => new Replica<WebhookRecord>(
        [.. known.Webhooks.AsNoTracking().AsEnumerable().Select(WebhookRecord.Of)],
        [.. known.Removed.Select(static row => row.Id)]));

    protected override bool Merge(Replica<WebhookRecord> theirs) =>
        Merge(theirs, static (own, other) => own.Merge(other));

    protected override string? MergeLegacy(string list)
    {
        if (JsonSerializer.Deserialize(list, ApiJson.Shared.LegacyWebhooks)
            is not { Webhooks.IsDefault: false, Removed: not null } theirs) return null;
        var received = new Replica<WebhookRecord>(
            [.. theirs.Webhooks.Select(WebhookRecord.Of)], [.. theirs.Removed.Keys.Where(id => id != Placeholder)]);
        if (Merge(received, static (own, other) => own.MergeLegacy(other.Settings))) Announce();
        // An older node rejects a list with a format that it does not know. It never deletes what a list omits.
        var kept = Read().Records.Select(static record => record.Settings)
            .Where(static own => AlertService.Of(own.Format) is null).ToList();
        var corrections = new LegacyWebhooks(
            [.. kept.Where(own => theirs.Webhooks.FirstOrDefault(other => other.Id == own.Id)?.Differs(own) ?? true)],
            theirs.Webhooks.ExceptBy(kept.Select(static own => own.Id), static other => other.Id)
                .ToDictionary(static other => other.Id, _ => Clock.GetUtcNow().ToMicroseconds()));
        return corrections is { Webhooks.IsEmpty: true, Removed.Count: 0 } ? null : Serialize(corrections);
    }

    protected override void HeldUp(string reason) => log.WebhooksHeldUp(reason);

    private static string Serialize(LegacyWebhooks list) =>
        JsonSerializer.Serialize(list, ApiJson.Shared.LegacyWebhooks);

    private bool Merge(Replica<WebhookRecord> theirs, Func<WebhookRecord, WebhookRecord, WebhookRecord> merge)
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
                (isNew ? record : merge(WebhookRecord.Of(row), record)).CopyTo(row);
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

/// <summary>The webhooks as the release db4ea691 sends them. That release rejects unknown fields.</summary>
/// <param name="Removed">When each deleted webhook was deleted, by id; microseconds since 1970.</param>
/// <param name="Asks">Whether a receiver with a different list replies with it.</param>
internal sealed record LegacyWebhooks(
    ImmutableArray<SharedWebhook> Webhooks, Dictionary<string, long> Removed, bool Asks = false);

/// <summary>A replicated webhook. It includes the secret because any node may have to sign.</summary>
internal sealed record SharedWebhook(string Id, string Url, string Secret, bool Enabled, string? DisabledReason,
    EventSeverity MinimumSeverity, string Kinds, long CreatedAt, long ChangedAt)
{
    /// <summary>Omitted for the signed format, so that older nodes can read the list.</summary>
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
