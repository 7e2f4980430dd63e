using Ha.Api.Access.Audit;
using Ha.Api.Alerts.CheckIns;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Setup;

/// <summary>Describes changes of the alert settings for the audit log, without their secrets.</summary>
internal static class SettingChanges
{
    public static void CompareMailServer(this AuditNote note, MailServerSettings? before, MailServerSettings? after)
    {
        note.Compare("host", before?.Host, after?.Host);
        note.Compare("port", before?.Port?.ToString(), after?.Port?.ToString());
        note.Compare("tls", AuditNote.Word(before?.Tls), AuditNote.Word(after?.Tls));
        note.Compare("from", before?.From, after?.From);
        // Some mail services use an API key as the user name.
        note.CompareHidden("user", before?.User, after?.User);
        note.CompareHidden("password", before?.Password, after?.Password);
        note.CompareHidden("caCertificates", before?.CaCertificates, after?.CaCertificates);
    }

    public static void CompareSecretUrl(this AuditNote note, string? before, string? after)
    {
        var (old, @new) = (CheckInStatus.Mask(before), CheckInStatus.Mask(after));
        if (old == @new) note.CompareHidden("url", before, after);
        else note.Compare("url", old, @new);
    }

    private static void CompareHidden(this AuditNote note, string name, string? before, string? after)
    {
        if (before != after) note.Set(name, after is null ? "removed" : AuditNote.Changed);
    }
}
