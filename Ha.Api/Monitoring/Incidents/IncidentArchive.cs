using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Incidents;

/// <summary>
/// Archives the incidents that the agent reports. The content is held in memory and written to the database
/// afterwards, so that a full disk affects no request.
/// </summary>
internal sealed class IncidentArchive(
    IncidentFeed feed, AgentClient agent, SqliteFile<IncidentsContext> file, TimeProvider clock,
    ILogger<IncidentArchive> log)
    : BackgroundService
{
    // Also the resolution with which new addresses and the end of a lost incident are known.
    private static readonly TimeSpan UpdateInterval = TimeSpan.FromMinutes(1);

    private readonly Lock gate = new();
    private readonly Signal changed = new();
    private readonly TaskCompletionSource opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile ArchiveContent content = ArchiveContent.Empty;
    private volatile RecentIncidents? lastReported;
    private ArchiveContent? stored;
    private bool isFailing;

    public ArchiveContent Content => content;

    /// <summary>When this process began to archive.</summary>
    public DateTimeOffset StartedAt { get; } = clock.GetUtcNow();

    /// <summary>Completes after the first attempt to read the database.</summary>
    public Task Opened => opened.Task;

    /// <summary>
    /// The archive with the agent's incidents, or with the last that it reported if it is disconnected; null if it has
    /// never reported any.
    /// </summary>
    /// <exception cref="AgentUnavailableException">The agent is connected, but does not supply them.</exception>
    public async Task<ArchiveReading?> ReadAsync(CancellationToken cancel)
    {
        await Opened.WaitAsync(cancel);
        var state = agent.State;
        if (state.Snapshot is not { } cluster) return null;
        if ((state.Connected ? await feed.ReadAsync(cluster, cancel) : lastReported) is not { } recent) return null;
        var knownAt = clock.GetUtcNow() - (state.IsFresh(clock) ? TimeSpan.Zero : state.Age(clock).GetValueOrDefault());
        return new(content, recent, cluster, knownAt);
    }

    /// <summary>Changes the content; false if the function returned it as it was.</summary>
    public bool Update(Func<ArchiveContent, ArchiveContent> change)
    {
        if (!Apply(change)) return false;
        changed.Raise();
        return true;
    }

    public override void Dispose()
    {
        changed.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        feed.Changed += OnFeedChanged;
        try
        {
            OnFeedChanged();
            Store();
            opened.SetResult();
            while (!stoppingToken.IsCancellationRequested)
            {
                await changed.WaitAsync(UpdateInterval, stoppingToken)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                RecordReport();
                Store();
            }

            Store(); // what arrived during the last write
        }
        finally
        {
            feed.Changed -= OnFeedChanged;
        }
    }

    private void OnFeedChanged()
    {
        lock (gate) lastReported = feed.Current ?? lastReported;
        RecordReport();
        changed.Raise();
    }

    // A silent agent does not confirm that its open incidents still last.
    private void RecordReport()
    {
        var state = agent.State;
        if (feed.Current is not { } recent || state.Snapshot is not { } cluster) return;
        var reportedAt = clock.GetUtcNow() - state.Age(clock).GetValueOrDefault();
        Apply(archive => archive.With(recent, ObservationStart.IdsOf(cluster), reportedAt));
    }

    private bool Apply(Func<ArchiveContent, ArchiveContent> change)
    {
        lock (gate)
        {
            var before = content;
            content = change(before);
            return !ReferenceEquals(before, content);
        }
    }

    private void Store()
    {
        try
        {
            var exists = File.Exists(file.Path);
            if (!exists && content == ArchiveContent.Empty) return;
            var before = exists ? stored ?? Load() : ArchiveContent.Empty;
            var next = content;
            if (next != before) file.Use(archive => archive.Save(before, next));
            (stored, isFailing) = (next, false);
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            if (!isFailing) log.IncidentsNotStored(file.Path, error.GetBaseException().Message);
            (stored, isFailing) = (null, true);
        }
    }

    private ArchiveContent Load()
    {
        var loaded = file.Use(static archive => archive.Load());
        Apply(own => loaded.With(own.Incidents.Values, clock.GetUtcNow()).With(own.Starts.Values));
        return loaded;
    }
}
