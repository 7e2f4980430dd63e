using Ha.Core.Configuration;

namespace Ha.Core.Compatibility.Keepalived;

/// <summary>Reads one <c>vrrp_instance</c>: its election, addresses and routes.</summary>
internal sealed class InstanceImport
{
    private const string Bridge = "a setting of the VRRP bridge", Mac = "the parameter mac";

    private static readonly string[] AddressOptions = ["dev", "label", "brd", "broadcast", "scope"];
    private static readonly string[] RouteOptions = ["to", "via", "gw", "dev", "src", "table"];

    private readonly Statement globals;
    private readonly string? link;
    private readonly int? routerId;
    private readonly bool isStrict;
    private readonly List<string> advertised = [];
    private bool hasAddressOnLink;

    public InstanceImport(Statement block, Statement globals)
    {
        (Block, this.globals) = (block, globals);
        InterfaceLine = block.Take("interface", "the interface of the virtual IPs");
        link = InterfaceLine?.Text();
        TracksInterface = block.Take("dont_track_primary", "the parameter track_carrier")?.IsOn != true;
        routerId = block.Take("virtual_router_id", Bridge)?.Number(1, 255);
        var state = block.Take("state", "only priorities and preemption choose the owner")?.Choice("MASTER", "BACKUP");
        IsMaster = state == "MASTER";
        isStrict =
            Setting("strict_mode", "only its effect on authentication and preemption", "vrrp_strict")?.IsOn == true;
        Priority = block.Take("priority", "the node's location score")?.Number(1, 255) ?? (IsMaster ? 255 : 100);
        Interval = block.Take("advert_int", $"{Bridge}, and a third of failbackDelay")?.Seconds(0.01, 255)
            ?? TimeSpan.FromSeconds(1);
        var startsAsMaster = isStrict || state is null ? Priority == 255 : IsMaster;
        Preempts = Effective(block.Take("nopreempt", "preempt of the node's location", "preempt"),
            Priority == 255 ? "priority 255" : startsAsMaster ? "state MASTER" : null)?.Keyword != "nopreempt";
        PreemptDelay = Effective(block.Take("preempt_delay", "failbackDelay"),
            isStrict ? "vrrp_strict" : !startsAsMaster ? null : state is null ? "priority 255 and no state"
            : "state MASTER")?.Seconds(0, 1000);
        Peers = [.. block.Items("unicast_peer", Bridge).Select(static line => line.Translated(Bridge).Address(0))
            .OfType<string>()];
    }

    public Statement Block { get; }

    public string Name => Block.Value ?? "";

    public bool IsMaster { get; }

    public int Priority { get; }

    public TimeSpan Interval { get; }

    public bool Preempts { get; }

    public TimeSpan? PreemptDelay { get; }

    public ImmutableArray<string> Peers { get; private set; }

    public Statement? InterfaceLine { get; }

    /// <summary>Whether the loss of its interface's carrier is a fault.</summary>
    public bool TracksInterface { get; }

    /// <summary>After <see cref="Addresses"/>: the tracked interface, unless a virtual IP on it watches its carrier.
    /// </summary>
    public string? UnwatchedInterface => TracksInterface && !hasAddressOnLink && advertised.Count > 0 ? link : null;

    private bool IsV6 => advertised is [var first, ..] && IpText.IsV6(first);

