using System.Text.Encodings.Web;
using System.Text.Json.Nodes;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Policy.Plan;
using Ha.Core.Primitives;
using Ha.Core.Scheduling.WhatIf;

namespace Ha.Agent.Commands;

/// <summary>A simulation result as JSON (docs/reference/command-line.md).</summary>
internal static class SimulationJson
{
    private static readonly JsonSerializerOptions Layout = new()
    {
        WriteIndented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static void Write(ActiveConfiguration configuration, SimulatedWalk walk, IReadOnlyList<string> assumptions,
        ClusterSituation from, TextWriter output) => output.WriteLine(new JsonObject
    {
        ["from"] = new JsonObject { ["node"] = from.Node, ["coordinator"] = from.Coordinator, ["at"] = from.State.At },
        ["suppositions"] = assumptions.ToJsonArray(),
        ["groups"] = walk.Groups.ToJsonArray(group => Group(configuration, walk.Transitions[0], group)),
        ["transitions"] = walk.Transitions.ToJsonArray(Actions),
        ["endState"] = configuration.Groups.SelectMany(static group => group.Resources)
            .ToJsonObject(static resource => resource.Id, resource => StartedOn(walk.End, resource.Id).ToJsonArray()),
        ["scores"] = Scores(walk.Transitions[0].Decided.Plan),
        ["remarks"] = walk.Transitions[0].Decided.Plan.Remarks.ToJsonArray(),
        ["settles"] = walk.Settles,
    }.ToJsonString(Layout));

    private static JsonObject Group(ActiveConfiguration configuration, SimulatedTransition first, SimulatedGroup group)
    {
        var placement = first.Placements.First(other => other.Group == group.Group);
        var verdicts = NodeVerdicts.Of(configuration.Groups.First(other => other.Id == group.Group), first);
        return new()
        {
            ["group"] = group.Group, ["service"] = ValueText.Of(group.Effect),
            ["before"] = group.Before.ToJsonArray(), ["after"] = group.After.ToJsonArray(),
            ["chosen"] = placement.Nodes.ToJsonArray(), ["blocked"] = placement.Blocked, ["why"] = placement.Reason,
            ["nodes"] = verdicts.ToJsonArray(static verdict => new JsonObject
            {
                ["node"] = verdict.Node, ["canRun"] = verdict.CanRun, ["reasons"] = verdict.Reasons.ToJsonArray(),
            }),
        };
    }

    private static JsonArray Actions(SimulatedTransition transition)
    {
        var prerequisites = transition.Decided.Graph.ExpandPrerequisites();
        return transition.Decided.Graph.Actions.ToJsonArray(action => new JsonObject
        {
            ["number"] = action.Number, ["operation"] = ValueText.Of(action.Kind), ["resource"] = action.Resource,
            ["node"] = action.Node, ["intervalMs"] = action.IntervalMs,
            ["after"] = prerequisites[action.Number].ToJsonArray(static number => number),
        });
    }

    private static JsonArray Scores(ClusterPlan plan) => plan.Placements
        .SelectMany(static placement => placement.Candidates, static (placement, on) => (placement.Group, On: on))
        .ToJsonArray(static score => new JsonObject
        {
            ["resource"] = score.Group, ["node"] = score.On.Node, ["score"] = score.On.Score,
            ["reasons"] = score.On.Reasons.ToJsonArray(),
        });

    private static ImmutableArray<string> StartedOn(ClusterState state, string resource) =>
        [.. state.Nodes.Where(node => node.Presence == NodePresence.Member
            && state.Find(node.Name, resource)?.State == ResourceState.Started).Select(static node => node.Name)];
}
