using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// HAProxy routes by the path as it is sent, but a server decodes and simplifies it. These rules reject a request that
/// any known server could resolve to a guarded path, or to one outside its prefix. They rewrite nothing.
/// </summary>
internal sealed class GuardedPaths(IEnumerable<ServiceDefinition> services)
{
    // All patterns take linear time. HAProxy's decoder fails at a stray percent sign, which servers tolerate.
    private const string DecodeOnce = """regsub(%u00,%,gi),regsub("%(?![0-9a-f]{2})",_,gi),url_dec""";
    private const string Decode = $"{DecodeOnce},{DecodeOnce}";
    private const string Simplify = """concat(/),regsub("[;?#\x00][^/\x5c]*",,g),"""
        + """regsub("(?<![\x00-\x20.])[\x00-\x20.]*+[/\x5c]",/,g),regsub(//+,/,g)""";

    private const string ParentSegment = @"[/\x5c]\.\.[\x01-\x20]*+([/\x5c;?#\x00]|$)";
    private const string PlainUrl = @"^(https?://[-\w.:[\]]+)?/[!\x22$->@-~]*+(\?|$)";
    private const string Reject = "http-request deny deny_status 400";

    // Servlet containers remove parameters before they decode. To a URL parser, //name is a host.
    private static readonly string[] Readings =
    [
        "var(txn.ha_decoded)", $"""path,regsub(";[^/]*",,g),{Decode}""",
        $$"""path,regsub("[/\x5c]{2,}[^/\x5c]*",),{{Decode}}""",
    ];

    private readonly ILookup<HostPort, ServiceRoute> guarded = (
        from service in services
        where service.Mode is null or ServiceMode.Http
        let zones = ServiceZone.Of(service)
        from listener in ServiceListener.Of(service)
        where listener.ReachesBackend
        from route in listener.Routes()
        where route.HasPath && IsGuarded(service, ServiceZone.Find(zones, route.Path))
        select (listener.Address, route)).ToLookup(static entry => entry.Address, static entry => entry.route);

    /// <summary>Whether a rule can reject a client. A raw line may be such a rule.</summary>
    public static bool IsGuarded(ServiceDefinition service, ServiceZone zone) =>
        zone.IsProtected || !zone.Access.IsEmpty()
        || service is not { RateLimit: null, BackendLines.IsEmpty: true, Maintenance: not true };

    /// <summary>Predicts the response to an ambiguous path; null if the rules let it pass.</summary>
    public UrlRoute? Stop(UrlRoute route, ServiceBackend backend, HostPort port, TestedRequest request)
    {
        if (GuardsOf(backend) is not { } guards) return null;

        var (path, rejected) = (request.Path, route with { Rule = RequestRule.AmbiguousPath, Status = 400 });
        if (UrlPaths.HasParentSegment(path) || path.Contains("%00", StringComparison.Ordinal)) return rejected;

        var guard = guards.Find(one => !one.OpenPorts.Contains(port)
            && (UrlPaths.ResolvesWithin(path, one.Path) || UrlPaths.ResolvesWithin(WithoutHost(path), one.Path))
            && !one.OpenHosts.Contains(request.Address.Host)
            && (one.Hosts.Count == 0 || one.Hosts.Exists(host => host.Covers(request.Address.Host)))
            && !ExemptPrefixes(backend, one).Exists(prefix => UrlPaths.IsWithin(path, prefix)));
        if (guard is null) return null;

        var exact = guard.Path.TrimEnd('/');
        return $"{path}/".StartsWith(guard.Path, StringComparison.OrdinalIgnoreCase)
            && !UrlPaths.IsWithin(path, guard.Path)
                ? rejected with { Status = 307, Location = exact + path[exact.Length..] + request.Query } : rejected;
    }

    public void Write(ServiceBackend backend, HaproxyWriter output)
    {
        if (GuardsOf(backend) is not { } guards) return;

        output.Mark(RequestRule.AmbiguousPath);
        output.Line($"acl ha_plain_url url -i -m reg {Quote(PlainUrl)}");
        output.Line($"http-request set-var(txn.ha_decoded) {Quote($"path,{Decode}")}");
        output.Line($"{Reject} unless ha_plain_url {{ var(txn.ha_decoded) -m found }} !{{ path -m sub %00 }} "
            + $"!{{ var(txn.ha_decoded) -m reg {Quote(ParentSegment)} }}");
        // Some frameworks take the path from these headers. After an upgrade, HAProxy would not see further requests.
        output.Line("http-request del-header '^x[-_.](original|rewrite)[-_.]url$' -m reg");
        output.Line("http-request del-header Upgrade if { req.fhdr(upgrade) -i -m sub h2c }");
        if (guards.Count == 0) return;
        foreach (var (index, reading) in Readings.Index())
        {
            output.Line($"http-request set-var(txn.ha_read{index}) {Quote($"{reading},{Simplify}")}"
                + (index == 0 ? "" : @" if { path -m reg '[;\x5c]|//' }"));
        }

        foreach (var (index, guard) in guards.Index()) WriteGuard($"ha_guarded{index}", guard, backend, output);
    }

    // The last of the readings.
    private static string WithoutHost(string path) => path.Replace('\\', '/').Split("//", 2) is [var head, var rest]
        ? $"{head}/{rest.TrimStart('/').Split('/', 2).ElementAtOrDefault(1)}" : path;

