namespace Ha.Agent.Linux.Netlink;

/// <summary>
/// Routes of type <c>local</c>: the host accepts packets for an address that no interface has, and that no routing
/// daemon announces. Each change returns 0 or the error number.
/// </summary>
internal sealed partial class RouteSocket
{
    private const ushort NewRoute = 24, DeleteRoute = 25, RoutePriority = 6;
    private const byte LocalTable = 255, StaticProtocol = 4, HostScope = 254, RouteLocal = 2;
    private const int LoopbackIndex = 1;

    /// <summary>Distinguishes these routes from the kernel's own and an administrator's.</summary>
    private const int LocalRouteMetric = 694;

    public int AddLocalRoute(IPAddress address) => ChangeLocalRoute(NewRoute, Create | Replace, address);

    public int RemoveLocalRoute(IPAddress address) => ChangeLocalRoute(DeleteRoute, 0, address);

    private int ChangeLocalRoute(ushort type, int flags, IPAddress address)
    {
        var bytes = address.GetAddressBytes();
        // struct rtmsg: family, lengths of destination and source, TOS, table, protocol, scope, type, flags.
        var length = (byte)(bytes.Length * 8);
        ReadOnlySpan<byte> fixedPart =
            [Family(address), length, 0, 0, LocalTable, StaticProtocol, HostScope, RouteLocal, 0, 0, 0, 0];
        var request = new NetlinkMessage(
            new byte[RequestBytes], type, (ushort)(Request | Acknowledge | flags), socket.NextSequence(), fixedPart);
        request.Add(RouteDestination, bytes);
        request.Add(RouteInterface, BitConverter.GetBytes(LoopbackIndex));
        request.Add(RoutePriority, BitConverter.GetBytes(LocalRouteMetric));
        return socket.Exchange(request);
    }
}
