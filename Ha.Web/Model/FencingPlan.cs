using Ha.Core.Monitoring.Health;

namespace Ha.Web.Model;

/// <summary>The commands of the permission <c>fence</c>. Each is null where the cluster would reject it.</summary>
/// <param name="Api">The API that supplied the snapshot.</param>
public sealed record FencingPlan(ClusterSnapshot Cluster, NodeSnapshot Node, string? Api)
{
    private bool IsFenceable => Cluster.Fencing is not null && !NodeStates.IsFenced(Node);

    public CommandPlan? Fence(FenceAction action)
    {
        // A node cannot fence itself.
        var hasPeer = Cluster.Nodes.Any(other => other.Name != Node.Name && other.State == NodeState.Online);
        if (!IsFenceable || (Node.IsLocal && !hasPeer)) return null;
        var verb = action == FenceAction.Off ? "Power off" : "Reboot";
        List<string> effects =
        [
            $"A fence device cuts the power of {Node.Name} without a shutdown. Open connections to it are lost.",
            .. Cluster.Groups.Where(group => group.ActiveOn is [var only] && only == Node.Name).Select(Recovery),
            action == FenceAction.Off ? $"{Node.Name} stays off until you power it on."
                : $"{Node.Name} is powered on again, and rejoins the cluster.",
        ];
        return new CommandPlan($"{verb} {Node.Name} by fencing?", $"{verb} {Node.Name}", [.. effects],
            $"{Node.Name} is fenced.",
            (reason, _) => Node.IsLocal ? ClusterCommand.Fence(Node.Name, action, reason) with { ExceptApi = Api }
                : ClusterCommand.Fence(Node.Name, action, reason) with { Api = Api })
        {
            IsDisruptive = true, RequiresReason = true,
            Scenario = Node.State == NodeState.Online ? new() { FailNodes = [Node.Name] } : null,
        };
    }

    public CommandPlan? ConfirmOff() => !IsFenceable || Node.State is not (NodeState.Dead or NodeState.Unknown) ? null
        : new CommandPlan($"Confirm that {Node.Name} is off?", $"Confirm {Node.Name} is off",
            [
                $"The cluster stops waiting for a fence device, and starts the resources of {Node.Name} elsewhere.",
                $"Verify first that {Node.Name} has no power. If it is running, both nodes serve the same virtual IP "
                    + "and can corrupt shared storage.",
            ],
            $"{Node.Name} is confirmed off.",
            (reason, _) => ClusterCommand.ConfirmOff(Node.Name, (uint)Node.Generation, reason) with { Api = Api })
        {
            IsDisruptive = true, RequiresReason = true,
        };

    public CommandPlan? StartAlone()
    {
        var missing = ListText.And(Cluster.Nodes
            .Where(static other => !other.IsLocal && !NodeStates.IsFenced(other) && other.State != NodeState.Online)
            .Select(static other => other.Name));
        return !Node.IsLocal || missing.Length == 0 || !Standstill.EndsWithStartAlone(Cluster) ? null : new CommandPlan(
            $"Start {Node.Name} without {missing}?", $"Start {Node.Name} alone",
            [
                $"{Node.Name} stops waiting for {missing}, and starts the resources.",
                $"Verify first that nothing runs on {missing}. Otherwise this causes a split-brain, unless a fence "
                    + "device prevents it.",
            ],
            $"{Node.Name} does not wait for {missing} any longer.",
            (reason, _) => ClusterCommand.StartAlone(Node.Name, reason) with { Api = Api })
        {
            IsDisruptive = true, RequiresReason = true,
        };
    }

    private string Recovery(GroupSnapshot group) =>
        FailoverCandidates.Of(Cluster, group).Any(candidate => candidate.Against is null) && !Cluster.Maintenance
            ? $"{GroupAppearance.Heading(group)} fails over once the device confirms that {Node.Name} is off."
            : $"No other node is ready for {GroupAppearance.Heading(group)}, so its clients may lose the service.";
}