    private static List<string> ExemptPrefixes(ServiceBackend backend, Guard guard) =>
        backend.Prefixes.FindAll(prefix => UrlPaths.ResolvesWithin(prefix, guard.Path));

    private static void WriteGuard(string acl, Guard guard, ServiceBackend backend, HaproxyWriter output)
    {
        for (var index = 0; index < Readings.Length; index++)
            output.Line($"acl {acl} var(txn.ha_read{index}) -i -m reg {Quote(Pattern(guard.Path))}");
        foreach (var host in guard.Hosts)
            output.Line($"acl {acl}_host {FrontendSection.HttpHost(host.Match)} -m str {Quote(host.Domain)}");
        var own = ExemptPrefixes(backend, guard);
        foreach (var prefix in own) output.Line($"acl {acl}_exempt path,concat(/) -m beg {Quote(prefix)}");
        foreach (var port in guard.OpenPorts.Select(ProxyNames.Frontend))
            output.Line($"acl {acl}_exempt fe_name -m str {port} {port}{ProxyNames.TlsSuffix}");
        foreach (var host in guard.OpenHosts)
            output.Line($"acl {acl}_exempt {FrontendSection.HttpHost(HostMatch.Exact)} -m str {Quote(host)}");
        var condition = acl + (guard.Hosts.Count == 0 ? "" : $" {acl}_host")
            + (own.Count + guard.OpenPorts.Count + guard.OpenHosts.Count == 0 ? "" : $" !{acl}_exempt");
        // The links of a case-insensitive application keep working.
        var path = guard.Path.TrimEnd('/');
        output.Line($"http-request redirect code 307 location {Literal(path)}%[pathq,bytes({path.Length})] "
            + $"if {condition} {{ path,concat(/) -i -m beg {Quote(guard.Path)} }} !{PathBegins(guard.Path)}");
        output.Line($"{Reject} if {condition}");
    }

    // HAProxy ignores only the case of ASCII, but Unicode also folds three letters to it.
    private static string Pattern(string path)
    {
        return "^" + string.Concat(UrlPaths.Resolve(path).EnumerateRunes().Select(static letter => letter.Value switch
        {
            'i' => $"(i|{Bytes("\u0130")}|{Bytes("\u0131")})",
            'k' => $"(k|{Bytes("\u212A")})",
            's' => $"(s|{Bytes("\u017F")})",
            '/' or (>= 'a' and <= 'z') or (>= '0' and <= '9') => $"{letter}",
            _ when letter.IsAscii => Bytes($"{letter}"),
            _ => $"({Bytes($"{letter}")}|{Bytes($"{Rune.ToUpperInvariant(letter)}")})",
        }));

        static string Bytes(string text) =>
            string.Concat(Encoding.UTF8.GetBytes(text).Select(static value => $@"\x{value:x2}"));
    }

    // Null if the backend takes any spelling. An authentication server has rules for paths too.
    private List<Guard>? GuardsOf(ServiceBackend backend)
    {
        if (backend.Settings.RedirectTo is not null) return null;

        var guards = Below(backend);
        return guards.Count == 0 && backend is { Prefixes: ["/"], Settings.AddPath: null }
            && backend.Zones.TrueForAll(static zone => zone.Access.ForwardAuth is null) ? null : guards;
    }

    // The guarded paths whose other spellings are routed to a backend.
    private List<Guard> Below(ServiceBackend backend)
    {
        var listeners = ServiceListener.Of(backend.Owner).Where(static listener => listener.ReachesBackend).ToList();
        var own = listeners.Take(1).SelectMany(listener => listener.Routes([backend])).ToList();
        return
        [
            .. from listener in listeners
            from route in guarded[listener.Address]
            where own.Exists(mine => mine.Covers(route.Host)
                && UrlPaths.ResolvesWithin(route.Path, mine.Path) && !UrlPaths.ResolvesWithin(mine.Path, route.Path))
            group route by (route.Path, Listener: listener) into onPort
            // Each port can guard a path for other hosts.
            let hosts = onPort.DistinctBy(static route => route.Host).ToList()
            group (onPort.Key.Listener, Hosts: hosts)
                by (onPort.Key.Path, string.Join(' ', hosts.Select(static route => route.Host))) into alike
            select GuardOf(own, alike.First().Hosts, listeners.Except(alike.Select(static port => port.Listener))),
        ];
    }

    private static Guard GuardOf(List<ServiceRoute> own, List<ServiceRoute> hosts, IEnumerable<ServiceListener> others)
    {
        var covered = own.FindAll(mine => hosts.Exists(host => host.Covers(mine.Host)));
        return new(hosts[0].Path, covered.Count == own.Count ? [] : hosts,
            [.. others.Where(static open => open.RedirectPort is null).Select(static open => open.Address)],
            [.. covered.Select(static mine => mine.Host).Except(hosts.Select(static host => host.Host))]);
    }

    /// <param name="Hosts">The hosts on which it is guarded; empty for all of the backend's.</param>
    /// <param name="OpenPorts">The backend's ports on which it is not guarded.</param>
    /// <param name="OpenHosts">The backend's exact hosts that take precedence over a guarded wildcard.</param>
    private sealed record Guard(
        string Path, List<ServiceRoute> Hosts, List<HostPort> OpenPorts, List<string> OpenHosts);
}
