namespace Ha.Core.Catalog;

/// <summary>The decisions of the two-node decision table, and the reasons why a node may not run resources.</summary>
public static class AuthorityMessages
{
    public static Message AuthorityNormal(string node, string peer) =>
        Message.Of($"Nodes {node} and {peer} reach each other. Normal placement applies.");

    public static Message AuthorityPeerLeft(string node, string peer) =>
        Message.Of($"Node {peer} has left. Node {node} takes over without fencing.");

    public static Message AuthorityPeerFenced(string node, string peer) =>
        Message.Of($"Node {peer} is fenced or confirmed off. Node {node} takes over.");

    /// <summary>The node has booted alone and <c>waitForAll</c> is on.</summary>
    public static Message AuthorityWaitsForPeer(string node, string peer) =>
        Message.Of($"Node {node} has not seen {peer} since boot and will not start resources or fence. If {peer} is "
            + $"off, run `ha-agent start-alone`.");

    public static Message AuthorityReleasesToGrantHolder(string node, string peer) =>
        Message.Of($"Node {node} releases its resources, virtual IPs first: {peer} holds the arbiter's grant. Its "
            + $"watchdog, if any, enforces this.");

    public static Message AuthorityYieldsToGrantHolder(string node, string peer) =>
        Message.Of($"Node {node} stays passive and does not fence: {peer} holds the arbiter's grant.");

    public static Message AuthorityReleasesCededGrant(string node, string peer) =>
        Message.Of($"Node {node} releases its resources and cedes the arbiter's grant to {peer}.");

    public static Message AuthorityPassiveAfterCession(string node, string peer) =>
        Message.Of($"Node {node} stays passive: it has ceded the arbiter's grant to {peer}.");

    public static Message AuthorityKeepsAndFences(string node, string peer) =>
        Message.Of($"Node {node} keeps its resources and fences unreachable node {peer}.");

    public static Message AuthorityKeepsClonesAndFences(string node, string peer) =>
        Message.Of($"Node {node} reaches no ping node. It keeps its resources and fences unreachable node {peer}.");

    public static Message AuthorityIsolatedDoesNotFence(string node, string peer) =>
        Message.Of($"Node {node} does not fence {peer}: it reaches no ping node either, so its own network is probably "
            + $"down.");

    public static Message AuthorityFencesThenTakesOver(string node, string peer) =>
        Message.Of($"Node {node} fences unreachable node {peer} after the fencing delay, then takes over.");

    public static Message AuthorityKeepsAndRetriesFencing(string node, string peer) =>
        Message.Of($"Node {node} cannot fence unreachable node {peer}. It keeps its resources and retries.");

    public static Message AuthorityBlockedByFencing(string node, string peer) =>
        Message.Of($"Failover is blocked: {node} cannot fence unreachable node {peer}. Repair a fence device, or run "
            + $"`ha-agent confirm-off` if {peer} is off.");

    public static Message AuthorityKeepsWithGrant(string node, string peer) =>
        Message.Of($"Node {peer} is unreachable. Node {node} keeps its resources while it holds the arbiter's grant.");

    public static Message AuthorityTakesOverAfterWatchdog(string node, string peer) =>
        Message.Of($"Node {node} holds the arbiter's grant and takes over once the watchdog of {peer} must have "
            + $"fired.");

    public static Message AuthorityTakesOverAfterLease(string node, string peer) =>
        Message.Of($"Node {node} holds the arbiter's grant and takes over once the lease of {peer} has expired. "
            + $"Split-brain is possible without a watchdog.");

    public static Message AuthorityReleasesOnExpiry(string node, string peer) =>
        Message.Of($"Node {node} reaches neither {peer} nor the arbiter and releases its resources when its authority "
            + $"expires. Its watchdog, if any, enforces this.");

    public static Message AuthorityServesUnderLease(string node, string peer) =>
        Message.Of($"Node {node} serves the virtual IPs of {peer} with the witness's vote, and waits for the grant.");

    public static Message AuthorityPassiveWithoutArbiter(string node, string peer) =>
        Message.Of($"Node {node} reaches neither {peer} nor the arbiter and stays passive.");

