namespace Ha.Core.Driver;

/// <summary>
/// The driver will stand still soon. The status that this step sends asks the others to wait longer than the deadtime.
/// </summary>
public sealed class PauseExpected : ClusterInput
{
    /// <summary>What it may take on a busy machine, where each thread must get its turn before it can stop.</summary>
    public static readonly TimeSpan MaxDuration = TimeSpan.FromMilliseconds(200);

    /// <summary>What a planned restart adds to the deadtime, and to the leases of virtual IPs.</summary>
    public static readonly TimeSpan RestartGrace = TimeSpan.FromSeconds(5);

    /// <summary>How long the grace is announced. After that the restart counts as cancelled.</summary>
    public static readonly TimeSpan RestartWindow = TimeSpan.FromSeconds(4);

    /// <summary>
    /// A garbage collection right after this step: the others wait for <see cref="MaxDuration"/>. With a deadtime of
    /// that or more nothing follows from it.
    /// </summary>
    public static readonly PauseExpected Instance = new();

    /// <summary>A planned restart of the agent within <see cref="RestartWindow"/>.</summary>
    public static readonly PauseExpected Restart = new();
}
