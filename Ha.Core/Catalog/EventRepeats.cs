namespace Ha.Core.Catalog;

/// <summary>Folds consecutive repeats of an event, so that they are displayed once.</summary>
public static class EventRepeats
{
    /// <summary>One item for each series of repeats, in the given order.</summary>
    public static ImmutableArray<FoldedEvent> Fold(IEnumerable<JournalEntry> entries)
    {
        var folded = ImmutableArray.CreateBuilder<FoldedEvent>();
        foreach (var entry in entries)
        {
            if (folded.Count > 0 && IsRepeat(folded[^1].First.Event, entry.Event)) folded[^1] = folded[^1].Add(entry);
            else folded.Add(new FoldedEvent(entry));
        }

        return folded.DrainToImmutable();
    }

    /// <summary>Whether two events of a node differ at most in their durations and counts.</summary>
    public static bool IsRepeat(ClusterEvent first, ClusterEvent next) =>
        (first.Node, first.Kind, first.Severity, first.Subject) == (next.Node, next.Kind, next.Severity, next.Subject)
        && (first.Sentence == next.Sentence || (HasFacts(first) && Names(first).SequenceEqual(Names(next))));

    // Events that early releases have stored have no code, and a configuration warning quotes its finding.
    private static bool HasFacts(ClusterEvent happened) =>
        happened.Kind != EventKind.ConfigurationWarning && happened.Data.ContainsKey(Message.CodeKey);

    private static IEnumerable<KeyValuePair<string, string>> Names(ClusterEvent happened) => happened.Data.Where(
        static fact => !fact.Value.All(char.IsAsciiDigit)
            && fact.Value != Message.CodeOf(nameof(CommonMessages.Repeated)));
}

/// <summary>An event and its consecutive repeats.</summary>
public sealed record FoldedEvent(JournalEntry First)
{
    /// <summary>The number of events, including the first.</summary>
    public int Count { get; private init; } = 1;

    public DateTimeOffset LastAt { get; private init; } = First.Event.At;

    public FoldedEvent Add(JournalEntry repeat) =>
        this with { Count = Count + 1, LastAt = repeat.Event.At > LastAt ? repeat.Event.At : LastAt };
}
