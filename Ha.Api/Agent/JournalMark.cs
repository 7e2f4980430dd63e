namespace Ha.Api.Agent;

/// <summary>A journal position with its event id, because positions restart when a journal is lost.</summary>
/// <param name="Position">The position of the last consumed event; 0 if none.</param>
/// <param name="EventId">Id of that event; empty when none was.</param>
internal sealed record JournalMark(long Position, string EventId)
{
    public static readonly JournalMark Beginning = new(0, "");

    public static JournalMark Of(JournalEntry entry) => new(entry.Position, entry.Event.Id);

    /// <summary>Compares the mark with the journal as it is now.</summary>
    public async Task<MarkState> CompareAsync(AgentClient agent, CancellationToken cancel)
    {
        if (Position == 0) return MarkState.Holds;
        var page = await ReadAfterAsync(agent, Position - 1, 1, cancel);
        if (page.IsEmpty || page[0].Position < Position) return MarkState.OtherJournal;
        if (page[0].Position > Position) return MarkState.RotatedAway;
        return page[0].Event.Id == EventId ? MarkState.Holds : MarkState.OtherJournal;
    }

    /// <summary>Events after a position, oldest first.</summary>
    public static async Task<ImmutableArray<JournalEntry>> ReadAfterAsync(
        AgentClient agent, long position, int limit, CancellationToken cancel)
    {
        var request = new ControlRequest
        {
            Id = 1, Method = ControlMethod.Events, After = position, Limit = limit,
        };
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
