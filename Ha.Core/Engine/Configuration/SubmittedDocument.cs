using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Engine.Configuration;

/// <summary>A document that an operator gave to this node.</summary>
/// <param name="Operation">Id of the operation; empty before it has one.</param>
/// <param name="Version">The version that it was made from.</param>
/// <param name="Hash">Its hash.</param>
/// <param name="Text">The document.</param>
internal sealed record SubmittedDocument(
    string Operation, ConfigurationVersion Version, string Hash, ReadOnlyMemory<byte> Text)
{
    /// <summary>What reading it gave; null for one out of the history that has not been read again.</summary>
    public ProposedConfiguration? Proposed { get; init; }
}
