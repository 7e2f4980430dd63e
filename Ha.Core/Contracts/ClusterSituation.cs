namespace Ha.Core.Contracts;

/// <summary>
/// All inputs of the policy engine, as one node knows them at one moment. <c>ha-agent simulate</c> starts from them and
/// can write them to a file.
/// </summary>
public sealed record ClusterSituation
{
    /// <summary>The reporting node.</summary>
    public required string Node { get; init; }

    /// <summary>The coordinator; null if there is none.</summary>
    public string? Coordinator { get; init; }

    /// <summary><c>keepalive</c> of that node, ms.</summary>
    public required long KeepaliveMs { get; init; }

    /// <summary><c>deadtime</c> of that node, ms.</summary>
    public required long DeadtimeMs { get; init; }

    /// <summary>The cluster state. Every member knows it from its peers' reports.</summary>
    public required ClusterState State { get; init; }

    /// <summary>The cluster configuration.</summary>
    public required JsonElement Configuration { get; init; }
}
