using Ha.Core.Driver;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// The nftables table of the gate, and the frames on the loopback interface that operate it
/// (docs/internals/virtual-ip-takeover.md#the-gate).
/// </summary>
/// <remarks>
/// A frame is an IP header: its destination is the address, its source the nonce, and its hop limit the order. Netlink
/// would wait while a firewall loads, and older kernels renew no element through it.
/// </remarks>
internal static class GateRules
{
    public const int MaxFrameLength = EthernetLength + 40;

    /// <summary>Reserved for experiments (RFC 3692). Only a raw socket can send it.</summary>
    private const byte Protocol = 253;

    private const int EthernetLength = 14;

    public static readonly FilterTable Table = new("netdev", "ha_gate");

    /// <param name="closed">The addresses that are armed from the start.</param>
    public static FilterTable Of(LeaseTimes times, IReadOnlyCollection<IPAddress> addresses, IEnumerable<string> links,
        IEnumerable<IPAddress> closed)
    {
        var (body, orders, drops) = (new StringBuilder(), new StringBuilder(), new StringBuilder());
        foreach (var family in addresses.GroupBy(static address => address.AddressFamily))
        {
            var (ip, type, order) = family.Key == AddressFamily.InterNetwork
                ? ("ip", "ipv4_addr", $"ip protocol {Protocol} ip ttl")
                : ("ip6", "ipv6_addr", $"ip6 nexthdr {Protocol} ip6 hoplimit");
            var armed = string.Join(", ", closed.Intersect(family).SelectMany(KeysOf).Distinct());
            // Expired elements count towards the size until the kernel collects them.
            var set = $"type {type}; flags dynamic,timeout; size 4096; timeout";
            body.Append(CultureInfo.InvariantCulture, $$"""
                set asked_{{ip}} { {{set}} {{(long)times.Interval.TotalMilliseconds}}ms; }
                set open_{{ip}} { {{set}} {{(long)times.Gate.TotalMilliseconds}}ms; }
                set armed_{{ip}} { {{set}} 365d; {{(armed.Length > 0 ? $"elements = {{ {armed} }};" : "")}} }

                """);
            orders.Append(CultureInfo.InvariantCulture, $$"""
                {{order}} {{(int)GateOrder.Ask}} update @asked_{{ip}} { {{ip}} saddr } drop
                {{order}} {{(int)GateOrder.Renew}} {{ip}} saddr @asked_{{ip}} update @open_{{ip}} { {{ip}} daddr }
                {{order}} {{(int)GateOrder.Renew}} update @armed_{{ip}} { {{ip}} daddr } drop
                {{order}} {{(int)GateOrder.Free}} update @open_{{ip}} { {{ip}} daddr }
                {{order}} {{(int)GateOrder.Free}} update @armed_{{ip}} { {{ip}} daddr timeout 20ms } drop

                """);
            string Closed(string key) => $"{key} @armed_{ip} {key} != @open_{ip} drop\n";
            drops.Append("tcp flags & (syn|ack) == syn ").Append(Closed($"{ip} daddr"));
            if (family.Key == AddressFamily.InterNetwork) drops.Append(Closed("arp daddr ip"));
            foreach (var address in family.Key == AddressFamily.InterNetwork ? [] : family.AsEnumerable())
            {
                drops.Append("icmpv6 type nd-neighbor-solicit @th,64,128 0x").Append(new DrainRules(address).Suffix)
                    .Append(' ').Append(Closed("ip6 daddr"));
            }
        }

        var chains = links.Select((link, index) => (Name: $"gate{index}", Link: link, Rules: drops))
            .Prepend((Name: "orders", Link: "lo", Rules: orders)).Select(static chain => $"chain {chain.Name} {{ "
                + $"type filter hook ingress device \"{chain.Link}\" priority -600;\n{chain.Rules}}}");
        return Table with { Body = body.AppendJoin('\n', chains).ToString() };
    }

    /// <summary>The elements of an address. IPv6 neighbours solicit it at a multicast group (RFC 4291 2.7.1).</summary>
    public static IPAddress[] KeysOf(IPAddress address) => address.GetAddressBytes() is { Length: 16 } bytes
        ? [new(bytes), new([0xFF, 0x02, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0xFF, .. bytes.AsSpan(13)])] : [address];

    public static Span<byte> Frame(Span<byte> buffer, GateOrder order, IPAddress key, uint nonce)
    {
        var isFour = key.AddressFamily == AddressFamily.InterNetwork;
        var frame = buffer[..(EthernetLength + (isFour ? 20 : 40))];
        frame.Clear();
        // Addressed to another host, so the kernel ignores it while the table is missing.
        frame[0] = 2;
        BinaryPrimitives.WriteUInt16BigEndian(frame[12..], isFour ? (ushort)0x0800 : (ushort)0x86DD);
        var header = frame[EthernetLength..];
        if (isFour) (header[0], header[3], header[8], header[9]) = (0x45, 20, (byte)order, Protocol);
        else (header[0], header[6], header[7]) = (0x60, Protocol, (byte)order);
        BinaryPrimitives.WriteUInt32BigEndian(header[(isFour ? 12 : 8)..], nonce);
        _ = key.TryWriteBytes(header[(isFour ? 16 : 24)..], out _);
        return frame;
    }
}
