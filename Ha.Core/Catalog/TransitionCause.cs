namespace Ha.Core.Catalog;

/// <summary>The change that makes the coordinator calculate a transition.</summary>
/// <param name="Subject">The node, resource or check that has changed; empty for the whole cluster.</param>
/// <param name="Description">A clause that follows "Cause: ".</param>
public sealed record TransitionCause(CauseKind Kind, string Subject, Message Description)
{
    public static TransitionCause None { get; } = new(CauseKind.None, "", Message.None);

    public override string ToString() => Description.Text;
}

/// <summary>The kinds of <see cref="TransitionCause"/>. Events carry these names, so they do not change.</summary>
public enum CauseKind
{
    None,

    ClusterStarted,

    NodeJoined,

    NodeDead,

    /// <summary>A node receives no heartbeats, although its own arrive.</summary>
    NodeOneWay,

    NodeStopping,

    /// <summary>A node has released its resources without an action of the coordinator.</summary>
    ResourcesReleased,

    ConnectivityLost,

    ConnectivityRestored,

    ResourceFailed,

    ResourceRecovered,

    ConditionMissing,

    ConditionMet,

    CheckFailed,

    CheckRecovered,

    NodeOnline,

    Command,

    /// <summary>Maintenance mode or a standby has reached its end time.</summary>
    IntentExpired,

    ConfigurationChanged,

    RetryDue,

    /// <summary>A peer that runs Heartbeat has changed its share of the groups.</summary>
    HeartbeatPeer,

    /// <summary>The last transition left work undone, or no longer matches the cluster state.</summary>
    Replanned,

    /// <summary>A silent node has returned after its peer took over early.</summary>
    EarlyTakeover,
}
