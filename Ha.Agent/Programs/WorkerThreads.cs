using System.Diagnostics;
using Ha.Agent.Interop;

namespace Ha.Agent.Programs;

/// <summary>
/// Threads of ordinary priority for work that waits for programs and networks: all there soon after the start, asleep
/// in between. Nothing depends on a thread that this machine may not have to give later; one that is refused is asked
/// for again with the next piece of work. They end together. (A semaphore of the framework lets a thread spin before
/// each sleep; with hundreds of short programs a second that cost more than starting them.)
/// </summary>
internal sealed class WorkerThreads : IDisposable
{
    private static readonly TimeSpan MaxEnd = TimeSpan.FromSeconds(3);

    private readonly string name;
    private readonly int most;
    private readonly Action work;
    private readonly object gate = new();
    private readonly List<Thread> threads = [];
    private int made;
    private int offered;
    private bool closed;

    /// <summary>The first thread is there when this returns; each makes the next one.</summary>
    /// <param name="name">What they are called, with a number.</param>
    /// <param name="most">How many there are.</param>
    /// <param name="work">Does one piece of work, on one of the threads; must not throw.</param>
    public WorkerThreads(string name, int most, Action work)
    {
        this.name = name;
        this.most = most;
        this.work = work;
        AddThread(++made);
    }

    /// <summary>One more piece of work is there. Returns at once; nothing happens after the end.</summary>
    public void Offer()
    {
        lock (gate)
        {
            if (closed) return;
            offered++;
            Monitor.Pulse(gate);
        }
    }

    /// <summary>Waits until the threads have ended, each after its piece of work, but not for ever.</summary>
    public void Dispose()
    {
        lock (gate)
        {
            if (closed) return;
            closed = true;
            Monitor.PulseAll(gate);
        }

        // A program that hangs in the kernel holds its thread; it must not hold the agent's end as well.
        var begin = Stopwatch.GetTimestamp();
        List<Thread> begun;
        lock (gate) begun = [.. threads];
        foreach (var thread in begun)
        {
            var left = MaxEnd - Stopwatch.GetElapsedTime(begin);
            thread.Join(left > TimeSpan.Zero ? left : TimeSpan.Zero);
        }
    }

    // Whoever makes a thread waits until it runs. That is not the heartbeat loop, which offers: on a busy machine it
    // would wait for a thread of ordinary priority to get its turn.
    private void Grow()
    {
        int number;
        lock (gate)
        {
            if (closed || made == most) return;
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
        var thread = new Thread(Run) { IsBackground = true, Name = $"{name} {number}" };
        thread.Start();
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
