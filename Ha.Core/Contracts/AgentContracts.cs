namespace Ha.Core.Contracts;

/// <summary>A resource agent or fence agent that is installed on the node.</summary>
/// <param name="Id">The type of a resource, such as <c>ocf:heartbeat:Filesystem</c>, or a fence agent's name.</param>
public sealed record InstalledAgent(string Id);

/// <summary>The metadata of a resource agent or fence agent.</summary>
/// <param name="Id">The agent, as in the list of installed agents.</param>
/// <param name="Summary">One line about what it controls; may be empty.</param>
/// <param name="Description">The full description; may be empty.</param>
/// <param name="Parameters">The parameters that a configuration can set, in the agent's order.</param>
/// <param name="Operations">The recommended times of start, stop and monitor, as far as the agent has any.</param>
public sealed record AgentDescription(string Id, string Summary, string Description,
    ImmutableArray<ParameterDescription> Parameters, ImmutableArray<RecommendedTimes> Operations);

/// <summary>A parameter of a resource agent or fence agent.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Summary">One line about it; may be empty.</param>
public sealed record ParameterDescription(string Name, string Summary)
{
    /// <summary>The full description; null if the agent has none.</summary>
    public string? Description { get; init; }

    /// <summary>Whether it must be set, because it has no default.</summary>
    public bool IsRequired { get; init; }

    /// <summary>Whether a newer parameter replaces it.</summary>
    public bool IsDeprecated { get; init; }

    /// <summary>The value if it is not set; null if the agent states none.</summary>
    public string? Default { get; init; }

    /// <summary>The allowed values of a boolean or a selection; empty for free text.</summary>
    public ImmutableArray<string> Choices { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>The times that an agent recommends for an operation.</summary>
/// <param name="Name"><c>start</c>, <c>stop</c> or <c>monitor</c>.</param>
/// <param name="TimeoutMs">The minimum timeout; null if the agent states none.</param>
/// <param name="IntervalMs">The interval of a monitor; null if the agent states none.</param>
public sealed record RecommendedTimes(string Name, long? TimeoutMs, long? IntervalMs);
