using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Checks the parameters of <c>builtin:vip</c>, and that no address is configured twice.</summary>
internal sealed class VipChecks(DocumentFindings findings, ImmutableArray<string> nodes)
{
    // IFNAMSIZ without the terminating zero; address labels have the same bound.
    private const int MaxLabelLength = 15;

    private static readonly BuiltinParameters Parameters = new("builtin:vip",
    [
        VipParameters.Address, VipParameters.Prefix, VipParameters.Interface, VipParameters.Label,
        VipParameters.Broadcast, VipParameters.Mac, VipParameters.MacInterface,
        .. VirtualIpNumbers.All.Select(number => number.Name),
    ], VirtualIpNumbers.All);

    private readonly Dictionary<string, List<(string? Link, string At)>> uses = new(StringComparer.Ordinal);

    public void Check(string pointer, ImmutableSortedDictionary<string, string> values)
    {
        var ofNodes = values.Keys.Where(VipParameters.IsNodeInterface).ToList();
        Parameters.Check(findings, pointer, values.RemoveRange(ofNodes));
        foreach (var name in ofNodes) CheckNodeInterface(Pointer.To(pointer, name), name, values[name]);
        if (findings.IsFull) return;
        if (!values.TryGetValue(VipParameters.Address, out var text))
        {
            findings.Missing(pointer, "required parameter [address] is missing",
                "add `\"address\"`, for example `\"192.168.1.100\"`");
            return;
        }

        var at = Pointer.To(pointer, VipParameters.Address);
        var isV4 = IpText.TryParseV4(text, out var address);
        var canonical = isV4 ? IpText.ShowV4(address) : IpText.CanonicalV6(text);
        if (canonical is null || (isV4 ? address == 0 || address >> 28 >= 14
            : canonical == "::" || canonical.StartsWith("ff", StringComparison.Ordinal)))
        {
            findings.Error(at, $"{Quote(text)} is not a valid unicast IP address",
                "specify the IPv4 or IPv6 address and its prefix length separately: "
                    + "`\"address\": \"192.168.1.100\", \"prefix\": \"24\"`");
            return;
        }

        // A link-local address is unique only on its link.
        var link = !isV4 && canonical.StartsWith("fe80:", StringComparison.Ordinal)
            ? values.GetValueOrDefault(VipParameters.Interface) : null;
        if (canonical != text)
            findings.Error(at, $"{Quote(text)} is not in canonical form", $"use `\"{canonical}\"`");
        else if (FindEarlierUse(canonical, link, at) is { } earlier)
        {
            findings.Error(at, $"{Quote(canonical)} is already configured at {earlier}",
                canonical.StartsWith("fe80:", StringComparison.Ordinal)
                    ? "specify a different interface for each use of a link-local address"
                    : "configure each virtual IP only once");
        }

        CheckPrefix(pointer, values, isV4, address);
        CheckInterface(pointer, values, isV4);
        CheckMac(pointer, values);
    }

    private void CheckMac(string pointer, ImmutableSortedDictionary<string, string> values)
    {
        var mac = values.GetValueOrDefault(VipParameters.Mac);
        if (mac is not null && !IsUnicastMac(mac))
        {
            findings.Error(Pointer.To(pointer, VipParameters.Mac), $"{Quote(mac)} is not a unicast MAC address",
                "use lowercase digits, such as `\"00:00:5e:00:01:33\"`");
        }

        if (values.TryGetValue(VipParameters.MacInterface, out var name) && (mac is null || !IsInterface(name)))
        {
            findings.Error(Pointer.To(pointer, VipParameters.MacInterface),
                "this must be a valid interface name, and requires `mac`", "use a name such as `\"vrrp.51\"`");
        }
    }

    private static bool IsUnicastMac(string text) => text.Split(':') is { Length: 6 } bytes
        && bytes.All(static part => part.Length == 2 && part.All(char.IsAsciiHexDigitLower))
        && Convert.FromHexString(bytes[0])[0] % 2 == 0 && bytes.Any(static part => part != "00");

