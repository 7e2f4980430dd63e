namespace Ha.Core.Configuration.Versions;

/// <summary>
/// Two configurations of which neither derives from the other (S5). All members run one of them and retain their own,
/// until a merge or an operator's choice becomes a version newer than both.
/// </summary>
public sealed record ConfigurationConflict
{
    public required string Node { get; init; }

    public required ConfigurationAncestor Own { get; init; }

    public required string Peer { get; init; }

    public required ConfigurationAncestor Other { get; init; }

    /// <summary>Other nodes whose configuration does not derive from this node's either, without duplicates.</summary>
    public ImmutableArray<ConflictingNode> Further { get; init => field = value.IsDefault ? [] : value; } = [];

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
}

public sealed record ConflictingNode(string Node, ConfigurationAncestor Has);
