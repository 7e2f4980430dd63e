using static Ha.Core.Catalog.GuaranteeMessages;

namespace Ha.Core.Model.Safety;

/// <summary>The kinds of split-brain guarantee (docs/concepts/split-brain-protection.md).</summary>
public enum PromiseMode
{
    /// <summary>One node: split-brain is impossible.</summary>
    Alone = 0,

    /// <summary>Two nodes that can fence each other.</summary>
    Fencing = 1,

    /// <summary>Two nodes without protection, as with Heartbeat.</summary>
    Classic = 2,

    /// <summary>As <see cref="Classic"/>, but a node that reaches no ping node releases its resources.</summary>
    Veto = 3,

    ArbiterAndWatchdog = 4,

    Arbiter = 5,

    /// <summary>Three or more nodes with quorum.</summary>
    Quorum = 6,
}

/// <summary>
/// The split-brain guarantee of the active configuration (docs/concepts/split-brain-protection.md), shown at startup,
/// in every snapshot and on the dashboard.
/// </summary>
/// <param name="Guaranteed">What is guaranteed, in full sentences.</param>
/// <param name="Limits">What is not guaranteed, as clauses; empty for one node.</param>
public sealed record SafetyGuarantee(PromiseMode Mode, Message Guaranteed, ImmutableArray<Message> Limits)
{
    public Message Description => Guarantee(Guaranteed, Limits);

    // Neither fencing nor an arbiter nor a watchdog delays a takeover.
    private bool TakesOverAtDeadtime { get; init; } = Mode is PromiseMode.Classic or PromiseMode.Veto;

    /// <param name="nodes">Names of all nodes, in the order of ha.cf.</param>
    /// <param name="safety">Fencing, watchdog and arbiter; checked by <see cref="SelfFencing.Check"/>.</param>
    /// <param name="noQuorum">Relevant for three or more nodes.</param>
    /// <param name="hasPingNodes">Whether this node has any: without them it cannot detect that it is isolated.</param>
    /// <param name="isolates">Whether a device leaves a fenced node running; null to infer it from the agent's
    /// name.</param>
    public static SafetyGuarantee Of(ImmutableArray<string> nodes, SafetySettings safety, NoQuorumPolicy noQuorum,
        TimeSpan deadtime, bool hasPingNodes, Func<FenceDevice, bool>? isolates = null)
    {
        if (nodes.Length == 1) return new(PromiseMode.Alone, GuaranteeSingleNode(), []);
        var unfenced = nodes.Where(node => FenceTopology.Of(safety, node).IsEmpty).ToArray();
        var limits = FenceLimits.Of(nodes, safety, isolates ?? (static it => KnownFenceAgents.Isolates(it.Agent)));
        if (nodes.Length > 2) return OfMany(nodes, safety, noQuorum, deadtime, unfenced).Within(limits);
        if (unfenced.Length == 0) return OfFencing(safety, limits).Within(limits);
        var promise = safety.HasArbiter ? OfArbiter(safety, deadtime) : OfUnprotected(safety, hasPingNodes);
        return unfenced.Length == nodes.Length ? promise
            : promise with { Guaranteed = GuaranteeWithUnfencedNode(unfenced[0], promise.Guaranteed) };
    }

    /// <summary>The guarantee with the limit that follows from a deadtime shorter than the leases need.</summary>
    /// <param name="overlap">The result of <see cref="LeaseRule"/>.</param>
    public SafetyGuarantee WithLeaseOverlap(TimeSpan overlap) => !TakesOverAtDeadtime || overlap <= TimeSpan.Zero ? this
        : WithLimit(overlap == TimeSpan.MaxValue ? GuaranteeLimitNoLease() : GuaranteeLimitShortDeadtime(overlap));

    /// <summary>The guarantee with what follows from the leases and the stall tolerance.</summary>
    /// <param name="overlap">The result of <see cref="LeaseRule"/>.</param>
    public SafetyGuarantee WithStalls(StallTolerance tolerance, TimeSpan overlap)
    {
        if (tolerance.Configured == TimeSpan.Zero) return WithLeaseOverlap(overlap);
        var effect = tolerance.Obstacle switch
        {
            StallObstacle.None => GuaranteeStallTolerance(tolerance.Configured),
            StallObstacle.NotAPair => GuaranteeStallToleranceNeedsPair(),
            StallObstacle.Protection => GuaranteeStallToleranceWithProtection(),
            StallObstacle.VrrpBridge => GuaranteeStallToleranceWithVrrp(),
            StallObstacle.RoutedAddress => GuaranteeStallToleranceWithRoutedAddress(),
        };
        var extended = this with { Guaranteed = GuaranteeWithStalls(Guaranteed, effect) };
        return tolerance.Applies && overlap > TimeSpan.Zero && overlap < TimeSpan.MaxValue
            ? extended.WithLimit(GuaranteeLimitStallTolerance(overlap)) : extended.WithLeaseOverlap(overlap);
    }

