using System.Buffers.Binary;
using System.Net;

namespace Ha.Core.Compatibility.Vrrp;

/// <summary>The parts of the IP header that VRRP depends on.</summary>
public sealed record VrrpEnvelope(IPAddress Source, IPAddress Destination, int HopLimit = 255)
{
    public bool IsMulticast => Destination.GetAddressBytes() is [>= 224 and < 240, _, _, _] or [0xFF, ..];
}

/// <summary>A VRRP message of version 2 (RFC 3768) or 3 (RFC 9568).</summary>
public sealed record Advertisement
{
    public const int IpProtocol = 112;

    private const int HeaderLength = 8;
    private const int PasswordLength = 8;

    public required int Version { get; init; }

    public required int RouterId { get; init; }

    /// <summary>0: the master is giving up.</summary>
    public required int Priority { get; init; }

    public required TimeSpan Interval { get; init; }

    public required ImmutableArray<IPAddress> Addresses { get; init; }

    /// <summary>0: none; 1: a clear-text password.</summary>
    public int Authentication { get; init; }

    public ulong Password { get; init; }

    public VrrpChecksum Checksum { get; init; }

    public static IPAddress DefaultGroup(bool isV6) => IPAddress.Parse(isV6 ? "ff02::12" : "224.0.0.18");

    public static Advertisement Of(VrrpInstance instance) => new()
    {
        Version = instance.Version, RouterId = instance.RouterId, Priority = instance.Priority,
        Interval = instance.Interval, Addresses = [.. instance.Addresses.Select(IPAddress.Parse)],
        Authentication = instance.Password is null ? 0 : 1, Checksum = instance.Checksum ?? default,
        Password = BinaryPrimitives.ReadUInt64BigEndian(
            Encoding.UTF8.GetBytes((instance.Password ?? "").PadRight(PasswordLength, '\0'))),
    };

    /// <summary>Null unless the type, length and checksum are valid. Never throws.</summary>
    public static Advertisement? Read(ReadOnlySpan<byte> message, VrrpEnvelope envelope)
    {
        if (message.Length < HeaderLength || message[0] is not (0x21 or 0x31)) return null;
        var (version, size) = (message[0] >> 4, envelope.Source.GetAddressBytes().Length);
        var end = HeaderLength + (message[3] * size);
        var interval = version == 2 ? message[5] * 100 : BinaryPrimitives.ReadUInt16BigEndian(message[4..]) & 0xFFF;
        if (message.Length != end + (version == 2 ? PasswordLength : 0) || interval == 0
            || FindChecksum(message, envelope) is not { } checksum) return null;
        return new()
        {
            Version = version, RouterId = message[1], Priority = message[2], Checksum = checksum,
            Interval = TimeSpan.FromMilliseconds(interval * 10),
            Addresses =
                [.. message[HeaderLength..end].ToArray().Chunk(size).Select(static bytes => new IPAddress(bytes))],
            Authentication = version == 2 ? message[4] : 0,
            Password = version == 2 && message[4] == 1 ? BinaryPrimitives.ReadUInt64BigEndian(message[end..]) : 0,
        };
    }

    public byte[] Write(VrrpEnvelope envelope)
    {
        byte[] message =
        [
            (byte)((Version << 4) | 1), (byte)RouterId, (byte)Priority, (byte)Addresses.Length, 0, 0, 0, 0,
            .. Addresses.SelectMany(static address => address.GetAddressBytes()),
            .. new byte[Version == 2 ? PasswordLength : 0],
        ];
        var timing = Version == 2 ? (Authentication << 8) | (int)Interval.TotalSeconds
            : Interval.TotalMilliseconds / 10;
        BinaryPrimitives.WriteUInt16BigEndian(message.AsSpan(4), (ushort)timing);
        if (Version == 2) BinaryPrimitives.WriteUInt64BigEndian(message.AsSpan(^PasswordLength), Password);
        BinaryPrimitives.WriteUInt16BigEndian(message.AsSpan(6), Sum(message, envelope, Checksum));
        return message;
    }

    private static VrrpChecksum? FindChecksum(ReadOnlySpan<byte> message, VrrpEnvelope envelope)
    {
        foreach (var kind in Enum.GetValues<VrrpChecksum>())
        {
            if (Sum(message, envelope, kind) == 0) return kind;
        }

        return null;
    }

    // The pseudo-headers of IPv4 and IPv6 differ only in zeros, which do not change the sum.
    private static ushort Sum(ReadOnlySpan<byte> message, VrrpEnvelope envelope, VrrpChecksum kind)
    {
        var source = envelope.Source.GetAddressBytes();
        if (source.Length == 16) kind = VrrpChecksum.PseudoHeader;
        if (message[0] >> 4 != 3 || kind == VrrpChecksum.MessageOnly) return InternetChecksum.Of(message);
        var destination = kind == VrrpChecksum.PseudoHeader ? envelope.Destination : DefaultGroup(isV6: false);
        var addresses = InternetChecksum.Sum([.. source, .. destination.GetAddressBytes()]);
        return InternetChecksum.Of(message, addresses + IpProtocol + message.Length);
    }
}
