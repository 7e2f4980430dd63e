using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

/// <summary>Default routes. Each change returns 0 or the error number.</summary>
internal sealed partial class RouteSocket
{
    private const ushort RouteSource = 2;
    private const byte MainTable = 254, OnLink = 4;

    /// <param name="source">An address of this host; null: the one that the kernel chooses.</param>
    /// <returns>Null if the host has no route, or one that discards the packets.</returns>
    public DefaultRoute? FindDefaultRoute(IPAddress far, IPAddress? source)
    {
        if (LookUp(far, source, flags: 0) is not { } way || ReadRoute(way) is not var (link, gateway)) return null;
        var preferred = NetlinkMessage.Find(way.AsSpan(12), RoutePreferredSource);
        if ((source ?? (preferred.IsEmpty ? null : new IPAddress(preferred))) is not { } from) return null;
        var route = new DefaultRoute(from, link, gateway);
        if (LookUp(far, source, RouteFibMatch) is not [_, 0, _, _, MainTable, ..] entry || ReadRoute(entry) is null)
            return route;
        return route with
        {
            Metric = NetlinkMessage.Find(entry.AsSpan(12), RoutePriority) is { Length: 4 } metric
                ? MemoryMarshal.Read<uint>(metric) : 0,
            IsOnLink = (MemoryMarshal.Read<uint>(entry.AsSpan(8)) & OnLink) != 0, IsMarked = entry[5] == AgentProtocol,
        };
    }

    public int AddDefaultRoute(DefaultRoute route) => ChangeDefaultRoute(NewRoute, Create | Exclusive, route);

    /// <summary>The kernel removes only a route with the agent's mark.</summary>
    public int RemoveDefaultRoute(DefaultRoute route) => ChangeDefaultRoute(DeleteRoute, 0, route);

    private int ChangeDefaultRoute(ushort type, int flags, DefaultRoute route)
    {
        ReadOnlySpan<byte> fixedPart =
        [
            Family(route.Source), 0, 0, 0, MainTable, AgentProtocol, 0, RouteUnicast,
            .. BitConverter.GetBytes(route.IsOnLink ? OnLink : 0u),
        ];
        var request = new NetlinkMessage(
            new byte[RequestBytes], type, (ushort)(Request | Acknowledge | flags), socket.NextSequence(), fixedPart);
        if (route.Gateway is { } gateway) request.Add(RouteGateway, gateway.GetAddressBytes());
        request.Add(RouteInterface, BitConverter.GetBytes(route.InterfaceIndex));
        request.Add(RoutePriority, BitConverter.GetBytes(route.Metric ?? 0));
        return socket.Exchange(request);
    }

    private byte[]? LookUp(IPAddress far, IPAddress? source, uint flags)
    {
        var bits = (byte)(far.GetAddressBytes().Length * 8);
        ReadOnlySpan<byte> fixedPart =
            [Family(far), bits, source is null ? (byte)0 : bits, 0, 0, 0, 0, 0, .. BitConverter.GetBytes(flags)];
        var request = new NetlinkMessage(
            new byte[RequestBytes], GetRoute, Request | Acknowledge, socket.NextSequence(), fixedPart);
        request.Add(RouteDestination, far.GetAddressBytes());
        if (source is not null) request.Add(RouteSource, source.GetAddressBytes());
        byte[]? found = null;
        // Each kind of route that discards packets has its own error number.
        var errno = socket.Exchange(request, body => found = body.ToArray());
        if (errno is Errno.TimedOut or Errno.NoBufferSpace or Errno.NoMemory)
            throw new NetlinkException($"cannot look up a route: {Errno.Text(errno)}");
        return found?[7] == RouteUnicast ? found : null;
    }
}
