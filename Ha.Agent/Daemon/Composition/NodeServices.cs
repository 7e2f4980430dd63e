using Ha.Agent.Addresses.Clients;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Addresses.Vrrp;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Linux.Systemd;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.LoadBalancing.Ipvs;
using Ha.Agent.ManagedFiles.LocalInstall;
using Ha.Agent.Monitoring.Checks;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Loop;
using Ha.Agent.Resources.Agents;
using Ha.Agent.Resources.Hooks;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;

namespace Ha.Agent.Daemon.Composition;

/// <summary>Composes this node's virtual IPs, HAProxy instances, scripts and agents, and their monitoring.</summary>
/// <remarks>
/// The heartbeat loop calls <see cref="Operations"/>, <see cref="Checks"/>, <see cref="Addresses"/> and <see
/// cref="Haproxies"/>, which do not block. Call <see cref="Configure"/> after each configuration change, and <see
/// cref="Leave"/> last, after a graceful shutdown.
/// </remarks>
internal sealed class NodeServices : IDisposable
{
    private static readonly TimeSpan ConfigurePause = TimeSpan.FromSeconds(1);

    private readonly AgentContext agent;
    private readonly ArpAnnouncer announcer;
    private readonly BootUnitWatch bootUnits;
    private readonly StartedScripts started;
    private readonly WatchedUnits units;
    private readonly RoleHooks roleHooks;
    private readonly Director director;
    private volatile ActiveConfiguration configured;
    private Timer? configureAgain;

