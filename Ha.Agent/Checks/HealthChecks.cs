using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Driver;
using Ha.Core.Masking;
using Ha.Core.Model;

namespace Ha.Agent.Checks;

/// <summary>
/// Runs health probes on normal-priority threads, at most <see cref="MaxConcurrentProbes"/> at once, and completes each
/// exactly once. The queue is bounded, because the engine has one pending probe per check.
/// </summary>
internal sealed class HealthChecks : IDisposable
{
    public const int MaxConcurrentProbes = 4;

    private static readonly TimeSpan ShortagePause = TimeSpan.FromMilliseconds(500);

    private readonly Func<CheckKind, ICheckKind> kinds;
    private readonly Action<CheckCompleted> completed;
    private readonly ConcurrentQueue<RunCheck> waiting = new();
    private readonly Shortages? shortages;
    private readonly WorkerThreads threads;
    private readonly Lock gate = new();
    private readonly List<ChildProcess> children = [];
    private volatile bool closed;

    /// <param name="completed">Called on a thread of this object; must not throw.</param>
    /// <param name="shortages">Notified when a probe is delayed by resource exhaustion.</param>
    public HealthChecks(
        Func<CheckKind, ICheckKind> kinds, Action<CheckCompleted> completed, Shortages? shortages = null,
        int concurrency = MaxConcurrentProbes)
    {
        this.shortages = shortages;
        this.kinds = kinds;
        this.completed = completed;
        threads = new WorkerThreads("check", concurrency, ProbeNext);
    }

    /// <summary>Queues one probe without blocking.</summary>
    public void Run(RunCheck request)
    {
        ObjectDisposedException.ThrowIf(closed, this);
        waiting.Enqueue(request);
        threads.Offer();
    }

    public void Dispose()
    {
        if (closed) return;
        lock (gate)
        {
            closed = true;
            foreach (var child in children) child.Kill();
        }

        threads.Dispose();
    }

    private void ProbeNext()
    {
        if (waiting.TryDequeue(out var request)) Probe(request);
    }

    private void Probe(RunCheck request)
    {
        var begin = Stopwatch.GetTimestamp();
        ChildProcess? child = null;
        var attempt = new CheckAttempt(request.Check, started =>
        {
            Forget(child);
            child = started;
            Track(started);
        });
        CheckFinding finding;
        try
        {
            finding = Probe(attempt);
        }
        catch (Exception thrown) when (!closed && (thrown is ProbeNotRunException || Shortage.Of(thrown) is not null))
        {
            // This is no result: the check keeps its state until a probe can run.
            if (Shortage.Of(thrown) is { } lack)
                shortages?.Refused(lack, HealthCheckMessages.HealthCheckDelayed(request.Check.Id));
            Forget(child);
            Thread.Sleep(ShortagePause);
            waiting.Enqueue(request);
            threads.Offer();
            return;
        }

        Forget(child);
        completed(new CheckCompleted
        {
            Number = request.Number, IsGood = finding.IsGood, Duration = Stopwatch.GetElapsedTime(begin),
            Output = ProgramOutput.Mask(finding.Text, request.Check.Parameters, request.Check.Arguments),
            IsConclusive = finding.IsConclusive, SparesConnections = finding.SparesConnections,
        });
    }

    private CheckFinding Probe(CheckAttempt attempt)
    {
        try
        {
            return kinds(attempt.Check.Kind).Probe(attempt);
        }
        catch (TimeoutException)
        {
            return attempt.TimedOut;
        }
        catch (Exception e) when (e is SocketException or IOException or UnauthorizedAccessException
            && Shortage.Of(e) is null)
        {
            // A network or file error is the probe's result.
            return CheckFinding.Bad(e.Message);
        }
    }

    private void Track(ChildProcess child)
    {
        lock (gate)
        {
            children.Add(child);
            if (closed) child.Kill();
        }
    }

    private void Forget(ChildProcess? child)
    {
        if (child is null) return;
        lock (gate) children.Remove(child);
    }
}
