using Ha.Core.Policy.Plan;
using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Actions;

internal static class PlanWriter
{
    public static ClusterPlan Write(ActionSet actions)
    {
        var cluster = actions.Cluster;
        var sequence = Sequence.Of(actions);
        var steps = Steps(sequence, actions.All.Count);
        return new ClusterPlan([.. cluster.Primitives.Select(instance => Decisions.Record(cluster, instance))], steps,
            EndState(cluster, sequence), [.. cluster.Remarks]);
    }

    private static ImmutableArray<PlanStep> Steps(List<PlannedAction> sequence, int actions)
    {
        var numbers = new int[actions];
        Array.Fill(numbers, -1);
        var count = 0;
        foreach (var action in sequence)
        {
            if (!IsStep(action)) continue;
            if (Demotes(action)) count++;
            numbers[action.Number] = count++;
        }

        var prerequisites = new Prerequisites(numbers);
        var steps = ImmutableArray.CreateBuilder<PlanStep>(count);
        foreach (var action in sequence)
        {
            var after = prerequisites.Of(action);
            if (!IsStep(action)) continue;
            var step = new PlanStep(steps.Count, action.Kind, action.Resource?.StepName ?? "", action.Node!.Name,
                action.IntervalMs, after);
            if (Demotes(action))
            {
                steps.Add(step with { Demotes = true });
                step = step with { Number = steps.Count, After = [.. step.After, step.Number] };
            }

            steps.Add(step);
        }

        return steps.MoveToImmutable();
    }

    private static bool Demotes(PlannedAction action) =>
        action is { Kind: ActionKind.Stop, Resource.Role: Role.Promoted };

    private static bool IsStep(PlannedAction action) => !action.IsPoint && !action.Implied;

    private static ImmutableArray<ResourcePlace> EndState(WorkingCluster cluster, List<PlannedAction> sequence)
    {
        var places = ImmutableArray.CreateBuilder<ResourcePlace>();
        var done = new HashSet<PlannedAction>(sequence);
        var indexes = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var primitive in cluster.Primitives)
        {
            if (primitive.Orphan) continue;
            var nodes = primitive.RunningOn.Where(node => !node.Fenced).ToList();
            foreach (var action in primitive.Actions)
            {
                if (action is { Kind: ActionKind.Stop, Node: { } left } && done.Contains(action)) nodes.Remove(left);
            }

            foreach (var action in primitive.Actions)
            {
                if (action is { Kind: ActionKind.Start, Node: { } come } && done.Contains(action)
                    && !nodes.Contains(come)) nodes.Add(come);
            }

            var names = nodes.Select(node => node.Name);
            if (indexes.TryGetValue(primitive.ReportedName, out var index))
            {
                places[index] = places[index] with { Nodes = [.. places[index].Nodes, .. names] };
                continue;
            }

            indexes.Add(primitive.ReportedName, places.Count);
            places.Add(new ResourcePlace(primitive.ReportedName, [.. names]));
        }

        return places.ToImmutable();
    }
}
