namespace Ha.Core.Compatibility.Pacemaker.Import;

/// <param name="Document">Null if the text is not a CIB; the only line then explains why.</param>
/// <param name="Nodes">Names of the nodes, as ha.cf must list them.</param>
/// <param name="Lines">The outcome of each element, in file order.</param>
public sealed record CibImportResult(
    ConfigurationDocument? Document, ImmutableArray<string> Nodes, ImmutableArray<CibImportLine> Lines)
{
    /// <summary>One message for each data safeguard of the CIB that the import loses.</summary>
    public ImmutableArray<string> LostProtection { get; init; } = [];
}
