using Ha.Core.Monitoring.Observations;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>Owns the incidents that a node retains, and their revisions.</summary>
internal sealed class IncidentStore
{
    /// <summary>More than can close at once, so that the API and the peers see each of them closed.</summary>
    private const int MaxClosed = ServiceRecorder.MaxBroken + 64;

    private const int MaxSwitchovers = 32;

    /// <summary>The incidents, oldest first.</summary>
    public ImmutableArray<Incident> Incidents { get; private set; } = [];

    /// <summary>The latest end of an incident that is no longer retained.</summary>
    public DateTimeOffset EvictedUntil { get; private set; }

    /// <summary>Increases with every change.</summary>
    public long Version { get; private set; } = 1;

    /// <summary>Adopts the copies that are newer than the local ones.</summary>
    /// <param name="state">The state of another node, or the stored one.</param>
    /// <param name="winsTies">Whether the sender writes the incidents.</param>
    public void Merge(IncidentState state, bool winsTies)
    {
        EvictedUntil = Period.Later(EvictedUntil, state.EvictedUntil);
        var (first, second) = winsTies ? (state.Incidents, Incidents) : (Incidents, state.Incidents);
        var newest = first.Concat(second).GroupBy(static incident => incident.Id)
            .Select(static copies => copies.MaxBy(static incident => incident.Revision)!).ToList();
        var absorbed = newest.SelectMany(static incident => incident.MergedIds).ToHashSet();
        Keep(newest.Where(incident => !absorbed.Contains(incident.Id)));
    }

    /// <summary>Stores the writer's revision, and numbers the incidents that it has changed.</summary>
    public void Commit(List<Incident> revised)
    {
        var previous = Incidents.ToDictionary(static incident => incident.Id);
        Keep(revised.Select(incident => previous.TryGetValue(incident.Id, out var known) && AreEqual(known, incident)
            ? known : incident with { Revision = incident.Revision + 1 }));
    }

    private void Keep(IEnumerable<Incident> incidents)
    {
        var all = incidents.OrderBy(static incident => incident.StartedAt)
            .ThenBy(static incident => incident.Id, StringComparer.Ordinal).ToList();
        var evicted = all.Where(static incident => incident.IsClosed)
            .GroupBy(static incident => incident.Kind == IncidentKind.Switchover)
            .SelectMany(static kind => kind.OrderBy(static incident => incident.EndedAt)
                .SkipLast(kind.Key ? MaxSwitchovers : MaxClosed)).ToList();
        foreach (var incident in evicted)
        {
            all.Remove(incident);
            EvictedUntil = Period.Later(EvictedUntil, incident.EndedAt ?? default);
        }

        if (all.Count == Incidents.Length && all.Zip(Incidents, AreEqual).All(static isEqual => isEqual)) return;
        (Incidents, Version) = ([.. all], Version + 1);
    }

    // Records compare arrays by reference.
    private static bool AreEqual(Incident left, Incident right) => ReferenceEquals(left, right)
        || (WithoutLists(left) == WithoutLists(right) && left.Problems.SequenceEqual(right.Problems)
            && AreEqual(left.Outages, right.Outages) && left.Nodes.SequenceEqual(right.Nodes)
            && left.Addresses.SequenceEqual(right.Addresses) && left.Services.SequenceEqual(right.Services)
            && left.MergedIds.SequenceEqual(right.MergedIds));

    public static bool AreEqual(ImmutableArray<ServiceOutage> left, ImmutableArray<ServiceOutage> right) =>
        left.Length == right.Length && left.Zip(right).All(static pair =>
            pair.First with { Addresses = [] } == pair.Second with { Addresses = [] }
            && pair.First.Addresses.SequenceEqual(pair.Second.Addresses));

    private static Incident WithoutLists(Incident incident) =>
        incident with { Problems = [], Outages = [], Nodes = [], Addresses = [], Services = [], MergedIds = [] };
}
