using Ha.Core.Contracts;
using Ha.Core.Engine.Shared;
using Ha.Core.Fencing;
using Ha.Core.Inputs;
using Ha.Core.Membership;
using Ha.Core.Messages;
using Ha.Core.Time;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// Who may be a member, and who is waited for. ha.cf changes node by node, so it may list other nodes, or the same in
/// another order, elsewhere: numbers of nodes hold on one node only, and views come with the list that theirs are from.
/// </summary>
/// <remarks>
/// Callers say in which view this node is, null for none.
/// </remarks>
internal sealed class Joining(EngineOptions options, EngineStep step, PeerTable peers, Fencer fencer, Workload work)
{
    /// <summary>Whether this life has ever been in a view: communication is up since then.</summary>
    public bool HasBeenMember { get; private set; }

    /// <summary>Since when this node waits for others to appear.</summary>
    public MonotonicTime BegunAt { get; private set; }

    /// <summary>Until then nobody is held for dead who was not heard yet (initdead).</summary>
    public MonotonicTime GraceEnd => BegunAt + options.Initdead;

    /// <summary>This life begins; or until now nobody could be heard, and the wait for others begins anew.</summary>
    public void BeginWaiting() => BegunAt = step.At;

    /// <summary>This node did not run for a while: that was no time to wait for others.</summary>
    public void ForgivePause(TimeSpan gap, MembershipView? view)
    {
        if (view is null) BegunAt += gap;
    }

    /// <summary>This node is in a view.</summary>
    public void End() => HasBeenMember = true;

    /// <summary>Whether a peer can be a member now.</summary>
    public bool MayJoin(Peer peer, MembershipView? view) =>
        peer.Product == NodeProduct.HaAppliance && peer.IsAlive && peer.State != NodeState.HalfConnected
        && peer.Status is HeartbeatStatus.Up or HeartbeatStatus.Active
        && peer.HearsUs(work.LongestDeadtime) && peer.Protection?.Refusal is null
        // Confirmed to be off, and heard: until it is known whether the device lied it is no member.
        && !fencer.IsConfirmed(peer.Name, peer.Generation)
        && !IsLeftOut(peer, view);

    /// <summary>Whether nothing is proposed before a peer has joined or fallen silent.</summary>
    public bool MustBeWaitedFor(Peer peer, MembershipView? view)
    {
        // A running view has judged whom nobody hears; whoever is in it will be heard within a deadtime. Who is in ours
        // was heard by others: it may hold anything until it is known here, or initdead is over.
        if (peer.State == NodeState.Unknown)
        {
            return view is null ? !(step.At - BegunAt > options.Deadtime && HearsRunningView(view))
                : view.Contains(peer.Index);
        }

        if (!peer.IsAlive || peer.Product == NodeProduct.Heartbeat || MayJoin(peer, view)) return false;
        if (view is null && KeepsNobodyWaiting(peer, view)) return false;
        // Whoever is deaf cannot agree to anything; a node that starts beside it waits as for one that is silent.
        if (view is null) return !peer.IsDeaf || (!HasBeenMember && step.At < GraceEnd);
        return view.Contains(peer.Index) && peer.State == NodeState.Joining;
    }

    /// <summary>
    /// Whether a node that is no member holds nothing and starts nothing: it waits itself until all know it. One that
    /// does not know all may start anything.
    /// </summary>
    public bool IsHarmless(Peer peer, MembershipView? view) => peer.NodeList.IsComplete && IsLeftOut(peer, view)
        && peer.Report?.Resources.All(static one => one.State == ResourceState.Stopped) == true;

    /// <summary>
    /// Whether a node comes first, and coordinates. All must agree on that: as long as their lists do not, names
    /// decide.
    /// </summary>
    public bool IsBefore(int node, int other)
    {
        foreach (var peer in peers)
        {
            if (peer.NodeList.IsInOtherOrder && peer.IsAlive)
                return string.CompareOrdinal(peers.NameOf(node), peers.NameOf(other)) < 0;
        }

        return node < other;
    }

    /// <summary>
    /// The members of a peer's view with the numbers of this node. Whom it does not know is no member to it; empty when
    /// the view is not the sender's.
    /// </summary>
    public ImmutableArray<Member> ReadMembers(Peer from, ViewId id, ViewMessage message)
    {
        var names = message.Nodes ?? options.Nodes;
        if (names.IndexOf(from.Name) != id.Proposer) return [];
        return [.. message.Members
            .Select(one => one with { Node = one.Node < names.Length ? options.Nodes.IndexOf(names[one.Node]) : -1 })
            .Where(static one => one.Node >= 0)];
    }

    private bool HearsRunningView(MembershipView? view)
    {
        foreach (var peer in peers)
        {
            if (MayJoin(peer, view) && peer.AnnouncedView.Exists) return true;
        }

        return false;
    }

    // Two nodes of which one does not know the other cannot both be members. Whoever is one stays, else the first of
    // them: the cluster goes on, and the other one waits for the files.
    private bool IsLeftOut(Peer peer, MembershipView? view)
    {
        // A new member announces the view a round trip later. Judging by that alone would evict and admit it in turn.
        if (peer.AnnouncedView.Exists || view?.Contains(peer.Member) == true) return false;
        var (anyMember, isLater) = (view is not null, false);
        foreach (var one in peers)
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
    private bool KeepsNobodyWaiting(Peer peer, MembershipView? view) => IsLeftOut(peer, view)
        || (peer.NodeList.Lacks(peers.LocalIndex) && HearsRunningView(view));
}
