using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace Ha.Api.Alerts.Webhooks.Services;

/// <summary>A URL that has a credential in its path.</summary>
/// <param name="Prefix">Everything before the credential, starting with the scheme.</param>
/// <param name="Suffix">The rest of the path.</param>
/// <param name="Query">The query with its question mark, or empty.</param>
internal sealed record TokenUrl(string Prefix, string Token, string Suffix, string Query)
{
    public const string Mask = "***";

    public string WithoutQuery => Prefix + Token + Suffix;

    public Dictionary<string, StringValues> Parameters => QueryHelpers.ParseQuery(Query);

    /// <summary>Splits a URL whose path ends with <c>/{marker}TOKEN{suffix}</c>; null if it does not.</summary>
    public static TokenUrl? Parse(string url, string marker = "", string suffix = "")
    {
        if (!Uri.TryCreate(url, UriKind.Absolute, out var uri) || uri.UserInfo.Length > 0 || uri.Fragment.Length > 0
            || !uri.AbsolutePath.EndsWith(suffix, StringComparison.Ordinal)) return null;
        var path = uri.AbsolutePath[..^suffix.Length];
        var segment = path.LastIndexOf('/') + 1;
        if (segment == 0 || !path.AsSpan(segment).StartsWith(marker, StringComparison.Ordinal)) return null;
        var start = segment + marker.Length;
        return new(uri.GetLeftPart(UriPartial.Authority) + path[..start], path[start..], suffix, uri.Query);
    }

    public string With(string token) => Prefix + token + Suffix + Query;

    /// <summary>Keeps the credential out of logs.</summary>
    public override string ToString() => With(Mask);
}
