using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Core.Compatibility.ProxyManager;

/// <summary>Converts the data of Nginx Proxy Manager 2 to an appliance document, and reports on each object.</summary>
public sealed class NpmImport
{
    private const string CustomFolder = "nginx/custom/";

    private readonly NpmData data;
    private readonly NpmSettings settings;
    private readonly NpmReport report = new();
    private readonly AccessListImport lists;
    private readonly CertificateImport certificates;
    private readonly Dictionary<string, CustomConfiguration> customFiles = [];
    private readonly List<ServiceDefinition> services = [];
    private readonly HashSet<string> hosts = [];
    private readonly UniqueNames ids = new();

    public NpmImport(NpmData data, NpmSettings settings)
    {
        (this.data, this.settings) = (data, settings);
        (lists, certificates) = (new(data, settings, report), new(data, settings, report));
        // Of two hosts with one name, nginx uses the one whose file it reads first.
        foreach (var row in NpmData.HostTables
            .SelectMany(table => data.Rows(table).OrderBy(static row => $"{row.Id}", StringComparer.Ordinal))
            .OrderBy(static row => !SiteImport.IsEnabled(row))) AddHost(row);
        AddDefaultSite();
        foreach (var row in data.Rows("stream").OrderBy(static row => !SiteImport.IsEnabled(row))) AddStream(row);
        certificates.ReportUnused();
        ReportRest();
        Lines = [.. report.Lines.OrderBy(static line => line.Outcome)
            .ThenBy(static line => line.Subject.Split(' ')[0], StringComparer.Ordinal)
            .ThenBy(static line => Unsigned.Parse<int>(line.Subject.Split(' ')[^1]))];
        Document = new()
        {
            Services = [.. services.OrderBy(static service => service.Id, StringComparer.Ordinal)],
            AccessLists = [.. lists.Lists], Certificates = [.. certificates.Certificates],
        };
    }

    public ApplianceDocument Document { get; }

    /// <summary>What needs attention comes last.</summary>
    public ImmutableArray<NpmLine> Lines { get; }

    private static string FileOf(string table, string id) => $"nginx/{table}/{id}.conf";

    private ImmutableArray<string> On(int port) =>
        [.. settings.Addresses.Select(address => $"{new HostPort(address, port)}")];

    private void AddHost(NpmRow row)
    {
        if (HostsOf(row) is not [var first, ..] names)
        {
            report.Add(row.Subject, NpmOutcome.Skipped, "it has no usable domain name");
            return;
        }

        var service = new ServiceDefinition
        {
            Id = ids.Take(first, "site"), Hosts = names, Listen = On(ServiceListener.HttpPort),
        };
        var site = new SiteImport(row, settings, lists, report);
        site.Include(Custom("http_top", "http"), Custom(row.Table switch
        {
            "proxy_host" => "server_proxy",
            "redirection_host" => "server_redirect",
            _ => "server_dead",
        }));
        var secure = WithTls(service, row);
        ReportSwitches(row, secure);
        var scheme = row.Text("forward_scheme").ToLowerInvariant();
        if (row.Table == "proxy_host") Add(row, site, site.Proxy(secure));
        else if (row.Table == "dead_host") Add(row, site, site.Plain(secure) with { NotFound = true });
        else if (scheme is "http" or "https") Add(row, site, site.Redirect(secure, scheme));
        else
        {
            // The redirect keeps the client's scheme.
            Add(row, site, site.Redirect(secure with { PlainHttp = null }, secure == service ? "http" : "https"));
            if (secure.PlainHttp == true)
                Add(row, site, site.Redirect(service with { Id = ids.Take($"{first} http", "site") }, "http"));
        }
    }

    private ImmutableArray<string> HostsOf(NpmRow row)
    {
        List<string> names = [];
        foreach (var name in (row.Items("domain_names") ?? []).Select(static text => text.Trim().ToLowerInvariant())
            .SelectMany(static text => text is ['.', .. var domain] ? [domain, $"*{text}"] : new[] { text }).Distinct())
        {
            var isValid =
                HostPort.IsDnsName(name is ['*', '.', .. var parent] ? parent : name) || IpText.TryParseV4(name, out _);
            if (isValid && hosts.Add(name)) names.Add(name);
            else
            {
                report.Add(row.Subject, NpmOutcome.Changed, $"the name {FileFindings.Quote(name)} is omitted, because "
                    + (isValid ? "another host has it" : "it is neither a host name nor a leading wildcard"));
            }
        }

        return [.. names];
    }

    private ServiceDefinition WithTls(ServiceDefinition service, NpmRow row)
    {
        if (certificates.Use(row, service.Hosts, SiteImport.IsEnabled(row)) is not { } certificate) return service;
        var isForced = row.Flag("ssl_forced");
        return service with
        {
            Listen = On(ServiceListener.HttpsPort), Certificates = [certificate],
            RedirectToHttps = isForced ? true : null, PlainHttp = isForced ? null : true,
            Hsts = !isForced || !row.Flag("hsts_enabled") ? null
                : row.Flag("hsts_subdomains") ? HstsScope.Subdomains : HstsScope.Host,
        };
    }

