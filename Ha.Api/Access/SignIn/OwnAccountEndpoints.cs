using Ha.Api.Access.Audit;
using Ha.Api.Access.Security;
using Ha.Api.Access.Users;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;

namespace Ha.Api.Access.SignIn;

/// <summary>A user's own password and authenticator. Each change requires the password, not just a session.</summary>
internal static class OwnAccountEndpoints
{
    private const string WrongPassword = "The current password is wrong.";

    private static readonly ProblemResult NoAccount =
        new(ProblemType.NotFound, "Only a session that began with a password has an account.");

    private static readonly ProblemResult Outdated =
        new(ProblemType.Conflict, "The account was changed during this request. Retry.");

    public static void MapOwnAccount(this RouteGroupBuilder api)
    {
        var own = api.MapGroup("/account").WithTags("Users").NeedForChanges(Right.Read)
            .WithProblems(ProblemType.NotFound);
        own.MapGet("", Show).WithName("getOwnAccount").WithSummary("Get your account")
            .WithDescription("Returns the user of a session that began with a password.");

        var changes = own.MapGroup("").WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType,
            ProblemType.TooLarge, ProblemType.SignInFailed, ProblemType.Conflict, ProblemType.Busy,
            ProblemType.StorageUnavailable);
        changes.MapPut("/password", ChangePasswordAsync).WithName("changeOwnPassword")
            .WithSummary("Change your password")
            .WithDescription("Ends all your sessions on every node, and returns a new one.");
        changes.MapPut("/totp", EnrollAsync).WithName("addOwnAuthenticator").WithSummary("Add your authenticator")
            .WithDescription("Later sign-ins require a code. The client generates the key, which is write-only.");
        changes.MapPost("/totp/removal", RemoveTotpAsync).WithName("removeOwnAuthenticator")
            .WithSummary("Remove your authenticator").WithDescription("Later sign-ins require only the password.");
    }

    private static Results<Ok<UserAccount>, ProblemResult> Show(AccountStore store, HttpContext context) =>
        Own(store, context) is { } account ? TypedResults.Ok(account.Show()) : NoAccount;

    private static async Task<Results<Ok<SignInResult>, ProblemResult>> ChangePasswordAsync(
        PasswordChange request, AccountStore store, CredentialCheck check, Sessions sessions, HttpContext context)
    {
        if (Own(store, context) is not { } account) return NoAccount;
        if (!Passwords.IsValid(request.NewPassword))
            return ProblemResult.Malformed(new ProblemError("/newPassword", Passwords.Rule));
        if (await check.PasswordAsync(context, account.Name, account, request.CurrentPassword, WrongPassword)
            is { } problem) return problem;
        var changed = account.WithPassword(Passwords.Hash(request.NewPassword), isReset: false, store.Now);
        return Store(account, changed, store, context) ? TypedResults.Ok(sessions.Begin(changed)) : Outdated;
    }

    private static async Task<Results<Ok<UserAccount>, ProblemResult>> EnrollAsync(
        TotpEnrollment request, AccountStore store, CredentialCheck check, HttpContext context)
    {
        if (Own(store, context) is not { } account) return NoAccount;
        if (!Authenticator.IsKey(request.Key))
            return ProblemResult.Malformed(new ProblemError("/key", "Must be 32 characters of A to Z and 2 to 7."));
        if (account.HasTotp)
            return new ProblemResult(ProblemType.Conflict, "You already have an authenticator. Remove it first.");
        if ((await check.PasswordAsync(context, account.Name, account, request.Password, WrongPassword)
            ?? check.Code(account, request.Key, request.Code)) is { } problem) return problem;
        var changed = account.WithTotp(request.Key, isReset: false, store.Now);
        return Store(account, changed, store, context) ? TypedResults.Ok(changed.Show()) : Outdated;
    }

    private static async Task<Results<Ok<UserAccount>, ProblemResult>> RemoveTotpAsync(
        TotpRemoval request, AccountStore store, CredentialCheck check, HttpContext context)
    {
        if (Own(store, context) is not { } account) return NoAccount;
        if (await check.PasswordAsync(context, account.Name, account, request.Password, WrongPassword) is { } problem)
            return problem;
        var changed = account.WithTotp("", isReset: false, store.Now);
        return Store(account, changed, store, context) ? TypedResults.Ok(changed.Show()) : Outdated;
    }

    private static AccountRecord? Own(AccountStore store, HttpContext context) =>
        context.User.FindFirst(BearerAuthentication.AccountClaim) is { } id ? store.Find(id.Value) : null;

    // An administrator may have reset or disabled the account while the password was being verified.
    private static bool Store(AccountRecord verified, AccountRecord changed, AccountStore store, HttpContext context)
    {
        var isCurrent = false;
        store.Change(() =>
            (isCurrent = store.Find(verified.Id)?.ChangedAt == verified.ChangedAt) ? new([changed], []) : null);
        if (isCurrent) AuditAccounts.Record(AuditNote.Of(context), verified, changed);
        return isCurrent;
    }
}
