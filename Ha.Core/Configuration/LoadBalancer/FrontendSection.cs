using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// The frontend of one address and port. Its listeners agree on the protocol; for ACME it may have none. A port with
/// both passthrough and terminated TLS has two: the outer one relays the terminated names to the inner one.
/// </summary>
/// <param name="neighbours">The listeners of the port's other frontend.</param>
internal sealed class FrontendSection(HostPort address, ImmutableArray<ServiceListener> listeners,
    ImmutableArray<ServiceListener> neighbours, RenderContext context, HaproxyWriter output)
{
    /// <summary>More routes go into maps, because rules take linear time.</summary>
    private const int MaxInline = 8;

    private const int MinBacklog = 4096;
    private const string PlainHost = @"^([-\w.]*|\[[0-9A-Fa-f:.]+\])(:\d*)?$";
    private const string ChallengePath = "/.well-known/acme-challenge/";
    private const string RequestHost = "req.hdr(host),field(1,:/),rtrim(.),lower";

    // ASP.NET Core's encrypted values begin with CfDJ8. A persistence cookie may have the same name, but not that.
    private const string DashboardCookie = "(^|;) *ha-web-[^=;]*=CfDJ8[^;]*";

    private readonly string name = ProxyNames.Frontend(address)
        + (neighbours is [{ IsPassthrough: true }, ..] ? ProxyNames.TlsSuffix : "");

    private readonly ServiceMode mode = listeners.FirstOrDefault()?.Mode ?? ServiceMode.Http;
    private readonly bool isTls = listeners.Any(static listener => listener.IsTls);

    /// <summary>The backend for clients that match no rule; null closes their connections.</summary>
    public string? DefaultBackend => Routes.Find(static route => route.IsDefault)?.Backend
        ?? (IsHttp ? ProxyNames.NotFound : IsOuter ? Relay : null);

    public bool IsHttp => mode == ServiceMode.Http;

    /// <summary>Whether it sends requests to <see cref="ProxyNames.Misdirected"/>.</summary>
    public bool IsInnerHttp => IsInner && IsHttp;

    public bool IsOuter => neighbours is [{ IsPassthrough: false }, ..];

    public bool LogsRequests => listeners.Any(static listener => listener.Service.RequestLog != RequestLogMode.Off);

    private List<ServiceRoute> Routes => field ??=
    [
        .. listeners.SelectMany(static listener => listener.Routes()).Concat(NeighbourRoutes())
            .Concat(listeners.SelectMany(static listener =>
                AuthServer.Of(listener.Service)?.SignIn is { } pages ? listener.Routes([pages]) : []))
            .DistinctBy(static route => (route.Host, route.Path))
            .OrderBy(static route => route.Match).ThenByDescending(static route => route.Path.Length),
    ];

    private bool IsInner => neighbours is [{ IsPassthrough: true }, ..];

    private string Relay => ProxyNames.Frontend(address) + ProxyNames.RelaySuffix;

    // An abstract socket needs no path in HAProxy's chroot.
    private string RelaySocket => $"abns@{Relay}";

    private bool AcceptsProxy => listeners.Any(static listener => listener.Service.AcceptProxy == true);

    /// <summary>Whether the cluster's probes send requests. On other ports they only connect.</summary>
    private bool IsProbed => IsHttp && !isTls && !AcceptsProxy;

    private int Ports => listeners is [{ IsRange: true } range] ? range.Ports : 1;

    /// <summary>The condition for a connection to the socket for tests; null if the frontend has none.</summary>
    private string? IsOnSocket => context.HasTestSockets && !IsInner ? TestRequestLines.IsOnSocket(Ports) : null;

    private string ProbeBackend => name + ProxyNames.ProbeSuffix;

    /// <summary>The frontends of one port.</summary>
    public static IEnumerable<FrontendSection> Of(
        HostPort address, IEnumerable<ServiceListener> all, RenderContext context, HaproxyWriter output)
    {
        var kinds = all.ToLookup(static listener => listener.IsPassthrough);
        if (kinds[true].Any()) yield return new(address, [.. kinds[true]], [.. kinds[false]], context, output);
        if (kinds[false].Any() || !kinds[true].Any())
            yield return new(address, [.. kinds[false]], [.. kinds[true]], context, output);
    }

    public static string HttpHost(HostMatch match) => RequestHost + Domain(match);

    /// <summary>The route that a request takes; null if it goes to no service of the port.</summary>
    public ServiceRoute? Select(string host, string path) =>
        Routes.Find(route => route.Covers(host) && UrlPaths.IsWithin(path, route.Path));

    /// <param name="relays">The number of outer frontends.</param>
    public void Write(int relays)
    {
        var timeout = Longest(listeners.Select(static listener => BackendSection.ClientTimeout(listener.Service))
            .DefaultIfEmpty(BackendSection.HttpTimeout));
        output.Begin("frontend", name);
        if (!IsHttp) output.Line("mode tcp");
        WriteBind();
        WriteLogging();
        output.Line($"timeout client {timeout}");
        if (IsOuter) WriteLimits(relays);
        if (AcceptsProxy) WriteSender();
        if (IsHttp) WriteHttp(timeout);
        foreach (var line in listeners.Where(static listener => listener.RedirectPort is null)
            .SelectMany(static listener => listener.Service.FrontendLines)) output.Line(line);
        WriteRouting(Routes.FindAll(static route => !route.IsDefault));
        if (DefaultBackend is { } backend) output.Line($"default_backend {backend}");
        if (IsOuter) WriteRelay();
        if (!IsProbed) return;
        // Each frontend has its own, whose counters the statistics subtract.
        output.Begin("backend", ProbeBackend);
        output.Line("http-request set-log-level silent");
        output.Line("http-request return status 200");
    }

    private static string Domain(HostMatch match) => match == HostMatch.Wildcard ? ",field(2,.,0)" : "";

    // A browser reuses a connection for every name of its certificate, unless it gets the status 421.
    private IEnumerable<ServiceRoute> NeighbourRoutes() => !IsOuter && !IsHttp ? [] : neighbours
        .SelectMany(static listener => listener.Routes())
        .Select(route => new ServiceRoute(route.Host, "/", IsOuter ? Relay : ProxyNames.Misdirected)).Distinct();

    private void WriteBind()
    {
        var services = listeners.Select(static listener => listener.Service).ToImmutableArray();
        var tls = !isTls ? "" : $" {new BindCertificates(name, services, context, output).Write(address.Host)}"
            + (IsHttp ? " alpn h2,http/1.1" : "");
        var last = Ports > 1 ? $"-{address.Port + Ports - 1}" : "";
        var bound = context.TranslatedAddresses.Contains(address.Host) ? address with { Host = "0.0.0.0" } : address;
        // A second bind line would load every certificate again.
        var (socket, access) =
            IsOnSocket is null ? ("", "") : ($",unix@{TestRequestLines.SocketOf(address)}", " mode 600");
        // With transparent, a standby can bind the virtual IP that it does not have.
        output.Line(IsInner ? $"bind {RelaySocket} accept-proxy{tls}"
            : $"bind {bound}{last}{socket} transparent{(AcceptsProxy ? " accept-proxy" : "")}{tls}{access}");
        if (IsOnSocket is not null && !AcceptsProxy)
            output.Line($"tcp-request connection expect-proxy layer4 if {IsOnSocket}");
    }

    private void WriteSender()
    {
        if (IsOuter) ProxySenders.WriteOuter(output);
        ProxySenders.WriteFrontend([.. listeners.Concat(neighbours).Select(static listener => listener.Service)],
            IsInner, IsOnSocket, output);
    }

    private void WriteLogging()
    {
        if (context.HasLog)
            output.Line(IsHttp ? $"log-format {Quote(RequestLogFormat.HttpLine)}" : "option tcplog");
        if (!LogsRequests) return;
        // Without a format for the message, HAProxy sends nothing.
        if (!context.HasLog) output.Line("log-format -");
        output.Line($"log 127.0.0.1:{RequestLogFormat.Port} len {RequestLogFormat.MaxBytes} format rfc5424 local0");
        output.Line($"log-format-sd {Quote(RequestLogFormat.Fields(IsHttp))}");
    }

    // A relayed client needs a second connection. If outer ones held all of HAProxy's, none of them could ever end.
    private void WriteLimits(int relays)
    {
        output.Line("timeout client-fin 30s");
        if (context.MaxConnections is not { } total) return;
        output.Line($"maxconn {ServiceRenderer.RelayLimit(total, relays)}");
        output.Line($"backlog {Math.Max(total, MinBacklog)}");
    }

    private void WriteRelay()
    {
        output.Begin("backend", Relay);
        output.Line("mode tcp");
        // The inner frontend has the timeouts and the log.
        output.Line("timeout tunnel 7d");
        // Without a known limit, only the end of abandoned relays frees a full HAProxy.
        output.Line($"timeout server-fin {(context.MaxConnections is null ? "2s" : "30s")}");
        output.Line("tcp-request content set-log-level silent");
        output.Line($"server tls {RelaySocket} send-proxy-v2{(AcceptsProxy ? ProxySenders.RelayOptions : "")}");
    }

    private void WriteHttp(string clientTimeout)
    {
        output.Line("timeout http-request 30s");
        output.Line($"timeout http-keep-alive {clientTimeout}");
        // Otherwise a reload closes idle connections, which fails the requests that are on their way.
        output.Line("option idle-close-on-response");
        output.Line("option forwardfor");
        if (context.HasLog || LogsRequests) output.Line(RequestLogFormat.MaskQuery);
        WriteGuards();
        if (!isTls && context.Acme is { } acme && acme.Addresses.Contains(address))
        {
            var hosts = acme.NamesFile is { } names ? $" {{ {RequestHost} -m str -f {Quote(names)} }}" : "";
            output.Line("http-request return status 200 content-type text/plain "
                + $"lf-string {Quote($"%[path,field(-1,/)].{acme.Thumbprint}")} if {{ path_beg {ChallengePath} }} "
                + $"{{ path_reg '^{ChallengePath}[-_A-Za-z0-9]+$' }}{hosts}");
        }

        if (LogsRequests) output.Line(RequestLogFormat.KeepHost);
        TestRequestLines.WriteHttp(LogsRequests, IsOnSocket, output);
        ClientHeaders.WriteFrontend(listeners, output);
        output.Line($"http-request set-header X-Forwarded-Proto {(isTls ? "https" : "http")}");
        // Browsers send the dashboard's cookies to every port of its address, all in one header.
        output.Line("http-request set-header Cookie "
            + $"'%[req.fhdr(cookie),regsub(\"{DashboardCookie}\",,g),ltrim(\"; \")]' "
            + "if { req.fhdr(cookie) -m sub ha-web- } { req.fhdr_cnt(cookie) eq 1 }");
        output.Line("http-request del-header Cookie if { req.fhdr(cookie) -m len 0 }");
    }

    private void WriteGuards()
    {
        output.Line($"http-request del-header X-Client-Subject {ServiceRenderer.FormatMark}");
        if (!listeners.Any(static listener =>
            ServiceZone.Of(listener.Service).Exists(zone => GuardedPaths.IsGuarded(listener.Service, zone)))) return;
        // Of "a:80,b", HAProxy would read b, and nginx a.
        output.Line("http-request deny deny_status 400 if { req.fhdr_cnt(host) gt 1 } || "
            + $"{{ req.fhdr(host) -m found }} !{{ req.fhdr(host) -m reg {Quote(PlainHost)} }}");
    }

    private void WriteRouting(List<ServiceRoute> selective)
    {
        var readsHello = mode == ServiceMode.Passthrough && selective.Count > 0;
        if (readsHello)
        {
            output.Line("tcp-request inspect-delay 5s");
            output.Line("tcp-request content reject unless { req.ssl_hello_type 1 }");
        }

        if (LogsRequests && !IsHttp && (readsHello || isTls))
        {
            output.Line($"tcp-request content set-var({RequestLogFormat.HostVariable}) "
                + $"{HostSample(HostMatch.Exact)},bytes(0,255)");
        }

        if (LogsRequests && !IsHttp && IsOnSocket is not null)
            TestRequestLines.WriteLogMark("tcp-request content", IsOnSocket, output);
        if (selective.Count > MaxInline) WriteMaps(selective);
        if (IsProbed) output.Line($"use_backend {ProbeBackend} if {{ req.hdr({ProxyNames.ProbeHeader}) -m found }}");
        if (selective.Count > MaxInline) output.Line("use_backend %[var(txn.ha_backend)]");
        else selective.ForEach(WriteRule);
    }

    private void WriteRule(ServiceRoute route) => output.Line($"use_backend {route.Backend} if"
        + (route.Match == HostMatch.Any ? "" : $" {{ {HostSample(route.Match)} -m str {Quote(route.Domain)} }}")
        + (route.HasPath ? $" {PathBegins(route.Path)}" : ""));

    private void WriteMaps(List<ServiceRoute> selective)
    {
        // The comments make a changed route visible in this file's diff.
        foreach (var route in selective)
            output.Line($"# {route.Host}{(route.HasPath ? route.Path : "")} -> {route.Backend}");
        var rule = IsHttp ? "http-request" : "tcp-request content";
        var hasPaths = selective.Exists(static route => route.HasPath);
        if (hasPaths) output.Line("http-request set-var(txn.ha_path) path,concat(/)");
        var condition = "";
        foreach (var tier in selective.GroupBy(static route => route.Match))
        {
            var map = output.AddFile($"lists/{name}.{tier.Key.ToString().ToLowerInvariant()}.map",
                string.Concat(tier.Select(route => $"{route.Domain}{(hasPaths ? route.Path : "")} {route.Backend}\n")));
            var lookup = tier.Key == HostMatch.Any ? "var(txn.ha_path),map_beg"
                : HostSample(tier.Key) + (hasPaths ? ",concat(,txn.ha_path),map_beg" : ",map_str");
            output.Line($"{rule} set-var(txn.ha_backend) {Quote($"{lookup}({map})")}{condition}");
            condition = " unless { var(txn.ha_backend) -m found }";
        }
    }

    private string HostSample(HostMatch match) => mode switch
    {
        ServiceMode.Http => RequestHost,
        ServiceMode.Tcp => "ssl_fc_sni,lower",
        ServiceMode.Passthrough or ServiceMode.Forward => "req.ssl_sni,lower",
    } + Domain(match);
}
