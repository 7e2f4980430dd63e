using Ha.Agent.Linux.Hosting;
using Ha.Core.Primitives;

namespace Ha.Agent.Linux.Netlink;

/// <summary>Builds Ethernet frames for ARP (RFC 826, RFC 5227) and IPv6 neighbour discovery (RFC 4861).</summary>
internal static class NeighbourFrames
{
    public const ushort ArpProtocol = 0x0806;
    public const ushort Ip6Protocol = 0x86DD;

    public const ushort ArpRequest = 1;
    public const ushort ArpReply = 2;

    public const byte NeighbourSolicitation = 135;
    public const byte NeighbourAdvertisement = 136;

    /// <summary>The offset of the ARP packet or IPv6 header in a frame.</summary>
    public const int EthernetHeader = 14;

    private const int MinFrameLength = 60;
    private const int Ip6Header = 40;
    private const byte Icmp6 = 58;
    private const byte OverrideFlag = 0x20;
    private const byte RouterFlag = 0x80;
    private const byte SourceLinkLayerOption = 1;
    private const byte TargetLinkLayerOption = 2;

    /// <summary>An ARP request or neighbour solicitation. The target also learns the sender's MAC.</summary>
    /// <param name="mac">Ethernet address of the sending interface, 6 bytes.</param>
    /// <param name="source">An address of the sending interface.</param>
    public static byte[] AddressQuery(ReadOnlySpan<byte> mac, IPAddress source, IPAddress target) =>
        target.AddressFamily == AddressFamily.InterNetwork
            ? Arp(mac, ArpRequest, source, target)
            : Solicitation(mac, source, target);

    /// <summary>
    /// Checks whether an address is in use without claiming it: the sender is 0.0.0.0 (RFC 5227 2.1.1) or the
    /// unspecified address (RFC 4862 5.4.2).
    /// </summary>
    public static byte[] Probe(ReadOnlySpan<byte> mac, IPAddress address) =>
        address.AddressFamily == AddressFamily.InterNetwork
            ? Arp(mac, ArpRequest, IPAddress.Any, address)
            : Solicitation(mac, IPAddress.IPv6Any, address);

    /// <summary>The frames that announce an address to all neighbours, in sending order.</summary>
    /// <remarks>
    /// Gratuitous ARP as request and as reply (RFC 5227 section 3; some devices learn from one form only), and the
    /// unsolicited neighbour advertisement (RFC 4861 7.2.6).
    /// </remarks>
    /// <param name="mac">Ethernet address of the sending interface, 6 bytes.</param>
    /// <param name="forwards">Whether the interface forwards IPv6. Without the router flag, neighbours that use the
    /// address as their gateway drop the route (RFC 4861 7.2.5).</param>
    public static byte[][] Announcement(ReadOnlySpan<byte> mac, IPAddress address, bool forwards = false) =>
        address.AddressFamily == AddressFamily.InterNetwork
            ? [Arp(mac, ArpRequest, address, address), Arp(mac, ArpReply, address, address)]
            : [Advertisement(mac, address, forwards)];

    public static byte[][] Announcement(NetworkInterface link, IPAddress address) =>
        Announcement(link.HardwareAddress.Span, address,
            address.AddressFamily == AddressFamily.InterNetworkV6 && Forwards(link.Name));

    private static bool Forwards(string name) =>
        FileErrors.OrDefault(() => File.ReadAllText($"/proc/sys/net/ipv6/conf/{name}/forwarding").StartsWith('1'));

    public static string Text(ReadOnlySpan<byte> mac) => string.Create(mac.Length * 3 - 1, mac, static (text, mac) =>
    {
        text.Fill(':');
        for (var i = 0; i < mac.Length; i++) mac[i].TryFormat(text[(i * 3)..], out _, "x2");
    });

    private static byte[] Arp(ReadOnlySpan<byte> mac, ushort operation, IPAddress source, IPAddress target)
    {
        var frame = new byte[MinFrameLength];
        var span = frame.AsSpan();
        span[..6].Fill(0xFF);
        mac.CopyTo(span[6..]);
        BinaryPrimitives.WriteUInt16BigEndian(span[12..], ArpProtocol);

        var arp = span[EthernetHeader..];
        BinaryPrimitives.WriteUInt16BigEndian(arp, 1);
        BinaryPrimitives.WriteUInt16BigEndian(arp[2..], 0x0800);
        arp[4] = 6;
        arp[5] = 4;
        BinaryPrimitives.WriteUInt16BigEndian(arp[6..], operation);
        mac.CopyTo(arp[8..]);
        source.TryWriteBytes(arp[14..], out _);
        if (operation == ArpReply) arp.Slice(18, 6).Fill(0xFF);
        target.TryWriteBytes(arp[24..], out _);
        return frame;
    }

    private static byte[] Solicitation(ReadOnlySpan<byte> mac, IPAddress source, IPAddress target)
    {
        // Duplicate address detection has no source address, so it omits the link-layer option.
        var option = source.Equals(IPAddress.IPv6Any) ? (byte)0 : SourceLinkLayerOption;
        var wanted = target.GetAddressBytes();
        Span<byte> group = [0xFF, 0x02, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0xFF, wanted[13], wanted[14], wanted[15]];
        return Discovery(mac, source, group, NeighbourSolicitation, flags: 0, wanted, option);
    }

    private static byte[] Advertisement(ReadOnlySpan<byte> mac, IPAddress address, bool forwards)
    {
        Span<byte> allNodes = [0xFF, 0x02, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1];
        var flags = (byte)(forwards ? OverrideFlag | RouterFlag : OverrideFlag);
        return Discovery(mac, address, allNodes, NeighbourAdvertisement, flags, address.GetAddressBytes(),
            TargetLinkLayerOption);
    }

    private static byte[] Discovery(
        ReadOnlySpan<byte> mac, IPAddress source, ReadOnlySpan<byte> group, byte type, byte flags,
        ReadOnlySpan<byte> target, byte option)
    {
        var icmpLength = option == 0 ? 24 : 32;
        var frame = new byte[EthernetHeader + Ip6Header + icmpLength];
        var span = frame.AsSpan();
        span[0] = span[1] = 0x33;
        group[12..].CopyTo(span[2..]);
        mac.CopyTo(span[6..]);
        BinaryPrimitives.WriteUInt16BigEndian(span[12..], Ip6Protocol);

        var ip = span[EthernetHeader..];
        ip[0] = 0x60;
        BinaryPrimitives.WriteUInt16BigEndian(ip[4..], (ushort)icmpLength);
        ip[6] = Icmp6;
        ip[7] = 255;
        source.TryWriteBytes(ip[8..], out _);
        group.CopyTo(ip[24..]);

        var icmp = ip[Ip6Header..];
        icmp[0] = type;
        icmp[4] = flags;
        target.CopyTo(icmp[8..]);
        if (option != 0)
        {
            icmp[24] = option;
            icmp[25] = 1;
            mac.CopyTo(icmp[26..]);
        }

        BinaryPrimitives.WriteUInt16BigEndian(icmp[2..], Checksum(ip[8..40], icmp));
        return frame;
    }

    /// <summary>ICMPv6 checksum over pseudo header and message (RFC 4443 section 2.3).</summary>
    private static ushort Checksum(ReadOnlySpan<byte> addresses, ReadOnlySpan<byte> message) =>
        InternetChecksum.Of(message, InternetChecksum.Sum(addresses) + message.Length + Icmp6);
}
