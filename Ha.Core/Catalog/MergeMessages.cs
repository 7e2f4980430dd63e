namespace Ha.Core.Catalog;

/// <summary>Configurations and files that nodes have changed while they were out of contact.</summary>
public static class MergeMessages
{
    public static Message MergeReason(
        string version, string node, string objects, string otherVersion, string otherNode, string otherObjects) =>
        Message.Of($"Merge version {version} of {node} ({objects}) and version {otherVersion} of {otherNode} "
            + $"({otherObjects})");

    public static Message MergeConflict(string objects, string node, string inUse) =>
        Message.Of($"{node} and {inUse} both changed {objects} while they were out of contact; the configuration of "
            + $"{inUse:text} is in use");

    public static Message MergeConflictRemedy(string node, string inUse) =>
        Message.Of($"run `ha-agent config resolve {inUse}` or `ha-agent config resolve {node}` on {node:text} to "
            + $"keep that node's version; both keep all other changes");

    public static Message MergeInvalid(string node, string inUse, string objects) =>
        Message.Of($"the changes of {objects} on {node} and {inUse} are invalid together; the configuration of "
            + $"{inUse:text} is in use");

    public static Message MergeInvalidRemedy(string node, string inUse) =>
        Message.Of($"run `ha-agent config resolve {inUse}` or `ha-agent config resolve {node}` on {node:text} to "
            + $"keep that node's whole configuration, and repeat the other changes");

    public static Message MergeFileConflict(string set, string paths, long version) =>
        Message.Of($"nodes that were out of contact changed file set {set}, and the changes of {paths} in version "
            + $"{version} are not in use");
}
