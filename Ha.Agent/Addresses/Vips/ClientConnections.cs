using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Addresses.Vips;

/// <summary>Lists the connections to a virtual IP from the kernel's tables.</summary>
internal sealed class ClientConnections(KeeperCallbacks callbacks,
    RouteSocket routes) : IDisposable
{
    private const int MaxCounted = ClientConnection.MaxPerNode + 1;

    private readonly HashSet<ClientConnection> connected = [];
    private ConnectionTable? table;

    /// <summary>
    /// Counts the connections that can drain. Those of programs on the new owner cannot: the address becomes local
    /// there, so they are aborted while a reset still reaches them.
    /// </summary>
    public int Count(ManagedAddress vip, string to, uint states = ConnectionTable.Unfinished)
    {
        try
        {
            // A local client of a published port is translated before routing, and does not need the address.
            Read(vip, states, Numbers(routes.ListAddresses().Select(static own => own.Address)));
            if (connected.Count == 0 || vip.Link is not { } link) return connected.Count;
            var newOwner = Numbers(routes.ListNeighbours(link.Index, callbacks.Peers.HardwareOf(to).Contains));
            if (connected.RemoveWhere(connection => newOwner.Contains(connection.Client)) > 0)
            {
                table!.Abort(
                    Numbers([vip.Settings.Address]), connection => newOwner.Contains(connection.Client), MaxCounted);
            }
        }
        catch (NetlinkException)
        {
            connected.Clear();
        }

        return connected.Count;
    }

    /// <returns>A set that is valid until the next call.</returns>
    public HashSet<ClientConnection> Read(
        ManagedAddress vip, uint states = ConnectionTable.Unfinished, HashSet<UInt128>? ignoredNatClients = null)
    {
        connected.Clear();
        try
        {
            (table ??= new ConnectionTable()).Read(
                Numbers([vip.Settings.Address]), connected, MaxCounted, states, ignoredNatClients);
        }
        catch (NetlinkException)
        {
            // Without a connection list, the address moves without a drain.
            connected.Clear();
        }

        return connected;
    }

    public void Dispose() => table?.Dispose();

    private static HashSet<UInt128> Numbers(IEnumerable<IPAddress> addresses) =>
        [.. addresses.Select(static address => RawSocketAddress.AddressOf(address))];
}