    /// <param name="execute">Submits a command to the cluster; returns whether it was accepted.</param>
    public NodeServices(AgentContext agent, ActiveConfiguration configured, Action<OperationCompleted> completed,
        Func<OperatorCommand, bool> execute)
    {
        (this.agent, this.configured) = (agent, configured);
        var (environment, reports) = (agent.Environment, agent.Reports);
        announcer = new ArpAnnouncer(MayClaim);
        var paths = new ClientPaths(Path.Combine(agent.Paths.RuntimeDirectory, "client-paths"));
        paths.RemoveLeftOvers(agent.Routes);
        Clients = new ClientWatch(agent.Publication, agent.Inputs.TryPost);
        Addresses = new VirtualIpKeeper(announcer, agent.Settings.Media.Select(medium => medium.Interface),
            new KeeperCallbacks(MayClaim, input => agent.Inputs.TryPost(input))
            {
                NodeOf = NodeWith, Changed = Clients.Changed, Paths = paths, IsLeaving = IsLeaving,
                HardwareOf = node => Node(node)?.Hardware ?? [], HasClients = HasClients,
                IsGone = node => Node(node) is { State: NodeState.Dead or NodeState.Left },
                IsDeaf = node => Node(node) is { IsDeaf: true }, IsServedOn = IsServedOn, Comes = Clients.Expect,
                FindObstacle = new DrainObstacles(agent.Node, () => this.configured, agent.Publication).Find,
                AbandonClients = Clients.Abandon,
                ReturnDelay = ReturnDelay, Cluster = () => agent.Publication.Current?.Snapshot,
                IsShared = resource => Bridge?.Shares(resource) == true,
            }, PrepareKeeper);
        Clients.Start(() => Addresses.Managed);
        var view = new NodeView(agent.Node, () => this.configured, () => agent.Publication.Current?.Snapshot,
            agent.Inputs.TryPost, reports.Warn);
        Bridge = new VrrpBridge(view, Addresses, execute);
        var programs = new ProgramRun(agent.Scripts, agent.Groups, agent.Shortages);
        // Without a control group for each call: clients wait for the query that follows the end of an HAProxy.
        var systemd = new SystemdUnit(environment, new ProgramRun(null, null, agent.Shortages));
        units = new WatchedUnits(new SystemdUnit(environment, programs), ReportUnlessInMaintenance);
        Haproxies = new HaproxyInstances(new HaproxyContext(agent.Node,
            Path.Combine(agent.Paths.RuntimeDirectory, "haproxy"), programs, environment.Variables,
            input => agent.Inputs.TryPost(input))
        {
            Turn = resource => HaproxyTurns.Of(resource, this.configured, agent.Publication.Current?.Snapshot),
            Systemd = systemd.IsInit ? systemd : null,
            Evacuate = resource => new Evacuation(Host!, execute).Run(resource),
        });
        Host = new LocalServices(agent.Node, Haproxies, programs, environment.Variables, () => this.configured,
            () => agent.Publication.Current?.Snapshot);
        started = StartedScripts.Of(agent.Paths.RuntimeDirectory);
        void Warn(string resource, Message message) => reports.OfResource(resource, message);
        var virtualIps = new VirtualIps(new VirtualIpResource(agent.Routes, announcer), Addresses)
        {
            Node = agent.Node, IsShared = Bridge.Shares, HandOver = Bridge.HandOver,
        };
        Operations = new LocalResources(virtualIps,
            new AgentClasses(environment, programs, Haproxies, new HeartbeatService(
                new HeartbeatScript(environment, programs), environment, started, Warn), Warn, units),
            completed, agent.Shortages);
        bootUnits = new BootUnitWatch(() => this.configured, reports.OfResource, reports.OfResolved);
        Haproxies.Configure(Resources(configured));
        var kinds = new CheckKinds(environment, programs, Environment.ProcessPath!, Haproxies.FindBusy,
            new(view.Cluster, Haproxies.FindBusy, Haproxies.CountConnectFailures));
        Checks = new HealthChecks(kinds.Of, result => agent.Inputs.TryPost(result), agent.Shortages);
        var hooks = new HookRunner(view, programs, environment.Variables);
        roleHooks = new(view, hooks, new(agent.Paths.RuntimeDirectory));
        director = new(
            view, new(environment.Variables), kinds.Of, hooks, agent.Paths.RuntimeDirectory, agent.Publication.Renew);
        var stoppedUnits = new StoppedUnits(systemd);
        var ports = new PortSearch(NewClientRequests(), new ResourceProcesses(environment).Owns);
        var sources = new ServiceSources(Haproxies.Status,
            id => HaproxyTurns.Of(id, this.configured, agent.Publication.Current?.Snapshot) == HaproxyTurn.Serves,
            cluster => stoppedUnits.Find(this.configured, cluster),
            new ProbePlanner(() => this.configured, ports, agent.Inputs.TryPost));
        Watch = new ServiceWatch(agent.Publication, sources, agent.Inputs.TryPost, agent.Shortages, reports.Warn);
        Watch.AddSource(() => Bridge.Findings.Concat(director.Status.SelectMany(Director.FindProblems)));
        agent.Publication.Complete = snapshot =>
            Watch.Complete(director.Status.IsEmpty ? snapshot : snapshot with { VirtualServers = director.Status });
        Observations = new SharedObservations(
            agent.Publication, Addresses.Duplicates, agent.Inputs.TryPost, reports.Warn);
        Observations.Start();
    }

    public LocalResources Operations { get; }

    public VirtualIpKeeper Addresses { get; }

    public VrrpBridge Bridge { get; }

    public ClientWatch Clients { get; }

    public HaproxyInstances Haproxies { get; }

    /// <summary>The services that load managed files.</summary>
    public LocalServices Host { get; }

    public HealthChecks Checks { get; }

    /// <summary>Monitors the services as clients see them, on this and other nodes.</summary>
    public ServiceWatch Watch { get; }

    /// <summary>Duplicate addresses and alert senders of all members.</summary>
    public SharedObservations Observations { get; }

    /// <summary>Warnings for the operator about this node's services.</summary>
    public IEnumerable<string> Warnings => [.. started.Unwatched, .. bootUnits.Warnings];

    /// <summary>One instance for each thread that probes services as a client.</summary>
    public ClientRequests NewClientRequests() => new(() => configured, Haproxies.ConfigOf, agent.Environment.Variables);

    public void Configure(ActiveConfiguration adopted)
    {
        configured = adopted;
        ConfigureHaproxies();
    }

    /// <summary>Returns why the reload is not possible, or null.</summary>
    public string? ReloadHaproxy(string resource, string actor)
    {
        if (Haproxies.Reload(resource) is { } problem) return problem;
        agent.Reports.OfReload(resource, actor);
        return null;
    }