    /// <param name="applies">Whether early takeover applies to any virtual IP.</param>
    public SafetyGuarantee WithEarlyTakeover(bool applies) => applies ? WithLimit(GuaranteeLimitEarlyTakeover()) : this;

    public override string ToString() => Description.Text;

    private SafetyGuarantee WithLimit(Message limit) => this with { Limits = Limits.Add(limit) };

    private SafetyGuarantee Within(FenceLimits limits)
    {
        var promise = limits.Isolating.IsEmpty ? this : WithLimit(GuaranteeLimitIsolation(limits.Isolating));
        return limits.Unfenceable.IsEmpty ? promise : promise.WithLimit(GuaranteeLimitUnfenceable(limits.Unfenceable));
    }

    private static SafetyGuarantee OfFencing(SafetySettings safety, FenceLimits limits) => new(PromiseMode.Fencing,
        !limits.Unfenceable.IsEmpty ? GuaranteeUnusableDevices(limits.Unfenceable, safety.HasArbiter)
            : !limits.Isolating.IsEmpty ? GuaranteeIsolation(limits.Isolating, safety.HasArbiter)
            : GuaranteeFencing(safety.HasArbiter),
        [GuaranteeLimitNoDevice(), GuaranteeLimitFalseConfirmation()]);

    private static SafetyGuarantee OfArbiter(SafetySettings safety, TimeSpan deadtime) =>
        safety.Watchdog is { } watchdog
        ? new(PromiseMode.ArbiterAndWatchdog,
            GuaranteeArbiterAndWatchdog(
                watchdog.Timeout, watchdog.ResetLatency, SelfFencing.TakeoverDelayOf(safety, deadtime)),
            [GuaranteeLimitWatchdog(), GuaranteeLimitNoArbiter()])
        : new(PromiseMode.Arbiter, GuaranteeArbiter(safety.ArbiterLease),
            [GuaranteeLimitLongStall(), GuaranteeLimitNoArbiter()]);

    private static SafetyGuarantee OfUnprotected(SafetySettings safety, bool hasPingNodes) => safety.Unprotected switch
    {
        UnprotectedTakeover.Classic => new(PromiseMode.Classic, GuaranteeUnprotected(), [GuaranteeLimitSplitBrain()]),
        UnprotectedTakeover.Veto when !hasPingNodes =>
            new(PromiseMode.Classic, GuaranteeWithoutPingNode(GuaranteeUnprotected()), [GuaranteeLimitSplitBrain()]),
        UnprotectedTakeover.Veto =>
            new(PromiseMode.Veto, GuaranteeVeto(), [GuaranteeLimitLinkFailure(), GuaranteeLimitNoPingNode()]),
    };

    private static SafetyGuarantee OfMany(ImmutableArray<string> nodes, SafetySettings safety, NoQuorumPolicy noQuorum,
        TimeSpan deadtime, string[] unfenced)
    {
        var rule = NoQuorum.Of(noQuorum, safety, deadtime);
        var half = nodes.Length / 2;
        var fenced = unfenced.Length == 0;
        var enforced = rule.RecoverAfter > TimeSpan.Zero;
        var ignored = rule.Demand == NoQuorumDemand.GoOn;
        var limits = new List<Message>
        {
            ignored ? fenced ? GuaranteeLimitFenceRace() : GuaranteeLimitPartition()
                : nodes.Length % 2 == 0 ? GuaranteeLimitTie(half + 1, half) : GuaranteeLimitMinority(half + 1),
        };
        var hasDevices = !safety.Devices.IsEmpty;
        if (!ignored && !fenced && !enforced)
            limits.Add(hasDevices ? GuaranteeLimitManualRecovery(unfenced) : GuaranteeLimitUnfencedMinority());
        if (enforced) limits.Add(GuaranteeLimitWatchdog());
        if (fenced || (hasDevices && !enforced && !ignored)) limits.Add(GuaranteeLimitFalseConfirmation());
        var guaranteed = ignored ? GuaranteeQuorumIgnored(fenced)
            : GuaranteeQuorum(half + 1, nodes.Length, rule.Description);
        return new(PromiseMode.Quorum, guaranteed, [.. limits])
        {
            TakesOverAtDeadtime = !fenced && !enforced && ignored,
        };
    }
}
