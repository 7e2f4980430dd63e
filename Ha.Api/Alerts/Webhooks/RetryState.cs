using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>This node's failed attempts to deliver incident alerts to one receiver. Immutable.</summary>
internal sealed record RetryState
{
    public static readonly RetryState None = new();

    // An alert is urgent, so the wait grows less than that of an event.
    private static readonly TimeSpan MaxBackoff = TimeSpan.FromSeconds(30);

    // Nothing announces the end of a network outage, and an attempt that gets no response burdens no receiver.
    private static readonly TimeSpan MaxBackoffWithoutResponse = TimeSpan.FromSeconds(5);

    /// <summary>The number of failed attempts since the receiver last accepted a message from any node.</summary>
    public int Failures { get; private init; }

    /// <summary>The wait between the last attempt and the next one.</summary>
    public TimeSpan Wait { get; private init; }

    /// <summary>How often each message has been rejected in a row, by id.</summary>
    public ImmutableDictionary<string, int> Rejections { get; private init; } = ImmutableDictionary<string, int>.Empty;

    public bool IsFailing => Failures >= AttemptResult.FailingAfter;

    public bool IsDeadLetter(string messageId) =>
        Rejections.GetValueOrDefault(messageId) >= AttemptResult.MaxRejections;

    /// <summary>The receiver works again. Messages that it has rejected remain dead letters.</summary>
    public RetryState Recovered() => None with { Rejections = Rejections };

    public RetryState WithoutWait() => this with { Wait = TimeSpan.Zero };

    /// <summary>Forgets the rejections of all other messages.</summary>
    public RetryState Keeping(IEnumerable<string> messageIds) =>
        this with { Rejections = Rejections.RemoveRange(Rejections.Keys.Except(messageIds)) };

    public RetryState After(string messageId, AttemptResult result, WebhookOptions options)
    {
        if (result.IsSuccess) return Recovered();
        var longest = TimeSpan.FromSeconds(options.LongestRetrySeconds);
        var limit = result.Response is null ? MaxBackoffWithoutResponse : MaxBackoff;
        var backoff = Math.Min(options.FirstRetryMs * Math.Pow(2, Failures),
            Math.Min(longest.TotalMilliseconds, limit.TotalMilliseconds));
        return new()
        {
            Failures = Failures + 1,
            // The jitter keeps nodes that are all failing from retrying at the same moment.
            Wait = result.RetryAfter(longest)
                ?? TimeSpan.FromMilliseconds(backoff * (1 - (Random.Shared.NextDouble() / 4))),
            Rejections = result.IsRejection
                ? Rejections.SetItem(messageId, Rejections.GetValueOrDefault(messageId) + 1)
                : Rejections.Remove(messageId),
        };
    }
}
