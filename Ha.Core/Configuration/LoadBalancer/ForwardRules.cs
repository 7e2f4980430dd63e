using System.Net;
using System.Numerics;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The counters that the kernel has for each server of a forwarded service.</summary>
public enum FlowCounter
{
    /// <summary>The first packets of connections.</summary>
    Chosen,

    /// <summary>Those of them that come from another host, and therefore meet the forward chain.</summary>
    Remote,

    /// <summary>Those of them that have passed it.</summary>
    Passed,

    Sent,

    /// <summary>The replies to other hosts, after the firewall.</summary>
    Received,

    /// <summary>The replies to programs on this node.</summary>
    Returned,

    /// <summary>The first replies of connections, before the firewall.</summary>
    Replied,

    /// <summary>The ICMP errors with which a server reports a closed UDP port.</summary>
    Rejected,
}

/// <summary>Renders the nftables table of the forwarded services (docs/internals/forwarding.md).</summary>
public sealed class ForwardRules
{
    public const string Table = "ha_forward";

    /// <summary>With so many source ports, connections to one server stay distinct.</summary>
    public const int SourcePorts = 65536 - 1024;

    /// <summary>The unusual values of the MSS that mark the SYN of a probe. Neither leads to a server.</summary>
    public const int KernelProbeSize = 1001, ProcessProbeSize = 1002;

    private const int SourceBuckets = 256, MaxTurns = 4096;

    private readonly OrderedDictionary<string, List<string>> parts = new(StringComparer.Ordinal);
    private readonly bool setsTimeouts;

    /// <param name="unrouted">Conditions for the packets that the host would not forward by itself.</param>
    /// <param name="setsTimeouts">False for a kernel without timeout objects.</param>
    public ForwardRules(IEnumerable<SelectedServers> services, IEnumerable<string> unrouted, bool setsTimeouts = true)
    {
        this.setsTimeouts = setsTimeouts;
        Add("chain services", $"tcp option maxseg size {{ {KernelProbeSize}, {ProcessProbeSize} }} accept");
        Add("chain arriving", "type nat hook prerouting priority -110;", "fib daddr type local jump services");
        Add("chain local", "type nat hook output priority -110;", "fib daddr type local jump services");
        List<uint> ids = [.. services.SelectMany(static one => one.Service.Servers).Select(static one => one.Id)];
        Add("chain replying", "type filter hook forward priority -500;");
        Count("chain replying", $"ct status & assured == 0 ct direction reply {IsForwarded} ",
            FlowCounter.Replied, ids);
        Add("chain guard", ["type filter hook forward priority 0;", $"{IsForwarded} accept",
            .. unrouted.Select(static condition => $"{condition} drop")]);
        Add("chain untranslated", "type filter hook input priority -10;", "ct state established,related accept",
            $"tcp option maxseg size {ProcessProbeSize} accept");
        var others = $"ct mark & {Hex(FlowMark.PrefixMask)} != {Hex(FlowMark.Prefix)} accept";
        Add("chain counting", "type filter hook postrouting priority 0;", others);
        Add("chain leaving", "type nat hook postrouting priority 90;", others);
        AddProbes([.. ForwardProbe.Of(services).DistinctBy(static probe => probe.Id)]);
        Count("chain counting", "ct direction original ", FlowCounter.Sent, ids);
        Count("chain counting", "ct direction reply ", FlowCounter.Received, ids);
        CountRejections(services);
        Add("chain returning", "type filter hook input priority 0;", others);
        Count("chain returning", "", FlowCounter.Returned, ids);

        // A program on this node does not outlive it, and must not depend on where the virtual IP is.
        Add("chain leaving", $"fib saddr type local ct mark set ct mark & {Hex(~FlowMark.Mirrored)} masquerade");
        Count("chain leaving", "", FlowCounter.Passed, ids);
        AddUnknown();
        AddArrivals();
        foreach (var selected in services)
        {
            foreach (var family in selected.Service.Listeners.GroupBy(static listener => listener.Address.IsIPv6))
                AddService(selected, family.Key, family);
        }
    }

    /// <summary>The condition by which a firewall can recognize forwarded connections.</summary>
    public static string IsForwarded => $"ct mark & {Hex(FlowMark.PrefixMask)} == {Hex(FlowMark.Prefix)}";

    /// <summary>The set with the address and the mark of each other host that has just connected.</summary>
    public static string Arrivals(bool isSix) => $"arrivals_{Ip(isSix)}";

    public static string CounterName(FlowCounter counter, uint id) => $"{counter}_{id:x}".ToLowerInvariant();

