using Ha.Agent.Addresses;
using Ha.Agent.Checks;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Monitoring;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;

namespace Ha.Agent.Forwarding;

/// <summary>The services that the kernel forwards (docs/internals/forwarding.md). Without one, nothing runs.</summary>
internal sealed class ForwardingFeature : Feature
{
    private readonly NodeView view;
    private readonly Forwarder forwarder;
    private readonly MirrorThread mirror;

    public ForwardingFeature(AgentContext agent, AddressFeature addresses, HaproxyInstances haproxies, CheckKinds kinds,
        ProbeFeature probes)
    {
        view = agent.View;
        forwarder = new(view, agent.Paths.RuntimeDirectory, addresses.Keeper, haproxies, kinds, () => mirror!.Wake())
        {
            Heartbeats = new(agent.Settings.Media), PeersOf = probes.PeersOf,
        };
        mirror = new(view, forwarder, agent.Publication.Renew);
        addresses.Operations.TryAwaitTarget = mirror.TryAwait;
        addresses.Operations.TryAwaitCopies = mirror.TryAwaitCopies;
        haproxies.Complete = forwarder.Complete;
    }

    public override void Register(FeatureRoutes routes)
    {
        routes.OnMessage(PeerTopics.Flows, mirror.Receive);
        routes.OnMessage(PeerTopics.Mirrors, mirror.Receive);
    }

    public override void Start() => forwarder.Start();

    public override ClusterSnapshot Complete(ClusterSnapshot snapshot) =>
        mirror.Status is { IsEmpty: false } status ? snapshot with { Mirrors = status } : snapshot;

    public override void Observe(ClusterSnapshot snapshot)
    {
        if (view.Configuration().Forwarded.IsEmpty) return;
        forwarder.Wake();
        mirror.Wake();
    }

    public override IEnumerable<ServiceFinding> FindProblems() => forwarder.Findings.Concat(mirror.FindProblems());

    public override void Leave()
    {
        mirror.Dispose();
        forwarder.Leave();
    }

    public override void Dispose()
    {
        mirror.Dispose();
        forwarder.Dispose();
    }
}
