namespace Ha.Web.Model;

/// <summary>Converts between the text of form fields and the values of the API.</summary>
public static class FormText
{
    private const StringSplitOptions Trimmed = StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries;

    public static string? Optional(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();

    /// <summary>Splits at commas and white space.</summary>
    public static ImmutableArray<string> Items(string? text) => [.. text?.Split([',', ' ', '\t', '\n'], Trimmed) ?? []];

    public static ImmutableArray<string> Lines(string? text) => [.. text?.Split('\n', Trimmed) ?? []];

    public static string Join(IEnumerable<string> items) => string.Join(", ", items);

    /// <summary>An enum value as the API spells it; any other value unchanged.</summary>
    public static string Word(object? value) =>
        value is Enum ? JsonNamingPolicy.CamelCase.ConvertName($"{value}") : $"{value}";

    /// <summary>Whether each word of a search occurs in one of the texts.</summary>
    public static bool Matches(string? search, IEnumerable<string> texts) =>
        Items(search).All(word => texts.Any(text => text.Contains(word, StringComparison.OrdinalIgnoreCase)));

    /// <summary>Parses an optional number. The API checks its range.</summary>
    public static int? Number(string? text, string pointer, List<ProblemError> errors)
    {
        if (int.TryParse(text, out var number)) return number;
        if (Optional(text) is not null) errors.Add(new(pointer, "Enter a whole number."));
        return null;
    }

    public static string Required(string? text, string pointer, List<ProblemError> errors)
    {
        if (Optional(text) is { } value) return value;
        errors.Add(new(pointer, "This field is required."));
        return "";
    }
}