    private void ReportSwitches(NpmRow row, ServiceDefinition service)
    {
        (bool Applies, string Setting, string Difference)[] switches =
        [
            (service.RedirectToHttps == true, "Force SSL", "the redirect has the status 308 instead of 301"),
            (service.Hsts is not null, "HSTS", "it lasts one year instead of two, and does not ask for preloading"),
            (row.Flag("block_exploits"), "Block Common Exploits", "requests are not filtered by patterns"),
            (row.Flag("caching_enabled"), "Cache Assets", "nothing is cached"),
            (row.Flag("trust_forwarded_proto"), "Trust Upstream Forwarded Proto Headers",
                "only a trusted proxy may state the scheme; add it with --trusted-proxy, or its redirects will loop"),
            (service.Hosts.Any(static host => host[0] == '*'), "Wildcard names", "they match only one label"),
        ];
        foreach (var (_, setting, difference) in switches.Where(static known => known.Applies))
            report.Share(setting, service.Id, difference);
    }

    private void AddDefaultSite()
    {
        if (data.Rows("setting").FirstOrDefault(static row => row.Text("id") == "default-site") is not { } row) return;
        var url = row.Meta.Text("redirect").Trim();
        if (row.Text("value") == "redirect" && HttpUrl.TryParse(url) is not null && !url.AsSpan().ContainsAny("$ "))
        {
            services.Add(new()
            {
                Id = ids.Take("default-site", ""), Listen = On(ServiceListener.HttpPort), RedirectTo = url,
                RedirectStatus = 301, RedirectExact = true,
            });
            report.Add("default site", NpmOutcome.Translated, $"service {services[^1].Id}");
        }
        else if (row.Text("value") != "404")
            report.Add("default site", NpmOutcome.Changed, "an unknown host name gets the status 404");
    }

    private void AddStream(NpmRow row)
    {
        var port = row.Number("incoming_port");
        foreach (var protocol in ((string[])["tcp", "udp"]).Where(name => row.Flag($"{name}_forwarding")))
        {
            var isUdp = protocol == "udp";
            if (services.SelectMany(ServiceListener.Of)
                .Any(used => used.Address.Port == port && used.UsesUdp == isUdp))
            {
                report.Add(row.Subject, NpmOutcome.Skipped, $"another service uses the {protocol} port {port}");
                continue;
            }

            var site = new SiteImport(row, settings, lists, report);
            site.Include(Custom("stream_top", "stream"), Custom("server_stream", $"server_stream_{protocol}"));
            var certificate = isUdp ? null : certificates.Use(row, settings.Addresses, SiteImport.IsEnabled(row));
            Add(row, site, site.Stream(new()
            {
                Id = ids.Take($"{protocol} {port}", ""), Listen = On(port),
                Mode = isUdp ? ServiceMode.Forward : ServiceMode.Tcp, Protocol = isUdp ? ForwardedProtocol.Udp : null,
                Certificates = certificate is null ? [] : [certificate],
            }));
        }
    }

    private void Add(NpmRow row, SiteImport site, ServiceDefinition draft)
    {
        var service = site.Finish(draft, data.Files.GetValueOrDefault(FileOf(row.Table, $"{row.Id}")));
        if (service is not null) services.Add(service);
        foreach (var (outcome, reason) in site.Restrictions) report.Add(row.Subject, outcome, $"{draft.Id}: {reason}");
        report.Add(row.Subject, service is null ? NpmOutcome.Skipped : NpmOutcome.Translated,
            service is null ? "it cannot become a service" : $"service {service.Id}");
    }

    private List<CustomConfiguration> Custom(params string[] names) =>
    [
        .. from name in names
        let path = $"{CustomFolder}{name}.conf"
        where data.Files.ContainsKey(path)
        select customFiles.GetValueOrDefault(path) ?? (customFiles[path] = new(path, data.Files[path])),
    ];

    private void ReportRest()
    {
        var generated = NpmData.HostTables.Add("stream")
            .SelectMany(table => data.Tables[table].Select(row => FileOf(table, row.GetValueOrDefault("id", ""))))
            .ToHashSet();
        foreach (var (path, text) in data.Files.OrderBy(static file => file.Key, StringComparer.Ordinal).Where(file =>
            file.Key.StartsWith("nginx/", StringComparison.Ordinal) && !generated.Contains(file.Key)))
        {
            var name = FileFindings.Printable(path);
            if (customFiles.TryGetValue(path, out var custom))
            {
                if (custom.Dropped.Count > 0)
                    report.Add(name, NpmOutcome.Changed, $"{NpmReport.Names(custom.Dropped)} is omitted");
            }
            else if (NginxDirective.Parse(text) is not [])
            {
                report.Add(name, NpmOutcome.Skipped, path.StartsWith(CustomFolder, StringComparison.Ordinal)
                    ? "custom configuration is not imported"
                    : "the database has no such host; if nginx serves it, the database is outdated or not in use");
            }
        }

        if (data.Rows("user").Any())
            report.Add("users", NpmOutcome.Skipped, "the accounts of the web interface are not imported");
    }
}
