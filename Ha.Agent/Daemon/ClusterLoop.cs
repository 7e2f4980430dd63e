using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Loop;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Jitter;
using Ha.Core.Primitives;

namespace Ha.Agent.Daemon;

/// <summary>
/// The heartbeat loop: one thread that owns the engine, waits for packets, posted inputs and the engine's next
/// deadline, and carries out what each step asks for, in order. In steady state nothing is allocated.
/// </summary>
/// <remarks>All arguments belong to the thread that calls <see cref="Run"/>.</remarks>
internal sealed class ClusterLoop(LoopEngine engine, LoopClocks clocks, LoopMedia media, InputQueue inputs,
    IEffectSink sink, Publication publication, Lateness lateness, StallWatch stall)
{
    /// <summary>How many packets of one medium are taken before time and posted inputs get their turn.</summary>
    private const int PacketsPerRound = 64;

    /// <summary>
    /// How many packets of one medium are taken after a stall: more than a socket buffer holds of heartbeats.
    /// </summary>
    private const int PacketsAfterStall = 512;

    private const int InputsPerRound = 256;
    private const int FollowUpsPerStep = 64;
    private const int ResultsPerStep = 64;
    private const int StallsInARow = 8;
    private const int MaxPostponed = 4;

    /// <summary>Keeps a deadline in the past from causing a busy loop.</summary>
    private static readonly TimeSpan MinSleep = TimeSpan.FromMilliseconds(1);

    private readonly SnapshotScheduler snapshots = new(engine, clocks, publication);
    private readonly CollectionScheduler garbage = new();
    private readonly PollEntry[] waits = new PollEntry[media.Count + 1];
    private readonly EffectList effects = new();
    private readonly Queue<OperationCompleted> followUps = new(16);
    private readonly List<OperationCompleted> results = new(ResultsPerStep);
    private readonly List<RunOperation> operations = new(16);
    private MonotonicTime lastAdvance;
    private int postponed;
    private Halt? halt;
    private int thread = Environment.CurrentManagedThreadId;

    /// <summary>Pauses of this loop. May be read on any thread.</summary>
    public DelayRecord Pauses => stall.Pauses;

    public Halt Run()
    {
        thread = Environment.CurrentManagedThreadId;
        while (halt is null)
        {
            Sleep();
            Wake();
        }

        snapshots.TakeFinal();
        return halt;
    }

    /// <summary>
    /// On the loop thread, the engine gets the result in the same iteration, after the pending effects. From other
    /// threads it is posted.
    /// </summary>
    public void Completed(OperationCompleted result)
    {
        if (Environment.CurrentManagedThreadId == thread) followUps.Enqueue(result);
        else inputs.TryPost(result);
    }

    /// <summary>Everything between two waits.</summary>
    internal void Wake()
    {
        var gap = stall.Suspended(clocks.SuspendedMicroseconds());
        if (gap == TimeSpan.Zero) gap = Drain(PacketsPerRound, onlyReady: true);
        else stall.Running(clocks.Now());
        if (gap > TimeSpan.Zero) Recover(gap);
        TakePosted();
        Advance();
        TakeMediaChanges();
        // With hundreds of resources each of these takes milliseconds: the next heartbeat goes before them.
        if (HasTime() && lastAdvance != default) snapshots.Take();
        if (HasTime()) CollectGarbage();
        lateness.Ran(clocks.Now().Monotonic);
    }

    private void CollectGarbage()
    {
        if (!garbage.IsDue(clocks.Now().Monotonic, engine.NextDeadline(), engine.SnapshotVersion())) return;
        if (stall.AnnouncesPauses) Step(Ready(), StallExpected.Instance);
        garbage.Collect();
    }

    // The postponement is bounded: snapshot readers wait, and an overdue collection stops all threads.
    private bool HasTime()
    {
        if (clocks.Now().Monotonic < engine.NextDeadline() || ++postponed > MaxPostponed) postponed = 0;
        return postponed == 0;
    }

    /// <summary>Waits for a packet, a posted input, or what is due next.</summary>
    internal void Sleep()
    {
        var now = Ready().Monotonic;
        var planned = MonotonicTime.Max(engine.NextDeadline(), lastAdvance + MinSleep);
        planned = MonotonicTime.Min(planned, MonotonicTime.Min(media.NextDue, now + stall.MaxSleep));
        planned = MonotonicTime.Min(planned, snapshots.NextDue);
        if (followUps.Count > 0 || halt is not null) planned = now;
        stall.SleepUntil(MonotonicTime.Max(planned, now));
        media.WaitFor(waits);
        waits[^1] = new PollEntry { Descriptor = inputs.Descriptor, Events = Libc.PollIn };
        LoopCalls.Poll(waits, planned - now);
    }

    /// <summary>Passes queued packets to the engine. Returns early, with its length, if it detects a stall.</summary>
    private TimeSpan Drain(int packetsPerMedium, bool onlyReady)
    {
        for (var medium = 0; medium < media.Count; medium++)
        {
            if (onlyReady && waits[medium].Returned == 0) continue;
            for (var packets = 0; packets < packetsPerMedium; packets++)
            {
                var now = clocks.Now();
                var gap = stall.Running(now);
                if (gap > TimeSpan.Zero) return gap;
                if (!media.TryReceive(medium, now.Monotonic, out var packet)) break;
                if (packet is not null) Step(now, packet);
            }
        }

        return stall.Running(clocks.Now());
    }

    /// <summary>
    /// After a stall, the engine must learn of it and see every queued packet before it evaluates the silence of peers
    /// (invariant S12).
    /// </summary>
    private void Recover(TimeSpan gap)
    {
        for (var round = 0; gap > TimeSpan.Zero && round < StallsInARow; round++)
        {
            Step(clocks.Now(), new LoopStalled(gap));
            gap = Drain(PacketsAfterStall, onlyReady: false);
        }

        Step(clocks.Now(), StallDrained.Instance);
    }

    /// <summary>Handles any preceding stall, and returns the time for the next step.</summary>
    private ClusterTime Ready()
    {
        var now = clocks.Now();
        var gap = stall.Running(now);
        if (gap == TimeSpan.Zero) return now;
        Recover(gap);
        return clocks.Now();
    }

    private void TakePosted()
    {
        if (waits[^1].Returned != 0) inputs.Awake();
        for (var taken = 0; taken < InputsPerRound; taken++)
        {
            if (!inputs.TryTake(out var input))
            {
                TakeResults();
                return;
            }

            // Results that have come together call for one decision, not for one each.
            if (input is OperationCompleted result)
            {
                results.Add(result);
                if (results.Count < ResultsPerStep) continue;
                TakeResults();
            }
            else
            {
                TakeResults();
                Step(Ready(), input);
            }

            // Hundreds of inputs may come at once, each with a decision to make: no heartbeat waits for all of them.
            if (clocks.Now().Monotonic >= engine.NextDeadline()) break;
        }

        TakeResults();
        // The remaining inputs follow after packets and timers.
        inputs.Wake();
    }

    private void TakeResults()
    {
        if (results.Count == 0) return;
        ClusterInput ended = results.Count == 1 ? results[0] : new OperationsCompleted([.. results]);
        results.Clear();
        Step(Ready(), ended);
    }

    private void Advance()
    {
        var now = Ready();
        var due = MonotonicTime.Max(engine.NextDeadline(), lastAdvance + MinSleep);
        if (now.Monotonic < due) return;
        if (lastAdvance != default) lateness.Record(due, now.Monotonic);
        lastAdvance = now.Monotonic;
        Step(now, TimeAdvanced.Instance);
    }

    private void TakeMediaChanges()
    {
        var now = clocks.Now().Monotonic;
        media.Advance(now);
        media.SolicitSilentPeers(now);
        while (media.TryTakeChange(out var change)) Step(clocks.Now(), change);
    }

    private void Step(ClusterTime now, ClusterInput input)
    {
        StepOnce(now, input);
        // Synchronous results are fed back at once, so a virtual IP is up in the iteration that decided it.
        for (var i = 0; i < FollowUpsPerStep && followUps.TryDequeue(out var next); i++)
        {
            if (followUps.Count == 0)
            {
                StepOnce(clocks.Now(), next);
                continue;
            }

            var together = new OperationsCompleted([next, .. followUps]);
            followUps.Clear();
            StepOnce(clocks.Now(), together);
        }
    }

    private void StepOnce(ClusterTime now, ClusterInput input)
    {
        if (halt is not null) return;
        effects.Clear();
        engine.Step(now, input, effects);
        foreach (var effect in effects.Items)
        {
            if (effect is RunOperation operation)
            {
                operations.Add(operation);
                continue;
            }

            RunOperations();
            if (effect is SendDatagram datagram) media.Send(datagram, now.Monotonic);
            else if (effect is Halt last) halt = last;
            else sink.Execute(effect);
        }

        RunOperations();
    }

    // Batches consecutive operations, so that several addresses take one system call.
    private void RunOperations()
    {
        if (operations.Count == 0) return;
        sink.Run(operations);
        operations.Clear();
    }
}
