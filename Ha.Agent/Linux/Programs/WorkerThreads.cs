using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Programs;

/// <summary>
/// A pool of normal-priority threads for blocking work. They are created early because the host may run out of threads
/// later; a failed creation is retried with the next work item. The framework's semaphore is avoided because it spins
/// before sleeping, which at hundreds of programs a second costs more than starting them.
/// </summary>
internal sealed class WorkerThreads : IDisposable
{
    private static readonly TimeSpan MaxEnd = TimeSpan.FromSeconds(3);

    private readonly string name;
    private readonly int max;
    private readonly Action work;
    private readonly object gate = new();
    private readonly List<Thread> threads = [];
    private int made;
    private int offered;
    private bool closed;

    /// <summary>Starts the first thread; each thread starts the next.</summary>
    /// <param name="work">Processes one work item; must not throw.</param>
    public WorkerThreads(string name, int max, Action work)
    {
        this.name = name;
        this.max = max;
        this.work = work;
        AddThread(++made);
    }

    /// <summary>Signals one work item without blocking. Does nothing after disposal.</summary>
    public void Offer()
    {
        lock (gate)
        {
            if (closed) return;
            offered++;
            Monitor.Pulse(gate);
        }
    }

    /// <summary>Waits a bounded time for the threads to finish their current work.</summary>
    public void Dispose()
    {
        lock (gate)
        {
            if (closed) return;
            closed = true;
            Monitor.PulseAll(gate);
        }

        // A program stuck in the kernel blocks its thread, but must not block the agent's shutdown.
        var begin = Stopwatch.GetTimestamp();
        List<Thread> begun;
        lock (gate) begun = [.. threads];
        foreach (var thread in begun)
        {
            var left = MaxEnd - Stopwatch.GetElapsedTime(begin);
            thread.Join(left > TimeSpan.Zero ? left : TimeSpan.Zero);
        }
    }

    // Starting a thread blocks until it runs, so the heartbeat loop must not do it: on a busy machine it would wait for
    // a normal-priority thread to be scheduled.
    private void Grow()
    {
        int number;
        lock (gate)
        {
            if (closed || made == max) return;
            number = ++made;
        }

        try
        {
            AddThread(number);
        }
        catch (Exception refused) when (Shortage.Of(refused) is not null)
        {
            lock (gate) made--;
        }
    }

    private void AddThread(int number)
    {
        var thread = BackgroundThread.Start($"{name} {number}", Run);
        lock (gate) threads.Add(thread);
    }

    private void Run()
    {
        do Grow();
        while (TakeAndWork());
    }

    private bool TakeAndWork()
    {
        lock (gate)
        {
            while (offered == 0 && !closed) Monitor.Wait(gate);
            if (closed) return false;
            offered--;
        }

        work();
        return true;
    }
}
