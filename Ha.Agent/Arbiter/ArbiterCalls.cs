using Ha.Agent.Interop;
using Ha.Agent.Loop;
using Ha.Core.Model.Safety;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Arbiter;

/// <summary>
/// Carries the engine's questions to the client that speaks to the arbiter, on a thread of its own. The client may die,
/// hang or grow: it is ended and started again, later each time, and each question is answered once, in time.
/// </summary>
internal sealed class ArbiterCalls : IDisposable
{
    /// <summary>A client that leaves so many questions unanswered hangs.</summary>
    private const int MaxMissed = 3;

    /// <summary>The reply precedes the engine's timeout, so that it can name what it waited for.</summary>
    private const double PartForClient = 0.9;

    private static readonly TimeSpan MaxQuestion = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxEnd = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Idle = TimeSpan.FromMinutes(1);

    private readonly ArbiterPlace place;
    private readonly ArbiterProgram program;
    private readonly Func<ClusterInput, bool> post;
    private readonly SafeFileHandle wake = LoopCalls.NewEvent();
    private readonly Thread thread;

    // Handed over from other threads.
    private volatile SafetySettings? wanted;
    private AskArbiter? next;
    private volatile bool closing;

    // The thread's own.
    private SafetySettings? configured;
    private ArbiterSettings? settings;
    private ArbiterProcess? client;
    private AskArbiter? asked;
    private MonotonicTime deadline = MonotonicTime.Never;
    private MonotonicTime startAt;
    private TimeSpan pause = FirstPause;
    private string problem = "the etcd client is starting";
    private (long Epoch, long Revision) seen;
    private int missed;

    /// <summary>Nothing is asked before <see cref="Configure"/>.</summary>
    /// <param name="place">Who asks.</param>
    /// <param name="program">The client.</param>
    /// <param name="post">Takes the answers, from any thread.</param>
    public ArbiterCalls(ArbiterPlace place, ArbiterProgram program, Func<ClusterInput, bool> post)
    {
        this.place = place;
        this.program = program;
        this.post = post;
        thread = new Thread(Run) { IsBackground = true, Name = "arbiter" };
        thread.Start();
    }

    /// <summary>A configuration holds. Returns at once.</summary>
    public void Configure(SafetySettings safety)
    {
        wanted = safety;
        LoopCalls.Signal(wake);
    }

    /// <summary>Takes a question and returns at once: this is the heartbeat loop's thread.</summary>
    public void Ask(AskArbiter question)
    {
        // The engine asks one after the other; one that nobody has taken yet is not waited for any more.
        Interlocked.Exchange(ref next, question);
        LoopCalls.Signal(wake);
    }

    /// <summary>A grant that is just being given back is given back; then the client ends.</summary>
    public void Dispose()
    {
        closing = true;
        LoopCalls.Signal(wake);
        // A thread that still waits has the descriptor open.
        if (thread.Join(MaxEnd)) wake.Dispose();
    }

    private void Run()
    {
        var waits = new PollEntry[2];
        var ends = MonotonicTime.Never;
        while (!closing || ((asked is not null || next is not null) && LoopClocks.Monotonic < ends))
        {
            waits[0] = new PollEntry { Descriptor = (int)wake.DangerousGetHandle(), Events = Libc.PollIn };
            waits[1] = new PollEntry { Descriptor = client?.Dialog.Descriptor ?? -1, Events = Libc.PollIn };
            LoopCalls.Poll(waits, UntilNext(ends));
            if (waits[0].Returned != 0) LoopCalls.Clear(wake);
            if (closing && ends == MonotonicTime.Never) ends = LoopClocks.Monotonic + (MaxEnd / 2);
            if (waits[1].Returned != 0) Hear();
            if (LoopClocks.Monotonic >= deadline) Miss();
            Obey();
            StartWhenDue();
            if (asked is null && Interlocked.Exchange(ref next, null) is { } question) Put(question);
        }

        client?.End();
    }

