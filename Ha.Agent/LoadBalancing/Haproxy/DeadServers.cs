using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Ends HAProxy's connections to a server whose host is gone, so that their clients retry with another server. HAProxy
/// would wait for <c>timeout server</c>, and its <c>tcp-ut</c> would also cut an upload that a server reads slowly.
/// </summary>
internal static class DeadServers
{
    private const int MaxAtOnce = 4096;

    public static void Disconnect(HaproxyStatus haproxy)
    {
        var servers = Find(haproxy.Backends);
        if (servers.Count == 0 || FileStatus.Of($"/proc/{haproxy.Process?.Pid}") is not { } worker) return;
        try
        {
            using var connections = new ConnectionTable();
            connections.AbortUnanswered(servers, worker.Owner, MaxAtOnce);
        }
        catch (NetlinkException)
        {
            // The requests then end with their timeout, and the server's failure must still be reported.
        }
    }

    // Without another server, a client gains nothing, and the fault may be in this node's own network.
    private static HashSet<(UInt128 Address, int Port)> Find(ImmutableArray<HaproxyBackend> backends) =>
    [
        .. from backend in backends
           from server in backend.Servers
           where server is { State: HaproxyServerState.Down, Traffic.Sessions: > 0 }
               && backend.Servers.Any(static other => other.State == HaproxyServerState.Up)
               && IPEndPoint.TryParse(server.Address, out _)
           let target = IPEndPoint.Parse(server.Address)
           select (ClientConnection.ReadAddress(target.Address.GetAddressBytes()), target.Port),
    ];
}
