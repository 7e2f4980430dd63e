using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Agent.Node.State;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Features;

/// <summary>What all features share: this node's identity and files, its view of the cluster, and the loop's queue.
/// </summary>
internal sealed class AgentContext : IDisposable
{
    private volatile ActiveConfiguration configuration;

    /// <summary>Begins a new generation of the agent.</summary>
    public AgentContext(AgentPaths paths, string node, BootstrapConfiguration bootstrap, ConfigurationStart start,
        bool hasWatchdog, bool foreground, Action createStateDirectory)
    {
        (Paths, Node, Bootstrap, configuration) = (paths, node, bootstrap, start.Active!);
        Facts = new(Settings.Nodes, Settings.Deadtime, Settings.Keepalive, hasWatchdog);
        Reports = new(node, Settings, Inputs, foreground);
        Identity = new(paths, node, Settings);
        foreach (var warning in Identity.Warnings) Reports.Warn(warning);
        foreach (var passing in bootstrap.Findings.Where(static finding => finding.IsPassing))
            Reports.Warn(passing.ToString());
        Files = new(paths.StateDirectory, Reports.OfStorage, createStateDirectory);
        Identity.Persist(Files);
        Thread.Sleep(Identity.Pause);
        Store = new(paths.StateDirectory, start.History, Reports.OfStorage)
        {
            FullView = FullViewFile.Of(paths.RuntimeDirectory), Attempted = Publication.Renew,
        };
        Scripts = new(Path.Combine(paths.RuntimeDirectory, "running-scripts"));
        foreach (var leftOver in Scripts.EndLeftOvers())
            Reports.Warn($"Killed {leftOver}, left over from the previous agent, before probing the resources.");
        (Environment, Groups) = (ScriptEnvironment.Create(paths, node, Settings), ControlGroup.Open());
        Shortages = new(node, Inputs.TryPost);
        Programs = new(Scripts, Groups, Shortages);
        Authority = new(Lateness, LoopAuthority.MaxSilence(Settings.Keepalive));
        Commands = new(Inputs);
        View = new(node, () => configuration, () => Cluster, Inputs.TryPost, Reports.Warn);
        Publication.WakeLoop = Inputs.Wake;
    }

    public AgentPaths Paths { get; }

    public ArpBudget Arp { get; } = new();

    public string Node { get; }

    public NodeIdentity Identity { get; }

    /// <summary>ha.cf and the keys.</summary>
    public BootstrapConfiguration Bootstrap { get; }

    public HaCf Settings => Bootstrap.HaCf;

    /// <summary>What a cluster configuration is validated against.</summary>
    public ClusterFacts Facts { get; }

    /// <summary>Only the loop sets it, before it calls <see cref="Feature.Configure"/>.</summary>
    public ActiveConfiguration Configuration { get => configuration; set => configuration = value; }

    /// <summary>The latest snapshot; null before the engine's first step.</summary>
    public ClusterSnapshot? Cluster => Publication.Current?.Snapshot;

    /// <summary>The same two, for a component that needs nothing else.</summary>
    public NodeView View { get; }

    public ConfigurationStore Store { get; }

    /// <summary>Writes small files into the state directory.</summary>
    public BackgroundFileWriter Files { get; }

    public InputQueue Inputs { get; } = new();

    public PendingCommands Commands { get; }

    public Publication Publication { get; } = new();

    public Lateness Lateness { get; } = new();

    /// <summary>Whether this node may keep claiming its resources.</summary>
    public LoopAuthority Authority { get; }

    public AgentReports Reports { get; }

    /// <summary>Notified when the host runs out of threads, processes or descriptors.</summary>
    public Shortages Shortages { get; }

    /// <summary>For the loop, and for the constructors of features.</summary>
    public RouteSocket Routes { get; } = new();

    public ScriptEnvironment Environment { get; }

    /// <summary>Child processes, which must not outlive the agent unnoticed.</summary>
    public RunningScripts Scripts { get; }

    /// <summary>The cgroup for killing a process with its children; null if the host has none.</summary>
    public ControlGroup? Groups { get; }

    public ProgramRun Programs { get; }

    /// <summary>Submits a command, and blocks until the cluster has accepted or rejected it.</summary>
    public bool Execute(OperatorCommand command) =>
        Commands.SubmitAsync(command, null, CancellationToken.None).GetAwaiter().GetResult().Rejection is null;

    public void Dispose()
    {
        Scripts.Dispose();
        Routes.Dispose();
        Store.Dispose();
        Files.Dispose();
        Reports.Dispose();
        Publication.Dispose();
        Inputs.Dispose();
    }
}
