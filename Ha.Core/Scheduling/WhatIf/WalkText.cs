using Ha.Core.Configuration;
using Ha.Core.Policy.Plan;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>Formats a simulation for operators: the effect on service, then the reasons, then the steps.</summary>
public static class WalkText
{
    /// <param name="assumptions">Descriptions of the simulated changes; empty for the current state.</param>
    /// <param name="origin">Where the state is from, as a sentence.</param>
    public static string Of(ActiveConfiguration configuration, SimulatedWalk walk, IReadOnlyList<string> assumptions,
        string origin, bool scores)
    {
        var text = new StringBuilder();
        text.AppendLf(assumptions.Count == 0 ? "Plan for the current state"
            : $"What if {string.Join(", and ", assumptions)}?");
        text.AppendLf(origin).AppendLf();
        if (walk.Groups.IsEmpty) text.AppendLf("No resources are configured.");
        foreach (var group in walk.Groups) Write(text, configuration, walk, group);
        WritePlan(text, walk);
        WriteEnd(text, configuration, walk.End);
        if (scores) WriteScores(text, walk.Transitions[0].Decided.Plan);
        foreach (var remark in walk.Transitions[0].Decided.Plan.Remarks) text.AppendLf($"Note: {remark}");
        return text.ToString();
    }

    private static void Write(
        StringBuilder text, ActiveConfiguration configuration, SimulatedWalk walk, SimulatedGroup group)
    {
        text.AppendLf($"Group {GroupName.Of(group.Group)}: {Effect(group)}");
        var first = walk.Transitions[0];
        var placement = first.Placements.First(other => other.Group == group.Group);
        text.AppendLf($"  reason: {placement.Reason}");
        var unit = configuration.Groups.First(other => other.Id == group.Group);
        foreach (var verdict in NodeVerdicts.Of(unit, first))
        {
            var status = verdict.IsChosen ? "chosen" : verdict.CanRun ? "eligible" : "not eligible";
            text.AppendLf($"    {verdict.Node}: {status}{Because(verdict.Reasons)}");
        }

        foreach (var later in walk.Transitions.Skip(1).Select(transition =>
            transition.Placements.First(two => two.Group == group.Group))
            .Where(other => !other.IsSameDecision(placement)))
        {
            text.AppendLf($"  then {(later.Nodes.IsEmpty ? "" : "on ")}{Place(later.Nodes)}: {later.Reason}");
            placement = later;
        }

        text.AppendLf();
    }

    private static string Effect(SimulatedGroup group)
    {
        var way = group.Before.SequenceEqual(group.After) ? $"stays on {Place(group.After)}"
            : $"{Place(group.Before)} -> {Place(group.After)}";
        return group.Effect switch
        {
            ServiceEffect.Unaffected => $"{way}; NO INTERRUPTION",
            ServiceEffect.Interrupted => $"{way}; SERVICE INTERRUPTED until the plan completes",
            ServiceEffect.Lost => $"{way}; SERVICE STOPS and does not recover",
            ServiceEffect.Begins => $"{way}; SERVICE STARTS",
            ServiceEffect.StaysDown => "SERVICE IS DOWN and stays down",
        };
    }

    private static void WritePlan(StringBuilder text, SimulatedWalk walk)
    {
        var busy = walk.Transitions.Where(other => !other.Decided.Graph.IsEmpty).ToList();
        if (busy.Count == 0)
        {
            text.AppendLf("Plan: no actions").AppendLf();
            return;
        }

        for (var i = 0; i < busy.Count; i++)
        {
            text.AppendLf(busy.Count == 1 ? "Plan" : $"Plan, transition {i + 1}");
            foreach (var line in busy[i].Decided.Graph.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries))
                text.AppendLf($"  {line}");
            text.AppendLf();
        }

        if (!walk.Settles)
            text.AppendLf($"The cluster does not converge within {SimulatedWalk.MaxTransitions} transitions.")
                .AppendLf();
    }

    private static void WriteEnd(StringBuilder text, ActiveConfiguration configuration, ClusterState end)
    {
        text.AppendLf("Final state if all actions succeed");
        foreach (var resource in configuration.Groups.SelectMany(group => group.Resources))
        {
            var states = end.Nodes
                .Where(node => node.Presence == NodePresence.Member)
                .Select(node => (node.Name, Report: end.Find(node.Name, resource.Id)))
                .Where(one => one.Report is not null and not { State: ResourceState.Stopped })
                .Select(one => one.Report!.State == ResourceState.Started ? $"on {one.Name}"
                    : $"{one.Report.State.ToString().ToLowerInvariant()} on {one.Name}");
            var where = string.Join(", ", states);
            text.AppendLf($"  {resource.Id}: {(where.Length > 0 ? where : "stopped")}");
        }
    }

    private static void WriteScores(StringBuilder text, ClusterPlan plan)
    {
        text.AppendLf().AppendLf("Scores");
        foreach (var placement in plan.Placements)
        {
            foreach (var one in placement.Candidates)
                text.AppendLf($"  {placement.Group} on {one.Node}: {Number(one.Score)}{Because(one.Reasons)}");
        }
    }

    private static string Number(int score) => score <= -Score.Infinity ? "-INFINITY"
        : score >= Score.Infinity ? "INFINITY" : score.ToString(CultureInfo.InvariantCulture);

    private static string Because(ImmutableArray<string> reasons) =>
        reasons.IsEmpty ? "" : $": {string.Join("; ", reasons)}";

    private static string Place(ImmutableArray<string> nodes) =>
        nodes.IsEmpty ? "stopped" : string.Join(", ", nodes);

    private static StringBuilder AppendLf(this StringBuilder text, string line = "") => text.Append(line).Append('\n');
}
