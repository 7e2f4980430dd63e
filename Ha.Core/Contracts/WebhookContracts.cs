namespace Ha.Core.Contracts;

/// <summary>The settings of a webhook: the body of POST and PUT.</summary>
public sealed record WebhookSettings
{
    /// <summary>
    /// The destination: an http or https URL without user name or fragment, or an e-mail address such as
    /// <c>mailto:night@example.com</c>. Telegram takes
    /// <c>https://api.telegram.org/botTOKEN/sendMessage?chat_id=ID</c>, optionally with <c>message_thread_id</c>.
    /// Discord takes the webhook's URL, optionally with <c>thread_id</c>, and ntfy takes <c>https://ntfy.sh/TOPIC</c>.
    /// Responses show their token or topic as <c>***</c>. In a PUT, <c>***</c> keeps the stored value if the part of
    /// the URL before it is unchanged. PagerDuty takes <c>https://events.pagerduty.com/v2/enqueue</c>, or the host
    /// <c>events.eu.pagerduty.com</c> for its EU region.
    /// </summary>
    public required string Url { get; init; }

    /// <summary>
    /// A display name of at most 64 characters. If omitted, PUT keeps the stored name; an empty name removes it.
    /// </summary>
    public string? Name { get; init; }

    /// <summary>
    /// The signing key: 16 to 256 visible ASCII characters, or <c>whsec_</c> and base64 as in Standard Webhooks. If
    /// omitted, POST generates a key and returns it once, and PUT keeps the stored key. It cannot be read later.
    /// For ntfy this is the optional access token, which an empty string removes. Telegram and Discord take no secret.
    /// For PagerDuty this is the routing key, which is required.
    /// </summary>
    public string? Secret { get; init; }

    /// <summary>
    /// The message format. Default: signed. It cannot change from or to telegram, discord, ntfy or pagerduty.
    /// </summary>
    public WebhookFormat? Format { get; init; }

    /// <summary>
    /// Whether the receiver gets incidents or events. Default: events for the format signed and for a receiver with
    /// 'kinds', otherwise incidents. If omitted, PUT keeps an earlier choice. PagerDuty gets only incidents.
    /// </summary>
    public WebhookContent? Content { get; init; }

    /// <summary>If false, messages are neither sent nor queued. Default: true.</summary>
    public bool? Enabled { get; init; }

    /// <summary>The lowest severity that is sent. Default: info.</summary>
    public EventSeverity? MinimumSeverity { get; init; }

    /// <summary>The event kinds that are sent. Default, or if empty: all. Not allowed with incidents.</summary>
    public ImmutableArray<EventKind>? Kinds { get; init; }
}

/// <summary>What a receiver gets. Values may be added.</summary>
public enum WebhookContent
{
    /// <summary>One message for each event.</summary>
    Events = 0,

    /// <summary>One alert when an incident opens, one each time it gets worse, and one when it is resolved.</summary>
    Incidents = 1,
}

/// <summary>The defaults of webhook settings that depend on other settings.</summary>
public static class WebhookDefaults
{
    /// <summary>The content of a receiver for which none was chosen.</summary>
    public static WebhookContent ContentOf(WebhookFormat format, ImmutableArray<EventKind> kinds) =>
        format == WebhookFormat.Signed || !kinds.IsDefaultOrEmpty ? WebhookContent.Events : WebhookContent.Incidents;
}

/// <summary>The message format of a webhook. Values may be added.</summary>
public enum WebhookFormat
{
    /// <summary>The event or incident as JSON, signed as in Standard Webhooks.</summary>
    Signed = 0,

    /// <summary>A message for a Slack incoming webhook. Mattermost and Rocket.Chat also accept it.</summary>
    Slack = 1,

    /// <summary>A card for a Microsoft Teams workflow with a webhook trigger.</summary>
    Teams = 2,

    /// <summary>An e-mail, through the mail server of the alert settings.</summary>
    Mail = 3,

    /// <summary>A message of a Telegram bot, without mentions or users' links, shortened to 4,096 characters.</summary>
    Telegram = 4,

    /// <summary>A Discord message, without mentions or Markdown, shortened to 2,000 characters.</summary>
    Discord = 5,

    /// <summary>An ntfy notification whose priority follows the severity, shortened to 4,000 bytes.</summary>
    Ntfy = 6,

    /// <summary>An alert of PagerDuty's Events API v2. Planned work and drills are never sent.</summary>
    Pagerduty = 7,
}

/// <summary>A webhook and its delivery counts.</summary>
public sealed record Webhook
{
    /// <summary>The webhook id.</summary>
    public required string Id { get; init; }

    /// <summary>The display name; null if the webhook has none.</summary>
    public string? Name { get; init; }

    /// <summary>The destination URL. For Telegram, Discord and ntfy, the token or topic is <c>***</c>.</summary>
    public required string Url { get; init; }

    /// <summary>The message format.</summary>
    public required WebhookFormat Format { get; init; }

    /// <summary>Whether the receiver gets incidents or events.</summary>
    public WebhookContent Content { get; init; }

    /// <summary>The signing key; only in the response to the POST that generated it.</summary>
    public string? Secret { get; init; }

    /// <summary>Whether messages are sent.</summary>
    public required bool Enabled { get; init; }

    /// <summary>Why the webhook was disabled automatically; otherwise null.</summary>
    public string? DisabledReason { get; init; }

    /// <summary>The lowest severity that is sent.</summary>
    public required EventSeverity MinimumSeverity { get; init; }

