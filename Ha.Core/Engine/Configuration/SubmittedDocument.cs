using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Engine.Configuration;

/// <param name="Operation">Id of the operation; empty before it has one.</param>
/// <param name="Version">The version that it was made from.</param>
internal sealed record SubmittedDocument(
    string Operation, ConfigurationVersion Version, string Hash, ReadOnlyMemory<byte> Text)
{
    /// <summary>Null for a version from the history that has not been parsed again.</summary>
    public ProposedConfiguration? Proposed { get; init; }
}
