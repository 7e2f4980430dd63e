using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Linux.Systemd;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <param name="Post">Passes an input to the engine; must not block.</param>
internal sealed record HaproxyContext(string Node, string SocketDirectory, ProgramRun Programs,
    IReadOnlyList<string> Environment, Action<ClusterInput> Post)
{
    /// <summary>Whether clients come through a resource here.</summary>
    public required Func<string, HaproxyTurn> Turn { get; init; }

    /// <summary>Restarts a resource while another node serves its clients, if one can. Blocks.</summary>
    public required Action<string> Evacuate { get; init; }

    /// <summary>Controls the units of this host; null if the host does not run systemd.</summary>
    public SystemdUnit? Systemd { get; init; }
}

/// <summary>
/// What one HAProxy resource uses of its node: programs, the systemd unit, the runtime socket and the event log.
/// </summary>
internal sealed class HaproxyHost(string id, HaproxyContext context) : IDisposable
{
    public static readonly TimeSpan MaxCheck = TimeSpan.FromSeconds(30);

    private readonly Microsoft.Win32.SafeHandles.SafeFileHandle wake = LoopCalls.NewEvent();
    private readonly Lock gate = new();
    private volatile ChildProcess? ownProgram;
    private volatile bool closed;

    public string Id => id;

    public string Node => context.Node;

    public HaproxyContext Context => context;

    public WorkerLine Line { get; } = new();

    public OldSessions OldSessions { get; } = new();

    public bool IsClosed => closed;

    public IReadOnlyList<string> EnvironmentOf(HaproxySettings of) => of.EnvironmentWith(context.Environment);

    public HaproxyControl Control(HaproxySettings of) => new(of, context.Programs, EnvironmentOf(of), Line, UnitOf(of));

    public HaproxyFiles FindFiles(HaproxySettings of) => HaproxyFiles.Find(of.Config, EnvironmentOf(of));

    public HaproxyUnit? UnitOf(HaproxySettings of) =>
        of.Unit is { } name && context.Systemd is { } systemd ? new(name, systemd) : null;

    /// <summary>Adds the unit's command line to the settings; null if the unit cannot be used.</summary>
    public HaproxySettings? ReadUnit(ProgramCall call, HaproxySettings of, out OperationResult problem)
    {
        problem = default;
        if (UnitOf(of) is not { } unit) return of;
        return unit.Read(call, out problem) is { } command ? of with { Command = command } : null;
    }

    // For what the engine has not ordered; ends with this object.
    public ProgramCall OwnCall(TimeSpan limit) => new(OperationKind.Monitor, limit, child =>
    {
        ownProgram = child;
        if (closed) child.Kill();
    });

    public void EndOwnCall() => ownProgram = null;

    public void Post(EventKind kind, EventSeverity severity, Message message) => context.Post(
        new ShellReported { Kind = kind, Severity = severity, Subject = id, Message = message });

    public void Wake()
    {
        lock (gate)
        {
            if (!wake.IsClosed) LoopCalls.Signal(wake);
        }
    }

    /// <summary>Waits for <see cref="Wake"/> or the timeout; returns true as soon as a process has exited.</summary>
    public bool AwaitExit(RunningProcess? master, RunningProcess? worker, TimeSpan timeout)
    {
        Span<PollEntry> waits =
        [
            new() { Descriptor = (int)wake.DangerousGetHandle(), Events = Libc.PollIn },
            new() { Descriptor = master?.Descriptor ?? -1, Events = Libc.PollIn },
            new() { Descriptor = worker?.Descriptor ?? -1, Events = Libc.PollIn },
        ];
        LoopCalls.Poll(waits, timeout);
        if (waits[0].Returned != 0) LoopCalls.Clear(wake);
        return waits[1].Returned != 0 || waits[2].Returned != 0;
    }

    /// <summary>Ends the monitoring without waiting for the thread.</summary>
    public void Retire()
    {
        closed = true;
        ownProgram?.Kill();
        Wake();
    }

    /// <summary>The monitoring thread calls this when it ends.</summary>
    public void EndWaiting()
    {
        lock (gate) wake.Dispose();
    }

    public void Dispose()
    {
        EndWaiting();
        Line.Dispose();
        OldSessions.Dispose();
    }
}
