namespace Ha.Core.Policy.Model;

/// <summary>A reason for or against running a resource on a node. It becomes text only for output.</summary>
/// <param name="Subject">The resource, constraint, health check or node that it refers to; may be empty.</param>
/// <param name="Detail">Text from a node's report, or the nodes of a colocated resource; may be empty.</param>
public sealed record NodeReason(NodeReasonKind Kind, string Subject = "", string Detail = "")
{
    /// <summary>The reason of a configured location constraint with a node and a positive score.</summary>
    public static NodeReason Preferred { get; } = new(NodeReasonKind.Preferred);

    public int Count { get; init; }

    /// <summary>The migration threshold; 0 if it is not shown.</summary>
    public int Limit { get; init; }

    /// <summary>The failure or measurement behind the reason; null if there is none.</summary>
    public Message? Evidence { get; init; }

    /// <summary>The reason as a predicate that follows the name of the node.</summary>
    public Message Describe() => NodeReasonMessages.PlacementNodeReason(Kind, Subject, Detail, Count, Limit, Evidence);
}

/// <summary>One contribution to the score of a node.</summary>
/// <param name="Score">0 for a reason that is only informative.</param>
public readonly record struct ScorePart(NodeReason Reason, int Score, bool ShowsScore);