    /// <summary>The owner is isolated in veto mode.</summary>
    public static Message AuthorityIsolatedReleases(string node, string peer) =>
        Message.Of($"Node {node} reaches neither {peer} nor a ping node and releases its resources.");

    public static Message AuthorityUnreachedReleases(string node, string peer) =>
        Message.Of($"Node {node} releases its resources: clients reach its virtual IPs on {peer}, and not on {node}.");

    public static Message AuthorityLeavesAddresses(string node, string peer) =>
        Message.Of($"No heartbeats pass between {node} and {peer}, but {peer} still serves clients. Node {node} leaves "
            + $"its virtual IPs there.");

    /// <summary>The owner is isolated in classic mode.</summary>
    public static Message AuthorityIsolatedKeeps(string node, string peer) =>
        Message.Of($"Node {node} reaches neither {peer} nor a ping node but keeps its resources. Split-brain is "
            + $"possible.");

    /// <summary>The passive node is isolated in veto mode.</summary>
    public static Message AuthorityIsolatedWaits(string node, string peer) =>
        Message.Of($"Node {node} reaches neither {peer} nor a ping node and does not take over.");

    public static Message AuthorityKeepsUnprotected(string node, string peer) =>
        Message.Of($"Node {node} keeps its resources without fencing {peer}. Split-brain is possible if {peer} is "
            + $"still running.");

    public static Message AuthorityTakesOverUnprotected(string node, string peer) =>
        Message.Of($"Node {node} takes over without fencing {peer}. Split-brain is possible if {peer} is still "
            + $"running.");

    public static Message AuthorityPeerNotSeen() =>
        Message.Of($"the node has not seen its peer since boot (waitForAll)");

    public static Message AuthorityPeerHoldsGrant() => Message.Of($"the peer holds the arbiter's grant");

    public static Message AuthorityNoGrant() =>
        Message.Of($"the only member gets no grant from the witness or arbiter, and may not serve without its peer");

    public static Message AuthorityGrantCeded() => Message.Of($"the node has ceded the arbiter's grant to its peer");

    public static Message AuthorityAwaitsOwner(string peer) =>
        Message.Of($"contact has just returned, and {peer}, which served last, may be about to rejoin");

    public static Message AuthorityNoPingNode() => Message.Of($"the node reaches neither its peer nor a ping node");

    public static Message AuthorityUnreached() => Message.Of($"clients reach the peer, and not this node");

    public static Message AuthorityAwaitsGrant() => Message.Of($"the node waits for the arbiter's grant");

    public static Message AuthorityNoArbiter() => Message.Of($"the node reaches neither its peer nor the arbiter");

    public static Message AuthorityExpired() =>
        Message.Of($"the node's authority has expired because neither its peers nor the arbiter renewed it in time");

    public static Message AuthorityExpiredInStall() =>
        Message.Of($"the node's authority expired while the node was stalled");

    public static Message AuthorityAwaitsMembers() =>
        Message.Of($"some members have not yet acknowledged the new membership");

    public static Message AuthorityAwaitsSelfFencing(string peer, TimeSpan delay) =>
        Message.Of($"node {peer} is unreachable, and failover waits until it must have stopped ({delay:s} after its "
            + $"last contact with a member)");

    public static Message AuthorityPeerRejected(string peer, Message problem) =>
        Message.Of($"Node {peer} may not join: {problem}.");

    public static Message AuthorityLocalDelayTooShort(string peer, TimeSpan delay, Message needs) =>
        Message.Of($"the local node would take over {delay:exact} after the last heartbeat, when {peer} may still be "
            + $"running {needs}");

    public static Message AuthorityPeerDelayTooShort(string peer, TimeSpan delay, Message needs) =>
        Message.Of($"{peer} would take over {delay:exact} after the last heartbeat, when the local node may still be "
            + $"running {needs}");

    /// <summary>The end of both reasons: the owner's settings and the remedy.</summary>
    public static Message AuthorityDelayNeeded(
        TimeSpan authority, TimeSpan timeout, TimeSpan resetLatency, TimeSpan minDelay) =>
        Message.Of($"(authorityValidity {authority:exact}, watchdog {timeout:exact} + {resetLatency:exact}); use the "
            + $"same deadtime and watchdog settings on all nodes, with a takeoverDelay of at least {minDelay:exact}");
}
