using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Core.Contracts;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// Holds the latest snapshot, and notifies subscribers of snapshots and events. The loop only stores a reference and
/// signals an eventfd; a normal-priority thread wakes the subscribers.
/// </summary>
internal sealed class Publication : IDisposable
{
    /// <summary>How long a response waits for the loop, as documented for control clients.</summary>
    public static readonly TimeSpan DefaultFreshLimit = TimeSpan.FromSeconds(1);

    private readonly TimeSpan freshLimit;
    private readonly SafeFileHandle wake = LoopCalls.NewEvent();
    private readonly Lock gate = new();
    private readonly List<ChangeSignal> subscribers = [];
    private readonly Thread thread;
    private volatile PublishedSnapshot? current;
    private volatile bool ended;
    private volatile PublishedState? latestState;
    private int freshWanted;
    private int stateWanted;

    public bool HasSubscribers
    {
        get
        {
            lock (gate) return subscribers.Count > 0;
        }
    }

    /// <summary>Starts the thread that wakes subscribers.</summary>
    public Publication(TimeSpan? freshLimit = null)
    {
        this.freshLimit = freshLimit ?? DefaultFreshLimit;
        thread = BackgroundThread.Start("ha-publish", WakeSubscribers);
    }

    /// <summary>Called by the control socket when it wants the loop to take a new snapshot; wakes the loop.</summary>
    public Action WakeLoop { get; set; } = static () => { };

    /// <summary>Adds other components' data to a snapshot. Called by the loop.</summary>
    public Func<ClusterSnapshot, ClusterSnapshot> Complete { get; set; } = static snapshot => snapshot;

    /// <summary>Receives every snapshot, on the loop thread. Must not block.</summary>
    public Action<ClusterSnapshot> Published { get; set; } = static _ => { };

    /// <summary>The latest snapshot; null before the first step of the engine.</summary>
    public PublishedSnapshot? Current => current;

    /// <summary>Loop only: replaces the snapshot.</summary>
    /// <param name="state">The decision state at the same moment; null unless requested.</param>
    public void Publish(ClusterSnapshot snapshot, ClusterState? state = null)
    {
        snapshot = Complete(snapshot);
        current = new PublishedSnapshot(snapshot, (current?.Number ?? 0) + 1);
        if (state is not null) latestState = new PublishedState(snapshot, state);
        Published(snapshot);
        Announce();
    }

    /// <summary>Signals a new snapshot or journal event.</summary>
    public void Announce() => LoopCalls.Signal(wake);

    /// <summary>Has the loop take a new snapshot; does not wait for it.</summary>
    public void Renew()
    {
        Interlocked.Exchange(ref freshWanted, 1);
        WakeLoop();
    }

    /// <summary>Loop only: consumes a pending request for a fresh snapshot.</summary>
    public bool TakeFreshWanted() =>
        Volatile.Read(ref freshWanted) != 0 && Interlocked.Exchange(ref freshWanted, 0) != 0;

    /// <summary>Loop only: consumes a pending request for the decision state.</summary>
    public bool TakeStateWanted() =>
        Volatile.Read(ref stateWanted) != 0 && Interlocked.Exchange(ref stateWanted, 0) != 0;

    /// <summary>The decision state, taken after this call; null if the loop does not respond in time.</summary>
    public async Task<PublishedState?> StateAsync(CancellationToken cancellation)
    {
        var before = latestState;
        using var signal = Subscribe();
        Interlocked.Exchange(ref stateWanted, 1);
        WakeLoop();
        var deadline = LoopClocks.Monotonic + freshLimit;
        while (ReferenceEquals(latestState, before))
        {
            var left = deadline - LoopClocks.Monotonic;
            if (left <= TimeSpan.Zero) return null;
            await signal.WaitAsync(left, cancellation);
        }

        return latestState;
    }

    /// <summary>
    /// A snapshot taken after this call, so that its ages are true; the latest one when the loop does not answer in
    /// time (its <see cref="ClusterSnapshot.TakenAt"/> then shows its age). Null before the engine's first step.
    /// </summary>
    public async Task<PublishedSnapshot?> FreshAsync(CancellationToken cancellation)
    {
        var before = current?.Number ?? 0;
        using var signal = Subscribe();
        Renew();
        var deadline = LoopClocks.Monotonic + freshLimit;
        while ((current?.Number ?? 0) == before)
        {
            var left = deadline - LoopClocks.Monotonic;
            if (left <= TimeSpan.Zero) break;
            await signal.WaitAsync(left, cancellation);
        }

        return current;
    }

    /// <summary>A signal that is set with each announcement; ends with its disposal.</summary>
    public ChangeSignal Subscribe()
    {
        var signal = new ChangeSignal(this);
        lock (gate) subscribers.Add(signal);
        return signal;
    }

    public void Dispose()
    {
        ended = true;
        Announce();
        thread.Join();
        wake.Dispose();
    }

    internal void Remove(ChangeSignal signal)
    {
        lock (gate) subscribers.Remove(signal);
    }

    private void WakeSubscribers()
    {
        Span<PollEntry> wait = [new() { Descriptor = (int)wake.DangerousGetHandle(), Events = Libc.PollIn }];
        while (!ended)
        {
            LoopCalls.Poll(wait, TimeSpan.FromMinutes(1));
            LoopCalls.Clear(wake);
            lock (gate)
                foreach (var subscriber in subscribers) subscriber.Set();
        }
    }
}

/// <summary>A numbered snapshot, serialized once for all subscribers.</summary>
internal sealed class PublishedSnapshot(ClusterSnapshot snapshot, long number)
{
    private byte[]? pushLine;

    public ClusterSnapshot Snapshot { get; } = snapshot;

    /// <summary>Grows by one with each publication.</summary>
    public long Number { get; } = number;

    /// <summary>The line that is pushed. Two subscribers may both make it at first; the result is the same.</summary>
    public byte[] PushLine => pushLine ??= ControlLine.Of(new SnapshotPush(Snapshot));
}

/// <summary>The decision state and the snapshot of the same moment.</summary>
internal sealed record PublishedState(ClusterSnapshot Snapshot, ClusterState State);

/// <summary>Stays set until its owner has waited for it.</summary>
internal sealed class ChangeSignal(Publication publication) : IDisposable
{
    private readonly SemaphoreSlim semaphore = new(0, 1);

    public Task<bool> WaitAsync(TimeSpan limit, CancellationToken cancellation) =>
        semaphore.WaitAsync(limit, cancellation);

    /// <summary>For one thread only.</summary>
    public void Set()
    {
        if (semaphore.CurrentCount == 0) semaphore.Release();
    }

    public void Dispose()
    {
        publication.Remove(this);
        semaphore.Dispose();
    }
}
