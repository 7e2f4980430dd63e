namespace Ha.Core.Model;

/// <summary>The <c>meta-data</c> of an OCF resource agent (API 1.0 and 1.1).</summary>
public sealed record AgentMetaData
{
    public required string Name { get; init; }

    public string Version { get; init; } = "";

    public string ShortDescription { get; init; } = "";

    public string LongDescription { get; init; } = "";

    /// <summary>In the agent's order; names are unique.</summary>
    public ImmutableArray<AgentParameter> Parameters { get; init; } = [];

    /// <summary>In the agent's order.</summary>
    public ImmutableArray<AgentAction> Actions { get; init; } = [];

    public AgentParameter? Find(string name) =>
        Parameters.FirstOrDefault(parameter => string.Equals(parameter.Name, name, StringComparison.Ordinal));

    /// <summary>The minimum timeout that the agent recommends for an action, if any.</summary>
    /// <param name="action"><c>start</c>, <c>stop</c> or <c>monitor</c>.</param>
    public TimeSpan? AdvisedTimeout(string action, int depth = 0) => Actions
        .Where(known => known.Depth == depth && string.Equals(known.Name, action, StringComparison.Ordinal))
        .Max(static known => known.Timeout);
}

public sealed record AgentParameter
{
    /// <summary>Passed to the agent as <c>OCF_RESKEY_name</c>.</summary>
    public required string Name { get; init; }

    public bool IsRequired { get; init; }

    /// <summary>True when no two resources of the cluster may have the same value.</summary>
    public bool IsUnique { get; init; }

    public bool IsDeprecated { get; init; }

    public AgentParameterKind Kind { get; init; }

    public string? Default { get; init; }

    /// <summary>Allowed values of a <see cref="AgentParameterKind.Choice"/>.</summary>
    public ImmutableArray<string> Choices { get; init; } = [];

    public string ShortDescription { get; init; } = "";

    public string LongDescription { get; init; } = "";
}

public enum AgentParameterKind
{
    Text = 0,

    Integer = 1,

    Boolean = 2,

    Choice = 3,

    /// <summary>A time, for example <c>10s</c>.</summary>
    Duration = 4,

    Percentage = 5,
}

/// <param name="Name"><c>start</c>, <c>stop</c>, <c>monitor</c>, <c>validate-all</c>, …</param>
/// <param name="Timeout">Recommended minimum timeout.</param>
/// <param name="Depth">The <c>OCF_CHECK_LEVEL</c> of a monitor.</param>
/// <param name="Role"><c>Promoted</c>, <c>Unpromoted</c> or Heartbeat's older names; null for any role.</param>
public sealed record AgentAction(string Name, TimeSpan? Timeout, TimeSpan? Interval, int Depth, string? Role)
{
    /// <summary>For a fence agent: whether the action must run on the node that it concerns.</summary>
    public bool RunsOnTarget { get; init; }

    /// <summary>For a fence agent: whether the cluster is expected to run the action when a node joins.</summary>
    public bool IsAutomatic { get; init; }
}
