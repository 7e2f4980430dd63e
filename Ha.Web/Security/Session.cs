using System.Globalization;
using System.Security.Claims;
using Ha.Web.Model;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ha.Web.Security;

/// <summary>
/// A user's session. The bearer token is stored only in the encrypted cookie. A session expires <see cref="Lifetime"/>
/// after sign-in regardless of activity, which covers a shift at a wallboard. Signing out ends it immediately
/// everywhere.
/// </summary>
internal static class Session
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromHours(12);
    private const string TokenClaim = "ha:token";
    private const string EndsClaim = "ha:ends";
    private const string IdClaim = "ha:session";
    private const string FromClaim = "ha:from";
    private const string UserClaim = "ha:user";

    /// <summary>A session with an API token. The oldest APIs report no name, and call every token operator.</summary>
    public static ClaimsPrincipal Begin(string token, DateTimeOffset now, string from = "", string? name = null) =>
        Principal(token, now, from, name ?? "operator", Guid.NewGuid().ToString("N"));

    /// <summary>A session that the API has issued. It has the API's id, so signing out revokes its token.</summary>
    public static ClaimsPrincipal Begin(SignInResult session, DateTimeOffset now, string from) =>
        Principal(session.Token!, now, from, session.Name, session.Session!, new Claim(UserClaim, "true"));

    /// <summary>Whether the session began with a password or single sign-on, and not with an API token.</summary>
    public static bool IsOfUser(ClaimsPrincipal user) => user.FindFirst(UserClaim) is not null;

    /// <summary>The page to open after signing in. A crafted link may point to another host.</summary>
    public static string LocalUrl(string? requested) => RedirectHttpResult.IsLocalUrl(requested) ? requested! : "/";

    /// <exception cref="InvalidOperationException">No user is signed in.</exception>
    public static string Token(ClaimsPrincipal user) =>
        user.FindFirstValue(TokenClaim) ?? throw new InvalidOperationException("No user is signed in.");

    public static Fingerprints FingerprintsOf(ClaimsPrincipal user) => new($"{Token(user)}\n{Id(user)}");

    /// <summary>The address that the user signed in from; null if unknown.</summary>
    public static string? From(ClaimsPrincipal user) =>
        user.FindFirstValue(FromClaim) is { Length: > 0 } from ? from : null;

    /// <summary>Also applies to a page that was opened before the session ended.</summary>
    public static bool HasEnded(ClaimsPrincipal user, DateTimeOffset now) =>
        Ends(user) is not { } ends || now.ToUnixTimeSeconds() >= ends || EndedSessions.Contains(Id(user));

    /// <summary>Ends the session for every page and every copy of its cookie.</summary>
    public static void End(ClaimsPrincipal user, DateTimeOffset now)
    {
        if (Ends(user) is { } ends) EndedSessions.Add(Id(user), ends, now);
    }

    /// <summary>Checks on each request that the session has not ended, and that the request has its key.</summary>
    public static async Task ValidateAsync(CookieValidatePrincipalContext cookie)
    {
        var (context, user) = (cookie.HttpContext, cookie.Principal!);
        var time = context.RequestServices.GetRequiredService<TimeProvider>();
        var hasKey = await SessionKey.IsPresentedAsync(context.Request, user);
        // Pages only: files and the sign-in form show nothing of the cluster.
        if (hasKey && !HasEnded(user, time.GetUtcNow())
            && context.GetEndpoint()?.Metadata.GetMetadata<IAuthorizeData>() is not null)
        {
            await context.RequestServices.GetRequiredService<ClusterSignOuts>().CheckAsync(user);
        }

        if (HasEnded(user, time.GetUtcNow()))
        {
            cookie.RejectPrincipal();
            await context.SignOutAsync();
        }
        else if (!hasKey)
        {
            cookie.RejectPrincipal();
            PageLoader.NoteMissingKey(context);
        }
    }

    private static ClaimsPrincipal Principal(
        string token, DateTimeOffset now, string from, string name, string id, params Claim[] more) =>
        new(new ClaimsIdentity(
        [
            new(TokenClaim, token), new(IdClaim, id), new(FromClaim, from), new(ClaimTypes.Name, name),
            new(EndsClaim, (now + Lifetime).ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture)), .. more,
        ], CookieAuthenticationDefaults.AuthenticationScheme));

    private static long? Ends(ClaimsPrincipal user) =>
        long.TryParse(user.FindFirstValue(EndsClaim), CultureInfo.InvariantCulture, out var ends) ? ends : null;

    public static string Id(ClaimsPrincipal user) => user.FindFirstValue(IdClaim) ?? "";
}
