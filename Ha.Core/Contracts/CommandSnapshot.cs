namespace Ha.Core.Contracts;

/// <summary>The transition that the coordinator is executing.</summary>
/// <param name="Id">The transition id, <c>view/number</c>.</param>
/// <param name="Why">The trigger and its evidence.</param>
/// <param name="Actions">The actions, in the order in which they are issued.</param>
public sealed record TransitionSnapshot(string Id, string Why, ImmutableArray<ActionSnapshot> Actions);

/// <summary>One action of a transition.</summary>
/// <param name="Node">Executing node.</param>
/// <param name="Resource">Resource id.</param>
/// <param name="Operation">The resource operation.</param>
/// <param name="State">The progress of the action.</param>
public sealed record ActionSnapshot(string Node, string Resource, OperationKind Operation, StepState State);

/// <summary>The progress of an operator's command. The agent retains only the most recent ones.</summary>
public sealed record CommandSnapshot
{
    /// <summary>Operation id, unique in the cluster.</summary>
    public required string Id { get; init; }

    /// <summary>The kind of command.</summary>
    public required CommandKind Kind { get; init; }

    /// <summary>The submitted command; null from a node of another version.</summary>
    public OperatorCommand? Command { get; init; }

    /// <summary>A short description, for example <c>put s1 in standby</c>.</summary>
    public required string Title { get; init; }

    /// <summary>The progress. The states succeeded and failed are final.</summary>
    public required CommandState State { get; init; }

    /// <summary>The user who submitted the command.</summary>
    public required string Actor { get; init; }

    /// <summary>The operator's reason; empty if none.</summary>
    public required string Reason { get; init; }

    /// <summary>When the command was submitted, UTC.</summary>
    public required DateTimeOffset RequestedAt { get; init; }

    /// <summary>When the command finished, UTC; null while it is pending.</summary>
    public DateTimeOffset? FinishedAt { get; init; }

    /// <summary>The result or the cause of failure; empty while the command is pending.</summary>
    public required string Detail { get; init; }

    /// <summary>The steps taken, in order.</summary>
    public required ImmutableArray<CommandStep> Steps { get; init; }

    /// <summary>For a change of the configuration, whether it is in effect; null if that is not known.</summary>
    public bool? Changed { get; init; }

    /// <summary>The rollout that has tried the services of a configuration; null if there is none.</summary>
    public string? RolloutId { get; init; }

    /// <summary>The TCP ports of services that a pending change closes; null if there are none.</summary>
    public ImmutableArray<ServiceEndpoint>? ClosingPorts { get; init; }
}

/// <summary>One step of an operation.</summary>
/// <param name="Title">The action, for example <c>stop haproxy on s1</c>.</param>
/// <param name="State">The progress of the step.</param>
/// <param name="StartedAt">When the step started, UTC.</param>
/// <param name="FinishedAt">When the step finished, UTC; null while it runs.</param>
/// <param name="Detail">The output or error; may be empty.</param>
public sealed record CommandStep(
    string Title, StepState State, DateTimeOffset StartedAt, DateTimeOffset? FinishedAt, string Detail);
