using Ha.Agent.Linux.Programs;

namespace Ha.Agent.Resources.Respawn;

/// <summary>
/// Restart backoff: one second, growing while the program keeps exiting within 30 seconds. Heartbeat stops after ten
/// such exits; HaAppliance keeps retrying.
/// </summary>
internal sealed class RespawnBackoff
{
    /// <summary>The exit code with which a program opts out of restarts.</summary>
    public const int NoRestartExitCode = 100;

    private const int MaxDoublings = 9;
    private static readonly TimeSpan MinStableUptime = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan First = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(5);

    private int earlyExits;

    /// <summary>The delay before the restart; null: do not restart.</summary>
    /// <param name="exit">How it ended; null when it could not be started.</param>
    /// <param name="uptime">How long it ran.</param>
    public TimeSpan? After(ChildExit? exit, TimeSpan uptime)
    {
        if (exit is { End: ChildEnd.Exited, Code: NoRestartExitCode }) return null;
        earlyExits = uptime < MinStableUptime ? Math.Min(earlyExits + 1, MaxDoublings + 1) : 0;
        var pause = First * (1 << Math.Max(0, earlyExits - 1));
        return pause < MaxPause ? pause : MaxPause;
    }

    /// <summary>Whether a failfast program has died: by a signal or with a failure.</summary>
    public static bool IsDeath(ChildExit exit) =>
        exit.End == ChildEnd.Killed || (exit.End == ChildEnd.Exited && exit.Code is not (0 or NoRestartExitCode));
}
