namespace Ha.Core.Engine.Membership;

/// <summary>Decides which peers may be members, and which must be waited for.</summary>
/// <remarks>
/// ha.cf changes node by node, so a peer may list other nodes, or the same ones in another order. Node indexes are
/// therefore local, and a view is sent with the list that its indexes refer to.
/// </remarks>
internal sealed class JoinRules(EngineOptions options, EngineStep step, NodeTable nodes, Workload work,
    Func<Peer, bool> isFenced)
{
    /// <summary>Whether a peer can be a member now.</summary>
    public bool MayJoin(Peer peer) =>
        peer.Product == NodeProduct.HaAppliance && peer.IsAlive && peer.State != NodeState.HalfConnected
        && peer.Status is HeartbeatStatus.Up or HeartbeatStatus.Active
        && peer.ReceivesOurs(work.MaxDeadtime) && peer.Protection?.Refusal is null
        // Confirmed to be off, and heard: until it is known whether the device lied it is no member.
        && !isFenced(peer)
        && !IsLeftOut(peer);

    /// <summary>Whether nothing is proposed before a peer has joined or fallen silent.</summary>
    public bool MustBeWaitedFor(Peer peer)
    {
        // A running view has judged whom nobody hears; whoever is in it will be heard within a deadtime. Who is in ours
        // was heard by others: it may hold anything until it is known here, or initdead is over.
        if (peer.State == NodeState.Unknown)
        {
            return nodes.View is null ? !(step.At - nodes.WaitingSince > options.Deadtime && HearsRunningView())
                : nodes.View.Contains(peer.Index);
        }

        if (!peer.IsAlive || peer.Product == NodeProduct.Heartbeat || MayJoin(peer)) return false;
        if (nodes.View is null && KeepsNobodyWaiting(peer)) return false;
        // Whoever is deaf cannot agree to anything; a node that starts beside it waits as for one that is silent.
        if (nodes.View is null) return !peer.IsDeaf || (!nodes.HasBeenMember && step.At < nodes.GraceEnd);
        return nodes.View.Contains(peer.Index) && peer.State == NodeState.Joining;
    }

    /// <summary>
    /// Whether a node that is no member holds nothing and starts nothing: it waits itself until all know it. One that
    /// does not know all may start anything.
    /// </summary>
    public bool IsHarmless(Peer peer) => peer.NodeList.IsComplete && IsLeftOut(peer)
        && peer.Report?.Resources.All(static one => one.State == ResourceState.Stopped) == true;

    /// <summary>
    /// Whether a node comes first, and coordinates. All must agree on that: as long as their lists do not, names
    /// decide.
    /// </summary>
    public bool IsBefore(int node, int other)
    {
        foreach (var peer in nodes.Peers)
        {
            if (peer.NodeList.IsInOtherOrder && peer.IsAlive)
                return string.CompareOrdinal(nodes.NameOf(node), nodes.NameOf(other)) < 0;
        }

        return node < other;
    }

    /// <summary>
    /// The members of a peer's view with the numbers of this node. Whom it does not know is no member to it; empty when
    /// the view is not the sender's.
    /// </summary>
    public ImmutableArray<Member> ReadMembers(Peer from, ViewId id, ViewMessage message)
    {
        var names = message.Nodes ?? nodes.Names;
        if (names.IndexOf(from.Name) != id.Proposer) return [];
        return [.. message.Members
            .Select(one => one with { Node = one.Node < names.Length ? nodes.IndexOf(names[one.Node]) : -1 })
            .Where(static one => one.Node >= 0)];
    }

    private bool HearsRunningView()
    {
        foreach (var peer in nodes.Peers)
        {
            if (MayJoin(peer) && peer.AnnouncedView.Exists) return true;
        }

        return false;
    }

    // Two nodes of which one does not know the other cannot both be members. Whoever is one stays, else the first of
    // them: the cluster goes on, and the other one waits for the files.
    private bool IsLeftOut(Peer peer)
    {
        // A new member announces the view a round trip later. Judging by that alone would evict and admit it in turn.
        if (peer.AnnouncedView.Exists || nodes.View?.Contains(peer.Member) == true) return false;
        var (anyMember, isLater) = (nodes.View is not null, false);
        foreach (var one in nodes.Peers)
        {
            if (one == peer || !one.IsAlive) continue;
            anyMember |= one.AnnouncedView.Exists;
            if (!one.NodeList.Lacks(peer.Index) && !peer.NodeList.Lacks(one.Index)) continue;
            if (one.AnnouncedView.Exists) return true;
            isLater |= IsBefore(one.Index, peer.Index);
        }

        return isLater && !anyMember;
    }

    // Whoever cannot join before the files are mended keeps nobody from joining others.
    private bool KeepsNobodyWaiting(Peer peer) => IsLeftOut(peer)
        || (peer.NodeList.Lacks(nodes.LocalIndex) && HearsRunningView());
}
