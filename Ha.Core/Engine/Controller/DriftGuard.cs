using Ha.Core.Engine.Executor;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Rejects an unforced move to a node where the service's configuration differs or is invalid.
/// </summary>
internal sealed class DriftGuard(EngineOptions options, EngineStep step, RunningConfiguration running,
    IntentStore intents, ServiceFiles files, KnownCluster cluster)
{
    public CommandRejection? Refuse(OperatorCommand command) =>
        !command.Force && FindDriftingMove(command) is { } why
            ? new(RejectionCode.ConfigurationDrift, $"{why}. Make the configuration valid and identical on all nodes "
                + "and reload it on each (ha-agent haproxy reload), or force the command")
            : null;

    /// <summary>
    /// Describes a move to a node with a differing or invalid service configuration, if there is one.
    /// </summary>
    public string? FindDriftingMove(OperatorCommand command)
    {
        if (command.Kind is not (CommandKind.Standby or CommandKind.Online or CommandKind.Takeover or CommandKind.Move)
            || !files.HasProblem()) return null;
        var state = cluster.State(step.Now);
        var wanted = CommandRules.Apply(Command.Of(command), intents.Current, running.Active.Groups, OtherNodeFor);
        var anyway = TransitionPlanner.Plan(running.Active, state).Graph.Actions;
        var planned = TransitionPlanner.Plan(running.Active, state with { Intents = cluster.WithoutRefusing(wanted) });
        foreach (var action in planned.Graph.Actions)
        {
            if (action.Kind != OperationKind.Start || anyway.Any(action.IsSameAs)
                || running.Active.GroupOf(action.Resource) is not { IsClone: false } group) continue;
            var from = state.Nodes.FirstOrDefault(node => node.Name != action.Node
                && node.Presence == NodePresence.Member
                && state.Find(node.Name, action.Resource)?.State == ResourceState.Started);
            if (from is not null && files.WhatDiffers(group, from.Name, action.Node) is { } why) return why;
        }

        return null;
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
