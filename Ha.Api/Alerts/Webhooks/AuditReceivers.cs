using Ha.Api.Access.Audit;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Describes the change of a receiver for the audit log: by its host, because its URL may be secret.</summary>
internal static class AuditReceivers
{
    public const string Collection = "webhooks";

    /// <summary>Endpoint filter that compares the receiver before and after a request.</summary>
    public static ValueTask<object?> FilterAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next) =>
        !HttpMethods.IsGet(call.HttpContext.Request.Method) && AuditTargets.CollectionOf(call.HttpContext) == Collection
            ? RecordAsync(call, next) : next(call);

    public static AuditTarget Find(HttpContext context, string? id) =>
        AuditTargets.Receiver(HostOf(Read(context, id)?.Url), id);

    private static async ValueTask<object?> RecordAsync(
        EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        var context = call.HttpContext;
        var note = AuditNote.Of(context);
        var id = context.GetRouteValue("id") as string;
        var before = Read(context, id);
        note.Target = AuditTargets.Receiver(
            HostOf(before?.Url ?? call.Arguments.OfType<WebhookSettings>().FirstOrDefault()?.Url), before?.Id ?? id);

        var result = await next(call);

        var response = result is INestedHttpResult nested ? nested.Result : result;
        if (response is IValueHttpResult { Value: Webhook stored } && Read(context, stored.Id) is { } after)
        {
            note.Target = AuditTargets.Receiver(HostOf(after.Url), after.Id);
            Compare(note, before, after);
        }

        return result;
    }

    public static void Compare(AuditNote note, WebhookRow? before, WebhookRow after)
    {
        note.Compare("name", before?.Name, after.Name);
        note.Compare("host", HostOf(before?.Url), HostOf(after.Url));
        if (before is not null && before.Url != after.Url) note.Set("url", AuditNote.Changed);
        if (before is not null && before.Secret != after.Secret) note.Set("secret", AuditNote.Changed);
        note.Compare("format", AuditNote.Word(before?.Format), AuditNote.Word(after.Format));
        note.Compare("content", AuditNote.Word(before?.ChosenContent), AuditNote.Word(after.ChosenContent));
        note.Compare("enabled", AuditNote.Word(before?.Enabled), AuditNote.Word(after.Enabled));
        note.Compare("minimumSeverity", AuditNote.Word(before?.MinimumSeverity), AuditNote.Word(after.MinimumSeverity));
        note.Compare("kinds", before is null ? null : Kinds(before), Kinds(after));
    }

    private static string Kinds(WebhookRow row) => row.KindsOrAll() is { IsEmpty: false } kinds
        ? string.Join(", ", kinds.Select(static kind => AuditNote.Word(kind))) : "all";

    // The local part of a mail address is omitted too: paging services use it as a key. In another scheme, such as
    // ntfy://topic, the host itself may be the secret.
    public static string? HostOf(string? url) => Uri.TryCreate(url, UriKind.Absolute, out var parsed)
        && parsed is { Scheme: "http" or "https" or "mailto", Host.Length: > 0 } ? parsed.Host : null;

    private static WebhookRow? Read(HttpContext context, string? id)
    {
        if (id is null) return null;
        try
        {
            return context.RequestServices.GetRequiredService<WebhookStore>().Find(id);
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            return null; // the entry still has the id
        }
    }
}
