using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Executor;

/// <summary>
/// The executor component: runs this node's resource operations and health checks. It starts a resource only for an
/// action of the coordinator or in an early takeover, but stops resources by itself when the node loses its authority.
/// </summary>
/// <remarks>
/// Owns the local resources, health checks, virtual IP claims and service files, and calls only the event log. No
/// resource starts before all have been probed (S2 of docs/internals/simulation-testing.md), or after a failed stop
/// (S10).
/// </remarks>
internal sealed class ResourceExecutor
{
    private readonly EngineOptions options;
    private readonly EngineStep step;
    private readonly EventLog events;
    private readonly RunningConfiguration running;
    private readonly AppliedIntents applied;
    private readonly AddressClaims claims;
    private readonly NodeChecks checks;
    private readonly OperationEvents results;

    public ResourceExecutor(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events,
        RunningConfiguration running)
    {
        this.options = options;
        this.step = step;
        this.events = events;
        this.running = running;
        Network = new(options.Hardware, defaultRouteSources: null, mtu: null);
        Resources = new LocalResourceSet(running.Active.Groups);
        Files = new ServiceFiles(step, nodes, events, running, Resources);
        applied = new AppliedIntents(options, step, running, Resources);
        claims = new AddressClaims(options, step, nodes, events, Resources);
        checks = new NodeChecks(step, nodes, events, running, Resources);
        results = new OperationEvents(options, step, events, Resources);
    }

    public LocalResourceSet Resources { get; }

    public ServiceFiles Files { get; }

    public HostNetworkSeen Network { get; private set; }

    public ClusterIntents Intents => applied.Current;

    public ImmutableArray<CheckReport> Checks => checks.Report();

    public MonotonicTime NextDeadline =>
        MonotonicTime.Min(Resources.NextDeadline, checks.NextDeadline, claims.NextDeadline);

    public void Start()
    {
        applied.UpdateUnmanaged();
        Resources.ProbeAll(step.At, step.Effects);
        checks.Configure();
    }

    public void Configure()
    {
        Resources.Adopt(running.Active.Groups, running.Active.Model.Options.StopOrphanResources, step.At, step.Effects);
        applied.UpdateUnmanaged();
        Resources.DropPendingOrders();
        checks.Configure();
    }

    public void AdvanceTime()
    {
        Resources.AdvanceTime(step.At, step.Effects);
        checks.AdvanceTime();
    }

    public Handled Handle(ResourceInput input) => input switch
    {
        OperationCompleted done => Handled.By(Complete, done),
        OperationsCompleted several => Handled.By(Complete, several),
        CheckCompleted check => Handled.By(checks.Complete, check),
        ResourceDisturbed disturbed => Handled.By(MonitorNow, disturbed),
        ServiceConfigurationSeen seen => Handled.By(Files.Note, seen),
        FileSetsInstalled installed => Handled.By(Files.Note, installed),
        ClientsDraining drain => Handled.By(Resources.NoteDrain, drain),
        AddressesMapped mapped => Handled.By(claims.Note, mapped),
        HostNetworkSeen network => Handled.By(Note, network),
    };

    public void DiscountStall() => checks.DiscountStall();

    /// <returns>True if this changes whether a virtual IP can run here.</returns>
    public bool NoteCondition(ConditionSeen seen)
    {
        if (!Resources.NoteCondition(seen.Resource, seen.WaitsFor)) return false;
        step.RequestPlan();
        step.NoteCause(seen.WaitsFor.IsNone ? WaitMessages.WaitEndedCause(options.LocalNode, seen.Resource)
            : WaitMessages.WaitStartedCause(options.LocalNode, seen.Resource, seen.WaitsFor.Description.Text));
        return Resources.Find(seen.Resource) is { Definition.IsVip: true };
    }

    public void Apply(ClusterIntents intents) => applied.Apply(intents);

    public void UpdateUnmanaged() => applied.UpdateUnmanaged();

    /// <summary>Whether no host answers for a virtual IP.</summary>
    public bool IsUnanswered(string resource) => claims.IsUnanswered(resource);

