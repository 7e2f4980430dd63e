using Ha.Agent.Addresses.Cloud;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Systemd;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Features;
using Ha.Agent.Resources.Agents;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Resources;

/// <summary>Starts, stops and monitors this node's resources as the engine orders.</summary>
internal sealed class ResourceFeature : Feature
{
    private readonly AgentContext agent;
    private readonly WatchedUnits units;
    private readonly StartedScripts started;
    private readonly LocalResources operations;
    private readonly HostPitfallWatch pitfalls;

    public ResourceFeature(AgentContext agent, VirtualIps virtualIps, HaproxyInstances haproxies, CloudFeature cloud,
        Action<OperationCompleted> completed)
    {
        this.agent = agent;
        var (environment, programs, reports) = (agent.Environment, agent.Programs, agent.Reports);
        units = new(new SystemdUnit(environment, programs), ReportUnlessInMaintenance);
        started = StartedScripts.Of(agent.Paths.RuntimeDirectory);
        void Warn(string resource, Message message) => reports.OfResource(resource, message);
        var scripts = new HeartbeatService(new HeartbeatScript(environment, programs), environment, started, Warn);
        var classes = new AgentClasses(environment, programs, haproxies, scripts, Warn, units) { Cloud = cloud };
        operations = new(virtualIps, classes, completed, agent.Shortages);
        pitfalls = new(agent.View.Configuration, reports.OfResource, reports.OfResolved);
    }

    public void Run(IReadOnlyList<RunOperation> batch) => operations.Run(batch);

    public override void Register(FeatureRoutes routes)
    {
        routes.OnRequest(ControlMethod.Results,
            call => call.Reply with { Results = operations.Results.Read(call.Request.Resource, agent.Node) });
    }

    public override ClusterSnapshot Complete(ClusterSnapshot snapshot) =>
        started.Unwatched.Concat(pitfalls.Warnings).ToList() is [_, ..] warnings
            ? snapshot with { Warnings = [.. snapshot.Warnings, .. warnings] } : snapshot;

    public override void Halt(bool isClean) => operations.Dispose();

    public override void Dispose()
    {
        pitfalls.Dispose();
        units.Dispose();
    }

    // During maintenance administrators stop units as they please.
    private void ReportUnlessInMaintenance(ResourceDisturbed disturbed)
    {
        var now = agent.Configuration;
        if (agent.Cluster?.Maintenance != true && !now.NodesInMaintenance.Contains(agent.Node)
            && now.Groups.SelectMany(static group => group.Resources)
                .Any(resource => resource.Id == disturbed.Resource && !resource.InMaintenance))
            agent.Inputs.TryPost(disturbed);
    }
}
