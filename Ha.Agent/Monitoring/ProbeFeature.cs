using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Interop;
using Ha.Agent.LoadBalancing;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Agent.Resources.Agents;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Monitoring;

/// <summary>Observes the services as clients see them, and shares that and all features' problems with the peers.
/// </summary>
internal sealed class ProbeFeature : Feature
{
    private readonly Prober prober;
    private readonly ServiceWatch watch;
    private readonly SharedObservations observations;

    public ProbeFeature(AgentContext agent, FeatureSet features, HaproxyFeature haproxy, VirtualIpKeeper keeper)
    {
        prober = new(agent.View, () => keeper.Managed, keeper.Changed, agent.Arp, () =>
        {
            // Just below the loop, because the engine takes a late reply for a silent host.
            if (agent.Settings.Realtime)
                _ = RealTime.ScheduleCallingThread(Math.Max(1, agent.Settings.RealtimePriority - 1));
        });
        var stoppedUnits = new StoppedUnits(haproxy.Systemd);
        var firstFrontend = new FirstFrontend(agent.Paths.StateDirectory);
        var (listeners, requests) = (new MissingListeners(), new FailingRequestSearch());
        var installation = new InstallationFindings(agent.Paths, TimeProvider.System);
        var ports = new PortSearch(haproxy.NewClientRequests(), new ResourceProcesses(agent.Environment).Owns);
        Func<string, bool> serves = id => haproxy.TurnOf(id) == HaproxyTurn.Serves;
        var sources = new ServiceSources(() => haproxy.Instances.PeriodicStatus(LoopClocks.Monotonic), serves,
            (cluster, haproxies) =>
            [
                .. firstFrontend.FindProblems(haproxies), .. stoppedUnits.Find(agent.Configuration, cluster),
                .. listeners.Find(cluster, haproxies), .. installation.Find(cluster), .. features.FindProblems(),
                // A former owner's last failures would stand beside its successor's.
                .. requests.Find(haproxies.Where(one => serves(one.Resource)), DateTimeOffset.UtcNow),
            ],
            new ProbePlanner(agent.View.Configuration, ports, agent.Inputs.TryPost)) { Prober = prober };
        watch = new(agent.Publication, sources, agent.Inputs.TryPost, agent.Shortages, agent.Reports.Warn);
        observations = new(agent.Publication, keeper.Duplicates, agent.Inputs.TryPost, agent.Reports.Warn);
    }

    public SightReadings Readings => prober.Readings;

    /// <inheritdoc cref="Prober.PeersOf"/>
    public IEnumerable<IPAddress> PeersOf(IPAddress vip) => prober.PeersOf(vip);

    public void Probe(ProbeHost request) => prober.Request(request);

    public void ProbeAddresses() => prober.RequestAddresses();

    public override void Register(FeatureRoutes routes)
    {
        watch.Register(routes);
        observations.Register(routes);
    }

    public override void Start() => observations.Start();

    public override ClusterSnapshot Complete(ClusterSnapshot snapshot) =>
        observations.Complete(watch.Complete(snapshot));

    public override void Dispose()
    {
        observations.Dispose();
        watch.Dispose();
        prober.Dispose();
    }
}
