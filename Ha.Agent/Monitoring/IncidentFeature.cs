using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Monitoring.Incidents;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Node.Features;
using Ha.Core.Contracts;

namespace Ha.Agent.Monitoring;

/// <summary>Tracks incidents, and the state of the host that the regular writes of their file reveal.</summary>
internal sealed class IncidentFeature : Feature
{
    private readonly IncidentWatch watch;
    private readonly HostFindings host;

    public IncidentFeature(AgentContext agent, HaproxyInstances haproxies, SightReadings readings)
    {
        var file = new IncidentFile(agent.Paths.StateDirectory, agent.Paths.RuntimeDirectory);
        watch = new(new(agent.Node), file, readings.Take, agent.Publication, agent.Inputs.TryPost, agent.Reports.Warn);
        host = new(agent.Node, () => haproxies.All.Select(static haproxy => haproxy.Settings.MainPath)
            .Select(Path.GetDirectoryName).OfType<string>().Prepend(agent.Paths.StateDirectory), file);
    }

    public override void Register(FeatureRoutes routes)
    {
        routes.OnMessage(PeerTopics.Observations, watch.Receive);
        routes.OnRequest(ControlMethod.Incidents, call => call.Reply with { Incidents = watch.Recent });
    }

    public override ClusterSnapshot Complete(ClusterSnapshot snapshot) => watch.Complete(snapshot);

    public override void Observe(ClusterSnapshot snapshot) => watch.Observe(snapshot);

    public override void Observe(ClusterEvent happened) => watch.Observe(happened);

    public override IEnumerable<ServiceFinding> FindProblems() => host.Find();

    public override void Dispose() => watch.Dispose();
}