    /// <summary>Conditions for the TCP packets of mirrored connections that arrive for a virtual IP.</summary>
    public static IEnumerable<string> MirroredPackets(IEnumerable<ForwardedService> services, string address) => (
        from service in services
        where service.IsMirrored
        from listener in service.Listeners
        where listener.UsesTcp && listener.Address.Host == address
        from condition in Replies(service, listener).Prepend(Requests(listener, "tcp"))
        select condition).Distinct();

    /// <summary>Replaces the rules atomically. Counters and timeouts stay, because connections refer to them.</summary>
    /// <param name="present">The chains and objects that the table has, such as <c>chain services</c>.</param>
    public string ToScript(IEnumerable<string> present)
    {
        var script = new StringBuilder($"add table inet {Table}\nflush table inet {Table}\n");
        foreach (var part in present.Except(parts.Keys))
            script.Append($"delete {part.Insert(part.LastIndexOf(' '), $" inet {Table}")}\n");
        script.Append($"table inet {Table} {{\n");
        foreach (var (part, lines) in parts.OrderBy(static part => part.Key.Split(' ') is ["chain", _]))
            script.Append($"  {part} {{\n{string.Concat(lines.Select(static line => $"    {line}\n"))}  }}\n");
        return script.Append("}\n").ToString();
    }

    private static string Hex(uint value) => $"0x{value:x}";

    private static string Ip(bool isSix) => isSix ? "ip6" : "ip";

    private static string Set<T>(IEnumerable<T> elements) => $"{{ {string.Join(", ", elements)} }}";

    private static string Ports(ServiceListener listener) =>
        $"{listener.Address.Port}{(listener.IsRange ? $"-{listener.Address.Port + listener.Ports - 1}" : "")}";

    private static string To(HostPort address) => $"{Ip(address.IsIPv6)} daddr {address.Host}";

    private static string Requests(ServiceListener listener, string protocol) =>
        $"{To(listener.Address)} {protocol} dport {Ports(listener)}";

    private static IEnumerable<string> Replies(ForwardedService service, ServiceListener listener) =>
        from server in service.Servers
        where server.Address.IsIPv6 == listener.Address.IsIPv6
        group server.Address.Host by service.KeepsPort ? Ports(listener) : $"{server.Address.Port}" into hosts
        select $"{To(listener.Address)} {Ip(listener.Address.IsIPv6)} saddr {Set(hosts.Distinct())} "
            + $"tcp sport {hosts.Key}";

    // nft rejects overlapping networks in a set.
    private static List<IPNetwork> Outermost(ImmutableArray<IPNetwork> networks, bool isSix)
    {
        List<IPNetwork> kept = [];
        foreach (var network in networks.OrderBy(static network => network.PrefixLength))
        {
            if (network.BaseAddress.GetAddressBytes().Length == (isSix ? 16 : 4)
                && !kept.Exists(outer => outer.Contains(network.BaseAddress))) kept.Add(network);
        }

        return kept;
    }

    private static string Choice(BalanceMethod? method, List<ForwardedServer> targets)
    {
        if (targets is [var only]) return Goto(only);
        if (method == BalanceMethod.Source)
        {
            return $"jhash {Ip(targets[0].Address.IsIPv6)} saddr mod {SourceBuckets} seed 0x1 vmap " + Set(
                Enumerable.Range(0, SourceBuckets).Select(bucket => $"{bucket} : {Goto(OwnerOf(bucket, targets))}"));
        }

        var unit = (int)targets.Aggregate(
            BigInteger.Zero, static (divisor, server) => BigInteger.GreatestCommonDivisor(divisor, server.Weight));

        // Each server's turns are spread over the cycle, so that a few connections are divided by weight too.
        var turns = (
            from server in targets
            from turn in Enumerable.Range(0, server.Weight / unit)
            orderby (turn + 0.5) / server.Weight
            select server).Take(MaxTurns).ToList();
        return $"numgen {(method == BalanceMethod.Random ? "random" : "inc")} mod {turns.Count} vmap "
            + Set(turns.Select(static (server, turn) => $"{turn} : {Goto(server)}"));
    }

    // Rendezvous hashing: a change of one server moves no client between the others.
    private static ForwardedServer OwnerOf(int bucket, List<ForwardedServer> targets) => targets.MaxBy(server =>
        Math.Log((Convert.ToInt64(ProxyNames.Digest($"{bucket} {server.Address}"), 16) + 1.0)
            / (1L << 48)) / server.Weight)!;

