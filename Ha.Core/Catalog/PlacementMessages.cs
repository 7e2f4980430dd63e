using static Ha.Core.Catalog.Clauses;

namespace Ha.Core.Catalog;

/// <summary>Clauses that explain where a group or resource runs, or why it does not.</summary>
public static class PlacementMessages
{
    public static Message PlacementFavored(string node, IReadOnlyList<Message> reasons) =>
        Message.Of($"{node} {Enumerate(reasons)}");

    public static Message PlacementExcluded(string node, IReadOnlyList<Message> reasons) =>
        Message.Of($"{node} {Enumerate(reasons)}");

    /// <summary>The reasons against a node that would otherwise be favored.</summary>
    public static Message PlacementFavoredButExcluded(
        string node, IReadOnlyList<Message> favoring, IReadOnlyList<Message> excluding) =>
        Message.Of($"{node} {Enumerate(favoring)} but {Enumerate(excluding)}");

    public static Message PlacementHighestScore(Message favored, IReadOnlyList<Message> excluded) =>
        Message.Of($"{favored}{After("; ", excluded)}");

    public static Message PlacementOnlyEligibleNode(string node, IReadOnlyList<Message> excluded) =>
        Message.Of($"{node} is the only eligible node{After(": ", excluded)}");

    public static Message PlacementTie(string node, IReadOnlyList<string> peers, IReadOnlyList<Message> excluded) =>
        Message.Of($"{node} ranks equal to {peers:and}{After("; ", excluded)}");

    public static Message PlacementNoEligibleNode(string resource, IReadOnlyList<Message> excluded) =>
        Message.Of($"no node can run {resource}{After(": ", excluded)}");

    public static Message PlacementBlocked(Message failure) =>
        Message.Of($"{failure}; it may still be running there, so it is not started elsewhere until an operator "
            + $"checks the node and runs 'ha-agent cleanup'");

    public static Message PlacementInMaintenance(IReadOnlyList<string> nodes) =>
        Message.Of($"unmanaged because of maintenance mode; {RunningOn(nodes)}");

    public static Message PlacementNodeInMaintenance(IReadOnlyList<string> nodes) =>
        Message.Of($"unmanaged because its node is in maintenance mode; {RunningOn(nodes)}");

    public static Message PlacementNoFenceDevice(IReadOnlyList<string> nodes) =>
        Message.Of($"unmanaged because fencing is enabled but there is no fence device (configure one, or set "
            + $"stonith-enabled=false); {RunningOn(nodes)}");

    public static Message PlacementUnmanaged(IReadOnlyList<string> nodes) =>
        Message.Of($"unmanaged; {RunningOn(nodes)}");

    public static Message PlacementOrphaned(string resource) => Message.Of($"{resource} is no longer configured");

    public static Message PlacementSurplusInstance(string resource) =>
        Message.Of($"{resource} is not needed: enough instances are running (clone-max)");

    public static Message PlacementStoppedOnFailure(string resource, Message failure) =>
        Message.Of($"{resource} stays stopped: {failure} (on-fail=stop)");

    public static Message PlacementDisabled(string resource) =>
        Message.Of($"{resource} is disabled (target-role=Stopped)");

    public static Message PlacementAllDisabled(string resource) =>
        Message.Of($"{resource} is disabled with all other resources (stop-all-resources)");

    public static Message PlacementNoPartnerInstance(string resource) =>
        Message.Of($"{resource} depends on a clone that has no instance on its node");

    public static Message PlacementNoResources() => Message.Of($"the group has no resources");

    public static Message PlacementNoQuorum(IReadOnlyList<string> members, int total, string policy) =>
        Message.Of($"no quorum with {members.Count} of {total} nodes ({members}); no-quorum-policy={policy}");

    public static Message PlacementAwaitsFencing(IReadOnlyList<string> nodes) =>
        Message.Of($"waiting for {nodes:and} to be fenced or confirmed off");

    public static Message PlacementLeftInMaintenance(string node) =>
        Message.Of($"node {node} is in maintenance mode, and its agent has stopped without releasing the group");

    public static Message PlacementAwaitsDependency() =>
        Message.Of($"a resource that must start before it is not running");

    /// <summary>A group runs on a node that fails its health check.</summary>
    public static Message PlacementCheckOverruled(string reason, string check) =>
        Message.Of($"{reason:text}; health check {check} fails there, but no healthier node is available");

    public static Message PlacementPending() => Message.Of($"no placement has been calculated yet");

    public static Message PlacementAwaitsJoin(string peer) => Message.Of($"waiting for {peer} to join");

    public static Message PlacementJoinRejected(string peer, string reason) =>
        Message.Of($"{peer} is not allowed to join: {reason:text}");

    public static Message PlacementNodeListsDiffer(string peer, string node) =>
        Message.Of($"ha.cf on {peer} does not list node {node}; no further resources are started until the node "
            + $"lists match");

    public static Message PlacementOneWayPeer(string peer, string node) =>
        Message.Of($"{peer} receives no heartbeats from {node}, although its own arrive; no resources are started "
            + $"until the network works in both directions");

    private static string After(string separator, IReadOnlyList<Message> excluded) =>
        excluded.Count == 0 ? "" : separator + Join("; ", excluded);

    private static string RunningOn(IReadOnlyList<string> nodes) =>
        nodes.Count == 0 ? "not running" : $"running on {ListText.And(nodes)}";

    public static Message PlacementDelayed(string node, string target) =>
        Message.Of($"{node} keeps it until the failback delay has passed, and {target} then takes over");

    public static Message PlacementNotPreempted(string node, string target) =>
        Message.Of($"{node} keeps it: {target} has a higher score, but does not preempt");

    /// <summary>Follows "s1 is waiting for ".</summary>
    public static Message PlacementAwaitsChecks() => Message.Of($"the first results of the health checks");
}
