using Ha.Agent.Node.Control;
using Ha.Agent.Node.Loop;
using Ha.Core.Driver;

namespace Ha.Agent.Daemon;

// Passes each effect of the engine to the feature that executes it. All of them run on the loop, and none may block.
internal sealed partial class AgentDaemon : IEffectSink
{
    public void Run(IReadOnlyList<RunOperation> operations) => resources.Run(operations);

    public void Execute(ClusterEffect effect) => _ = effect switch
    {
        RenewAuthority renewal => Renew(renewal),
        AppendEvent append => Handled.By(features.Observe, append.Event),
        SideMessageReceived message => Handled.By(Deliver, message),
        GuardAddresses guard => Handled.By(addresses.Keeper.Guard, guard.Resources),
        SetGate gate => Handled.By(addresses.Keeper.Obey, gate),
        RememberOwnAddress address => Handled.By(own.Remember, address),
        ProbeHost probe => Handled.By(probes.Probe, probe),
        ProbeAddresses => Handled.By(probes.ProbeAddresses),
        VerifyMove move => Handled.By(moves.Begin, move),
        RunCheck check => Handled.By(checks.Run, check),
        ApplyServerIntents servers => Handled.By(haproxy.Instances.Apply, servers),
        TryConfiguration or EndTrial => Handled.By(balancer.Files.Try, effect),
        FenceNode fence => Handled.By(safety.Fences.Run, fence),
        QueryArbiter query => Handled.By(safety.Query, query),
        AskWitness vote => Handled.By(safety.Ask, vote),
        StoreCession cession => Handled.By(safety.Store, cession),
        RespondToCommand response => Handled.By(agent.Commands.Complete, response),
        ReadDocument request => Handled.By(Read, request),
        StoreConfiguration adopted => Handled.By(configuration.Activate, adopted),
        StoreIntents changed => Handled.By(agent.Store.Store, changed.Intents),
        RememberFullView => Handled.By(agent.Store.RememberFullView),
        SendDatagram or RunOperation or Halt => throw new UnreachableException("the loop executes this effect"),
    };

    private Handled Renew(RenewAuthority renewal)
    {
        agent.Authority.Extend(renewal.Until);
        return default;
    }

    // A topic without an owner belongs to the API, or to a later release.
    private void Deliver(SideMessageReceived message)
    {
        if (!features.Routes.TryDeliver(message)) control.Deliver(message);
    }

    private void Read(ReadDocument request) => DocumentReader.Read(request, agent.Inputs.TryPost);
}