    private TimeSpan UntilNext(MonotonicTime ends)
    {
        var due = MonotonicTime.Min(MonotonicTime.Min(deadline, ends), LoopClocks.Monotonic + Idle);
        if (client is null && settings is not null) due = MonotonicTime.Min(due, startAt);
        var left = due - LoopClocks.Monotonic;
        return left > TimeSpan.Zero ? left : TimeSpan.Zero;
    }

    // Most new configurations have the same arbiter: its client goes on.
    private void Obey()
    {
        if (ReferenceEquals(wanted, configured)) return;
        configured = wanted;
        var told = place.Settings(configured!);
        if (told is null == settings is null && (told is null || IsSame(told, settings!))) return;
        settings = told;
        client?.End();
        client = null;
        seen = default;
        (startAt, pause, problem) = (default, FirstPause, "the etcd client is starting");
        Answer(Unknown(problem));
    }

    private static bool IsSame(ArbiterSettings one, ArbiterSettings other) =>
        one with { Endpoints = other.Endpoints } == other && one.Endpoints.SequenceEqual(other.Endpoints);

    private void StartWhenDue()
    {
        if (settings is null || client is not null || closing || LoopClocks.Monotonic < startAt) return;
        client = ArbiterProcess.Start(
            program, settings with { SeenEpoch = seen.Epoch, SeenRevision = seen.Revision }, out var refused);
        missed = 0;
        if (client is null) Restart(refused);
    }

    private void Put(AskArbiter question)
    {
        asked = question;
        if (client is null)
        {
            Answer(Unknown(settings is null ? "no arbiter is configured" : problem));
            return;
        }

        var limit = question.Timeout < MaxQuestion ? question.Timeout : MaxQuestion;
        deadline = LoopClocks.Monotonic + limit;
        var verb = question.Want ? ArbiterVerb.Take : ArbiterVerb.GiveBack;
        // A client that has not read the last ones is about to be missed.
        client.Dialog.Send(new(question.Number, verb, (long)(limit.TotalMilliseconds * PartForClient)),
            ArbiterJson.Default.ArbiterQuestion);
    }

    private void Hear()
    {
        if (client!.Dialog.Receive(ArbiterJson.Default.ArbiterReply) is not { } reply)
        {
            Restart("");
            return;
        }

        missed = 0;
        pause = FirstPause;
        if (asked is null || reply.Number != asked.Number) return;
        if ((reply.Epoch, reply.Revision).CompareTo(seen) > 0) seen = (reply.Epoch, reply.Revision);
        Answer(new ArbiterAnswered
        {
            Number = reply.Number, Grant = reply.Grant, Epoch = reply.Epoch, Revision = reply.Revision,
            Holder = reply.Holder, Problem = reply.Problem,
            Lease = reply.Grant == ArbiterGrant.Mine ? TimeSpan.FromMilliseconds(settings!.LeaseMs) : TimeSpan.Zero,
        });
    }

    private void Miss()
    {
        missed++;
        Answer(Unknown("the etcd client is not responding"));
        if (missed >= MaxMissed) Restart("it stopped responding and was killed");
    }

    // What is wrong with it may stay wrong: it must not take the machine's time.
    private void Restart(string why)
    {
        var said = client?.End() ?? "";
        client = null;
        problem = "the etcd client is not running: " + (said.Length > 0 ? said : why.Length > 0 ? why : "it exited");
        startAt = LoopClocks.Monotonic + pause;
        pause = pause + pause < MaxPause ? pause + pause : MaxPause;
        Answer(Unknown(problem));
    }

    private ArbiterAnswered Unknown(string why) =>
        new() { Number = asked?.Number ?? 0, Grant = ArbiterGrant.Unknown, Problem = why };

    private void Answer(ArbiterAnswered answer)
    {
        if (asked is null) return;
        asked = null;
        deadline = MonotonicTime.Never;
        post(answer);
    }
}
