using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Linux.Systemd;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.LoadBalancing.LocalInstall;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Monitoring.Jitter;

namespace Ha.Agent.LoadBalancing;

/// <summary>Runs and observes this node's HAProxy instances.</summary>
internal sealed class HaproxyFeature : Feature
{
    private static readonly TimeSpan ConfigurePause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan StatusTimeout = TimeSpan.FromSeconds(4);

    private readonly AgentContext agent;
    private readonly JitterReader jitter;
    private Timer? configureAgain;

    /// <param name="jitter">Has the heartbeats' counters, which the statistics read together with HAProxy's.</param>
    public HaproxyFeature(AgentContext agent, JitterReader jitter)
    {
        (this.agent, this.jitter) = (agent, jitter);
        // Without a control group for each call: clients wait for the query that follows the end of an HAProxy.
        Systemd = new(agent.Environment, new ProgramRun(null, null, agent.Shortages));
        Instances = new(new HaproxyContext(agent.Node, Path.Combine(agent.Paths.RuntimeDirectory, "haproxy"),
            agent.Programs, agent.Environment.Variables, input => agent.Inputs.TryPost(input))
        {
            Turn = TurnOf, Systemd = Systemd.IsInit ? Systemd : null,
            Evacuate = resource => NewEvacuation().Run(resource),
        });
        Host = new(agent.Node, Instances, agent.Programs, agent.Environment.Variables, agent.View.Configuration,
            agent.View.Cluster);
        Instances.Configure(Resources);
    }

    public HaproxyInstances Instances { get; }

    /// <summary>The services that load managed files.</summary>
    public LocalServices Host { get; }

    public SystemdUnit Systemd { get; }

    private IEnumerable<ResourceDefinition> Resources =>
        agent.Configuration.Groups.SelectMany(static group => group.Resources);

    public HaproxyTurn TurnOf(string resource) => HaproxyTurns.Of(resource, agent.Configuration, agent.Cluster);

    /// <summary>One instance for each thread that probes services as a client.</summary>
    public ClientRequests NewClientRequests() =>
        new(agent.View.Configuration, Instances.ConfigOf, agent.Environment.Variables);

    public override void Register(FeatureRoutes routes)
    {
        routes.OnBlockingRequest(ControlMethod.Haproxy, call => call.Reply with { Haproxy = Instances.Status() });
        routes.OnBlockingRequest(ControlMethod.HaproxyTexts, call =>
            call.Reply with { HaproxyTexts = [.. Instances.All.Select(static haproxy => haproxy.ReadTexts())] });
        routes.OnBlockingRequest(ControlMethod.HaproxyReload, Reload);
        routes.OnMessage(
            PeerTopics.ServerStateRequest, new ServerStateResponder(Instances, agent.Inputs.SendToPeers).Receive);
        routes.OnRequestAsync(ControlMethod.Counters, async call => call.Reply with
        {
            Counters = new(await Instances.Counters.ReadAsync(StatusTimeout, call.Cancellation),
                jitter.ReadCounters(LoopClocks.System.Now().Monotonic)),
        });
    }

    public override void Configure(ActiveConfiguration configuration) => ConfigureInstances();

    public override void Leave()
    {
        if (!Systemd.IsInit) return;
        foreach (var unit in Resources.Select(static resource => resource.HaproxyUnit).OfType<string>())
            FileErrors.Ignore(new HaproxyUnit(unit, Systemd).Abandon);
    }

    public override void Dispose()
    {
        configureAgain?.Dispose();
        Instances.Dispose();
    }

    private Evacuation NewEvacuation() => new(Host, agent.Execute);

    private ControlReply Reload(ControlCall call)
    {
        if (call.Request.Resource is not { } resource)
            return call.Fail("method haproxyReload needs the field resource");
        if (Instances.Reload(resource) is { } problem) return call.Fail(problem);
        agent.Reports.OfReload(resource, call.Actor);
        return call.Reply;
    }

    // Each instance needs a thread, which the host may be unable to create.
    private void ConfigureInstances()
    {
        try
        {
            Instances.Configure(Resources);
        }
        catch (Exception refused) when (Shortage.Of(refused) is { } lack)
        {
            agent.Shortages.Refused(lack, ExhaustionMessages.ExhaustionInHaproxySetup());
            configureAgain?.Dispose();
            configureAgain = new Timer(_ => ConfigureInstances(), null, ConfigurePause, Timeout.InfiniteTimeSpan);
        }
    }
}
