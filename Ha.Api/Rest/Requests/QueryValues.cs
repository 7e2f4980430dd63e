using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.Rest.Requests;

/// <summary>Parses query values: enum words as the JSON spells them, limits and times.</summary>
internal static class QueryValues
{
    /// <summary>The enum's values as spelled in JSON.</summary>
    public static ImmutableArray<string> Of<TEnum>() where TEnum : struct, Enum =>
        [.. Enum.GetNames<TEnum>().Select(JsonNamingPolicy.CamelCase.ConvertName)];

    public static ImmutableArray<TEnum> Parse<TEnum>(
        string[]? words, string pointer, ImmutableArray<ProblemError>.Builder errors) where TEnum : struct, Enum
    {
        var known = Of<TEnum>();
        var values = ImmutableArray.CreateBuilder<TEnum>();
        foreach (var word in words ?? [])
        {
            if (known.IndexOf(word) is var at and >= 0) values.Add(Enum.GetValues<TEnum>()[at]);
            else errors.Add(new(pointer, $"Unknown value '{word}'. One of: {string.Join(", ", known)}."));
        }
        return values.ToImmutable();
    }

    public static int Limit(string? text, int usual, int max, ImmutableArray<ProblemError>.Builder errors)
    {
        if (text is null) return usual;
        if (Unsigned.TryParse(text, out int limit) && limit >= 1 && limit <= max) return limit;
        errors.Add(new("?limit", $"Must be a number from 1 to {max}."));
        return usual;
    }

    public static DateTimeOffset? Time(string? text, string pointer, ImmutableArray<ProblemError>.Builder errors)
    {
        if (text is null) return null;
        if (DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time))
            return time;
        errors.Add(new(pointer, "Must be an RFC 3339 time, for example 2026-11-22T03:00:00Z."
            // In a query a plus sign means a space.
            + (text.Contains(' ') ? " Write the + of an offset as %2B: 2026-11-22T03:00:00%2B01:00." : "")));
        return null;
    }
}
