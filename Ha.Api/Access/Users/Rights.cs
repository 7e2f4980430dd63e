using System.Security.Claims;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.Authorization;

namespace Ha.Api.Access.Users;

/// <summary>
/// Maps requests to permissions. Changes need <see cref="Right.Operate"/> by default, so an unmarked endpoint is closed
/// to read-only users.
/// </summary>
internal static class Rights
{
    private const string ClaimType = "right";

    /// <summary>The permissions of the token that the first start creates.</summary>
    public static readonly ImmutableArray<Right> OfFirstToken =
        [Right.Read, Right.Operate, Right.Configure, Right.Administer];

    public static readonly ImmutableArray<Right> All = [.. Enum.GetValues<Right>()];

    public static void AddTo(AuthorizationBuilder rules, string scheme)
    {
        foreach (var right in All)
        {
            rules.AddPolicy(right.ToString(), rule =>
                rule.AddAuthenticationSchemes(scheme).RequireClaim(ClaimType, right.ToString()));
        }
    }

    public static IEnumerable<Claim> Claims(string name, IEnumerable<Right> rights) =>
        [new(ClaimTypes.Name, name), .. rights.Select(right => new Claim(ClaimType, right.ToString()))];

    public static ImmutableArray<Right> Of(ClaimsPrincipal caller) =>
        [.. All.Where(right => caller.HasClaim(ClaimType, right.ToString()))];

    public static bool Has(ClaimsPrincipal caller, Right right) => caller.HasClaim(ClaimType, right.ToString());

    /// <summary>The rejection of a caller who would grant or take over a permission that they lack.</summary>
    public static ProblemResult? Exceed(ImmutableArray<Right> rights, ClaimsPrincipal caller) =>
        rights.Except(Of(caller)).ToList() is { Count: > 0 } missing
            ? new ProblemResult(ProblemType.Forbidden,
                "You cannot grant permissions that you lack, or manage a user who has them: "
                + string.Join(", ", missing.Select(right => right.ToString().ToLowerInvariant())) + ".") : null;

    /// <summary>Requires a permission for all requests, including reads.</summary>
    public static T Need<T>(this T endpoints, Right right) where T : IEndpointConventionBuilder =>
        endpoints.WithMetadata(new NeededRight(right, ForReading: true));

    public static T NeedForChanges<T>(this T endpoints, Right right) where T : IEndpointConventionBuilder =>
        endpoints.WithMetadata(new NeededRight(right, ForReading: false));

    /// <summary>Enforces the permissions after all endpoints have declared theirs.</summary>
    public static RouteGroupBuilder WithRights(this RouteGroupBuilder api)
    {
        ((IEndpointConventionBuilder)api).Finally(static endpoint =>
        {
            if (NeededBy(endpoint.Metadata) is { } right)
                endpoint.Metadata.Add(new AuthorizeAttribute(right.ToString()));
        });
        return api;
    }

    /// <summary>Null if any valid token suffices.</summary>
    public static Right? NeededBy(IEnumerable<object> metadata)
    {
        var all = metadata.ToList();
        var needed = all.OfType<NeededRight>().LastOrDefault();
        return needed is { ForReading: true } || Changes(all) ? needed?.Right ?? Right.Operate : null;
    }

    public static bool Changes(IEnumerable<object> metadata) =>
        !metadata.OfType<ChangesNothing>().Any()
        && metadata.OfType<HttpMethodMetadata>().Any(static other => other.HttpMethods.Any(static method =>
            !HttpMethods.IsGet(method) && !HttpMethods.IsHead(method)));
}

internal sealed record NeededRight(Right Right, bool ForReading);

/// <summary>Endpoint metadata: read-only, regardless of the HTTP method.</summary>
internal sealed class ChangesNothing
{
    public static readonly ChangesNothing Yes = new();
}
