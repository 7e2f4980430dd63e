using System.Security.Claims;
using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Access.SignIn;

internal static class ProviderEndpoints
{
    private const int MaxGroups = 32;
    private const int MaxText = 200;
    private const int MaxSecret = 1024;

    // The record must fit one message between nodes.
    private const int MaxLimitText = 64_000;

    private static readonly SingleSignOnStatus Off = new(null, HasClientSecret: false);

    public static void MapSingleSignOn(this RouteGroupBuilder api)
    {
        var routes = api.MapGroup("/single-sign-on").WithTags("Users").Need(Right.Administer);
        routes.MapGet("", static (ProviderStore store) => TypedResults.Ok(store.Current?.Show() ?? Off))
            .WithName("getSingleSignOn").WithSummary("Get the single sign-on settings")
            .WithDescription("Returns the OpenID Connect provider and its groups' roles, without the client secret.");
        routes.MapPut("", Set).WithName("setSingleSignOn").WithSummary("Configure single sign-on")
            .WithMetadata(new AcceptsResponse(typeof(SingleSignOnStatus), "settings"))
            .WithDescription("Also requires 'configure' and all permissions of the old and new roles. Roles apply " +
                "to open sessions. Another issuer or client id ends the sessions of the provider's users.")
            .WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType, ProblemType.TooLarge,
                ProblemType.StorageUnavailable, ProblemType.Conflict);
        routes.MapDelete("", Remove).WithName("removeSingleSignOn").WithSummary("Turn single sign-on off")
            .WithDescription("Deletes the settings and ends the sessions of the provider's users on every node.")
            .WithProblems(ProblemType.StorageUnavailable, ProblemType.Conflict);
        routes.MapPost("/test", TestAsync).WithName("testSingleSignOn").WithSummary("Test the single sign-on provider")
            .WithDescription("Reads the provider's metadata and keys from this node. Only a sign-in tests the secret.")
            .WithProblems(ProblemType.NotFound, ProblemType.ProviderUnavailable);
    }

    private static Results<Ok<SingleSignOnStatus>, ProblemResult> Set(
        SingleSignOnSettings settings, ProviderStore store, Administrators administrators, HttpContext context)
    {
        if (Validate(settings, store.Current) is { IsEmpty: false } errors) return ProblemResult.Malformed(errors);
        var fencing = settings.Fencing ?? Rights.Has(context.User, Right.Fence);
        ProblemResult? problem = null;
        ProviderRecord? before = null, after = null;
        using var scope = administrators.Gate.EnterScope();
        store.Change(() =>
        {
            before = store.Current;
            after = store.Preview(settings, fencing);
            problem = Denial(before, context.User) ?? Denial(after, context.User)
                ?? (CheckSecret(settings, before) is { } error ? ProblemResult.Malformed(error) : null)
                ?? Lockout(before, after, administrators);
            return problem is null ? store.ChangeTo(after) : null;
        });
        if (problem is not null) return problem;
        AuditAccounts.Record(AuditNote.Of(context), before, after);
        return TypedResults.Ok(after!.Show());
    }

    private static Results<NoContent, ProblemResult> Remove(
        ProviderStore store, Administrators administrators, HttpContext context)
    {
        ProblemResult? problem = null;
        ProviderRecord? before = null;
        using var scope = administrators.Gate.EnterScope();
        store.Change(() =>
        {
            before = store.Current;
            problem = Denial(before, context.User) ?? Lockout(before, null, administrators);
            return problem is null && before is not null ? store.ChangeTo(null) : null;
        });
        if (problem is not null) return problem;
        AuditAccounts.Record(AuditNote.Of(context), before, null);
        return TypedResults.NoContent();
    }

    private static async Task<Results<Ok<AuthorizationServer>, ProblemResult>> TestAsync(
        ProviderStore store, ProviderClient client, HttpContext context)
    {
        if (store.Current is not { } provider)
            return new ProblemResult(ProblemType.NotFound, "Single sign-on is not configured.");
        try
        {
            return TypedResults.Ok(await client.DescribeAsync(provider, context.RequestAborted));
        }
        catch (ProviderException error)
        {
            return new ProblemResult(ProblemType.ProviderUnavailable, error.Message);
        }
    }

    private static ProblemResult? Lockout(ProviderRecord? before, ProviderRecord? after, Administrators all) =>
        all.AreLast(Administrators.CountIn(before) - Administrators.CountIn(after))
            ? new(ProblemType.Conflict, Administrators.Rule) : null;

    // The settings decide who gets each mapped role, and make the nodes send requests to a URL.
    public static ProblemResult? Denial(ProviderRecord? provider, ClaimsPrincipal caller) =>
        Rights.Exceed([Right.Configure, .. provider?.RightsOf(static _ => true) ?? []], caller);

    public static ProblemError? CheckSecret(SingleSignOnSettings settings, ProviderRecord? stored) =>
        settings.ClientSecret is null && stored is { ClientSecret.Value.Length: > 0 } && !stored.IsClientOf(settings)
            ? new("/clientSecret", "Required when the issuer or the client id changes.") : null;

    public static ImmutableArray<ProblemError> Validate(
        SingleSignOnSettings settings, ProviderRecord? stored) => Text.Collect(
    [
        Check(settings.Issuer ?? "", "/issuer") ?? (IsIssuer(settings.Issuer!) ? null
            : new("/issuer", "Must be an https URL without user, query or fragment; http works only on loopback.")),
        Check(settings.ClientId ?? "", "/clientId"),
        settings.ClientSecret is "" ? null : Check(settings.ClientSecret, "/clientSecret", MaxSecret),
        Check(settings.Label, "/label", UserNames.MaxLength),
        Check(settings.Scopes, "/scopes") ?? (settings.Scopes?.Split(' ').Contains("openid") == false
            ? new("/scopes", "Must include 'openid'.") : null),
        Check(settings.GroupsClaim, "/groupsClaim"),
        settings.Groups.Length is 0 or > MaxGroups ? new("/groups", $"Must have 1 to {MaxGroups} groups.") : null,
        .. settings.Groups.Take(MaxGroups).Select((mapping, index) =>
            Check(mapping?.Group ?? "", $"/groups/{index}/group")
            ?? (settings.Groups.Take(index).Any(other => other?.Group == mapping!.Group)
                ? new ProblemError($"/groups/{index}/group", "The group is listed twice.") : null)
            ?? (LimitRules.Check(stored?.LimitOf(mapping!.Group), mapping!.Limit, mapping.Role) is { } error
                ? error with { Pointer = $"/groups/{index}{error.Pointer}" } : null)),
        settings.Groups.Sum(group => (group?.Limit ?? stored?.LimitOf(group?.Group ?? ""))?.Describe().Length)
            > MaxLimitText ? new("/groups", $"The limits exceed {MaxLimitText} characters in all. Use a *.") : null,
    ]);

    private static bool IsIssuer(string issuer) => Uri.TryCreate(issuer, UriKind.Absolute, out var url)
        && url is { UserInfo: "", Query: "", Fragment: "" } && ProviderClient.IsSecure(issuer, issuer);

    private static ProblemError? Check(string? text, string pointer, int max = MaxText) =>
        text is null || (text.Length > 0 && text.Length <= max && !text.Any(char.IsControl))
            ? null : new(pointer, $"Must have 1 to {max} characters, and no control characters.");
}
