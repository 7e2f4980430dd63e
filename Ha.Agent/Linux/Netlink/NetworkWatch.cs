using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

/// <summary>The parts of a <see cref="HostState"/>. Each includes those that can change with it unannounced.</summary>
[Flags]
internal enum HostParts
{
    None = 0,
    Settings = 1,
    OnlyRoutes = 2,
    OnlyAddresses = 4,
    OnlyLinks = 8,
    Tables = 16,
    Routes = OnlyRoutes | Settings,
    Addresses = OnlyAddresses | Routes,
    Links = OnlyLinks | Addresses,
}

/// <summary>Learns from rtnetlink's notifications which parts of the host may have changed.</summary>
internal sealed unsafe class NetworkWatch : IDisposable
{
    // Links and next hops; and for both families addresses, routes, routing rules and sysctls such as rp_filter.
    private const uint Groups = 0x1 | 0x8000_0000 | 0x10 | 0x100 | 0x40 | 0x400 | 0x80 | 0x4_0000 | 0x180_0000;
    private const int BufferBytes = 64 * 1024;
    private const int ReceiveBuffer = 1024 * 1024;

    private const ushort NewLink = 16;
    private const ushort DeleteLink = 17;
    private const ushort NewAddress = 20;
    private const ushort DeleteAddress = 21;
    private const ushort NewRoute = 24;
    private const ushort DeleteRoute = 25;

    /// <summary>A route with a longer prefix is no default route. 2000::/3 covers all global IPv6 addresses.</summary>
    private const int MaxDefaultPrefix = 3;

    /// <summary>A router's full table must not delay the thread that renews the leases.</summary>
    private const int MaxAtOnce = 4096;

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

    /// <summary>Does not block.</summary>
    /// <param name="known">Each renewal of a lease repeats one of these addresses, and changes nothing.</param>
    public HostParts Read(HashSet<InterfaceAddress> known)
    {
        var changed = HostParts.None;
        for (var count = 0; count < MaxAtOnce; count++)
        {
            nint length;
            int errno;
            fixed (byte* into = buffer)
            {
                length = Libc.Receive(Descriptor, into, BufferBytes, Libc.MessageDontWait);
                errno = length < 0 ? Marshal.GetLastPInvokeError() : Errno.None;
            }

            if (errno == Errno.Interrupted) continue;
            if (errno == Errno.NoBufferSpace) changed |= HostParts.Links;
            else if (errno != Errno.None) break;
            ReadOnlySpan<byte> datagram = buffer.AsSpan(0, Math.Max(0, (int)length));
            while (NetlinkMessage.TryTake(ref datagram, out var message)) changed |= PartOf(message, known);
        }

        return changed;
    }

    public void Dispose() => _ = Libc.Close(Descriptor);

    private static HostParts PartOf(ReadOnlySpan<byte> message, HashSet<InterfaceAddress> known)
    {
        var body = message[NetlinkMessage.HeaderLength..];
        return MemoryMarshal.Read<ushort>(message[4..]) switch
        {
            NewLink or DeleteLink => HostParts.Links,
            NewAddress when RouteSocket.ReadAddress(body) is { } found && known.Contains(found) => HostParts.None,
            NewAddress or DeleteAddress => HostParts.Addresses,
            NewRoute or DeleteRoute when body[1] > MaxDefaultPrefix => HostParts.None,
            _ => HostParts.Routes,
        };
    }
}
