namespace Ha.Core.Catalog;

/// <summary>Configurations and files that nodes have changed while they were out of contact.</summary>
public static class MergeMessages
{
    public static Message MergeReason(string version, string node, Message objects, string otherVersion,
        string otherNode, Message otherObjects) =>
        Message.Of($"Merge version {version} of {node} ({objects}) and version {otherVersion} of {otherNode} "
            + $"({otherObjects})");

    public static Message MergeReasonWithConflicts(Message merge, Message objects) =>
        Message.Of($"{merge}; in conflict: {objects}");

    public static Message MergeNoChange() => Message.Of($"no further change");

    public static Message MergeNames(string names) => Message.Of($"{names}");

    public static Message MergeMoreNames(string names, int others) => Message.Of($"{names} and {others} more");

    public static Message MergeConflict(Message objects, string node, string inUse) =>
        Message.Of($"{node} and {inUse} made conflicting changes to {objects} while they were out of contact; the "
            + $"version of {inUse:text} is in use");

    public static Message MergeConflictRemedy(string node, string inUse) =>
        Message.Of($"compare the versions with `ha-agent config conflicts`, then keep one with "
            + $"`ha-agent config resolve {inUse}` or `ha-agent config resolve {node}`");

    public static Message MergeObjectLocked(string name) =>
        Message.Of($"{name} cannot be changed, because nodes that were out of contact have conflicting versions of it");

    public static Message MergeNothingToResolve(string node) =>
        Message.Of($"no open conflict has such a version of {node}; `ha-agent config conflicts` lists the versions");

    public static Message MergeResolved(string subject, string node) =>
        Message.Of($"Resolve {subject} in favour of {node}");

    public static Message MergeInProgress() =>
        Message.Of($"the nodes have different versions of the cluster configuration, so nothing was changed; retry "
            + $"when they have merged them, or follow the remedy that `ha-agent status` shows");

    public static Message MergeChangedMeanwhile() =>
        Message.Of($"the cluster configuration has changed on another node; review the differences and reapply your "
            + $"change");

    public static Message MergeFileConflict(string set, Message paths, long version) =>
        Message.Of($"nodes that were out of contact changed file set {set}, and the changes of {paths} in version "
            + $"{version} are not in use");

    public static Message MergeCertificatesPending(string set, Message paths) =>
        Message.Of($"the merge of file set {set} has failed, so the other side's certificates {paths} are not in use");

    public static Message MergeMakesWorse(string set, string evidence) =>
        Message.Of($"The merge of file set {set} was rejected, and the files in use stay: {evidence:text}.");

    public static Message MergeDiscardsCertificate(string set, string evidence) =>
        Message.Of($"The merge of file set {set} discards a certificate of the other side: {evidence:text}. To use it "
            + $"anyway, add it again with --force.");

    public static Message MergeReasonWithEvidence(Message merge, string evidence) =>
        Message.Of($"{merge}; together, {evidence:text}");
}
