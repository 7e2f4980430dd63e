namespace Ha.Core.Monitoring.Health;

/// <summary>The known faults of a standby for which a planned move is not even begun.</summary>
public static class UnfitTargets
{
    /// <summary>Rejects a command that can move a group only to such nodes, unless it is forced and can succeed.
    /// </summary>
    public static CommandRejection? Refuse(OperatorCommand? command, ClusterSnapshot? cluster)
    {
        if (command is null || cluster is null) return null;
        var target = command.Node ?? cluster.Node;
        if (command is { Kind: CommandKind.Standby, ForReboot: true }
            && RebootRules.FindObstacle(cluster, target) is { } obstacle)
            return new(RejectionCode.NoOtherNode, RebootMessages.RebootRejected(target, obstacle).Text);
        // The group would return at once, unless its owner is in standby.
        if (command.Kind != CommandKind.Standby && cluster.Groups.SelectMany(group =>
                TargetsOf(command, cluster, group).Select(to => MissingRoutes.OfStandby(cluster, group, to)))
            .FirstOrDefault(static found => found is not null) is { } unrouted)
            return new(RejectionCode.ServiceWouldStop, $"{unrouted.Against}; {unrouted.Remedy}");
        if (command.Force) return null;
        return cluster.Groups
            .Select(group => TargetsOf(command, cluster, group).Select(to => FaultOf(cluster, group, to)).ToList())
            .FirstOrDefault(static faults => faults.Count > 0 && !faults.Contains(null)) is [{ } first, ..]
            ? new(RejectionCode.ServiceWouldStop, $"{first}; --force proceeds regardless") : null;
    }

    private static string? FaultOf(ClusterSnapshot cluster, GroupSnapshot group, string node)
    {
        var unfit = FailoverCandidates.MissingClone(cluster, group, node)
            ?? MissingRoutes.OfStandby(cluster, group, node) ?? MissingRoutes.WithSmallerMtu(cluster, group, node);
        if (unfit is not null) return unfit.Remedy is null ? unfit.Against : $"{unfit.Against}; {unfit.Remedy}";
        return FindingProblems.Find(cluster, ServiceFinding.ForwardingAtRisk, node) is { } blocked
            && !group.ActiveOn.Contains(node) && cluster.Services.Any(service => ServiceName.Carries(group, service))
            ? $"{blocked.Sentence}; {blocked.Remedy}" : null;
    }

    private static IEnumerable<string> TargetsOf(OperatorCommand command, ClusterSnapshot cluster, GroupSnapshot group)
    {
        var node = command.Node ?? cluster.Node;
        return command switch
        {
            { Kind: CommandKind.Move, To: { } to } when command.Group == group.Id => [to],
            { Kind: CommandKind.Takeover } => [node],
            { Kind: CommandKind.Standby } when group.ActiveOn.Contains(node) => cluster.Nodes
                .Where(other => other.Name != node && FailoverCandidates.Membership(other) is null)
                .Select(static other => other.Name),
            _ => [],
        };
    }
}
