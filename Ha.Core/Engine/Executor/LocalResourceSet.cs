namespace Ha.Core.Engine.Executor;

/// <summary>
/// All resources as they are on this node, and the only place that runs operations on them: one at a time per resource.
/// Every order is answered by its token in the next report; the same order twice runs once.
/// </summary>
internal sealed partial class LocalResourceSet
{
    /// <summary>How often a stop is tried before its group is blocked.</summary>
    internal const int MaxStopAttempts = 3;

    private static readonly TimeSpan StopRetryPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(3);

    private readonly List<LocalResource> resources;
    private readonly Dictionary<string, int> places = []; // where each was found last
    private long lastNumber;
    private MonotonicTime probesUntil = MonotonicTime.Never;

    public LocalResourceSet(ImmutableArray<ResourceGroup> groups) =>
        resources =
            [.. groups.SelectMany(group => group.Resources.Select(resource => new LocalResource(group.Id, resource)))];

    /// <summary>All of them, in configuration order.</summary>
    public List<LocalResource> All => resources;

    /// <summary>Set when the report would change; cleared when it is sent.</summary>
    public bool Changed { get; private set; }

    /// <summary>
    /// True when every resource was probed, or <see cref="ProbeTimeout"/> is over: one script that hangs holds up
    /// its own group, not all of them.
    /// </summary>
    public bool AllProbed { get; private set; }

    public bool AnyActive
    {
        get
        {
            foreach (var resource in resources)
            {
                if (resource.IsActive) return true;
            }

            return false;
        }
    }

    public bool AnyDrain
    {
        get
        {
            foreach (var resource in resources)
            {
                if (resource.Drain is not null) return true;
            }

            return false;
        }
    }

    public MonotonicTime NextDeadline
    {
        get
        {
            var next = AllProbed ? MonotonicTime.Never : probesUntil;
            foreach (var resource in resources)
            {
                next = MonotonicTime.Min(next, resource.RetryAt);
                next = MonotonicTime.Min(next, resource.NextWatch);
                next = MonotonicTime.Min(next, resource.Condition.NextDeadline);
                if (resource is { StopFailure: not null, IsIdle: true, IsUnmanaged: false })
                    next = MonotonicTime.Min(next, resource.RecheckAt);
                next = MonotonicTime.Min(next, ExpiryOf(resource));
            }

            return next;
        }
    }

    public void NoteReported() => Changed = false;

    public LocalResource? Find(string id)
    {
        var place = places.GetValueOrDefault(id);
        if (place < resources.Count && resources[place].Definition.Id == id) return resources[place];
        for (place = 0; place < resources.Count; place++)
        {
            if (resources[place].Definition.Id == id) return resources[places[id] = place];
        }

        return null;
    }

    public void ProbeAll(MonotonicTime now, EffectList effects)
    {
        AllProbed = resources.Count == 0;
        probesUntil = now + ProbeTimeout;
        foreach (var resource in resources) Probe(resource, effects);
    }

    /// <summary>Does nothing if the action is in progress, waiting or done.</summary>
    /// <returns>False when it was not taken, and has to be given again.</returns>
    public bool Execute(LocalResource resource, PendingOrder order, MonotonicTime now, EffectList effects)
    {
        if (resource.HasEnded(order.Token) || resource.Busy?.Token == order.Token) return true;
        if (order.Kind == OperationKind.Cancel)
        {
            EndWatch(resource, order.IntervalMs);
            resource.End(order.Token, OperationOutcome.Succeeded);
            Changed = true;
        }
        else if (!resource.IsIdle)
        {
            if (resource.RetryAt != MonotonicTime.Never && resource.InRetry?.Kind == order.Kind) return true;
            if (resource.Next is { } waiting && waiting.Token != order.Token)
            {
                // Watching waits for what changes the state, never the other way round.
                if (order.Kind == OperationKind.Monitor) return false;
                // Otherwise the coordinator would wait for the replaced action for ever.
                resource.End(waiting.Token, OperationOutcome.Cancelled);
                Changed = true;
            }

            resource.Next = order;
        }
        else
        {
            Run(resource, order, now, effects);
        }

        return true;
    }

    public void NoteDrain(ClientsDraining seen)
    {
        if (Find(seen.Resource) is not { } resource || resource.Drain == seen.Drain) return;
        resource.Drain = seen.Drain;
        Changed = true;
    }

    /// <summary>Announces an idle address without an action of the coordinator.</summary>
    public void AnnounceAgain(LocalResource resource, EffectList effects)
    {
        if (!resource.IsIdle) return;
        var announce = new LocalOperation(0, OperationKind.Announce, 0, Token: null, Attempt: 1);
        Begin(resource, announce, urgent: true, effects);
    }

