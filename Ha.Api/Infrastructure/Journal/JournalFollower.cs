using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Infrastructure.Journal;

/// <summary>Consumes the agent's journal in order. Called by a single follower.</summary>
internal interface IJournalSink
{
    /// <summary>Its name in the log.</summary>
    string Name { get; }

    /// <summary>Whether it holds events back that a later <see cref="Take"/> may release.</summary>
    bool HasHeldEvents => false;

    /// <summary>The position up to which the journal has been consumed.</summary>
    JournalMark ReadMark();

    /// <summary>Fetches what <see cref="Take"/> needs for new events.</summary>
    Task PrepareAsync(CancellationToken cancel) => Task.CompletedTask;

    /// <summary>Stores the events and the new mark atomically. Also called with no events when idle.</summary>
    void Take(IReadOnlyList<JournalEntry> entries);
}

/// <summary>Feeds one sink from its mark to the end of the journal, and then follows new events.</summary>
internal sealed class JournalFollower(AgentClient agent, IJournalSink sink, TimeProvider clock, ILogger log)
    : BackgroundService
{
    private const int PageSize = 200; // far below what fits into one line of the control protocol
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan IdleInterval = TimeSpan.FromSeconds(5); // finds a deleted database
    private const int FaultsBeforeLogging = 3; // brief faults are normal while a database is created
    private int faults;
    private (ClusterSnapshot? Snapshot, JournalMark Mark)? caughtUp;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var listener = agent.Listen(eventCapacity: 1); // only to be woken: the events are read by their positions
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                if (agent.State.Connected) await CatchUpAsync(stoppingToken);
                else sink.Take([]);
                if (faults >= FaultsBeforeLogging) log.JournalGoesOn(sink.Name);
                faults = 0;
            }
            catch (Exception error) when (SqliteFault.IsStorageFault(error) || error is AgentUnavailableException)
            {
                if (++faults == FaultsBeforeLogging) log.JournalHeldUp(sink.Name, error.GetBaseException().Message);
                await Task.Delay(Rest, clock, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                continue;
            }
            await listener.WaitAsync(Polling.UntilNext(sink.HasHeldEvents ? Rest : IdleInterval), stoppingToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (listener.Take() is { Entries.IsEmpty: false } or { LostEntries: true }) caughtUp = null;
        }
    }

    private async Task CatchUpAsync(CancellationToken cancel)
    {
        // Events that were not pushed because the connection was lost are followed by a new snapshot.
        var (snapshot, mark) = (agent.State.Snapshot, sink.ReadMark());
        if (caughtUp is { } last && ReferenceEquals(last.Snapshot, snapshot) && last.Mark == mark)
        {
            sink.Take([]);
            return;
        }

        caughtUp = null;
        while (true)
        {
            var (state, page) = await mark.ReadNextAsync(agent, PageSize, cancel);
            if (state == MarkState.OtherJournal)
            {
                log.JournalRestarted(sink.Name, mark.Position);
                (_, page) = await JournalMark.Beginning.ReadNextAsync(agent, PageSize, cancel);
            }
            else if (state == MarkState.RotatedAway) log.JournalRotated(sink.Name, mark.Position);

            if (!page.IsEmpty) await sink.PrepareAsync(cancel);
            sink.Take(page);
            if (page.IsEmpty) break;
            mark = JournalMark.Of(page[^1]);
        }

        caughtUp = (snapshot, mark);
    }
}
