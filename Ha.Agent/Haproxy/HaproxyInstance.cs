using Ha.Agent.Loop;
using Ha.Agent.Programs;
using Ha.Agent.Systemd;

namespace Ha.Agent.Haproxy;

/// <param name="Post">Passes an input to the engine; must not block.</param>
internal sealed record HaproxyContext(string Node, string SocketDirectory, ProgramRun Programs,
    IReadOnlyList<string> Environment, Action<ClusterInput> Post)
{
    /// <summary>Whether clients come through a resource here.</summary>
    public Func<string, HaproxyTurn> Turn { get; init; } = static _ => HaproxyTurn.Unknown;

    /// <summary>Restarts a resource while another node serves its clients, if one can. Blocks.</summary>
    public Action<string> Evacuate { get; init; } = static _ => { };

    /// <summary>Controls the units of this host; null if the host does not run systemd.</summary>
    public SystemdUnit? Systemd { get; init; }
}

/// <summary>
/// One <c>builtin:haproxy</c> of this node, running or not. Its thread detects the exit of a process, probes HAProxy,
/// and validates the configuration periodically and after changes. On a standby it also reloads changed files.
/// </summary>
internal sealed partial class HaproxyInstance : IDisposable
{
    private readonly string id;
    private readonly HaproxyContext surroundings;
    private readonly Microsoft.Win32.SafeHandles.SafeFileHandle wake = LoopCalls.NewEvent();
    private readonly Thread thread;
    private readonly WorkerLine line = new();

    /// <summary>Held across an operation: start, stop, reload and monitor never meet.</summary>
    private readonly Lock operations = new();

    /// <summary>Guards what follows; held for moments only.</summary>
    private readonly Lock gate = new();

    private HaproxySettings settings;
    private ProcessRun run = new(0, RunState.Unknown, 0, 0);
    private HaproxyFilesCheck? configuration;
    private ImmutableArray<HaproxyCertificate> endingCertificates = [];
    private string? loadedHash;
    private (string Hash, string Problem)? reportedConfiguration;
    private WaitCondition reportedCondition = WaitCondition.None;
    private MonotonicTime lateSince = MonotonicTime.Never;
    private bool intentsDue;
    private volatile ChildProcess? ownProgram;
    private volatile bool reloading;
    private volatile bool closed;

    /// <summary>Starts its thread, on the calling thread's network.</summary>
    public HaproxyInstance(string id, HaproxySettings settings, HaproxyContext surroundings)
    {
        this.id = id;
        this.settings = settings;
        this.surroundings = surroundings;
        thread = new Thread(Watch) { IsBackground = true, Name = $"haproxy {id}" };
        thread.Start();
    }

    public bool IsRunning
    {
        get
        {
            lock (gate) return run.IsRunning;
        }
    }

    public bool Serves => IsRunning && !hasReportedFailure;

    /// <summary>Why a healthy HAProxy may respond late; null if it should not.</summary>
    public string? FindBusy()
    {
        HaproxySettings of;
        lock (gate)
        {
            if (!run.IsRunning) return null;
            of = settings;
        }

        return busy.IsOpen ? "HAProxy is busy" : Control(of).FindUsedUp()?.Text;
    }

    /// <summary>A running HAProxy keeps its settings until its next start.</summary>
    public void Configure(HaproxySettings next)
    {
        lock (gate)
        {
            if (run.IsRunning || settings.AsConfigured() == next) return;
            settings = next;
            configuration = null;
        }

        Wake();
    }

    /// <summary>Sets the server overrides, which are applied again after each start and reload.</summary>
    public void Want(ImmutableArray<ServerIntent> intents)
    {
        lock (gate)
        {
            wanted = intents;
            intentsDue = true;
        }

        Wake();
    }

    public void KillProcesses()
    {
        HaproxySettings of;
        lock (gate) of = settings;
        using var found = HaproxyProcesses.Find(of);
        foreach (var one in found.All) one.Signal(Interop.Libc.SignalKill);
    }

    /// <summary>Ends the monitoring without waiting for the thread.</summary>
    public void Retire()
    {
        closed = true;
        ownProgram?.Kill();
        Wake();
    }

    public void Dispose()
    {
        Retire();
        thread.Join();
        line.Dispose();
    }

    private void Wake()
    {
        lock (gate)
        {
            if (!wake.IsClosed) LoopCalls.Signal(wake);
        }
    }

    private HaproxyControl Control(HaproxySettings of) =>
        new(of, surroundings.Programs, of.EnvironmentWith(surroundings.Environment), line, UnitOf(of));

    private enum RunState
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
    private sealed record ProcessRun(long Number, RunState State, int Master, int Worker)
    {
        public bool IsRunning => State == RunState.Running;
    }
}
