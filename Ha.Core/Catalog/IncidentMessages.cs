namespace Ha.Core.Catalog;

public static class IncidentMessages
{
    public static Message OutageNodeUnreachable(string node) => Message.Of($"node {node} became unreachable");

    public static Message OutageNodeRestarted(string node) => Message.Of($"node {node} restarted");

    public static Message OutageClusterDown() => Message.Of($"no node of the cluster was serving");

    public static Message OutageOnPurpose(string service) => Message.Of($"{service} was stopped for planned work");

    /// <summary>A group has stopped without a transition. The reason is that of its placement.</summary>
    public static Message OutageGroupStopped(string service, string reason) =>
        Message.Of($"{service} was stopped{(reason.Length > 0 ? $": {reason}" : "")}");

    /// <summary>An outage that no other problem of health explains.</summary>
    public static Message HealthOutage(string service, string cause) =>
        Message.Of($"{service} is unavailable{(cause.Length > 0 ? $": {cause}" : "")}");

    /// <summary>The affected services. The list is shortened if there are many.</summary>
    public static Message EffectServices(IReadOnlyList<string> services, int count) => count == 1
        ? Message.Of($"{services}")
        : Message.Of($"the service on {services}"
            + $"{(count > services.Count ? $" and {count - services.Count} more" : "")}");

    public static Message EffectUnavailable(string service, DateTimeOffset since, bool isUpperBound) =>
        Message.Of($"{service} has been unavailable since {since.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC"
            + $"{(isUpperBound ? " or later" : ""):text}");

    /// <summary>The outages have ended. The node is null unless another node has taken over.</summary>
    public static Message EffectInterrupted(string service, TimeSpan outage, string? node, bool isUpperBound) =>
        Message.Of($"{service} was unavailable for {(isUpperBound ? "up to " : ""):text}{ElapsedText.Of(outage)}"
            + $"{(node is null ? "" : $" and moved to {node}")}");

    /// <summary>A critical problem without a measured outage, such as an address with two owners.</summary>
    public static Message EffectPossible(bool isActive) =>
        Message.Of($"clients {(isActive ? "may get" : "may have got")} errors");

    /// <summary>The incident has only warnings, but no probe from another node rules out an effect on clients.
    /// </summary>
    public static Message EffectUnverified(bool isActive) =>
        Message.Of($"no outage {(isActive ? "has been" : "was")} detected");

    /// <summary>The incident has only warnings, and probes have succeeded throughout.</summary>
    public static Message EffectNone(bool isActive) =>
        Message.Of($"clients {(isActive ? "are" : "were")} not affected");

    public static Message IncidentCritical(string incident, string title, string effect) =>
        Message.Of($"Incident {incident} is critical: {effect:text}. Cause: {title:text}.");

    /// <summary>An incident is no longer critical. It stays open while it has warnings.</summary>
    public static Message IncidentRecovered(string incident, string effect, int others) =>
        Message.Of($"Incident {incident} is no longer critical: {effect:text}."
            + $"{(others == 0 ? "" : $" Critical incidents that remain: {others}.")}");

    public static Message OutageOwnerUnreachable(string node) => Message.Of($"clients could not reach {node}");

    public static Message IncidentDrainInterrupted(string node) =>
        Message.Of($"A firewall reload on {node} may have reset draining connections");

    public static Message IncidentClientsReset(int connections, string node) =>
        Message.Of($"{connections} client {(connections == 1 ? "connection" : "connections")} on {node} "
            + $"{(connections == 1 ? "was" : "were")} reset");

    public static Message EffectReset() => Message.Of($"connections were reset, and their clients had to reconnect");
}
