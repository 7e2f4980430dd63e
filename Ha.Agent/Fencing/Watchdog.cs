using Ha.Agent.Interop;
using Ha.Agent.Loop;
using Ha.Agent.State;
using Ha.Core.HeartbeatFiles;
using Ha.Core.Safety;
using Ha.Core.Time;

namespace Ha.Agent.Fencing;

/// <summary>
/// Keeps this machine's watchdog from resetting it, as long as the engine has authority and its loop runs. A thread of
/// its own pets it: a driver may take its time. While the agent starts, there is no authority yet: it is petted for as
/// long as a start may take.
/// </summary>
/// <remarks>
/// <see cref="Open"/>, then <see cref="Obey"/> once there is a loop, <see cref="Configure"/> with each configuration,
/// and at the end <see cref="Stop"/> when nothing is left that a reset would have to end. Without that it resets the
/// machine.
/// </remarks>
internal sealed class Watchdog : IDisposable
{
    private static readonly TimeSpan LongestStart = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(1);

    /// <summary>A loop that was late has its authority back a moment later: that is worth no alarm.</summary>
    private const int MissesWorthAnAlarm = 2;

    private readonly WatchdogDevice device;
    private readonly HaCf settings;
    private readonly Thread thread;
    private readonly ManualResetEventSlim ending = new();
    private readonly MonotonicTime startEnds = LoopClocks.Monotonic + LongestStart;
    private volatile Func<bool>? hasAuthority;
    private volatile Action<string>? alarm;
    private volatile SafetySettings? changed;
    private bool isRefused;
    private int misses;

    private Watchdog(WatchdogDevice device, HaCf settings)
    {
        this.device = device;
        this.settings = settings;
        thread = new Thread(Run) { IsBackground = true, Name = "watchdog" };
    }

    /// <summary>What the operator should know of it, one sentence each; found when it was opened.</summary>
    public IReadOnlyList<string> Warnings { get; private set; } = [];

    /// <summary>How it runs, for the log.</summary>
    public string Description { get; private set; } = "";

    /// <summary>Why it may fail to reset this machine, with the remedy; null when other nodes can count on it.
    /// </summary>
    public string? Defect => device.Defect;

    /// <summary>Time between two pets.</summary>
    public TimeSpan Pause { get; private set; }

    /// <summary>Opens the device that ha.cf names.</summary>
    /// <param name="settings">ha.cf, which names one.</param>
    /// <param name="safety">What the cluster configuration counts on.</param>
    /// <param name="driver">The kernel.</param>
    /// <exception cref="StateException">It cannot be used, or the driver did not take what others count on.</exception>
    public static Watchdog Open(HaCf settings, SafetySettings safety, IWatchdogDriver driver)
    {
        var opened = WatchdogDevice.Open(settings.Watchdog!, driver);
        var watchdog = new Watchdog(opened, settings);
        if (watchdog.Set(safety) is { } problem)
        {
            opened.Stop();
            throw new StateException(problem);
        }

        // A stored configuration must still start; FenceDeviceCheck rejects a new one that counts on this device.
        if (watchdog.DefectWarning(safety) is { } defect) watchdog.Warnings = [.. watchdog.Warnings, defect];
        if (opened.CannotBeStopped)
        {
            watchdog.Warnings = [.. watchdog.Warnings, $"{opened.Path} cannot be stopped (nowayout of its driver): "
                + "when the agent ends, this machine is reset unless the agent is started again in time"];
        }

        watchdog.thread.Start();
        return watchdog;
    }

    /// <summary>From now on it is petted only while there is authority.</summary>
    /// <param name="authority">Whether there is; asked several times a timeout, on the watchdog's thread.</param>
    /// <param name="tell">Takes a sentence when petting ends, begins again or fails.</param>
    public void Obey(Func<bool> authority, Action<string> tell)
    {
        alarm = tell;
        hasAuthority = authority;
    }

    /// <summary>Another configuration holds. Returns at once.</summary>
    public void Configure(SafetySettings safety) => changed = safety;

    /// <summary>The agent ends and leaves nothing behind: no reset is needed.</summary>
    /// <returns>What the operator should know; null when the machine runs on.</returns>
    public string? Stop()
    {
        End();
        try
        {
            device.Stop();
        }
        catch (IOException refused)
        {
            return $"{device.Path} could not be stopped ({refused.Message}): it will reset this machine";
        }

        return device.CannotBeStopped
            ? $"{device.Path} cannot be stopped (nowayout): it resets this machine unless the agent is started "
                + "again in time"
            : null;
    }

