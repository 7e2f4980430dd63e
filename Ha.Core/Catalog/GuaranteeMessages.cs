namespace Ha.Core.Catalog;

/// <summary>The split-brain guarantee of a configuration: what it guarantees, and its limits.</summary>
public static class GuaranteeMessages
{
    /// <summary>The whole text: sentences on what is guaranteed, then the limits.</summary>
    public static Message Guarantee(Message guarantee, IReadOnlyList<Message> limits) => limits.Count == 0
        ? Message.Of($"{guarantee}")
        : Message.Of($"{guarantee} Not guaranteed: {string.Join("; ", limits)}.");

    public static Message GuaranteeSingleNode() =>
        Message.Of($"A single node monitors its resources, but there is no failover.");

    public static Message GuaranteeWithUnfencedNode(string node, Message rest) =>
        Message.Of($"Node {node} has no fence device, so fencing does not protect this cluster. {rest}");

    public static Message GuaranteeWithoutPingNode(Message rest) =>
        Message.Of($"`unprotectedTakeover: veto` has no effect: ha.cf defines no ping node, so a node cannot detect "
            + $"that it is isolated. {rest}");

    public static Message GuaranteeFencing(bool hasArbiter) =>
        Message.Of($"With fencing, each resource has one owner at any time, even in a network partition. Failover "
            + $"waits until a fence device confirms that the unreachable node is off.{Grant(hasArbiter)}");

    public static Message GuaranteeIsolation(IReadOnlyList<string> devices, bool hasArbiter) =>
        Message.Of($"With fencing by isolation, the disks and networks behind {devices:and} have one owner. Failover "
            + $"waits until a fence device confirms that the unreachable node is off or isolated.{Grant(hasArbiter)}");

    public static Message GuaranteeUnusableDevices(IReadOnlyList<string> nodes, bool hasArbiter) =>
        Message.Of($"The fence devices of {nodes:and} are unusable. Failover waits until an operator confirms that the "
            + $"unreachable node is off.{Grant(hasArbiter)}");

    public static Message GuaranteeArbiter(TimeSpan lease) =>
        Message.Of($"With an arbiter, only the node that holds its grant serves, as long as no stall or hung stop "
            + $"outlasts the lease ({lease:exact}).");

    public static Message GuaranteeArbiterAndWatchdog(TimeSpan timeout, TimeSpan resetLatency, TimeSpan delay) =>
        Message.Of($"With an arbiter and watchdogs, each resource has one owner, as long as clocks drift by at most "
            + $"500 ppm and a watchdog resets its node within {timeout:exact} + {resetLatency:exact}. Failover begins "
            + $"{delay:exact} after the last heartbeat, once the peer's grant has expired.");

    public static Message GuaranteeUnprotected() =>
        Message.Of($"Without fencing, each resource has one owner as long as a heartbeat link works and no node stalls "
            + $"for longer than deadtime.");

    public static Message GuaranteeVeto() =>
        Message.Of($"Without fencing, each resource has one owner as long as a heartbeat link works and no node stalls "
            + $"for longer than deadtime. A node that reaches neither its peer nor a ping node releases its resources "
            + $"and does not take over.");

    public static Message GuaranteeQuorumIgnored(bool hasFencing) => hasFencing
        ? Message.Of($"Quorum is ignored. With fencing, failover waits until the unreachable node is fenced.")
        : Message.Of($"Quorum is ignored. Without fencing, each resource has one owner as long as the network is not "
            + $"partitioned.");

    public static Message GuaranteeQuorum(int needed, int expected, Message policy) =>
        Message.Of($"Starting and recovering resources requires quorum ({needed} of {expected} votes). {policy}");

    public static Message GuaranteeStopEnforced(TimeSpan stop, TimeSpan delay) =>
        Message.Of($"A partition without quorum stops its resources, or its watchdogs reset it within {stop:exact}. "
            + $"The majority recovers them after {delay:exact}.");

    public static Message GuaranteeStopUnenforced(bool hasFencing) =>
        Message.Of($"A partition without quorum stops its resources, but no watchdog enforces that. The majority "
            + $"recovers them {Recovery(hasFencing)}.");

    public static Message GuaranteeFreeze(bool hasFencing) =>
        Message.Of($"A partition without quorum keeps its resources and starts no others. The majority recovers them "
            + $"{Recovery(hasFencing)}.");

    public static Message GuaranteeIgnore() =>
        Message.Of($"A partition without quorum continues. Without fencing, every partition serves.");

    public static Message GuaranteeSelfFence(TimeSpan stop, TimeSpan delay) =>
        Message.Of($"Watchdogs reset a partition without quorum within {stop:exact}. The majority recovers its "
            + $"resources after {delay:exact}.");

