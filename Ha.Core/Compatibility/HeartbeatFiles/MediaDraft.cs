using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>Media of ha.cf; serial lines come from <see cref="SerialDraft"/>.</summary>
internal sealed class MediaDraft(HostFacts host, ValueCheck check, FileFindings findings)
{
    private const int MaxMedia = 64;
    private const int MaxInterfaceNameLength = 15;
    private const int DefaultPort = 694;

    private readonly List<MediumDefinition> media = [];
    private int port = host.ClusterServicePort ?? DefaultPort;

    public ImmutableArray<MediumDefinition> All => [.. media];

    public void SetUdpPort(DirectiveValue value)
    {
        if (check.Number(value, 1, 65535, "port") is not { } number) return;
        if (media.Any(m => m is not (MulticastMedium or SerialMedium)) && number != port)
        {
            findings.Warning(value.Line, value.Name, "the port does not apply to the links defined above it",
                "move it above the first bcast, ucast or ucast6 line");
        }

        port = number;
    }

    public void AddBroadcast(DirectiveValue value)
    {
        if (InterfaceOf(value, value.Text) is { } name) Add(value, new BroadcastMedium(name, port));
    }

    public void AddOldBroadcast(DirectiveValue value)
    {
        check.WarnOnce(value.Line, value.Name, "this is the obsolete name of bcast", "use `bcast` instead");
        AddBroadcast(value);
    }

    public void AddUnicast(DirectiveValue value, bool ipv6)
    {
        var words = value.Tokens();
        var form = $"use `{value.Name} INTERFACE ADDRESS`, with one line per peer";
        if (words.Length < 2) check.Error(value, "the peer's address is missing", form);
        if (words.Length == 0 || InterfaceOf(value, words[0]) is not { } name || words.Length < 2) return;
        if (words.Length > 2) IgnoreRest(value, words[2], form);
        if ((ipv6 ? PeerV6(value, name, words[1]) : PeerV4(value, name, words[1])) is { } medium) Add(value, medium);
    }

    public void AddMulticast(DirectiveValue value, bool ipv6)
    {
        var words = value.Tokens();
        var example = ipv6 ? "mcast6 eth0 ff02::694 694 1 0" : "mcast eth0 239.0.0.42 694 1 0";
        if (words.Length > 5) IgnoreRest(value, words[5], $"specify exactly five values, for example `{example}`");
        if (words.Length < 5)
        {
            string[] parts = ["interface", "group", "port", "ttl", "loop"];
            check.Error(value, $"the {parts[words.Length]} is missing",
                $"specify all five values, for example `{example}`");
            if (words.Length > 0) InterfaceOf(value, words[0]);
            return;
        }

        var name = InterfaceOf(value, words[0]);
        var group = MulticastGroup(value, words[1], ipv6, example);
        var groupPort = check.Number(value with { Text = words[2] }, 1, 65535, "port");
        var ttl = check.Number(value with { Text = words[3] }, 0, 4, "ttl");
        var loop = check.Number(value with { Text = words[4] }, 0, 1, "loop");
        if (name is null || group is null || groupPort is null || ttl is null || loop is null) return;
        Add(value, new MulticastMedium(name, group, groupPort.Value, ttl.Value, loop == 1));
    }

    public void Finish()
    {
        if (media.Count > 0 || check.Failed("bcast", "udp", "ucast", "ucast6", "mcast", "mcast6", "serial")) return;
        findings.Error(0, "ucast", "no usable heartbeat link is configured",
            "add one line for each network path to the peer, for example `ucast eth0 192.168.1.203`");
    }

    public void Add(DirectiveValue value, MediumDefinition medium)
    {
        if (media.Contains(medium))
        {
            check.Ignore(value, $"duplicate link `{medium}` is ignored", "remove the duplicate");
            return;
        }

        media.Add(medium);
        if (media.Count == MaxMedia + 1)
            check.Error(value, $"more than {MaxMedia} links are configured", $"use at most {MaxMedia}");
    }

