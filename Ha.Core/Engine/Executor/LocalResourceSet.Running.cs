namespace Ha.Core.Engine.Executor;

internal sealed partial class LocalResourceSet
{
    private void Retry(LocalResource resource, EffectList effects)
    {
        var last = resource.TakeRetry();
        Begin(resource, last, urgent: last.Kind == OperationKind.Stop, effects);
    }

    private void Continue(LocalResource resource, MonotonicTime now, EffectList effects)
    {
        if (Releasing)
        {
            ContinueRelease(effects);
        }
        else if (resource.Next is { } next)
        {
            resource.Next = null;
            Run(resource, next, now, effects);
        }
    }

    private void Run(LocalResource resource, PendingOrder order, MonotonicTime now, EffectList effects)
    {
        if (order.Kind == OperationKind.Monitor)
        {
            RunOrderedWatch(resource, order, effects);
            return;
        }

        if (order.Kind == OperationKind.Announce && resource.State != ResourceState.Started)
        {
            // The action predates the stop, and only an owner may announce an address.
            resource.End(order.Token, OperationOutcome.Cancelled);
            Changed = true;
            return;
        }

        if (order.Kind == OperationKind.Start) resource.RunsAs = resource.Definition;
        Begin(resource, new LocalOperation(0, order.Kind, 0, order.Token, Attempt: 1), order.Urgent, effects,
            order.Counterpart, order.IsUnplanned);
    }

    private void Probe(LocalResource resource, EffectList effects) =>
        Begin(resource, new LocalOperation(0, OperationKind.Probe, 0, Token: null, Attempt: 1), urgent: false, effects);

    private void Begin(LocalResource resource, LocalOperation operation, bool urgent, EffectList effects,
        string? counterpart = null, bool isUnplanned = false)
    {
        resource.BeginOperation(operation with { Number = ++lastNumber });
        Changed = true;
        effects.Add(new RunOperation(lastNumber, resource.RunsAs, operation.Kind,
            resource.Definition.Timeout(operation.Kind), urgent)
        {
            FormerId = operation.Kind == OperationKind.Probe ? FormerIdOf(resource) : "",
            Counterpart = counterpart,
            IsUnplanned = isUnplanned,
            IsEarly = resource.Phase == ResourcePhase.Claiming,
        });
    }
}
