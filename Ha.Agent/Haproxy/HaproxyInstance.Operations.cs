using Ha.Agent.Loop;
using Ha.Agent.Programs;

namespace Ha.Agent.Haproxy;

internal sealed partial class HaproxyInstance
{
    private static readonly TimeSpan MaxReload = TimeSpan.FromSeconds(30);

    /// <summary>How long a process that works, or is being traced, may leave its runtime socket unanswered.</summary>
    public static readonly TimeSpan MaxLateness = TimeSpan.FromSeconds(10);

    /// <summary>The same while its master loads the configuration, for a reload that the agent did not order.</summary>
    private static readonly TimeSpan MaxReloadByHand = TimeSpan.FromMinutes(2);

    private readonly ServerIntents servers = new();
    private ImmutableArray<ServerIntent> wanted = [];

    public OperationResult Run(AgentCall call, HaproxySettings configured)
    {
        // The reload probes HAProxy itself, and slow name resolution must not count as a failure.
        if (call.Kind == OperationKind.Monitor && reloading && !AwaitReload(call.Left / 2))
            return OperationResult.Succeeded("HAProxy is reloading its configuration.");
        lock (operations)
        {
            var resolved = Resolve(call, configured, out var problem);
            if (resolved is null && call.Kind != OperationKind.Stop) return problem;
            var asked = resolved ?? configured;
            var control = Control(asked);
            switch (call.Kind)
            {
                case OperationKind.Probe:
                    return ApplyProbe(
                        call, asked, TolerateDelay(control.Probe(Min(asked.CheckTimeout, call.Limit), through: false)));
                case OperationKind.Monitor:
                    return Monitor(call, asked);
                case OperationKind.Start:
                    return Start(call, asked, control);
                case OperationKind.Stop:
                    return Stop(call, asked);
                case OperationKind.Announce or OperationKind.Cancel or OperationKind.Fence:
                    break;
            }

            throw new ArgumentOutOfRangeException(nameof(call), $"HAProxy does not support the operation {call.Kind}");
        }
    }

    private bool AwaitReload(TimeSpan limit)
    {
        if (!operations.TryEnter(limit > TimeSpan.Zero ? limit : TimeSpan.Zero)) return false;
        operations.Exit();
        return true;
    }

    /// <returns>The error; null on success.</returns>
    public string? Reload()
    {
        lock (operations)
        {
            var look = ReloadNow(null);
            return look.IsHealthy && !look.IsUnreachable ? null : look.Result.Output;
        }
    }

    // The caller holds the operations lock. Unchanged files are not validated again.
    private HaproxyProbeResult ReloadNow(HaproxyFilesCheck? check)
    {
        var now = settings;
        var control = Control(now);
        reloading = true;
        try
        {
            if (check is not { StillGood: true })
            {
                check = control.Check(OwnCall(MaxReload));
                Checked(now, check);
            }

            var look = control.Reload(OwnCall(MaxReload), check);
            if (!look.IsHealthy) return look;
            Enter(now, look, check);
            ApplyIntents(now, isNew: true);
            return look;
        }
        finally
        {
            reloading = false;
        }
    }

    // For what the engine has not ordered; ends with this object.
    private ProgramCall OwnCall(TimeSpan limit) => new(OperationKind.Monitor, limit, child =>
    {
        ownProgram = child;
        if (closed) child.Kill();
    });

    private static TimeSpan Min(TimeSpan left, TimeSpan right) => left < right ? left : right;

    private OperationResult Stop(ProgramCall call, HaproxySettings of)
    {
        // First, so that the exit is not reported as a failure.
        Enter(of, default);
        var stopped = Control(of).Stop(call.Left);
        if (stopped.Outcome == OperationOutcome.Succeeded) stopped = UnitOf(of)?.Stop(call) ?? stopped;
        Wake();
        return stopped;
    }

    private OperationResult Start(ProgramCall call, HaproxySettings asked, HaproxyControl control)
    {
        HaproxyFilesCheck? known;
        lock (gate) known = settings == asked ? configuration : null;
        if (known is not { StillGood: true })
        {
            known = control.Check(call);
            Checked(asked, known);
        }

        var look = control.Start(call, known);
        if (!look.IsHealthy) return look.Result;
        Enter(asked, look, known);
        // Before the first client comes with the address: a server in maintenance must not see it.
        ApplyIntents(asked, isNew: true);
        return look.Result;
    }

