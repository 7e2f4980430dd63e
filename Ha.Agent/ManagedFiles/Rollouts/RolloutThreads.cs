using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Loop;
using Ha.Core.Primitives;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// The two threads of managed files. One steps the protocol; the other validates and installs, so that a slow service
/// does not keep the node from responding. Both sleep while there is no work.
/// </summary>
internal sealed class RolloutThreads : IDisposable
{
    private static readonly TimeSpan MaxSleep = TimeSpan.FromHours(1), DefectPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan StopLimit = TimeSpan.FromSeconds(2);

    // Unlike a lock or an event of the framework, an eventfd can never block the heartbeat thread.
    private readonly SafeFileHandle _wake = LoopCalls.NewEvent();

    // Each set and each query has a fixed number of unfinished tasks, which bounds this queue.
    private readonly BlockingCollection<Task> _tasks = [];
    private readonly Lock _lock = new();
    private Thread[] _threads = [];
    private volatile bool _isClosed;

    /// <param name="step">Steps the protocol, and returns when the next step is due.</param>
    public void Start(Func<MonotonicTime> step, DefectGuard guard)
    {
        _threads =
        [
            new(() => RunSteps(step, guard)) { IsBackground = true, Name = "rollouts" },
            new(RunTasks) { IsBackground = true, Name = "rollout tasks" },
        ];
        foreach (var thread in _threads) thread.Start();
    }

    /// <summary>Triggers a step. Thread-safe.</summary>
    public void Wake()
    {
        if (!_isClosed) LoopCalls.Signal(_wake);
    }

    /// <summary>Queues an unstarted task.</summary>
    public void Schedule(Task task)
    {
        lock (_lock)
        {
            if (!_isClosed) _tasks.Add(task);
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            if (_isClosed) return;
            _isClosed = true;
            _tasks.CompleteAdding();
        }

        LoopCalls.Signal(_wake);
        // An installation that takes longer is undone at the next start.
        if (!_threads.All(static thread => !thread.IsAlive || thread.Join(StopLimit))) return;
        _tasks.Dispose();
        _wake.Dispose();
    }

    private void RunSteps(Func<MonotonicTime> step, DefectGuard guard)
    {
        Span<PollEntry> wait = [new() { Descriptor = (int)_wake.DangerousGetHandle(), Events = Libc.PollIn }];
        while (!_isClosed)
        {
            var next = LoopClocks.Monotonic + DefectPause;
            guard.Run(() => next = step());
            var now = LoopClocks.Monotonic;
            LoopCalls.Poll(wait, MonotonicTime.Min(next, now + MaxSleep) - now);
            LoopCalls.Clear(_wake);
        }
    }

    private void RunTasks()
    {
        foreach (var task in _tasks.GetConsumingEnumerable())
        {
            if (_isClosed) return;
            task.RunSynchronously(TaskScheduler.Default);
            Wake();
        }
    }
}
