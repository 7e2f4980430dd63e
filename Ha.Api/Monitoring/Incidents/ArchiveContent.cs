using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Incidents;

/// <summary>
/// The content of the incident archive. It is immutable, and a merge that changes nothing returns the same instance.
/// Retention depends only on the records and the time, so all nodes keep the same records.
/// </summary>
internal sealed record ArchiveContent(
    ImmutableDictionary<string, IncidentRecord> Incidents, ImmutableDictionary<string, ObservationStart> Starts)
{
    public const int KeptDays = 400;

    /// <summary>The limit for each of: switchovers, other incidents with an outage, and those without one.</summary>
    public const int MaxPerClass = 2000;

    public const int MaxStarts = 4096;

    public static readonly ArchiveContent Empty = new(
        ImmutableDictionary<string, IncidentRecord>.Empty, ImmutableDictionary<string, ObservationStart>.Empty);

    private enum RetentionClass
    {
        Switchover,
        WithOutage,
        WithoutOutage,
    }

    /// <summary>Adds what the agent reports: its incidents, and the virtual IPs and services that exist.</summary>
    public ArchiveContent With(RecentIncidents recent, IEnumerable<string> observed, DateTimeOffset now)
    {
        var next = With(recent.Incidents.Select(incident => IncidentRecord.Of(incident, now)), now);
        return recent.ObservedFrom is not { } observedFrom ? next : next.With(observed
            .Select(id => new ObservationStart(id, now.ToMicroseconds()))
            .Append(new(ObservationStart.Cluster, observedFrom.ToMicroseconds())));
    }

    /// <summary>Merges incidents, and removes those that are absorbed, expired or beyond the limit.</summary>
    public ArchiveContent With(IEnumerable<IncidentRecord> records, DateTimeOffset now)
    {
        var all = Incidents.ToBuilder();
        foreach (var record in records) all[record.Id] = all.GetValueOrDefault(record.Id)?.Merge(record) ?? record;
        all.RemoveRange(AbsorbedIds([.. all.Values.Select(static record => record.Incident)]));
        var expiry = now.AddDays(-KeptDays);
        var kept = all.Values.Where(record => record.KnownUntil >= expiry).GroupBy(ClassOf)
            .SelectMany(static group => group.OrderByDescending(static record => record.KnownUntil)
                .ThenBy(static record => record.Id, StringComparer.Ordinal).Take(MaxPerClass)).ToList();
        return kept.Count == Incidents.Count
            && kept.TrueForAll(record => ReferenceEquals(record, Incidents.GetValueOrDefault(record.Id)))
            ? this : this with { Incidents = kept.ToImmutableDictionary(static record => record.Id) };
    }

    public ArchiveContent With(IEnumerable<ObservationStart> starts)
    {
        var kept = Starts.Values.Concat(starts).OrderBy(static start => start.Since)
            .ThenBy(static start => start.Id, StringComparer.Ordinal).DistinctBy(static start => start.Id)
            .Take(MaxStarts).ToList();
        return kept.Count == Starts.Count && kept.TrueForAll(start => start == Starts.GetValueOrDefault(start.Id))
            ? this : this with { Starts = kept.ToImmutableDictionary(static start => start.Id) };
    }

    /// <summary>
    /// All incidents, newest first. Exactly those are open that the agent lists as open, so that they agree with
    /// cluster health.
    /// </summary>
    public List<Incident> View(RecentIncidents recent)
    {
        var all = Incidents.ToDictionary(static pair => pair.Key, static pair => pair.Value.Closed());
        foreach (var incident in recent.Incidents)
        {
            if (!incident.IsClosed || !all.TryGetValue(incident.Id, out var own) || incident.Revision >= own.Revision)
                all[incident.Id] = incident;
        }

        var absorbed = AbsorbedIds([.. all.Values]);
        return
        [
            .. all.Values.Where(incident => !incident.IsClosed || !absorbed.Contains(incident.Id))
                .OrderByDescending(static incident => incident.StartedAt)
                .ThenByDescending(static incident => incident.Id, StringComparer.Ordinal),
        ];
    }

    /// <summary>When the observation of a virtual IP or service began; null if nothing was observed.</summary>
    /// <param name="id">Its <see cref="ObservationStart.Id"/>.</param>
    /// <param name="firstOutage">The start of its first outage, which shows that it was configured by then.</param>
    public DateTimeOffset? RecordedFrom(string id, DateTimeOffset? firstOutage)
    {
        if (!Starts.TryGetValue(ObservationStart.Cluster, out var cluster)) return null;
        var configured = Math.Min(
            Starts.GetValueOrDefault(id, cluster).Since, firstOutage?.ToMicroseconds() ?? long.MaxValue);
        return UnixTime.FromMicroseconds(Math.Max(cluster.Since, configured));
    }

    /// <summary>The time before which outages may have been dropped, because there were too many.</summary>
    public DateTimeOffset EvictedUntil() =>
        Incidents.Values.Where(static record => ClassOf(record) == RetentionClass.WithOutage).ToList()
            is { Count: >= MaxPerClass } full ? full.Min(static record => record.KnownUntil) : default;

    // If two incidents name each other, the one with the lower id survives.
    private static HashSet<string> AbsorbedIds(List<Incident> incidents)
    {
        var merges = incidents.SelectMany(static incident => incident.MergedIds,
            static (incident, id) => (Survivor: incident.Id, Absorbed: id)).ToHashSet();
        return merges.Where(merge => !merges.Contains((merge.Absorbed, merge.Survivor))
                || string.CompareOrdinal(merge.Survivor, merge.Absorbed) < 0)
            .Select(static merge => merge.Absorbed).ToHashSet(StringComparer.Ordinal);
    }

    private static RetentionClass ClassOf(IncidentRecord record) =>
        record.Incident.Kind == IncidentKind.Switchover ? RetentionClass.Switchover
        : record.Incident.Outages.IsEmpty ? RetentionClass.WithoutOutage : RetentionClass.WithOutage;
}
