using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Sockets;
using Ha.Agent.LoadBalancing.Appliance;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.LoadBalancing.LocalInstall;
using Ha.Agent.LoadBalancing.Requests;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Protocol.Packets;

namespace Ha.Agent.LoadBalancing;

/// <summary>The managed files, and the certificates and load-balanced services that they hold.</summary>
internal sealed class LoadBalancerFeature : Feature
{
    private static readonly TimeSpan MergeInterval = TimeSpan.FromSeconds(2);

    // Half of the thread pool, so that status and commands stay available.
    private readonly TaskScheduler requestThreads =
        new ConcurrentExclusiveSchedulerPair(TaskScheduler.Default, maxConcurrencyLevel: 3).ConcurrentScheduler;

    private readonly LocalServices local;
    private readonly NodeAddresses addresses;
    private readonly ConfigurationEditor editor;
    private readonly HttpsSites sites;
    private readonly PeerWatch peerWatch;
    private readonly TicketKeys tickets;
    private readonly PendingMigration migration;
    private readonly ServicePlanner planner;
    private readonly ChangeHistory history;
    private readonly FileReview fileReview;
    private readonly GeneratedFiles generated;
    private readonly OnDemandThread merges;
    private readonly NodeRequests testRequests;
    private readonly SentUrlTests sentTests;
    private readonly SilentOwnerRequests silentOwner;

    public LoadBalancerFeature(AgentContext agent, LocalServices local)
    {
        this.local = local;
        var (state, store, facts) = (agent.Paths.StateDirectory, agent.Store, agent.Facts);
        var canEncrypt = agent.Bootstrap.Keys.Active.Method != AuthenticationMethod.Crc;
        var blobs = new BlobStore(Path.Combine(state, StoreDisk.Blobs));
        Files = new FileSets(new(agent.Node, state, canEncrypt), blobs,
            new LocalFiles(local, blobs, Path.Combine(state, StoreDisk.Journal), SendRequests),
            () => store.Current.Current, agent.Inputs.TryPost, agent.Reports.Warn);
        editor = new(() => store.State, agent.Commands.SubmitAsync, local.Cluster, TimeProvider.System);
        Certificates = new ManagedCertificates(new()
        {
            Node = agent.Node, RuntimeDirectory = agent.Paths.RuntimeDirectory, Blobs = blobs,
            Committed = () => Files.Local.ImplicitSets() is [var first, ..] ? Files.Committed(first.Name) : null,
            LayoutOf = Files.Local.LayoutOf, Submit = Files.Submit, Find = Files.Find, IsLeader = () => Files.IsLeader,
            IsCoordinator = () => Files.Overview.Cluster.Coordinator == agent.Node,
            Services = () => Migrated(editor.InUse).Services
                .UnionBy(editor.Current.Services, static service => service.Id),
            UnusedServices = () => OpenConflicts.Services(editor.Current),
            Warn = agent.Reports.Warn, Scripts = agent.Scripts,
        });
        addresses = new NodeAddresses(agent.Settings.Media, local.Cluster);
        var host = new ServiceHost
        {
            Node = agent.Node, Blobs = blobs, Haproxy = FindHaproxy, Committed = Files.Committed,
            Validate = proposed => Files.Local.Validate(Files.Committed(proposed.Name), proposed),
            Unavailable = Files.Unavailable, RolloutOf = Files.OfConfiguration, Listeners = ReadListeners,
            FindRollout = Files.Find, Submit = Files.Submit, Configurations = () => store.State,
            Check = (active, proposed) => Files.Check(active, proposed, staged: null),
            CheckNewAddress = addresses.CheckNew, CheckServers = new CheckTrial(local.Programs).Run,
            States = () => local.Cluster() is { } cluster ? ServiceStates.Of(cluster) : [],
            CountRequests = new RecentTraffic(
                agent.Node, agent.Paths.RuntimeDirectory, () => agent.Publication.HasSubscribers).Count,
            NodeAddresses = addresses.FindAll, Cluster = local.Cluster, Statuses = () => local.Haproxies.Status(),
            Http2Names = new Http2Names(local.Programs, Environment.ProcessPath!, local.Environment).Read,
        };
        Peers =
            new PeerDirectory(agent.Node, agent.Settings.Nodes, DescribePeer, note => agent.Inputs.SendToPeers(note));
        Generator = new ServiceGenerator(host, CollectPeers);
        planner = new ServicePlanner(host, Generator, facts);
        Merger = new ConfigurationMerger(editor, facts, () => Files.Overview.CanMerge)
        {
            Rehearse = new MergeRehearsal(Files, local.Cluster).FindWorse,
        };
        merges = new("merges", Merge, agent.Reports.Warn);
        Requests = new ServiceRequests(host, Generator, planner, editor);
        sites = new(host, editor, Requests, Certificates.PlanOrder, view =>
        {
            var generator = new ServiceGenerator(view, CollectPeers);
            return new(view, generator, new(view, generator, facts), editor);
        });
        peerWatch = new PeerWatch(host, Peers,
            id => local.Haproxies.Query(id, "show peers") is { Problem: null } shown ? shown.Text : null,
            set => Files.Submit(new(set, "ha-agent", "the nodes or their addresses have changed", [])),
            TimeProvider.System);
        tickets = new(host, TimeProvider.System);
        migration = new(host, Generator, editor, facts, agent.Reports.Warn);
        history = new(() => editor.History,
            () => from set in Files.Overview.Sets where set.Value.Head is not null select (set.Key, set.Value.Head),
            Files.Store.FindContent);
        fileReview = new(host);
        Appliance = new(editor, new(host, Generator, planner, facts), Certificates.Declared, Files,
            new(history, host, planner, Certificates.Declared));
        generated = new(Generator.Generate, new CertificateMerge(blobs, Files.Local.LayoutOf).Resolve)
        {
            FindConfiguration = version =>
                (version is { } stored ? editor.History.Find(stored)?.Document : null) ?? editor.InUse,
        };
        var sender = new RequestProcess(local.Programs, Environment.ProcessPath!, local.Environment);
        testRequests = new(agent.Node, local.Cluster, sender.Send, agent.Inputs.SendToPeers, TimeProvider.System);
        sentTests = new(testRequests, [.. agent.Settings.Nodes], agent.View.Cluster);
        silentOwner = new(testRequests, local.Cluster, () => new(Migrated(editor.InUse)), agent.Inputs.TryPost,
            agent.Reports.Warn);
        Files.Changed += Certificates.Wake;
    }

