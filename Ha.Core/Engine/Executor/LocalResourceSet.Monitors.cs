namespace Ha.Core.Engine.Executor;

/// <summary>
/// Recurring monitors. The coordinator starts each once; this node repeats it and reports only changes.
/// </summary>
internal sealed partial class LocalResourceSet
{
    /// <summary>An eighth of the interval at most keeps monitors of many resources from falling together.</summary>
    private const int JitterSteps = 8;

    /// <summary>Something behind our back concerns a resource: it is looked at now, not at the next interval.</summary>
    public static void MonitorNow(LocalResource resource, MonotonicTime now)
    {
        foreach (var watch in resource.Watches) watch.Due = now;
    }

    /// <summary>The number of failures that monitors have found in this generation.</summary>
    public long Setbacks { get; private set; }

    private static void EndWatch(LocalResource resource, long intervalMs)
    {
        resource.Watches.RemoveAll(watch => watch.IntervalMs == intervalMs);
        resource.History.EndMonitor(intervalMs);
    }

    private void RunOrderedWatch(LocalResource resource, PendingOrder order, EffectList effects)
    {
        var definition = resource.Definition.Monitors
            .FirstOrDefault(monitor => (long)monitor.Interval.TotalMilliseconds == order.IntervalMs);
        if (definition is null || resource.State == ResourceState.Stopped)
        {
            // The action predates a new configuration, or a probe that found the resource stopped.
            resource.End(order.Token, OperationOutcome.Cancelled);
            Changed = true;
            return;
        }

        EndWatch(resource, order.IntervalMs);
        resource.Watches.Add(new Watch(definition));
        RunWatch(resource, resource.Watches[^1], order.Token, effects);
        Changed = true;
    }

    private void RunDueWatch(LocalResource resource, MonotonicTime now, EffectList effects)
    {
        foreach (var watch in resource.Watches)
        {
            if (watch.Due > now) continue;
            RunWatch(resource, watch, token: null, effects);
            return;
        }
    }

    private void RunWatch(LocalResource resource, Watch watch, string? token, EffectList effects)
    {
        watch.Due = MonotonicTime.Never;
        resource.BeginOperation(
            new LocalOperation(++lastNumber, OperationKind.Monitor, watch.IntervalMs, token, Attempt: 1));
        effects.Add(new RunOperation(lastNumber, resource.RunsAs, OperationKind.Monitor, watch.Definition.Timeout,
            Urgent: false, watch.Definition.Depth));
    }

    private EndedOperation CompleteMonitor(LocalResource resource, LocalOperation operation, OperationCompleted done,
        MonotonicTime now, EffectList effects)
    {
        if (IsBlockedProbe(resource, operation))
        {
            if (IsFoundStopped(resource, done.Outcome)) return Unblock(resource, operation, done, now, effects);
            resource.RecheckAt = NextProbe(resource, now);
        }

        var watch = resource.Watches.Find(other => other.IntervalMs == operation.IntervalMs);
        var failed = done.Outcome != OperationOutcome.Succeeded;
        var isChange = watch is not null && !resource.History.Knows(operation.IntervalMs, done.Outcome);
        if (isChange)
        {
            Changed = true;
            if (failed) Setbacks++;
            resource.Detail = failed
                ? OperationText.Describe(OperationKind.Monitor, resource.Definition.Id, done) : "";
            SetState(resource, failed ? ResourceState.Failed : ResourceState.Started, now);
            resource.History.Record(OperationKind.Monitor, operation.IntervalMs, done.Outcome, failed, resource.RunsAs,
                resource.Detail, now);
        }

        if (watch is not null) watch.Due = now + watch.Definition.Interval + Jitter(resource, watch);
        if (operation.Token is { } token)
        {
            Changed = true;
            resource.End(token, done.Outcome);
        }

        Continue(resource, now, effects);
        return new EndedOperation(resource, operation, done.Outcome, done.Duration, WillRetry: false, isChange);
    }

    private TimeSpan Jitter(LocalResource resource, Watch watch) =>
        TimeSpan.FromTicks(watch.Definition.Interval.Ticks
            * (resources.IndexOf(resource) % JitterSteps) / (JitterSteps * JitterSteps));
}
