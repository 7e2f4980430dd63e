using System.Buffers;

namespace Ha.Api.Access.Users;

/// <summary>Rules for the names of users and API tokens. Both appear as actors, so they share one namespace.</summary>
internal static class UserNames
{
    public const int MaxLength = 64;
    public const string Rule = "Must be 1 to 64 ASCII letters, digits, spaces and . @ _ -";
    private const int SuffixLength = 8;

    private static readonly SearchValues<char> Characters =
        SearchValues.Create("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789 .@_-");

    public static bool IsValid(string? name) =>
        name?.Trim() is { Length: > 0 and <= MaxLength } && !name.AsSpan().ContainsAnyExcept(Characters);

    /// <summary>Why a name is not available; null if it is.</summary>
    public static string? Conflict(string name, IEnumerable<string> others) =>
        name.Trim().StartsWith("operator", StringComparison.OrdinalIgnoreCase)
            ? "Names that begin with 'operator' are reserved for the cluster's own tokens. Choose another name."
        : others.Contains(name.Trim(), StringComparer.OrdinalIgnoreCase)
            ? $"A user or API token is already named '{name.Trim()}'. Choose another name." : null;

    public static string Suffix(string id) => $"-{id[Math.Max(0, id.Length - SuffixLength)..]}";

    /// <summary>Appends the end of the id to a name that another record had first.</summary>
    public static string MakeUnique(string name, string id) =>
        name[..Math.Min(name.Length, MaxLength - SuffixLength - 1)] + Suffix(id);

    /// <summary>The actor for a provider's user. No local name has parentheses, so it cannot impersonate one.</summary>
    public static string OfProviderUser(string name)
    {
        const string Marker = " (sso)";
        return string.Concat(name.Take(MaxLength - Marker.Length).Select(static c => Characters.Contains(c) ? c : '_'))
            + Marker;
    }
}
