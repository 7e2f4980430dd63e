using Ha.Core.Primitives;

namespace Ha.Agent.Linux.Netlink;

/// <summary>The format of ICMP echo messages (RFC 792, RFC 4443).</summary>
internal static class IcmpEcho
{
    public const int HeaderLength = 8;

    public static byte RequestType(bool isV4) => (byte)(isV4 ? 8 : 128);

    public static byte ReplyType(bool isV4) => (byte)(isV4 ? 0 : 129);

    /// <summary>
    /// Writes the type and the checksum. The kernel computes that of IPv6, which covers the addresses.
    /// </summary>
    public static void FinishRequest(Span<byte> request, bool isV4)
    {
        request[..4].Clear();
        request[0] = RequestType(isV4);
        if (isV4) BinaryPrimitives.WriteUInt16BigEndian(request[2..], InternetChecksum.Of(request));
    }

    /// <summary>A raw IPv4 socket delivers the IP header too.</summary>
    public static bool TrySkipHeader(ref ReadOnlySpan<byte> datagram)
    {
        if (datagram.Length < 20 || datagram[0] >> 4 != 4) return false;
        var length = (datagram[0] & 0x0F) * 4;
        if (length < 20 || datagram.Length < length) return false;
        datagram = datagram[length..];
        return true;
    }
}
