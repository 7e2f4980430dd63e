using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Plan;

/// <summary>The output of the policy engine.</summary>
/// <param name="Placements">One per primitive.</param>
/// <param name="Steps">In executable order.</param>
/// <param name="EndState">Where everything runs once every step has succeeded.</param>
/// <param name="Remarks">Warnings about the input.</param>
public sealed record ClusterPlan(
    ImmutableArray<Placement> Placements,
    ImmutableArray<PlanStep> Steps,
    ImmutableArray<ResourcePlace> EndState,
    ImmutableArray<string> Remarks);

/// <param name="Number">Its number in the plan, from 0.</param>
/// <param name="Resource">Empty for a node action.</param>
/// <param name="IntervalMs">Interval of a monitor, ms; 0 otherwise.</param>
/// <param name="After">Numbers of the steps that must have succeeded before; all smaller than its own.</param>
public sealed record PlanStep(
    int Number, ActionKind Kind, string Resource, string Node, long IntervalMs, ImmutableArray<int> After)
{
    /// <summary>Whether this step is the demotion that precedes the stop of a promoted resource.</summary>
    public bool Demotes { get; init; }

    /// <summary>Pacemaker's name for the operation; null if the step is not a resource operation.</summary>
    public string? Operation => Kind switch
    {
        ActionKind.Probe or ActionKind.Monitor => "monitor",
        ActionKind.Start => "start",
        ActionKind.Stop => Demotes ? "demote" : "stop",
        ActionKind.Cancel => "cancel",
        ActionKind.Delete => "delete",
        ActionKind.Reload or ActionKind.Fence or ActionKind.Unfence or ActionKind.Milestone => null,
    };
}

/// <param name="Resource">The id, which the instances of an anonymous clone share.</param>
/// <param name="Nodes">Names of the nodes; empty when it runs nowhere.</param>
public sealed record ResourcePlace(string Resource, ImmutableArray<string> Nodes);
