namespace Ha.Core.Engine.State;

/// <summary>How the nodes in a peer's ha.cf differ from those in this node's.</summary>
internal sealed class PeerNodeList
{
    private ulong missing;

    public bool IsInOtherOrder { get; private set; }

    public bool IsComplete => missing == 0;

    public bool Lacks(int node) => (missing & NodeTable.Bit(node)) != 0;

    public void Read(ImmutableArray<string> list, ImmutableArray<string> ours)
    {
        IsInOtherOrder = false;
        missing = 0;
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
