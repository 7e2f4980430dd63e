using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Keeps new clients from a server that leaves maintenance, until a health check has passed. HAProxy alone would take
/// it for healthy. Each command must have run before the next is requested.
/// </summary>
internal static class ReturningServers
{
    /// <summary>The status of a stopping server, which HAProxy ends by itself with the next passed check.</summary>
    public const string Waiting = "NOLB";

    /// <summary>The commands that precede <c>state ready</c>.</summary>
    public static IEnumerable<string> Hold(ServerIntent ended, Func<string, SocketResponse> query)
    {
        var name = $"{ended.Backend}/{ended.Server}";
        // In maintenance, HAProxy neither shows a server's check nor changes its health.
        yield return $"set server {name} state drain";
        if (Read(ended.Backend, query) is not { } backend
            || !backend.Servers.Any(server => server.Name == ended.Server && server.Check is not null)) yield break;
        if (IsDatabase(backend) || backend.Servers.Any(Serves)) yield return $"set server {name} health stopping";
    }

    /// <summary>The commands that admit waiting servers, because new overrides take out all others.</summary>
    public static IEnumerable<string> Release(IEnumerable<ServerIntent> added, Func<string, SocketResponse> query) =>
        Release(added.Where(static intent => intent.State is not null || intent.Weight == 0)
            .ToLookup(static intent => intent.Backend, static intent => intent.Server), query);

    /// <param name="servers">The names of those that will take no more clients, by backend.</param>
    public static IEnumerable<string> Release(ILookup<string, string> servers, Func<string, SocketResponse> query) =>
        from leaving in servers
        let backend = Read(leaving.Key, query)
        where backend is not null && !IsDatabase(backend)
        let others = backend.Servers.ExceptBy(leaving, static server => server.Name).ToList()
        where !others.Exists(Serves)
        from server in others
        // With disable-on-404, the server itself has asked for that status.
        where server.Status == Waiting ? server.Check?.Result != "L7OKC"
            : server.Status.StartsWith(Waiting, StringComparison.Ordinal) && server.Check?.Result == "INI"
        select $"set server {backend.Name}/{server.Name} health up";

    // An unchecked server is better than none, unless it may be a replica.
    private static bool IsDatabase(HaproxyBackend backend) =>
        backend is { Mode: "tcp", Algorithm: "first" } && ProxyNames.IsGenerated(backend.Name);

    public static bool Serves(HaproxyServer server) =>
        server is { State: HaproxyServerState.Up or HaproxyServerState.Unchecked, Weight: > 0, IsBackup: false };

    private static HaproxyBackend? Read(string backend, Func<string, SocketResponse> query) =>
        StatusText.Backends(query($"show stat {backend} -1 -1").Text).FirstOrDefault();
}
