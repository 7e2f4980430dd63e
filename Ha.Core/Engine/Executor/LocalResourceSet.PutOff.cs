namespace Ha.Core.Engine.Executor;

/// <summary>
/// Operations that wait for a condition say nothing about their resource, and are retried. A resource whose stop has
/// failed is monitored and stopped again without an operator.
/// </summary>
internal sealed partial class LocalResourceSet
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    /// <summary>The interval for checking a resource whose stop has failed.</summary>
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromSeconds(5);

    /// <returns>True when that is new.</returns>
    public bool NoteCondition(string id, WaitCondition waitsFor)
    {
        if (Find(id) is not { } resource) return false;
        var before = (resource.Condition.Current, resource.Condition.ForEvents);
        resource.Condition.Observe(waitsFor);
        if ((resource.Condition.Current, resource.Condition.ForEvents) == before) return false;
        Changed = true;
        return true;
    }

    /// <summary>Rapid failures cause a backoff, so that a brief fault does not use up all attempts.</summary>
    public static bool MayStart(LocalResource resource, MonotonicTime now) =>
        resource.Condition.Current.IsNone && resource.History.StartAgainAt <= now;

    private EndedOperation PutOff(LocalResource resource, LocalOperation operation, OperationCompleted done,
        MonotonicTime now, EffectList effects)
    {
        switch (operation.Kind)
        {
            case OperationKind.Monitor:
                PutOffMonitor(resource, operation, now);
                break;
            case OperationKind.Start:
                // An address that was taken early is here, although its start could not run.
                if (resource.Phase == ResourcePhase.Confirming) RevealClaim(resource, now);
                else SetState(resource, ResourceState.Stopped, now);
                resource.Detail = "";
                resource.Condition.DeferStart(done.WaitsFor, now);
                End(resource, operation, OperationOutcome.Cancelled);
                break;
            case OperationKind.Probe or OperationKind.Stop:
                // A deferred stop stays pending, and uses up no attempt.
                resource.Detail = ResourceMessages.ResourceOperationWaiting(
                    operation.Kind, resource.Definition.Id, OperationText.Shorten(done.WaitsFor.Description.Text)).Text;
                resource.ScheduleRetry(operation, now + RetryInterval);
                // Peers wait for this node to join, so it reports the state as unknown.
                EvaluateProbes();
                Changed = true;
                return new EndedOperation(
                    resource, operation, done.Outcome, done.Duration, WillRetry: true, IsChange: false);
            case OperationKind.Announce:
                End(resource, operation, OperationOutcome.Succeeded);
                break;
            default:
                throw new System.Diagnostics.UnreachableException($"operation {operation.Kind}");
        }

        Continue(resource, now, effects);
        return new EndedOperation(resource, operation, done.Outcome, done.Duration, WillRetry: false, IsChange: false);
    }

    // The known state stays, and the monitor action counts as started.
    private void PutOffMonitor(LocalResource resource, LocalOperation operation, MonotonicTime now)
    {
        if (resource.Watches.Find(other => other.IntervalMs == operation.IntervalMs) is { } watch)
        {
            var interval = watch.Definition.Interval;
            watch.Due = now + (interval < RetryInterval ? interval : RetryInterval);
        }

        if (operation.Token is null) return;
        resource.History.Record(OperationKind.Monitor, operation.IntervalMs, OperationOutcome.Succeeded, failed: false,
            resource.RunsAs, "", now);
        End(resource, operation, OperationOutcome.Succeeded);
    }

    private void End(LocalResource resource, LocalOperation operation, OperationOutcome outcome)
    {
        if (operation.Token is { } token) resource.End(token, outcome);
        Changed = true;
    }

    /// <summary>A node that has joined may run a resource whose stop has failed here.</summary>
    public void ProbeBlockedNow(MonotonicTime now)
    {
        foreach (var resource in resources)
        {
            if (resource.StopFailure is not null) resource.RecheckAt = now;
        }
    }

    // Queries the resource, and stops it if it still runs. It stays blocked for peers meanwhile.
    private void ProbeBlocked(LocalResource resource, MonotonicTime now, EffectList effects)
    {
        var kind = resource.RecheckKind == OperationKind.Monitor && resource.Definition.TriesAgain
            ? OperationKind.Stop : OperationKind.Monitor;
        resource.RecheckAt = now + ProbeInterval;
        resource.BeginOperation(new LocalOperation(++lastNumber, OperationKind.Monitor, 0, Token: null, Attempt: 1));
        resource.RecheckKind = kind;
        effects.Add(new RunOperation(
            lastNumber, resource.RunsAs, kind, resource.Definition.Timeout(kind), Urgent: false));
    }

    private static bool IsBlockedProbe(LocalResource resource, LocalOperation operation) =>
        resource.StopFailure is not null && operation.IntervalMs == 0;

    private static bool IsFoundStopped(LocalResource resource, OperationOutcome outcome) =>
        resource.RecheckKind == OperationKind.Stop
            ? !OperationText.IsFailure(OperationKind.Stop, outcome) : outcome == OperationOutcome.NotRunning;

    // A resource that still runs is stopped at once, because another node may run it too.
    private static MonotonicTime NextProbe(LocalResource resource, MonotonicTime now) =>
        resource.RecheckKind == OperationKind.Monitor && resource.Definition.TriesAgain ? now : now + ProbeInterval;

    // The resource has stopped after all, so its group is no longer blocked.
    private EndedOperation Unblock(LocalResource resource, LocalOperation operation, OperationCompleted done,
        MonotonicTime now, EffectList effects)
    {
        resource.History.ForgetFailures();
        SettleStopped(resource, now);
        resource.Detail = "";
        resource.Watches.Clear();
        resource.History.Record(OperationKind.Probe, 0, OperationOutcome.NotRunning, failed: false, resource.Definition,
            "", now);
        Changed = true;
        Continue(resource, now, effects);
        return new EndedOperation(resource, operation with { Kind = OperationKind.Probe }, OperationOutcome.NotRunning,
            done.Duration, WillRetry: false, IsChange: true);
    }
}
