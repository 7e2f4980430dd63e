using Ha.Core.Contracts;

namespace Ha.Api.Infrastructure.Agent;

/// <summary>A journal position with its event id, because positions restart when a journal is lost.</summary>
/// <param name="Position">Of the last consumed event; 0 if none. A negative one counts from the end.</param>
/// <param name="EventId">Id of that event; empty when none was.</param>
internal sealed record JournalMark(long Position, string EventId)
{
    public static readonly JournalMark Beginning = new(0, "");

    public static JournalMark Of(JournalEntry entry) => new(entry.Position, entry.Event.Id);

    /// <summary>
    /// Reads the events after the mark, oldest first. The same request returns the marked event, because the journal
    /// can be replaced between any two requests.
    /// </summary>
    public async Task<(MarkState State, ImmutableArray<JournalEntry> Entries)> ReadNextAsync(
        AgentClient agent, int limit, CancellationToken cancel)
    {
        if (Position <= 0) return (MarkState.Holds, await ReadAfterAsync(agent, Position, limit, cancel));
        return await ReadAfterAsync(agent, Position - 1, limit + 1, cancel) switch
        {
            [var first, .. var later] when Of(first) == this => (MarkState.Holds, later),
            [var first, ..] page when first.Position > Position => (MarkState.RotatedAway, page),
            _ => (MarkState.OtherJournal, []),
        };
    }

    private static async Task<ImmutableArray<JournalEntry>> ReadAfterAsync(
        AgentClient agent, long position, int limit, CancellationToken cancel)
    {
        var request = new ControlRequest(ControlMethod.Events) { After = position, Limit = limit };
        return (await agent.RequestAsync(request, cancel)).Entries ?? [];
    }
}

internal enum MarkState
{
    /// <summary>The event is still at its position; continue after it.</summary>
    Holds,

    /// <summary>The event has expired; continue with the oldest one left. Those in between are lost.</summary>
    RotatedAway,

    /// <summary>The journal was recreated and must be read from the start.</summary>
    OtherJournal,
}