    /// <summary>The parameters of each virtual IP, with its line.</summary>
    public IEnumerable<(Statement Line, ImmutableSortedDictionary<string, string> Parameters)> Addresses(
        MacvlanNames macvlans)
    {
        var count = Setting("garp_master_repeat", "arp_count")?.Number(1, 60);
        var refresh = Setting("garp_master_refresh", "arp_refresh")?.Number(0, 3600);
        var (vmac, others) = (Block.Take("use_vmac", Mac), Block.Take("use_vmac_addr", Mac));
        HashSet<Statement> effective = [];
        foreach (var list in (string[])["virtual_ipaddress", "virtual_ipaddress_excluded"])
        {
            foreach (var line in Block.Items(list, "virtual IPs"))
            {
                if (ReadAddress(line) is not { } vip) continue;
                if (list == "virtual_ipaddress") advertised.Add(vip.Address);
                var (mac, name) = vmac is null ? default : VirtualMac(vmac, macvlans);
                if (name is not null && vip.Interface == name) vip = vip with { Interface = link, Label = null };
                var isOnLink = vip.Interface == link;
                var own = others ?? (line.Tokens.Contains("use_vmac") ? line : null);
                if (own is not null && vip.Interface is { } parent && (!isOnLink || IpText.IsV6(vip.Address) != IsV6))
                {
                    (mac, name) = AddressMac(IpText.IsV6(vip.Address), parent, macvlans);
                    effective.Add(own);
                }
                else if (!isOnLink) (mac, name) = (null, null);
                else if (vmac is not null) effective.Add(vmac);
                hasAddressOnLink |= isOnLink;
                yield return (line, VipParameters.Write(vip).AddRange(NodeImport.Parameters(
                    (VirtualIpNumbers.AnnounceCount.Name, $"{count}"),
                    (VirtualIpNumbers.AnnounceRefresh.Name, $"{refresh}"),
                    (VirtualIpNumbers.TrackCarrier.Name, isOnLink && !TracksInterface ? "0" : null),
                    (VipParameters.Mac, mac), (VipParameters.MacInterface, name))));
            }
        }

        foreach (var unused in new[] { vmac, others }.OfType<Statement>().Except(effective))
            unused.Default("no virtual IP is on an interface that it concerns");
        if (!hasAddressOnLink)
            foreach (var line in Block.All("dont_track_primary")) line.Default("no virtual IP is on that interface");
    }

    /// <summary>The parameters of <c>ocf:heartbeat:Route</c> for each route, with its line.</summary>
    public IEnumerable<(Statement Line, ImmutableSortedDictionary<string, string> Parameters)> Routes()
    {
        foreach (var line in Block.Items("virtual_routes", "routes"))
        {
            var rest = Unpaired(line.Tokens, RouteOptions);
            if (line.After("to") is { } target) rest.Add(target);
            var (gateway, device) = (line.After("via") ?? line.After("gw"), line.After("dev"));
            if (rest is not [var destination] || (gateway ?? device) is null)
            {
                line.NotSupported("only a destination with via, dev, src and table; run 'ip route' from role hooks");
                continue;
            }

            yield return (line, NodeImport.Parameters(
                ("destination", destination is "default6" ? "::/0" : destination), ("gateway", gateway),
                ("device", device), ("source", line.After("src")), ("table", line.After("table")),
                ("family", IpText.IsV6(destination + gateway) || destination is "default6" ? "ip6" : "ip4")));
        }
    }

    /// <summary>The settings of the bridge, after <see cref="Addresses"/>; null if some are missing.</summary>
    public VrrpInstance? ToRouter(string id, string node, string group, int priority)
    {
        var version = Setting("version", Bridge)?.Number(2, 3) is var given && IsV6 ? 3 : given ?? 2;
        var password = Password(version);
        var source = Block.Take("unicast_src_ip", Bridge, "mcast_src_ip")?.Address();
        Peers = Peers.RemoveAll(peer => peer == source);
        var (four, six) = (globals.Take("vrrp_mcast_group4", Bridge), globals.Take("vrrp_mcast_group6", Bridge));
        var multicast = (Block.Take("mcast_dst_ip", Bridge) ?? (IsV6 ? six : four))?.Address();
        var isOld = Block.Take("old_unicast_checksum", Bridge) is { Value: not "never" };
        var isPlain = Setting("v3_checksum_as_v2", Bridge, "v3_checksum_as_v2")?.IsOn == true;
        if (link is null || routerId is null || advertised.Count == 0) return null;
        return new()
        {
            Id = id, Node = node, Group = group, Interface = link, RouterId = routerId.Value, Version = version,
            Priority = Priority == 255 ? 255 : Math.Clamp(priority, 1, 254),
            Interval = version == 2 ? TimeSpan.FromSeconds(Math.Max(1, Math.Floor(Interval.TotalSeconds + 0.5)))
                : TimeSpan.FromMilliseconds(Math.Min(4095, Math.Round(Interval.TotalSeconds * 100)) * 10),
            Addresses = [.. advertised.Where(address => IpText.IsV6(address) == IsV6).Distinct().Take(255)],
            Preempt = Preempts ? null : false, PreemptDelay = PreemptDelay, Password = password, Source = source,
            UnicastPeer = Peers.FirstOrDefault(), MulticastGroup = multicast,
            Checksum = isPlain ? VrrpChecksum.MessageOnly : isOld ? VrrpChecksum.MulticastHeader : null,
        };
    }

