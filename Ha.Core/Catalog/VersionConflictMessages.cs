namespace Ha.Core.Catalog;

public static class VersionConflictMessages
{
    private const string Remedy = "Until they are merged, all nodes use the configuration of the node that "
        + "runs the services, otherwise the newer one. "
        + "If that takes more than 30 s, compare them and apply the correct one with ha-agent config set.";

    public static Message VersionConflictInContent(
        string node, string peer, string version, IReadOnlyList<Message> others) =>
        Message.Of($"Nodes {node} and {peer} both have version {version} of the cluster configuration, but with "
            + $"different content{string.Concat(others):text}. {Remedy:text}");

    public static Message VersionConflictInHistory(
        string node, string version, string peer, string peerVersion, IReadOnlyList<Message> others) =>
        Message.Of($"The cluster configuration was changed independently on {node} (version {version}) and {peer} "
            + $"(version {peerVersion}){string.Concat(others):text}. {Remedy:text}");

    public static Message VersionConflictOtherNode(string node, string version) =>
        Message.Of($"; version {version} on {node} conflicts with both");
}
