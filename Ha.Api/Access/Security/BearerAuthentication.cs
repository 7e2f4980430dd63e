using System.Security.Claims;
using System.Text.Encodings.Web;
using Ha.Api.Access.Tokens;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.Extensions.Options;
using Microsoft.Net.Http.Headers;

namespace Ha.Api.Access.Security;

/// <summary>
/// Reads the bearer token from the header. Only the hub also accepts it in the query, because browsers cannot set the
/// header there.
/// </summary>
internal sealed class BearerAuthentication(
    IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory logging, UrlEncoder encoder,
    TokenHolders holders, Sessions sessions, RefusedTokens refused)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, logging, encoder)
{
    public const string SchemeName = "Bearer";

    /// <summary>Holds the token, so that a long-lived connection can revalidate it.</summary>
    public const string TokenClaim = "token";

    /// <summary>The account id of a user who signed in with a password.</summary>
    public const string AccountClaim = "account";
    private const string HeaderPrefix = "Bearer ";

    public static void AddTo(IServiceCollection parts)
    {
        parts.AddRunning<TokenStore>().AddHostedService<RenewalListener>().AddSingleton<RefusedTokens>();
        parts.AddSingleton<TokenHolders>();
        // AddAuthentication would also start data protection, which creates and loads keys that nothing here uses.
        parts.AddAuthenticationCore(static schemes => schemes.DefaultScheme = SchemeName).AddWebEncoders();
        new AuthenticationBuilder(parts).AddScheme<AuthenticationSchemeOptions, BearerAuthentication>(SchemeName, null);
        Rights.AddTo(parts.AddAuthorizationBuilder().SetFallbackPolicy(
            new AuthorizationPolicyBuilder(SchemeName).RequireAuthenticatedUser().Build()), SchemeName);
    }

    protected override Task<AuthenticateResult> HandleAuthenticateAsync() => Task.FromResult(Authenticate());

    private AuthenticateResult Authenticate()
    {
        // Only a request from root's socket comes with its holder.
        var (holder, token) = (Context.Features.Get<TokenHolder>(), Presented() ?? "");
        if (holder is null && token.Length == 0) return AuthenticateResult.NoResult();

        holder ??= holders.Authenticate(token);
        if (holder is null)
        {
            if (!sessions.HasEnded(token)) refused.Count(Context);
            return AuthenticateResult.Fail("The token is not valid.");
        }
        Context.Features.Set(holder.Limit);
        var identity = new ClaimsIdentity(Rights.Claims(holder.Name, holder.Rights), SchemeName, ClaimTypes.Name, null);
        identity.AddClaim(new(TokenClaim, token));
        if (holder.AccountId is { } account) identity.AddClaim(new(AccountClaim, account));
        return AuthenticateResult.Success(new AuthenticationTicket(new ClaimsPrincipal(identity), SchemeName));
    }

    private string? Presented()
    {
        string? header = Request.Headers.Authorization;
        if (header is not null)
            return header.StartsWith(HeaderPrefix, StringComparison.OrdinalIgnoreCase)
                ? header[HeaderPrefix.Length..].Trim() : null;
        return Request.Path.StartsWithSegments(ApiOptions.HubPath, StringComparison.Ordinal)
            ? (string?)Request.Query["access_token"] : null;
    }

    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        if (RefusedTokens.TooMany(Context) is { } wait)
        {
            var slow = new ProblemResult(ProblemType.TooManyRequests,
                "Too many invalid tokens were sent from this address.");
            return (slow with { RetryAfter = wait }).ExecuteAsync(Context);
        }
        Response.Headers[HeaderNames.WWWAuthenticate] = Presented() is null
            ? "Bearer realm=\"ha-api\"" : "Bearer realm=\"ha-api\", error=\"invalid_token\"";
        return (sessions.HasEnded(Presented() ?? "")
            ? new ProblemResult(ProblemType.SessionEnded, "The session has ended. Sign in again.")
            : ProblemMapping.ForStatus(StatusCodes.Status401Unauthorized)).ExecuteAsync(Context);
    }

    protected override Task HandleForbiddenAsync(AuthenticationProperties properties)
    {
        var needed = Rights.NeededBy(Context.GetEndpoint()?.Metadata ?? EndpointMetadataCollection.Empty);
        return (needed is null or Right.Fence ? ProblemMapping.ForStatus(StatusCodes.Status403Forbidden)
            : new ProblemResult(ProblemType.Forbidden,
                $"This request requires the permission '{needed.ToString()!.ToLowerInvariant()}'. An administrator " +
                $"can grant it to {Context.User.Identity?.Name}.")).ExecuteAsync(Context);
    }
}
