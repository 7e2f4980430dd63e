namespace Ha.Lab.Troubles;

/// <summary>What a trouble leaves of the service, as long as it lasts.</summary>
internal enum Leaves
{
    /// <summary>The node that has it can serve all the same.</summary>
    NodeWell,

    /// <summary>The node that has it need not serve: the others must.</summary>
    OthersWell,

    /// <summary>No node can serve, whichever has it.</summary>
    NobodyWell,
}

/// <summary>Where HAProxy comes from in a cluster of the ring.</summary>
internal enum Service
{
    /// <summary>A script of Heartbeat's kind, started where the address goes; haresources say so.</summary>
    Script,

    /// <summary>packaging/examples/warm.json: it runs on every node, and only the address moves.</summary>
    Warm,

    /// <summary>A program of the operator's own (<c>exec:</c>), looked at each second.</summary>
    Own,
}

/// <summary>One kind of trouble: how it begins, how it ends, and what it means for "one node is well".</summary>
/// <param name="Name">What <c>--only</c> calls it.</param>
/// <param name="What">What happens, for people.</param>
/// <param name="Leaves">What it leaves of the service.</param>
/// <param name="Begin">Begins it on a node; the result ends it.</param>
internal sealed record TroubleKind(string Name, string What, Leaves Leaves, Func<Patient, Action> Begin)
{
    /// <summary>
    /// True: it is over in a moment, as the death of a process, and is drawn once, five times or each second.
    /// </summary>
    internal bool IsBlow { get; init; }

    /// <summary>The only service that it can happen to; null: any.</summary>
    internal Service? Needs { get; init; }

    /// <summary>It has no single place: it strikes all nodes alike.</summary>
    internal bool StrikesAll { get; init; }

    /// <summary>The virtual IP is switched over first, so the fault meets a drain if the service is warm.</summary>
    internal bool FollowsSwitchover { get; init; }

    /// <summary>The fault drops packets of a node that keeps serving, so a client can miss the end of its connection.
    /// </summary>
    internal bool LosesClientPackets { get; init; }

    /// <summary>
    /// Time until the cluster can know of it, beyond silence of a node, when the service is looked at each second.
    /// </summary>
    internal double NoticedAfterSeconds { get; init; }

    /// <summary>Whether only a look at the service tells: a script from haresources is looked at each 10 s.</summary>
    internal bool IsSeenByMonitor { get; init; }

    /// <summary>The only place where the fault occurs, and then only once; null: the seed chooses.</summary>
    internal Place? OnlyOn { get; init; }

    /// <summary>The fault harms nothing, so it must cause no incident or alert above info.</summary>
    internal bool IsHarmless { get; init; }

    /// <summary>The seconds by which the cluster's view of an outage can differ from the client's by nature.</summary>
    internal double ReportToleranceSeconds { get; init; }

    /// <summary>The shortest duration that is generated, so that the cluster has to react.</summary>
    internal double MinSeconds { get; init; }

    /// <summary>
    /// Up to this duration the fault must cut no connection of a pair with setup's timers and early takeover, which it
    /// then gets. Null for any other fault.
    /// </summary>
    internal double? SurvivedSeconds { get; init; }

    /// <summary>The fault makes a standby unable to serve, so <see cref="ReadinessRule"/> applies while it lasts.
    /// </summary>
    internal bool DisablesStandby { get; init; }

    /// <summary>Clients reach both sides of the partition, so only one node may respond meanwhile.</summary>
    internal bool LeavesOneResponder { get; init; }

    /// <summary>The cluster can react only if a healthy standby gets responses from the backend.</summary>
    internal bool NeedsBackendOnStandby { get; init; }

    /// <summary>The rollout that accompanies the fault; null: none.</summary>
    internal RolloutScenario? Rollout { get; init; }
}
