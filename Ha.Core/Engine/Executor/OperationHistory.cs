using Ha.Core.Policy.Model;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Executor;

/// <summary>
/// What was done to one resource on this node, as far as decisions need it: the last start, stop or probe, each
/// recurring monitor, the last failure, and how often which operation failed. Bounded by the number of monitors.
/// </summary>
internal sealed class OperationHistory
{
    /// <summary>Failures of a running resource within this time count as one.</summary>
    private static readonly TimeSpan Blip = TimeSpan.FromMilliseconds(500);

    /// <summary>Failures that are closer together follow each other quickly.</summary>
    private static readonly TimeSpan Quick = TimeSpan.FromSeconds(10);

    /// <summary>After so long without a failure the next one is the first again.</summary>
    private static readonly TimeSpan Calm = TimeSpan.FromMinutes(2);

    private readonly SortedList<long, Entry> monitors = [];
    private readonly SortedDictionary<string, Failure> failures = new(StringComparer.Ordinal);
    private Entry? once;
    private Entry? lastFailure;
    private MonotonicTime latestFailure;
    private int inARow;
    private int quickly;
    private TimeSpan ran;
    private long calls;

    /// <summary>Before that nothing is started again: at once the first time, then with a distance.</summary>
    public MonotonicTime StartAgainAt => quickly switch
    {
        < 2 => default,
        2 => latestFailure + Blip,
        _ => latestFailure + Blip + Blip,
    };

    public int InARow => inARow;

    /// <summary>Whether a recurring monitor has a result that is known to the peers.</summary>
    public bool Knows(long intervalMs, OperationOutcome outcome) =>
        monitors.TryGetValue(intervalMs, out var entry) && entry.Outcome == outcome;

    /// <param name="kind">What was done; announcements are not recorded.</param>
    public void Record(OperationKind kind, long intervalMs, OperationOutcome outcome, bool failed,
        ResourceDefinition definition, string detail, MonotonicTime now)
    {
        var entry = new Entry(++calls, kind, intervalMs, outcome, now, definition.Digest);
        if (kind == OperationKind.Monitor) monitors[intervalMs] = entry;
        else once = entry;
        // A start or stop voids the results of earlier monitors.
        if (kind == OperationKind.Start || (kind == OperationKind.Stop && !failed)
            || (kind == OperationKind.Probe && outcome is OperationOutcome.NotRunning or OperationOutcome.NotInstalled))
            monitors.Clear();
        if (!failed) return;
        lastFailure = entry;
        Count(kind, intervalMs, definition, detail, now);
    }

    /// <summary>Attributes the results to a definition that needs no restart. Failures must be forgotten.</summary>
    public void ContinueAs(ResourceDefinition definition)
    {
        if (once is not null) once = once with { Digest = definition.Digest };
        foreach (var (interval, entry) in monitors.ToList())
            monitors[interval] = entry with { Digest = definition.Digest };
    }

    public void EndMonitor(long intervalMs) => monitors.Remove(intervalMs);

    public void ForgetFailures()
    {
        Expire();
        if (once == lastFailure) once = null;
        foreach (var (interval, entry) in monitors.ToList())
        {
            if (entry == lastFailure) monitors.Remove(interval);
        }

        lastFailure = null;
    }

    /// <summary>When the failures expire; Never when nothing is counted or they do not.</summary>
    public MonotonicTime ExpiryOf(TimeSpan failureTimeout)
    {
        if (failureTimeout <= TimeSpan.Zero || failures.Count == 0) return MonotonicTime.Never;
        return latestFailure + failureTimeout;
    }

    public void Expire()
    {
        failures.Clear();
        (inARow, quickly, latestFailure, ran) = (0, 0, default, default);
    }

    /// <summary>What a monitor finds next is news, also when it had found the same before.</summary>
    public void ForgetFailedMonitors()
    {
        foreach (var (interval, entry) in monitors.ToList())
        {
            if (entry.Outcome != OperationOutcome.Succeeded) monitors.Remove(interval);
        }
    }

    public ImmutableArray<OperationReport> Report(MonotonicTime now)
    {
        var entries = new List<Entry>(monitors.Count + 2);
        for (var i = 0; i < monitors.Count; i++) entries.Add(monitors.GetValueAtIndex(i));
        if (once is not null) entries.Add(once);
        var kept = lastFailure is not null && !entries.Contains(lastFailure);
        if (kept) entries.Add(lastFailure!);
        entries.Sort((candidate, other) => candidate.Call.CompareTo(other.Call));
        var reported = ImmutableArray.CreateBuilder<OperationReport>(entries.Count);
        foreach (var entry in entries)
        {
            reported.Add(new OperationReport(entry.Kind, entry.IntervalMs, entry.Outcome,
                (long)(now - entry.At).TotalMilliseconds, entry.Digest, kept && entry == lastFailure));
        }

        return reported.MoveToImmutable();
    }

    public ImmutableArray<FailureReport> ReportFailures(MonotonicTime now) => failures.Count == 0 ? [] :
    [
        .. failures.Select(pair =>
            new FailureReport(pair.Key, pair.Value.Count, (long)(now - pair.Value.Last).TotalMilliseconds,
                pair.Value.Detail) { InARow = inARow, RanMs = (long)ran.TotalMilliseconds }),
    ];

    // A failed start or stop is not tried again here (start-failure-is-fatal); a probe that fails counts for nothing.
    private void Count(OperationKind kind, long intervalMs, ResourceDefinition definition, string detail,
        MonotonicTime now)
    {
        var (name, weight) = kind switch
        {
            OperationKind.Start => ("start_0", definition.StartFailureIsFatal ? Score.Infinity : 1),
            OperationKind.Stop => ("stop_0", Score.Infinity),
            OperationKind.Monitor => ($"monitor_{intervalMs}", 1),
            OperationKind.Probe or OperationKind.Announce or OperationKind.Cancel or OperationKind.Fence => ("", 0),
        };
        if (weight == 0) return;
        var pause = latestFailure == default ? TimeSpan.MaxValue : now - latestFailure;
        latestFailure = now;
        ran = kind == OperationKind.Monitor
            && once is { Outcome: OperationOutcome.Succeeded, Kind: not OperationKind.Stop }
            ? now - once.At : TimeSpan.Zero;
        quickly = pause < Quick && ran.TotalMilliseconds < FailureBans.StableMs ? quickly + 1 : 1;
        if (failures.TryGetValue(name, out var failure) && weight < Score.Infinity && now - failure.Counted < Blip)
        {
            failures[name] = failure with { Last = now, Detail = detail };
            return;
        }

        inARow = pause < Calm ? inARow + 1 : 1;
        failures[name] = new Failure(Score.Add(failure?.Count ?? 0, weight), now, now, detail);
    }

    private sealed record Entry(
        long Call, OperationKind Kind, long IntervalMs, OperationOutcome Outcome, MonotonicTime At, string Digest);

    private sealed record Failure(int Count, MonotonicTime Counted, MonotonicTime Last, string Detail);
}
