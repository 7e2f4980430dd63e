using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>
/// Passes the engine's requests to the arbiter client on a dedicated thread. A client that dies, hangs or grows is
/// restarted with backoff, and each request gets exactly one reply in time.
/// </summary>
internal sealed class ArbiterCalls : IDisposable
{
    /// <summary>After this many unanswered requests, the client is considered hung.</summary>
    private const int MaxMissed = 3;

    /// <summary>The reply precedes the engine's timeout, so that it can name what it waited for.</summary>
    private const double PartForClient = 0.9;

    private static readonly TimeSpan MaxRequestTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxEnd = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Idle = TimeSpan.FromMinutes(1);

    private readonly ArbiterIdentity place;
    private readonly ArbiterProgram program;
    private readonly Func<ClusterInput, bool> post;
    private readonly SafeFileHandle wake = LoopCalls.NewEvent();
    private readonly Thread thread;

    // Handed over from other threads.
    private volatile SafetySettings? wanted;
    private QueryArbiter? next;
    private volatile bool closing;

    // Used only by the worker thread.
    private SafetySettings? configured;
    private ArbiterSettings? settings;
    private ArbiterProcess? client;
    private QueryArbiter? request;
    private MonotonicTime deadline = MonotonicTime.Never;
    private MonotonicTime startAt;
    private TimeSpan pause = FirstPause;
    private string problem = "the arbiter client is starting";
    private (long Epoch, long Revision) seen;
    private int missed;

    /// <summary>Sends no request before <see cref="Configure"/>.</summary>
    /// <param name="post">Receives the replies, on any thread.</param>
    public ArbiterCalls(ArbiterIdentity place, ArbiterProgram program, Func<ClusterInput, bool> post)
    {
        this.place = place;
        this.program = program;
        this.post = post;
        thread = BackgroundThread.Start("arbiter", Run);
    }

    /// <summary>Applies a configuration without blocking.</summary>
    public void Configure(SafetySettings safety)
    {
        wanted = safety;
        LoopCalls.Signal(wake);
    }

    /// <summary>Does not block, because the heartbeat loop calls it.</summary>
    public void Submit(QueryArbiter query)
    {
        // The engine has one request at a time, so it no longer waits for one that is still queued.
        Interlocked.Exchange(ref next, query);
        LoopCalls.Signal(wake);
    }

    /// <summary>Completes a pending release of the grant, then stops the client.</summary>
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
        while (!closing || ((request is not null || next is not null) && LoopClocks.Monotonic < ends))
        {
            waits[0] = new PollEntry { Descriptor = (int)wake.DangerousGetHandle(), Events = Libc.PollIn };
            waits[1] = new PollEntry { Descriptor = client?.Dialog.Descriptor ?? -1, Events = Libc.PollIn };
            LoopCalls.Poll(waits, UntilNext(ends));
            if (waits[0].Returned != 0) LoopCalls.Clear(wake);
            if (closing && ends == MonotonicTime.Never) ends = LoopClocks.Monotonic + (MaxEnd / 2);
            if (waits[1].Returned != 0) ReceiveReply();
            if (LoopClocks.Monotonic >= deadline) Miss();
            ApplySettings();
            StartWhenDue();
            if (request is null && Interlocked.Exchange(ref next, null) is { } query) Put(query);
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

    // Most configuration changes keep the arbiter, so its client keeps running.
    private void ApplySettings()
    {
        if (ReferenceEquals(wanted, configured)) return;
        configured = wanted;
        var reported = place.Settings(configured!);
        if (reported is null == settings is null && (reported is null || IsSame(reported, settings!))) return;
        settings = reported;
        client?.End();
        client = null;
        seen = default;
        (startAt, pause, problem) = (default, FirstPause, "the arbiter client is starting");
        Respond(Unknown(problem));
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

    private void Put(QueryArbiter query)
    {
        request = query;
        if (client is null)
        {
            Respond(Unknown(settings is null ? "no arbiter is configured" : problem));
            return;
        }

        var limit = query.Timeout < MaxRequestTime ? query.Timeout : MaxRequestTime;
        deadline = LoopClocks.Monotonic + limit;
        // A client that is still starting would otherwise find a long queue of outdated requests.
        if (missed >= MaxMissed) return;
        var verb = query.Want ? ArbiterVerb.Take : ArbiterVerb.GiveBack;
        // A failed send is handled as a missed reply.
        client.Dialog.Send(new(query.Number, verb, (long)(limit.TotalMilliseconds * PartForClient), query.Uplink),
            ArbiterJson.Default.ArbiterRequest);
    }

    private void ReceiveReply()
    {
        if (client!.Dialog.Receive(ArbiterJson.Default.ArbiterReply) is not { } reply)
        {
            Restart("");
            return;
        }

        missed = 0;
        pause = FirstPause;
        if (request is null || reply.Number != request.Number) return;
        if ((reply.Epoch, reply.Revision).CompareTo(seen) > 0) seen = (reply.Epoch, reply.Revision);
        Respond(new ArbiterResponded
        {
            Number = reply.Number, Grant = reply.Grant, Epoch = reply.Epoch, Revision = reply.Revision,
            Holder = reply.Holder, Problem = reply.Problem, IsClaimed = reply.IsClaimed,
            Lease = reply.Grant == ArbiterGrant.Mine ? TimeSpan.FromMilliseconds(settings!.LeaseMs) : TimeSpan.Zero,
        });
    }

    private void Miss()
    {
        missed++;
        Respond(Unknown("the arbiter client is not responding"));
        // A busy machine may need longer to start it, so each attempt gets as much time as its backoff.
        if (missed >= MaxMissed && LoopClocks.Monotonic >= startAt + pause)
            Restart("it stopped responding and was killed");
    }

    // Backs off, so that a permanent fault does not waste CPU time.
    private void Restart(string why)
    {
        var output = client?.End() ?? "";
        client = null;
        problem = "the arbiter client is not running: "
            + (output.Length > 0 ? output : why.Length > 0 ? why : "it exited");
        startAt = LoopClocks.Monotonic + pause;
        pause = pause + pause < MaxPause ? pause + pause : MaxPause;
        Respond(Unknown(problem));
    }

    private ArbiterResponded Unknown(string why) =>
        new() { Number = request?.Number ?? 0, Grant = ArbiterGrant.Unknown, Problem = why };

    private void Respond(ArbiterResponded response)
    {
        if (request is null) return;
        request = null;
        deadline = MonotonicTime.Never;
        post(response);
    }
}
