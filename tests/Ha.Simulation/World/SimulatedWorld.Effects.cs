using Ha.Core.Driver;

namespace Ha.Simulation.World;

/// <summary>What the engines ask of their driver.</summary>
public sealed partial class SimulatedWorld
{
    /// <summary>Carries out the effects of a step, in order.</summary>
    /// <returns>True when the agent ends.</returns>
    public bool Execute(long at, SimulatedNode node, EffectList effects)
    {
        var ends = false;
        foreach (var effect in effects.Items)
        {
            switch (effect)
            {
                case SendDatagram send:
                    Trace.Mix(send.Datagram.Span);
                    Network.Send(
                        at, node.Index, node.Generation, send.MediaMask, send.Datagram.Span, node.HasOtherKey);
                    break;
                case RunOperation request:
                    RunOperation(at, node, request);
                    break;
                case RunCheck probe:
                    Look(at, node, probe);
                    break;
                case ProbeHost probe:
                    ProbeHost(at, node, probe);
                    break;
                case ProbeAddresses:
                    FindServed(at, node);
                    break;
                case AppendEvent append:
                    Trace.Event(at, node.Index, append.Event);
                    EvaluateStandby(at, node, append.Event);
                    node.Incidents?.Observe(append.Event);
                    break;
                case SideMessageReceived message:
                    node.Incidents!.Receive(message);
                    break;
                case RespondToCommand response:
                    NoteAnswer(response.Answer);
                    Trace.World(at, node.Index, response.Answer);
                    break;
                case ReadDocument document:
                    Queue.Schedule(
                        at + ReadingTime, WorldEventKind.DocumentRead, node.Index, (int)node.Generation, document);
                    break;
                case StoreConfiguration adopted:
                    Adopt(at, node, adopted);
                    break;
                case StoreIntents wanted:
                    KeepIntents(at, node, wanted.Intents);
                    break;
                case ApplyServerIntents:
                    // Simulated resources have no servers behind them.
                    break;
                case FenceNode fence:
                    Fence(at, node, fence);
                    break;
                case QueryArbiter query:
                    Ask(at, node, query);
                    break;
                case RenewAuthority renew:
                    RenewAuthority(at, node, renew);
                    break;
                case SetGate order:
                    SetGate(at, node, order);
                    break;
                case AskWitness ask:
                    AskWitness(at, node, ask.Request);
                    break;
                case GuardAddresses:
                    break;
                case StoreCession cession:
                    Store(at, node, cession);
                    break;
                case RememberFullView:
                    node.SeenFullView = true;
                    break;
                case Halt halt:
                    Checker.Steps.Halts(at, node.Index, halt);
                    // Closed cleanly, a watchdog no longer counts; otherwise it resets what could not be stopped.
                    if (halt.Clean) node.Watchdog?.Disarm();
                    else node.Watchdog?.PettingStops(at);
                    foreach (var lease in halt.Clean ? node.Leases : []) lease.MakePermanent();
                    ends = true;
                    break;
                default:
                    throw new InvalidOperationException($"the driver does not know {effect.GetType().Name}");
            }
        }

        return ends;
    }
}
