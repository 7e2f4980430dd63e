using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Loop;
using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Fencing;

/// <summary>
/// Feeds the watchdog while the engine has authority and its loop runs, and for a limited time during startup. Uses its
/// own thread, because a driver may block.
/// </summary>
/// <remarks>
/// Call <see cref="Open"/>, <see cref="RequireAuthority"/> once the loop exists, and <see cref="Configure"/> for each
/// configuration. Call <see cref="Stop"/> when no resource is left running; otherwise the machine resets.
/// </remarks>
internal sealed class Watchdog : IDisposable
{
    private static readonly TimeSpan MaxStartTime = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(1);

    /// <summary>A late loop regains its authority a moment later, which needs no alarm.</summary>
    private const int MissesWorthAnAlarm = 2;

    private readonly WatchdogDevice device;
    private readonly HaCf settings;
    private readonly Thread thread;
    private readonly ManualResetEventSlim ending = new();
    private readonly MonotonicTime startEnds = LoopClocks.Monotonic + MaxStartTime;
    private volatile Func<bool>? hasAuthority;
    private volatile Action<Message>? alarm;
    private volatile SafetySettings? changed;
    private bool isRefused;
    private int misses;

    private Watchdog(WatchdogDevice device, HaCf settings)
    {
        this.device = device;
        this.settings = settings;
        thread = new Thread(Run) { IsBackground = true, Name = "watchdog" };
    }

    public IReadOnlyList<Message> Warnings { get; private set; } = [];

    public string Description { get; private set; } = "";

    /// <summary>Why it may fail to reset this machine, with the remedy; null when other nodes can count on it.
    /// </summary>
    public Message? Defect => device.Defect;

    /// <summary>The feeding interval.</summary>
    public TimeSpan Pause { get; private set; }

    /// <exception cref="StateException">The device is unusable, or the driver rejected a setting that peers rely
    /// on.</exception>
    public static Watchdog Open(HaCf settings, SafetySettings safety, IWatchdogDriver driver)
    {
        var opened = WatchdogDevice.Open(settings.Watchdog!, driver);
        var watchdog = new Watchdog(opened, settings);
        if (watchdog.Set(safety) is { } problem)
        {
            opened.Stop();
            throw new StateException(problem.Text);
        }

        // A stored configuration must still start; FenceDeviceCheck rejects a new one that counts on this device.
        if (watchdog.DefectWarning(safety) is { } defect) watchdog.Warnings = [.. watchdog.Warnings, defect];
        if (opened.CannotBeStopped)
            watchdog.Warnings = [.. watchdog.Warnings, WatchdogMessages.WatchdogCannotBeDisarmed(opened.Path)];
        watchdog.thread.Start();
        return watchdog;
    }

    /// <summary>Ends the startup period: feeding then requires authority.</summary>
    /// <param name="authority">Polled several times per timeout, on the watchdog's thread.</param>
    /// <param name="report">Takes a message when feeding stops, resumes or fails.</param>
    public void RequireAuthority(Func<bool> authority, Action<Message> report)
    {
        alarm = report;
        hasAuthority = authority;
    }

    /// <summary>Does not block.</summary>
    public void Configure(SafetySettings safety) => changed = safety;

    /// <summary>Disarms the watchdog after a clean shutdown.</summary>
    /// <returns>A warning for the operator; null if no reset will follow.</returns>
    public string? Stop()
    {
        End();
        try
        {
            device.Stop();
        }
        catch (IOException refused)
        {
            return $"watchdog {device.Path} could not be disarmed and will reset the node: {refused.Message}";
        }

        return device.CannotBeStopped ? WatchdogMessages.WatchdogCannotBeDisarmed(device.Path).Text : null;
    }

    /// <summary>Stops feeding without disarming: the node is reset unless the agent restarts in time.</summary>
    public void Dispose()
    {
        End();
        device.Dispose();
    }

    private void End()
    {
        ending.Set();
        thread.Join(MaxPause + MaxPause);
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
        var may = hasAuthority is { } query ? query() : LoopClocks.Monotonic < startEnds;
        if (!may)
        {
            if (++misses == MissesWorthAnAlarm) alarm?.Invoke(WatchdogMessages.WatchdogNotFed(device.Path));
            return;
        }

        try
        {
            device.Pet();
        }
        catch (IOException refused)
        {
            if (!isRefused) alarm?.Invoke(WatchdogMessages.WatchdogWriteFailed(device.Path, refused.Message));
            isRefused = true;
            return;
        }

        if (isRefused || misses >= MissesWorthAnAlarm) alarm?.Invoke(WatchdogMessages.WatchdogFedAgain(device.Path));
        isRefused = false;
        misses = 0;
    }

    private Message? DefectWarning(SafetySettings safety) =>
        Defect is { } defect && safety.Watchdog is not null ? WatchdogMessages.WatchdogUnreliable(defect) : Defect;

    // Returns why this device breaks the guarantee of the configuration; null if it does not.
    private Message? Set(SafetySettings safety)
    {
        var isInTime = true;
        var wanted = safety.Watchdog ?? HangWatchdog.Settings(settings.Deadtime, settings.Keepalive, out isInTime);
        var (taken, pretimeout) = device.SetTimeout(wanted.Timeout);
        var runs = taken ?? wanted.Timeout;
        // A pretimeout that could not be disabled may panic the kernel; one that does not fit the timeout is inactive.
        var allowed = pretimeout < runs ? runs - pretimeout : runs;
        // Four chances within that time.
        Pause = TimeSpan.FromTicks(Math.Min(allowed.Ticks / 4, MaxPause.Ticks));
        Description = $"Watchdog {device.Path} ({device.Identity}) is armed with a timeout of {runs.TotalSeconds:0} s.";
        Warnings = allowed == runs ? [] : [WatchdogMessages.WatchdogPretimeoutActive(device.Path, allowed)];
        if (safety.Watchdog is null)
        {
            if (isInTime && runs <= wanted.Timeout + TimeSpan.FromSeconds(1)) return null;
            Warnings = [.. Warnings, WatchdogMessages.WatchdogSlowerThanDeadtime(device.Path, runs, settings.Deadtime)];
            return null;
        }

        if (taken is null) return WatchdogMessages.WatchdogTimeoutUnknown(device.Path);
        if (runs <= wanted.Timeout) return null;
        var real = safety with { Watchdog = wanted with { Timeout = runs } };
        var findings = SelfFencing.Check(real, settings.Deadtime, settings.Keepalive);
        return WatchdogMessages.WatchdogTimeoutTooLong(device.Path, runs, wanted.Timeout, string.Join("; ", findings));
    }
}
