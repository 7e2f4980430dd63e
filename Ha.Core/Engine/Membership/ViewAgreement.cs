using System.Text;
using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// The view protocol. The first ready node in the order of ha.cf proposes all ready nodes with two-way contact. A node
/// acknowledges one proposal at a time, and only from the first node that it reaches, so partial connectivity converges
/// instead of causing endless elections.
/// </summary>
internal sealed class ViewAgreement(EngineOptions options, EngineStep step, NodeTable nodes, MessageSender sender,
    LocalResourceSet local, JoinRules joining)
{
    private const int MaxProposalsOfOneId = 4;

    private readonly ViewConfirmations confirmations = new(options, step, nodes);
    private MembershipView? proposal;
    private ulong acknowledgements;
    private ViewId promised;
    private ImmutableArray<Member> promisedMembers = [];
    private int proposalsSent;
    private MonotonicTime metOtherSideAt = MonotonicTime.Never;

    public ulong HighestEpoch { get; private set; }

    public bool IsReadyToJoin => local.AllProbed && !local.Releasing;

    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    public void Learn(ulong epoch) => HighestEpoch = Math.Max(HighestEpoch, epoch);

    /// <summary>Proposes a view when another one than the present is wanted, and it is this node's turn.</summary>
    /// <returns>The view, if it has no other member and so takes effect at once.</returns>
    public MembershipView? Agree()
    {
        if (!IsReadyToJoin && nodes.View is null) return null;
        foreach (var peer in nodes.Peers)
        {
            // An earlier node that can join proposes; a member that is starting again, or whose state is still open,
            // is waited for: it either joins or falls silent.
            if (joining.IsBefore(peer.Index, nodes.LocalIndex) && joining.MayJoin(peer))
            {
                DropProposal();
                return null;
            }

            if (joining.MustBeWaitedFor(peer)) return null;
        }

        if (AwaitsRestOfOtherSide()) return null;
        return nodes.View is null || !IsAsWanted(nodes.View) ? Propose() : null;
    }

    /// <returns>The view, if this message commits it.</returns>
    public MembershipView? Receive(Peer from, ViewMessage body)
    {
        if (!ViewId.TryParse(Encoding.ASCII.GetBytes(body.View), out var id)) return null;
        Learn(id.Epoch);
        var members = joining.ReadMembers(from, id, body);
        if (!joining.MayJoin(from) || !members.Contains(nodes.LocalMember) || !IsReadyToJoin) return null;
        switch (body.Phase)
        {
            case ViewPhase.Propose:
                Acknowledge(from, id, members);
                break;
            case ViewPhase.Commit:
                // Only what this node has acknowledged, and nothing older than where it is.
                if (id == promised && id > nodes.ViewId && members.SequenceEqual(promisedMembers))
                    return new MembershipView(id, members);
                break;
        }

        return null;
    }

    /// <returns>The view, if all members have acknowledged it.</returns>
    public MembershipView? ReceiveAcknowledgement(Peer from, in HeartbeatMessage message)
    {
        if (proposal is null || !message.TryGet(ClusterFields.View, out var text)
            || !ViewId.TryParse(text, out var id) || id != proposal.Id || !proposal.Contains(from.Member)) return null;
        acknowledgements |= NodeTable.Bit(from.Index);
        foreach (var member in proposal.Members)
        {
            if ((acknowledgements & NodeTable.Bit(member.Node)) == 0) return null;
        }

        return proposal;
    }

    public void Install(MembershipView agreed)
    {
        if (promised < agreed.Id)
            throw new InvariantBrokenException(
                $"membership {agreed.Id} was installed without being acknowledged (last acknowledged: {promised})");
        nodes.View = agreed;
        proposal = null;
        confirmations.Begin();
        NextDeadline = MonotonicTime.Never;
        Learn(agreed.Id.Epoch);
    }

    public void Commit() => SendView(ViewPhase.Commit, nodes.AgreedView);

    public void Leave()
    {
        // The coordinator may repeat its commit, but a node never rejoins a view that it has left.
        if (promised == nodes.ViewId) promisedMembers = [];
        nodes.View = null;
        DropProposal();
    }

    /// <summary>Whether a peer that was in our view is in a newer one that we never agreed to.</summary>
    public bool HasLeftUs(Peer peer) =>
        peer.AnnouncedView > nodes.ViewId && peer.AnnouncedView != promised && peer.AnnouncedView != proposal?.Id;

    /// <summary>A peer accepts a proposal only once it has two-way contact.</summary>
    public void RetrySoon(Peer peer)
    {
        if (proposal?.Contains(peer.Member) == true && (acknowledgements & NodeTable.Bit(peer.Index)) == 0)
            NextDeadline = MonotonicTime.Min(NextDeadline, step.At + (options.Keepalive / 8));
    }

    /// <summary>
    /// Repeats a proposal until all have acknowledged it, a commit until all say that they are in the view.
    /// </summary>
    public void RepeatMessages()
    {
        if (step.At < NextDeadline) return;
        NextDeadline = MonotonicTime.Never;
        if (proposal is not null) SendView(ViewPhase.Propose, proposal);
        else if (nodes.IsCoordinator && !confirmations.AreComplete(nodes.AgreedView))
            SendView(ViewPhase.Commit, nodes.AgreedView);
    }

    /// <summary>Since when it is known here that every member is in the view; null while it is not.</summary>
    public MonotonicTime InstalledAt => confirmations.InstalledAt;

    public MonotonicTime? ConfirmedSince() => confirmations.CompleteSince(nodes.AgreedView);

    // After a partition, the other side's nodes respond one by one. A view with only the first would evict the rest,
    // which may serve. Heartbeats wake this node when the wait is over.
    private bool AwaitsRestOfOtherSide()
    {
        var (hasMet, isAnyMissing) = (false, false);
        foreach (var peer in nodes.Peers)
        {
            if (nodes.View?.Contains(peer.Index) == true) continue;
            if (joining.MayJoin(peer)) hasMet |= peer.AnnouncedView.Exists;
            else isAnyMissing |= peer.State is not (NodeState.Left or NodeState.Unknown);
        }

        metOtherSideAt = hasMet ? MonotonicTime.Min(metOtherSideAt, step.At) : MonotonicTime.Never;
        return hasMet && isAnyMissing && step.At - metOtherSideAt < options.Keepalive / 2;
    }

    private bool IsAsWanted(MembershipView view)
    {
        foreach (var peer in nodes.Peers)
        {
            // The view has an earlier generation of the peer, whose successor may have failed before joining.
            if (view.Contains(peer.Index) && !view.Contains(peer.Member)) return false;
            if (view.Contains(peer.Member) != joining.MayJoin(peer)) return false;
            // It had installed this view and is in another one now.
            if (joining.MayJoin(peer) && confirmations.Has(peer) && peer.AnnouncedView != view.Id)
                return false;
        }

        return view.Coordinator == nodes.LocalIndex && !confirmations.HaveFailed(view, HighestEpoch);
    }

    private MembershipView? Propose()
    {
        var members = WantedMembers();
        // A node silently ignores a proposal if it has acknowledged a higher id, so the id is eventually raised.
        if (proposal is not null && proposal.Members.SequenceEqual(members) && proposal.Id.Epoch >= HighestEpoch
            && proposalsSent < MaxProposalsOfOneId) return null;
        proposal = new MembershipView(new ViewId(HighestEpoch + 1, nodes.LocalIndex), members);
        HighestEpoch++;
        promised = proposal.Id;
        promisedMembers = members;
        proposalsSent = 0;
        acknowledgements = NodeTable.Bit(nodes.LocalIndex);
        if (members.Length == 1) return proposal;
        SendView(ViewPhase.Propose, proposal);
        return null;
    }

    private ImmutableArray<Member> WantedMembers()
    {
        // The proposer comes first, and is the coordinator.
        var members = ImmutableArray.CreateBuilder<Member>();
        members.Add(nodes.LocalMember);
        foreach (var peer in nodes.Peers)
        {
            if (joining.MayJoin(peer)) members.Add(peer.Member);
        }

        return members.ToImmutable();
    }

    private void DropProposal()
    {
        if (proposal is null) return;
        proposal = null;
        if (!nodes.IsCoordinator) NextDeadline = MonotonicTime.Never;
    }

    private void SendView(ViewPhase phase, MembershipView what)
    {
        NextDeadline = step.At + options.RepeatPause;
        if (phase == ViewPhase.Propose) proposalsSent++;
        var body = new ViewMessage(what.Id.ToString(), phase, what.Members, nodes.Names);
        sender.Send(ClusterMessageTypes.View, body, EngineJson.Default.ViewMessage);
    }

    private void Acknowledge(Peer from, ViewId id, ImmutableArray<Member> members)
    {
        if (id != promised || !members.SequenceEqual(promisedMembers))
        {
            if (id <= promised || id <= nodes.ViewId || !IsFirstToPropose(from)) return;
            (promised, promisedMembers) = (id, members);
            DropProposal();
        }

        sender.Begin(ClusterMessageTypes.ViewAck);
        sender.Encoder.Add(ClusterFields.View, id.ToString());
        sender.Send(from);
    }

    private bool IsFirstToPropose(Peer from)
    {
        if (joining.IsBefore(nodes.LocalIndex, from.Index)) return false;
        foreach (var peer in nodes.Peers)
        {
            if (peer != from && joining.IsBefore(peer.Index, from.Index) && joining.MayJoin(peer))
                return false;
        }

        return true;
    }
}
