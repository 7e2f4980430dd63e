using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Incidents;

/// <summary>
/// Replicates one table of the incident archive, so that a replaced node gets it back. Local changes start no round,
/// because the other nodes get the same incidents from their own agents.
/// </summary>
internal abstract class SharedArchive<T>(
    IncidentArchive archive, AgentClient agent, PeerTopic topic, TimeProvider clock)
    : RecordReplicator<T>(agent, topic, clock) where T : class, IReplicated
{
    private (ImmutableDictionary<string, T>? Table, Replica<T> Replica) last = (null, new([], []));

    protected abstract ImmutableDictionary<string, T> Table(ArchiveContent content);

    protected abstract ArchiveContent With(ArchiveContent content, ImmutableArray<T> records);

    // The same instance while nothing changes, so that an idle round does not compute the digests again.
    protected override Replica<T> Read()
    {
        var table = Table(archive.Content);
        if (!ReferenceEquals(table, last.Table)) last = (table, new([.. table.Values], []));
        return last.Replica;
    }

    protected override bool Merge(Replica<T> theirs) => archive.Update(content => With(content, theirs.Records));

    protected override void HeldUp(string reason)
    {
        // Replication uses only memory; the archive logs the faults of its database.
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // An earlier round would make the other nodes send everything that the database already has.
        await archive.Opened.WaitAsync(stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await base.ExecuteAsync(stoppingToken);
    }
}

internal sealed class SharedIncidents(IncidentArchive archive, AgentClient agent, TimeProvider clock)
    : SharedArchive<IncidentRecord>(archive, agent, PeerTopics.IncidentRecords, clock)
{
    protected override ImmutableDictionary<string, IncidentRecord> Table(ArchiveContent content) => content.Incidents;

    protected override ArchiveContent With(ArchiveContent content, ImmutableArray<IncidentRecord> records) =>
        content.With(records.Where(static record => record?.Incident?.Id is not null), Clock.GetUtcNow());
}

internal sealed class SharedObservationStarts(IncidentArchive archive, AgentClient agent, TimeProvider clock)
    : SharedArchive<ObservationStart>(archive, agent, PeerTopics.ObservationStarts, clock)
{
    protected override ImmutableDictionary<string, ObservationStart> Table(ArchiveContent content) => content.Starts;

    protected override ArchiveContent With(ArchiveContent content, ImmutableArray<ObservationStart> records) =>
        content.With(records.Where(static record => record?.Id is not null));
}
