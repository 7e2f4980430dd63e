using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Authentication;

namespace Ha.Web.Security;

/// <summary>
/// The second half of a session's credentials. Browsers send a cookie to every port of a host, and so to the backend
/// servers of a virtual IP. The cookie therefore counts only with a key from the browser's local storage, which
/// belongs to one scheme, host and port. The cookie contains the key's hash.
/// </summary>
internal static class SessionKey
{
    /// <summary>The name of the header, form field, query parameter and URL fragment that carry the key.</summary>
    public const string Name = "ha-session-key";

    private const string HashClaim = "ha:key";
    private const int Length = 64;

    /// <summary>Sets the cookie, and returns the URL of a page that passes the key to the browser.</summary>
    public static async Task<string> SignInAsync(HttpContext context, ClaimsPrincipal user, string? page)
    {
        var key = RandomNumberGenerator.GetHexString(Length, lowercase: true);
        user.Identities.Single().AddClaim(new(HashClaim, Hash(key)));
        await context.SignInAsync(user);
        // Browsers send a fragment to no server.
        return $"{Session.LocalUrl(page).Split('#')[0]}#{Name}={key}";
    }

    /// <summary>Whether a request carries the key of a session.</summary>
    public static async Task<bool> IsPresentedAsync(HttpRequest request, ClaimsPrincipal user) =>
        await ReadAsync(request) is { Length: Length } key && Hash(key) == user.FindFirstValue(HashClaim);

    private static async Task<string?> ReadAsync(HttpRequest request)
    {
        // A WebSocket can have no headers of its own.
        if (request.Path.StartsWithSegments("/_blazor")) return request.Query[Name];
        if (request.Headers.TryGetValue(Name, out var header)) return header;
        try
        {
            return request.HasFormContentType
                ? (await request.ReadFormAsync(request.HttpContext.RequestAborted))[Name].ToString() : null;
        }
        catch (Exception error) when (error is IOException or InvalidDataException)
        {
            return null;
        }
    }

    private static string Hash(string key) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key)));
}
