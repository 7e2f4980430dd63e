using Ha.Core.Monitoring.Observations;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>Finds the parts of a tracker's state that the other members lack, and divides them into messages.</summary>
public sealed class IncidentOutbox
{
    private const int PartsPerMessage = 8;

    /// <summary>A message can be lost, most likely during an incident, so a change is repeated after these pauses.
    /// </summary>
    private static readonly TimeSpan[] Repeats =
        [TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(20), TimeSpan.FromMinutes(5)];

    private Dictionary<object, (DateTimeOffset DueAt, int Sent)> schedule = new(ReferenceEqualityComparer.Instance);
    private DateTimeOffset nextAt;
    private int joins;

    /// <summary>The messages that are due, in the order of sending.</summary>
    public List<IncidentState> Take(IncidentTracker tracker, DateTimeOffset now)
    {
        var isWhole = joins != tracker.Joins;
        if (!isWhole && tracker.IsIdle && now < nextAt) return [];
        var (state, before) = (tracker.Own, isWhole ? [] : schedule);
        (joins, schedule) = (tracker.Joins, new(ReferenceEqualityComparer.Instance));
        // Only the writer changes incidents, but each side of a partition has had one.
        List<Incident> incidents = [.. state.Incidents.Reverse().Where(one => IsDue(one, isWhole || tracker.IsWriter))];
        List<Track> tracks = [.. state.Tracks.Where(track => IsDue(track, isNew: true))];
        nextAt = schedule.Values.Select(static entry => entry.DueAt).Append(Period.Open).Min();

        // Tracks come last: a writer that had them first would open incidents for outages that already have one.
        var empty = state with { Incidents = [], Tracks = [] };
        return
        [
            .. incidents.Chunk(PartsPerMessage).Select(part => empty with { Incidents = [.. part] }),
            .. tracks.Select(track => track with { Until = now }).Chunk(PartsPerMessage)
                .Select(part => empty with { Tracks = [.. part] }),
        ];

        // A part that has not changed is the same instance.
        bool IsDue(object part, bool isNew)
        {
            var (dueAt, sent) = before.GetValueOrDefault(part, (isNew ? now : Period.Open, 0));
            var isDue = dueAt <= now;
            schedule[part] = !isDue ? (dueAt, sent)
                : (sent < Repeats.Length ? now + Repeats[sent] : Period.Open, sent + 1);
            return isDue;
        }
    }
}
