namespace Ha.Core.Engine.Membership;

/// <summary>Which members have said in a status that they are in the view that this node has installed.</summary>
/// <remarks>
/// <see cref="ViewAgreement"/> calls <see cref="Begin"/> with each view, and asks about that one only.
/// </remarks>
internal sealed class ViewConfirmations(EngineOptions options, EngineStep step, NodeTable nodes)
{
    private ulong confirmed;
    private MonotonicTime installedAt;
    private MonotonicTime confirmedAt;

    /// <summary>This node has installed a view.</summary>
    public void Begin()
    {
        confirmed = NodeTable.Bit(nodes.LocalIndex);
        installedAt = step.At;
        confirmedAt = default;
    }

    /// <summary>Whether a peer has been in the view.</summary>
    public bool Has(Peer peer) => (confirmed & NodeTable.Bit(peer.Index)) != 0;

    /// <summary>Whether all members have.</summary>
    public bool AreComplete(MembershipView view)
    {
        var all = true;
        foreach (var peer in nodes.Peers)
        {
            if (!view.Contains(peer.Member)) continue;
            if (peer.AnnouncedView == view.Id) confirmed |= NodeTable.Bit(peer.Index);
            all &= Has(peer);
        }

        return all;
    }

    /// <summary>Since when that is known here; null while it is not.</summary>
    public MonotonicTime? CompleteSince(MembershipView view)
    {
        if (!AreComplete(view)) return null;
        if (confirmedAt == default) confirmedAt = step.At;
        return confirmedAt;
    }

    /// <summary>Whether a member has acknowledged the view and will not come in: it has promised a newer one.</summary>
    public bool HaveFailed(MembershipView view, ulong highestEpoch)
    {
        if (AreComplete(view)) return false;
        if (step.At >= installedAt + (options.Keepalive * 4)) return true;
        if (highestEpoch <= view.Id.Epoch) return false;
        // A newer one was proposed, and a member stays outside although it has heard this node after the commit.
        foreach (var peer in nodes.Peers)
        {
            if (view.Contains(peer.Member) && !Has(peer) && peer.Echo.SentAt >= installedAt) return true;
        }

        return false;
    }
}
