using System.Buffers;
using Ha.Api.Agent;
using Ha.Api.Problems;
using Ha.Api.Requests;
using Ha.Api.Storage;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ha.Api.People;

/// <summary>Who may come in, and what they may do.</summary>
internal static class PeopleEndpoints
{
    private const string Path = "/api/v1/people/";

    private static readonly SearchValues<char> NameCharacters =
        SearchValues.Create("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789 .@_-");

    public static void MapPeople(this RouteGroupBuilder api)
    {
        api.MapGet("/session", static (HttpContext context) =>
                TypedResults.Ok(new Caller(context.User.Identity!.Name!, Rights.Of(context.User))))
            .WithName("getCaller").WithTags("People")
            .WithSummary("Who am I, and what may I do?")
            .WithDescription("The name and the rights of the token that the request carries.");
        var people = api.MapGroup("/people").WithTags("People").Need(Right.Administer)
            .WithProblems(ProblemType.StorageUnavailable);
        people.MapGet("", static (PeopleStore store) =>
                TypedResults.Ok(new Page<Person>([.. store.People.Select(one => one.Show())], null)))
            .WithName("listPeople").WithSummary("Everybody with a token of their own")
            .WithDescription("People and programs, by name; never with their tokens. Every node has the same list.");
        people.MapPost("", Add).WithName("addPerson").WithSummary("Give somebody a token")
            .WithDescription("The token stands in this answer and nowhere else. It is good on every node.")
            .WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType, ProblemType.TooLarge,
                ProblemType.Conflict);
        people.MapPut("/{id}", Change).WithName("changePerson")
            .WithSummary("Give somebody another name or other rights")
            .WithDescription("Replaces both; the token stays as it is, and the rights hold from the next request on.")
            .WithProblems(ProblemType.NotFound, ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType,
                ProblemType.TooLarge, ProblemType.Conflict);
        people.MapPost("/{id}/token", Renew).WithName("renewToken").WithSummary("Give somebody another token")
            .WithDescription("The old one ends at once, on every node, and whoever signed in with it is signed out.")
            .WithProblems(ProblemType.NotFound);
        people.MapDelete("/{id}", Remove).WithName("removePerson").WithSummary("Take somebody's token away")
            .WithDescription("It ends at once, on every node, and whoever signed in with it is signed out.")
            .WithProblems(ProblemType.NotFound);
    }

    private static Results<Created<Person>, ProblemResult> Add(
        PersonSettings settings, PeopleStore store, SharedPeople shared, TimeProvider clock, HttpContext context)
    {
        if (Check(settings, context) is { } problem) return problem;
        var (token, hash) = PeopleStore.NewToken();
        ProblemResult? refusal = null;
        var added = store.Change(list =>
        {
            refusal = CheckName(settings.Name, null, list)
                ?? (list.Length < PeopleStore.Most ? null : new ProblemResult(
                    ProblemType.Conflict, $"There are at most {PeopleStore.Most} people: remove one first."));
            return refusal is not null ? null : UserRecord.Create(PeopleStore.NewId(), settings.Name.Trim(),
                settings.Rights ?? [], hash, clock.GetUtcNow().ToMicroseconds());
        });
        if (added is null) return refusal!;
        shared.Announce();
        return TypedResults.Created(Path + added.Id, added.Show(token));
    }

    private static Results<Ok<Person>, ProblemResult> Change(
        string id, PersonSettings settings, PeopleStore store, SharedPeople shared, AgentClient agent,
        TimeProvider clock, HttpContext context) =>
        Check(settings, context) is { } problem ? problem : Edit(id, store, shared, context, (one, list) =>
            CheckName(settings.Name, id, list) is { } taken ? (null, taken) : (one.WithSettings(
                settings.Name.Trim(), settings.Rights ?? [], agent.State.Snapshot?.Node ?? Environment.MachineName,
                clock.GetUtcNow().ToMicroseconds()), null), null);

    private static Results<Ok<Person>, ProblemResult> Renew(
        string id, PeopleStore store, SharedPeople shared, TimeProvider clock, HttpContext context)
    {
        var (token, hash) = PeopleStore.NewToken();
        return Edit(id, store, shared, context,
            (one, _) => (one.WithToken(hash, clock.GetUtcNow().ToMicroseconds()), null), token);
    }

    private static Results<NoContent, ProblemResult> Remove(
        string id, PeopleStore store, SharedPeople shared, HttpContext context) =>
        Edit(id, store, shared, context, (one, _) => (one with { Sha256 = "" }, null), null).Result
            is ProblemResult refused ? refused : TypedResults.NoContent();

    private static Results<Ok<Person>, ProblemResult> Edit(
        string id, PeopleStore store, SharedPeople shared, HttpContext context,
        Func<UserRecord, ImmutableArray<UserRecord>, (UserRecord? Next, ProblemResult? Refusal)> edit, string? token)
    {
        ProblemResult? refusal = null;
        var changed = store.Change(list =>
        {
            if (list.FirstOrDefault(one => one.Id == id) is not { } person)
            {
                refusal = new(ProblemType.NotFound, $"There is nobody with the id '{id}'.");
                return null;
            }

            // Otherwise a new token of somebody else would give rights that one does not have.
            refusal = Exceeds(person.RightsOf(), context);
            if (refusal is not null) return null;
            (var next, refusal) = edit(person, list);
            return next;
        });
        if (changed is null) return refusal!;
        shared.Announce();
        return TypedResults.Ok(changed.Show(token));
    }

    private static ProblemResult? Check(PersonSettings settings, HttpContext context) =>
        settings.Name.Trim() is { Length: 0 or > UserRecord.MaxName }
            || settings.Name.AsSpan().ContainsAnyExcept(NameCharacters)
            ? ProblemResult.Malformed(new ProblemError("/name", "1 to 64 letters, digits, spaces and . @ _ -"))
            : Exceeds(settings.Rights ?? [], context);

    private static ProblemResult? Exceeds(ImmutableArray<Right> rights, HttpContext context) =>
        rights.Except(Rights.Of(context.User)).ToList() is { Count: > 0 } missing
            ? new ProblemResult(ProblemType.Forbidden, "Nobody decides on rights that they do not have themselves: "
                + string.Join(", ", missing.Select(right => right.ToString().ToLowerInvariant())) + ".") : null;

    // Names of the tokens that are no person's are taken.
    private static ProblemResult? CheckName(string name, string? id, ImmutableArray<UserRecord> list) =>
        name.Trim().StartsWith("operator", StringComparison.OrdinalIgnoreCase) || list.Any(one =>
            one.Id != id && one.Name.Equals(name.Trim(), StringComparison.OrdinalIgnoreCase))
            ? new ProblemResult(ProblemType.Conflict, $"The name '{name.Trim()}' is taken: choose another one.") : null;
}
