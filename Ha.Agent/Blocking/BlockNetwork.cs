using Ha.Agent.Linux.Netlink;
using Ha.Core.Primitives;

namespace Ha.Agent.Blocking;

/// <summary>An IP address or network. IPv4 is mapped into IPv6, so its lengths begin at 96.</summary>
[StructLayout(LayoutKind.Sequential, Pack = 1)]
internal readonly record struct BlockNetwork(UInt128 Address, byte Length)
{
    public const byte HostLength = 128, MappedLength = 96;

    /// <summary>Room for the text of any network.</summary>
    public const int MaxText = 64;

    public static readonly BlockNetwork AllIPv4 = new((UInt128)0xFFFF << 32, MappedLength);

    public bool IsIPv4 => ClientConnection.IsIPv4(Address);

    /// <summary>The same on all nodes.</summary>
    public ulong Hash => Mix(Mix((ulong)(Address >> 64) ^ Length) ^ (ulong)(Address & ulong.MaxValue));

    public static BlockNetwork Of(IPAddress address) =>
        new(ClientConnection.ReadAddress(address.GetAddressBytes()), HostLength);

    /// <summary>Null if it is invalid. It keeps host bits; see <see cref="Widen"/>.</summary>
    public static BlockNetwork? TryParse(string? text)
    {
        if (text?.Split('/') is not ({ Length: 1 or 2 } parts) || !IPAddress.TryParse(parts[0], out var address))
            return null;
        // IPAddress also takes octal and short forms, brackets, ports and zones.
        var isFour = address.AddressFamily == AddressFamily.InterNetwork;
        if (isFour ? $"{address}" != parts[0] : parts[0].AsSpan().ContainsAny('[', '%')) return null;
        var length = parts is [_] ? HostLength : Unsigned.Parse<byte>(parts[1]) + (isFour ? MappedLength : 0);
        return length <= HostLength ? Of(address) with { Length = (byte)length.Value } : null;
    }

    /// <summary>The finalizer of SplitMix64.</summary>
    public static ulong Mix(ulong value)
    {
        unchecked
        {
            value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
            value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
            return value ^ (value >> 31);
        }
    }

    public static UInt128 MaskOf(byte length) => length == 0 ? 0 : UInt128.MaxValue << (HostLength - length);

    public static int Compare(BlockNetwork left, BlockNetwork right) =>
        (left.Address, left.Length).CompareTo((right.Address, right.Length));

    /// <summary>The network of that length around this one.</summary>
    public BlockNetwork Widen(byte length) => new(Address & MaskOf(length), length);

    public bool Contains(BlockNetwork other) => other.Length >= Length && other.Widen(Length) == this;

    /// <summary>Allocates nothing for IPv4, because each collection pauses the heartbeat loop.</summary>
    public Span<char> Format(Span<char> into)
    {
        var (low, invariant) = ((uint)(Address & uint.MaxValue), CultureInfo.InvariantCulture);
        var (end, suffix) = (0, 0);
        _ = IsIPv4
            ? into.TryWrite(invariant, $"{low >> 24}.{(low >> 16) & 255}.{(low >> 8) & 255}.{low & 255}", out end)
            : ClientConnection.AddressOf(Address).TryFormat(into, out end);
        if (Length < HostLength)
            _ = into[end..].TryWrite(invariant, $"/{Length - (IsIPv4 ? MappedLength : 0)}", out suffix);
        return into[..(end + suffix)];
    }

    public override string ToString() => new(Format(stackalloc char[MaxText]));

    public override int GetHashCode() => Hash.GetHashCode();
}