    public ServiceGenerator Generator { get; }

    public ConfigurationMerger Merger { get; }

    public FileSets Files { get; }

    public AppliancePlanner Appliance { get; }

    private ManagedCertificates Certificates { get; }

    private ServiceRequests Requests { get; }

    private PeerDirectory Peers { get; }

    public override void Register(FeatureRoutes routes)
    {
        var files = new FileRequests(Files, Requests.Edits.Find, change => fileReview.Of(change, editor.Current));
        routes.OnRequestAsync(ControlMethod.Changes, call => RunAsync((_, _) =>
            FileErrors.OrDefault(() => call.Reply with { Changes = history.List() })
            ?? call.Fail($"{local.Node} cannot read its history of files; ask another node"), call));
        routes.OnRequestAsync(ControlMethod.Files, call => RunAsync(files.Respond, call));
        foreach (var method in (ControlMethod[])[ControlMethod.Services, ControlMethod.LimitedServices])
            routes.OnRequestAsync(method, call => RunAsync(sites.RespondAsync, call).Unwrap());
        routes.OnRequestAsync(ControlMethod.Certificates, call => RunAsync(Certificates.Respond, call));
        routes.OnRequestAsync(ControlMethod.SendUrlTest, call => RunAsync(
            (request, _) => sentTests.RespondAsync(request, Migrated(editor.InUse), call.Cancellation), call).Unwrap());
        routes.OnMessage(PeerTopics.UrlRequests, testRequests.Receive);
        routes.OnMessage(PeerTopics.Files, Files.Receive);
        routes.OnMessage(PeerTopics.TablePeers, Peers.Receive);
    }

    public override void Start() => Files.Start(generated);

    public override void Observe(ClusterSnapshot snapshot)
    {
        Files.Observe(snapshot);
        silentOwner.Observe(snapshot);
        if (snapshot.HasConfigurationConflict && !merges.IsStarted) merges.Wake();
    }

