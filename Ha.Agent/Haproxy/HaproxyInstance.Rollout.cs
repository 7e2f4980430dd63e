using Ha.Agent.Files;
using Ha.Agent.Loop;
using Ha.Agent.Programs;

namespace Ha.Agent.Haproxy;

/// <summary>Validates and loads the versions of its managed files.</summary>
internal sealed partial class HaproxyInstance : IFileService
{
    /// <summary>The nodes differ on purpose during a rollout. One that takes longer is reported as drift.</summary>
    private static readonly TimeSpan MaxRolloutTime = TimeSpan.FromMinutes(3);

    private MonotonicTime rolloutDeadline = MonotonicTime.LongAgo;
    private volatile string? validatedHash;

    /// <summary>The current settings. Their paths are defaults until the unit has been read.</summary>
    public HaproxySettings Settings
    {
        get
        {
            lock (gate) return settings;
        }
    }

    public IEnumerable<string> FilePaths => FindFiles(Settings).All
        .Where(static file => file.Status is { IsFile: true }).Select(static file => file.Path);

    /// <summary>Sends a command to the worker; null if HAProxy does not run.</summary>
    public SocketAnswer? Ask(string command) => IsRunning ? Control(Settings).Ask(command) : null;

    public ImmutableArray<FileError> Validate()
    {
        var of = RefreshCommand(Settings) ?? Settings;
        var check = Control(of).Check(OwnCall(MaxCheck));
        if (check.Problem is not null) return ErrorsOf(check);
        validatedHash = check.Hash;
        ProcessRun now;
        lock (gate) now = run;
        // Where HAProxy is stopped, its addresses may still arrive with the virtual IP.
        return now.IsRunning
            ? ErrorsOf(BindProbe.FindProblem(of.Config, of.EnvironmentWith(surroundings.Environment), now.Worker)) : [];
    }

    public ImmutableArray<FileError> Load(Func<bool> write)
    {
        lock (gate) rolloutDeadline = LoopClocks.Monotonic + MaxRolloutTime;
        if (Exclusively(() => WriteAndReload(write)) is { IsEmpty: false } errors) return errors;
        if (!NeedsRestart()) return [];
        if (!Status().Frontends.IsEmpty) surroundings.Evacuate(id);
        return Exclusively(() => NeedsRestart() ? Restart() : []);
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

    private ImmutableArray<FileError> Exclusively(Func<ImmutableArray<FileError>> operation)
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

    private ImmutableArray<FileError> WriteAndReload(Func<bool> write)
    {
        if (ProbeIfUnknown() is { } unknown) return ErrorsOf(unknown);
        var of = Settings;
        var definitions = ServerStates.ReadDefinitions(of.Generated);
        write();
        ServerStates.Clear(of.Generated);
        var files = FindFiles(of);
        var check = files.Hash() is { } hash && hash == validatedHash
            ? new HaproxyFilesCheck(files, hash, Problem: null, DateTimeOffset.UtcNow)
            : Control(of).Check(OwnCall(MaxCheck));
        if (check.Problem is not null) return ErrorsOf(check);
        Checked(of, check);
        lock (gate)
        {
            if (!run.IsRunning || loadedHash == check.Hash) return [];
        }

        if (NeedsRestart()) return [];
        try
        {
            if (definitions.Count > 0 && Ask("show servers state") is { Problem: null } states)
                ServerStates.Save(of.Generated, definitions, states.Text);
            return Verify(ReloadNow(check).Result);
        }
        finally
        {
            ServerStates.Clear(of.Generated);
        }
    }

    // A restarted agent undoes its interrupted rollout before the cluster's probe, and must reload what still runs.
    private string? ProbeIfUnknown()
    {
        lock (gate)
        {
            if (run.State != RunState.Unknown) return null;
        }

        var of = RefreshCommand(Settings) ?? Settings;
        using var found = HaproxyProcesses.Find(of);
        if (found.All.IsEmpty) return null;
        var result = ApplyProbe(OwnCall(MaxCheck), of, Control(of).Probe(of.CheckTimeout, through: false));
        return IsRunning ? null : result.Output;
    }

    // A reload keeps the master's command line.
    private bool NeedsRestart()
    {
        ProcessRun now;
        HaproxySettings of;
        lock (gate) (now, of) = (run, settings);
        return now.IsRunning && of.HasServices
            && RunningProcess.CommandLine(now.Master) is { Length: > 1 } arguments
            && !arguments.Contains(of.Generated.Directory);
    }

    private ImmutableArray<FileError> Restart()
    {
        var call = OwnCall(MaxReload);
        var stopped = Stop(call, Settings);
        if (stopped.Outcome != OperationOutcome.Succeeded) return ErrorsOf(stopped.Output);
        return Verify(ReadUnit(call, Settings, out var problem) is { } of ? Start(call, of, Control(of)) : problem);
    }

    private ImmutableArray<FileError> Verify(OperationResult loaded)
    {
        var result = loaded.Outcome != OperationOutcome.Succeeded ? loaded
            : TolerateDelay(Control(Settings).Probe(Settings.CheckTimeout, through: true)).Result;
        return ErrorsOf(result.Outcome == OperationOutcome.Succeeded ? null : result.Output);
    }

    private HaproxyFiles FindFiles(HaproxySettings of) =>
        HaproxyFiles.Find(of.Config, of.EnvironmentWith(surroundings.Environment));

    private ImmutableArray<FileError> ErrorsOf(HaproxyFilesCheck check) => check.Alerts.IsEmpty
        ? ErrorsOf(check.Problem?.Output) : ValidatorOutput.Parse(surroundings.Node, check.Alerts);

    private ImmutableArray<FileError> ErrorsOf(string? problem) =>
        problem is null ? [] : [new() { Node = surroundings.Node, Message = problem }];
}
