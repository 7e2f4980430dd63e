using Ha.Core.Configuration.Documents;

namespace Ha.Core.Compatibility.Pacemaker.Import;

/// <summary>What importing a CIB gave.</summary>
/// <param name="Document">The document; null when the text is no CIB, which the only line explains.</param>
/// <param name="Nodes">Names of the nodes, as ha.cf must list them.</param>
/// <param name="Lines">What became of each element of the configuration, by line.</param>
public sealed record CibImporting(
    ConfigurationDocument? Document, ImmutableArray<string> Nodes, ImmutableArray<CibImportLine> Lines)
{
    /// <summary>What protects data in the CIB and would not in the document, a sentence each.</summary>
    public ImmutableArray<string> LostProtection { get; init; } = [];
}
