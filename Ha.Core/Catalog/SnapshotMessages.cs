namespace Ha.Core.Catalog;

public static class SnapshotMessages
{
    public static Message ReportsResumed(string node) => Message.Of($"Reports from node {node} are arriving again.");

    /// <summary>Follows the local node's name: its name is in use.</summary>
    public static Message SnapshotNodeRejected() =>
        Message.Of($"is rejected: another host with the same node name is already a member");

    /// <summary>Follows the local node's name: this machine may be a copy.</summary>
    public static Message SnapshotNodeLacksAddress(IReadOnlyList<string> addresses) => Message.Of(
        $"stays passive on this machine, which lacks the address at which its peers expect it ({addresses:or})");

    /// <summary>Follows the local node's name: its first probes have not finished.</summary>
    public static Message SnapshotNodeProbing() => Message.Of($"is probing its resources");

    /// <summary>Follows the local node's name: it stops its resources before it joins.</summary>
    public static Message SnapshotNodeReleasing() => Message.Of($"is releasing its resources");

    /// <summary>Follows the local node's name: the membership is not agreed yet.</summary>
    public static Message SnapshotNodeJoining() => Message.Of($"is joining");

    /// <summary>Follows the local node's name: it does not act without these peers.</summary>
    public static Message SnapshotNodeWaiting(IReadOnlyList<string> peers) =>
        Message.Of($"is waiting for {peers:and}");

    /// <summary>An unreachable peer is neither fenced nor confirmed off.</summary>
    public static Message SnapshotPeerUnconfirmed(string node, string evidence) =>
        Message.Of($"{node} is unreachable and may still be running resources: {evidence:text}");

    /// <summary>The placement reason while the local node is not a member.</summary>
    public static Message SnapshotNotJoined(string node, Message reason) => Message.Of($"{node} {reason}");

    public static Message SnapshotAwaitingReports() => Message.Of($"waiting for reports from all members");

    public static Message SnapshotAwaitingCoordinator(string coordinator) =>
        Message.Of($"waiting for a decision from {coordinator}");

    public static Message SnapshotNextRetry(string reason, string node, DateTimeOffset at) =>
        Message.Of($"{reason:text}; next retry on {node} at {at.UtcDateTime:HH:mm:ss} UTC");
}
