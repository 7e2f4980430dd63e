using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>This node's failed attempts to deliver to one receiver. Immutable.</summary>
internal sealed record FailureCounts
{
    public static readonly FailureCounts None = new();

    /// <summary>The number of failed attempts since the receiver last accepted a message from any node.</summary>
    public int Failures { get; private init; }

    /// <summary>How often each message has been rejected in a row, by id.</summary>
    public ImmutableDictionary<string, int> Rejections { get; private init; } = ImmutableDictionary<string, int>.Empty;

    public bool IsFailing => Failures >= AttemptResult.FailingAfter;

    public bool IsDeadLetter(string messageId) =>
        Rejections.GetValueOrDefault(messageId) >= AttemptResult.MaxRejections;

    public DeliveryState StateOf(string messageId, AttemptResult last) => last.IsSuccess ? DeliveryState.Delivered
        : last.IsGone || IsDeadLetter(messageId) ? DeliveryState.Dead : DeliveryState.Pending;

    /// <summary>The receiver works again. Messages that it has rejected remain dead letters.</summary>
    public FailureCounts Recovered() => None with { Rejections = Rejections };

    /// <summary>Forgets the rejections of all other messages.</summary>
    public FailureCounts Keeping(IEnumerable<string> messageIds) =>
        this with { Rejections = Rejections.RemoveRange(Rejections.Keys.Except(messageIds)) };

    public FailureCounts After(string messageId, AttemptResult result) => result.IsSuccess ? Recovered() : new()
    {
        Failures = Failures + 1,
        Rejections = result.IsRejection
            ? Rejections.SetItem(messageId, Rejections.GetValueOrDefault(messageId) + 1)
            : Rejections.Remove(messageId),
    };
}
