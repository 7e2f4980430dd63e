using Ha.Core.Catalog;

namespace Ha.Web.Model;

/// <summary>A page of the event list. The API pages by events, the list by entries, which hide and fold them.</summary>
/// <param name="Entries">The entries, newest first.</param>
/// <param name="Next">The next page; null if this is the last.</param>
public sealed record EventPage(ImmutableArray<FoldedEvent> Entries, int Hidden, HistoryQuery? Next)
{
    public const int MaxEntries = 100;

    /// <summary>The number of batches after which a page ends even if it is not full.</summary>
    public const int MaxBatches = 10;

    /// <summary>Reads events until the page is full and its oldest entry has all its repeats.</summary>
    /// <param name="query">The filters, and where the page begins.</param>
    /// <param name="read">Requests a path from the API.</param>
    public static async Task<ApiResponse<EventPage>> ReadAsync(
        HistoryQuery query, Func<string, Task<ApiResponse<Page<ClusterEvent>>>> read)
    {
        ImmutableArray<ClusterEvent> events = [];
        for (var batches = 1; ; batches++)
        {
            var response = await read(query.Path);
            var end = response.Value is { } full ? EndOfPage(query, events.AddRange(full.Items)) : null;
            if (end == events.Length) return new(response.Api, Of(query, events, query), null);
            if (end is { } length)
            {
                // Cursors are opaque: only the API can name the position in the middle of a batch.
                response = await read(query.EventsPath(length - events.Length));
            }

            if (response.Value is not { } batch) return new(response.Api, null, response.Fault);
            events = events.AddRange(batch.Items);
            var next = query.After(batch.NextLink);
            if (next is null || end is not null || query.ShowRoutine || batches == MaxBatches)
                return new(response.Api, Of(query, events, next), null);
            query = next;
        }
    }

    /// <summary>The index of the first event that belongs on the next page; null if all fit.</summary>
    private static int? EndOfPage(HistoryQuery query, ImmutableArray<ClusterEvent> events) =>
        Fold(query, events.Select(static (happened, index) => new JournalEntry(index, happened)))
            .ElementAtOrDefault(MaxEntries) is { } surplus ? (int)surplus.First.Position : null;

    // An entry shows the oldest event of its series, as in `ha-agent events`.
    private static EventPage Of(HistoryQuery query, ImmutableArray<ClusterEvent> events, HistoryQuery? next) => new(
        [.. Fold(query, events.Reverse().Select(static happened => new JournalEntry(0, happened))).Reverse()],
        events.Count(query.Hides), next);

    private static ImmutableArray<FoldedEvent> Fold(HistoryQuery query, IEnumerable<JournalEntry> events) =>
        query.ShowRoutine
            ? [.. events.Select(static entry => new FoldedEvent(entry))]
            : EventRepeats.Fold(events.Where(entry => !query.Hides(entry.Event)));
}
