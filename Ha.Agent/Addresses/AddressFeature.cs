using Ha.Agent.Addresses.Clients;
using Ha.Agent.Addresses.Cloud;
using Ha.Agent.Addresses.Routing;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Addresses.Vrrp;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Contracts;

namespace Ha.Agent.Addresses;

/// <summary>This node's virtual IPs, their routes, the connections of their clients, and the VRRP bridge.</summary>
internal sealed class AddressFeature : Feature
{
    private readonly AgentContext agent;
    private readonly HaproxyInstances haproxies;
    private readonly ArpAnnouncer announcer;
    private readonly ClientWatch clients;
    private readonly VrrpBridge bridge;
    private readonly RouteWatch routing;

    /// <param name="switchOffBridge">Turns the bridge off in the cluster configuration. Must not block.</param>
    public AddressFeature(AgentContext agent, HaproxyInstances haproxies, CloudFeature cloud, Action switchOffBridge)
    {
        (this.agent, this.haproxies) = (agent, haproxies);
        announcer = new(MayClaim, agent.Arp);
        LimitArp(agent.Configuration);
        var paths = new ClientPaths(Path.Combine(agent.Paths.RuntimeDirectory, "client-paths"));
        paths.TakeOver(agent.Routes, [.. AddressesOf(agent.Configuration)]);
        clients = new(agent.Publication, agent.Inputs.TryPost);
        Keeper = new(announcer,
            agent.Settings.Media.Select(static medium => medium is SerialMedium ? "" : medium.Interface),
            new KeeperCallbacks(MayClaim, input => agent.Inputs.TryPost(input))
            {
                Peers = new(agent.View.Cluster), Changed = clients.Changed, Paths = paths, IsServedOn = IsServedOn,
                FindObstacle = new DrainObstacles(agent.Node, agent.View.Configuration, agent.Publication).Find,
                AbandonClients = clients.Abandon, Comes = clients.Expect, ReturnDelay = ReturnDelay,
                EndKeptAlive = new KeptAliveConnections(haproxies, agent.Reports.Warn).End,
                IsShared = resource => bridge?.Shares(resource) == true,
                Configuration = agent.View.Configuration, IsRoutedHere = cloud.IsRoutedHere,
            }, PrepareKeeper);
        clients.Start(() => Keeper.Managed);
        bridge = new(agent.View, Keeper, agent.Execute, switchOffBridge);
        routing = new(agent.View, Keeper);
        Operations = new(Keeper.CreateResource(agent.Routes), Keeper)
        {
            Node = agent.Node, IsShared = bridge.Shares, HandOver = bridge.HandOver, AwaitRoute = routing.AwaitRoute,
        };
    }

    public VirtualIpKeeper Keeper { get; }

    /// <summary>Starts and stops virtual IPs on the loop's thread.</summary>
    public VirtualIps Operations { get; }

    /// <summary>Blocks until the agent may be killed for a planned restart.</summary>
    public void PrepareRestart() => RestartGrace.Begin(agent.Inputs, Keeper);

    public override void Register(FeatureRoutes routes)
    {
        routes.OnMessage(PeerTopics.Clients, clients.Receive);
        routes.OnBlockingRequest(ControlMethod.PrepareRestart, call =>
        {
            PrepareRestart();
            return call.Reply;
        });
    }

    public override void Start() => routing.Start();

    public override void Configure(ActiveConfiguration configuration)
    {
        LimitArp(configuration);
        routing.Configure(configuration);
        Keeper.Changed();
    }

    public override void Observe(ClusterSnapshot snapshot) => bridge.Observe();

    public override void Observe(ClusterEvent happened)
    {
        if (happened.Kind == EventKind.PartitionHealed) Keeper.NoteHeal();
        if (happened.Kind is EventKind.NodeRestarted or EventKind.PartitionHealed)
            agent.Arp.NotePeerReturn(Stopwatch.GetElapsedTime(0));
    }

    public override IEnumerable<ServiceFinding> FindProblems() =>
        bridge.Findings.Concat(routing.Findings).Concat(clients.FindProblems(agent.Node))
        .Concat(agent.Cluster is { } now ? HeartbeatLinks.FindProblems(agent.Settings.Media, Keeper.Host, now) : []);

    // Addresses that were deliberately left up outlive the agent.
    public override void Leave()
    {
        routing.Dispose();
        bridge.Dispose();
        Keeper.LeaveHeld();
    }

    public override void Dispose()
    {
        routing.Dispose();
        bridge.Dispose();
        Keeper.Dispose();
        clients.Dispose();
        announcer.Dispose();
    }

    private static IEnumerable<IPAddress> AddressesOf(ActiveConfiguration configuration) => configuration.Groups
        .SelectMany(static group => group.Resources)
        .Select(static resource => IPAddress.TryParse(resource.Vip?.Address, out var address) ? address : null)
        .OfType<IPAddress>();

    private void LimitArp(ActiveConfiguration configuration) => agent.Arp.Limit = agent.Settings.ArpRate
        ?? ArpBudget.PerAddress * Math.Max(1, AddressesOf(configuration)
            .Count(static address => address.AddressFamily == AddressFamily.InterNetwork));

    private bool MayClaim() => agent.Authority.IsValid(LoopClocks.Monotonic);

    // An announcement would reset the clients of a node that has taken over, before the cluster has chosen the owner.
    private TimeSpan ReturnDelay(string resource) =>
        agent.Cluster is { } cluster && HealAnnouncements.MayRunElsewhere(cluster, resource)
            ? agent.Settings.Deadtime : TimeSpan.Zero;

    // Addresses alone leave their service behind, unless that is an HAProxy which has just failed.
    private bool IsServedOn(string address)
    {
        var now = agent.Configuration;
        return now.GroupOf(address) is { } own && own.Resources.All(static resource => resource.IsVip)
            && !now.Groups.Any(group => group.FindWarmHaproxy() is { } haproxy
                && !haproxies.Serves(haproxy.Id) && HaproxyTurns.GroupsBefore(group, now).Contains(own));
    }

    // Just below the loop: leases must not run out on a busy machine, nor cost a heartbeat.
    private void PrepareKeeper()
    {
        if (agent.Settings.Realtime)
            agent.Reports.Warn(RealTime.ScheduleCallingThread(Math.Max(1, agent.Settings.RealtimePriority - 1)));
    }
}
