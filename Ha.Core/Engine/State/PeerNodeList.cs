namespace Ha.Core.Engine.State;

/// <summary>How the nodes in a peer's ha.cf differ from those in this node's.</summary>
internal sealed class PeerNodeList
{
    private ulong missing;

    /// <summary>They stand in another order.</summary>
    public bool IsInOtherOrder { get; private set; }

    /// <summary>All nodes are listed there.</summary>
    public bool IsComplete => missing == 0;

    /// <summary>A node is not listed there.</summary>
    /// <param name="node">Its index here.</param>
    public bool Lacks(int node) => (missing & NodeTable.Bit(node)) != 0;

    /// <summary>The peer has told its list; none from an older node.</summary>
    /// <param name="list">The names in its ha.cf.</param>
    /// <param name="ours">Those in this node's.</param>
    public void Read(ImmutableArray<string> list, ImmutableArray<string> ours)
    {
        IsInOtherOrder = false;
        missing = 0;
        if (list.IsEmpty) return;
        var last = -1;
        for (var node = 0; node < ours.Length; node++)
        {
            var place = list.IndexOf(ours[node]);
            if (place < 0) missing |= NodeTable.Bit(node);
            else if (place < last) IsInOtherOrder = true;
            else last = place;
        }
    }
}
