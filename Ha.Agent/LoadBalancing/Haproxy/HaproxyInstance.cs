using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// One <c>builtin:haproxy</c> of this node, running or not. It builds the parts and owns their thread.
/// </summary>
internal sealed class HaproxyInstance : IDisposable
{
    private static readonly TimeSpan MaxOldSessionsAge = TimeSpan.FromSeconds(1);

    private readonly HaproxyHost host;
    private readonly HaproxyFileWatch files;
    private readonly HaproxyMonitor monitor;
    private readonly PeriodicProcessSearch periodicSearch = new();
    private readonly Thread thread;

    /// <summary>Starts its thread, on the calling thread's network.</summary>
    public HaproxyInstance(string id, HaproxySettings settings, HaproxyContext context)
    {
        host = new(id, context);
        State = new(host, settings);
        Operations = new(host, State);
        Rollout = new(host, State, Operations, Status);
        files = new(host, State, Operations);
        monitor = new(host, State, Operations, files);
        thread = BackgroundThread.Start($"haproxy {id}", monitor.Watch);
    }

    public HaproxyState State { get; }

    public HaproxyOperations Operations { get; }

    public HaproxyRollout Rollout { get; }

    public HaproxySettings Settings => State.Settings;

    public bool IsRunning => State.IsRunning;

    public bool Serves => IsRunning && !monitor.HasReportedFailure;

    public IEnumerable<string> FilePaths => host.FindFiles(Settings).All
        .Where(static file => file.Status is { IsFile: true }).Select(static file => file.Path);

    /// <summary>Sets the server overrides, which outlast each start and reload.</summary>
    public void Want(ImmutableArray<ServerIntent> intents)
    {
        Operations.Servers.Want(intents);
        host.Wake();
    }

    /// <summary>Sends a command to the worker; null if HAProxy does not run.</summary>
    public SocketResponse? Query(string command) => IsRunning ? host.Control(Settings).Query(command) : null;

    /// <summary>Why a healthy HAProxy may respond late; null if it should not.</summary>
    public string? FindBusy() =>
        !IsRunning ? null : monitor.IsBusy ? "HAProxy is busy" : host.Control(Settings).FindUsedUp()?.Text;

    /// <summary>Blocks for at most the check timeout, and briefly for old workers.</summary>
    public HaproxyStatus Status() => Status(static (_, of) => HaproxyProcesses.Find(of));

    /// <summary>The same for one polling thread. It notices unexpected processes some seconds later.</summary>
    public HaproxyStatus PeriodicStatus(MonotonicTime now)
    {
        var status = Status((run, of) => periodicSearch.Find(run, of, now));
        Operations.ObserveServers(status);
        return status;
    }

    private HaproxyStatus Status(Func<ProcessRun, HaproxySettings, HaproxyProcesses> findProcesses)
    {
        var (run, of, check, loaded) = State.Current;
        using var found = findProcesses(run, of);
        var master = found.Master;
        var status = new HaproxyStatus
        {
            Resource = host.Id,
            Node = host.Node,
            At = DateTimeOffset.UtcNow,
            IsRunning = master is not null,
            // Until the unit has been read, its files are unknown.
            ForeignPid = found.ForeignPid == 0 || of is { Unit: not null, Command: null } ? null : found.ForeignPid,
            IsProgramReplaced = master is not null && RunningProcess.RunsReplacedProgram(run.Worker),
            Configuration = new HaproxyConfiguration(of.Config, check?.Hash, check?.Problem?.Output, check?.At,
                master is null || loaded is null || check?.Hash is null ? null : loaded == check.Hash)
            {
                EndingCertificates = files.EndingCertificates,
            },
        };
        if (master is null)
        {
            return found.All.IsEmpty ? status
                : status with { Problem = $"Process {found.All[0].Id} remains, but its master or worker has exited." };
        }

        var reported = status;
        var response = host.Line.Read(of.Socket, of.CheckTimeout, StatusText.Commands,
            text => reported = StatusText.Read(text, master.Id, status));
        if (found.UnreachableWorker(response) is not null) return status with { Problem = $"{FormerWorkers.Problem}." };
        if (response.Problem is not { } silence)
        {
            var old = found.Workers.Select(static worker => worker.Id).Where(id => id != reported.Process?.Pid);
            return OldSessions.AddTo(reported, host.OldSessions.Count(of, old, MaxOldSessionsAge));
        }

        return status with
        {
            Problem = found.All.FirstOrDefault(static process => process.IsStopped) is { } stopped
                ? $"Process {stopped.Id} is stopped (SIGSTOP)." : $"The runtime socket {silence}.",
        };
    }

    public HaproxyTexts ReadTexts()
    {
        var configuration = Status().Configuration;
        return new(host.Node, host.Id, configuration, HaproxyFiles.ReadText(configuration.Path),
            configuration.IsLoaded == false ? files.LoadedText : null);
    }

    public void KillProcesses()
    {
        using var found = HaproxyProcesses.Find(Settings);
        foreach (var one in found.All) one.Signal(Libc.SignalKill);
    }

    /// <summary>Ends the monitoring without waiting for the thread.</summary>
    public void Retire() => host.Retire();

    public void Dispose()
    {
        Retire();
        thread.Join();
        host.Dispose();
    }
}
