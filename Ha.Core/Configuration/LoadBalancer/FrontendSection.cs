using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The frontend of one address and port. Its listeners agree on the protocol; for ACME it may have none.
/// </summary>
internal sealed class FrontendSection(
    HostPort address, ImmutableArray<ServiceListener> listeners, RenderContext context, HaproxyWriter output)
{
    /// <summary>More routes go into maps, because rules take linear time.</summary>
    private const int MaxInline = 8;

    private const int NamesPerLine = 100;

    private const string ChallengePath = "/.well-known/acme-challenge/";
    private const string RequestHost = "req.hdr(host),field(1,:/),rtrim(.),lower";

    // ASP.NET Core's encrypted values begin with CfDJ8. A persistence cookie may have the same name, but not that.
    private const string DashboardCookie = "(^|;) *ha-web-[^=;]*=CfDJ8[^;]*";

    private readonly string name = ProxyNames.Frontend(address);
    private readonly ServiceMode mode = listeners.FirstOrDefault()?.Mode ?? ServiceMode.Http;
    private readonly bool isTls = listeners.Any(static listener => listener.IsTls);

    private readonly List<ServiceRoute> routes = [.. listeners.SelectMany(static listener => listener.Routes())
        .OrderBy(static route => route.Match).ThenByDescending(static route => route.Path.Length)];

    /// <summary>The backend for clients that match no rule; null closes their connections.</summary>
    public string? DefaultBackend =>
        routes.Find(static route => route.IsDefault)?.Backend ?? (IsHttp ? ProxyNames.NotFound : null);

    private bool IsHttp => mode == ServiceMode.Http;

    private bool AcceptsProxy => listeners.Any(static listener => listener.Service.AcceptProxy == true);

    /// <summary>Whether the cluster's probes send requests. On other ports they only connect.</summary>
    private bool IsProbed => IsHttp && !isTls && !AcceptsProxy;

    private string ProbeBackend => name + ProxyNames.ProbeSuffix;

    public void Write()
    {
        var timeout = Longest(listeners.Select(static listener => BackendSection.ClientTimeout(listener.Service))
            .DefaultIfEmpty(BackendSection.HttpTimeout));
        var proxy = AcceptsProxy ? " accept-proxy" : "";
        output.Begin("frontend", name);
        if (!IsHttp) output.Line("mode tcp");
        // With transparent, a standby can bind the virtual IP that it does not have.
        output.Line($"bind {address} transparent{proxy}{(isTls ? TlsOptions() : "")}");
        if (context.HasLog) output.Line(IsHttp ? "option httplog" : "option tcplog");
        output.Line($"timeout client {timeout}");
        if (IsHttp) WriteHttp(timeout);
        foreach (var line in listeners.Where(static listener => listener.RedirectPort is null)
            .SelectMany(static listener => listener.Service.FrontendLines)) output.Line(line);
        WriteRouting(routes.FindAll(static route => !route.IsDefault));
        if (DefaultBackend is { } backend) output.Line($"default_backend {backend}");
        if (!IsProbed) return;
        // Each frontend has its own, whose counters the statistics subtract.
        output.Begin("backend", ProbeBackend);
        output.Line("http-request set-log-level silent");
        output.Line("http-request return status 200");
    }

    private string TlsOptions()
    {
        var choice = new CertificateChoice(
            [.. listeners.Select(static listener => listener.Service)], context.Certificates);
        var certificates = choice.All is [var only] ? $"crt {Quote(context.CertificatePath(only))}"
            : $"crt-list {Quote(WriteCertificateList(choice))}";
        return $" ssl {certificates}{(IsHttp ? " alpn h2,http/1.1" : "")}";
    }

    private string WriteCertificateList(CertificateChoice choice)
    {
        var served = choice.Names.SelectMany(choice.For, static (host, certificate) => (host, certificate)).ToList();
        var exact = served.Where(static entry => entry.host[0] != '*').ToList();
        var exactByWildcard =
            exact.ToLookup(static entry => CertificateChoice.WildcardOf(entry.host), static entry => entry.host);
        // The first line is the default, and its filter keeps its own names out of the choice.
        var list = new StringBuilder();
        Add(choice.Default(address.Host), "!*", "other names");
        foreach (var hosts in exact.GroupBy(static entry => entry.certificate, static entry => entry.host))
        {
            foreach (var chunk in hosts.Chunk(NamesPerLine).Select(static chunk => string.Join(' ', chunk)))
                Add(hosts.Key, chunk, chunk);
        }

        // Unless a name is excluded, HAProxy prefers a wildcard's EC certificate to its own RSA certificate.
        foreach (var (wildcard, certificate) in served.Except(exact))
            Add(certificate, string.Join(" !", exactByWildcard[wildcard].Distinct().Prepend(wildcard)), wildcard);
        return output.AddFile($"lists/{name}.certificates", list.ToString());

        // The comments make a changed certificate visible in this file's diff.
        void Add(string certificate, string filters, string comment)
        {
            list.Append($"{context.CertificatePath(certificate)} {filters}\n");
            output.Line($"# {comment} -> certificate {certificate}");
        }
    }

    private void WriteHttp(string clientTimeout)
    {
        output.Line("timeout http-request 30s");
        output.Line($"timeout http-keep-alive {clientTimeout}");
        // Otherwise a reload closes idle connections, which fails the requests that are on their way.
        output.Line("option idle-close-on-response");
        output.Line("option forwardfor");
        if (!isTls && context.Acme is { } acme && acme.Addresses.Contains(address))
        {
            var hosts = acme.NamesFile is { } names ? $" {{ {RequestHost} -m str -f {Quote(names)} }}" : "";
            output.Line("http-request return status 200 content-type text/plain "
                + $"lf-string {Quote($"%[path,field(-1,/)].{acme.Thumbprint}")} if {{ path_beg {ChallengePath} }} "
                + $"{{ path_reg '^{ChallengePath}[-_A-Za-z0-9]+$' }}{hosts}");
        }

        // An upstream proxy knows better how the client has connected.
        output.Line($"http-request set-header X-Forwarded-Proto {(isTls ? "https" : "http")}"
            + (AcceptsProxy ? " unless { req.hdr(x-forwarded-proto) -m found }" : ""));
        // Browsers send the dashboard's cookies to every port of its address, all in one header.
        output.Line("http-request set-header Cookie "
            + $"'%[req.fhdr(cookie),regsub(\"{DashboardCookie}\",,g),ltrim(\"; \")]' "
            + "if { req.fhdr(cookie) -m sub ha-web- } { req.fhdr_cnt(cookie) eq 1 }");
        output.Line("http-request del-header Cookie if { req.fhdr(cookie) -m len 0 }");
    }

    private void WriteRouting(List<ServiceRoute> selective)
    {
        if (mode == ServiceMode.Passthrough && selective.Count > 0)
        {
            output.Line("tcp-request inspect-delay 5s");
            output.Line("tcp-request content reject unless { req.ssl_hello_type 1 }");
        }

        if (selective.Count > MaxInline) WriteMaps(selective);
        if (IsProbed) output.Line($"use_backend {ProbeBackend} if {{ req.hdr({ProxyNames.ProbeHeader}) -m found }}");
        if (selective.Count > MaxInline) output.Line("use_backend %[var(txn.ha_backend)]");
        else selective.ForEach(WriteRule);
    }

    // The appended slash lets /api/ match /api and /api/users, but not /apiary.
    private void WriteRule(ServiceRoute route) => output.Line($"use_backend {route.Backend} if"
        + (route.Match == HostMatch.Any ? "" : $" {{ {HostSample(route.Match)} -m str {Quote(route.Domain)} }}")
        + (route.HasPath ? $" {{ path,concat(/) -m beg {Quote(route.Path)} }}" : ""));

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
        ServiceMode.Passthrough => "req.ssl_sni,lower",
    } + (match == HostMatch.Wildcard ? ",field(2,.,0)" : "");
}
