using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Compatibility.Keepalived;

/// <summary>
/// Converts <c>virtual_server</c> blocks. A checker inherits from its real server and virtual server.
/// </summary>
internal sealed class VirtualServerImport(Statement root, ScriptImport scripts, TrackImport tracks)
{
    private static readonly string[] Checkers =
    [
        "TCP_CHECK", "HTTP_GET", "SSL_GET", "MISC_CHECK", "DNS_CHECK", "PING_CHECK", "SMTP_CHECK", "FILE_CHECK",
        "UDP_CHECK",
    ];

    private readonly UniqueIds ids = new();

    public ImmutableArray<VirtualServer> Read(string node)
    {
        foreach (var group in root.All("virtual_server_group")) group.Default("no virtual server uses it");
        return [.. root.All("virtual_server").SelectMany(ReadService).Take(VirtualServerShapes.MaxVirtualServers + 1)
            .Select(service => service with { Nodes = [node] })];
    }

    private static int? PortAt(Statement line, int index) =>
        Statement.ParseNumber(line.Tokens.ElementAtOrDefault(index)) is > 0 and <= 65535 and var port ? port : null;

    private static ForwardingMethod? Forwarding(
        Statement block, string keyword = "lvs_method", string? synonym = "lb_kind")
    {
        var line = block.Take(keyword, "forwarding", synonym);
        if (line?.After("type") is "gue" or "gre")
            line.NotSupported("tunnels use IP-in-IP; manage others with ipvsadm");
        return line?.Choice("NAT", "DR", "TUN") switch
        {
            "NAT" => ForwardingMethod.Nat, "DR" => ForwardingMethod.Direct, "TUN" => ForwardingMethod.Tunnel, _ => null,
        };
    }

    private static List<(string? Address, int? Port, int? Mark)> Listeners(Statement line, int index)
    {
        if (line.After("fwmark") is { } mark && Statement.ParseNumber(mark) is > 0 and var number)
            return [(null, null, number)];
        var port = PortAt(line, index + 1) ?? 0;
        if (line.Tokens.ElementAtOrDefault(index)?.Split('-') is [var from, var to]
            && IpText.TryParseV4(from, out var first)
            && Statement.ParseNumber(to) is <= 255 and { } last && last >= (first & 255))
        {
            return [.. Enumerable.Range(0, last - (int)(first & 255) + 1)
                .Select(offset => ((string?)IpText.ShowV4(first + (uint)offset), (int?)port, (int?)null))];
        }

        return line.Address(index) is { } address ? [(address, port, null)] : [];
    }

    private IEnumerable<VirtualServer> ReadService(Statement block)
    {
        block.Translated("an entry of virtualServers");
        var protocol = block.Take("protocol", "protocol")?.Choice("TCP", "UDP", "SCTP");
        if (protocol == "SCTP")
        {
            block.NotSupported("mark SCTP packets in the firewall, and use a virtual server with firewallMark");
            return [];
        }

        var persistence = block.Take("persistence_timeout", "persistence");
        var service = new VirtualServer
        {
            Id = "", Protocol = protocol == "UDP" ? TransportProtocol.Udp : null, Forwarding = Forwarding(block),
            Scheduler = block.Take("lvs_sched", "scheduler", "lb_algo")?.Choice([.. VirtualServerShapes.Schedulers]),
            Persistence = persistence is { Value: null } ? TimeSpan.FromMinutes(6)
                : persistence?.Number(0, 2_678_400) is > 0 and var seconds ? TimeSpan.FromSeconds(seconds) : null,
            OnePacket = block.Take("ops", "onePacket") is not null && protocol == "UDP" ? true : null,
            Quorum = block.Take("quorum", "quorum")?.Number(1, int.MaxValue),
            Quiesce = block.All("real_server").Append(block)
                .Select(static scope => scope.Take("inhibit_on_failure", "quiesce"))
                .ToList().Exists(static line => line?.IsOn == true) ? true : null,
            Hooks = [.. Hooks(block, "quorum_up", "quorum_down")], Servers = [],
        };
        var listeners = block.Value != "group" ? Listeners(block, 1) : GroupListeners(block);
        return listeners.Select(listener => WithServers(block, service with
        {
            Id = ids.Next(listener.Mark is { } mark ? $"fwmark-{mark}"
                : $"{(protocol == "UDP" ? "udp" : "tcp")}-{listener.Address}-{listener.Port}"),
            Address = listener.Address, Port = listener.Port, FirewallMark = listener.Mark,
            Persistence = service.Persistence ?? (listener.Port == 0 ? TimeSpan.FromMinutes(6) : null),
        })).TakeWhile(static complete => !complete.Servers.IsEmpty);
    }