    private string? FindEarlierUse(string address, string? link, string at)
    {
        if (!uses.TryGetValue(address, out var earlier)) uses.Add(address, earlier = []);
        var clash = earlier.Find(use => use.Link is null || link is null || use.Link == link).At;
        if (clash is null) earlier.Add((link, at));
        return clash;
    }

    private void CheckPrefix(
        string pointer, ImmutableSortedDictionary<string, string> values, bool isV4, uint address)
    {
        if (values.TryGetValue(VipParameters.Prefix, out var text))
        {
            var at = Pointer.To(pointer, VipParameters.Prefix);
            var maxPrefix = isV4 ? 32 : 128;
            if (text.Length > 3 || text.StartsWith('0')
                || !Unsigned.TryParse(text, out int prefix)
                || prefix > maxPrefix)
                findings.Error(at, $"{Quote(text)} is not a prefix length from 1 to {maxPrefix}",
                    isV4 ? "use a value such as `\"24\"` for 255.255.255.0" : "use a value such as `\"64\"`");
            else if (isV4 && prefix < 31
                && ((address & ~IpText.Mask(prefix)) == 0 || (address | IpText.Mask(prefix)) == uint.MaxValue))
                findings.Error(at,
                    $"{IpText.ShowV4(address)}/{prefix} is the network or broadcast address of its subnet",
                    "use a host address in the subnet, or correct the prefix length");
        }

        if (!values.TryGetValue(VipParameters.Broadcast, out var broadcast)) return;
        if (!isV4)
            findings.Error(Pointer.To(pointer, VipParameters.Broadcast), "IPv6 has no broadcast address", "remove it");
        else if (!IpText.TryParseV4(broadcast, out var parsed) || parsed == 0)
            findings.Error(Pointer.To(pointer, VipParameters.Broadcast),
                $"{Quote(broadcast)} is not a valid broadcast address",
                "use an address such as `\"192.168.1.255\"`, or remove it");
    }

    // Only a warning, so that a node can be removed and added without an edit of every address.
    private void CheckNodeInterface(string at, string parameter, string name)
    {
        if (!IsInterface(name))
            findings.Error(at, $"{Quote(name)} is not a valid interface name", "use a name such as `\"eth0\"`");
        else if (!nodes.Any(node => VipParameters.InterfaceOf(node) == parameter))
            findings.Warning(at, $"{Quote(parameter)} names no node of the cluster", "correct the name, or remove it");
    }

    private void CheckInterface(string pointer, ImmutableSortedDictionary<string, string> values, bool isV4)
    {
        var name = values.GetValueOrDefault(VipParameters.Interface);
        if (name is not null && !IsInterface(name))
        {
            findings.Error(Pointer.To(pointer, VipParameters.Interface),
                $"{Quote(name)} is not a valid interface name",
                $"use a name of at most {MaxLabelLength} characters, such as `\"eth0\"`, and put any label in `label`");
            return;
        }

        if (!values.TryGetValue(VipParameters.Label, out var label)) return;
        var at = Pointer.To(pointer, VipParameters.Label);
        if (!isV4)
            findings.Error(at, "IPv6 addresses cannot have a label", "remove it");
        else if (name is null)
            findings.Error(at, "a label requires an interface", "add `\"interface\"`, or remove the label");
        else if (label.Length > MaxLabelLength || label.Length < name.Length + 2
            || !label.StartsWith(name + ":", StringComparison.Ordinal) || label.Any(c => c is <= ' ' or >= '\u007F'))
            findings.Error(at, $"{Quote(label)} is not a valid label for interface {name}",
                $"use a label of at most {MaxLabelLength} characters, such as `\"{name}:0\"`");
    }

    internal static bool IsInterface(string name) =>
        name.Length is > 0 and <= MaxLabelLength && name is not "." and not ".."
        && name.All(c => c is > ' ' and < '\u007F' and not '/' and not ':');
}
