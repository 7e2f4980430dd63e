namespace Ha.Web.Model;

/// <summary>What <c>drafts.js</c> has restored of a page's forms. Fields are named by their labels.</summary>
/// <param name="Forms">The number of forms that have their input back.</param>
/// <param name="Lost">The number of forms whose input was too large to store, or is damaged.</param>
/// <param name="Unplaced">The number of forms that did not appear. Their input is kept for the next reload.</param>
/// <param name="Secrets">The fields whose input was not stored.</param>
/// <param name="Skipped">The fields whose input no longer fits the form.</param>
/// <param name="Outdated">The names of the forms whose object has changed since the input began.</param>
public sealed record Restoration(
    int Forms, int Lost, int Unplaced, ImmutableArray<string> Secrets, ImmutableArray<string> Skipped,
    ImmutableArray<string> Outdated);
