using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Node.Media;

/// <summary>Finds the IPv4 broadcast address of an interface, without allocating.</summary>
internal static unsafe class BroadcastAddress
{
    private const nuint GetAddress = 0x8915, GetNetmask = 0x891B;
    private const int RequestLength = 40, AddressOffset = 20;

    /// <summary>
    /// Reads the configured broadcast address. <c>ip addr add</c> without <c>brd</c> sets none; the kernel still treats
    /// the last address of the prefix as one.
    /// </summary>
    /// <param name="socket">Any IPv4 socket.</param>
    /// <param name="name">The interface name, as a <c>struct ifreq</c> begins with it.</param>
    /// <param name="address">Receives the four bytes; unchanged after an error.</param>
    /// <returns>0, or the error number.</returns>
    public static int Read(int socket, ReadOnlySpan<byte> name, Span<byte> address)
    {
        var errno = Query(socket, name, Libc.GetInterfaceBroadcast, out var broadcast);
        if (errno != Errno.None) return errno;
        if (broadcast == 0)
        {
            if ((errno = Query(socket, name, GetAddress, out var own)) != Errno.None) return errno;
            if ((errno = Query(socket, name, GetNetmask, out var mask)) != Errno.None) return errno;
            // A /31 or /32 has no broadcast address of its own.
            broadcast = ~mask <= 1 ? uint.MaxValue : own | ~mask;
        }

        BinaryPrimitives.WriteUInt32BigEndian(address, broadcast);
        return Errno.None;
    }

    private static int Query(int socket, ReadOnlySpan<byte> name, nuint query, out uint value)
    {
        Span<byte> request = stackalloc byte[RequestLength];
        request.Clear();
        name.CopyTo(request);
        int errno;
        fixed (byte* pointer = request)
            errno = Libc.Control(socket, query, pointer) == 0 ? Errno.None : Marshal.GetLastPInvokeError();
        value = BinaryPrimitives.ReadUInt32BigEndian(request[AddressOffset..]);
        return errno;
    }
}