    /// <summary>
    /// Cancels the actions that have not begun, and forgets removed resources that have stopped: the coordinator has
    /// received those results.
    /// </summary>
    public void DropPendingOrders()
    {
        resources.RemoveAll(static other => other is { IsOrphan: true, IsOver: true });
        foreach (var resource in resources)
        {
            if (resource.Next is not { } next) continue;
            resource.Next = null;
            resource.End(next.Token, OperationOutcome.Cancelled);
            Changed = true;
        }
    }

    /// <returns>Null if no such operation is in progress.</returns>
    public EndedOperation? Complete(OperationCompleted done, MonotonicTime now, EffectList effects)
    {
        if (FindBusy(done.Number) is not { Busy: { } operation } resource) return CompleteFormer(done);
        resource.EndOperation();
        if (resource.Phase == ResourcePhase.Claiming) return CompleteClaim(resource, operation, done, now, effects);
        if (!done.WaitsFor.IsNone) return PutOff(resource, operation, done, now, effects);
        if (operation.Kind == OperationKind.Start) resource.Condition.Forget();
        if (operation.Kind == OperationKind.Monitor) return CompleteMonitor(resource, operation, done, now, effects);
        Changed = true;
        var failed = OperationText.IsFailure(operation.Kind, done.Outcome);
        resource.Detail = failed ? OperationText.Describe(operation.Kind, resource.Definition.Id, done) : "";
        var retry = Settle(resource, operation, done.Outcome, failed, now);
        if (operation.Kind == OperationKind.Probe) GoOnAs(resource);
        if (!retry)
        {
            Record(resource, operation, done.Outcome, failed, now);
            if (operation.Token is { } token) resource.End(token, done.Outcome);
            Continue(resource, now, effects);
            if (operation.Kind == OperationKind.Stop && resource.IsOrphan) ProbeSuccessors(resource, effects);
        }

        EvaluateProbes();
        return new EndedOperation(resource, operation, done.Outcome, done.Duration, retry, IsChange: true);
    }

    /// <summary>Runs due retries and monitors, and expires failures.</summary>
    public void AdvanceTime(MonotonicTime now, EffectList effects)
    {
        if (!AllProbed && probesUntil <= now) AllProbed = Changed = true;
        foreach (var resource in resources)
        {
            if (resource.RetryAt <= now) Retry(resource, effects);
            if (resource.NextWatch <= now) RunDueWatch(resource, now, effects);
            if (resource.RecheckAt <= now && resource is { StopFailure: not null, IsIdle: true, IsUnmanaged: false })
                ProbeBlocked(resource, now, effects);
            Changed |= resource.Condition.Advance(now);
            if (ExpiryOf(resource) > now) continue;
            resource.History.Expire();
            // A resource that still fails must count as a new failure, or it would never be restarted.
            if (resource.Definition.Restarts) resource.History.ForgetFailedMonitors();
            Changed = true;
        }
    }

    /// <summary>Forgets failures of a group and finds out again what runs.</summary>
    public void CleanUp(string group, EffectList effects)
    {
        foreach (var resource in resources)
        {
            if (resource.Group != group) continue;
            resource.StopFailure = null;
            ForgetFailures(resource);
            Changed = true;
            if (resource.IsIdle) Probe(resource, effects);
        }
    }

    /// <summary>The older of two owners keeps a resource after a split-brain.</summary>
    public static void Backdate(LocalResource resource, MonotonicTime since) =>
        resource.ActiveSince = MonotonicTime.Min(resource.ActiveSince, since);

    public void NoteCutOff()
    {
        foreach (var resource in resources) resource.Split = resource.Split with { WasCutOff = true };
    }

    // Never decays to 0: old traffic still counts for more than none.
    public void NoteTraffic(ImmutableArray<string> served, int weight, int decayDivisor)
    {
        foreach (var resource in resources)
        {
            var (traffic, wasCutOff) = resource.Split;
            var added = served.Contains(resource.Definition.Id) ? weight : 0;
            resource.Split = (traffic - (traffic / decayDivisor) + added, wasCutOff);
        }
    }

    /// <returns>Whether any resource had a record of the last partition.</returns>
    public bool ForgetSplit()
    {
        var hadAny = resources.Exists(static resource => resource.Split != default);
        foreach (var resource in resources) resource.Split = default;
        return hadAny;
    }

    // A failed stop is kept, because the resource may still be running.
    private static void ForgetFailures(LocalResource resource)
    {
        if (resource.StopFailure is not null) return;
        resource.History.ForgetFailures();
        resource.Condition.Forget();
        resource.Detail = "";
    }

    private void EvaluateProbes() =>
        AllProbed |= resources.All(resource => resource.State != ResourceState.Unknown || resource.Detail.Length > 0);

    private LocalResource? FindBusy(long number)
    {
        foreach (var resource in resources)
        {
            if (resource.Busy?.Number == number) return resource;
        }

        return null;
    }

    // What blocks a resource waits for a person, not for a clock.
    private static MonotonicTime ExpiryOf(LocalResource resource) => resource.StopFailure is not null
        ? MonotonicTime.Never : resource.History.ExpiryOf(resource.Definition.FailureTimeout);
}
