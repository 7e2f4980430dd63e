using Ha.Api.Alerts.Webhooks.Services;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// A webhook as the nodes replicate it. Name, content, address, key, enabled state and filter merge separately, so an
/// edit of one never restores an old value of another. Stamps come from <see cref="ChangeStamp"/>.
/// </summary>
/// <param name="TargetAt">Stamp of address and format.</param>
/// <param name="SecretAt">Stamp of the signing key.</param>
/// <param name="EnabledAt">Stamp of the enabled state.</param>
/// <param name="FilterAt">Stamp of severity and kinds.</param>
/// <param name="Replaced"><see cref="Fingerprints"/> of earlier addresses and keys.</param>
internal sealed record WebhookRecord(SharedWebhook Settings, long TargetAt, long SecretAt, long EnabledAt,
    long FilterAt, ImmutableArray<string> Replaced) : IReplicated
{
    public string? Name { get; init; }

    /// <summary>Stamp of the name.</summary>
    public long NameAt { get; init; }

    /// <summary>The explicit choice of content.</summary>
    public WebhookContent? Content { get; init; }

    /// <summary>Stamp of the content.</summary>
    public long ContentAt { get; init; }

    string IReplicated.Id => Settings.Id;

    public static WebhookRecord Of(WebhookRow row) => new(SharedWebhook.Of(row), row.TargetAt, row.SecretAt,
        row.EnabledAt, row.FilterAt, [.. row.Replaced.Split(' ', StringSplitOptions.RemoveEmptyEntries)])
    {
        Name = row.Name, NameAt = row.NameAt, Content = row.ChosenContent, ContentAt = row.ContentAt,
    };

    /// <summary>Applies a local change to a row and stamps the settings that it alters.</summary>
    public static void Edit(WebhookRow row, long now, Func<SharedWebhook, SharedWebhook> change)
    {
        var own = Of(row);
        own.With(change(own.Settings) with { ChangedAt = ChangeStamp.After(own.Settings.ChangedAt, now) }).CopyTo(row);
    }

    /// <summary>Sets and stamps the name of a row. Null keeps the name, and a blank name removes it.</summary>
    public static void Rename(WebhookRow row, long now, string? name)
    {
        var next = string.IsNullOrWhiteSpace(name) ? null : name.Trim();
        if (name is not null && next != row.Name) (row.Name, row.NameAt) = (next, ChangeStamp.After(row.NameAt, now));
    }

    /// <summary>Sets and stamps the content of a row. Null keeps it.</summary>
    public static void SetContent(WebhookRow row, long now, WebhookContent? content)
    {
        if (content is not null && content != row.ChosenContent)
            (row.ChosenContent, row.ContentAt) = (content, ChangeStamp.After(row.ContentAt, now));
    }

    public void CopyTo(WebhookRow row)
    {
        Settings.CopyTo(row);
        (row.TargetAt, row.SecretAt, row.EnabledAt, row.FilterAt) = (TargetAt, SecretAt, EnabledAt, FilterAt);
        (row.Name, row.NameAt, row.ChosenContent, row.ContentAt) = (Name, NameAt, Content, ContentAt);
        row.Replaced = string.Join(' ', Replaced);
    }

    public WebhookRecord Merge(WebhookRecord other)
    {
        // A stamp alone does not decide: a new format, or a migration, also stamps a replaced address or key.
        var target = Replacing(other, static settings => settings.Url)
            ?? Later(other, static record => (record.TargetAt, Target(record.Settings)));
        var secret = Replacing(other, static settings => settings.Secret)
            ?? Later(other, static record => (record.SecretAt, record.Settings.Secret));
        // An access token that was entered for one server must not follow a concurrent move to another.
        if (target.Settings.Format is WebhookFormat.Ntfy or WebhookFormat.Pagerduty
            && TokenUrl.Parse(secret.Settings.Url)?.Prefix != TokenUrl.Parse(target.Settings.Url)?.Prefix)
            secret = target;
        var enabled = Later(other, static record => (record.EnabledAt, Enabled(record.Settings)));
        var filter = Later(other, static record => (record.FilterAt, Filter(record.Settings)));
        var name = Later(other, static record => (record.NameAt, record.Name ?? ""));
        var content = Later(other, static record => (record.ContentAt, $"{record.Content}"));
        return new(Settings with
        {
            Url = target.Settings.Url, Format = target.Settings.Format, Secret = secret.Settings.Secret,
            Enabled = enabled.Settings.Enabled, DisabledReason = enabled.Settings.DisabledReason,
            MinimumSeverity = filter.Settings.MinimumSeverity, Kinds = filter.Settings.Kinds,
            CreatedAt = Math.Min(Settings.CreatedAt, other.Settings.CreatedAt),
            ChangedAt = Math.Max(Settings.ChangedAt, other.Settings.ChangedAt),
        }, target.TargetAt, secret.SecretAt, enabled.EnabledAt, filter.FilterAt,
            Fingerprints.Union(Replaced, other.Replaced))
        {
            Name = name.Name, NameAt = name.NameAt, Content = content.Content, ContentAt = content.ContentAt,
        };
    }

    // The record that has replaced the value of the other one; null if neither or both have.
    private WebhookRecord? Replacing(WebhookRecord other, Func<SharedWebhook, string> value)
    {
        var (own, theirs) = (Fingerprints.Of(value(Settings)), Fingerprints.Of(value(other.Settings)));
        var replacesTheirs = Replaced.Contains(theirs) && !other.Replaced.Contains(theirs);
        var replacesOwn = other.Replaced.Contains(own) && !Replaced.Contains(own);
        return own == theirs || replacesTheirs == replacesOwn ? null : replacesTheirs ? this : other;
    }

    private WebhookRecord With(SharedWebhook next) => new(next,
        Target(next) == Target(Settings) ? TargetAt : next.ChangedAt,
        next.Secret == Settings.Secret ? SecretAt : next.ChangedAt,
        Enabled(next) == Enabled(Settings) ? EnabledAt : next.ChangedAt,
        Filter(next) == Filter(Settings) ? FilterAt : next.ChangedAt,
        Fingerprints.Union(Replaced,
            new[] { Settings.Url, Settings.Secret }.Except([next.Url, next.Secret]).Select(Fingerprints.Of)))
    {
        Name = Name, NameAt = NameAt, Content = Content, ContentAt = ContentAt,
    };

    private WebhookRecord Later(WebhookRecord other, Func<WebhookRecord, (long At, string Value)> setting)
    {
        var (own, theirs) = (setting(this), setting(other));
        return (own.At != theirs.At ? own.At > theirs.At : string.CompareOrdinal(own.Value, theirs.Value) >= 0)
            ? this : other;
    }

    private static string Target(SharedWebhook settings) => $"{settings.Format} {settings.Url}";

    private static string Enabled(SharedWebhook settings) => $"{settings.Enabled} {settings.DisabledReason}";

    private static string Filter(SharedWebhook settings) => $"{settings.MinimumSeverity} {settings.Kinds}";
}
