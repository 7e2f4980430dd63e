namespace Ha.Core.Contracts;

/// <summary>One health check.</summary>
public sealed record CheckSnapshot
{
    /// <summary>Id of the check.</summary>
    public required string Id { get; init; }

    /// <summary>
    /// The check type: <c>ping</c>, <c>tcp</c>, <c>http</c>, <c>dns</c>, <c>process</c>, <c>systemd</c>, <c>file</c>,
    /// <c>exec</c>, <c>interface</c>, <c>service</c> or <c>udp</c>.
    /// </summary>
    public required string Type { get; init; }

    /// <summary>The checked address, URL or path, for display.</summary>
    public required string Target { get; init; }

    /// <summary>The group that is kept off nodes where the check is unhealthy; null if none.</summary>
    public string? Group { get; init; }

    /// <summary>The node attribute that the check sets; null if none.</summary>
    public string? Attribute { get; init; }

    /// <summary>The groups whose location rules lower the score of a node where the check is unhealthy.</summary>
    public ImmutableArray<string> Lowers { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The state on each node that runs the check, in the order of ha.cf.</summary>
    public required ImmutableArray<CheckOnNode> Nodes { get; init; }
}

/// <summary>State of one health check on one node.</summary>
/// <param name="Node">Node name.</param>
/// <param name="State">The state of the check.</param>
/// <param name="Detail">The result of the last relevant probe; may be empty.</param>
/// <param name="Since">When the state last changed, by that node's clock, UTC; null if unknown.</param>
public sealed record CheckOnNode(string Node, CheckState State, string Detail, DateTimeOffset? Since)
{
    /// <summary>Whether the node can drain its connections despite the last failure.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SparesConnections { get; init; }
}
