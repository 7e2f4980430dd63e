using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>
/// <c>ha-agent events</c>. Without <c>--verbose</c> or <c>--json</c> it omits routine events and folds repeats.
/// </summary>
internal sealed class EventsCommand(bool json, bool verbose)
{
    private const int WindowGrowth = 4;

    /// <summary>How long <c>--follow</c> collects repeats before it prints them as one line.</summary>
    private static readonly TimeSpan FoldInterval = TimeSpan.FromSeconds(5);

    private readonly bool isComplete = json || verbose;
    private ClusterEvent? printed;
    private FoldedEvent? repeats;
    private long repeatsSince;

    /// <summary>Prints the newest lines, oldest first; with <paramref name="follow"/> also each new event.</summary>
    public int Run(AgentPaths paths, bool follow, int limit)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        var last = PrintRecent(agent, limit);
        if (!follow) return ExitCode.Done;
        agent.Request(new(ControlMethod.Subscribe) { After = last });
        while (true)
        {
            // The agent sends a keepalive each second: ten missing ones mean that it hangs.
            var push = agent.Next(10 * ControlProtocol.AliveInterval) ??
                throw new RequestFailedException("the agent has not responded for 10 s");
            if (push is EntryPush(var entry) && IsShown(entry)) PrintNew(entry);
            if (Stopwatch.GetElapsedTime(repeatsSince) >= FoldInterval) PrintRepeats();
        }
    }

    private static List<JournalEntry> ReadNewest(ControlClient agent, long count)
    {
        var entries = new List<JournalEntry>();
        while (entries.Count < count)
        {
            var page = ReportCommands.Events(agent, entries is [.., var last] ? last.Position : -count,
                (int)Math.Min(count - entries.Count, ControlProtocol.MaxEventsPage));
            if (page.Count == 0) break;
            entries.AddRange(page);
        }

        return entries;
    }

    /// <summary>Returns the position of the newest event that was read; null if there is none.</summary>
    private long? PrintRecent(ControlClient agent, int limit)
    {
        // The limit counts lines. One line more proves that the oldest one to print has all its repeats.
        for (long window = limit; ; window *= WindowGrowth)
        {
            var entries = ReadNewest(agent, window);
            // Events that this node missed are journaled later than they happened.
            var shown = entries.Where(IsShown)
                .OrderBy(static entry => entry.Event.At).ThenBy(static entry => entry.Position);
            var lines = isComplete ? [.. shown.Select(static entry => new FoldedEvent(entry))]
                : EventRepeats.Fold(shown);
            if (!isComplete && limit > 0 && lines.Length <= limit && entries.Count == window) continue;
            foreach (var line in lines.TakeLast(limit)) Print(line);
            return entries is [.., var last] ? last.Position : null;
        }
    }

    private bool IsShown(JournalEntry entry) => isComplete || !EventDetail.IsRoutine(entry.Event);

    private void PrintNew(JournalEntry entry)
    {
        if (isComplete || printed is null || !EventRepeats.IsRepeat(printed, entry.Event))
        {
            PrintRepeats();
            Print(new FoldedEvent(entry));
            return;
        }

        if (repeats is null) repeatsSince = Stopwatch.GetTimestamp();
        repeats = repeats?.Add(entry) ?? new FoldedEvent(entry);
    }

    private void PrintRepeats()
    {
        if (repeats is not null) Print(repeats);
        repeats = null;
    }

    private void Print(FoldedEvent line)
    {
        printed = line.First.Event;
        var count = line.Count > 1 ? $" ({line.Count} times, last at {ValueText.LocalTime(line.LastAt)})" : "";
        if (json) Console.Out.WriteLine(JsonSerializer.Serialize(line.First, HaJson.Default.JournalEntry));
        else TerminalText.Write($"{ValueText.Line(line.First)}{count}\n");
    }
}