    public override IEnumerable<ServiceFinding> FindProblems()
    {
        if (Files.IsLeader) FileErrors.Ignore(() => tickets.Rotate(Files.Overview.Sets.Keys));
        FileErrors.Ignore(() => _ = migration.Poll(PendingMigration.CompleteView(Files.Overview)));
        return Files.Findings.Concat(Certificates.Findings)
            .Concat(Files.IsLeader ? TrustChecks.FindProblems(editor.Current, local.Node) : [])
            .Concat(FindConflicts()).Concat(local.Cluster()?.View is { } view
                ? peerWatch.Poll(Migrated(editor.Current), view, local.NodesRunning) : []);
    }

    /// <summary>Has all members validate the services of a configuration.</summary>
    public Task<ImmutableArray<FileError>> CheckAsync(ConfigurationDocument proposed, ControlCall call) =>
        RunAsync((request, _) => Files.Check(editor.Current, proposed, request.Command?.Files,
            request.Command?.Force == true), call);

    /// <summary>A service as it is rendered; null if there is none with that id.</summary>
    public ServiceDefinition? FindService(string id) =>
        Migrated(editor.Current).Services.FirstOrDefault(service => service.Id == id);

    /// <summary>The bridge calls this again if the change fails.</summary>
    public void SwitchOffBridge() => _ = Task.Run(() => editor.ApplyAsync(
        present => planner.Validate(
            present with { Vrrp = present.Vrrp is { } vrrp ? vrrp with { Enabled = false } : null }, present),
        ChangeHistory.BridgeActor, "all nodes run HaAppliance"));

    public override void Dispose()
    {
        silentOwner.Dispose();
        merges.Dispose();
        Files.Dispose();
        Certificates.Dispose();
        Requests.Dispose();
    }

    private static List<IPEndPoint> ReadListeners()
    {
        using var table = new ListenerTable();
        return table.Read().ConvertAll(static listener => listener.EndPoint);
    }

    private Task<T> RunAsync<T>(Func<ControlRequest, string, T> respond, ControlCall call) => Task.Factory.StartNew(
        () => respond(call.Request, call.Actor), call.Cancellation, TaskCreationOptions.HideScheduler, requestThreads);

    private ImmutableArray<UrlObservation> SendRequests(
        IReadOnlyList<UrlRequest> requests, ImmutableArray<ServiceDefinition> ports) => testRequests
        .SendAsync(requests, new(editor.InUse with { Services = ports }), CancellationToken.None)
        .GetAwaiter().GetResult();

    private ImmutableArray<TablePeer> CollectPeers(string resource, ImmutableArray<TablePeer> known) =>
        Peers.Collect(resource, Files.Overview.Cluster.Members, known);

    private TimeSpan Merge()
    {
        Merger.Poll();
        return LoopClocks.UntilPoll(MergeInterval);
    }

    // During a divergence, the remedies would be rejected.
    private IEnumerable<ServiceFinding> FindConflicts() =>
        local.Cluster() is { HasConfigurationConflict: false, View.Coordinator: var leader } && leader == local.Node
            ? ConfigurationMerger.Findings(local.Node, editor.Current) : [];

    private ConfigurationDocument Migrated(ConfigurationDocument document) =>
        FileErrors.OrDefault(() => Generator.Migrated(document)) ?? document;

    private LocalHaproxy? FindHaproxy(string resource) =>
        Files.Local.LayoutOf(resource) is { } layout && local.Haproxies.SettingsOf(resource) is { } settings
            ? new(settings, layout, settings.EnvironmentWith(local.Environment)) : null;

    private TablePeer? DescribePeer(string resource)
    {
        try
        {
            var topology = new ServiceTopology(editor.Current);
            if (FindHaproxy(resource) is not { } haproxy
                || addresses.FindOwn(own => topology.VirtualIps.ContainsKey(own.ToString())) is not { } address)
                return null;
            // In the order in which HAProxy chooses its own name.
            var name = haproxy.Settings.CheckArguments.SkipWhile(static word => word != "-L").ElementAtOrDefault(1)
                ?? UserConfiguration.Read(haproxy, [], Files.Blobs).LocalPeer ?? Dns.GetHostName();
            return new(local.Node, name, new HostPort(address.ToString(), topology.PeerPortOf(resource)).ToString());
        }
        catch (Exception error) when (error is NetlinkException || Shortage.Of(error) is not null
            || RevisionStore.IsFailure(error))
        {
            return null;
        }
    }
}
