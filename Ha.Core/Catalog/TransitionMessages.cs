using static Ha.Core.Catalog.Clauses;

namespace Ha.Core.Catalog;

public static class TransitionMessages
{
    public static Message TransitionStarted(MoveKind move, IReadOnlyList<Message> changes, Message causeMessage)
    {
        var plan = move == MoveKind.None ? Capitalize(Join("; ", changes)) : $"{move}: {Join("; ", changes)}";
        return causeMessage.IsNone ? Message.Of($"{plan:text}.")
            : Message.Of($"{plan:text}. Cause: {causeMessage}{PeriodAfter(causeMessage)}");
    }

    public static Message TransitionCompleted(TimeSpan duration, int actions) =>
        Message.Of($"Transition completed in {duration} ({actions} {(actions == 1 ? "action" : "actions")}).");

    public static Message TransitionAborted(Message reason) => reason.IsNone
        ? Message.Of($"Transition aborted; recalculating the plan.")
        : Message.Of($"Transition aborted; recalculating the plan. Cause: {reason}{PeriodAfter(reason)}");

    public static Message TransitionMembershipChanged() => Message.Of($"the cluster membership changed");

    public static Message TransitionPlanOutdated() => Message.Of($"the plan no longer matches the cluster state");

    public static Message TransitionStarts(IReadOnlyList<string> resources, IReadOnlyList<string> nodes) =>
        Message.Of($"starting {resources:and} on {nodes:and}");

    public static Message TransitionRestarts(IReadOnlyList<string> resources, IReadOnlyList<string> nodes) =>
        Message.Of($"restarting {resources:and} on {nodes:and}");

    public static Message TransitionMoves(
        IReadOnlyList<string> resources, IReadOnlyList<string> from, IReadOnlyList<string> nodes) =>
        Message.Of($"moving {resources:and} from {from:and} to {nodes:and}");

    public static Message TransitionStops(IReadOnlyList<string> resources, IReadOnlyList<string> from) =>
        Message.Of($"stopping {resources:and} on {from:and}");

    public static Message TransitionKeeps(
        IReadOnlyList<string> resources, IReadOnlyList<string> from, IReadOnlyList<string> nodes) =>
        Message.Of($"keeping {resources:and} on {nodes:and} and stopping {(resources.Count == 1 ? "it" : "them")} "
            + $"on {from:and}");

    public static Message TransitionAnnounces(IReadOnlyList<string> resources, IReadOnlyList<string> nodes) =>
        Message.Of($"announcing {resources:and} on {nodes:and}");

    public static Message TransitionChangeWithReason(Message change, string reason) =>
        Message.Of($"{change} ({reason:text})");

    /// <summary>Part of a plan whose cause already explains why the other node is excluded.</summary>
    public static Message TransitionChangeToOnlyNode(Message change) => Message.Of($"{change}, the only eligible node");

    /// <summary>A plan that changes no group, such as one of probes.</summary>
    public static Message TransitionRunsActions(int count, IReadOnlyList<string> titles) =>
        Message.Of($"running {count} {(count == 1 ? "action" : "actions")}: {string.Join(", ", titles)}"
            + $"{(count > titles.Count ? $" and {count - titles.Count} more" : "")}");

    /// <summary>A transition has completed, and nothing else has happened.</summary>
    public static TransitionCause TransitionFollowUpCause() =>
        new(CauseKind.Replanned, "", Message.Of($"follow-up to the previous transition"));

    /// <summary>An action has ended without a result, for example because the configuration changed.</summary>
    public static TransitionCause TransitionActionSkippedCause(string action) =>
        new(CauseKind.Replanned, "", Message.Of($"the action \"{action}\" was not executed"));

    public static TransitionCause TransitionResourceRecoveredCause(string resource, string node) =>
        new(CauseKind.ResourceRecovered, resource, Message.Of($"resource {resource} has recovered on {node}"));

    public static TransitionCause TransitionRetryDueCause(string group, string node) =>
        new(CauseKind.RetryDue, group, Message.Of($"the next retry of {group} is due on {node}"));
}
