namespace Ha.Core.Model.Safety;

/// <summary>Why a configured <see cref="StallTolerance"/> has no effect.</summary>
public enum StallObstacle
{
    None = 0,

    NotAPair = 1,

    /// <summary>Fencing, a watchdog, an arbiter or votes decide when a silent node has lost its resources.</summary>
    Protection = 2,

    /// <summary>keepalived takes over as soon as the advertisements stop.</summary>
    VrrpBridge = 3,

    /// <summary>A routed address responds to no ARP request, so the peer cannot probe the silent host.</summary>
    RoutedAddress = 4,
}

/// <summary>
/// How long a node with a silent agent keeps its resources while its host and services respond
/// (docs/concepts/virtual-ips.md#agent-stalls).
/// </summary>
/// <param name="Configured">Zero if it is off.</param>
public readonly record struct StallTolerance(TimeSpan Configured, StallObstacle Obstacle)
{
    public bool Applies => Configured > TimeSpan.Zero && Obstacle == StallObstacle.None;

    /// <summary>The shortest lease of a virtual IP; 0 unless the tolerance applies.</summary>
    public int LeaseSeconds => Applies ? (int)Math.Ceiling(Configured.TotalSeconds) : 0;

    public static StallTolerance Of(
        TimeSpan? configured, ProtectionMode protection, bool hasVrrpBridge, bool isRouted = false) =>
        configured is not { } time ? default : new(time,
            protection is ProtectionMode.SingleNode or ProtectionMode.Quorum ? StallObstacle.NotAPair
            : protection is not (ProtectionMode.Unprotected or ProtectionMode.Veto) ? StallObstacle.Protection
            : hasVrrpBridge ? StallObstacle.VrrpBridge
            : isRouted ? StallObstacle.RoutedAddress : StallObstacle.None);
}