    private IEnumerable<(string? Address, int? Port, int? Mark)> GroupListeners(Statement block)
    {
        var group = root.All("virtual_server_group").Find(other => other.Value == block.After("group"));
        if (group is null) block.Invalid("no virtual_server_group has this name");
        return group?.Translated("one virtual server for each address").Children
            .SelectMany(static line => Listeners(line.Translated("an entry of virtualServers"), 0)) ?? [];
    }

    private VirtualServer WithServers(Statement block, VirtualServer service)
    {
        var timing = CheckerSettings.Read(block, null);
        var servers = new OrderedDictionary<(string, int?), RealServer>();
        foreach (var line in block.All("real_server").Concat(block.All("sorry_server")))
        {
            var isBackup = line.Keyword == "sorry_server";
            if (line.Translated(isBackup ? "a backup server" : "a real server").Address() is not { } address) continue;
            var forwarding = isBackup ? Forwarding(block, "sorry_server_lvs_method", null) : Forwarding(line);
            var (port, inherited) = (PortAt(line, 2), CheckerSettings.Read(line, timing));
            var server = new RealServer
            {
                Address = address, Forwarding = forwarding, Backup = isBackup ? true : null,
                Port = (forwarding ?? service.Forwarding ?? default) == ForwardingMethod.Nat ? port : null,
                Weight = line.Take("weight", "weight")?.Number(0, 65535),
                Hooks = [.. Hooks(line, "notify_up", "notify_down")],
                Checks = [.. line.All(Checkers)
                    .SelectMany(checker => Checks(checker, address, port ?? service.Port, inherited))],
            };
            if (!servers.TryAdd((address, server.Port ?? service.Port), server))
                line.Invalid("the server is listed twice");
        }

        if (servers.Count == 0) block.Invalid("it has no real server");
        return service with { Servers = [.. servers.Values] };
    }

    private IEnumerable<ServerHook> Hooks(Statement block, string up, string down)
    {
        foreach (var (keyword, on) in new[] { (up, ServerTransition.Up), (down, ServerTransition.Down) })
        {
            if (block.Take(keyword, "a server hook") is { } line && scripts.Notification(line) is var (command, user))
                yield return new() { On = on, Command = command, User = user };
        }
    }

    private List<RealServerCheck> Checks(Statement checker, string address, int? port, CheckerSettings inherited)
    {
        var settings = CheckerSettings.Read(checker.Translated("a check of the real server"), inherited);
        address = checker.Take("connect_ip", "the parameter address")?.Address() ?? address;
        port = checker.Take("connect_port", "the port of the check")?.Number(1, 65535) ?? port;
        var network = NodeImport.Parameters(
            (CheckParameters.Source, checker.Take("bindto", "the parameter source")?.Address()),
            (CheckParameters.Interface, checker.Take("bind_if", "the parameter interface")?.Text()));
        switch (checker.Keyword)
        {
            case "MISC_CHECK":
                return scripts.Check(checker, "misc_path") is { } command ? [settings.For(CheckKind.Exec, command)]
                    : [];
            case "FILE_CHECK" when tracks.FindFile(
                checker.Take("track_file", "a check of type file")?.Text() ?? "") is { } file:
                return [settings.For(CheckKind.File, file)];
            case "PING_CHECK":
                return [settings.For(CheckKind.Ping, network.Add(CheckParameters.Address, address))];
            case "DNS_CHECK" when port > 0:
                return Dns(checker, settings,
                    network.Add(CheckParameters.Server, address).Add(CheckParameters.Port, $"{port}"));
            case "UDP_CHECK" when port > 0:
                return [settings.For(CheckKind.Udp, network.AddRange(NodeImport.Parameters(
                    (CheckParameters.Address, address), (CheckParameters.Port, $"{port}"),
                    (CheckParameters.Payload, Bytes(checker.Take("payload", "the parameter payload"))),
                    (CheckParameters.Reply, checker.Take("require_reply", "the parameter reply") is not { } reply ? null
                        : Bytes(reply) is { Length: > 0 } bytes ? bytes : CheckParameters.AnyReply))))];
            case "TCP_CHECK" or "SMTP_CHECK" when port > 0:
                if (checker.Keyword == "SMTP_CHECK")
                    checker.Warn(ImportWarningKind.Approximated, "the check only connects, and sends no SMTP greeting");
                return [settings.For(
                    CheckKind.Tcp, network.Add(CheckParameters.Address, address).Add(CheckParameters.Port, $"{port}"))];
            case "HTTP_GET" or "SSL_GET" when port > 0 && checker.All("url") is [_, ..] urls:
                return urls.ConvertAll(url => settings.For(CheckKind.Http,
                    network.AddRange(
                        Http(url, checker.Keyword == "SSL_GET", new(address, port.Value), settings.Host))));
            default:
                checker.Invalid("it lacks its port, url or file, so keepalived does not run it either");
                return [];
        }
    }

