using Ha.Core.Configuration.Documents;

namespace Ha.Core.Configuration.Versions;

/// <summary>
/// Two configurations of which neither comes from the other (S5). While it lasts all members run one of them and keep
/// their own; an operator picks one, which becomes a version newer than both.
/// </summary>
public sealed record ConfigurationConflict
{
    /// <summary>This node.</summary>
    public required string Node { get; init; }

    /// <summary>Its version.</summary>
    public required ConfigurationAncestor Own { get; init; }

    /// <summary>The other node.</summary>
    public required string Peer { get; init; }

    /// <summary>Its version.</summary>
    public required ConfigurationAncestor Other { get; init; }

    /// <summary>Further nodes whose configuration does not come from this node's either, each once.</summary>
    public ImmutableArray<ConflictingNode> Further { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The newest version that both may come from; null when this node keeps none.</summary>
    public ConfigurationVersion? Predecessor { get; init; }

    /// <summary>What this node's differs in from the predecessor; without one, nothing.</summary>
    public ImmutableArray<ConfigurationChange> OwnChanges { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>
    /// What the other's differs in from the predecessor; without one, from this node's. Empty until it was fetched.
    /// </summary>
    public ImmutableArray<ConfigurationChange> OtherChanges { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>What happened and what to do. It has no hash, which would confirm a guess of a masked value.</summary>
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

    /// <summary>Describes a conflict.</summary>
    /// <param name="history">This node's configurations; not empty.</param>
    /// <param name="node">Name of this node.</param>
    /// <param name="peer">Name of the other.</param>
    /// <param name="offer">The other node's offer.</param>
    /// <param name="document">The other's document; null until it was fetched.</param>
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

/// <summary>Whose configuration is in conflict, and which it is.</summary>
/// <param name="Node">The node.</param>
/// <param name="Has">Its version and content.</param>
public sealed record ConflictingNode(string Node, ConfigurationAncestor Has);
