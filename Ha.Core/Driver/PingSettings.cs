namespace Ha.Core.Driver;

/// <summary>The ping nodes, and what their answers are for.</summary>
public sealed record PingSettings
{
    /// <summary>Their names; the driver asks them, and tells by <see cref="PingHeard"/>.</summary>
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>How long one may be silent (<c>deadping</c>).</summary>
    public TimeSpan Deadping { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Whether groups move to where more of them are seen (<c>respawn ... ipfail</c>).</summary>
    public bool MovesGroups { get; init; }
}
