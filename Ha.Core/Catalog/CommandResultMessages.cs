using static Ha.Core.Catalog.Clauses;

namespace Ha.Core.Catalog;

public static class CommandResultMessages
{
    public static Message CommandSucceeded(string title) => Message.Of($"Command succeeded: {title:text}.");

    public static Message CommandFailed(string title, Message failure) =>
        Message.Of($"Command failed: {title:text}. Cause: {failure}{PeriodAfter(failure)}");

    public static Message CommandResultDone(string title) => Message.Of($"{title:text}: done");

    /// <summary>A result that exists only as text, such as a rejection.</summary>
    public static Message CommandResultText(string detail) => Message.Of($"{detail:text}");

    public static Message CommandResultCoordinatorChanged() =>
        Message.Of($"the cluster's members changed before it accepted the command. Repeat the command");

    public static Message CommandResultPartlyApplied(string version, IReadOnlyList<Message> rejections) =>
        Message.Of($"configuration version {version} is active, but not on all nodes: {Join("; ", rejections)}");

    public static Message CommandResultNotStarted(string version, string group, Message cause) => Message.Of(
        $"configuration version {version} is active, but {group} does not start: {cause}; correct that, or return to "
        + $"the previous version with 'ha-agent config rollback'");

    /// <summary>One node cannot run a new configuration. The reason is from its report.</summary>
    public static Message CommandResultRejectedByNode(string node, string reason) =>
        Message.Of($"{node} cannot run it: {reason:text}");

    public static Message CommandResultStillRunning(string group, string node, string reason) =>
        Message.Of($"{group} is still running on {node}: {reason:text}");

    public static Message CommandResultBroughtOnline(string node) =>
        Message.Of($"{node} was brought online before its connections had drained");

    public static Message CommandResultNotRunning(string group, string node, string reason) =>
        Message.Of($"{group} is not running on {node}: {reason:text}");

    public static Message CommandResultStillFailed(string group, string reason) =>
        Message.Of($"{group} still cannot run: {reason:text}");

    /// <summary>The target of a switchover has failed to run a resource. The detail is from its report.</summary>
    public static Message CommandResultTargetFailed(string node, string resource, string detail) =>
        Message.Of($"{node} cannot run {resource}: {detail.TrimEnd('.')}");

    public static Message CommandResultRolledBack(Message targetFailure, string group, IReadOnlyList<string> nodes) =>
        Message.Of($"{targetFailure}. The command was rolled back, and {group} is running on {nodes:and}. Fix the "
            + $"cause, run 'ha-agent cleanup' and repeat the command");

    public static Message CommandResultRolledBackButDown(Message targetFailure, string group) =>
        Message.Of($"{targetFailure}. The command was rolled back, but {group} is down. Run 'ha-agent status' for "
            + $"the cause");

    /// <summary>A switchover has stopped a group. The node is named if the command has put it in standby.</summary>
    public static Message CommandResultGroupDown(string group, string reason, string? node) => node is null
        ? Message.Of($"{group} is down: {reason:text}. Run 'ha-agent status' for the cause")
        : Message.Of($"{group} is down: {reason:text}. Run 'ha-agent online {node}' to restore it");

    public static Message CommandResultNothingToMove() => Message.Of($"no group had to be moved");

    public static Message CommandResultHandedOver(string peer) =>
        Message.Of($"the handover with Heartbeat node {peer} is complete");
}
