using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// Tracks quorum, and whether this node has seen all nodes since boot. It need not wait for them if another member has
/// seen them, or if an operator has started it alone.
/// </summary>
internal sealed class QuorumTracker(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events,
    RunningConfiguration running, Fencer fencer)
{
    private bool fullViewNoted;

    public Quorum Current { get; private set; } =
        new(nodes.Names, running.Active.Votes, running.Safety.WaitForAll, options.SeenFullView);

    public void Configure()
    {
        var active = running.Active;
        Current = new Quorum(nodes.Names, active.Votes, active.Safety.WaitForAll, Current.SeenFullView);
        Current.Update(nodes.View, step.At);
    }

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
