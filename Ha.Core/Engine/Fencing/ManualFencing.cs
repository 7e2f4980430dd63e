namespace Ha.Core.Engine.Fencing;

/// <summary>Fencing that an operator has requested.</summary>
/// <remarks>
/// The node that receives the command calls the devices itself, because the coordinator may be the target. The
/// coordinator's report therefore does not list these commands.
/// </remarks>
internal sealed class ManualFencing(EngineStep step, NodeTable nodes, RunningConfiguration running, Fencer fencer)
{
    private readonly Dictionary<string, (string Operation, uint Generation)> byTarget = [];

    public bool IsFencing(string target) => byTarget.ContainsKey(target);

    public bool IsInProgress(string operation) => byTarget.Values.Any(order => order.Operation == operation);

    public CommandRejection? Refuse(Command.Fence command)
    {
        var node = command.Node;
        if (!running.FencingEnabled)
        {
            return new(RejectionCode.CannotBeFenced, "fencing is not configured: add a device for "
                + $"{node} at /fencing/devices in the cluster configuration");
        }

        if (node == nodes.LocalName)
            return new(RejectionCode.CannotBeFenced, $"{node} cannot fence itself: send the command to another node");
        if (IsFencing(node))
            return new(RejectionCode.Busy, $"{node} is already being fenced: wait for the result");
        if (FenceTopology.Of(running.Safety, node).IsEmpty)
        {
            return new(RejectionCode.CannotBeFenced, $"no fence device has a plug for {node}: add it at "
                + "/fencing/devices in the cluster configuration");
        }

        return fencer.IsConfirmed(node, nodes.Get(node).Generation)
            ? new(RejectionCode.CannotBeFenced, $"{node} is already fenced or confirmed off, and has not returned")
            : null;
    }

    public void Begin(string operation, Command.Fence command)
    {
        var peer = nodes.Get(command.Node);
        byTarget.Add(peer.Name, (operation, peer.Generation));
        fencer.Order(peer.Name, peer.Generation, command.Action, command.Actor, step.Now, step.Effects);
        step.RequestPlan();
        step.RequestReport();
    }

    public CommandRejection? Refuse(Command.ConfirmOff command)
    {
        if (!running.FencingEnabled)
        {
            return new(RejectionCode.WrongBelief,
                "fencing is not configured, so no failover waits for a confirmation; a node without quorum or its "
                + "witness serves after 'ha-agent start-alone'");
        }

        return fencer.WhyNotAcknowledged(command.Node, command.Generation) is { } why
            ? new(RejectionCode.WrongBelief, $"{why}; check the node again before you confirm") : null;
    }

    /// <summary>Records a manual confirmation (S14) on the coordinator, whose report passes it on.</summary>
    /// <returns>Why it is void; null if it was recorded.</returns>
    public string? Confirm(Command.ConfirmOff command)
    {
        step.RequestPlan();
        return fencer.Acknowledge(command.Node, command.Generation, command.Actor, step.Now);
    }

    /// <summary>A command ends when the devices confirm it, or when every level has failed once.</summary>
    /// <returns>Null while it is in progress.</returns>
    public (string Operation, CommandState State, string Detail)? Advance(string target)
    {
        var (operation, generation) = byTarget[target];
        if (fencer.IsConfirmed(target, generation))
        {
            byTarget.Remove(target);
            return (operation, CommandState.Succeeded, fencer.IsOnlyIsolated(target)
                ? $"{target} is isolated by its fence devices and may still be running"
                : $"{target} is off, confirmed by its fence devices");
        }

        if (!nodes.IsLeaving && !fencer.HasFailed(target)
            && fencer.Request(target, generation, FenceReason.Operator, TimeSpan.Zero, step.Now, step.Effects)
                is FenceResponse.Accepted or FenceResponse.UnderWay)
            return null;

        byTarget.Remove(target);
        var detail = nodes.IsLeaving
            ? $"{nodes.LocalName} is leaving the cluster: send the command to another node"
            : $"fencing of {target} failed on all devices: {LastResultOf(target)}";
        fencer.CallOff(target, FenceReasonMessages.FenceManualAttemptFailed());
        return (operation, CommandState.Failed, detail);
    }

    private string LastResultOf(
        string target) => fencer.History.LastOrDefault(record => record.Target == target) is { } last
        ? $"{last.Device}: {(last.Detail.Length > 0 ? last.Detail : last.Outcome.ToString())}" : "no device was called";
}
