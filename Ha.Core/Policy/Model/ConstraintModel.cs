using Ha.Core.Policy.Rules;

namespace Ha.Core.Policy.Model;

/// <summary>A resource's preference for or against nodes.</summary>
public sealed record LocationConstraint
{
    public required string Id { get; init; }

    public required string Resource { get; init; }

    /// <summary>Null if <see cref="Rule"/> selects the nodes.</summary>
    public string? Node { get; init; }

    /// <summary>Score for the node, or for every node that matches the rule.</summary>
    public int Score { get; init; }

    /// <summary>Node attribute that holds the score instead; null when <see cref="Score"/> counts.</summary>
    public string? ScoreAttribute { get; init; }

    /// <summary>Null for a fixed node.</summary>
    public Rule? Rule { get; init; }

    /// <summary>The reason that it represents; null if output names the constraint's id instead.</summary>
    public NodeReason? Why { get; init; }

    /// <summary>Whether the resource's state is probed where it may not run.</summary>
    public ResourceDiscovery Discovery { get; init; } = ResourceDiscovery.Always;
}

public enum ResourceDiscovery
{
    Always,

    /// <summary>Not on this constraint's nodes.</summary>
    Never,

    /// <summary>Only on the nodes of exclusive constraints.</summary>
    Exclusive,
}

/// <summary>One resource placed relative to another.</summary>
public sealed record ColocationConstraint
{
    public required string Id { get; init; }

    public required string Dependent { get; init; }

    public required string Primary { get; init; }

    /// <summary>Positive: together; negative: apart; infinite: must.</summary>
    public required int Score { get; init; }

    /// <summary>Node attribute whose equal values count as the same place.</summary>
    public string NodeAttribute { get; init; } = "#uname";

    /// <summary>Whether the dependent's preferences influence the primary's placement.</summary>
    public bool Influence { get; init; } = true;
}

public enum OrderKind
{
    /// <summary>The second action never runs without the first.</summary>
    Mandatory,

    /// <summary>Only when both happen in one transition.</summary>
    Optional,

    /// <summary>Never at the same time.</summary>
    Serialize,
}

public enum OrderedAction
{
    Start,

    Stop,
}

/// <summary>One action after others.</summary>
public sealed record OrderConstraint
{
    public required string Id { get; init; }

    /// <summary>Ids of the resources that come first; several only for a set of which one is enough.</summary>
    public required ImmutableArray<string> First { get; init; }

    public OrderedAction FirstAction { get; init; }

    public required string Then { get; init; }

    public OrderedAction ThenAction { get; init; }

    public OrderKind Kind { get; init; }

    /// <summary>Whether the opposite actions are ordered the other way round.</summary>
    public bool Symmetrical { get; init; } = true;

    /// <summary>Whether a clone's <c>clone-min</c> applies instead of all its instances; false in sets.</summary>
    public bool CountsCopies { get; init; }

    /// <summary>Whether all of <see cref="First"/> (and all instances of a clone) are needed, or one is
    /// enough.</summary>
    public bool RequireAll { get; init; } = true;
}