    private static List<string> Unpaired(ImmutableArray<string> tokens, string[] options)
    {
        List<string> rest = [];
        for (var i = 0; i < tokens.Length; i++)
        {
            if (options.Contains(tokens[i])) i++;
            else if (tokens[i] is not ("no_track" or "nodad" or "noprefixroute" or "use_vmac")) rest.Add(tokens[i]);
        }

        return rest;
    }

    /// <param name="obstacle">The setting with which keepalived ignores the line; null if there is none.</param>
    private static Statement? Effective(Statement? line, string? obstacle)
    {
        if (line is null or { Keyword: "preempt" } || obstacle is null) return line;
        line.Default("keepalived ignores it");
        line.Warn(ImportWarningKind.Ineffective, $"{line.Keyword} has no effect with {obstacle}, so this node takes "
            + "the addresses back at once. Change that setting to apply it");
        return null;
    }

    private Statement? Setting(string keyword, string target, string? globalKeyword = null)
    {
        var inherited = globals.Take(globalKeyword ?? $"vrrp_{keyword}", target);
        return Block.Take(keyword, target) ?? inherited;
    }

    private string? Password(int version)
    {
        if (Block.Take("authentication", $"{Bridge}; heartbeats get a new key") is not { } block) return null;
        var (type, password) = (block.Take("auth_type", Bridge), block.Take("auth_pass", Bridge)?.Text());
        if (version == 3 || isStrict) block.Default("keepalived ignores it in version 3 and in strict mode");
        else if (type?.Choice("PASS", "AH") == "AH") type.NotSupported("use PASS on both nodes before the migration");
        else if (type?.Value == "PASS") return password;
        return null;
    }

    private (string? Mac, string? Name) VirtualMac(Statement line, MacvlanNames macvlans)
    {
        var (names, prefix) =
            (line.Tokens[1..].ToLookup(IpText.IsV6), globals.Take("vmac_prefix", "mac_interface")?.Text());
        var mac = names[true].FirstOrDefault()?.ToLowerInvariant().TrimEnd(':') ?? $"00:00:5e:00:0{(IsV6 ? 2 : 1)}";
        if (mac.Length < 17) mac += $":{routerId ?? 0:x2}";
        return (mac, names[false].FirstOrDefault() ?? macvlans.Of(link ?? "", mac, prefix, routerId ?? 0));
    }

    private (string Mac, string Name) AddressMac(bool isV6, string parent, MacvlanNames macvlans)
    {
        var prefix = globals.Take("vmac_addr_prefix", "mac_interface") ?? globals.Take("vmac_prefix", "mac_interface");
        var mac = $"00:00:5e:00:0{(isV6 ? 2 : 1)}:{routerId ?? 0:x2}";
        return (mac, macvlans.Of(parent, mac, prefix?.Text(), routerId ?? 0));
    }

    private VirtualIp? ReadAddress(Statement line)
    {
        var parts = line.Keyword.Split('/', 2);
        var width = IpText.IsV6(parts[0]) ? 128 : 32;
        var prefix = parts.Length == 1 ? width
            : IpText.TryParseV4(parts[1], out var mask) ? IpText.PrefixLength(mask) : Statement.ParseNumber(parts[1]);
        if (IpText.Canonical(parts[0]) is not { } address || prefix is not >= 1 || prefix > width)
        {
            line.Invalid("it is not an IP address; if the file is a template, import the generated file");
            return null;
        }

        var (device, label) = (line.After("dev") ?? link, line.After("label"));
        var dropped = Unpaired(line.Tokens[1..], AddressOptions);
        if (line.After("scope") is not (null or "global")) dropped.Add("scope");
        var hasLabel = width == 32 && label is { Length: <= 15 }
            && label.StartsWith($"{device}:", StringComparison.Ordinal);
        if (label is not null && !hasLabel) dropped.Add($"label {label}");
        if (dropped.Count > 0)
            line.Warn(ImportWarningKind.Approximated, $"{address} is imported without {string.Join(' ', dropped)}");
        return new(address, prefix, device, hasLabel ? label : null,
            width == 32 ? IpText.Canonical(line.After("brd") ?? line.After("broadcast") ?? "") : null);
    }
}
