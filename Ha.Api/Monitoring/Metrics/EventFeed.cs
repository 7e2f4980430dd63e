using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Journal;

namespace Ha.Api.Monitoring.Metrics;

/// <summary>
/// Reads the agent's journal into the counters. Unlike a <see cref="JournalFollower"/> it starts near the end,
/// because counters begin at zero with the process.
/// </summary>
internal sealed class EventFeed(AgentClient agent, EventCounters counters, TimeProvider clock) : BackgroundService
{
    private const int PageSize = 200;

    // Enough for the events between the start of either process and their first connection.
    private static readonly JournalMark ReplayStart = new(-1000, "");

    // Keeps a burst of events from becoming a burst of requests to the agent.
    private static readonly TimeSpan ReadInterval = TimeSpan.FromMilliseconds(500);

    private readonly NewEventFilter filter = new(clock.GetUtcNow());
    private JournalMark mark = ReplayStart;
    private bool isReplaying;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var listener = agent.Listen(eventCapacity: 1); // only a signal: the events are read by position
        while (!stoppingToken.IsCancellationRequested)
        {
            listener.Take();
            var succeeded = await TryCatchUpAsync(stoppingToken);
            await Task.Delay(ReadInterval, clock, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!succeeded) continue;
            await listener.WaitAsync(Timeout.InfiniteTimeSpan, stoppingToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<bool> TryCatchUpAsync(CancellationToken cancel)
    {
        try
        {
            if (agent.State is { Connected: true, Snapshot: { } cluster }) await CatchUpAsync(cluster.Node, cancel);
            return true;
        }
        catch (AgentUnavailableException)
        {
            return false; // the followers of the history and the outbox log the same failure
        }
    }

    private async Task CatchUpAsync(string localNode, CancellationToken cancel)
    {
        while (true)
        {
            isReplaying |= mark == ReplayStart;
            var (state, page) = await mark.ReadNextAsync(agent, PageSize, cancel);
            if (state == MarkState.OtherJournal)
            {
                mark = ReplayStart;
                continue;
            }

            if (page.IsEmpty) break;
            foreach (var entry in page.Where(static entry => EventCounters.Uses(entry.Event.Kind)))
            {
                if (filter.Accept(entry.Event, isReplaying || entry.WasMissed, clock.GetUtcNow()))
                    counters.Add(entry.Event, localNode);
            }
            mark = JournalMark.Of(page[^1]);
        }
        isReplaying = false;
    }
}
