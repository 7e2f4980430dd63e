using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.Node.Loop;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Closes the connections of TCP services that HAProxy would leave on the wrong server: in old workers, which run no
/// health checks, and after another node has chosen a different server in use. It runs on the monitoring thread.
/// </summary>
internal sealed class StaleConnections(HaproxyHost host)
{
    private const string ServerField = "server_key=";

    private static readonly TimeSpan OldWorkersInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan IdleInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxCountAge = TimeSpan.FromSeconds(10);

    /// <summary>The backends that close a failed server's connections, and whether each uses one server.</summary>
    private Dictionary<string, bool> backends = [];

    private List<int> oldWorkers = [];
    private long runNumber = -1;
    private MonotonicTime next;

    public MonotonicTime NextDeadline(ProcessRun run) =>
        !run.IsRunning ? MonotonicTime.Never : run.Number == runNumber ? next : LoopClocks.Monotonic;

    public void Advance(ProcessRun run, HaproxySettings of)
    {
        if (LoopClocks.Monotonic < NextDeadline(run)) return;
        if (run.Number != runNumber) Begin(run, of);
        if (backends.Count == 0)
        {
            next = MonotonicTime.Never;
            return;
        }

        oldWorkers.RemoveAll(worker => RunningProcess.ParentOf(worker) != run.Master);
        var old = host.OldSessions.Count(of, oldWorkers, MaxCountAge)
            .Where(row => row.Address.Length > 0 && backends.ContainsKey(row.Proxy))
            .ToLookup(static row => row.Proxy);
        foreach (var (backend, usesOneServer) in backends)
        {
            if ((usesOneServer || old.Contains(backend)) && !Inspect(of, backend, usesOneServer, old[backend])) break;
        }

        next = LoopClocks.Monotonic + (old.Count > 0 ? OldWorkersInterval : IdleInterval);
    }

    private static bool HasFailed(HaproxyServer server) =>
        server.State is HaproxyServerState.Down or HaproxyServerState.Maintenance;

    private static bool AwaitsCheck(HaproxyServer server) =>
        server is { State: HaproxyServerState.Down, Check.Result: "INI" };

    // HAProxy 2.6 loses its tables in a reload that closely follows a start. A server's id is its position.
    private static void RestoreChoice(
        HaproxyControl control, string name, ImmutableArray<HaproxyServer> servers, IEnumerable<SessionCount> old)
    {
        var used =
            servers.FirstOrDefault(server => !HasFailed(server) && old.Any(row => row.Address == server.Address));
        if (used is null) return;
        control.Query($"set table {name} key {ProxyNames.ServerInUseKey} data.server_id {servers.IndexOf(used) + 1}");
    }

    private static Dictionary<string, bool> ReadBackends(GeneratedLayout layout)
    {
        var (found, backend) = (new Dictionary<string, bool>(StringComparer.Ordinal), "");
        foreach (var line in HaproxyFiles.Lines([layout.ServicesFile]))
        {
            var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            if (words is ["backend", var name]) backend = name;
            else if (words is ["default-server", .., "shutdown-sessions"]) found.TryAdd(backend, false);
            else if (words is ["stick", "on", $"ipv6({ProxyNames.ServerInUseKey})"]) found[backend] = true;
        }

        return found;
    }

    private void Begin(ProcessRun run, HaproxySettings of)
    {
        backends = ReadBackends(of.Generated);
        if (backends.Count > 0)
        {
            using var found = HaproxyProcesses.Find(of);
            oldWorkers = [.. found.Workers.Select(static worker => worker.Id).Where(id => id != run.Worker)];
        }

        runNumber = run.Number;
    }

    /// <returns>Whether the current worker has responded.</returns>
    private bool Inspect(HaproxySettings of, string name, bool usesOneServer, IEnumerable<SessionCount> old)
    {
        var control = host.Control(of);
        var chosen = !usesOneServer ? null : control.Query($"show table {name} key {ProxyNames.ServerInUseKey}").Text
            .Split(' ', '\n').FirstOrDefault(static word => word.StartsWith(ServerField, StringComparison.Ordinal));
        var statistics = control.Query($"show stat {name} 6 -1");
        if (StatusText.Backends(statistics.Text) is not [{ Servers: var servers }]) return statistics.Problem is null;
        if (usesOneServer && chosen is null) RestoreChoice(control, name, servers, old);
        var inUse = servers.FirstOrDefault(server => ServerField + server.Name == chosen && !HasFailed(server));
        foreach (var server in servers)
        {
            if (inUse is not null && server != inUse && server.Traffic.Sessions > 0)
                control.Query($"shutdown sessions server {name}/{server.Name}");
        }

        // Servers are compared by address, because a change may have renamed one, or given its name to another.
        foreach (var row in old)
        {
            var same = servers.Where(server => server.Address == row.Address).ToList();
            var isStale = inUse is not null ? !same.Contains(inUse)
                : same.Count > 0 ? same.TrueForAll(static server => HasFailed(server) && !AwaitsCheck(server))
                : usesOneServer && servers.All(static server => server.Address.Length > 0);
            if (isStale) host.OldSessions.Close(of, row);
        }

        return true;
    }
}
