namespace Ha.Core.Catalog;

/// <summary>
/// Messages about the replication of the cluster configuration. Differences and validation errors come last, because
/// the API masks a quoted value up to the end of the text.
/// </summary>
public static class ReplicationMessages
{
    public static Message ReplicationApplied(
        string node, string version, string previousVersion, string actor, string? reason) =>
        Message.Of($"Node {node} applied version {version} of the cluster configuration (previously "
            + $"{previousVersion}), created by {actor}{(string.IsNullOrEmpty(reason) ? "" : $" (reason: {reason})")}.");

    public static TransitionCause ReplicationAppliedCause(string version) => new(
        CauseKind.ConfigurationChanged, "", Message.Of($"version {version} of the cluster configuration was applied"));

    public static TransitionCause ReplicationBorrowedCause(string peer) => new(CauseKind.ConfigurationChanged, "",
        Message.Of($"the nodes' configurations differ, and that of {peer} applies"));

    public static TransitionCause ReplicationRestoredCause(string node) =>
        new(CauseKind.ConfigurationChanged, "", Message.Of($"node {node} uses its own configuration again"));

    public static Message ReplicationStalled(string peer, string version, Message repeated) =>
        Message.Of($"Node {peer} has version {version} of the cluster configuration but is not sending it. "
            + $"Retrying the request.{repeated}");

    public static Message ReplicationRejected(
        string node, string version, string peer, string activeVersion, string error) =>
        Message.Of($"Node {node} cannot apply version {version} of the cluster configuration from {peer}. It keeps "
            + $"version {activeVersion} and takes over no resources until this is fixed. Cause: {error:text}.");

    public static Message ReplicationIncompatible(string node) =>
        Message.Of($"the HaAppliance release on {node} interprets the configuration differently; upgrade {node}");

    public static Message ReplicationAgreed() => Message.Of($"All nodes have the same cluster configuration again.");

    /// <summary>A node uses a peer's version during a conflict, and has no stored version to compare it with.</summary>
    public static Message ReplicationBorrowed(string node, string peer, string version) =>
        Message.Of($"Node {node} is temporarily using version {version} of the cluster configuration from {peer}.");

    /// <summary>A node uses a peer's version during a conflict.</summary>
    public static Message ReplicationVersionsDiffer(
        string node, string peer, string version, string ownVersion, IReadOnlyList<Message> differences) =>
        Message.Of($"Node {node} is temporarily using version {version} of the cluster configuration from {peer}, "
            + $"and retains its own version {ownVersion}. Differences: {string.Join("; ", differences)}.");

    /// <summary>The configurations that two nodes derive from their Heartbeat files differ.</summary>
    public static Message ReplicationFilesDiffer(string node, string peer, IReadOnlyList<Message> differences) =>
        Message.Of($"Nodes {node} and {peer} differ in ha.cf or haresources, so all nodes use the settings of {peer}. "
            + $"Make the files identical, then run 'ha-agent reload' on the node that you changed. "
            + $"Differences: {string.Join("; ", differences)}.");

    /// <summary>One difference. The API finds the values to mask by "POINTER is ".</summary>
    public static Message ReplicationValueDiffers(
        string setting, string node, string? value, string peer, string? peerValue) =>
        Message.Of($"{setting} is {value ?? "missing":text} on {node} and {peerValue ?? "missing":text} on {peer}");

    public static Message ReplicationMoreDifferences(int count) => Message.Of($"and {count} more");

    public static Message ReplicationDirectivesDiffer(string differences) =>
        Message.Of($"File ha.cf differs between nodes: {differences:text}. Each node uses its own settings. Make the "
            + $"files identical, then run 'ha-agent reload' on the nodes that you changed.");

    public static Message ReplicationDirectivesAgree() => Message.Of($"File ha.cf matches on all nodes again.");
}