    /// <summary>Verifies that peers see this node's virtual IPs, and reports what resources wait for.</summary>
    /// <returns>True if a virtual IP has stopped waiting.</returns>
    public bool Settle()
    {
        var hasStoppedWaiting = false;
        if (claims.IsDue)
        {
            foreach (var resource in claims.WaitedForAndHeldByMembers())
                hasStoppedWaiting |= NoteCondition(new ConditionSeen(resource, WaitCondition.None));
            claims.Verify();
        }

        applied.GuardAddresses();
        results.ReportConditions();
        return hasStoppedWaiting;
    }

    /// <summary>Compares a peer's new report with the one that it is about to replace.</summary>
    public void Compare(Peer peer, NodeReport report)
    {
        checks.NotePeer(peer, report);
        // An incremental report shares an unchanged list with its predecessor.
        if (report.Mappings.IsEmpty || report.Mappings != peer.Report?.Mappings) claims.NoteReport();
    }

    public NodeReport AddTo(NodeReport report) => report with
    {
        Releases = Resources.Releases,
        Setbacks = Resources.Setbacks,
        Checks = checks.Report(),
        ServiceConfigurations = Files.Own,
        FileSets = Files.Installed.IsEmpty ? null : Files.Installed,
        Mappings = claims.Mappings,
        Hardware = Network.Hardware,
        DefaultRouteSources = Network.DefaultRouteSources,
        Mtu = Network.Mtu,
    };

    public ClusterSnapshot AddTo(ClusterSnapshot snapshot) => snapshot with { Checks = checks.Read() };

    public void CheckInvariants()
    {
        foreach (var resource in Resources.All) CheckResource(resource);
    }

    private void CheckResource(LocalResource resource)
    {
        if (resource.Busy is not { Kind: OperationKind.Start } start) return;
        if (!Resources.AllProbed)
            throw new InvariantBrokenException($"{resource.Definition.Id} is starting before all probes have finished");
        if (start.Token is null && resource.Phase != ResourcePhase.Claiming)
            throw new InvariantBrokenException($"{resource.Definition.Id} is starting without a coordinator action");
        if (resource.StopFailure is not null)
            throw new InvariantBrokenException($"{resource.Definition.Id} is starting after a failed stop");
    }

    private void Note(HostNetworkSeen network)
    {
        if (network.CauseSince(Network, options.LocalNode) is { } cause)
        {
            step.NoteCause(cause);
            step.RequestPlan();
        }

        Network = network;
        step.RequestReport();
        step.RequestSnapshot();
    }

    private void Complete(OperationsCompleted several)
    {
        foreach (var done in several.Results) Complete(done);
    }

    private void Complete(OperationCompleted done)
    {
        if (Resources.Complete(done, step.At, step.Effects) is not { } ended)
            throw new InvariantBrokenException($"operation {done.Number} completed, but is not in progress");
        // An unchanged monitor result is not reported.
        if (!ended.IsChange) return;
        var isOrdered = ended.Operation is { Token: not null, Kind: not OperationKind.Probe };
        if (isOrdered && ended.Outcome == OperationOutcome.Succeeded) step.Proceed();
        else step.RequestPlan();
        step.RequestSnapshot();
        results.ReportResult(ended, done);
        applied.ApplyOverridesAfter(ended);
        if (ended.Operation.Kind == OperationKind.Probe && Resources.AllProbed) step.RequestReport();
    }

    /// <summary>Reports a failure that the driver has detected, and runs the monitor that decides.</summary>
    private void MonitorNow(ResourceDisturbed disturbed)
    {
        if (Resources.Find(disturbed.Resource) is not { State: ResourceState.Started } resource) return;
        var kind = resource.Definition.IsVip ? EventKind.AddressLost : EventKind.ResourceDisturbed;
        events.Emit(kind, EventSeverity.Error, disturbed.Resource,
            ResourceMessages.ResourceFailureDetected(disturbed.Resource, options.LocalNode, disturbed.Detail));
        LocalResourceSet.MonitorNow(resource, step.At);
        if (!step.IsStalled) Resources.AdvanceTime(step.At, step.Effects);
    }
}