    private static string Goto(ForwardedServer server) => $"goto server_{server.Id:x}";

    private void Add(string part, params IEnumerable<string> lines)
    {
        parts.TryAdd(part, []);
        parts[part].AddRange(lines);
    }

    private void Count(string chain, string condition, FlowCounter counter, List<uint> ids)
    {
        if (ids.Count == 0) return;
        foreach (var id in ids) Add($"counter {CounterName(counter, id)}");
        Add(chain, $"{condition}counter name ct mark & {Hex(FlowMark.IdMask)} map "
            + Set(ids.Select(id => $"{Hex(id)} : \"{CounterName(counter, id)}\"")));
    }

    // In a port range, a closed port says nothing about the others.
    private void CountRejections(IEnumerable<SelectedServers> services)
    {
        List<uint> ids =
        [
            .. from selected in services
               where selected.Service is { KeepsPort: false, Definition: var definition }
                   && ForwardedService.AgentCheckOf(definition)?.Type == ServerCheckType.Udp
               from server in selected.Service.Servers
               select server.Id,
        ];
        foreach (var icmp in (ReadOnlySpan<string>)["icmp", "icmpv6"])
        {
            Count("chain counting", $"ct direction reply {icmp} type destination-unreachable "
                + $"{icmp} code port-unreachable ", FlowCounter.Rejected, ids);
        }
    }

    // All probes of a protocol look alike, so the services take turns.
    private void AddProbes(List<ForwardProbe> probes)
    {
        foreach (var alike in probes.GroupBy(static probe => (probe.Server.IsIPv6, probe.Protocol)))
        {
            Add("chain arriving", $"{(alike.Key.IsIPv6 ? "ip6 hoplimit" : "ip ttl")} {ForwardProbe.Ttl} "
                + $"{alike.Key.Protocol} dport {ForwardProbe.Port} fib daddr type local numgen inc mod {alike.Count()} "
                + $"vmap {Set(alike.Select(static (probe, turn) => $"{turn} : goto probe_{probe.Id}"))}");
        }

        foreach (var probe in probes)
        {
            Add($"counter {probe.ArrivedCounter}");
            Add($"counter {probe.PassedCounter}");
            Add($"chain probe_{probe.Id}", $"counter name \"{probe.ArrivedCounter}\"",
                $"ct mark set {Hex(FlowMark.Probe)}",
                $"meta l4proto {probe.Protocol} dnat {Ip(probe.Server.IsIPv6)} to {probe.Server}");
            Add("chain probed", $"{To(probe.Server)} {probe.Protocol} dport {probe.Server.Port} "
                + $"counter name \"{probe.PassedCounter}\"");
        }

        Add("chain counting", $"ct mark {Hex(FlowMark.Probe)} goto probed");
        Add("chain probed", "drop");
    }

    // A client that has passed is gone two readings later.
    private void AddArrivals()
    {
        foreach (var (isSix, type) in (ReadOnlySpan<(bool, string)>)[(false, "ipv4_addr"), (true, "ipv6_addr")])
            Add($"set {Arrivals(isSix)}", $"type {type} . mark; flags dynamic,timeout; size 1024; timeout 1500ms;");
    }

    // The copy of a young connection may arrive after its packets, so these are dropped for a while before the reset.
    private void AddUnknown()
    {
        foreach (var (ip, type) in (ReadOnlySpan<(string, string)>)[("ip", "ipv4_addr"), ("ip6", "ipv6_addr")])
        {
            var (key, kind) = ($"{ip} saddr . tcp sport . tcp dport",
                $"type {type} . inet_service . inet_service; flags dynamic,timeout; size 65536;");
            Add($"set awaited_{ip}", $"{kind} timeout 500ms;");
            Add($"set seen_{ip}", $"{kind} timeout 2m;");
            Add("chain unknown", $"{key} != @seen_{ip} add @seen_{ip} {{ {key} }} add @awaited_{ip} {{ {key} }}",
                $"{key} @awaited_{ip} drop");
        }

        Add("chain unknown", "meta l4proto tcp reject with tcp reset");
    }

