using Ha.Core.Configuration.Documents;

namespace Ha.Core.Configuration.Versions;

/// <summary>
/// Two configurations of which neither derives from the other (S5). All members run one of them and retain their own,
/// until an operator picks one as a version newer than both.
/// </summary>
public sealed record ConfigurationConflict
{
    public required string Node { get; init; }

    public required ConfigurationAncestor Own { get; init; }

    public required string Peer { get; init; }

    public required ConfigurationAncestor Other { get; init; }

    /// <summary>Other nodes whose configuration does not derive from this node's either, without duplicates.</summary>
    public ImmutableArray<ConflictingNode> Further { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The newest possible common ancestor; null if this node retains none.</summary>
    public ConfigurationVersion? Predecessor { get; init; }

    /// <summary>This node's changes from the predecessor; empty without one.</summary>
    public ImmutableArray<ConfigurationChange> OwnChanges { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>
    /// The peer's changes from the predecessor, or else from this node's version. Empty until fetched.
    /// </summary>
    public ImmutableArray<ConfigurationChange> OtherChanges { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Contains no hash, which would confirm a guess of a masked value.</summary>
    public Message Message => Own.Version == Other.Version
        ? VersionConflictMessages.VersionConflictInContent(Node, Peer, Own.Version.ToString(), FurtherClauses)
        : VersionConflictMessages.VersionConflictInHistory(
            Node, Own.Version.ToString(), Peer, Other.Version.ToString(), FurtherClauses);

    private IReadOnlyList<Message> FurtherClauses => [.. Further.Select(static further =>
        VersionConflictMessages.VersionConflictOtherNode(further.Node, further.Has.Version.ToString()))];

    /// <summary>Whether the same nodes have the same configurations in both conflicts.</summary>
    public bool IsSameAs(ConfigurationConflict? other) => other is not null
        && (Node, Own, Peer, Other) == (other.Node, other.Own, other.Peer, other.Other)
        && Further.SequenceEqual(other.Further);

    /// <param name="history">This node's configurations; not empty.</param>
    /// <param name="document">The peer's configuration; null until it is fetched.</param>
    public static ConfigurationConflict Between(ConfigurationHistory history, string node, string peer,
        ConfigurationOffer offer, ConfigurationDocument? document)
    {
        var own = history.Current ?? throw new ArgumentException("There is no own configuration.", nameof(history));
        var predecessor = history.Records.LastOrDefault(record => record.Version < own.Version
            && record.Version < offer.Version && (offer.Ancestors.IsEmpty || offer.Ancestors.Any(
                ancestor => ancestor.Version == record.Version && ancestor.Hash == record.Hash)));
        return new ConfigurationConflict
        {
            Node = node,
            Own = new ConfigurationAncestor(own.Version, own.Hash),
            Peer = peer,
            Other = new ConfigurationAncestor(offer.Version, offer.Hash),
            Predecessor = predecessor?.Version,
            OwnChanges = predecessor is null ? []
                : ConfigurationDiff.Between(predecessor.Document, own.Document),
            OtherChanges = document is null ? []
                : ConfigurationDiff.Between((predecessor ?? own).Document, document),
        };
    }
}

public sealed record ConflictingNode(string Node, ConfigurationAncestor Has);
