namespace Ha.Core.Catalog;

public static class NodeReasonMessages
{
    /// <summary>A predicate that follows the name of a node. See <see cref="NodeReasonKind"/> for the facts.</summary>
    public static Message PlacementNodeReason(
        NodeReasonKind kind, string subject, string detail, int count, int limit, Message? evidence) => kind switch
        {
            NodeReasonKind.Absent => Message.Of($"{detail:text}"),
            NodeReasonKind.Unreachable => Message.Of($"is unreachable"),
            NodeReasonKind.NotMember => Message.Of($"is not a cluster member"),
            NodeReasonKind.Left => Message.Of($"has left the cluster"),
            NodeReasonKind.Fenced => Message.Of($"is fenced"),
            NodeReasonKind.Unclean => Message.Of($"must be fenced ({evidence})"),
            NodeReasonKind.NotJoined => Message.Of($"has not joined yet"),
            NodeReasonKind.NotReported => Message.Of($"has not responded yet"),
            NodeReasonKind.OtherConfiguration => Message.Of($"runs a different configuration"),
            NodeReasonKind.ConfigurationRejected =>
                Message.Of($"cannot run version {subject} of the cluster configuration"),
            NodeReasonKind.RunsHeartbeat => Message.Of($"runs Heartbeat"),
            NodeReasonKind.Standby => Message.Of($"is in standby"),
            NodeReasonKind.ShuttingDown => Message.Of($"is shutting down"),
            NodeReasonKind.Maintenance => Message.Of($"is in maintenance mode"),
            NodeReasonKind.Running => Message.Of($"is running it"),
            NodeReasonKind.PossiblyRunning => Message.Of($"may still be running it"),
            NodeReasonKind.RunningUnmanaged => Message.Of($"is running it unmanaged"),
            NodeReasonKind.Preferred => Message.Of($"is the preferred node"),
            NodeReasonKind.TakenOverEarly => Message.Of($"yields to {subject}, which took over early"),
            NodeReasonKind.Pinned => Message.Of($"was selected by an operator"),
            NodeReasonKind.ServedClients => Message.Of($"served the clients during the partition"),
            NodeReasonKind.ServedLast => Message.Of($"served the clients before the interruption"),
            NodeReasonKind.StayedConnected => Message.Of($"stayed connected during the partition"),
            NodeReasonKind.RanLongest => Message.Of($"has run it longest"),
            NodeReasonKind.LocationBans => Message.Of($"is banned by constraint {subject}"),
            NodeReasonKind.LocationAvoids => Message.Of($"has a negative score from constraint {subject}"),
            NodeReasonKind.LocationPrefers => Message.Of($"is preferred by constraint {subject}"),
            NodeReasonKind.LocationRequires => Message.Of($"is required by constraint {subject}"),
            NodeReasonKind.NotExclusive => Message.Of($"is excluded by resource-discovery=exclusive"),
            NodeReasonKind.NotEnabled =>
                Message.Of($"is not enabled by any location constraint (symmetric-cluster=false)"),
            NodeReasonKind.FailCount => Message.Of($"has {count} {(count == 1 ? "failure" : "failures")} of {subject}"
                + $"{Aside(limit > 0 ? $"migration-threshold={limit}" : "")}"),
            NodeReasonKind.OperationFailed => Message.Of($"could not run {subject}{Aside(evidence?.Text ?? detail)}"),
            NodeReasonKind.StoppedOnFailure => Message.Of($"is banned ({evidence})"),
            NodeReasonKind.MultipleActive =>
                Message.Of($"is banned because the resource was active on several nodes (multiple-active=stop_only)"),
            NodeReasonKind.CloneNodeMax => Message.Of($"has its maximum number of instances (clone-node-max)"),
            NodeReasonKind.RunsPrimary => Message.Of($"has the resources that it needs"),
            NodeReasonKind.LacksPrimary => Message.Of($"does not run {subject}, which it needs "
                + $"({(detail.Length == 0 ? "not running" : $"on {detail}")})"),
            NodeReasonKind.LacksInstance => Message.Of($"runs no instance of {subject}, which it needs"),
            NodeReasonKind.MustBeApart => Message.Of($"hosts {subject}, which must run on a different node"),
            NodeReasonKind.ShouldBeApart => Message.Of($"hosts {subject}, which should run on a different node"),
            NodeReasonKind.DependentBanned =>
                Message.Of($"cannot run {subject}, which belongs on the same node"),
            NodeReasonKind.DependentPrefers =>
                Message.Of($"is better for {subject}, which belongs on the same node"),
            NodeReasonKind.DependentAvoids =>
                Message.Of($"is worse for {subject}, which belongs on the same node"),
            NodeReasonKind.CheckUnhealthy => Message.Of($"fails health check {subject}{Aside(detail)}"),
            NodeReasonKind.CheckFailing => Message.Of($"has started to fail health check {subject}{Aside(detail)}"),
            NodeReasonKind.CheckUnknown => Message.Of($"has not passed health check {subject} yet"),
            NodeReasonKind.ConditionMissing => Message.Of($"is waiting for {detail:text}"),
            NodeReasonKind.ServiceRestarting => Message.Of($"is waiting for {subject} to restart"),
            NodeReasonKind.FewerPingNodes => Message.Of($"reaches fewer ping nodes than {subject} ({evidence})"),
            NodeReasonKind.CutOff => Message.Of($"has lost its own network and leaves it to its peer"),
            NodeReasonKind.ServedElsewhere => Message.Of($"leaves it to a node that serves it without heartbeats"),
            NodeReasonKind.ClosedToClients => Message.Of($"cannot be reached on the ports of {subject}"),
            NodeReasonKind.HeldByHeartbeat => Message.Of($"has ceded it to the Heartbeat peer"),
            NodeReasonKind.VrrpBackup => Message.Of($"is a VRRP backup"),
            NodeReasonKind.RunsKeepalived => Message.Of($"runs keepalived"),
            NodeReasonKind.LowerPriority => Message.Of($"is a fallback node"),
        };

