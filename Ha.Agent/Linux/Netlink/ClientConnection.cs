namespace Ha.Agent.Linux.Netlink;

/// <summary>A client's TCP connection to an address of a node. Addresses are numbers, IPv4 mapped into IPv6.</summary>
internal readonly record struct ClientConnection(UInt128 Own, ushort OwnPort, UInt128 Client, ushort ClientPort)
{
    public static bool IsIPv4(UInt128 address) => address >> 32 == 0xFFFF;

    public static string Show(UInt128 address) => AddressOf(address).ToString();

    public static IPAddress AddressOf(UInt128 address)
    {
        Span<byte> bytes = stackalloc byte[16];
        BinaryPrimitives.WriteUInt128BigEndian(bytes, address);
        return new IPAddress(IsIPv4(address) ? bytes[12..] : bytes);
    }
}
