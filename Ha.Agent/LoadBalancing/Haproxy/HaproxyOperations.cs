using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>Starts, stops, monitors and reloads one HAProxy, one operation at a time.</summary>
internal sealed class HaproxyOperations(HaproxyHost host, HaproxyState state)
{
    private static readonly TimeSpan MaxReload = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan UnitRetryInterval = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan MaxFirstChecks = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan CheckPollInterval = TimeSpan.FromMilliseconds(100);

    private readonly Lock operations = new();
    private readonly OtherAddresses addresses = new();
    private MonotonicTime nextUnitRead;
    private volatile bool reloading;
    private int? observed;
    private MonotonicTime stoppedAt = MonotonicTime.LongAgo;

    public bool IsReloading => reloading;

    public ServerKeeper Servers { get; } = new(rejections => host.Post(EventKind.ServerIntentFailed,
        EventSeverity.Warning, HaproxyMessages.HaproxyOverridesRejected(host.Id, host.Node, rejections)));

    public OperationResult Run(AgentCall call, HaproxySettings configured)
    {
        // The reload probes HAProxy itself, and slow name resolution must not count as a failure.
        if (call.Kind == OperationKind.Monitor && reloading && !AwaitReload(call.Left / 2))
            return OperationResult.Succeeded("HAProxy is reloading its configuration.");
        lock (operations)
        {
            var resolved = Resolve(call, configured, out var problem);
            if (resolved is null && call.Kind != OperationKind.Stop) return problem;
            var requested = resolved ?? configured;
            var control = host.Control(requested);
            switch (call.Kind)
            {
                case OperationKind.Probe:
                    return ApplyProbe(
                        call, requested,
                        state.TolerateDelay(control.Probe(Min(requested.CheckTimeout, call.Limit), through: false)));
                case OperationKind.Monitor:
                    return Monitor(call, requested);
                case OperationKind.Start:
                    return Start(call, requested, control);
                case OperationKind.Stop:
                    return Stop(call, requested);
                case OperationKind.Announce or OperationKind.Cancel or OperationKind.Fence:
                    break;
            }

            throw new ArgumentOutOfRangeException(nameof(call), $"HAProxy does not support the operation {call.Kind}");
        }
    }

    /// <returns>The error; null on success.</returns>
    public string? Reload()
    {
        lock (operations)
        {
            var probe = ReloadNow(null);
            return probe.IsHealthy && !probe.IsUnreachable ? null : probe.Result.Output;
        }
    }

    /// <summary>Reloads changed files, unless an operation in progress or a pending restart will load them.</summary>
    public HaproxyProbeResult? ReloadIfIdle(HaproxyFilesCheck? check)
    {
        if (!operations.TryEnter()) return null;
        try
        {
            return state.NeedsRestart() ? null : ReloadNow(check);
        }
        finally
        {
            operations.Exit();
        }
    }

    /// <summary>Reconciles the servers if their states have changed, and leads clients away from dead ones.</summary>
    public void ObserveServers(HaproxyStatus status)
    {
        if (status.Process is not { Pid: var worker }) return;
        var states = (
            from backend in status.Backends
            from server in backend.Servers
            select HashCode.Combine(server.Name, server.Address, server.UserWeight, server.Status, server.Admin))
            .Aggregate(worker, HashCode.Combine);
        if (observed != states && ReconcileServersIfIdle()) observed = states;
        foreach (var command in addresses.Advance(status, Servers.NameOf, LoopClocks.Monotonic))
            host.Control(state.Settings).Query(command);
        DeadServers.Disconnect(status);
    }

    /// <returns>False if an operation is in progress, or the worker has not followed.</returns>
    public bool ReconcileServersIfIdle()
    {
        if (!operations.TryEnter()) return false;
        try
        {
            return state.IsRunning && ReconcileServers(state.Settings);
        }
        finally
        {
            operations.Exit();
        }
    }

    // The caller holds the operations lock.
    public bool ReconcileServers(HaproxySettings of, ServerChanges? changes = null)
    {
        var control = host.Control(of);
        return Servers.Reconcile(control.StateFile, command => control.Query(command), changes);
    }

    // The caller holds the operations lock.
    public void PrepareServers(HaproxySettings of)
    {
        var control = host.Control(of);
        Servers.PrepareReload(control.StateFile, state.IsRunning ? command => control.Query(command) : null);
    }

    public ImmutableArray<FileError> Exclusively(Func<ImmutableArray<FileError>> operation)
    {
        lock (operations)
        {
            reloading = true;
            try
            {
                return operation();
            }
            finally
            {
                reloading = false;
            }
        }
    }

    // The caller holds the operations lock. Unchanged files are not validated again.
    public HaproxyProbeResult ReloadNow(HaproxyFilesCheck? check)
    {
        var now = state.Settings;
        var control = host.Control(now);
        reloading = true;
        try
        {
            if (check is not { StillGood: true })
            {
                check = control.Check(host.OwnCall(MaxReload));
                state.Checked(now, check);
            }

            PrepareServers(now);
            var probe = control.Reload(host.OwnCall(MaxReload), check);
            if (!probe.IsHealthy) return probe;
            state.Enter(now, probe, check);
            AdmitServers(now, MaxFirstChecks);
            return probe;
        }
        finally
        {
            reloading = false;
        }
    }

