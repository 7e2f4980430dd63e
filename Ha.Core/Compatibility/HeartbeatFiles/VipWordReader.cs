using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>Reads addresses: <c>ip[/mask[/iface[:label][/broadcast]]]</c> or <c>ip/mask/broadcast</c>.</summary>
internal sealed class VipWordReader(HostFacts host, FileFindings findings)
{
    // IFNAMSIZ without the terminating zero; address labels have the same bound.
    private const int MaxLabelLength = 15;

    private const string FormV4 =
        "use `ADDRESS` or `ADDRESS/PREFIX/INTERFACE:LABEL`, for example `192.168.1.100/24/eth0:0`";

    private const string FormV6 =
        "use `IPv6addr::ADDRESS/PREFIX/INTERFACE`, for example `IPv6addr::fd00::100/64/eth0`";

    public VirtualIp? ReadV4(int line, string word, string specification)
    {
        var parts = Parts(specification);
        if (!IpText.TryParseV4(parts[0], out var address) || address == 0 || address >> 28 >= 14)
            return Reject(line, word, $"{Quote(parts[0])} is not an IPv4 address that can be assigned to a node",
                FormV4);
        if (parts.Length > 4) return Reject(line, word, "the virtual IP has more than four fields", FormV4);

        int? prefix = null;
        if (parts.Length > 1)
        {
            prefix = PrefixV4(parts[1]);
            if (prefix is null)
                return Reject(line, word,
                    $"{Quote(parts[1])} is neither a prefix length from 1 to 32 nor a netmask",
                    "use a value such as `24` or `255.255.255.0`");
            if (IsNetOrBroadcast(address, prefix.Value))
                return Reject(line, word,
                    $"{IpText.ShowV4(address)}/{prefix} is the network address or the broadcast address of its subnet",
                    "use a host address in the subnet");
        }

        var onlyBroadcast = parts.Length == 3 && char.IsAsciiDigit(parts[2][0]);
        var interfacePart = parts.Length > 2 && !onlyBroadcast ? parts[2] : null;
        var broadcastPart = onlyBroadcast ? parts[2] : parts.Length > 3 ? parts[3] : null;
        string? broadcast = null;
        if (broadcastPart is not null)
        {
            if (!IpText.TryParseV4(broadcastPart, out var parsed))
                return Reject(line, word, $"{Quote(broadcastPart)} is not a broadcast address",
                    "use a value such as `192.168.1.255`, or omit it");
            broadcast = IpText.ShowV4(parsed);
        }

        if (!TryInterface(line, word, interfacePart, out var name, out var label)) return null;
        return new VirtualIp(IpText.ShowV4(address), prefix, name, label, broadcast);
    }

    /// <summary>Reads an IPv6 specification: address, prefix length, interface.</summary>
    public VirtualIp? ReadV6(int line, string word, string specification)
    {
        var parts = Parts(specification);
        if (IpText.CanonicalV6(parts[0]) is not { } address || address == "::"
            || address.StartsWith("ff", StringComparison.Ordinal))
            return Reject(line, word, $"{Quote(parts[0])} is not an IPv6 address that can be assigned to a node",
                FormV6);
        if (parts.Length > 3) return Reject(line, word, "the virtual IP has more than three fields", FormV6);
        var prefix = parts.Length > 1 ? Prefix(parts[1], 128) : null;
        if (parts.Length > 1 && prefix is null)
            return Reject(line, word, $"{Quote(parts[1])} is not a prefix length from 1 to 128",
                "use a value such as `64`");
        if (!TryInterface(line, word, parts.Length > 2 ? parts[2] : null, out var name, out var label)) return null;
        if (label is not null)
            return Reject(line, word, "IPv6 addresses cannot have a label", $"use `{name}` without the label");
        return new VirtualIp(address, prefix, name, null, null);
    }

    // Heartbeat's scripts ignore repeated and trailing slashes.
    private static string[] Parts(string specification)
    {
        var parts = specification.Split('/');
        return [parts[0], .. parts.Skip(1).Where(part => part.Length > 0)];
    }

    private bool TryInterface(int line, string word, string? part, out string? name, out string? label)
    {
        name = null;
        label = null;
        if (part is null) return true;
        var colon = part.IndexOf(':', StringComparison.Ordinal);
        name = colon < 0 ? part : part[..colon];
        label = colon < 0 ? null : part;
        if (name.Length == 0 || name is "." or ".." || part.Length > MaxLabelLength || colon == part.Length - 1
            || part.Any(c => c is <= ' ' or >= '\u007F'))
        {
            Reject(line, word, $"{Quote(part)} is not a valid interface name or label",
                $"use a value such as `eth0` or `eth0:0`, with at most {MaxLabelLength} characters");
            return false;
        }

        if (!host.InterfaceExists(name))
        {
            findings.Warning(line, word,
                $"interface {Quote(name)} does not exist, so the virtual IP cannot start on this node",
                "use an interface that exists on every node (see `ip link`), or omit it to select one by route");
        }

        return true;
    }

    private static int? PrefixV4(string text) =>
        IpText.TryParseV4(text, out var mask) ? IpText.PrefixLength(mask) is > 0 and var length ? length : null
            : Prefix(text, 32);

    private static int? Prefix(string text, int max) =>
        text.Length <= 3 && Unsigned.TryParse(text, out int length)
            && length >= 1 && length <= max
            ? length : null;

    // Networks of one or two addresses (RFC 3021) have neither.
    private static bool IsNetOrBroadcast(uint address, int prefix) =>
        prefix < 31 && ((address & ~IpText.Mask(prefix)) == 0 || (address | IpText.Mask(prefix)) == uint.MaxValue);

    private VirtualIp? Reject(int line, string word, string problem, string advice)
    {
        findings.Error(line, word, problem, advice);
        return null;
    }
}
