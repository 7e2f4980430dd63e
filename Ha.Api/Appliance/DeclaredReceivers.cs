using System.Security.Claims;
using Ha.Api.Access.Audit;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Alerts.Webhooks.Services;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Appliance;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Api.Appliance;

/// <summary>The section <c>receivers</c>.</summary>
internal sealed class DeclaredReceivers(WebhookStore store, SharedWebhooks shared, TargetGuard guard)
    : IDeclaredSettings
{
    public IReplicator Replicator => shared;

    public static string MaskedUrl(WebhookFormat? format, string url) =>
        format == WebhookFormat.Mail ? url : AlertService.Of(format)?.Mask(url) ?? SafeValues.Url(url);

    public ApplianceDocument Export(ApplianceDocument document, ClaimsPrincipal caller, bool withSecrets) =>
        document with
        {
            Receivers =
            [
                .. from entry in ByName()
                let row = entry.Value
                let usesSecret = row.Format == WebhookFormat.Signed || AlertService.Of(row.Format) is not null
                select new WebhookSettings
                {
                    Name = entry.Key, Url = row.Url, Format = row.Format, Enabled = row.Enabled,
                    Secret = usesSecret && row.Secret.Length > 0 ? row.Secret : null,
                    Content = row.Content == WebhookDefaults.ContentOf(row.Format, row.KindsOrAll())
                        ? null : row.Content,
                    MinimumSeverity = row.MinimumSeverity, Kinds = row.KindsOrAll(),
                },
            ],
        };

    public void Plan(ApplianceDocument document, SettingsPlan plan)
    {
        if (document.Receivers is not { } receivers) return;

        var (known, count) = (ByName(), receivers.Length);
        foreach (var (name, row) in known.ExceptBy(receivers.Select(static one => one.Name!.Trim()), one => one.Key))
        {
            if (!plan.Review.Prunes($"receivers/{name}")) count++;
            else plan.Add($"receivers/{name}", row, null, NoteOf(row), () => store.Remove(row.Id));
        }

        if (count > WebhookStore.MaxWebhooks)
            plan.Review.Errors.Add(new("/receivers", $"The limit of {WebhookStore.MaxWebhooks} is exceeded."));
        var targets = document.Alerts?.MailServer is null ? guard : guard.Assuming(hasMailServer: true);
        foreach (var (index, receiver) in receivers.Index())
            Put(plan, $"/receivers/{index}", receiver, known.GetValueOrDefault(receiver.Name!.Trim()), targets);
    }

    private static AuditNote NoteOf(WebhookRow row) =>
        new() { Target = AuditTargets.Receiver(AuditReceivers.HostOf(row.Url), row.Id is "" ? null : row.Id) };

    private static WebhookSettings Complete(WebhookSettings given, WebhookRow stored) => given with
    {
        Name = null,
        Url = AlertService.Of(stored.Format) == AlertService.Of(given.Format)
            && (given.Url == SafeValues.Mask || given.Url == MaskedUrl(stored.Format, stored.Url))
                ? stored.Url : AlertService.Of(stored.Format)?.Unmask(given.Url, stored.Url) ?? given.Url,
        Secret = ApplianceReview.Unmasked(given.Secret),
        Content = given.Content ?? (stored.ChosenContent is null ? null
            : WebhookDefaults.ContentOf(given.Format ?? WebhookFormat.Signed, given.Kinds ?? [])),
    };

    private void Put(SettingsPlan plan, string at, WebhookSettings given, WebhookRow? stored, TargetGuard targets)
    {
        var settings = stored is null ? given : Complete(given, stored);
        var next = store.Preview(stored, settings);
        var note = NoteOf(next);
        AuditReceivers.Compare(note, stored, next);
        if (note.Changes.Count == 0) return;

        plan.Review.Reject(at, string.IsNullOrWhiteSpace(given.Name) ? [new("/name", "Must not be blank.")]
            : settings.Url.Contains(SafeValues.Mask, StringComparison.Ordinal) ? [ApplianceReview.NothingStored("/url")]
            : settings.Secret == SafeValues.Mask ? [ApplianceReview.NothingStored("/secret")]
            : WebhookValidation.Check(settings, stored, targets));
        plan.Add($"receivers/{given.Name}", stored, next, note, () => _ = stored is null
            ? store.Create(settings, isByName: true) : store.Replace(stored.Id, _ => settings));
    }

    // A receiver without a name of its own goes by its id.
    private SortedDictionary<string, WebhookRow> ByName()
    {
        SortedDictionary<string, WebhookRow> named = new(StringComparer.Ordinal);
        foreach (var row in store.All()) named[row.Name is { } name && !named.ContainsKey(name) ? name : row.Id] = row;
        return named;
    }
}
