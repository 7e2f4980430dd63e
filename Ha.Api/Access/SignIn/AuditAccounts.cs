using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Core.Contracts;

namespace Ha.Api.Access.SignIn;

/// <summary>Describes changes of users and of single sign-on for the audit log, without any secret.</summary>
internal static class AuditAccounts
{
    /// <summary>A new user has no record before, and a deleted one none after.</summary>
    public static void Record(AuditNote note, AccountRecord? before, AccountRecord? after)
    {
        note.Target = AuditTargets.User((after ?? before)?.Name, (after ?? before)?.Id);
        note.Changes.Clear();
        note.Compare("role", Role(before?.Access), Role(after?.Access));
        note.Compare("limit", before?.Access.Limit?.Describe(), after?.Access.Limit?.Describe());
        if (before is null || after is null) return;
        note.Compare("disabled", AuditNote.Word(!before.Access.IsEnabled), AuditNote.Word(!after.Access.IsEnabled));
        if (before.Password != after.Password) note.Set("password", AuditNote.Changed);
        if (before.Totp.Value != after.Totp.Value) note.Set("authenticator", after.HasTotp ? "added" : "removed");
    }

    public static void Record(AuditNote note, ProviderRecord? before, ProviderRecord? after)
    {
        note.Compare("issuer", before?.Issuer, after?.Issuer);
        note.Compare("clientId", before?.ClientId, after?.ClientId);
        if (after is null) return;
        if ((before?.ClientSecret.Value ?? "") != after.ClientSecret.Value) note.Set("clientSecret", AuditNote.Changed);
        note.Compare("label", before?.Options.Label, after.Options.Label);
        note.Compare("scopes", before?.Options.Scopes, after.Options.Scopes);
        note.Compare("groupsClaim", before?.Options.GroupsClaim, after.Options.GroupsClaim);
        foreach (var group in after.Groups.Keys.Union(before?.Groups.Keys ?? []))
        {
            note.Compare($"group {group}", Role(before, group), Role(after, group));
            note.Compare($"limit of {group}", before?.LimitOf(group)?.Describe(), after.LimitOf(group)?.Describe());
        }
    }

    private static string? Role(ProviderRecord? provider, string group) =>
        provider?.Groups.GetValueOrDefault(group) is { IsEnabled: true } access ? Role(access) : null;

    private static string? Role(RoleRecord? access) =>
        access is { Role: UserRole.Administrator } && !access.Granted.Contains(Right.Fence)
            ? "administrator without fencing" : AuditNote.Word(access?.Role);
}
