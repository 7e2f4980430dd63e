using Ha.Agent.Node.Features;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Agent.Safety.Arbiter;
using Ha.Agent.Safety.Fencing;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Safety;

/// <summary>The external split-brain protection: fence devices, the arbiter and this node's watchdog.</summary>
internal sealed class SafetyFeature : Feature
{
    private readonly AgentContext agent;
    private readonly AgentReports reports;
    private readonly ArbiterCalls arbiter;
    private readonly WitnessVotes votes;
    private readonly CessionFile cession;
    private readonly Watchdog? watchdog;

    /// <param name="watchdog">Opened with the settings of the initial configuration.</param>
    public SafetyFeature(AgentContext agent, Watchdog? watchdog)
    {
        (this.agent, reports, this.watchdog) = (agent, agent.Reports, watchdog);
        Identity = new(agent.Node, agent.Identity.Uuid.ToString(), agent.Settings.Nodes);
        Fences = new(
            agent.Node, agent.Paths.ConfigDirectory, agent.Groups, agent.Inputs.TryPost, watchdog?.Defect?.Text);
        arbiter = new(Identity, ArbiterProgram.Own, agent.Inputs.TryPost);
        votes = new(agent.Inputs.TryPost, text => reports.Log(LogLevel.Warning, text));
        cession = new(agent.Paths.StateDirectory, agent.Inputs.TryPost, text => reports.Log(LogLevel.Warning, text));
        Fences.Configure(agent.Configuration.Safety);
        arbiter.Configure(agent.Configuration.Safety);
        votes.Configure(agent.Configuration);
        if (watchdog is null) return;
        reports.Log(LogLevel.Info, watchdog.Description);
        watchdog.RequireAuthority(() => agent.Authority.IsValid(LoopClocks.Monotonic),
            problem => reports.OfWatchdog(WatchdogMessages.WatchdogAlarm(agent.Node, problem)));
    }

    public ArbiterIdentity Identity { get; }

    public FenceDevices Fences { get; }

    public void Query(QueryArbiter query) => arbiter.Submit(query);

    public void Ask(AskWitness vote) => votes.Send(vote);

    public void Store(StoreCession ceded) => cession.Store(ceded);

    public override void Register(FeatureRoutes routes)
    {
        routes.OnBlockingRequest(ControlMethod.Power, call => call.Request.Node is { } node
            ? call.Reply with { Power = Fences.QueryStatus(node) } : call.Fail("method power needs the field node"));
    }

    public override void Configure(ActiveConfiguration configuration)
    {
        Fences.Configure(configuration.Safety);
        arbiter.Configure(configuration.Safety);
        votes.Configure(configuration);
        watchdog?.Configure(configuration.Safety);
    }

    // All nodes have the same risks, so one reports them.
    public override IEnumerable<ServiceFinding> FindProblems() =>
        agent.Cluster?.View?.Coordinator == agent.Node && agent.Store.Current.Current is { } stored
            ? DataRisks.FindProblems(stored.Document, agent.Facts.Nodes, agent.Node) : [];

    // After a clean stop no reset is needed, and without the loop there is no authority to feed the watchdog.
    public override void Halt(bool isClean)
    {
        if (isClean) reports.Warn(watchdog?.Stop());
    }

    public override void Dispose()
    {
        watchdog?.Dispose();
        arbiter.Dispose();
        votes.Dispose();
        Fences.Dispose();
    }
}