    public static Message PlacementPingCounts(int reached, int total, int peerReached, int peerTotal) =>
        Message.Of($"{reached} of {total} versus {peerReached} of {peerTotal}");

    public static Message PlacementOperationFailed(
        string operation, string resource, RecordedFailure failure, int exitCode) => failure switch
        {
            RecordedFailure.ExitCode => Message.Of($"{operation} of {resource} failed with exit code {exitCode}"),
            RecordedFailure.TimedOut => Message.Of($"{operation} of {resource} timed out"),
            RecordedFailure.NotInstalled => Message.Of($"{operation} of {resource} failed: not installed"),
            RecordedFailure.NotPermitted => Message.Of($"{operation} of {resource} failed: insufficient privileges"),
            RecordedFailure.NotRunning => Message.Of($"{operation} of {resource} reported \"not running\""),
            RecordedFailure.Unknown => Message.Of($"{operation} of {resource} failed"),
        };

    public static Message PlacementOnFail(Message failure, string onFail) => Message.Of($"{failure}; on-fail={onFail}");

    public static Message PlacementFailureOnNode(Message failure, string node) => Message.Of($"on {node}, {failure}");

    public static Message PlacementMultipleActive(string resource, IReadOnlyList<string> nodes) =>
        Message.Of($"{resource} is active on {nodes:and} (multiple-active=block)");

    public static Message PlacementUncleanResource(string resource) =>
        Message.Of($"{resource} may still be active there");

    public static Message PlacementUncleanNode(UncleanCause unclean) => unclean switch
    {
        UncleanCause.NotSeenSinceStart => Message.Of($"it has not been seen since the cluster started"),
        UncleanCause.NoQuorum => Message.Of($"the cluster has lost quorum; no-quorum-policy=fence"),
        UncleanCause.NeverSeen => Message.Of($"it has never been a cluster member"),
        UncleanCause.JoinRejected => Message.Of($"its request to join was rejected"),
        UncleanCause.MembershipLost => Message.Of($"it is no longer a cluster member"),
        UncleanCause.AgentUnresponsive => Message.Of($"its cluster agent is not responding"),
        UncleanCause.FencingRequested => Message.Of($"fencing was requested"),
        UncleanCause.JoinUnknown => Message.Of($"it responds, but its join state is unknown"),
        UncleanCause.AgentLost => Message.Of($"its cluster agent stopped unexpectedly"),
    };

    private static string Aside(string text) => text.Length == 0 ? "" : $" ({text})";
}

/// <summary>How an operation in the history of a resource has failed.</summary>
public enum RecordedFailure
{
    /// <summary>With an exit code that has no special meaning.</summary>
    ExitCode,

    TimedOut,

    NotInstalled,

    NotPermitted,

    NotRunning,

    /// <summary>Only the fail count remains.</summary>
    Unknown,
}

/// <summary>The membership states in which a node must be fenced.</summary>
public enum UncleanCause
{
    NotSeenSinceStart,

    NoQuorum,

    NeverSeen,

    JoinRejected,

    MembershipLost,

    AgentUnresponsive,

    /// <summary>The node has the terminate attribute.</summary>
    FencingRequested,

    JoinUnknown,

    /// <summary>The agent of an expected node is down, and fencing is disabled.</summary>
    AgentLost,
}
