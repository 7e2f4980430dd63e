using System.Buffers.Binary;
using System.Net;

namespace Ha.Agent.Netlink;

/// <summary>A client's TCP connection to an address of a node. Addresses are numbers, IPv4 mapped into IPv6.</summary>
/// <param name="Own">The address that the client speaks to.</param>
/// <param name="OwnPort">The port there.</param>
/// <param name="Client">The client's address.</param>
/// <param name="ClientPort">The client's port.</param>
internal readonly record struct ClientConnection(UInt128 Own, ushort OwnPort, UInt128 Client, ushort ClientPort)
{
    /// <summary>Whether an address is one of IPv4.</summary>
    public static bool IsFour(UInt128 address) => address >> 32 == 0xFFFF;

    /// <summary>The address as text.</summary>
    public static string Show(UInt128 address) => AddressOf(address).ToString();

    /// <summary>The address as the rest of the agent has them.</summary>
    public static IPAddress AddressOf(UInt128 address)
    {
        Span<byte> bytes = stackalloc byte[16];
        BinaryPrimitives.WriteUInt128BigEndian(bytes, address);
        return new IPAddress(IsFour(address) ? bytes[12..] : bytes);
    }
}
