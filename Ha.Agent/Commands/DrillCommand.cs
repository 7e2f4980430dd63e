using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>The command <c>drill</c>: starts a drill and waits for its report.</summary>
internal static class DrillCommand
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(300);

    // Covers the longest drill and the time until its last event reaches this node.
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(10);

    /// <returns>0 if the drill succeeded and the original placement is restored.</returns>
    public static int Run(AgentPaths paths, DrillRequest request, bool json)
    {
        long newest;
        DrillReport begun;
        using (var agent = ControlClient.Connect(paths.RuntimeDirectory))
        {
            newest = ReportCommands.Newest(agent);
            var reply = agent.Request(new(ControlMethod.Drill) { Drill = request });
            if (reply.Answer?.Rejection is { } rejection)
            {
                Console.Error.WriteLine($"rejected ({ValueText.Of(rejection.Code)}): {rejection.Detail}");
                return ExitCode.Refused;
            }

            begun = reply.Drill ?? throw new RequestFailedException("the agent's response has no drill");
        }

        if (!json)
            Console.Out.WriteLine($"Group {begun.Group} runs on {begun.On}; probing {begun.Address} from {begun.From}");
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < MaxWait)
        {
            Thread.Sleep(PollInterval);
            if (End(paths, begun.Id, ref newest) is not { } over) continue;
            var report = DrillReport.Of(over)!;
            if (json) Console.Out.WriteLine(JsonSerializer.Serialize(report, HaJson.Default.DrillReport));
            else Console.Out.WriteLine(over.Sentence);
            return report.Problem is null ? ExitCode.Done : ExitCode.Failed;
        }

        Console.Error.WriteLine($"drill {begun.Id} did not finish within {ValueText.Duration(MaxWait)}. See "
            + "'ha-agent status'");
        return ExitCode.Failed;
    }

    // The agent of this node may be the one that is killed: retry until it is back.
    private static ClusterEvent? End(AgentPaths paths, string id, ref long newest)
    {
        try
        {
            using var agent = ControlClient.Connect(paths.RuntimeDirectory);
            while (ReportCommands.Events(agent, newest, ControlProtocol.MaxEventsPage) is { Count: > 0 } page)
            {
                newest = page[^1].Position;
                if (page.Select(static entry => entry.Event).FirstOrDefault(logged =>
                    logged.Kind == EventKind.DrillEnded && DrillReport.Of(logged)?.Id == id) is { } over) return over;
            }
        }
        catch (Exception away) when (away is NotRunningException or RequestFailedException)
        {
        }

        return null;
    }
}
