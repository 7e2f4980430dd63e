using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Access.SignIn;

/// <summary>The administration of users with passwords.</summary>
internal static class AccountEndpoints
{
    public static void MapAccounts(this RouteGroupBuilder api)
    {
        var accounts = api.MapGroup("/accounts").WithTags("Users").Need(Right.Administer);
        accounts.MapGet("", static (AccountStore store) => TypedResults.Ok(new Page<UserAccount>(
            [
                .. store.All.Records.Select(account => account.Show())
                    .OrderBy(account => account.Name, StringComparer.OrdinalIgnoreCase),
            ], null)))
            .WithName("listAccounts").WithSummary("List users")
            .WithDescription("Returns the users who sign in with a password. Every node has the same list.");

        accounts.MapGet("/{id}", Get).WithName("getAccount").WithSummary("Get a user")
            .WithDescription("Returns one item of listAccounts, by its id or name.").WithProblems(ProblemType.NotFound);

        var changes = accounts.MapGroup("").WithProblems(ProblemType.StorageUnavailable);
        changes.MapDelete("/{id}", Delete).WithName("deleteAccount").WithSummary("Delete a user")
            .WithDescription("Ends the user's sessions on every node. The last administrator cannot be deleted.")
            .WithProblems(ProblemType.NotFound, ProblemType.Conflict);
        changes.MapDelete("/{id}/totp", RemoveTotp).WithName("resetAuthenticator")
            .WithSummary("Remove a user's authenticator")
            .WithDescription("The user can then sign in with the password alone.").WithProblems(ProblemType.NotFound);

        var withBody = changes.MapGroup("")
            .WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType, ProblemType.TooLarge);
        withBody.MapPost("", Create).WithName("createAccount").WithSummary("Create a user")
            .WithDescription("The user can sign in on every node.").WithProblems(ProblemType.Conflict);
        withBody.MapPut("/{id}", Update).WithName("updateAccount").WithSummary("Change a user's role or status")
            .WithDescription(
                "A new role applies to open sessions. Disabling a user ends them on every node. The path may have " +
                "the name instead of the id; with 'password', a new name creates the user. The last administrator " +
                "cannot be demoted or disabled.")
            .WithMetadata(new AcceptsResponse(typeof(UserAccount)))
            .WithProblems(ProblemType.NotFound, ProblemType.Conflict);
        withBody.MapPut("/{id}/password", ResetPassword).WithName("resetPassword")
            .WithSummary("Reset a user's password")
            .WithDescription("Ends the user's sessions on every node. The authenticator stays.")
            .WithProblems(ProblemType.NotFound);
    }

    private static AccountRecord? Find(AccountStore store, string idOrName) =>
        store.Find(idOrName) ?? AccountStore.Named(store.All, idOrName);

    private static ProblemResult Unknown(string id) => new(ProblemType.NotFound, $"No user has the id or name '{id}'.");

    private static Results<Ok<UserAccount>, ProblemResult> Get(string id, AccountStore store) =>
        Find(store, id) is { } account ? TypedResults.Ok(account.Show()) : Unknown(id);

    private static Results<Created<UserAccount>, ProblemResult> Create(
        NewAccount request, AccountStore store, UserStore tokens, HttpContext context)
    {
        if (!UserNames.IsValid(request.Name)) return ProblemResult.Malformed(new ProblemError("/name", UserNames.Rule));
        var note = AuditNote.Of(context);
        note.Target = AuditTargets.User(request.Name, null);
        note.Set("role", AuditNote.Word(request.Role));
        if (!Passwords.IsValid(request.Password))
            return ProblemResult.Malformed(new ProblemError("/password", Passwords.Rule));
        if (LimitRules.Check(null, request.Limit, request.Role) is { } invalid) return ProblemResult.Malformed(invalid);

        var fencing = request.Fencing ?? Rights.Has(context.User, Right.Fence);
        if (Rights.Exceed(RoleRecord.RightsOf(request.Role, fencing), context.User) is { } denied) return denied;
        var account = AccountRecord.Create(
            request.Name.Trim(), Passwords.Hash(request.Password), request.Role, fencing, store.Now)
            .WithLimit(request.Limit, store.Node, store.Now);
        return Add(account, store, tokens, note) is { } conflict ? conflict
            : TypedResults.Created($"/api/v1/accounts/{account.Id}", account.Show());
    }

    private static ProblemResult? Add(AccountRecord account, AccountStore store, UserStore tokens, AuditNote note)
    {
        string? conflict = null;
        store.Change(() =>
            (conflict = AccountStore.Conflict(account.Name, store.All, tokens)) is null ? new([account], []) : null);
        if (conflict is not null) return new(ProblemType.Conflict, conflict);

        AuditAccounts.Record(note, null, account);
        return null;
    }

    private static Results<Ok<UserAccount>, ProblemResult> Update(
        string id, AccountSettings settings, AccountStore store, UserStore tokens, HttpContext context)
    {
        AuditNote.Of(context).Set("role", AuditNote.Word(settings.Role));
        if (LimitRules.Check(Find(store, id)?.Access.Limit, settings.Limit, settings.Role) is { } invalid)
            return ProblemResult.Malformed(invalid);

        var fencing = settings.Fencing ?? Rights.Has(context.User, Right.Fence);
        if (Rights.Exceed(RoleRecord.RightsOf(settings.Role, fencing), context.User) is { } denied) return denied;
        if (settings.Password is not { } password) return Edit(id, store, context, WithRole);
        if (!Passwords.IsValid(password)) return ProblemResult.Malformed(new ProblemError("/password", Passwords.Rule));

        var hash = Passwords.Hash(password);
        if (Find(store, id) is { } stored)
        {
            // An equal password must not end the user's sessions.
            return Edit(id, store, context, Passwords.Matches(stored.Password.Value, password) ? WithRole
                : account => WithRole(account).WithPassword(hash, isReset: true, store.Now));
        }

        if (!UserNames.IsValid(id)) return ProblemResult.Malformed(new ProblemError("", $"The name: {UserNames.Rule}"));
        var created = WithRole(store.NewByName(id, hash, settings.Role, fencing));
        return Add(created, store, tokens, AuditNote.Of(context)) is { } conflict ? conflict
            : TypedResults.Ok(created.Show());

        AccountRecord WithRole(AccountRecord account) => account.WithRole(
            settings.Role, fencing, !settings.Disabled ?? account.Access.IsEnabled, store.Node, store.Now)
            .WithLimit(settings.Limit, store.Node, store.Now);
    }

    private static Results<Ok<UserAccount>, ProblemResult> ResetPassword(
        string id, PasswordReset request, AccountStore store, HttpContext context)
    {
        if (!Passwords.IsValid(request.Password))
            return ProblemResult.Malformed(new ProblemError("/password", Passwords.Rule));
        var hash = Passwords.Hash(request.Password);
        return Edit(id, store, context, account => account.WithPassword(hash, isReset: true, store.Now));
    }

    private static Results<Ok<UserAccount>, ProblemResult> RemoveTotp(
        string id, AccountStore store, HttpContext context) =>
        Edit(id, store, context, account => account.WithTotp("", isReset: true, store.Now));

    private static Results<NoContent, ProblemResult> Delete(string id, AccountStore store, HttpContext context) =>
        Edit(id, store, context, static _ => null).Result is ProblemResult problem ? problem : TypedResults.NoContent();

    // An edit that returns null deletes the user.
    private static Results<Ok<UserAccount>, ProblemResult> Edit(
        string id, AccountStore store, HttpContext context, Func<AccountRecord, AccountRecord?> edit)
    {
        ProblemResult? problem = null;
        AccountRecord? before = null, after = null;
        var administrators = context.RequestServices.GetRequiredService<Administrators>();
        using var scope = administrators.Gate.EnterScope();
        store.Change(() =>
        {
            before = Find(store, id);
            // Otherwise a password reset would give the caller the permissions of that user.
            problem = before is null ? Unknown(id) : Rights.Exceed(before.Access.Granted, context.User);
            if (problem is not null) return null;
            after = edit(before!);
            if (administrators.AreLast(Administrators.CountIn(before) - Administrators.CountIn(after)))
                problem = new(ProblemType.Conflict, Administrators.Rule);
            return problem is not null ? null : after is null ? new([], [before!.Id]) : new([after], []);
        });
        if (problem is not null) return problem;
        AuditAccounts.Record(AuditNote.Of(context), before, after);
        return TypedResults.Ok((after ?? before)!.Show());
    }
}
