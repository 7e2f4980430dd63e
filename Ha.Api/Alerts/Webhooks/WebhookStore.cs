using Ha.Api.Alerts.Webhooks.Services;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Stores and announces the changes of webhooks. Callers validate the settings.</summary>
internal sealed class WebhookStore(
    SqliteFile<WebhooksContext> file, WebhookSender sender, SharedWebhooks shared, TimeProvider clock)
{
    public const string IdPrefix = "wh-";
    public const int MaxWebhooks = 50;

    private long Now => clock.GetUtcNow().ToMicroseconds();

    /// <summary>Oldest first.</summary>
    public List<WebhookRow> All() => file.Use(static outbox =>
        outbox.Webhooks.AsNoTracking().OrderBy(row => row.CreatedAtMicroseconds).ThenBy(row => row.Id).ToList());

    /// <summary>Of several webhooks with one name, the oldest is found.</summary>
    public WebhookRow? Find(string idOrName) =>
        All().Where(row => row.Id == idOrName || row.Name == idOrName).MaxBy(row => row.Id == idOrName);

    /// <summary>What a webhook would be with these settings. Nothing is stored.</summary>
    public WebhookRow Preview(WebhookRow? stored, WebhookSettings settings)
    {
        if (stored is null) return NewRow("", settings);

        var copy = SharedWebhook.Of(stored).ToRow();
        WebhookRecord.Of(stored).CopyTo(copy);
        return Edit(copy, settings);
    }

    /// <summary>Null if the limit is reached.</summary>
    /// <param name="isByName">Whether the name identifies it.</param>
    public WebhookRow? Create(WebhookSettings settings, bool isByName) => Change(outbox =>
    {
        var ids = outbox.Webhooks.Select(row => row.Id).ToList();
        if (ids.Count >= MaxWebhooks) return null;

        var id = !isByName ? $"{IdPrefix}{Guid.NewGuid():N}" : NamedIds.Of(
            IdPrefix, $"{settings.Format} {settings.Name}", 32, ids.Concat(outbox.Removed.Select(row => row.Id)));
        return outbox.Webhooks.Add(NewRow(id, settings)).Entity;
    });

    /// <summary>Null if the webhook does not exist, or if <paramref name="settingsFor"/> returns null.</summary>
    public WebhookRow? Replace(string id, Func<WebhookRow, WebhookSettings?> settingsFor) => Change(outbox =>
        outbox.Webhooks.Find(id) is { } row && settingsFor(row) is { } settings ? Edit(row, settings) : null);

    public bool Remove(string id) => Change(outbox =>
    {
        if (outbox.Webhooks.Find(id) is not { } webhook) return null;

        outbox.Deliveries.Where(row => row.WebhookId == id).ExecuteDelete();
        outbox.Removed.Add(new RemovedWebhook { Id = id, AtMicroseconds = Now });
        return outbox.Webhooks.Remove(webhook).Entity;
    }) is not null;

    private WebhookRow? Change(Func<WebhooksContext, WebhookRow?> change)
    {
        var changed = file.Use(outbox =>
        {
            using var transaction = outbox.Database.BeginTransaction(); // no merge between reading and writing
            var row = change(outbox);
            outbox.SaveChanges();
            transaction.Commit();
            return row;
        });
        if (changed is null) return null;

        sender.Restart(changed.Id);
        shared.Announce();
        return changed;
    }

    private WebhookRow NewRow(string id, WebhookSettings settings)
    {
        var now = Now;
        var secret = settings.Secret ?? (AlertService.Of(settings.Format) is null ? WebhookRequest.NewSecret() : "");
        var row = new SharedWebhook(id, settings.Url, secret, settings.Enabled ?? true, DisabledReason: null,
            settings.MinimumSeverity ?? EventSeverity.Info, WebhookRow.KindsText(settings.Kinds ?? []), now, now)
        {
            Format = settings.Format,
        }.ToRow();
        WebhookRecord.Rename(row, now, settings.Name);
        WebhookRecord.SetContent(row, now, settings.Content);
        return row;
    }

    private WebhookRow Edit(WebhookRow row, WebhookSettings settings)
    {
        var now = Now;
        WebhookRecord.Rename(row, now, settings.Name);
        WebhookRecord.SetContent(row, now, settings.Content);
        WebhookRecord.Edit(row, now, own => own with
        {
            Url = settings.Url, Secret = settings.Secret ?? own.Secret, Enabled = settings.Enabled ?? true,
            DisabledReason = null, Format = settings.Format == WebhookFormat.Signed ? null : settings.Format,
            MinimumSeverity = settings.MinimumSeverity ?? EventSeverity.Info,
            Kinds = WebhookRow.KindsText(settings.Kinds ?? []),
        });
        return row;
    }
}