    // An HAProxy that an earlier generation of the agent started is monitored from its first probe.
    private OperationResult ApplyProbe(ProgramCall call, HaproxySettings asked, HaproxyProbeResult look)
    {
        ProcessRun known;
        lock (gate) known = run;
        if (look.IsHealthy && look.Worker != 0
            && (!known.IsRunning || known.Master != look.Master || known.Worker != look.Worker))
        {
            // After a restart the unit may have another command line.
            if (known.IsRunning && known.Master != look.Master) asked = ReadUnit(call, asked, out _) ?? asked;
            Enter(asked, look);
            ApplyIntents(asked, isNew: true);
            if (!known.IsRunning) Adopt(call, asked);
        }

        return look.Result;
    }

    // A busy process answers late: nothing is wrong with it until that lasts.
    private HaproxyProbeResult TolerateDelay(HaproxyProbeResult look)
    {
        lock (gate)
        {
            if (!look.IsLate)
            {
                lateSince = MonotonicTime.Never;
                return look;
            }

            var now = LoopClocks.Monotonic;
            if (lateSince == MonotonicTime.Never) lateSince = now;
            if (now - lateSince >= (look.IsReloading ? MaxReloadByHand : MaxLateness)) return look;
        }

        var late = HaproxyMessages.HaproxyRespondsLate(look.Result.Output);
        return look with { Result = OperationResult.Succeeded($"HAProxy is busy: {late}."), Busy = late };
    }

    /// <summary>Begins a new run.</summary>
    /// <param name="look">The default value after a stop.</param>
    /// <param name="check">The configuration that this agent has had it load, if any.</param>
    private void Enter(HaproxySettings now, HaproxyProbeResult look, HaproxyFilesCheck? check = null)
    {
        var runs = look.IsHealthy && look.Master != 0;
        var loaded = runs ? Loaded(now, look, check) : null;
        if (!runs) LoadedContent.Forget(now);
        lock (gate)
        {
            if (settings != now) configuration = null;
            settings = now;
            loadedHash = loaded;
            restartDeadline = MonotonicTime.Never;
            run = new ProcessRun(run.Number + 1, runs ? RunState.Running : RunState.Stopped, look.Master, look.Worker);
            ReportConfiguration();
        }

        Wake();
    }

    private string? Loaded(HaproxySettings now, HaproxyProbeResult look, HaproxyFilesCheck? check)
    {
        var loaded = look.HasJustRead && check is { Hash: { } hash, Files.HaveChanged: false } ? hash
            : LoadedContent.Find(now, now.EnvironmentWith(surroundings.Environment), look.Worker,
                Control(now).StartTime(look.Worker));
        if (loaded is not null) LoadedContent.Keep(now, look.Worker, loaded);
        return loaded;
    }

    // Reports the loaded configuration, or else the one on disk. The caller holds the gate, which orders the posts.
    private void ReportConfiguration()
    {
        if (configuration is not { } check) return;
        // An earlier generation of the agent may have started HAProxy.
        var loaded = run.IsRunning ? loadedHash : run.State == RunState.Unknown ? LoadedContent.Kept(settings)?.Hash
            : null;
        // An empty hash is compared with no other.
        if (LoopClocks.Monotonic < rolloutDeadline) loaded = "";
        var found = (Hash: loaded ?? check.Hash ?? "", Problem: check.Problem?.Output ?? "");
        if (reportedConfiguration == found) return;
        reportedConfiguration = found;
        surroundings.Post(new ServiceConfigurationSeen(id, found.Hash, found.Problem));
    }

    private void ApplyIntents(HaproxySettings now, bool isNew)
    {
        ImmutableArray<Message>? answer;
        lock (servers)
        {
            lock (gate)
            {
                intentsDue = false;
                servers.Wanted = wanted;
            }

            if (isNew) servers.Forget();
            var control = Control(now);
            answer = servers.Apply(command => control.Ask(command));
        }

        if (answer is not { } problems)
        {
            // This happens during a reload. The monitor reports it if it lasts.
            lock (gate) intentsDue = true;
            return;
        }

        if (problems.IsEmpty) return;
        Post(EventKind.ServerIntentFailed, EventSeverity.Warning,
            HaproxyMessages.HaproxyOverridesRejected(id, surroundings.Node, problems));
    }

    private void Checked(HaproxySettings of, HaproxyFilesCheck check)
    {
        if (!check.WasRun) return;
        WaitCondition condition = check.Problem is { } problem ? problem.WaitsFor : WaitCondition.None;
        lock (gate)
        {
            if (settings != of) return;
            configuration = check;
            ReportConfiguration();
            if (reportedCondition == condition) return;
            reportedCondition = condition;
        }

        surroundings.Post(new ConditionSeen(id, condition));
    }
}
