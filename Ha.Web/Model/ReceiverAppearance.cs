namespace Ha.Web.Model;

public static class ReceiverAppearance
{
    public static readonly Appearance Loading =
        new(Tone.Unknown, Shape.Diamond, "Checking", "The delivery status is loading.");

    /// <summary>The state of a receiver. Without a status it is never shown as healthy.</summary>
    public static Appearance Of(Webhook webhook, WebhookStatus? status) =>
        (status?.State ?? LocalState(webhook)) switch
        {
            WebhookState.Disabled when webhook.DisabledReason is { } why => new(Tone.Bad, Shape.Cross, "Disabled", why),
            WebhookState.Disabled => new(Tone.Neutral, Shape.Ring, "Disabled", "No alerts are sent."),
            WebhookState.Failing when status?.TestError is not null =>
                new(Tone.Bad, Shape.Square, "Failing", "The last test failed."),
            WebhookState.Failing =>
                new(Tone.Bad, Shape.Square, "Failing", "Messages are queued until the receiver accepts them."),
            WebhookState.DeadLetters =>
                new(Tone.Warning, Shape.Triangle, "Failures", "Some messages could not be delivered."),
            WebhookState.Pending => new(Tone.Busy, Shape.Half, "Sending", "Messages are being delivered."),
            WebhookState.Untested =>
                new(Tone.Neutral, Shape.Ring, "Untested", "No delivery to this address is known. Send a test."),
            WebhookState.Ok => new(Tone.Good, Shape.Check, "OK", "No node has undelivered messages."),
            _ => new(Tone.Unknown, Shape.Diamond, "Unknown", "Not every node reported its deliveries."),
        };

    /// <summary>One line for each node that fails to deliver or did not report.</summary>
    public static IEnumerable<(string Node, string Text)> Problems(WebhookStatus? status) =>
        from node in status is { State: not WebhookState.Disabled } ? status.Nodes : []
        let text = ProblemOf(node)
        where text is not null
        select (node.Node, text);

    private static WebhookState LocalState(Webhook webhook) => !webhook.Enabled ? WebhookState.Disabled
        : webhook.DeadLetters > 0 ? WebhookState.DeadLetters : WebhookState.Unknown;

    private static string? ProblemOf(WebhookNodeStatus node) => node switch
    {
        { Reach: OutboxReach.Unreachable } => $"{node.Node} is unreachable. Its messages are not counted.",
        { Reach: OutboxReach.NoResponse, IsSender: true } =>
            $"The sending node {node.Node} did not report, so alerts may not be sent. Start its ha-api.",
        { Reach: OutboxReach.NoResponse } =>
            $"{node.Node} did not report. Its messages are not counted. Start its ha-api.",
        { Error: { } error } => $"Delivery from {node.Node} is failing. {error}",
        _ => null,
    };
}
