using Ha.Agent.Checks;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Connectivity;

/// <summary>
/// Pings the default gateway of the virtual IPs' network. A node without peers cannot otherwise know that it is cut off
/// from clients. The result affects health, incidents and the arbiter's grant. A gateway that has never
/// replied is ignored.
/// </summary>
internal sealed class GatewayWatch : IDisposable
{
    private const int MaxDatagrams = 64;

    /// <summary>The wait for the reply of a lost gateway, whose return would otherwise be seen a step later.</summary>
    private static readonly TimeSpan ReplyWait = TimeSpan.FromMilliseconds(20);

    private readonly RouteSocket routes = new();
    private readonly byte[] buffer = new byte[256];
    private readonly GatewayPings pings = new();
    private (Socket Socket, byte[] Request)? attempt;
    private IPAddress? gateway;

    public IPAddress? Gateway => gateway;

    public Uplink Uplink => pings.UplinkAt(LoopClocks.Monotonic);

    /// <summary>Whether an address is a virtual IP. As a gateway, it falls silent when its holder fails.</summary>
    public static bool IsVirtualIp(ClusterSnapshot cluster, IPAddress address) =>
        cluster.Groups.SelectMany(static group => group.Resources).Any(resource =>
            IPAddress.TryParse(resource.Vip?.Address, out var vip)
            && vip.GetAddressBytes().AsSpan().SequenceEqual(address.GetAddressBytes()));

    /// <summary>Continues the ping. Call it several times a second.</summary>
    /// <returns>The loss of the gateway; null if it replies, is unknown, or this node has peers.</returns>
    public GatewayLoss? Step(ClusterSnapshot cluster)
    {
        var now = LoopClocks.Monotonic;
        try
        {
            Receive(now);
            if (pings.Advance(now, hasPeers: cluster.View?.Members.Length != 1)) Start(cluster, now);
            if (attempt is var (socket, request) && pings.TakeRequest(now))
            {
                Send(socket, request);
                if (pings.LostSince is not null && socket.Poll(ReplyWait, SelectMode.SelectRead)) Receive(now);
            }
        }
        catch (Exception error) when (error is SocketException or NetlinkException)
        {
            pings.Cancel(now); // a ping that could not run has not failed
        }

        if (!pings.IsWaiting) Close();
        return pings.LostSince is { } since ? new(gateway!.ToString(), since) : null;
    }

    public void Dispose()
    {
        Close();
        routes.Dispose();
    }

    private void Start(ClusterSnapshot cluster, MonotonicTime now)
    {
        Close();
        // The kernel drops the route with its interface, so the last known gateway stays.
        var found = FindGateway(cluster) ?? gateway;
        if (found is not null && IsVirtualIp(cluster, found)) found = null;
        if (!Equals(found, gateway)) pings.Forget();
        gateway = found;
        if (gateway is null)
        {
            pings.Cancel(now);
            return;
        }

        var socket = new Socket(gateway.AddressFamily, SocketType.Raw, IsV4 ? ProtocolType.Icmp : ProtocolType.IcmpV6);
        attempt = (socket, PingCheck.Request(IsV4));
        socket.Blocking = false;
    }

    private void Receive(MonotonicTime now)
    {
        if (attempt is var (socket, request) && HasReply(socket, request)) pings.Succeed(now, DateTimeOffset.UtcNow);
    }

    private bool IsV4 => gateway!.AddressFamily == AddressFamily.InterNetwork;

    private IPAddress? FindGateway(ClusterSnapshot cluster)
    {
        var vip = cluster.Groups.SelectMany(static group => group.Resources).Select(static resource => resource.Vip)
            .FirstOrDefault(static vip => vip is not null);
        if (!IPAddress.TryParse(vip?.Address, out var address)
            || routes.FindRoute(address) is not { IsConnected: true } network) return null;
        var far = address.AddressFamily == AddressFamily.InterNetwork ? DefaultRoutes.FarV4 : DefaultRoutes.FarV6;
        if (routes.FindNextHop(far, network.InterfaceIndex)?.Neighbour is not { } hop || hop.Equals(far)) return null;
        return hop.IsIPv6LinkLocal ? new IPAddress(hop.GetAddressBytes(), network.InterfaceIndex) : hop;
    }

    private void Send(Socket socket, byte[] request)
    {
        try
        {
            socket.SendTo(request, new IPEndPoint(gateway!, 0));
        }
        catch (SocketException)
        {
            // Without a route, the ping times out.
        }
    }

    private bool HasReply(Socket socket, byte[] request)
    {
        for (var count = 0; count < MaxDatagrams && socket.Available > 0; count++)
        {
            var length = socket.Receive(buffer, SocketFlags.None, out _);
            if (PingCheck.Evaluate(buffer.AsSpan(0, length), request, IsV4) is { IsGood: true }) return true;
        }

        return false;
    }

    private void Close()
    {
        attempt?.Socket.Dispose();
        attempt = null;
    }
}
