namespace Ha.Core.Catalog;

/// <summary>Punctuation for clauses that are nested in messages.</summary>
internal static class Clauses
{
    /// <summary>The period after a clause. A clause that quotes a process may already end with one.</summary>
    public static string PeriodAfter(Message clause) => PeriodAfter(clause.Text);

    /// <summary>The period to append to quoted text; empty if the text already ends a sentence.</summary>
    public static string PeriodAfter(string text) => text is [.., '.' or '?' or '!'] ? "" : ".";

    public static string WithPeriod(string text) => text + PeriodAfter(text);

    /// <summary>The text without its final period. An ellipsis stays: the API masks the word before it.</summary>
    public static string WithoutPeriod(string text) => text is [.., not '.', '.'] ? text[..^1] : text;

    /// <summary>The texts of a list. Their facts are dropped, because they would share their names.</summary>
    public static string Join(string separator, IReadOnlyList<Message> clauses) =>
        string.Join(separator, clauses.Select(static clause => clause.Text));

    /// <summary>The texts of a list, as in "a, b and c".</summary>
    public static string Enumerate(IReadOnlyList<Message> clauses) =>
        ListText.And(clauses.Select(static clause => clause.Text));

    public static string Capitalize(string clause) =>
        clause.Length == 0 ? "" : char.ToUpperInvariant(clause[0]) + clause[1..];
}
