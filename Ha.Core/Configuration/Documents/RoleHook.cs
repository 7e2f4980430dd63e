namespace Ha.Core.Configuration.Documents;

/// <summary>What one node is for one group.</summary>
public enum NodeRole
{
    Active,
    Standby,

    /// <summary>A failed health check or link keeps the node from serving.</summary>
    Fault,

    /// <summary>The agent is shutting down.</summary>
    Stop,
}

/// <summary>A command that runs on the node whose role has changed (docs/reference/hooks.md).</summary>
public sealed record RoleHook
{
    public static readonly TimeSpan DefaultTimeout = TimeSpan.FromMinutes(5);

    public required string Id { get; init; }

    public required string Group { get; init; }

    /// <summary>Null: every role, and the command gets keepalived's four arguments.</summary>
    public NodeRole? On { get; init; }

    public required string Command { get; init; }

    public string? User { get; init; }

    public string? Name { get; init; }

    public bool? SyncGroup { get; init; }

    public TimeSpan? Timeout { get; init; }

    public ImmutableArray<string> Nodes { get; init => field = value.IsDefault ? [] : value; } = [];
}