    private void AddService(SelectedServers selected, bool isSix, IEnumerable<ServiceListener> listeners)
    {
        var (service, ip) = (selected.Service, Ip(isSix));
        var name = $"service_{service.Id}_{ip}";
        var targets = selected.Targets.Where(server => server.Address.IsIPv6 == isSix).ToList();
        var (chain, allowed) = ($"chain {name}", Outermost(service.Allowed, isSix));
        foreach (var listener in listeners) AddListener(service, listener, name);
        foreach (var server in service.Servers.Where(server => server.Address.IsIPv6 == isSix))
            AddServer(service, server);
        Add(chain);
        if (targets.Count == 0 || service.Definition.Maintenance == true
            || (allowed.Count == 0 && !service.Allowed.IsEmpty)) return;
        if (Outermost(service.Denied, isSix) is [_, ..] denied) Add(chain, $"{ip} saddr {Set(denied)} accept");
        if (allowed.Count > 0) Add(chain, $"{ip} saddr != {Set(allowed)} accept");
        foreach (var protocol in setsTimeouts ? ForwardedService.ProtocolsOf(service.Definition) : [])
            Add(chain, $"meta l4proto {protocol} ct timeout set \"{AddTimeout(service, protocol, ip)}\"");
        Add(chain, Choice(service.Definition.Balance, targets));
    }

    // A client that the service's chain does not translate is rejected, and leaves no entry.
    private void AddListener(ForwardedService service, ServiceListener listener, string chain)
    {
        const string Opens = "tcp flags & (syn|ack|fin|rst) == syn";
        var (tcp, udp, vip) = (Requests(listener, "tcp"), Requests(listener, "udp"), listener.Address);
        if (listener.UsesTcp)
        {
            Add("chain services", $"{tcp} {Opens} goto {chain}");

            // The response precedes the firewall's input chain, which does not affect the clients either.
            var atOwnAddress = $"meta nfproto {(vip.IsIPv6 ? "ipv6" : "ipv4")} tcp dport {Ports(listener)} "
                + ProbeTag.Condition(IPAddress.Parse(vip.Host));
            foreach (var probe in (ReadOnlySpan<string>)[tcp, atOwnAddress])
                Add("chain untranslated", $"{probe} {Opens} tcp option maxseg size {KernelProbeSize} synproxy");
            Add("chain untranslated", $"{tcp} {Opens} reject with tcp reset");
            Add("chain untranslated", !service.IsMirrored ? [] : Replies(service, listener)
                .SelectMany(static reply => new[] { $"{reply} socket wildcard 0 accept", $"{reply} goto unknown" })
                .Append($"{tcp} goto unknown"));
        }

        if (listener.UsesUdp)
        {
            Add("chain services", $"{udp} goto {chain}");
            Add("chain untranslated", $"{udp} reject");
        }

        // Replies must follow the virtual IP. Without mirroring, they must not, so that the former owner can drain.
        var source = !service.IsMirrored ? "masquerade"
            : $"snat {Ip(vip.IsIPv6)} to {vip with { Port = 65536 - SourcePorts }}-65535";
        if (service.Definition.PreserveClientAddress == true) return;
        Add("chain leaving", ForwardedService.ProtocolsOf(service.Definition).Select(protocol =>
            $"meta l4proto {protocol} ct original {To(vip)} ct original proto-dst {Ports(listener)} {source}"));
    }

    private void AddServer(ForwardedService service, ForwardedServer server)
    {
        var (chosen, remote) = (CounterName(FlowCounter.Chosen, server.Id), CounterName(FlowCounter.Remote, server.Id));
        var address = server.Address;
        Add($"counter {chosen}");
        Add($"counter {remote}");
        Add($"chain server_{server.Id:x}", $"counter name \"{chosen}\"",
            $"ct mark set {Hex(FlowMark.Prefix | (service.IsMirrored ? FlowMark.Mirrored : 0) | server.Id)}",
            $"fib saddr type != local counter name \"{remote}\" "
            + $"update @{Arrivals(address.IsIPv6)} {{ {Ip(address.IsIPv6)} saddr . ct mark }}",
            $"meta l4proto {{ tcp, udp }} dnat {Ip(address.IsIPv6)} to {(service.KeepsPort ? address.Host : address)}");
    }

    // The kernel's two minutes of TIME_WAIT would limit a server to 500 connections a second.
    private string AddTimeout(ForwardedService service, string protocol, string ip)
    {
        var seconds = (long)Math.Ceiling(service.Timeout(protocol == "udp").TotalSeconds);
        var (name, policy) = ($"idle_{protocol}_{ip}_{seconds}", protocol == "udp"
            ? $"unreplied: {seconds}, replied: {seconds}" : $"established: {seconds}, time_wait: 5, close: 2");
        parts[$"ct timeout {name}"] = [$"protocol {protocol}; l3proto {ip}; policy = {{ {policy} }};"];
        return name;
    }
}
