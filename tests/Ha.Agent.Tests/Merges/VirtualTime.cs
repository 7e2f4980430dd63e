using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Merges;

/// <summary>A clock that runs timers and the continuations of tasks on one thread, in a repeatable order.</summary>
internal sealed class VirtualTime : TimeProvider
{
    private const int MaxEvents = 2_000_000;

    private readonly PriorityQueue<Action, (long, long)> events = new();
    private long order;

    public MonotonicTime Now { get; private set; } = new(1_000_000);

    public ClusterTime Cluster => new(Now, 1_700_000_000_000 + (Now.Microseconds / 1000));

    public override long TimestampFrequency => 1_000_000;

    public override long GetTimestamp() => Now.Microseconds;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new Timer();
        At(Now + dueTime, () =>
        {
            if (!timer.IsDisposed) callback(state);
        });
        return timer;
    }

    public void At(MonotonicTime time, Action action) =>
        events.Enqueue(action, (MonotonicTime.Max(time, Now).Microseconds, ++order));

    public void Run(TimeSpan duration)
    {
        var (end, outer) = (Now + duration, SynchronizationContext.Current);
        SynchronizationContext.SetSynchronizationContext(new Context(this));
        try
        {
            while (events.TryPeek(out _, out var next) && next.Item1 <= end.Microseconds)
            {
                Assert.True(order < MaxEvents, "the nodes never come to rest");
                Now = new(next.Item1);
                events.Dequeue()();
            }

            Now = end;
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(outer);
        }
    }

    private sealed class Context(VirtualTime time) : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state) => time.At(time.Now, () => d(state));
    }

    private sealed class Timer : ITimer
    {
        public bool IsDisposed { get; private set; }

        public bool Change(TimeSpan dueTime, TimeSpan period) => throw new NotSupportedException();

        public void Dispose() => IsDisposed = true;

        public ValueTask DisposeAsync()
        {
            Dispose();
            return default;
        }
    }
}
