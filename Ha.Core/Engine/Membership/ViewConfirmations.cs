namespace Ha.Core.Engine.Membership;

/// <summary>Which members have said in a status that they are in the view that this node has installed.</summary>
internal sealed class ViewConfirmations(EngineOptions options, EngineStep step, NodeTable nodes)
{
    private ulong confirmed;
    private MonotonicTime confirmedAt;

    public MonotonicTime InstalledAt { get; private set; }

    public void Begin()
    {
        confirmed = NodeTable.Bit(nodes.LocalIndex);
        InstalledAt = step.At;
        confirmedAt = default;
    }

    public bool Has(Peer peer) => (confirmed & NodeTable.Bit(peer.Index)) != 0;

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
        if (step.At >= InstalledAt + (options.Keepalive * 4)) return true;
        if (highestEpoch <= view.Id.Epoch) return false;
        // A newer view was proposed, and a member has not joined although it has echoed a later heartbeat.
        foreach (var peer in nodes.Peers)
        {
            if (view.Contains(peer.Member) && !Has(peer) && peer.Echo.SentAt >= InstalledAt) return true;
        }

        return false;
    }
}
