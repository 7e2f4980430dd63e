namespace Ha.Core.Catalog;

/// <summary>Messages about operators' requests, and about requested states that reach their end time.</summary>
public static class IntentMessages
{
    /// <summary>A command was accepted. The obstacle is the safety check that <c>--force</c> overrides.</summary>
    public static Message IntentRequested(string actor, string title, string? reason, string? obstacle) =>
        Message.Of($"User {actor} requested: {title:text}{Reason(reason)}."
            + $"{(obstacle is null ? "" : $" The command was forced although {obstacle}.")}");

    public static TransitionCause IntentRequestedCause(CommandKind kind, string actor, string title, string subject) =>
        new(kind == CommandKind.Online ? CauseKind.NodeOnline : CauseKind.Command, subject,
            Message.Of($"user {actor} requested to {title:text}"));

    /// <summary>A command was rejected. Some earlier rejections may have been only counted.</summary>
    public static Message IntentRejected(string actor, string title, string? reason, string detail, int? suppressed) =>
        Message.Of($"Command of user {actor} rejected: {title:text}{Reason(reason)}. Cause: {detail:text}."
            + $"{Suppressed(suppressed)}");

    /// <summary>A command was rejected that is too malformed to have a title.</summary>
    public static Message IntentMalformed(
        string actor, CommandKind command, string? reason, string detail, int? suppressed) =>
        Message.Of($"Invalid {command} command of user {actor} rejected{Reason(reason)}. Cause: {detail:text}."
            + $"{Suppressed(suppressed)}");

    public static Message IntentMaintenanceExpired() =>
        Message.Of($"Maintenance mode ended as scheduled. Monitoring and failover have resumed.");

    public static TransitionCause IntentMaintenanceExpiredCause() =>
        new(CauseKind.IntentExpired, "", Message.Of($"maintenance mode ended as scheduled"));

    public static Message IntentStandbyExpired(string node) =>
        Message.Of($"Standby of node {node} ended as scheduled. The node can run resources again.");

    public static TransitionCause IntentStandbyExpiredCause(string node) =>
        new(CauseKind.IntentExpired, node, Message.Of($"the standby of node {node} ended as scheduled"));

    public static Message IntentServerOverrideExpired(
        string resource, string backend, string server, string actor, HaproxyServerAdmin? state, int? weight) =>
        Message.Of($"Override of server {backend}/{server} in {resource} expired ({Override(state, weight)}, set by "
            + $"{actor}). The configured value applies again.");

    private static string Reason(string? reason) => string.IsNullOrEmpty(reason) ? "" : $" (reason: {reason})";

    private static string Suppressed(int? count) => count switch
    {
        null or 0 => "",
        1 => " 1 earlier rejection was not logged.",
        _ => $" {count} earlier rejections were not logged.",
    };

    private static string Override(HaproxyServerAdmin? state, int? weight) => (state, weight) switch
    {
        ({ } admin, null) => $"state {CommandText.Word(admin)}",
        ({ } admin, _) => $"state {CommandText.Word(admin)} and weight {weight}",
        _ => $"weight {weight}",
    };
}
