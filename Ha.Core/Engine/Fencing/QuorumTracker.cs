using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Transport;
using Ha.Core.Policy.Model;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// Tracks quorum, and whether this node has seen all nodes since boot. It need not wait for them if another member has
/// seen them, or if an operator has started it alone.
/// </summary>
internal sealed class QuorumTracker(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events,
    RunningConfiguration running, Fencer fencer)
{
    private bool fullViewNoted;
    private MembershipView? lastQuorate;

    public Quorum Current { get; private set; } =
        new(nodes.Names, running.Active.Votes, running.Safety.WaitForAll, options.SeenFullView);

    /// <summary>Whether an operator has let this node serve without quorum. That ends when quorum returns.</summary>
    public bool Overrides { get; private set; }

    /// <summary>The last time at which this node was in a view without quorum, after it had had quorum.</summary>
    public MonotonicTime LackedAt { get; private set; } = MonotonicTime.LongAgo;

    public bool IsMissing => nodes.View is not null && !Current.HaveQuorum
        && running.Active.Model.Options.NoQuorumPolicy != NoQuorumPolicy.Ignore;

    public bool LossStopsResources =>
        running.Active.Model.Options.NoQuorumPolicy is NoQuorumPolicy.Stop or NoQuorumPolicy.Fence;

    /// <summary>Whether the nodes whose loss has ended the quorum could have one by themselves.</summary>
    public bool MayBeElsewhere => nodes.Peers
        .Where(peer => !nodes.IsMember(peer) && peer.State != NodeState.Left
            && lastQuorate?.Contains(peer.Index) != false)
        .Sum(peer => Current.VotesOf(peer.Index)) >= Current.Needed;

    /// <summary>When enough peers for a quorum may have declared this node dead, however long it has stalled.</summary>
    public MonotonicTime FindOutvotedAt(ClusterMembership membership)
    {
        // A peer in a view without this node has gone on already, although it still echoes. One that is still in
        // the view that this node has just left has not.
        MonotonicTime GivesUpAt(Peer peer) => membership.HasLeftUs(peer) && peer.AnnouncedView != lastQuorate?.Id
            ? MonotonicTime.LongAgo : peer.Echo.ReallySentAt + peer.Deadtime;
        var first = MonotonicTime.Never;
        if (Current.IsOverridden) return first;
        foreach (var last in nodes.Peers)
        {
            var votes = 0;
            foreach (var peer in nodes.Peers)
                votes += GivesUpAt(peer) <= GivesUpAt(last) ? Current.VotesOf(peer.Index) : 0;
            if (votes >= Current.Needed) first = MonotonicTime.Min(first, GivesUpAt(last));
        }

        return first;
    }

    public void Configure()
    {
        var active = running.Active;
        Current = new Quorum(nodes.Names, active.Votes, active.Safety.WaitForAll, Current.SeenFullView);
        Current.Update(nodes.View, step.At);
        ApplyOverride();
    }

    public void Evaluate()
    {
        var hasChanged = Current.Update(nodes.View, step.At);
        if (ApplyOverride() || hasChanged) ReportChange();
        if (Current.HaveQuorum) lastQuorate = nodes.View;
        else if (IsMissing && lastQuorate is not null) LackedAt = step.At;
        LearnWhoHasMetAll();
        if (Current.SeenFullView && !fullViewNoted && running.Safety.WaitForAll)
        {
            fullViewNoted = true;
            step.Effects.Add(RememberFullView.Instance);
        }
    }

    /// <summary>
    /// A node of a pair that has not seen its peer since boot stops waiting once the peer is confirmed off.
    /// </summary>
    public void StartAloneWhenTheOtherIsOff()
    {
        if (!running.FencingEnabled || Current.SeenFullView || nodes.View is null || !nodes.IsPair
            || !fencer.IsConfirmed(nodes.Peers[0].Name, nodes.Peers[0].Generation)) return;
        Current.StartAlone(step.At);
        step.RequestPlan();
        step.RequestSnapshot();
        events.Emit(EventKind.AuthorityDecided, EventSeverity.Warning, nodes.LocalName,
            QuorumMessages.QuorumStartsWithPeerOff(nodes.LocalName, nodes.Peers[0].Name));
    }

    public CommandRejection? Refuse(Command.StartAlone command, bool lacksGrant)
    {
        if (command.Node != nodes.LocalName)
        {
            return new(RejectionCode.WrongBelief,
                $"{nodes.LocalName} cannot start another node alone: send the command to {command.Node}");
        }

        if (Current.SeenFullView && !IsMissing && !lacksGrant)
        {
            return new(RejectionCode.WrongBelief,
                $"{nodes.LocalName} is not waiting for its peers, quorum or a silent arbiter; see 'ha-agent status'");
        }

        return nodes.Peers.FirstOrDefault(peer => peer.IsAlive && !peer.IsDeaf && !nodes.IsMember(peer)) is { } coming
            ? new(RejectionCode.WrongBelief, $"{coming.Name} is reachable{Detail(coming)}: wait until it has joined")
            : null;
    }

    public void StartAlone(Command.StartAlone command)
    {
        string[] missing = [.. nodes.Peers.Where(peer => !nodes.IsMember(peer)).Select(static peer => peer.Name)];
        NeedNotWait();
        Overrides = IsMissing;
        events.Emit(EventKind.AuthorityDecided, EventSeverity.Warning, nodes.LocalName,
            QuorumMessages.QuorumStartsAlone(nodes.LocalName, missing, command.Actor, command.Reason));
    }

    private static string Detail(Peer coming) => $"{coming.Reason}" is { Length: > 0 } reason ? $" ({reason})" : "";

    private bool ApplyOverride()
    {
        var lacksVotes = Current.Present < Current.Needed;
        Overrides &= lacksVotes;
        var isRequested = Overrides;
        foreach (var peer in nodes.Peers) isRequested |= nodes.IsMember(peer) && peer.Report?.OverridesQuorum == true;
        return Current.Override(isRequested && lacksVotes, step.At);
    }

    private void NeedNotWait()
    {
        Current.StartAlone(step.At);
        step.RequestPlan();
        step.RequestReport();
        step.RequestSnapshot();
    }

    // With a member that need not wait, this node starts nothing that the member would not have started.
    private void LearnWhoHasMetAll()
    {
        if (Current.SeenFullView || nodes.View is null) return;
        foreach (var peer in nodes.Peers)
        {
            if (peer.Report is not { HasMetAll: true } report || !nodes.IsMember(peer)
                || report.View != nodes.View.Id.ToString()) continue;
            NeedNotWait();
            return;
        }
    }

    private void ReportChange()
    {
        step.RequestSnapshot();
        step.RequestPlan();
        if (nodes.IsPair || nodes.View is null) return;
        events.Emit(Current.HaveQuorum ? EventKind.QuorumRegained : EventKind.QuorumLost,
            Current.HaveQuorum ? EventSeverity.Info : EventSeverity.Critical, "membership",
            Current.HaveQuorum ? QuorumMessages.QuorumPresent(Current.Why) : QuorumMessages.QuorumAbsent(Current.Why));
    }
}