    /// <summary>Loop: there is a new snapshot.</summary>
    public void Observe()
    {
        Bridge.Observe();
        roleHooks.Observe();
        director.Observe();
    }

    /// <summary>Completes a graceful shutdown. Addresses that were deliberately left up outlive the agent.</summary>
    public void Leave()
    {
        Bridge.Dispose();
        Addresses.LeaveHeld();
        roleHooks.Stop();
        director.Stop();
    }

    public void Dispose()
    {
        Bridge.Dispose();
        roleHooks.Dispose();
        director.Dispose();
        Observations.Dispose();
        configureAgain?.Dispose();
        Watch.Dispose();
        bootUnits.Dispose();
        Checks.Dispose();
        Haproxies.Dispose();
        units.Dispose();
        Addresses.Dispose();
        Clients.Dispose();
        announcer.Dispose();
    }

    private static IEnumerable<ResourceDefinition> Resources(ActiveConfiguration configuration) =>
        configuration.Groups.SelectMany(static group => group.Resources);

    // Each instance needs a thread, which the host may be unable to create.
    private void ConfigureHaproxies()
    {
        try
        {
            Haproxies.Configure(Resources(configured));
        }
        catch (Exception refused) when (Shortage.Of(refused) is { } lack)
        {
            agent.Shortages.Refused(lack, ExhaustionMessages.ExhaustionInHaproxySetup());
            configureAgain?.Dispose();
            configureAgain = new Timer(_ => ConfigureHaproxies(), null, ConfigurePause, Timeout.InfiniteTimeSpan);
        }
    }

    // During maintenance administrators stop units as they please.
    private void ReportUnlessInMaintenance(ResourceDisturbed disturbed)
    {
        var now = configured;
        if (agent.Publication.Current?.Snapshot.Maintenance != true && !now.NodesInMaintenance.Contains(agent.Node)
            && Resources(now).Any(resource => resource.Id == disturbed.Resource && !resource.InMaintenance))
            agent.Inputs.TryPost(disturbed);
    }

    private bool MayClaim() => agent.Authority.IsValid(LoopClocks.Monotonic);

    private string? NodeWith(string hardware) => agent.Publication.Current?.Snapshot.Nodes
        .FirstOrDefault(node => !node.IsLocal && node.Hardware.Contains(hardware))?.Name;

    private NodeSnapshot? Node(string name) =>
        agent.Publication.Current?.Snapshot.Nodes.FirstOrDefault(node => node.Name == name);

    // An announcement would reset the clients of a node that has taken over, before the cluster has chosen the owner.
    private TimeSpan ReturnDelay(string resource) =>
        agent.Publication.Current?.Snapshot is { } cluster && HealAnnouncements.MayRunElsewhere(cluster, resource)
            ? agent.Settings.Deadtime : TimeSpan.Zero;

    private bool IsLeaving() => Node(agent.Node) is { State: NodeState.Leaving };

    // Addresses alone leave their service behind, unless that is an HAProxy which has just failed.
    private bool IsServedOn(string address)
    {
        var now = configured;
        return now.GroupOf(address) is { } own && own.Resources.All(static resource => resource.IsVip)
            && !now.Groups.Any(group => group.FindWarmHaproxy() is { } haproxy
                && !Haproxies.Serves(haproxy.Id) && HaproxyTurns.GroupsBefore(group, now).Contains(own));
    }

    private bool HasClients(string node, string resource) =>
        agent.Publication.Current?.Snapshot.Groups.SelectMany(static group => group.Resources)
            .FirstOrDefault(other => other.Id == resource)
            ?.Nodes.FirstOrDefault(state => state.Node == node)?.Drain is not null;

    // Just below the loop: leases must not run out on a busy machine, nor cost a heartbeat.
    private void PrepareKeeper()
    {
        if (agent.Settings.Realtime)
            agent.Reports.Warn(RealTime.ScheduleCallingThread(Math.Max(1, agent.Settings.RealtimePriority - 1)));
    }
}
