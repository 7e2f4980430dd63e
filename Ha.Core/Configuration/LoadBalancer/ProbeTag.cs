using System.Buffers.Binary;
using System.Net;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The sequence numbers with which a probe asks a host's own address about a virtual IP.</summary>
public static class ProbeTag
{
    /// <summary>How many belong to one virtual IP.</summary>
    public const uint Slots = 1024;

    /// <summary>The bit that only these sequence numbers have.</summary>
    public const uint Tagged = 1u << 31;

    /// <summary>The first of them.</summary>
    public static uint Of(UInt128 vip) => Tagged | ((uint)(vip & 0xFFFFF) * Slots);

    /// <inheritdoc cref="Of(UInt128)"/>
    public static uint Of(IPAddress vip) => Of(BinaryPrimitives.ReadUInt32BigEndian(vip.GetAddressBytes().AsSpan(^4)));

    /// <summary>The nftables condition for such a probe.</summary>
    public static string Condition(IPAddress vip) => $"tcp sequence {Of(vip)}-{Of(vip) + Slots - 1}";
}
