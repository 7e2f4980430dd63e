namespace Ha.Core.Monitoring.Incidents;

/// <summary>Finds the parts of a tracker's state that the other members lack, and divides them into messages.</summary>
public sealed class IncidentOutbox
{
    /// <summary>The problems and outages in one message. A larger incident is sent alone.</summary>
    private const int MaxEntries = 32;

    /// <summary>A message can be lost, so the whole state follows this long after a change.</summary>
    private static readonly TimeSpan Repetition = TimeSpan.FromMinutes(5);

    /// <summary>Packet loss often comes with the incident, so a changed one is also repeated after these pauses.
    /// </summary>
    private static readonly TimeSpan[] QuickRepeats =
        [TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(20)];

    private readonly HashSet<string> changed = [];
    private (DateTimeOffset At, int Number)? quickRepeat;
    private Dictionary<string, long> revisions = [];
    private NodeTimeline? timeline;
    private DateTimeOffset? repeatAt;
    private int joins;

    /// <summary>The messages that are due, in the order of sending.</summary>
    public List<IncidentState> Take(IncidentTracker tracker, DateTimeOffset now)
    {
        var isWhole = joins != tracker.Joins || repeatAt <= now;
        if (!isWhole && tracker.IsIdle && !(quickRepeat?.At <= now)) return [];
        var state = tracker.State;
        var due = TakeChanged(tracker.IsLeader ? state.Incidents : [], now);
        List<Incident> incidents = [.. state.Incidents.Reverse().Where(one => isWhole || due.Contains(one.Id))];
        var own = state.Timelines[0];
        var timelines = isWhole ? state.Timelines : timeline is null || HasChanged(timeline, own) ? [own] : [];
        (joins, timeline) = (tracker.Joins, timelines.IsEmpty ? timeline : own);
        revisions = state.Incidents.ToDictionary(static incident => incident.Id, static incident => incident.Revision);
        if (isWhole) repeatAt = null;
        else if (incidents.Count + timelines.Length > 0) repeatAt ??= now + Repetition;

        // Timelines come last: a leader that had them first would open incidents for outages that already have one.
        return
        [
            .. Batches(incidents).Select(batch => state with { Incidents = batch, Timelines = [] }),
            .. timelines.Select(next => state with { Incidents = [], Timelines = [next] }),
        ];
    }

    private HashSet<string> TakeChanged(ImmutableArray<Incident> written, DateTimeOffset now)
    {
        HashSet<string> due = [.. written.Where(one => revisions.GetValueOrDefault(one.Id) != one.Revision)
            .Select(static one => one.Id)];
        if (due.Count > 0)
        {
            changed.IntersectWith(written.Select(static one => one.Id));
            changed.UnionWith(due);
            quickRepeat = (now + QuickRepeats[0], 1);
        }
        else if (quickRepeat is var (at, number) && at <= now)
        {
            due.UnionWith(changed);
            quickRepeat = number < QuickRepeats.Length ? (now + QuickRepeats[number], number + 1) : null;
            if (quickRepeat is null) changed.Clear();
        }

        return due;
    }

    private static IEnumerable<ImmutableArray<Incident>> Batches(List<Incident> incidents)
    {
        for (var (from, to, entries) = (0, 0, 0); to < incidents.Count;)
        {
            entries += 1 + incidents[to].Problems.Length + incidents[to].Outages.Length;
            if (++to < incidents.Count && entries < MaxEntries) continue;
            yield return [.. incidents[from..to]];
            (from, entries) = (to, 0);
        }
    }

    private static bool HasChanged(NodeTimeline before, NodeTimeline now) =>
        !IncidentStore.AreEqual(before.Gaps, now.Gaps) || !before.Drills.SequenceEqual(now.Drills)
        || before.Term?.From != now.Term?.From || before.Generation != now.Generation
        || now.CompleteFrom - before.CompleteFrom > TimelineRecorder.Revisable;
}
