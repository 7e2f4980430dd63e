using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

internal enum NetworkChangeKind
{
    /// <summary>An interface was added or changed.</summary>
    Link = 0,

    LinkGone = 1,

    /// <summary>An address was added or changed.</summary>
    Address = 2,

    AddressGone = 3,

    DefaultRoute = 4,

    DefaultRouteGone = 5,

    /// <summary>The kernel dropped notifications, so all state must be read again.</summary>
    Overrun = 6,
}

/// <param name="InterfaceIndex">0 for an overrun.</param>
/// <param name="Address">The address, or the gateway of a route; null when there is none.</param>
internal readonly record struct NetworkChange(
    NetworkChangeKind Kind, int InterfaceIndex, NetworkInterface? Link, IPAddress? Address, int PrefixLength);

/// <summary>Receives rtnetlink notifications about interfaces, addresses and default routes.</summary>
internal sealed unsafe class NetworkWatch : IDisposable
{
    private const uint Groups = 0x1 | 0x10 | 0x40 | 0x100 | 0x400;
    private const int BufferBytes = 64 * 1024;
    private const int ReceiveBuffer = 1024 * 1024;

    private const ushort NewLink = 16;
    private const ushort DeleteLink = 17;
    private const ushort NewAddress = 20;
    private const ushort DeleteAddress = 21;
    private const ushort NewRoute = 24;
    private const ushort DeleteRoute = 25;
    private const byte MainTable = 254;
    private const byte BridgeFamily = 7;

    private readonly byte[] buffer = new byte[BufferBytes];

    public NetworkWatch()
    {
        Descriptor = Libc.Socket(Libc.Netlink, Libc.Raw | Libc.NonBlocking | Libc.SocketCloseOnExec, 0);
        if (Descriptor < 0)
        {
            var errno = Marshal.GetLastPInvokeError();
            throw new NetlinkException($"cannot open a socket for network events: {Errno.Text(errno)}");
        }

        // An overrun of this buffer is detected and recovered from.
        _ = Libc.SetOption(Descriptor, Libc.SocketLevel, Libc.ReceiveBufferForce, ReceiveBuffer);
        Span<byte> address = stackalloc byte[12];
        address.Clear();
        MemoryMarshal.Write(address, (ushort)Libc.Netlink);
        MemoryMarshal.Write(address[8..], Groups);
        var refused = Libc.Bind(Descriptor, address);
        if (refused == Errno.None) return;
        Dispose();
        throw new NetlinkException($"cannot listen for network events: {Errno.Text(refused)}");
    }

    /// <summary>For poll(2).</summary>
    public int Descriptor { get; }

    /// <summary>Reads all pending changes without blocking.</summary>
    public void Read(List<NetworkChange> changes)
    {
        while (true)
        {
            nint length;
            int errno;
            fixed (byte* into = buffer)
            {
                length = Libc.Receive(Descriptor, into, BufferBytes, Libc.MessageDontWait);
                errno = length < 0 ? Marshal.GetLastPInvokeError() : Errno.None;
            }

            if (errno == Errno.Interrupted) continue;
            if (errno == Errno.NoBufferSpace) changes.Add(new(NetworkChangeKind.Overrun, 0, null, null, 0));
            else if (errno != Errno.None) return;
            else Read(buffer.AsSpan(0, (int)length), changes);
        }
    }

    public void Dispose() => _ = Libc.Close(Descriptor);

    private static void Read(ReadOnlySpan<byte> datagram, List<NetworkChange> changes)
    {
        while (NetlinkMessage.TryTake(ref datagram, out var message))
        {
            var type = MemoryMarshal.Read<ushort>(message[4..]);
            if (Parse(type, message[NetlinkMessage.HeaderLength..]) is { } change) changes.Add(change);
        }
    }

    private static NetworkChange? Parse(ushort type, ReadOnlySpan<byte> body)
    {
        switch (type)
        {
            // The bridge family reports a port that joins or leaves a bridge; the interface still exists.
            case NewLink or DeleteLink when body.Length >= 16 && body[0] != BridgeFamily:
                var link = RouteSocket.ReadLink(body);
                var kind = type == NewLink ? NetworkChangeKind.Link : NetworkChangeKind.LinkGone;
                return new(kind, link.Index, link, null, 0);
            case NewAddress or DeleteAddress when body.Length >= 8:
                return RouteSocket.ReadAddress(body) is { } found
                    ? new(type == NewAddress ? NetworkChangeKind.Address : NetworkChangeKind.AddressGone,
                        found.InterfaceIndex, null, found.Address, found.PrefixLength)
                    : null;
            case NewRoute or DeleteRoute when body.Length >= 12 && body[1] == 0 && body[4] == MainTable:
                return RouteSocket.ReadRoute(body) is { } route
                    ? new(type == NewRoute ? NetworkChangeKind.DefaultRoute : NetworkChangeKind.DefaultRouteGone,
                        route.InterfaceIndex, null, route.Gateway, 0)
                    : null;
            default:
                return null;
        }
    }
}
