using System.Diagnostics;

namespace Ha.Agent.Daemon;

internal sealed partial class ClusterLoop
{
    private void StepOnce(ClusterTime now, ClusterInput input)
    {
        if (halt is not null) return;
        effects.Clear();
        engine.Step(now, input, effects);
        foreach (var effect in effects.Items)
        {
            if (effect is RunOperation operation)
            {
                operations.Add(operation);
                continue;
            }

            RunOperations();
            CarryOut(effect, now.Monotonic);
        }

        RunOperations();
    }

    // Batches consecutive operations, so that several addresses take one system call.
    private void RunOperations()
    {
        if (operations.Count == 0) return;
        outlets.Run(operations);
        operations.Clear();
    }

    private void CarryOut(ClusterEffect effect, MonotonicTime now)
    {
        switch (effect)
        {
            case SendDatagram datagram:
                media.Send(datagram, now);
                break;
            case RunCheck check:
                outlets.Probe(check);
                break;
            case AppendEvent append:
                outlets.Append(append.Event);
                break;
            case AnswerCommand answer:
                outlets.Answer(answer);
                break;
            case RenewAuthority authority:
                outlets.Extend(authority.Until);
                break;
            case GuardAddresses guard:
                outlets.Guard(guard.Resources);
                break;
            case RememberFullView:
                outlets.RememberFullView();
                break;
            case FenceNode fence:
                outlets.Fence(fence);
                break;
            case QueryArbiter ask:
                outlets.Ask(ask);
                break;
            case ReadDocument document:
                outlets.Read(document);
                break;
            case StoreConfiguration store:
                outlets.Store(store);
                break;
            case StoreIntents store:
                outlets.Store(store.Intents);
                break;
            case ApplyServerIntents apply:
                outlets.Apply(apply);
                break;
            case SideMessageReceived received:
                outlets.Receive(received);
                break;
            case Halt last:
                halt = last;
                break;
            default:
                throw new UnreachableException($"unknown effect {effect.GetType().Name}");
        }
    }
}