    // The caller holds the operations lock.
    public OperationResult Restart()
    {
        var call = host.OwnCall(MaxReload);
        var stopped = Stop(call, state.Settings);
        if (stopped.Outcome != OperationOutcome.Succeeded) return stopped;
        return host.ReadUnit(call, state.Settings, out var problem) is { } of
            ? Start(call, of, host.Control(of)) : problem;
    }

    // An HAProxy that an earlier generation of the agent started is monitored from its first probe.
    public OperationResult ApplyProbe(ProgramCall call, HaproxySettings requested, HaproxyProbeResult probe)
    {
        var known = state.Run;
        if (probe.IsHealthy && probe.Worker != 0
            && (!known.IsRunning || known.Master != probe.Master || known.Worker != probe.Worker))
        {
            // After a restart the unit may have another command line.
            if (known.IsRunning && known.Master != probe.Master)
                requested = host.ReadUnit(call, requested, out _) ?? requested;
            state.Enter(requested, probe);
            ReconcileServers(requested);
            if (!known.IsRunning) Adopt(call, requested);
        }

        return probe.Result;
    }

    /// <summary>Reads the command line of a stopped unit before its files are checked; null if that fails.</summary>
    public HaproxySettings? RefreshCommand(HaproxySettings of)
    {
        if (of.Unit is null || state.IsRunning) return of;
        if (of.Command is null && LoopClocks.Monotonic < nextUnitRead) return null;
        if (host.ReadUnit(host.OwnCall(HaproxyHost.MaxCheck), of, out _) is { } resolved)
        {
            state.KeepCommand(resolved);
            return resolved;
        }

        nextUnitRead = LoopClocks.Monotonic + UnitRetryInterval;
        return of.Command is null ? null : of;
    }

    private bool AwaitReload(TimeSpan limit)
    {
        if (!operations.TryEnter(limit > TimeSpan.Zero ? limit : TimeSpan.Zero)) return false;
        operations.Exit();
        return true;
    }

    private static TimeSpan Min(TimeSpan left, TimeSpan right) => left < right ? left : right;

    private OperationResult Stop(ProgramCall call, HaproxySettings of)
    {
        var wasRunning = state.IsRunning;
        // First, so that the exit is not reported as a failure.
        state.Enter(of, default);
        var stopped = host.Control(of).Stop(call.Left);
        if (stopped.Outcome == OperationOutcome.Succeeded) stopped = host.UnitOf(of)?.Stop(call) ?? stopped;
        if (wasRunning) stoppedAt = LoopClocks.Monotonic;
        host.Wake();
        return stopped;
    }

    private OperationResult Start(ProgramCall call, HaproxySettings requested, HaproxyControl control)
    {
        var current = state.Current;
        var known = current.Settings == requested ? current.Check : null;
        if (known is not { StillGood: true })
        {
            known = control.Check(call);
            state.Checked(requested, known);
        }

        var isRestart = state.IsRunning || LoopClocks.Monotonic < stoppedAt + HaproxyState.MaxRestart;
        var probe = control.Start(call, known, () => Servers.PrepareStart(control.StateFile, isRestart));
        if (!probe.IsHealthy) return probe.Result;
        state.Enter(requested, probe, known);
        AdmitServers(requested, Min(MaxFirstChecks, call.Left / 2));
        return probe.Result;
    }

    // Before the first client comes with the address, who would otherwise find no server of a database.
    private void AdmitServers(HaproxySettings of, TimeSpan limit)
    {
        var until = LoopClocks.Monotonic + limit;
        while (ReconcileServers(of) && Servers.AwaitsPrimary && LoopClocks.Monotonic < until)
            Thread.Sleep(CheckPollInterval);
    }

    /// <summary>The settings for an operation. Monitors and stops keep the command line of what runs.</summary>
    private HaproxySettings? Resolve(ProgramCall call, HaproxySettings requested, out OperationResult problem)
    {
        problem = default;

        // A start that has overlapped a change has brought the earlier settings back.
        if (call.Kind == OperationKind.Monitor && state.IsRunning) state.Configure(requested);
        var (run, settings, _, _) = state.Current;
        if (call.Kind is OperationKind.Monitor or OperationKind.Stop && run.IsRunning
            && settings.AsConfigured() == requested) return settings;

        if (host.ReadUnit(call, requested, out problem) is not { } resolved) return null;
        if (resolved.Command is not null) state.KeepCommand(resolved);
        return resolved;
    }

    /// <summary>A monitor that fails only because of an administrator's restart succeeds.</summary>
    private OperationResult Monitor(ProgramCall call, HaproxySettings of)
    {
        var before = state.Run;
        var probe = state.TolerateDelay(
            host.Control(of).Probe(Min(of.CheckTimeout, call.Limit), through: true, before.Master));
        if (probe.IsHealthy) state.NoteHealthy();

        if (probe.IsHealthy || of.Unit is null) return ApplyProbe(call, of, probe);
        return state.FindRestart(call, of) is not null || (state.Run != before && state.IsRunning)
            ? OperationResult.Succeeded($"systemd is restarting {of.Unit}.") : probe.Result;
    }

    private void Adopt(ProgramCall call, HaproxySettings of)
    {
        if (host.UnitOf(of)?.Adopt(call) is not { } failure) return;
        host.Post(EventKind.ConfigurationWarning, EventSeverity.Warning,
            HaproxyMessages.HaproxyDropInFailed(of.Unit!, host.Node, failure.Output));
    }
}
