using Ha.Agent.Loop;
using Ha.Agent.Programs;
using Ha.Agent.Systemd;

namespace Ha.Agent.Haproxy;

/// <summary>With a systemd unit: the unit determines the paths, and administrators may restart it.</summary>
internal sealed partial class HaproxyInstance
{
    /// <summary>Clients are refused during a restart, so a longer one counts as a failure.</summary>
    private static readonly TimeSpan MaxRestart = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan BetweenUnitReads = TimeSpan.FromSeconds(5);

    private MonotonicTime restartDeadline = MonotonicTime.Never;
    private MonotonicTime nextUnitRead;

    private HaproxyUnit? UnitOf(HaproxySettings of) =>
        of.Unit is { } name && surroundings.Systemd is { } systemd ? new(name, systemd) : null;

    /// <summary>Adds the unit's command line to the settings; null if the unit cannot be used.</summary>
    private HaproxySettings? ReadUnit(ProgramCall call, HaproxySettings of, out OperationResult problem)
    {
        problem = default;
        if (UnitOf(of) is not { } unit) return of;
        return unit.Read(call, out problem) is { } command ? of with { Command = command } : null;
    }

    /// <summary>The settings for an operation. Monitors and stops keep the command line of what runs.</summary>
    private HaproxySettings? Resolve(ProgramCall call, HaproxySettings asked, out OperationResult problem)
    {
        problem = default;
        lock (gate)
        {
            if (call.Kind is OperationKind.Monitor or OperationKind.Stop && run.IsRunning
                && settings.AsConfigured() == asked) return settings;
        }

        if (ReadUnit(call, asked, out problem) is not { } resolved) return null;
        if (resolved.Command is not null) KeepCommand(resolved);
        return resolved;
    }

    /// <summary>Reads the command line of a stopped unit before its files are checked; null if that fails.</summary>
    private HaproxySettings? RefreshCommand(HaproxySettings of)
    {
        if (of.Unit is null || IsRunning) return of;
        if (of.Command is null && LoopClocks.Monotonic < nextUnitRead) return null;
        if (ReadUnit(OwnCall(MaxCheck), of, out _) is { } resolved)
        {
            KeepCommand(resolved);
            return resolved;
        }

        nextUnitRead = LoopClocks.Monotonic + BetweenUnitReads;
        return of.Command is null ? null : of;
    }

    private void KeepCommand(HaproxySettings resolved)
    {
        lock (gate)
        {
            if (run.IsRunning || settings == resolved || settings.AsConfigured() != resolved.AsConfigured()) return;
            (settings, configuration) = (resolved, null);
        }
    }

    /// <summary>
    /// The unit's state if an administrator restarts it, or has just done so; otherwise null. After a crash systemd has
    /// no job for the unit and no new main process, because the cluster has set <c>Restart=no</c>.
    /// </summary>
    private UnitState? FindRestart(ProgramCall call, HaproxySettings of)
    {
        ProcessRun known;
        lock (gate)
        {
            if (!run.IsRunning || LoopClocks.Monotonic >= restartDeadline) return null;
            known = run;
        }

        if (UnitOf(of)?.ReadState(call) is not { } state
            || !(state.HasJob || (state is { IsRunning: true, MainProcess: > 0 } && state.MainProcess != known.Master)))
            return null;
        lock (gate)
        {
            if (run == known && restartDeadline == MonotonicTime.Never)
                restartDeadline = LoopClocks.Monotonic + MaxRestart;
        }

        return state;
    }

    /// <summary>Waits for the end of a restart and watches the new processes; false if HAProxy has failed.</summary>
    private bool FollowRestart(ProcessRun now, HaproxySettings of)
    {
        if (of.Unit is null) return false;
        while (!closed && IsCurrent(now) && FindRestart(OwnCall(MaxRestart), of) is { } state)
        {
            if (state.IsRunning && ReadUnit(OwnCall(MaxRestart), of, out _) is { } next
                && Control(next).Probe(next.CheckTimeout, through: false) is { IsHealthy: true } look)
            {
                Renew(now, next, look);
                return true;
            }

            Thread.Sleep(BetweenQuestions);
        }

        lock (gate)
        {
            // The monitor that follows a failure need not ask systemd again.
            if (run == now) restartDeadline = LoopClocks.Monotonic;
        }

        return false;
    }

    private bool IsCurrent(ProcessRun now)
    {
        lock (gate) return run == now;
    }

    /// <summary>A monitor that fails only because of an administrator's restart succeeds.</summary>
    private OperationResult Monitor(ProgramCall call, HaproxySettings of)
    {
        ProcessRun before;
        lock (gate) before = run;
        var look = TolerateDelay(Control(of).Probe(Min(of.CheckTimeout, call.Limit), through: true));
        lock (gate)
        {
            if (look.IsHealthy) restartDeadline = MonotonicTime.Never;
        }

        if (look.IsHealthy || of.Unit is null) return ApplyProbe(call, of, look);
        return FindRestart(call, of) is not null || (!IsCurrent(before) && IsRunning)
            ? OperationResult.Succeeded($"systemd is restarting {of.Unit}.") : look.Result;
    }

    private void Adopt(ProgramCall call, HaproxySettings of)
    {
        if (UnitOf(of)?.Adopt(call) is not { } failure) return;
        Post(EventKind.ConfigurationWarning, EventSeverity.Warning,
            HaproxyMessages.HaproxyDropInFailed(of.Unit!, surroundings.Node, failure.Output));
    }
}
