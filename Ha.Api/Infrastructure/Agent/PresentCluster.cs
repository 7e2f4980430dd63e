using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Scheduling;
using Ha.Core.Scheduling.WhatIf;

namespace Ha.Api.Infrastructure.Agent;

/// <summary>The current inputs of placement decisions, as reported by the local agent.</summary>
/// <param name="Text">The active configuration, including its secrets.</param>
internal sealed record PresentCluster(ClusterSituation Situation, ClusterFacts Facts, ReadOnlyMemory<byte> Text,
    ConfigurationDocument Document, ActiveConfiguration Active)
{
    public static async Task<PresentCluster> FetchAsync(AgentClient agent, CancellationToken cancel)
    {
        var reply = await agent.RequestAsync(new(ControlMethod.Situation), cancel);
        var situation = reply.Situation
            ?? throw new AgentUnavailableException(AgentFault.Refused,
                "The agent's response contains no cluster state.");
        var facts = new ClusterFacts([.. situation.State.Nodes.Select(node => node.Name)],
            TimeSpan.FromMilliseconds(situation.DeadtimeMs), TimeSpan.FromMilliseconds(situation.KeepaliveMs));
        var text = Encoding.UTF8.GetBytes(situation.Configuration.GetRawText());
        var reading = ConfigurationReader.Read(text, facts with { HeldBefore = true });
        return reading is { Document: { } document, Active: { } active }
            ? new PresentCluster(situation, facts, text, document, active)
            : throw new AgentUnavailableException(
                AgentFault.Refused, "The agent's configuration is from an incompatible version.");
    }

    public Simulation Simulate(
        ActiveConfiguration configuration, ClusterState assumed, ImmutableArray<string> assumptions)
    {
        var walk =
            SimulatedWalk.Run(configuration, SimulatedReconfiguration.Adopt(Active, configuration, Situation.State),
            SimulatedReconfiguration.Adopt(Active, configuration, assumed));
        var first = walk.Transitions[0];
        return new Simulation
        {
            Suppositions = assumptions,
            Groups = [.. walk.Groups.Select(group => new SimulatedFate(
                group.Group, group.Effect, group.Before, group.After,
                first.Placements.First(placement => placement.Group == group.Group).Reason,
                NodeVerdicts.Of(configuration.Groups.First(other => other.Id == group.Group), first)))],
            Steps = [.. Turns(walk).Index().SelectMany(turn => turn.Item.Select(action =>
                new SimulatedStep(turn.Index + 1, action.Node, action.Resource, action.Kind)))],
            Remarks = first.Decided.Plan.Remarks,
            Settles = walk.Settles,
        };
    }

    private static IEnumerable<IEnumerable<TransitionAction>> Turns(SimulatedWalk walk) =>
        walk.Transitions.SelectMany(transition => transition.Waves.Select(wave => wave.Select(number =>
            transition.Decided.Graph.Actions.First(action => action.Number == number))));
}
