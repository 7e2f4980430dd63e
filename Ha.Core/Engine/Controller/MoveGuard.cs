using Ha.Core.Engine.Executor;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Rejects an unforced move to a node that clients cannot reach, or where the service's configuration differs or is
/// invalid.
/// </summary>
internal sealed class MoveGuard(EngineOptions options, EngineStep step, RunningConfiguration running,
    IntentStore intents, ServiceFiles files, KnownCluster cluster)
{
    public CommandRejection? Refuse(OperatorCommand command) => command.Force ? null
        : FindDriftingMove(command) is { } why
            ? new(RejectionCode.ConfigurationDrift, $"{why}. Make the configuration valid and identical on all nodes "
                + "and reload it on each (ha-agent haproxy reload), or force the command")
        : FindClosedTarget(command) is { } closed ? new(RejectionCode.ServiceWouldStop, closed.Text) : null;

    /// <summary>
    /// Describes a move to a node with a differing or invalid service configuration, if there is one.
    /// </summary>
    public string? FindDriftingMove(OperatorCommand command) => !files.HasProblem() ? null
        : MovesOf(command, cluster.State(step.Now))
            .Select(move => files.WhatDiffers(running.Active.GroupOf(move.Resource)!, move.From, move.To))
            .FirstOrDefault(static why => why is not null);

    private Message? FindClosedTarget(OperatorCommand command)
    {
        var state = cluster.State(step.Now);
        if (ReachBans.Of(running.Active, state) is not { } reach) return null;
        return MovesOf(command, state).Select(move => reach.Describe(move.Resource, move.To)).OfType<UnreachableNode>()
            .Select(static to => MoveMessages.MoveTargetClosed(to.Address, to.Node, [.. to.Ports.Select(Text)]))
            .FirstOrDefault();

        static string Text(int port) => $"{port}";
    }

    // The running resources that would change their node only because of the command.
    private IEnumerable<(string Resource, string From, string To)> MovesOf(OperatorCommand command, ClusterState state)
    {
        if (command.Kind is not (CommandKind.Standby or CommandKind.Online or CommandKind.Takeover or CommandKind.Move))
            yield break;
        var wanted = CommandRules.Apply(Command.Of(command), intents.Current, running.Active.Groups, OtherNodeFor);
        var anyway = TransitionPlanner.Plan(running.Active, state).Graph.Actions;
        var planned = TransitionPlanner.Plan(running.Active, state with { Intents = cluster.WithoutRefusing(wanted) });
        foreach (var action in planned.Graph.Actions)
        {
            if (action.Kind != OperationKind.Start || anyway.Any(action.IsSameAs)
                || running.Active.GroupOf(action.Resource) is not { IsClone: false }) continue;
            var from = state.Nodes.FirstOrDefault(node => node.Name != action.Node
                && node.Presence == NodePresence.Member
                && state.Find(node.Name, action.Resource)?.State == ResourceState.Started);
            if (from is not null) yield return (action.Resource, from.Name, action.Node);
        }
    }

    /// <summary>
    /// Where a group goes that must leave a node: the node it prefers if that may run it, else the first that may.
    /// </summary>
    public string? OtherNodeFor(ResourceGroup group, string from)
    {
        if (group.PreferredNode is { } preferred && preferred != from
            && cluster.MayRunOn(options.Nodes.IndexOf(preferred)))
            return preferred;
        return options.Nodes.FirstOrDefault(node => node != from && cluster.MayRunOn(options.Nodes.IndexOf(node)));
    }
}
