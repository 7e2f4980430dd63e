using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>The signed payload of an event or a test.</summary>
internal sealed record WebhookMessage
{
    /// <summary><c>ha.event</c> or <c>ha.test</c>.</summary>
    public required string Type { get; init; }

    /// <summary>When it happened, UTC.</summary>
    public required DateTimeOffset Timestamp { get; init; }

    /// <summary>The event; null in a test.</summary>
    public ClusterEvent? Data { get; init; }
}

/// <summary>The signed payload of an incident alert.</summary>
/// <param name="Type"><c>ha.incident.opened</c>, <c>ha.incident.escalated</c> or <c>ha.incident.resolved</c>.</param>
/// <param name="Timestamp">When the incident started, escalated or ended, UTC.</param>
/// <param name="Cluster">The cluster name.</param>
/// <param name="Url">The incident's page in the dashboard.</param>
/// <param name="Data">The incident.</param>
internal sealed record IncidentMessage(
    string Type, DateTimeOffset Timestamp, string Cluster, string Url, Incident Data);

/// <summary>A message that is ready to be sent to one receiver.</summary>
/// <param name="Title">What the list of deliveries shows.</param>
/// <param name="Body">The content in the receiver's format.</param>
internal sealed record OutgoingMessage(string Id, string? Title, string Body);
