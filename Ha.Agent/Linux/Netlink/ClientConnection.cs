using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

internal enum ConnectionPhase
{
    Ended,
    Handshake,
    Open,
}

/// <summary>A client's TCP connection to an address of a node. Addresses are numbers, IPv4 mapped into IPv6.</summary>
/// <remarks>Packed, because the alignment of the addresses would almost double the size of a large table.</remarks>
[StructLayout(LayoutKind.Sequential, Pack = 2)]
internal readonly record struct ClientConnection(UInt128 Own, ushort OwnPort, UInt128 Client, ushort ClientPort)
{
    /// <summary>The most connections of one node that are reset after its failure, or kept in a drain.</summary>
    public const int MaxPerNode = 250_000;

    public static bool IsIPv4(UInt128 address) => address >> 32 == 0xFFFF;

    /// <summary>Reads the 4 or 16 bytes of an address.</summary>
    public static UInt128 ReadAddress(ReadOnlySpan<byte> bytes) => bytes.Length == 4
        ? RawSocketAddress.Mapped(BinaryPrimitives.ReadUInt32BigEndian(bytes))
        : BinaryPrimitives.ReadUInt128BigEndian(bytes);

    /// <summary>Writes the 4 or 16 bytes of an address, and returns them.</summary>
    public static Span<byte> WriteAddress(Span<byte> into, UInt128 address)
    {
        if (IsIPv4(address)) BinaryPrimitives.WriteUInt32BigEndian(into, (uint)address);
        else BinaryPrimitives.WriteUInt128BigEndian(into, address);
        return into[..(IsIPv4(address) ? 4 : 16)];
    }

    public static string Show(UInt128 address) => AddressOf(address).ToString();

    public static IPAddress AddressOf(UInt128 address) => new(WriteAddress(stackalloc byte[16], address));
}
