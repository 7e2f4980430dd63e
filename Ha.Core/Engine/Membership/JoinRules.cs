namespace Ha.Core.Engine.Membership;

/// <summary>Decides which peers may be members, and which must be waited for.</summary>
/// <remarks>
/// ha.cf changes node by node, so a peer may list other nodes, or the same ones in another order. Node indexes are
/// therefore local, and a view is sent with the list that its indexes refer to.
/// </remarks>
internal sealed class JoinRules(EngineOptions options, EngineStep step, NodeTable nodes, RunningConfiguration running,
    Workload work, Func<Peer, bool> isFenced)
{
    public bool MayJoin(Peer peer) =>
        peer.Product == NodeProduct.HaAppliance && peer.IsAlive && peer.State != NodeState.HalfConnected
        && peer.Status is HeartbeatStatus.Up or HeartbeatStatus.Active
        && peer.ReceivesOurs(work.MaxDeadtime) && peer.Protection?.Refusal is null
        // A fenced node that still sends heartbeats is excluded until a false success is ruled out.
        && !isFenced(peer)
        && !IsLeftOut(peer) && !peer.NeedsUpgrade;

    /// <summary>Whether nothing is proposed before a peer has joined or fallen silent.</summary>
    public bool MustBeWaitedFor(Peer peer)
    {
        // An existing view has already handled absent nodes, and its members appear within a deadtime. A member that
        // this node has not seen may run anything until it appears or initdead ends.
        if (peer.State == NodeState.Unknown)
        {
            return nodes.View is null ? !(step.At - nodes.WaitingSince > options.Deadtime && SeesRunningView())
                : nodes.View.Contains(peer.Index);
        }

        // Such a peer waits for this node to admit it, and so starts nothing.
        if (peer.NeedsUpgrade) return !nodes.HasBeenMember;
        if (!peer.IsAlive || peer.Product == NodeProduct.Heartbeat || MayJoin(peer)) return false;
        if (nodes.View is null && DelaysNoPeer(peer)) return false;
        // A peer that receives nothing cannot acknowledge a view, so it is awaited like a silent one.
        if (nodes.View is null) return !peer.IsDeaf || (!nodes.HasBeenMember && step.At < nodes.GraceEnd);
        // A member's echo is old after an interruption. It is renewed, or the link turns out to be one-way.
        return nodes.View.Contains(peer.Index) && (peer.State == NodeState.Joining
            || (peer.State != NodeState.HalfConnected && !peer.ReceivesOurs(work.MaxDeadtime)));
    }

    /// <summary>
    /// Whether a node that is no member holds nothing and starts nothing: it waits itself until all know it. One that
    /// does not know all may start anything.
    /// </summary>
    public bool IsHarmless(Peer peer) => peer.NeedsUpgrade
        ? peer is { State: NodeState.Joining, Report: { } state } && !state.Resources.Any(IsOfOneNode)
        : peer.NodeList.IsComplete && IsLeftOut(peer)
            && peer.Report?.Resources.All(static report => report.State == ResourceState.Stopped) == true;

    /// <summary>Whether a peer runs a group in a view without this node, as after a partition.</summary>
    public bool ServesApart(Peer peer) =>
        peer is { State: NodeState.Joining, AnnouncedView.Exists: true, Report: { } state }
        && state.Resources.Any(report => report.State == ResourceState.Started && IsOfOneNode(report));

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
    /// Translates a peer's view to local indexes, without unknown nodes. Empty if it is not the proposer.
    /// </summary>
    public ImmutableArray<Member> ReadMembers(Peer from, ViewId id, ViewMessage message)
    {
        var names = message.Nodes;
        if (names.IsDefault || names.IndexOf(from.Name) != id.Proposer) return [];
        return [.. message.Members
            .Select(
                member => member with { Node = member.Node < names.Length ? nodes.IndexOf(names[member.Node]) : -1 })
            .Where(static member => member.Node >= 0)];
    }

    private bool IsOfOneNode(ResourceReport report) =>
        report.State != ResourceState.Stopped && running.Active.GroupOf(report.Id) is not { IsClone: true };

    private bool SeesRunningView()
    {
        foreach (var peer in nodes.Peers)
        {
            if (MayJoin(peer) && peer.AnnouncedView.Exists) return true;
        }

        return false;
    }

    // Two nodes cannot both be members if one's ha.cf lacks the other. The member stays, or else the first.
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

    // A peer that cannot join until ha.cf is corrected does not delay the others.
    private bool DelaysNoPeer(Peer peer) => IsLeftOut(peer)
        || (peer.NodeList.Lacks(nodes.LocalIndex) && SeesRunningView());
}