    // A single digit at the end of a word is a byte of its own.
    private static string? Bytes(Statement? line)
    {
        var text = string.Concat((line?.Tokens[1..] ?? []).Select(static word =>
            word.Length % 2 == 0 ? word : word.Insert(word.Length - 1, "0"))).ToLowerInvariant();
        if (text.All(digit => char.IsAsciiHexDigit(digit) || (digit == 'x' && line!.Keyword != "payload"))) return text;
        line!.Invalid("it is not a hexadecimal string");
        return null;
    }

    private static List<RealServerCheck> Dns(
        Statement checker, CheckerSettings settings, ImmutableSortedDictionary<string, string> target)
    {
        var record =
            checker.Take("type", "the parameter record")?.Choice("a", "aaaa", "ns", "cname", "soa", "ptr", "mx", "txt");
        if (checker.Take("name", "the parameter name")?.Text() is { } name and not ".")
            return [settings.For(
                CheckKind.Dns, target.Add(CheckParameters.Name, name).Add(CheckParameters.Record, record ?? "soa"))];
        checker.NotSupported("the root zone cannot be queried; add a name for which the server has a record");
        return [];
    }

    private static ImmutableSortedDictionary<string,
        string> Http(Statement url, bool isTls, HostPort server, string? host)
    {
        var path = url.Translated("a check of type http").Take("path", "the parameter url")?.Text() ?? "/";
        host = (url.Take("virtualhost", "the parameter url")?.Text() ?? host)?.Split(':')[0] ?? server.Host;
        var statuses =
            url.All("status_code").SelectMany(static line => line.Translated("the parameter status").Tokens[1..]);
        var text = url.All("regex", "regex_no_match", "regex_options") is [{ Keyword: "regex", Value: { } plain } regex]
            && Texts.IsMadeOf(plain, " _-:,/<>=") ? regex.Translated("the parameter contains").Value : null;
        return NodeImport.Parameters(
            (CheckParameters.Url,
                $"{(isTls ? "https" : "http")}://{server with { Host = host }}/{path.TrimStart('/')}"),
            (CheckParameters.Address, server.Host), (CheckParameters.Verify, isTls ? "false" : null),
            (CheckParameters.Status, string.Join(',', statuses.DefaultIfEmpty("200-299"))),
            (CheckParameters.Contains, text));
    }

    private sealed record CheckerSettings(
        TimeSpan? Loop, TimeSpan? Timeout, int? Retries, TimeSpan? RetryDelay, string? Host)
    {
        public static CheckerSettings Read(Statement block, CheckerSettings? outer) => new(
            block.Take("delay_loop", "the interval of the checks")?.Seconds(0.2, 86_400) ?? outer?.Loop,
            block.Take("connect_timeout", "timeout", "misc_timeout")?.Seconds(0.05, 600) ?? outer?.Timeout,
            block.Take("retry", "fall", "nb_get_retry")?.Number(0, 99) ?? outer?.Retries,
            block.Take("delay_before_retry", "the interval of the checks")?.Seconds(0, 3600) ?? outer?.RetryDelay,
            block.Take("virtualhost", "the parameter url")?.Text() ?? outer?.Host);

        // A check has one interval. The mean of keepalived's two detects a failure in the same time.
        public RealServerCheck For(CheckKind kind, ImmutableSortedDictionary<string, string> parameters)
        {
            var retries = Retries ?? (kind is CheckKind.Exec or CheckKind.File ? 0 : 1);
            var delay = RetryDelay ?? TimeSpan.FromSeconds(kind == CheckKind.Http ? 3 : 1);
            var mean = ((Loop ?? TimeSpan.FromMinutes(1)) + (retries * delay)) / (retries + 1);
            var interval = TimeSpan.FromMilliseconds(Math.Max(200, Math.Ceiling(mean.TotalMilliseconds)));
            var timeout = Timeout ?? TimeSpan.FromTicks(Math.Min(interval.Ticks, 5 * TimeSpan.TicksPerSecond));
            return new()
            {
                Type = kind, Parameters = parameters, Interval = interval, Timeout = timeout,
                Rise = 1, Fall = retries + 1,
            };
        }
    }
}
