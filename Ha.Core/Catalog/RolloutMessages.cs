namespace Ha.Core.Catalog;

/// <summary>Messages about managed files. They never quote a validator, whose output may contain secrets.</summary>
public static class RolloutMessages
{
    public static Message RolloutCommitted(string set, long version, string actor, IReadOnlyList<string> nodes) =>
        Message.Of($"Version {version} of file set {set}, changed by {actor}, is live on {nodes:and}.");

    public static Message RolloutRejected(string set, string node, string location) =>
        Message.Of($"A change of file set {set} was rejected by {node} ({location}). No file was changed.");

    public static Message RolloutRolledBack(string set, string node, string location) =>
        Message.Of($"A change of file set {set} failed on {node} ({location}) and was rolled back.");

    public static Message FilesCaughtUp(string set, string node, long version) =>
        Message.Of($"Node {node} has caught up with version {version} of file set {set}.");

    /// <summary>A node that caught up had to replace files that differed on its disk.</summary>
    public static Message FilesReplaced(string set, string node, string path, int others, string directory) =>
        Message.Of($"To catch up with file set {set}, {node} replaced its differing copy of {path}{More(others)}. "
            + $"The previous content is in {directory}.");

    /// <summary>Completes "s1 is waiting for ...".</summary>
    public static Message FilesAwaited() => Message.Of($"the current version of the managed files");

    public static Message FileDriftProblem(string node, string path, int others) =>
        Message.Of($"managed file {path}{More(others)} changed on the disk of {node}");

    public static Message FileDriftRemedy(string set, string node) =>
        Message.Of($"keep the edit with `ha-agent files adopt --set {set} --from {node}`, or discard it with "
            + $"`ha-agent files overwrite --set {set:text}`");

    /// <summary>Without a path, <c>overwrite</c> would also end a conflict.</summary>
    public static Message FileDriftRemedyForPath(string path, string node) =>
        Message.Of($"keep the edit with `ha-agent files adopt {path} --from {node}`, or discard it with "
            + $"`ha-agent files overwrite {path:text}`");

    public static Message FileDriftRemedyForGenerated(string path) =>
        Message.Of($"the cluster generates this file; discard the edit with `ha-agent files overwrite {path}`");

    public static Message FilesOutdatedProblem(string set, string node) =>
        Message.Of($"{node} cannot install the current version of file set {set}");

    public static Message FilesNotGeneratedProblem(string set) =>
        Message.Of($"the configured services could not be applied to {set}");

    public static Message FilesFailureRemedy() => Message.Of($"fix the cause that `ha-agent files list` shows");

    public static Message FileConflictProblem(string set, long version) =>
        Message.Of($"file set {set} was changed on nodes that were out of contact, and the changes in version "
            + $"{version} are not in use");

    public static Message FileConflictRemedy(string set, long version) =>
        Message.Of($"use them with `ha-agent files rollback {version} --set {set}`, or keep the current files with "
            + $"`ha-agent files overwrite --set {set:text}`");

    private static string More(int others) => others == 0 ? "" : $" and {others} more";

    public static Message FilesRepaired(string node, Message paths, string directory) =>
        Message.Of($"{node} restored the missing or damaged files {paths}; what was left of them is in {directory}");
}
