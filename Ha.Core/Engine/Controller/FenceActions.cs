using Ha.Core.Engine.Fencing;

namespace Ha.Core.Engine.Controller;

/// <summary>Passes the fence actions of a transition to the fencing component, and collects their results.</summary>
internal sealed class FenceActions(EngineStep step, NodeTable nodes, RunningConfiguration running,
    ClusterFencing fencing, ActiveTransition transition, CommandTracker commands, ActionReceiver receiver)
{
    /// <returns>True if a member was fenced, so that the view must change.</returns>
    public bool Advance()
    {
        if (!running.FencingEnabled) return false;
        foreach (var peer in nodes.Peers)
        {
            if (!fencing.Manual.IsFencing(peer.Name)) fencing.Fence(peer, IsToBeFenced(peer));
            else if (fencing.Manual.Advance(peer.Name) is var (id, state, detail)) commands.End(id, state, detail);
        }

        return TakeResults(fencing.CallDevices());
    }

    private bool IsToBeFenced(Peer peer)
    {
        if (nodes.View is null) return false;
        if (receiver.IsToFence(peer.Name)) return true;
        if (transition.Current is null || !nodes.IsCoordinator) return false;
        foreach (var action in transition.Current.Graph.Actions)
        {
            if (action.Kind == OperationKind.Fence && action.Node == peer.Name
                && transition.Current.StateOf(action.Number) is StepState.Pending or StepState.Running) return true;
        }

        return false;
    }

    // A fenced member leaves the view, even if the transition that requested the fencing was aborted. This happens once
    // per confirmation: later heartbeats of that generation are handled as a false success.
    private bool TakeResults(bool newlyConfirmed)
    {
        var evicted = false;
        foreach (var peer in nodes.Peers)
        {
            if (!fencing.IsFenced(peer)) continue;
            var awaited = CompleteStepOf(peer);
            if (!peer.IsAlive || !(newlyConfirmed || awaited)) continue;
            // It may have been a member to the end: the view goes on without it now, not after its deadtime.
            fencing.Evict(peer);
            evicted = true;
        }

        return evicted;
    }

    /// <returns>True when the transition waited for it.</returns>
    private bool CompleteStepOf(Peer peer)
    {
        if (transition.Current is not { } walked) return false;
        foreach (var action in walked.Graph.Actions)
        {
            if (action.Kind != OperationKind.Fence || action.Node != peer.Name
                || walked.StateOf(action.Number) != StepState.Running) continue;
            walked.Complete(action.Number, succeeded: true);
            fencing.ConsumeConfirmation(peer);
            commands.NoteStepEnd(action, succeeded: true, "");
            step.RequestPlan();
            step.RequestReport();
            return true;
        }

        return false;
    }
}