    /// <summary>Nothing pets it any more: what this agent leaves behind is ended by the reset, unless a new life of the
    /// agent opens it in time.</summary>
    public void Dispose()
    {
        End();
        device.Dispose();
    }

    private void End()
    {
        ending.Set();
        thread.Join(LongestPause + LongestPause);
    }

    private void Run()
    {
        // Just below the loop: a busy machine must not be reset for being busy.
        if (settings.Realtime) RealTime.ScheduleCallingThread(Math.Max(1, settings.RealtimePriority - 1));
        while (!ending.Wait(Pause))
        {
            if (Interlocked.Exchange(ref changed, null) is { } safety
                && (Set(safety) ?? (safety.Watchdog is null ? null : DefectWarning(safety))) is { } problem)
                alarm?.Invoke(problem);
            PetWhileAllowed();
        }
    }

    private void PetWhileAllowed()
    {
        var may = hasAuthority is { } ask ? ask() : LoopClocks.Monotonic < startEnds;
        if (!may)
        {
            if (++misses == MissesWorthAnAlarm)
                alarm?.Invoke($"this node has no authority any more: {device.Path} is not petted, and resets this "
                    + "machine unless the authority comes back in time");
            return;
        }

        try
        {
            device.Pet();
        }
        catch (IOException refused)
        {
            if (!isRefused) alarm?.Invoke($"{device.Path} cannot be petted ({refused.Message}): it will reset this "
                + "machine");
            isRefused = true;
            return;
        }

        if (isRefused || misses >= MissesWorthAnAlarm)
            alarm?.Invoke($"{device.Path} is petted again: this node has its authority back");
        isRefused = false;
        misses = 0;
    }

    private string? DefectWarning(SafetySettings safety) => Defect is not { } defect || safety.Watchdog is null ? Defect
        : $"the single owner that /fencing/watchdog is meant to guarantee is not guaranteed: {defect}";

    // Null when all is well, else why the promise of the configuration does not hold with this device.
    private string? Set(SafetySettings safety)
    {
        var isInTime = true;
        var wanted = safety.Watchdog ?? HangWatchdog.Settings(settings.Deadtime, settings.Keepalive, out isInTime);
        var (taken, pretimeout) = device.SetTimeout(wanted.Timeout);
        var runs = taken ?? wanted.Timeout;
        // A pretimeout that could not be disabled may panic the kernel; one that does not fit the timeout is inactive.
        var allowed = pretimeout < runs ? runs - pretimeout : runs;
        // Four chances within that time.
        Pause = TimeSpan.FromTicks(Math.Min(allowed.Ticks / 4, LongestPause.Ticks));
        Description = $"{device.Path} ({device.Identity}) resets this machine {runs.TotalSeconds:0} s after the "
            + "last sign of a node that may go on";
        Warnings = allowed == runs ? [] : [$"the pretimeout of {device.Path} cannot be disabled: the kernel may panic "
            + $"{allowed.TotalSeconds:0} s after the last pet; disable it in the driver's parameters"];
        if (safety.Watchdog is null)
        {
            if (isInTime && runs <= wanted.Timeout + TimeSpan.FromSeconds(1)) return null;
            Warnings = [.. Warnings, $"{device.Path} resets a node that hangs after {runs.TotalSeconds:0} s, when the "
                + $"others may have taken over already (deadtime {settings.Deadtime.TotalSeconds:0.###} s): nothing "
                + "is promised about that"];
            return null;
        }

        if (taken is null)
            return $"{device.Path} does not tell its timeout, and the cluster configuration counts on it: use "
                + "another device";
        if (runs <= wanted.Timeout) return null;
        var real = safety with { Watchdog = wanted with { Timeout = runs } };
        var findings = SelfFencing.Check(real, settings.Deadtime, settings.Keepalive);
        return $"the driver of {device.Path} took {runs.TotalSeconds:0} s where the cluster configuration counts on "
            + $"{wanted.Timeout.TotalSeconds:0.###} s: write what it takes at /fencing/watchdog/timeout, or use "
            + "another device"
            + (findings.IsEmpty ? "" : $" ({string.Join("; ", findings)})");
    }
}
