using static Ha.Core.Catalog.Clauses;

namespace Ha.Core.Catalog;

public static class GroupStateMessages
{
    public static Message GroupActive(string group, IReadOnlyList<string> nodes) =>
        Message.Of($"Group {group} is active on {nodes:and}.");

    public static Message GroupActiveAfterRetry(string group, IReadOnlyList<string> nodes) =>
        Message.Of($"Group {group} is active on {nodes:and}. The retry succeeded.");

    public static Message GroupStopped(string group) => Message.Of($"Group {group} is stopped.");

    public static Message GroupPartlyActive(string group, string node, IReadOnlyList<string> resources) =>
        Message.Of($"Group {group} is only partly active on {node}: {resources:and} "
            + $"{(resources.Count == 1 ? "is" : "are")} not running.");

    public static Message GroupUnplaced(string group, Message reason, IReadOnlyList<string>? unreachable) =>
        unreachable is null or []
            ? Message.Of($"Group {group} cannot run. Cause: {reason}{PeriodAfter(reason)}")
            : Message.Of($"Group {group} cannot run on the reachable nodes, but may be running on {unreachable:and}. "
                + $"Cause: {reason}{PeriodAfter(reason)}");

    public static Message GroupBlockedByFailure(string group, Message reason) =>
        Message.Of($"Group {group} is blocked: {reason}{PeriodAfter(reason)}");

    public static Message GroupRetrying(string group, string node, Message reason) =>
        Message.Of($"Group {group} has no healthy node left and is retried until it starts, next on {node}. "
            + $"Cause: {reason}{PeriodAfter(reason)}");

    public static Message GroupInstanceRetrying(string group, string node) =>
        Message.Of($"Group {group} has failed on {node} and is retried there until it starts.");

    public static Message GroupCheckOverruled(string group, string node, string check) =>
        Message.Of($"Group {group} runs on {node} although health check {check} fails there: no healthier node is "
            + $"available.");
}
