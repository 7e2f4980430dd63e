using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

internal static class ReportCommands
{
    private const int RecentEvents = 200;
    private const int WarningsShown = 5;

    public static int Status(AgentPaths paths, bool json, bool verbose)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        var snapshot = agent.ReadSnapshot();
        if (json) return Json(snapshot);
        var open = OpenProblemEvents.Of(Events(agent, -RecentEvents, RecentEvents), snapshot);
        var now = DateTimeOffset.UtcNow;
        TerminalText.Write(verbose
            ? StatusText.Of(snapshot, [.. open.TakeLast(WarningsShown)], now)
            : StatusSummary.Of(snapshot, open, now, () => Acknowledged(agent), () =>
                (agent.Request(new(ControlMethod.Haproxy)).Haproxy ?? []).SelectMany(static one => one.Backends)));
        return ExitCode.Done;
    }

    public static int Nodes(AgentPaths paths, bool json)
    {
        var snapshot = ControlClient.ReadSnapshot(paths);
        if (json) return Json(snapshot);
        TerminalText.Write(StatusText.Nodes(snapshot, DateTimeOffset.UtcNow));
        return ExitCode.Done;
    }

    public static int Resources(AgentPaths paths, bool json)
    {
        var snapshot = ControlClient.ReadSnapshot(paths);
        if (json) return Json(snapshot);
        TerminalText.Write(StatusText.Groups(snapshot, DateTimeOffset.UtcNow));
        return ExitCode.Done;
    }

    public static int Checks(AgentPaths paths, bool json)
    {
        var checks = ControlClient.ReadSnapshot(paths).Checks;
        if (json) Console.Out.WriteLine(JsonSerializer.Serialize(checks, HaJson.Default.ImmutableArrayCheckSnapshot));
        else Console.Out.Write(ChecksText.Of(checks, DateTimeOffset.UtcNow));
        return ExitCode.Done;
    }

    /// <summary>Position of the newest event; 0 when there is none.</summary>
    public static long Newest(ControlClient agent) => Events(agent, -1, 1) is [.., var last] ? last.Position : 0;

    /// <summary>Events after a position, oldest first.</summary>
    public static IReadOnlyList<JournalEntry> Events(ControlClient agent, long after, int limit) =>
        agent.Request(new(ControlMethod.Events) { After = after, Limit = limit })
            .Entries ??
        throw new RequestFailedException("the agent's response has no events");

    private static IEnumerable<string> Acknowledged(ControlClient agent)
    {
        try
        {
            return agent.Request(new(ControlMethod.Configuration)).Configuration?.Document is { } document
                ? ConfigurationText.Read(document.Span).Acknowledgements.Select(static known => known.Id) : [];
        }
        catch (RequestFailedException)
        {
            // The status of a node without a configuration explains that.
            return [];
        }
    }

    private static int Json(ClusterSnapshot snapshot)
    {
        Console.Out.WriteLine(JsonSerializer.Serialize(snapshot, HaJson.Default.ClusterSnapshot));
        return ExitCode.Done;
    }
}
