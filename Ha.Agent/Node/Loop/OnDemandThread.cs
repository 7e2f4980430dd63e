using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// The thread of a feature that most clusters do not configure. The first <see cref="Wake"/> starts it, so an unused
/// feature costs no locked memory.
/// </summary>
/// <param name="turn">Does the pending work, and returns the longest time until its next call.</param>
internal sealed class OnDemandThread(string name, Func<TimeSpan> turn, Action<string> warn) : IDisposable
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(15);

    private readonly Microsoft.Win32.SafeHandles.SafeFileHandle wake = LoopCalls.NewEvent();
    private readonly Lock gate = new();
    private volatile Thread? thread;
    private volatile bool closed;
    private bool isRequested;

    public bool IsStarted => thread is not null;

    /// <summary>Sockets that also begin a turn. Only the thread itself sets them.</summary>
    public int[] Descriptors { get; set; } = [];

    /// <summary>Safe on the heartbeat loop, which must not wait for a thread to start.</summary>
    public void Wake()
    {
        lock (gate)
        {
            if (closed) return;
            LoopCalls.Signal(wake);
        }

        if (!Interlocked.Exchange(ref isRequested, true))
            ThreadPool.UnsafeQueueUserWorkItem(static self => self.Start(), this, preferLocal: false);
    }

    public void Dispose()
    {
        lock (gate)
        {
            if (closed) return;
            closed = true;
            LoopCalls.Signal(wake);
        }

        if (thread?.Join(StopTimeout) != false) wake.Dispose();
    }

    private void Start()
    {
        try
        {
            thread = BackgroundThread.Start(name, Run);
        }
        catch (Exception refused) when (Shortage.Of(refused) is not null)
        {
            Volatile.Write(ref isRequested, false);
        }
    }

    private void Run()
    {
        var guard = new DefectGuard($"The thread '{name}' failed, and retries", warn);
        while (!closed)
        {
            var pause = RetryDelay;
            var sockets = guard.Run(() => pause = turn()) ? Descriptors : [];
            PollEntry[] waits = [.. sockets.Prepend((int)wake.DangerousGetHandle())
                .Select(static descriptor => new PollEntry { Descriptor = descriptor, Events = Libc.PollIn })];
            LoopCalls.Poll(waits, pause);
            if (waits[0].Returned != 0 && !closed) LoopCalls.Clear(wake);
        }
    }
}
