using System.Security.Claims;
using Ha.Api.Access.Audit;
using Ha.Api.Access.SignIn;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Appliance;
using Ha.Core.Contracts;

namespace Ha.Api.Appliance;

/// <summary>The section <c>users</c>.</summary>
internal sealed class DeclaredUsers(AccountStore store, UserStore tokens) : IDeclaredSettings
{
    public IReplicator Replicator => store;

    public ApplianceDocument Export(ApplianceDocument document, ClaimsPrincipal caller, bool withSecrets) =>
        !Rights.Has(caller, Right.Administer) ? document : document with
        {
            Users = [.. store.All.Records.OrderBy(static user => user.Name, StringComparer.Ordinal)
                .Select(user => new DeclaredUser(user.Name, user.Access.Role)
                {
                    Fencing = user.Access.Fencing, Disabled = !user.Access.IsEnabled, Limit = user.Access.Limit,
                    PasswordHash = withSecrets ? user.Password.Value : null,
                    AuthenticatorKey = withSecrets && user.HasTotp ? user.Totp.Value : null,
                })],
        };

    public void Plan(ApplianceDocument document, SettingsPlan plan)
    {
        if (document.Users is not { } users || !plan.MayAdminister("/users")) return;

        var (known, count) = (store.All, users.Length);
        foreach (var omitted in known.Records.Except(users.Select(user => AccountStore.Named(known, user.Name))))
        {
            if (plan.Review.Prunes($"users/{omitted!.Name}")) Add(plan, "/users", omitted, null);
            else count++;
        }

        if (count > AccountStore.MaxAccounts)
            plan.Review.Errors.Add(new("/users", $"The limit of {AccountStore.MaxAccounts} users is exceeded."));
        foreach (var (index, user) in users.Index())
        {
            Put(plan, $"/users/{index}", user with { Password = ApplianceReview.Unmasked(user.Password) },
                AccountStore.Named(known, user.Name));
        }
    }

    private void Put(SettingsPlan plan, string at, DeclaredUser user, AccountRecord? stored)
    {
        if (plan.Review.Reject(at, Check(user, stored))) return;

        var fencing = user.Fencing ?? stored?.Access.Fencing ?? Rights.Has(plan.Caller, Right.Fence);
        var hash = user.Password is { } password
            && (stored is null || !Passwords.Matches(stored.Password.Value, password))
            ? Passwords.Hash(password) : plan.PasswordHashes.GetValueOrDefault(user.Name);
        if (hash == stored?.Password.Value) hash = null;
        if (hash is not null) plan.PasswordHashes[user.Name] = hash;
        var next = stored is null ? store.NewByName(user.Name, hash ?? user.PasswordHash!, user.Role, fencing)
            : hash is null ? stored : stored.WithPassword(hash, isReset: true, store.Now);
        if (stored is null && user.AuthenticatorKey is { } key) next = next.WithTotp(key, isReset: true, store.Now);
        Add(plan, at, stored, next.WithRole(user.Role, fencing, !user.Disabled, store.Node, store.Now)
            .WithLimit(user.Limit, store.Node, store.Now));
    }

    private IEnumerable<ProblemError> Check(DeclaredUser user, AccountRecord? stored)
    {
        if (user.Password is not null && !Passwords.IsValid(user.Password))
            yield return new("/password", Passwords.Rule);
        if (LimitRules.Check(stored?.Access.Limit, user.Limit, user.Role) is { } error) yield return error;
        if (stored is not null) yield break;

        if (!UserNames.IsValid(user.Name)) yield return new("/name", UserNames.Rule);
        if (UserNames.Conflict(user.Name, tokens.Users.Select(static token => token.Name)) is { } conflict)
            yield return new("/name", conflict);
        if (user.Password is null && !Passwords.IsHash(user.PasswordHash ?? ""))
            yield return new("", "A new user needs 'password', or the 'passwordHash' of an export with secrets.");
        if (user.AuthenticatorKey is { } key && !Authenticator.IsKey(key))
            yield return new("/authenticatorKey", "Must be 32 Base32 characters.");
    }

    private void Add(SettingsPlan plan, string at, AccountRecord? before, AccountRecord? after)
    {
        var note = new AuditNote();
        AuditAccounts.Record(note, before, after);
        if (note.Changes.Count == 0) return;

        plan.Deny(at, Rights.Exceed([.. before?.Access.Granted ?? [], .. after?.Access.Granted ?? []], plan.Caller));
        plan.RemovedAdministrators.Add((at, Administrators.CountIn(before) - Administrators.CountIn(after)));
        if (before is not null && after is { Access.IsEnabled: true }
            && (!before.Access.IsEnabled || after.Access.Granted.Except(before.Access.Granted).Any()
                || (before.Access.Limit is { } limit && (after.Access.Limit is not { } next || !limit.Contains(next)))))
        {
            plan.Risks.Add(new(RiskKind.Users, $"users/{after.Name}", after.Name, "the dashboard and the API",
                $"The user {after.Name} gains rights in the dashboard and the API, with the role "
                + $"{AuditNote.Word(after.Access.Role)}."));
        }

        plan.Add($"users/{(after ?? before)!.Name}", before, after, note,
            () => store.Change(() => after is null ? new([], [before!.Id]) : new([after], [])));
    }
}