    public static Message GuaranteeSelfFenceWithoutWatchdog(bool hasFencing) =>
        Message.Of($"A partition without quorum stops its resources, because it has no watchdogs to reset it. The "
            + $"majority recovers them {Recovery(hasFencing)}.");

    public static Message GuaranteeWithStalls(Message guarantee, Message effect) => Message.Of($"{guarantee} {effect}");

    public static Message GuaranteeStallTolerance(TimeSpan tolerance) =>
        Message.Of($"A node whose agent stalls keeps its resources for up to {tolerance:exact} while its host and "
            + $"services respond.");

    public static Message GuaranteeStallToleranceNeedsPair() =>
        Message.Of($"`stallTolerance` has no effect, because the cluster does not have two nodes.");

    public static Message GuaranteeStallToleranceWithProtection() =>
        Message.Of($"`stallTolerance` has no effect, because fencing, a watchdog, an arbiter or votes are set.");

    public static Message GuaranteeStallToleranceWithVrrp() =>
        Message.Of($"`stallTolerance` has no effect while the VRRP bridge is on.");

    public static Message GuaranteeStallToleranceWithRoutedAddress() =>
        Message.Of($"`stallTolerance` has no effect, because a virtual IP is routed.");

    public static Message GuaranteeLimitEarlyTakeover() =>
        Message.Of($"one owner of a virtual IP between an early takeover and the return of the silent node");

    public static Message GuaranteeLimitStallTolerance(TimeSpan overlap) =>
        Message.Of($"one owner of a virtual IP if an agent freezes and a service fails too (two nodes can hold it for "
            + $"up to {overlap:exact})");

    public static Message GuaranteeLimitShortDeadtime(TimeSpan overlap) =>
        Message.Of($"one owner of a virtual IP if an agent freezes (two nodes can hold it for up to {overlap:exact}, "
            + $"because deadtime is shorter than its lease plus 1 s)");

    public static Message GuaranteeLimitNoLease() =>
        Message.Of($"one owner of a virtual IP if an agent freezes (it has no lease, so two nodes can hold it until "
            + $"that agent resumes)");

    public static Message GuaranteeLimitIsolation(IReadOnlyList<string> devices) =>
        Message.Of($"one owner of resources that are not behind {devices:and}, such as a virtual IP (an isolated node "
            + $"keeps running)");

    public static Message GuaranteeLimitUnfenceable(IReadOnlyList<string> nodes) =>
        Message.Of($"fencing of {nodes:and} (no configured level can do it safely)");

    public static Message GuaranteeLimitNoDevice() =>
        Message.Of($"failover while no fence device responds, unless an operator confirms that the node is off");

    public static Message GuaranteeLimitFalseConfirmation() =>
        Message.Of($"one owner after a false confirmation by a fence device or an operator");

    public static Message GuaranteeLimitLongStall() =>
        Message.Of($"one owner after a longer stall (no watchdog resets the node)");

    public static Message GuaranteeLimitNoArbiter() =>
        Message.Of($"service while both the arbiter and the peer are unreachable");

    public static Message GuaranteeLimitWatchdog() =>
        Message.Of($"one owner if a watchdog does not fire, as in a paused virtual machine");

    public static Message GuaranteeLimitSplitBrain() =>
        Message.Of($"one owner during a network partition or a longer stall (split-brain: both nodes serve until "
            + $"contact is restored)");

    public static Message GuaranteeLimitLinkFailure() =>
        Message.Of($"one owner if only the link between the nodes fails and both reach a ping node (split-brain: both "
            + $"serve until contact is restored)");

    public static Message GuaranteeLimitNoPingNode() =>
        Message.Of($"service during a partition in which neither node reaches a ping node");

    public static Message GuaranteeLimitMinority(int needed) => Message.Of($"service with fewer than {needed} nodes");

    public static Message GuaranteeLimitTie(int needed, int half) =>
        Message.Of($"service with fewer than {needed} nodes, including a {half}:{half} tie");

    public static Message GuaranteeLimitFenceRace() =>
        Message.Of($"that more than one node survives a network partition");

    public static Message GuaranteeLimitPartition() =>
        Message.Of($"one owner during a network partition (split-brain)");

    public static Message GuaranteeLimitManualRecovery(IReadOnlyList<string> nodes) =>
        Message.Of($"failover from {nodes:or} before an operator confirms that the node is off");

    public static Message GuaranteeLimitUnfencedMinority() =>
        Message.Of($"a single owner until the partition without quorum has stopped its resources");

    private static string Recovery(bool hasFencing) =>
        hasFencing ? "only after fencing" : "after the deadtime, without fencing";

    private static string Grant(bool hasArbiter) =>
        hasArbiter ? " An unreachable node that holds the arbiter's grant is not fenced." : "";
}
