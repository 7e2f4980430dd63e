using Ha.Agent.Daemon.Composition;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Daemon;

/// <summary>Dispatches the engine's effects to the components that execute them.</summary>
internal sealed class EffectDispatcher(
    NodeServices services, SafetyDevices safety, LoopAuthority authority, PendingCommands commands,
    ConfigurationEffects configuration, EventRecorder events, PeerMessageRouter messages) : IEffectSink
{
    public void Run(IReadOnlyList<RunOperation> operations) => services.Operations.Run(operations);

    public void Execute(ClusterEffect effect)
    {
        switch (effect)
        {
            case RenewAuthority renewal: authority.Extend(renewal.Until); break;
            case RunCheck check: services.Checks.Run(check); break;
            case GuardAddresses guard: services.Addresses.Guard(guard.Resources); break;
            case ApplyServerIntents intents: services.Haproxies.Apply(intents); break;
            case FenceNode fence: safety.Fences.Run(fence); break;
            case QueryArbiter query: safety.Arbiter.Submit(query); break;
            case RespondToCommand response: commands.Complete(response); break;
            case SideMessageReceived message: messages.Deliver(message); break;
            case AppendEvent append:
                events.Record(append.Event);
                if (append.Event.Kind == EventKind.PartitionHealed) services.Addresses.NoteHeal();
                break;
            default: configuration.Execute(effect); break;
        }
    }
}
