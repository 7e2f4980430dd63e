using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>The sessions that an old worker has in one row of its statistics.</summary>
/// <param name="Name">A server, <c>FRONTEND</c> or <c>BACKEND</c>.</param>
/// <param name="Address">The server's address in that worker.</param>
internal sealed record SessionCount(int Worker, string Proxy, string Name, string Address, long Count);

/// <summary>
/// Counts and closes the sessions that a reload has left in old workers. They take no new connections, so an earlier
/// count is an upper bound. Thread-safe.
/// </summary>
internal sealed class OldSessions : IDisposable
{
    private const int MaxClosedAtOnce = 200;

    /// <summary>Limits one round of queries. The workers that it does not reach come first in the next.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(250);

    // Not the current worker's line, which an old worker that hangs would block.
    private readonly WorkerLine line = new();
    private readonly Lock gate = new();
    private Dictionary<int, Reading> readings = [];

    /// <summary>The sessions of these workers. Those of any other are forgotten.</summary>
    public List<SessionCount> Count(HaproxySettings of, IEnumerable<int> workers, TimeSpan maxAge)
    {
        lock (gate)
        {
            readings = workers.ToDictionary(static worker => worker,
                worker => readings.GetValueOrDefault(worker, new(MonotonicTime.LongAgo, [])));
            var begin = LoopClocks.Monotonic;
            foreach (var (worker, known) in readings.OrderBy(static entry => entry.Value.At).ToList())
            {
                if (known.At > begin - maxAge || LoopClocks.Monotonic - begin >= Timeout) break;
                var response = line.Query(of.Socket, Timeout, worker, "show stat");
                if (response.Problem is null) readings[worker] = new(begin, Parse(worker, response.Text));
            }

            return [.. readings.Values.SelectMany(static reading => reading.Sessions)];
        }
    }

    /// <summary>Adds sessions to the counts of the current worker.</summary>
    public static HaproxyStatus AddTo(HaproxyStatus status, List<SessionCount> sessions)
    {
        if (sessions.Count == 0) return status;
        var counts = sessions.ToLookup(static row => (row.Proxy, row.Name), static row => row.Count);
        HaproxyTraffic Add(HaproxyTraffic traffic, string proxy, string name) =>
            traffic with { Sessions = traffic.Sessions + counts[(proxy, name)].Sum() };
        return status with
        {
            Frontends = [.. status.Frontends.Select(frontend =>
                frontend with { Traffic = Add(frontend.Traffic, frontend.Name, "FRONTEND") })],
            Backends = [.. status.Backends.Select(backend => backend with
            {
                Traffic = Add(backend.Traffic, backend.Name, "BACKEND"),
                Servers = [.. backend.Servers.Select(server =>
                    server with { Traffic = Add(server.Traffic, backend.Name, server.Name) })],
            })],
        };
    }

    /// <summary>Closes sessions of one worker to one server; it may take several calls to close all.</summary>
    /// <remarks>An old worker rejects <c>shutdown sessions server</c>, because its proxies are stopped.</remarks>
    public void Close(HaproxySettings of, SessionCount row)
    {
        var route = $" be={row.Proxy} srv={row.Name} ";
        List<string> commands = [.. Query(of, row.Worker, "show sess").Text.Split('\n')
            .Where(session => session.Contains(route, StringComparison.Ordinal)).Take(MaxClosedAtOnce)
            .Select(static session => $"shutdown session {session.Split(':', 2)[0]}")];
        if (commands.Count > 0) Query(of, row.Worker, commands);
        lock (gate)
        {
            if (readings.TryGetValue(row.Worker, out var known))
                readings[row.Worker] = known with { At = MonotonicTime.LongAgo };
        }
    }

    public SocketResponse Query(HaproxySettings of, int worker, params IEnumerable<string> commands) =>
        line.Query(of.Socket, of.CheckTimeout, worker, commands);

    public void Dispose() => line.Dispose();

    public static List<SessionCount> Parse(int worker, string statistics)
    {
        List<SessionCount> sessions = [];
        StatRow? row = null;
        foreach (var range in statistics.AsSpan().Split('\n'))
        {
            var text = statistics.AsMemory(range);
            if (text.Span.StartsWith("# ", StringComparison.Ordinal)) row = new(text[2..], ',');
            else if (row?.MoveTo(text).Number("scur") is > 0 and var count)
                sessions.Add(new(worker, row.Text("pxname"), row.Text("svname"), row.Text("addr"), count));
        }

        return sessions;
    }

    private sealed record Reading(MonotonicTime At, List<SessionCount> Sessions);
}
