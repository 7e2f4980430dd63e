using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Node.Hooks;

/// <summary>
/// Queues events from the heartbeat loop for the hooks, without blocking. On overflow it drops and counts the newest,
/// to preserve the order.
/// </summary>
internal sealed class HookQueue : IDisposable
{
    /// <summary>The limit of queued and running events.</summary>
    public const int Capacity = 4096;

    private readonly ConcurrentQueue<ClusterEvent> arrived = new();
    private readonly SafeFileHandle wake = LoopCalls.NewEvent();
    private int open;
    private int left;

    /// <summary>The number of queued and running events.</summary>
    public int Open => Volatile.Read(ref open);

    /// <summary>Hands an event over; never waits.</summary>
    public void Offer(ClusterEvent happened)
    {
        if (Interlocked.Increment(ref open) > Capacity)
        {
            Interlocked.Decrement(ref open);
            Interlocked.Increment(ref left);
            return;
        }

        arrived.Enqueue(happened);
        LoopCalls.Signal(wake);
    }

    /// <summary>Waits until something arrives or the time is over.</summary>
    public void Wait(TimeSpan longest)
    {
        Span<PollEntry> entries = [new() { Descriptor = (int)wake.DangerousGetHandle(), Events = Libc.PollIn }];
        LoopCalls.Poll(entries, longest);
        if (entries[0].Returned != 0) LoopCalls.Clear(wake);
    }

    public bool TryTake(out ClusterEvent happened) => arrived.TryDequeue(out happened!);

    public void Done() => Interlocked.Decrement(ref open);

    /// <summary>Returns and resets the number of dropped events.</summary>
    public int TakeDroppedCount() => Interlocked.Exchange(ref left, 0);

    public void Wake() => LoopCalls.Signal(wake);

    public void Dispose() => wake.Dispose();
}
