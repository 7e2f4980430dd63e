using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>The sources of <see cref="ServiceWatch"/> on this node.</summary>
/// <param name="Serves">Whether clients use the HAProxy with this id.</param>
/// <param name="FindProblems">Finds the problems of those HAProxies and of this node's other parts.</param>
/// <param name="Planner">Decides which ports are probed. The watch disposes of it.</param>
internal sealed record ServiceSources(Func<ImmutableArray<HaproxyStatus>> Haproxies, Func<string, bool> Serves,
    Func<ClusterSnapshot, ImmutableArray<HaproxyStatus>, ImmutableArray<ServiceFinding>> FindProblems,
    ProbePlanner Planner)
{
    /// <summary>Probes the planner's targets on other nodes.</summary>
    public Prober? Prober { get; init; }
}

/// <summary>
/// Observes what clients experience and shares it, so that all members report the same health: service probes, empty
/// backends, backend servers that are down, and <see cref="ServiceFinding"/>s.
/// </summary>
internal sealed class ServiceWatch : IDisposable
{
    private const int MaxInbox = 256;

    /// <summary>The ports are planned in every round. HAProxy's status costs more, and is read less often.</summary>
    private const int RoundsPerStatus = 2;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly Publication publication;
    private readonly ServiceSources sources;
    private readonly Shortages shortages;
    private readonly ServiceProber prober;
    private readonly FindingHistory history;
    private readonly EmptyBackendSearch backendSearch = new();
    private readonly DownServerSearch serverSearch;
    private readonly SharedList<ServiceFinding> findings;
    private readonly SharedList<EmptyBackend> backends;
    private readonly SharedList<DownServer> servers;
    private readonly ConcurrentQueue<SideMessageReceived> inbox = new();
    private readonly ManualResetEvent closed = new(initialState: false);
    private readonly TimeSpan interval;
    private readonly DefectGuard guard;
    private readonly Thread thread;
    private volatile Observations observed = new([], [], [], []);
    private long round;

    /// <param name="post">Passes an event or a message to the engine.</param>
    /// <param name="shortages">Is notified when a round cannot run.</param>
    /// <param name="interval">The time between two rounds. Default: one second.</param>
    public ServiceWatch(Publication publication, ServiceSources sources, Func<ClusterInput, bool> post,
        Shortages shortages, Action<string> warn, TimeSpan? interval = null)
    {
        (this.publication, this.sources, this.shortages) = (publication, sources, shortages);
        this.interval = interval ?? Interval;
        history = new(input => post(input));
        serverSearch = new(sources.Serves, post);
        findings = new(
            PeerTopics.ServiceFindings, HaJson.Default.ImmutableArrayServiceFinding, static found => found.Node, post);
        backends = new(PeerTopics.EmptyBackends, HaJson.Default.ImmutableArrayEmptyBackend,
            static backend => backend.Node, post) { MaxTotal = EmptyBackend.MaxPerNode };
        servers = new(PeerTopics.DownServers, ServiceJson.Default.ImmutableArrayDownServer, static down => down.Node,
            post, maxItems: 256) { MaxTotal = DownServer.MaxPerNode };
        guard = new DefectGuard("Observing the services failed, so their health may be outdated", warn);
        prober = new ServiceProber(publication, post, shortages, warn, port => sources.Prober?.Find(port));
        thread = BackgroundThread.Start("service watch", Work);
    }

    public void Register(FeatureRoutes routes)
    {
        prober.Register(routes);
        foreach (var topic in (PeerTopic[])[PeerTopics.EmptyBackends, PeerTopics.DownServers,
            PeerTopics.ServiceFindings, PeerTopics.ServicePorts, PeerTopics.ListPages])
        {
            routes.OnMessage(topic, message =>
            {
                if (inbox.Count < MaxInbox) inbox.Enqueue(message);
            });
        }
    }

    /// <summary>Adds the observations of all members to a snapshot, on the loop thread.</summary>
    public ClusterSnapshot Complete(ClusterSnapshot snapshot) => prober.Complete(observed is { IsEmpty: false } all
        ? snapshot with
        {
            EmptyBackends = all.Empty, UnprovenBackends = all.Unproven, DownServers = all.Servers,
            ServiceFindings = all.Findings, IncompleteReports = all.Incomplete,
        }
        : snapshot);

    public void Dispose()
    {
        closed.Set();
        prober.Dispose();
        if (thread.Join(Interval * RoundsPerStatus)) closed.Dispose();
    }

    private void Work()
    {
        for (; !closed.WaitOne(LoopClocks.UntilPoll(interval)); round++) guard.Run(Round);
        sources.Planner.Dispose();
    }

    private void Round()
    {
        if (publication.Current?.Snapshot is not { } cluster) return;
        try
        {
            // A node outside any view must still find out whether a peer serves.
            if (cluster.View is null)
            {
                sources.Prober?.Expect(sources.Planner.Configured());
                return;
            }

            ReceiveAll();
            var targets = sources.Planner.Plan(cluster, prober.Now());
            prober.Probe(targets);
            sources.Prober?.Expect(targets);
            // A service that has lost a server may lose the last one, and that outage is dated by these readings.
            if (round % RoundsPerStatus == 0 || !servers.Own.IsEmpty) Inspect(cluster);
            Publish(new Observations(backends.All(cluster), servers.All(cluster), findings.All(cluster),
                [.. backends.Incomplete(cluster).Union(servers.Incomplete(cluster))]));
        }
        catch (Exception e) when (Shortage.Of(e) is { } lack)
        {
            shortages.Refused(lack, ServiceMessages.ServiceProbesDelayed());
        }
    }

    private void ReceiveAll()
    {
        while (inbox.TryDequeue(out var message))
        {
            backends.Receive(message);
            servers.Receive(message);
            findings.Receive(message);
            sources.Planner.Receive(message);
        }
    }

    private void Inspect(ClusterSnapshot cluster)
    {
        var isStarted = cluster.Groups.SelectMany(static group => group.Resources).Any(resource =>
            resource.Type == "builtin:haproxy"
            && resource.Nodes.Any(on => on.Node == cluster.Node && on.State == ResourceState.Started));
        var statuses = sources.Haproxies();
        var started = isStarted ? statuses : [];
        backends.Publish(cluster, backendSearch.In(started, prober.Now()));
        servers.Publish(cluster, serverSearch.Update(cluster.Node, started, prober.Now()));
        findings.Publish(cluster, history.Update(sources.FindProblems(cluster, statuses)));
    }

    private void Publish(Observations next)
    {
        if (next.IsSameAs(observed)) return;
        observed = next;
        publication.Renew();
    }

    private sealed record Observations(ImmutableArray<EmptyBackend> Backends, ImmutableArray<DownServer> Servers,
        ImmutableArray<ServiceFinding> Findings, ImmutableArray<string> Incomplete)
    {
        public ImmutableArray<EmptyBackend> Empty { get; } = Backends.RemoveAll(static one => one.IsUnproven);

        public ImmutableArray<EmptyBackend> Unproven { get; } = Backends.RemoveAll(static one => !one.IsUnproven);

        public bool IsEmpty => Backends.IsEmpty && Servers.IsEmpty && Findings.IsEmpty;

        public bool IsSameAs(Observations other) => Backends.SequenceEqual(other.Backends)
            && Servers.SequenceEqual(other.Servers) && Findings.SequenceEqual(other.Findings)
            && Incomplete.SequenceEqual(other.Incomplete);
    }
}
