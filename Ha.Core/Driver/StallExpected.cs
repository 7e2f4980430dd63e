namespace Ha.Core.Driver;

/// <summary>The driver is about to stall. This step's status asks peers to wait beyond deadtime.</summary>
public sealed class StallExpected : ClusterInput
{
    /// <summary>Allows for a busy machine, where each thread must be scheduled before it can be suspended.</summary>
    public static readonly TimeSpan MaxDuration = TimeSpan.FromMilliseconds(200);

    /// <summary>Added to deadtime and to VIP leases for a planned restart.</summary>
    public static readonly TimeSpan RestartGrace = TimeSpan.FromSeconds(5);

    /// <summary>How long the grace is announced. After that the restart counts as cancelled.</summary>
    public static readonly TimeSpan RestartWindow = TimeSpan.FromSeconds(4);

    /// <summary>
    /// A garbage collection follows this step, so peers wait for <see cref="MaxDuration"/>. Has no effect if deadtime
    /// is at least that long.
    /// </summary>
    public static readonly StallExpected Instance = new();

    /// <summary>A planned restart of the agent within <see cref="RestartWindow"/>.</summary>
    public static readonly StallExpected Restart = new();
}
