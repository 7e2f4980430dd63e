using Ha.Agent.Linux.Sockets;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Finds another address for a server that is down. HAProxy keeps one address of a DNS name for as long as the name has
/// it, even if only the others work. Belongs to one thread.
/// </summary>
internal sealed class OtherAddresses
{
    private const int MaxSearches = 4, MaxAddresses = 8;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5), Timeout = TimeSpan.FromSeconds(1);

    private Dictionary<ServerKey, Search> searches = [];

    /// <summary>Continues the searches, and returns the commands for what they have found.</summary>
    /// <param name="nameOf">The DNS name of a server; null if it has none.</param>
    public List<string> Advance(HaproxyStatus status, Func<ServerKey, string?> nameOf, MonotonicTime now)
    {
        var (next, commands) = (new Dictionary<ServerKey, Search>(), new List<string>());
        var room = MaxSearches - searches.Values.Count(static search => search.Result is { IsCompleted: false });
        foreach (var (key, address) in Unreachable(status).OrderBy(server => BegunAt(server.Key)))
        {
            var search = searches.GetValueOrDefault(key, new(MonotonicTime.LongAgo, Result: null));
            if (search.Result is { IsCompletedSuccessfully: true, Result: { } found })
                commands.Add($"set server {key} addr {found}");
            if (search.Result is { IsCompleted: true }) search = search with { Result = null };
            if (search.Result is null && now - search.At >= Interval && nameOf(key) is { } name && room-- > 0)
                search = new(now, Task.Run(() => Find(name, address)));
            next[key] = search;
        }

        searches = next;
        return commands;
    }

    private static IEnumerable<(ServerKey Key, IPEndPoint Address)> Unreachable(HaproxyStatus status) =>
        from backend in status.Backends
        from server in backend.Servers
        where server is { State: HaproxyServerState.Down, Check.Result: "L4CON" or "L4TOUT" }
            && IPEndPoint.TryParse(server.Address, out _)
        select (new ServerKey(backend.Name, server.Name), IPEndPoint.Parse(server.Address));

    // The current address comes first, because its check may not have run yet.
    private static IPAddress? Find(string name, IPEndPoint current)
    {
        try
        {
            var others = Dns.GetHostAddresses(name, current.AddressFamily).Except([current.Address]).ToList();
            return others is [] || Accepts(current) ? null
                : others.Take(MaxAddresses).FirstOrDefault(other => Accepts(new(other, current.Port)));
        }
        catch (SocketException)
        {
            return null;
        }
    }

    private static bool Accepts(IPEndPoint server)
    {
        try
        {
            using var socket = ProbeSocket.Tcp(server, Timeout);
            socket.HideFromService();
            socket.Connect(server);
            return true;
        }
        catch (Exception error) when (error is SocketException or TimeoutException)
        {
            return false;
        }
    }

    private MonotonicTime BegunAt(ServerKey key) => searches.GetValueOrDefault(key)?.At ?? MonotonicTime.LongAgo;

    private sealed record Search(MonotonicTime At, Task<IPAddress?>? Result);
}
