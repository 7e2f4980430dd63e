namespace Ha.Core.Contracts;

/// <summary>Body of <c>POST /api/v1/simulations</c>: failures and changes that are simulated together.</summary>
public sealed record SimulationRequest
{
    /// <summary>Nodes that fail without a graceful shutdown.</summary>
    public ImmutableArray<string>? FailNodes { get; init; }

    /// <summary>
    /// Resources whose monitor fails, as <c>ID</c> or <c>ID@NODE</c>. Repeat an entry to simulate repeated failures.
    /// </summary>
    public ImmutableArray<string>? FailResources { get; init; }

    /// <summary>Whether the witness, or another arbiter, stops responding to both nodes.</summary>
    public bool? FailWitness { get; init; }

    /// <summary>
    /// Whether no heartbeats pass between the nodes of a pair, while clients reach both. The result is the view of the
    /// node that serves.
    /// </summary>
    public bool? FailLink { get; init; }

    /// <summary>Nodes that are put in standby.</summary>
    public ImmutableArray<string>? Standby { get; init; }

    /// <summary>Nodes that are brought back online from standby.</summary>
    public ImmutableArray<string>? Online { get; init; }
}

/// <summary>The result of a what-if analysis by the policy engine. Nothing was changed.</summary>
public sealed record Simulation
{
    /// <summary>Descriptions of the simulated failures and changes; empty for the current state.</summary>
    public required ImmutableArray<string> Suppositions { get; init; }

    /// <summary>The outcome for each group, in configuration order.</summary>
    public required ImmutableArray<SimulatedFate> Groups { get; init; }

    /// <summary>The planned actions, in order. Steps with the same turn run in parallel.</summary>
    public required ImmutableArray<SimulatedStep> Steps { get; init; }

    /// <summary>Notes on the decision.</summary>
    public required ImmutableArray<string> Remarks { get; init; }

    /// <summary>False if the cluster would not reach a stable state.</summary>
    public required bool Settles { get; init; }
}

/// <summary>The simulated outcome for one group.</summary>
/// <param name="Group">Group id.</param>
/// <param name="Service">The effect on clients.</param>
/// <param name="Before">Nodes that currently run the whole group.</param>
/// <param name="After">Nodes that would run the whole group afterwards.</param>
/// <param name="Why">The reason for the placement.</param>
/// <param name="Nodes">The evaluation of each node.</param>
public sealed record SimulatedFate(string Group, ServiceEffect Service, ImmutableArray<string> Before,
    ImmutableArray<string> After, string Why, ImmutableArray<NodeVerdict> Nodes);

/// <summary>One planned action.</summary>
/// <param name="Turn">The position in the sequence; equal for actions that run in parallel.</param>
/// <param name="Node">The executing node.</param>
/// <param name="Resource">Resource id.</param>
/// <param name="Operation">The resource operation.</param>
public sealed record SimulatedStep(int Turn, string Node, string Resource, OperationKind Operation);

/// <summary>The effect on a group's service.</summary>
public enum ServiceEffect
{
    /// <summary>The service is not interrupted.</summary>
    Unaffected = 0,

    /// <summary>The service is interrupted and then resumes.</summary>
    Interrupted = 1,

    /// <summary>The service stops and does not recover.</summary>
    Lost = 2,

    /// <summary>The service is stopped and would start.</summary>
    Begins = 3,

    /// <summary>The service remains stopped.</summary>
    StaysDown = 4,
}

/// <summary>The evaluation of one node for one group.</summary>
/// <param name="Node">The node.</param>
/// <param name="IsChosen">Whether the group is placed on this node.</param>
/// <param name="CanRun">Whether the node is eligible.</param>
/// <param name="Reasons">The reasons for and against the node, each completing the sentence "s1 ...".</param>
public sealed record NodeVerdict(string Node, bool IsChosen, bool CanRun, ImmutableArray<string> Reasons);
