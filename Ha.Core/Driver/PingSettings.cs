namespace Ha.Core.Driver;

public sealed record PingSettings
{
    /// <summary>The driver pings these and reports each result as <see cref="PingCompleted"/>.</summary>
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>The silence after which a ping node is down.</summary>
    public TimeSpan Deadping { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Whether groups move to the node that reaches more ping nodes (<c>respawn ... ipfail</c>).</summary>
    public bool MovesGroups { get; init; }
}
