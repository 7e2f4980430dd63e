using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// Tracks quorum, and whether this node has seen all nodes since boot. It need not wait for them if another member has
/// seen them, or if an operator has started it alone.
/// </summary>
/// <remarks>The authority calls <see cref="Evaluate"/> after each change of the view.</remarks>
internal sealed class QuorumTracker(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events,
    RunningConfiguration running, Fencer fencer)
{
    private bool fullViewNoted;

    /// <summary>Whether the nodes of the view may act for the cluster.</summary>
    public Quorum Current { get; private set; } =
        new(nodes.Names, running.Active.Votes, running.Safety.WaitForAll, options.SeenFullView);

    /// <summary>Another configuration holds, perhaps with other votes.</summary>
    public void Configure()
    {
        var active = running.Active;
        Current = new Quorum(nodes.Names, active.Votes, active.Safety.WaitForAll, Current.SeenFullView);
        Current.Update(nodes.View, step.At);
    }

    /// <summary>Looks at the view: whether it may act, and whether this node has met all by now.</summary>
    public void Evaluate()
    {
        if (Current.Update(nodes.View, step.At)) ReportChange();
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

    /// <summary>Why this node rejects <c>start-alone</c>; null when it accepts it.</summary>
    public CommandRejection? Refuse(Command.StartAlone command)
    {
        if (command.Node != nodes.LocalName)
        {
            return new(RejectionCode.WrongBelief,
                $"{nodes.LocalName} cannot start another node alone: send the command to {command.Node}");
        }

        if (Current.SeenFullView)
        {
            return new(RejectionCode.WrongBelief,
                $"{nodes.LocalName} is not waiting: it has seen all nodes since boot, or does not need to");
        }

        return nodes.Peers.FirstOrDefault(peer => peer.IsAlive && !peer.IsDeaf && !nodes.IsMember(peer)) is { } coming
            ? new(RejectionCode.WrongBelief, $"{coming.Name} is reachable{Detail(coming)}: wait until it has joined")
            : null;
    }

    /// <summary>An operator has this node start without the others.</summary>
    public void StartAlone(Command.StartAlone command)
    {
        string[] missing = [.. nodes.Peers.Where(peer => !nodes.IsMember(peer)).Select(static peer => peer.Name)];
        NeedNotWait();
        events.Emit(EventKind.AuthorityDecided, EventSeverity.Warning, nodes.LocalName,
            QuorumMessages.QuorumStartsAlone(nodes.LocalName, missing, command.Actor, command.Reason));
    }

    private static string Detail(Peer coming) => $"{coming.Reason}" is { Length: > 0 } reason ? $" ({reason})" : "";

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
