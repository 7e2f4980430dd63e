namespace Ha.Agent.Linux.Interop;

/// <summary><c>struct sockaddr_in</c>, <c>sockaddr_in6</c> and <c>sockaddr_ll</c> as bytes.</summary>
internal static class RawSocketAddress
{
    public const int MaxLength = 28;

    private const int Inet4Length = 16;

    /// <param name="scope">Interface index for IPv6 link-local and multicast addresses; 0 otherwise.</param>
    public static byte[] Of(IPAddress address, int port, int scope)
    {
        if (address.AddressFamily == AddressFamily.InterNetwork)
        {
            var v4 = new byte[Inet4Length];
            MemoryMarshal.Write(v4, (ushort)Libc.InterNetwork);
            BinaryPrimitives.WriteUInt16BigEndian(v4.AsSpan(2), (ushort)port);
            address.TryWriteBytes(v4.AsSpan(4), out _);
            return v4;
        }

        var v6 = new byte[MaxLength];
        MemoryMarshal.Write(v6, (ushort)Libc.InterNetwork6);
        BinaryPrimitives.WriteUInt16BigEndian(v6.AsSpan(2), (ushort)port);
        address.TryWriteBytes(v6.AsSpan(8), out _);
        MemoryMarshal.Write(v6.AsSpan(24), scope);
        return v6;
    }

    /// <summary>Writes an address without a port, and returns its length.</summary>
    /// <param name="into">At least <see cref="MaxLength"/> bytes.</param>
    /// <param name="address">The address as one number, IPv4 mapped into IPv6.</param>
    /// <param name="scope">The interface index, for IPv6 link-local addresses only.</param>
    public static int Write(Span<byte> into, UInt128 address, int scope)
    {
        into.Clear();
        if (address >> 32 == 0xFFFF)
        {
            MemoryMarshal.Write(into, (ushort)Libc.InterNetwork);
            BinaryPrimitives.WriteUInt32BigEndian(into[4..], (uint)address);
            return Inet4Length;
        }

        MemoryMarshal.Write(into, (ushort)Libc.InterNetwork6);
        BinaryPrimitives.WriteUInt128BigEndian(into[8..], address);
        // fe80::/10
        if (address >> 118 == 0xFE80 >> 6) MemoryMarshal.Write(into[24..], scope);
        return MaxLength;
    }

    /// <summary>
    /// The address of a received sockaddr as one number, IPv4 mapped into IPv6; 0 when it is of no known family.
    /// </summary>
    public static UInt128 AddressOf(ReadOnlySpan<byte> socketAddress) => socketAddress.Length switch
    {
        >= MaxLength => BinaryPrimitives.ReadUInt128BigEndian(socketAddress.Slice(8, 16)),
        >= Inet4Length => Mapped(BinaryPrimitives.ReadUInt32BigEndian(socketAddress.Slice(4, 4))),
        _ => 0,
    };

    /// <summary>An address as one number, IPv4 mapped into IPv6.</summary>
    public static UInt128 AddressOf(IPAddress address)
    {
        Span<byte> bytes = stackalloc byte[16];
        return address.AddressFamily == AddressFamily.InterNetwork && address.TryWriteBytes(bytes, out _)
            ? Mapped(BinaryPrimitives.ReadUInt32BigEndian(bytes))
            : BinaryPrimitives.ReadUInt128BigEndian(address.GetAddressBytes());
    }

    /// <summary>An IPv4 address as one number, mapped into IPv6.</summary>
    public static UInt128 Mapped(uint address) => ((UInt128)0xFFFF << 32) | address;
}
