using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Controller;

/// <summary>Suspends early takeover when the silent node keeps returning, so that the addresses do not flap.</summary>
internal sealed class FalseAlarms(EngineStep step, NodeTable nodes, EventLog events)
{
    private const int MaxCount = 3;

    private static readonly TimeSpan Window = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Suspension = TimeSpan.FromMinutes(30);

    private readonly Queue<MonotonicTime> recent = new(MaxCount);

    public bool IsSuspended => NextDeadline != MonotonicTime.Never;

    /// <summary>The end of the suspension.</summary>
    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    /// <param name="isOwn">Whether this node took over. Both nodes count, but only that one reports.</param>
    public void Count(bool isOwn)
    {
        while (recent.TryPeek(out var oldest) && step.At - oldest > Window) recent.Dequeue();
        recent.Enqueue(step.At);
        if (recent.Count < MaxCount) return;
        recent.Clear();
        NextDeadline = step.At + Suspension;
        step.RequestReport();
        if (!isOwn) return;
        events.Warn(EventKind.EarlyTakeoverSuspended, nodes.LocalName,
            EarlyTakeoverMessages.EarlyTakeoverSuspended(MaxCount, Window, Suspension));
    }

    public void AdvanceTime()
    {
        if (step.At < NextDeadline) return;
        NextDeadline = MonotonicTime.Never;
        step.RequestReport();
    }
}
