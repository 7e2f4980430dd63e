using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Metrics;

/// <summary>Accepts each event once, and rejects history that would look like a burst of new events.</summary>
/// <param name="started">When counting began.</param>
internal sealed class NewEventFilter(DateTimeOffset started)
{
    public const int MaxRemembered = 2048;
    public static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(15);

    private readonly HashSet<string> ids = new(StringComparer.Ordinal);
    private readonly Queue<(string Id, DateTimeOffset At)> order = new();

    // Up to this time, an unknown id does not prove that an event is new.
    private DateTimeOffset horizon = started;

    /// <summary>Whether to count the event.</summary>
    /// <param name="isDelayed">
    /// It was replayed or fetched from a peer. Only then is its time checked, because the nodes' clocks can differ.
    /// </param>
    public bool Accept(ClusterEvent happened, bool isDelayed, DateTimeOffset now)
    {
        if (isDelayed && (happened.At <= horizon || now - happened.At > MaxDelay)) return false;
        if (!ids.Add(happened.Id)) return false;
        order.Enqueue((happened.Id, happened.At));
        if (order.Count <= MaxRemembered) return true;
        var oldest = order.Dequeue();
        ids.Remove(oldest.Id);
        if (oldest.At > horizon) horizon = oldest.At;
        return true;
    }
}
