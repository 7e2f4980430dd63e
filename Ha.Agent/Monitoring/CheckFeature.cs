using Ha.Agent.Checks;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Features;
using Ha.Core.Driver;

namespace Ha.Agent.Monitoring;

/// <summary>Runs the probes of the health checks that the engine schedules.</summary>
internal sealed class CheckFeature : Feature
{
    private readonly HealthChecks checks;

    public CheckFeature(AgentContext agent, HaproxyInstances haproxies)
    {
        Kinds = new(agent.Environment, agent.Programs, Environment.ProcessPath!, haproxies.FindBusy,
            new(agent.View.Cluster, haproxies.FindBusy, haproxies.CountConnectFailures));
        checks = new(Kinds.Of, result => agent.Inputs.TryPost(result), agent.Shortages);
    }

    public CheckKinds Kinds { get; }

    public void Run(RunCheck check) => checks.Run(check);

    public override void Dispose() => checks.Dispose();
}
