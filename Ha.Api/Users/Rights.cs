using System.Security.Claims;
using Ha.Api.Problems;
using Microsoft.AspNetCore.Authorization;

namespace Ha.Api.Users;

/// <summary>
/// Which right a request needs. Whatever changes something needs <see cref="Right.Operate"/>, unless its endpoint says
/// otherwise: what somebody forgets to mark is closed to readers, not open.
/// </summary>
internal static class Rights
{
    private const string ClaimType = "right";

    /// <summary>Those of the token that the first start prints.</summary>
    public static readonly ImmutableArray<Right> OfFirstToken =
        [Right.Read, Right.Operate, Right.Configure, Right.Administer];

    /// <summary>All there are.</summary>
    public static readonly ImmutableArray<Right> All = [.. Enum.GetValues<Right>()];

    public static void AddTo(AuthorizationBuilder rules, string scheme)
    {
        foreach (var right in All)
        {
            rules.AddPolicy(right.ToString(), rule =>
                rule.AddAuthenticationSchemes(scheme).RequireClaim(ClaimType, right.ToString()));
        }
    }

    /// <summary>Somebody with these rights.</summary>
    public static IEnumerable<Claim> Claims(string name, IEnumerable<Right> rights) =>
        [new(ClaimTypes.Name, name), .. rights.Select(right => new Claim(ClaimType, right.ToString()))];

    /// <summary>The rights of who asks.</summary>
    public static ImmutableArray<Right> Of(ClaimsPrincipal caller) =>
        [.. All.Where(right => caller.HasClaim(ClaimType, right.ToString()))];

    public static bool Has(ClaimsPrincipal caller, Right right) => caller.HasClaim(ClaimType, right.ToString());

    /// <summary>The rejection of a caller who would grant or take over a permission that they lack.</summary>
    public static ProblemResult? Exceed(ImmutableArray<Right> rights, ClaimsPrincipal caller) =>
        rights.Except(Of(caller)).ToList() is { Count: > 0 } missing
            ? new ProblemResult(ProblemType.Forbidden,
                "You cannot grant permissions that you lack, or manage a user who has them: "
                + string.Join(", ", missing.Select(right => right.ToString().ToLowerInvariant())) + ".") : null;

    /// <summary>What these endpoints need, reading included.</summary>
    public static T Need<T>(this T endpoints, Right right) where T : IEndpointConventionBuilder =>
        endpoints.WithMetadata(new NeededRight(right, ForReading: true));

    /// <summary>What these endpoints need where they change something.</summary>
    public static T NeedForChanges<T>(this T endpoints, Right right) where T : IEndpointConventionBuilder =>
        endpoints.WithMetadata(new NeededRight(right, ForReading: false));

    /// <summary>Asks for the rights, when all endpoints have said what they need.</summary>
    public static RouteGroupBuilder WithRights(this RouteGroupBuilder api)
    {
        ((IEndpointConventionBuilder)api).Finally(static endpoint =>
        {
            if (NeededBy(endpoint.Metadata) is not { } right) return;
            endpoint.Metadata.Add(new AuthorizeAttribute(right.ToString()));
            endpoint.Metadata.Add(new MayAnswer([ProblemType.Forbidden]));
        });
        return api;
    }

    /// <summary>The right that an endpoint needs; null: any token will do.</summary>
    public static Right? NeededBy(IEnumerable<object> metadata)
    {
        var all = metadata.ToList();
        var needed = all.OfType<NeededRight>().LastOrDefault();
        return needed is { ForReading: true } || Changes(all) ? needed?.Right ?? Right.Operate : null;
    }

    /// <summary>Whether an endpoint changes something.</summary>
    public static bool Changes(IEnumerable<object> metadata) =>
        !metadata.OfType<ChangesNothing>().Any()
        && metadata.OfType<HttpMethodMetadata>().Any(static one => one.HttpMethods.Any(static method =>
            !HttpMethods.IsGet(method) && !HttpMethods.IsHead(method)));
}

/// <summary>Endpoint metadata: the right that it needs.</summary>
internal sealed record NeededRight(Right Right, bool ForReading);

/// <summary>Endpoint metadata: it only answers a question, whatever its method.</summary>
internal sealed class ChangesNothing
{
    public static readonly ChangesNothing Yes = new();
}
