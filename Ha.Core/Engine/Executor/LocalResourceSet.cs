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
        resources = [.. groups.SelectMany(group => group.Resources.Select(one => new LocalResource(group.Id, one)))];

    /// <summary>All of them, in configuration order.</summary>
    public List<LocalResource> All => resources;

    /// <summary>Set when anything a report would show has changed; cleared by whoever sends the report.</summary>
    public bool Changed { get; set; }

    /// <summary>
    /// True when every resource was probed, or <see cref="ProbeTimeout"/> is over: one script that hangs holds up
    /// its own group, not all of them.
    /// </summary>
    public bool AllProbed { get; private set; }

    /// <summary>True when something runs, may run, or is being worked on.</summary>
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

    /// <summary>True while clients that an address has left behind are served on here.</summary>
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

    /// <summary>When a stop is to be tried again, a monitor is due or failures expire.</summary>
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

    /// <summary>Finds out what runs here before anything is decided.</summary>
    public void ProbeAll(MonotonicTime now, EffectList effects)
    {
        AllProbed = resources.Count == 0;
        probesUntil = now + ProbeTimeout;
        foreach (var resource in resources) Probe(resource, effects);
    }

    /// <summary>Carries out an order; does nothing when it is under way, waiting or done.</summary>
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
                // Whoever ordered both would wait for it without end.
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

    /// <summary>Clients that an address has left behind are served on here, or no more.</summary>
    public void NoteDrain(ClientsDraining seen)
    {
        if (Find(seen.Resource) is not { } resource || resource.Drain == seen.Drain) return;
        resource.Drain = seen.Drain;
        Changed = true;
    }

    /// <summary>Tells the network again, on this node's own account, who holds an address; not while it is worked on.
    /// </summary>
    public void AnnounceAgain(LocalResource resource, EffectList effects)
    {
        if (!resource.IsIdle) return;
        var announce = new LocalOperation(0, OperationKind.Announce, 0, Token: null, Attempt: 1);
        Begin(resource, announce, urgent: true, effects);
    }

    /// <summary>
    /// Orders that have not begun are void: whoever gave them has changed its mind, or has another plan. What is no
    /// longer configured and has stopped is forgotten now: whoever ordered the stop has heard of its end.
    /// </summary>
    public void DropPendingOrders()
    {
        resources.RemoveAll(static one => one is { IsOrphan: true, IsOver: true });
        foreach (var resource in resources)
        {
            if (resource.Next is not { } next) continue;
            resource.Next = null;
            resource.End(next.Token, OperationOutcome.Cancelled);
            Changed = true;
        }
    }

    /// <summary>Takes the end of an operation.</summary>
    /// <returns>What ended; null when the number is not one under way.</returns>
    public EndedOperation? Complete(OperationCompleted done, MonotonicTime now, EffectList effects)
    {
        if (FindBusy(done.Number) is not { Busy: { } operation } resource) return CompleteFormer(done);
        resource.EndOperation();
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

        JudgeProbes();
        return new EndedOperation(resource, operation, done.Outcome, done.Duration, retry, IsNews: true);
    }

    /// <summary>Tries again what could not be done when its pause is over, watches what is due, forgets what has
    /// expired.</summary>
    public void AdvanceTime(MonotonicTime now, EffectList effects)
    {
        if (!AllProbed && probesUntil <= now) AllProbed = Changed = true;
        foreach (var resource in resources)
        {
            if (resource.RetryAt <= now) Retry(resource, effects);
            if (resource.NextWatch <= now) RunDueWatch(resource, now, effects);
            if (resource.RecheckAt <= now && resource is { StopFailure: not null, IsIdle: true, IsUnmanaged: false })
                LookAtBlocked(resource, now, effects);
            Changed |= resource.Condition.Advance(now);
            if (ExpiryOf(resource) > now) continue;
            resource.History.Expire();
            // What is still not well has failed anew then: nobody would start it again for what is forgotten.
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

    // A stop that has failed stays one: what it was told to end may run still.
    private static void ForgetFailures(LocalResource resource)
    {
        if (resource.StopFailure is not null) return;
        resource.History.ForgetFailures();
        resource.Condition.Forget();
        resource.Detail = "";
    }

    private void JudgeProbes() =>
        AllProbed |= resources.All(one => one.State != ResourceState.Unknown || one.Detail.Length > 0);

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
