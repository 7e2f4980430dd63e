using Ha.Agent.Linux.Programs;
using Ha.Agent.Linux.Systemd;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

internal enum RunState
{
    /// <summary>
    /// No operation has checked yet. An earlier generation of the agent may have started HAProxy.
    /// </summary>
    Unknown = 0,
    Stopped = 1,

    /// <summary>Started or adopted, and monitored. A reload or a restart by systemd begins a new run.</summary>
    Running = 2,
}

/// <summary>One state with its processes. The number lets a thread discard results about an earlier run.</summary>
internal sealed record ProcessRun(long Number, RunState State, int Master, int Worker)
{
    public bool IsRunning => State == RunState.Running;
}

/// <summary>
/// The state machine of one HAProxy, with the configuration that it has loaded and the one on disk. Operations and the
/// monitoring thread share it, and hold its lock only for moments.
/// </summary>
internal sealed class HaproxyState(HaproxyHost host, HaproxySettings initial)
{
    /// <summary>How long a process that works, or is being traced, may leave its runtime socket unanswered.</summary>
    public static readonly TimeSpan MaxLateness = TimeSpan.FromSeconds(10);

    /// <summary>The same while its master loads the configuration, for a reload that the agent did not order.</summary>
    public static readonly TimeSpan MaxReloadByHand = TimeSpan.FromMinutes(2);

    /// <summary>Clients are refused during a restart, so a longer one counts as a failure.</summary>
    public static readonly TimeSpan MaxRestart = TimeSpan.FromSeconds(10);

    /// <summary>The nodes differ on purpose during a rollout. One that takes longer is reported as drift.</summary>
    private static readonly TimeSpan MaxRolloutTime = TimeSpan.FromMinutes(3);

    private readonly Lock gate = new();
    private HaproxySettings settings = initial;
    private ProcessRun run = new(0, RunState.Unknown, 0, 0);
    private HaproxyFilesCheck? configuration;
    private string? loadedHash;
    private (string Hash, string Problem)? reportedConfiguration;
    private WaitCondition reportedCondition = WaitCondition.None;
    private MonotonicTime lateSince = MonotonicTime.Never;
    private MonotonicTime restartDeadline = MonotonicTime.Never;
    private MonotonicTime rolloutDeadline = MonotonicTime.LongAgo;

    public (ProcessRun Run, HaproxySettings Settings, HaproxyFilesCheck? Check, string? LoadedHash) Current
    {
        get
        {
            lock (gate) return (run, settings, configuration, loadedHash);
        }
    }

    public ProcessRun Run => Current.Run;

    /// <summary>Their paths are defaults until the unit has been read.</summary>
    public HaproxySettings Settings => Current.Settings;

    public bool IsRunning => Run.IsRunning;

    /// <summary>A running HAProxy takes only the settings of its supervision before its next start.</summary>
    public void Configure(HaproxySettings next)
    {
        lock (gate)
        {
            if (run.IsRunning)
            {
                settings = settings with
                {
                    CheckUrl = next.CheckUrl, CheckInterval = next.CheckInterval, CheckTimeout = next.CheckTimeout,
                    StopGrace = next.StopGrace,
                };
            }

            if (run.IsRunning || settings.AsConfigured() == next) return;
            settings = next;
            configuration = null;
        }

        host.Wake();
    }

    public void KeepCommand(HaproxySettings resolved)
    {
        lock (gate)
        {
            if (run.IsRunning || settings == resolved || settings.AsConfigured() != resolved.AsConfigured()) return;
            (settings, configuration) = (resolved, null);
        }
    }

    /// <summary>Begins a new run.</summary>
    /// <param name="probe">The default value after a stop.</param>
    /// <param name="check">The configuration that this agent has had it load, if any.</param>
    public void Enter(HaproxySettings now, HaproxyProbeResult probe, HaproxyFilesCheck? check = null)
    {
        var runs = probe.IsHealthy && probe.Master != 0;
        var loaded = runs ? Loaded(now, probe, check) : null;
        if (!runs) LoadedContent.Forget(now);
        lock (gate)
        {
            if (settings != now) configuration = null;
            settings = now;
            loadedHash = loaded;
            restartDeadline = MonotonicTime.Never;
            run =
                new ProcessRun(run.Number + 1, runs ? RunState.Running : RunState.Stopped, probe.Master, probe.Worker);
            ReportConfiguration();
        }

        host.Wake();
    }

