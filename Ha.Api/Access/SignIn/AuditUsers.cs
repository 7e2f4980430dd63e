using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Core.Contracts;

namespace Ha.Api.Access.SignIn;

/// <summary>Describes the change of a user for the audit log.</summary>
internal static class AuditUsers
{
    /// <summary>Records the requested settings, so that a rejected attempt shows what it tried to grant.</summary>
    public static void RecordRequest(HttpContext context, PersonSettings settings, bool isNew)
    {
        var note = AuditNote.Of(context);
        if (isNew) note.Target = AuditTargets.User(settings.Name, null);
        else note.Set("name", settings.Name);
        note.Set("permissions", Permissions(settings.Rights ?? []));
    }

    /// <summary>Records a stored change. A new user has no previous record; a deleted one has no token.</summary>
    public static void RecordChange(HttpContext context, UserRecord? before, UserRecord stored)
    {
        var after = stored.Sha256.Length == 0 ? null : stored;
        var note = AuditNote.Of(context);
        note.Target = AuditTargets.User(stored.Name, stored.Id);
        note.Changes.Clear();
        note.Compare("permissions", before is null ? null : Permissions(before.RightsOf()),
            after is null ? null : Permissions(after.RightsOf()));
        note.Compare("limit", before?.Limit?.Describe(), after?.Limit?.Describe());
        if (after is not null && before?.ExpiresAt != after.ExpiresAt)
            note.Set("expiresAt", after.Show().ExpiresAt?.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'"));
        if (before is null || after is null) return;
        note.Compare("name", before.Name, after.Name);
        if (before.Sha256 != after.Sha256) note.Set("token", AuditNote.Changed);
    }

    private static string Permissions(ImmutableArray<Right> rights) => string.Join(", ",
        Rights.All.Where(right => right == Right.Read || rights.Contains(right))
            .Select(static right => AuditNote.Word(right)));
}