    /// <summary>Whether a word can name a host. A last label of digits only is a mistyped address.</summary>
    public static bool IsHostName(string name) =>
        name.Length is > 0 and <= 253 && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '.' or '_')
        && char.IsAsciiLetterOrDigit(name[0]) && !name.Split('.')[^1].All(char.IsAsciiDigit);

    private void IgnoreRest(DirectiveValue value, string word, string advice) => check.Ignore(value,
        $"{Quote(word)} and the rest of the line are ignored, as in Heartbeat", $"{advice}; comments start with `#`");

    private string? InterfaceOf(DirectiveValue value, string name)
    {
        if (!IsInterfaceName(name))
        {
            check.Error(value, $"{Quote(name)} is not a valid interface name",
                "use an interface listed by `ip link`");
            return null;
        }

        // A bridge, bond or driver may create the interface later; the medium is opened then.
        if (!host.InterfaceExists(name))
        {
            check.WarnOnce(value.Line, value.Name,
                $"interface {Quote(name)} does not exist on this node, so the link is down until it appears",
                "check the name against the output of `ip link`");
        }

        return name;
    }

    private MediumDefinition? PeerV4(DirectiveValue value, string interfaceName, string peer)
    {
        if (IpText.TryParseV4(peer, out var address) && IsUnicast(address))
            return new UnicastMedium(interfaceName, IpText.ShowV4(address), port);
        if (IpText.CanonicalV6(peer) is not null)
        {
            check.Error(value, $"{Quote(peer)} is an IPv6 address", "use `ucast6` instead of `ucast`");
            return null;
        }

        // A malformed address is not passed to the resolver.
        if (IsHostName(peer)) return Named(value, interfaceName, peer, ipv6: false);
        check.Error(value, $"{Quote(peer)} is not a valid IPv4 peer address or host name",
            "use the peer's IP address, for example 192.168.1.203");
        return null;
    }

    // After a power failure the DNS server may still be booting, so resolution is retried.
    private MediumDefinition Named(DirectiveValue value, string interfaceName, string peer, bool ipv6)
    {
        if ((ipv6 ? host.ResolveIPv6(peer) : host.ResolveIPv4(peer)) is { } resolved)
            return new UnicastMedium(interfaceName, resolved, port);
        findings.Passing(value.Line, value.Name,
            $"{Quote(peer)} does not currently resolve to an {(ipv6 ? "IPv6" : "IPv4")} address "
                + "(the agent keeps retrying)",
            $"use the peer's IP address, such as {(ipv6 ? "fd00::203" : "192.168.1.203")}, to avoid depending on DNS");
        return new NamedPeerMedium(interfaceName, peer, ipv6, port);
    }

    private MediumDefinition? PeerV6(DirectiveValue value, string interfaceName, string peer)
    {
        var (text, scope) = peer.IndexOf('%', StringComparison.Ordinal) is var at and >= 0
            ? (peer[..at], peer[(at + 1)..]) : (peer, interfaceName);
        if (scope != interfaceName)
        {
            check.Error(value,
                $"the address is scoped to interface {Quote(scope)}, but the link uses {interfaceName}",
                $"use `{Printable(text)}%{interfaceName}`, or omit the scope");
            return null;
        }

        if (IpText.CanonicalV6(text) is { } address)
        {
            if (address != "::" && !address.StartsWith("ff", StringComparison.Ordinal))
                return new UnicastMedium(interfaceName, address, port);
        }
        else if (IsHostName(text) && !IpText.TryParseV4(text, out _))
        {
            return Named(value, interfaceName, text, ipv6: true);
        }

        check.Error(value, $"{Quote(text)} is not a valid IPv6 peer address or host name",
            "use the peer's IP address, for example fd00::203");
        return null;
    }

    private string? MulticastGroup(DirectiveValue value, string group, bool ipv6, string example)
    {
        if (ipv6)
        {
            if (IpText.CanonicalV6(group) is { } canonical && canonical.StartsWith("ff", StringComparison.Ordinal)
                && canonical.IndexOf(':', StringComparison.Ordinal) == 4) return canonical;
        }
        else if (IpText.TryParseV4(group, out var address) && address >> 28 == 14)
        {
            return IpText.ShowV4(address);
        }

        check.Error(value, $"{Quote(group)} is not a multicast group",
            $"use an address in {(ipv6 ? "ff00::/8" : "224.0.0.0/4")}, for example `{example}`");
        return null;
    }

    private static bool IsUnicast(uint address) => address != 0 && address >> 28 < 14;

    // The kernel's rules, so that a name from the file can never be a path.
    private static bool IsInterfaceName(string name) =>
        name.Length is > 0 and <= MaxInterfaceNameLength && name is not ("." or "..")
        && name.All(c => c is > ' ' and < '\u007F' and not ('/' or ':'));
}