    /// <summary>Records which files a worker's state matches; false if another worker has replaced it.</summary>
    public bool ChangedAtRuntime(ProcessRun changed, string hash)
    {
        lock (gate)
        {
            if (run != changed) return false;
            loadedHash = hash;
        }

        LoadedContent.Keep(Settings, changed.Worker, hash);
        return true;
    }

    public void Checked(HaproxySettings of, HaproxyFilesCheck check)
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

        host.Context.Post(new ConditionSeen(host.Id, condition));
    }

    // A busy process answers late: nothing is wrong with it until that lasts.
    public HaproxyProbeResult TolerateDelay(HaproxyProbeResult probe)
    {
        lock (gate)
        {
            if (!probe.IsLate)
            {
                lateSince = MonotonicTime.Never;
                return probe;
            }

            var now = LoopClocks.Monotonic;
            if (lateSince == MonotonicTime.Never) lateSince = now;
            if (now - lateSince >= (probe.IsReloading ? MaxReloadByHand : MaxLateness)) return probe;
        }

        var late = HaproxyMessages.HaproxyRespondsLate(probe.Result.Output);
        return probe with { Result = OperationResult.Succeeded($"HAProxy is busy: {late}."), Busy = late };
    }

    /// <summary>
    /// The unit's state if an administrator restarts it, or has just done so; otherwise null. After a crash systemd has
    /// no job for the unit and no new main process, because the cluster has set <c>Restart=no</c>.
    /// </summary>
    public UnitState? FindRestart(ProgramCall call, HaproxySettings of)
    {
        ProcessRun known;
        lock (gate)
        {
            if (!run.IsRunning || LoopClocks.Monotonic >= restartDeadline) return null;
            known = run;
        }

        if (host.UnitOf(of)?.ReadState(call) is not { } state
            || !(state.HasJob || (state is { IsRunning: true, MainProcess: > 0 } && state.MainProcess != known.Master)))
            return null;
        lock (gate)
        {
            if (run == known && restartDeadline == MonotonicTime.Never)
                restartDeadline = LoopClocks.Monotonic + MaxRestart;
        }

        return state;
    }

    /// <summary>Ends the wait for a restart, so that the next monitor does not query systemd again.</summary>
    public void AbandonRestart(ProcessRun failed)
    {
        lock (gate)
        {
            if (run == failed) restartDeadline = LoopClocks.Monotonic;
        }
    }

    public void NoteHealthy()
    {
        lock (gate) restartDeadline = MonotonicTime.Never;
    }

    // A reload keeps the master's command line.
    public bool NeedsRestart()
    {
        var (now, of, _, _) = Current;
        return now.IsRunning && of.HasServices
            && RunningProcess.CommandLine(now.Master) is { Length: > 1 } arguments
            && !arguments.Contains(of.Generated.Directory);
    }

    public void BeginRollout()
    {
        lock (gate) rolloutDeadline = LoopClocks.Monotonic + MaxRolloutTime;
    }

    /// <summary>Ends a rollout: the loaded files are compared with those of the other nodes again.</summary>
    public void EndRollout()
    {
        lock (gate)
        {
            rolloutDeadline = MonotonicTime.LongAgo;
            ReportConfiguration();
        }
    }

    /// <summary>Reports the configuration if a rollout has exceeded its time.</summary>
    public void Refresh()
    {
        lock (gate) ReportConfiguration();
    }

    private string? Loaded(HaproxySettings now, HaproxyProbeResult probe, HaproxyFilesCheck? check)
    {
        var loaded = probe.HasJustRead && check is { Hash: { } hash, Files.HaveChanged: false } ? hash
            : LoadedContent.Find(now, host.EnvironmentOf(now), probe.Worker,
                host.Control(now).StartTime(probe.Worker));
        if (loaded is not null) LoadedContent.Keep(now, probe.Worker, loaded);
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
        host.Context.Post(new ServiceConfigurationSeen(host.Id, found.Hash, found.Problem));
    }
}
