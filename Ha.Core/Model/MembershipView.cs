namespace Ha.Core.Model;

/// <summary>One member of a view: a generation of a node.</summary>
/// <param name="Node">Index in the order of ha.cf.</param>
public readonly record struct Member(int Node, uint Generation);

/// <summary>
/// A set of nodes that agreed to act together. Every member has acknowledged it. The first member in the order of ha.cf
/// coordinates, so no election is needed.
/// </summary>
/// <param name="Members">Members in the order of ha.cf; never empty.</param>
public sealed record MembershipView(ViewId Id, ImmutableArray<Member> Members)
{
    public const int MaxNodes = 16;

    public int Coordinator => Members[0].Node;

    /// <summary>Whether any generation of a node is a member.</summary>
    public bool Contains(int node)
    {
        foreach (var member in Members)
        {
            if (member.Node == node) return true;
        }

        return false;
    }

    /// <summary>Whether this generation of a node is a member.</summary>
    public bool Contains(Member member)
    {
        // Called several times per step; the comparer of ImmutableArray costs ten times as much.
        foreach (var one in Members)
        {
            if (one.Node == member.Node && one.Generation == member.Generation) return true;
        }

        return false;
    }
}