    /// <summary>Only these kinds are sent; empty means all.</summary>
    public required ImmutableArray<EventKind> Kinds { get; init; }

    /// <summary>When the webhook was created, UTC.</summary>
    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>Queued, or being retried.</summary>
    public required int Pending { get; init; }

    /// <summary>The number of messages that are no longer retried. They can be redelivered manually.</summary>
    public required int DeadLetters { get; init; }
}

/// <summary>One message to one receiver.</summary>
public sealed record WebhookDelivery
{
    /// <summary>The sequence number, in sending order.</summary>
    public required long Id { get; init; }

    /// <summary>
    /// The header <c>webhook-id</c>: the event id, or the incident id and the stage. It is identical on every node and
    /// in every attempt. A message with several alerts has the id of the first, and a suffix.
    /// </summary>
    public required string MessageId { get; init; }

    /// <summary>The text of the event or the headline of the alert; null if an older release queued it.</summary>
    public string? Title { get; init; }

    /// <summary>The delivery state.</summary>
    public required DeliveryState State { get; init; }

    /// <summary>The number of attempts so far.</summary>
    public required int Attempts { get; init; }

    /// <summary>When the message was added to the outbox, UTC.</summary>
    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>When retries stop and the message becomes a dead letter, UTC.</summary>
    public required DateTimeOffset Deadline { get; init; }

    /// <summary>When the last attempt ended, UTC; null before the first.</summary>
    public DateTimeOffset? LastAttemptAt { get; init; }

    /// <summary>HTTP status or SMTP reply code of the last attempt; null if there was no response.</summary>
    public int? LastStatus { get; init; }

    /// <summary>Why the last attempt failed; null if it did not fail.</summary>
    public string? LastError { get; init; }
}

/// <summary>The delivery state of a message. Values may be added.</summary>
public enum DeliveryState
{
    /// <summary>Waits, or is tried again and again.</summary>
    Pending = 0,

    /// <summary>The receiver returned 2xx.</summary>
    Delivered = 1,

    /// <summary>No longer retried. The message can be redelivered manually.</summary>
    Dead = 2,
}

/// <summary>The result of a test message.</summary>
public sealed record WebhookTestResult
{
    /// <summary>Whether the receiver returned 2xx.</summary>
    public required bool Delivered { get; init; }

    /// <summary>Set if the response does not prove that the message arrived, as with status 202.</summary>
    public string? Note { get; init; }

    /// <summary>HTTP status or SMTP reply code; null if there was no response.</summary>
    public int? Status { get; init; }

    /// <summary>Why the test failed; null if it succeeded.</summary>
    public string? Error { get; init; }

    /// <summary>The duration of the attempt, in ms.</summary>
    public required long DurationMs { get; init; }
}

/// <summary>The delivery status of a webhook across all nodes.</summary>
public sealed record WebhookStatus
{
    /// <summary>The webhook id.</summary>
    public required string Id { get; init; }

    /// <summary>The state across all nodes.</summary>
    public required WebhookState State { get; init; }

    /// <summary>Why the last test failed; null if it did not, or if a message has been delivered since.</summary>
    public string? TestError { get; init; }

    /// <summary>The number of queued messages on the nodes that reported.</summary>
    public required int Pending { get; init; }

    /// <summary>The number of dead letters on the nodes that reported.</summary>
    public required int DeadLetters { get; init; }

    /// <summary>Every node that can hold messages, including those that did not report.</summary>
    public required ImmutableArray<WebhookNodeStatus> Nodes { get; init; }
}

/// <summary>The outbox of one node for one webhook.</summary>
public sealed record WebhookNodeStatus
{
    /// <summary>The node name.</summary>
    public required string Node { get; init; }

    /// <summary>Whether the node reported.</summary>
    public required OutboxReach Reach { get; init; }

    /// <summary>True for the coordinator, which sends unless its ha-api is down or fails to deliver.</summary>
    public required bool IsCoordinator { get; init; }

    /// <summary>True for the node that is elected to send to this receiver.</summary>
    public bool IsSender { get; init; }

    /// <summary>The number of queued messages; null if the node did not report.</summary>
    public int? Pending { get; init; }

    /// <summary>The number of dead letters; null if the node did not report.</summary>
    public int? DeadLetters { get; init; }

    /// <summary>Why the last attempt of the oldest queued message failed; null if none has failed.</summary>
    public string? Error { get; init; }
}

/// <summary>The state of a webhook across all nodes: the first value that applies. Values may be added.</summary>
public enum WebhookState
{
    /// <summary>The webhook is disabled.</summary>
    Disabled = 0,

    /// <summary>A node is retrying a message that has failed, or the last test has failed.</summary>
    Failing = 1,

    /// <summary>A node has dead letters.</summary>
    DeadLetters = 2,

    /// <summary>A node did not report, or no sender is known.</summary>
    Unknown = 3,

    /// <summary>Messages are queued, and none of them has failed.</summary>
    Pending = 4,

    /// <summary>No message or test is known to have been delivered with the current URL and secret.</summary>
    Untested = 6,

    /// <summary>All nodes reported, and none has undelivered messages.</summary>
    Ok = 5,
}

/// <summary>Whether a node reported its outbox. Values may be added.</summary>
public enum OutboxReach
{
    /// <summary>The node reported.</summary>
    Reported = 0,

    /// <summary>The node is not a member of the cluster, or the local agent is not running.</summary>
    Unreachable = 1,

    /// <summary>The node is a member, but its ha-api is stopped, cannot read its database, or is too old.</summary>
    NoResponse = 2,
}
