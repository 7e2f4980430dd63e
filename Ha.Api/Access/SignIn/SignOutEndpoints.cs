using Ha.Api.Access.Users;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.Mvc;

namespace Ha.Api.Access.SignIn;

/// <summary>Lets a dashboard report a sign-out and query those of the other dashboards.</summary>
internal static class SignOutEndpoints
{
    private const int MaxId = 64;

    public static void MapSignOuts(this RouteGroupBuilder api)
    {
        var signOuts = api.MapGroup("/sign-outs").WithTags("Users").NeedForChanges(Right.Read)
            .WithProblems(ProblemType.MalformedRequest);
        signOuts.MapPut("/{id}", Add).WithName("addSignOut").WithSummary("Sign out of the dashboard")
            .WithDescription(
                "Ends the session with this id on every node. A session token becomes invalid; an API token does not.")
            .WithProblems(ProblemType.Conflict);
        signOuts.MapGet("", Find).WithName("findSignOuts").WithSummary("Find dashboard sessions that have ended")
            .WithDescription("Returns those of the given sessions that were signed out on any node.")
            .WithMetadata(new KnownQuery([new("session", "A session id. Can be repeated.")]));
    }

    private static Results<NoContent, ProblemResult> Add(string id, SignOutStore store, HttpContext context)
    {
        if (id.Length > MaxId || !id.All(char.IsAsciiLetterOrDigit))
            return ProblemResult.Malformed(new ProblemError("id", $"Must be 1 to {MaxId} letters and digits."));
        if (store.Add(id, context.User.Identity!.Name!)) return TypedResults.NoContent();
        return new ProblemResult(ProblemType.Conflict, $"This token has signed out {SignOutStore.MaxPerActor} times in "
            + $"{SignOutStore.KeptDays} days, which is the limit. Replace the token to end all its sessions.");
    }

    private static Ok<Page<SignOut>> Find([FromQuery] string[]? session, SignOutStore store) => TypedResults.Ok(
        new Page<SignOut>([.. (session ?? []).Where(store.Contains).Select(static id => new SignOut(id))], null));
}
