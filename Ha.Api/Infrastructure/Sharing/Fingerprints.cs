using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Infrastructure.Sharing;

/// <summary>
/// The credentials that a record has had, as short hashes. They show whether a credential that another node reports
/// was replaced. The set is bounded; a full one no longer proves that a credential is new.
/// </summary>
internal static class Fingerprints
{
    public const int Max = 64;
    private const int Length = 12;

    public static string Of(string credential) => Secrets.HashOf(credential)[..Length];

    public static ImmutableArray<string> Union(ImmutableArray<string> known, params IEnumerable<string> more) =>
        [.. known.Union(more).Order(StringComparer.Ordinal).Take(Max)];
}
