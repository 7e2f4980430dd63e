namespace Ha.Core.Catalog;

public static class EarlyTakeoverMessages
{
    public static Message EarlyTakeoverStarted(
        string owner, TimeSpan silence, string node, IReadOnlyList<string> groups, TimeSpan deadtime) =>
        Message.Of($"Node {owner} has not responded for {silence}. Node {node} takes over {groups} for new "
            + $"connections, and forwards the existing ones to {owner} for up to {deadtime} (deadtime).");

    public static Message EarlyTakeoverFailed(string node, string resource, string output) =>
        Message.Of($"Node {node} could not take over {resource} early, so a failover waits for the deadtime; output: "
            + $"{output:text}");

    public static Message EarlyTakeoverGateFailed(string output) =>
        Message.Of($"The nftables table ha_gate could not be installed, so a failover waits for the deadtime; output: "
            + $"{output:text}");

    public static Message EarlyTakeoverOwnerReturned(string owner, TimeSpan silence) =>
        Message.Of($"Node {owner} responds again after {silence}. The early takeover ends as a switchover.");

    public static Message EarlyTakeoverSuspended(int count, TimeSpan window, TimeSpan pause) =>
        Message.Of($"Early takeover is suspended for {pause:exact}, because the silent node returned {count} times "
            + $"within {window:exact}. Failovers wait for the deadtime. Check the network for packet loss and the "
            + $"hosts for pauses, or increase `earlyTakeover`.");

    public static TransitionCause EarlyTakeoverCause(string owner, string node) =>
        new(CauseKind.EarlyTakeover, owner, Message.Of($"node {node} took over early while {owner} did not respond"));

    public static Message HealthTakenOverEarly(string owner) =>
        Message.Of($"node {owner} does not respond, and the other node serves new connections");

    public static Message OutageNodeSilent(string owner) => Message.Of($"node {owner} stopped responding");

    public static Message EarlyTakeoverApplies(TimeSpan delay, IReadOnlyList<string> groups) =>
        Message.Of($"after {delay:exact} of silence for {groups}");

    public static Message EarlyTakeoverByMajority(TimeSpan delay, IReadOnlyList<string> groups) =>
        Message.Of($"after {delay:exact} of silence for {groups}, with the votes of a majority");

    public static Message EarlyTakeoverExcludes(string group, Message reason) =>
        Message.Of($"not for {group}, because {reason}");

    public static Message EarlyTakeoverInactive(Message reason) => Message.Of($"inactive, because {reason}");

    public static Message EarlyTakeoverNoAddress() => Message.Of($"inactive, because no group has a virtual IP");

    /// <param name="node">The node that has found the obstacle.</param>
    public static Message EarlyTakeoverObstacle(EarlyObstacle obstacle, string node, int maxAddresses) =>
        obstacle switch
        {
            EarlyObstacle.None => Message.None,
            EarlyObstacle.Off => Message.Of($"it is off; run 'ha-agent early-takeover on' to enable it"),
            EarlyObstacle.SingleNode => Message.Of($"the cluster has only one node"),
            EarlyObstacle.Protection =>
                Message.Of($"fencing, a watchdog, etcd, votes, the veto mode or `noQuorumPolicy` decide the takeover"),
            EarlyObstacle.VrrpBridge => Message.Of($"the VRRP bridge is on"),
            EarlyObstacle.VirtualServers => Message.Of($"the connections of virtual servers cannot drain"),
            EarlyObstacle.TooManyAddresses => Message.Of($"the cluster has more than {maxAddresses} virtual IPs"),
            EarlyObstacle.OtherResources => Message.Of($"it has other resources than virtual IPs"),
            EarlyObstacle.RoleHooks => Message.Of($"it has role hooks"),
            EarlyObstacle.NoDrain => Message.Of($"its connections cannot drain"),
            EarlyObstacle.TiedToGroup => Message.Of($"a constraint ties it to a resource that must fail over with it"),
            EarlyObstacle.ShortDeadtime => Message.Of($"the deadtime of {node} is not longer than `earlyTakeover`"),
            EarlyObstacle.SerialLink => Message.Of($"{node} sends heartbeats over a serial link"),
            EarlyObstacle.NoPacketFilter => Message.Of($"nft is missing on {node}; install nftables"),
            EarlyObstacle.HostUnreachable =>
                Message.Of($"{node} gets no response to ARP or neighbour solicitations for the virtual IP"),
            EarlyObstacle.NoNeighbour =>
                Message.Of($"no gateway or other neighbour responds to {node}, which cannot verify its own network"),
            EarlyObstacle.Suspended => Message.Of($"{node} has suspended it after repeated false alarms"),
            EarlyObstacle.NoGate => Message.Of($"{node} has not installed the nftables table ha_gate"),
            EarlyObstacle.SlowVoter => Message.Of(
                $"the witness or a peer does not respond to {node} in time; it may be down, slow or not upgraded"),
            EarlyObstacle.NoSuccessor => Message.Of($"no node is ready to take over from {node}"),
            EarlyObstacle.VoteOutstanding => Message.Of($"{node} cannot rule out that a former member still serves"),
        };
}
