using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Keeps new clients from a server that leaves maintenance, until a health check has passed. HAProxy alone would take
/// it for healthy. Each command must have run before the next is requested. Not thread-safe.
/// </summary>
internal sealed class ReturningServers
{
    /// <summary>The status of a stopping server, which HAProxy ends by itself with the next passed check.</summary>
    public const string Waiting = "NOLB";

    private readonly HashSet<(string Backend, string Server)> waiting = [];

    /// <summary>The commands that precede <c>state ready</c>.</summary>
    public IEnumerable<string> Hold(ServerIntent ended, Func<string, SocketResponse> query)
    {
        var name = $"{ended.Backend}/{ended.Server}";
        // In maintenance, HAProxy neither shows a server's check nor changes its health.
        yield return $"set server {name} state drain";
        if (Read(ended.Backend, query) is not { } backend
            || !backend.Servers.Any(server => server.Name == ended.Server && server.Check is not null)) yield break;
        // An unchecked server is better than none, unless it may be a database's replica.
        var isDatabase = backend is { Mode: "tcp", Algorithm: "first" } && ProxyNames.IsGenerated(backend.Name);
        if (!isDatabase && !backend.Servers.Any(Serves)) yield break;
        if (!isDatabase) waiting.Add((ended.Backend, ended.Server));
        yield return $"set server {name} health stopping";
    }

    /// <summary>The commands that admit waiting servers, because the overrides take out all others.</summary>
    public IEnumerable<string> Release(ImmutableArray<ServerIntent> wanted, Func<string, SocketResponse> query)
    {
        foreach (var (backend, name) in waiting.ToList())
        {
            var servers = Read(backend, query)?.Servers ?? [];
            var leaving = wanted.Where(intent => intent.Backend == backend
                && (intent.State is not null || intent.Weight == 0)).Select(static intent => intent.Server);
            if (!servers.Any(server => server.Name == name && server.Status == Waiting))
                waiting.Remove((backend, name));
            else if (!servers.ExceptBy(leaving, static server => server.Name).Any(Serves))
                yield return $"set server {backend}/{name} health up";
        }
    }

    private static bool Serves(HaproxyServer server) =>
        server is { State: HaproxyServerState.Up or HaproxyServerState.Unchecked, Weight: > 0, IsBackup: false };

    private static HaproxyBackend? Read(string backend, Func<string, SocketResponse> query) =>
        StatusText.Backends(query($"show stat {backend} -1 -1").Text).FirstOrDefault();
}
