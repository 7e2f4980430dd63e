using Ha.Api.Access.Tokens;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Access.SignIn;

/// <summary>Named API tokens and their permissions. The released routes call them users.</summary>
internal static class UserEndpoints
{
    private const int MaxYears = 10;

    public static void MapTokenUsers(this RouteGroupBuilder api)
    {
        api.MapGet("/session", static (Administrators administrators, HttpContext context) =>
                TypedResults.Ok(new Caller(context.User.Identity!.Name!, Rights.Of(context.User))
                {
                    IsRestOnly =
                        context.User.Identity.Name == TokenScope.Api.Actor && administrators.Count > 0 ? true : null,
                    Limit = LimitRules.Of(context),
                }))
            .WithName("getCaller").WithTags("Users")
            .WithSummary("Get the current user")
            .WithDescription("Returns the name, the permissions and the limit of the request's token.");
        var users = api.MapGroup("/users");
        users.WithTags("Users").Need(Right.Administer).WithProblems(ProblemType.StorageUnavailable);
        users.MapGet("", static (UserStore store) =>
                TypedResults.Ok(new Page<Person>([.. store.Users.Select(user => user.Show())], null)))
            .WithName("listUsers").WithSummary("List API tokens")
            .WithDescription("Returns the named API tokens, without their values. Every node has the same list.");
        users.MapPost("", Add).WithName("createUser").WithSummary("Create an API token")
            .WithDescription("Only this response contains the token. It is valid on every node.")
            .WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType, ProblemType.TooLarge,
                ProblemType.Conflict);
        users.MapPut("/{id}", Change).WithName("updateUser")
            .WithSummary("Change an API token's name and permissions")
            .WithMetadata(new AcceptsResponse(typeof(Person)))
            .WithDescription("Replaces both, and the limit if one is given. They apply from the next request.")
            .WithProblems(ProblemType.NotFound, ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType,
                ProblemType.TooLarge, ProblemType.Conflict);
        users.MapPost("/{id}/token", Renew).WithName("replaceUserToken")
            .WithSummary("Replace an API token")
            .WithDescription("Revokes the old token immediately on every node and ends its dashboard sessions. The " +
                "new token has the same lifetime.")
            .WithProblems(ProblemType.NotFound);
        users.MapDelete("/{id}", Remove).WithName("deleteUser")
            .WithSummary("Delete an API token")
            .WithDescription("Revokes the token immediately on every node and ends its dashboard sessions.")
            .WithProblems(ProblemType.NotFound);
    }

    private static Results<Created<Person>, ProblemResult> Add(
        PersonSettings settings, UserStore store, UserReplicator shared, TimeProvider clock, HttpContext context)
    {
        AuditUsers.RecordRequest(context, settings, isNew: true);
        if ((Check(settings, context) ?? CheckLimit(settings, null)) is { } problem) return problem;
        if (settings.ExpiresAt <= clock.GetUtcNow() || settings.ExpiresAt > clock.GetUtcNow().AddYears(MaxYears))
            return ProblemResult.Malformed(new ProblemError("/expiresAt", $"Must be in the next {MaxYears} years."));
        var (token, hash) = UserStore.NewToken();
        ProblemResult? refusal = null;
        var added = store.Change(list =>
        {
            refusal = CheckName(settings.Name, null, list, context)
                ?? (list.Length < UserStore.MaxUsers ? null : new ProblemResult(ProblemType.Conflict,
                    $"The limit of {UserStore.MaxUsers} tokens is reached. Delete a token first."));
            var now = clock.GetUtcNow().ToMicroseconds();
            return refusal is not null ? null : UserRecord.Create(UserStore.NewId(), settings.Name.Trim(),
                settings.Rights ?? [], hash, now).WithLimit(settings.Limit, "", now) with
            {
                ExpiresAt = settings.ExpiresAt?.ToMicroseconds(),
            };
        });
        if (added is null) return refusal!;
        AuditUsers.RecordChange(context, null, added);
        shared.Announce();
        return TypedResults.Created($"/api/v1/users/{added.Id}", added.Show(token));
    }

    private static Results<Ok<Person>, ProblemResult> Change(
        string id, PersonSettings settings, UserStore store, UserReplicator shared, AgentClient agent,
        TimeProvider clock, HttpContext context)
    {
        AuditUsers.RecordRequest(context, settings, isNew: false);
        var (node, now) = (agent.State.Snapshot?.Node ?? Environment.MachineName, clock.GetUtcNow().ToMicroseconds());
        return Check(settings, context) is { } problem ? problem : Edit(id, store, shared, context, (user, list) =>
            (CheckName(settings.Name, user.Id, list, context) ?? CheckExpiry(settings, user)
                ?? CheckLimit(settings, user)) is { } invalid ? (null, invalid)
            : (user.WithSettings(settings.Name.Trim(), settings.Rights ?? [], node, now)
                .WithLimit(settings.Limit, node, now), null), null);
    }

    private static Results<Ok<Person>, ProblemResult> Renew(
        string id, UserStore store, UserReplicator shared, TimeProvider clock, HttpContext context)
    {
        var (token, hash) = UserStore.NewToken();
        return Edit(id, store, shared, context,
            (user, _) => (user.WithToken(hash, clock.GetUtcNow().ToMicroseconds()), null), token);
    }

    private static Results<NoContent, ProblemResult> Remove(
        string id, UserStore store, UserReplicator shared, HttpContext context) =>
        Edit(id, store, shared, context, (user, _) => (user with { Sha256 = "" }, null), null).Result
            is ProblemResult refused ? refused : TypedResults.NoContent();

    private static Results<Ok<Person>, ProblemResult> Edit(
        string id, UserStore store, UserReplicator shared, HttpContext context,
        Func<UserRecord, ImmutableArray<UserRecord>, (UserRecord? Next, ProblemResult? Refusal)> edit, string? token)
    {
        ProblemResult? refusal = null;
        UserRecord? before = null;
        var changed = store.Change(list =>
        {
            if ((list.FirstOrDefault(user => user.Id == id) ?? list.FirstOrDefault(user => user.Name == id))
                is not { } account)
            {
                refusal = new(ProblemType.NotFound, $"No API token has the id or name '{id}'.");
                return null;
            }

            // Otherwise renewing another user's token would escalate the caller's permissions.
            refusal = Rights.Exceed(account.RightsOf(), context.User);
            if (refusal is not null) return null;
            before = account;
            (var next, refusal) = edit(account, list);
            return next;
        });
        if (changed is null) return refusal!;
        AuditUsers.RecordChange(context, before, changed);
        shared.Announce();
        return TypedResults.Ok(changed.Show(token));
    }

    private static ProblemResult? Check(PersonSettings settings, HttpContext context) =>
        UserNames.IsValid(settings.Name) ? Rights.Exceed(settings.Rights ?? [], context.User)
            : ProblemResult.Malformed(new ProblemError("/name", UserNames.Rule));

    private static ProblemResult? CheckName(
        string name, string? id, ImmutableArray<UserRecord> list, HttpContext context) =>
        UserNames.Conflict(name, list.Where(user => user.Id != id).Select(static user => user.Name).Concat(
            context.RequestServices.GetRequiredService<AccountStore>()
                .All.Records.Select(static account => account.Name)))
            is { } conflict ? new ProblemResult(ProblemType.Conflict, conflict) : null;

    private static ProblemResult? CheckLimit(PersonSettings settings, UserRecord? token) =>
        LimitRules.Check(token?.Limit, settings.Limit, settings.Rights ?? []) is { } error
            ? ProblemResult.Malformed(error) : null;

    private static ProblemResult? CheckExpiry(PersonSettings settings, UserRecord token) =>
        settings.ExpiresAt is null || settings.ExpiresAt.Value.ToMicroseconds() == token.ExpiresAt ? null
            : ProblemResult.Malformed(new ProblemError("/expiresAt", "Cannot be changed. Create another token."));
}
