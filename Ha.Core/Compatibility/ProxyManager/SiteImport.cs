using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Compatibility.ProxyManager;

/// <summary>
/// Converts the servers, locations and protection of one host or stream. Whatever may protect it and has no equivalent
/// closes it. It is never omitted, because a wildcard or the default site would then get its clients.
/// </summary>
internal sealed class SiteImport(NpmRow row, NpmSettings settings, AccessListImport lists, NpmReport report)
{
    private const string Columns = "id created_on modified_on owner_user_id is_deleted meta enabled domain_names "
        + "certificate_id ssl_forced hsts_enabled hsts_subdomains http2_support http3_support trust_forwarded_proto "
        + "block_exploits caching_enabled allow_websocket_upgrade advanced_config locations access_list_id "
        + "forward_scheme forward_host forward_ip forward_port forward_domain_name forward_http_code preserve_path "
        + "incoming_port forwarding_host forwarding_port tcp_forwarding udp_forwarding";

    private const string LocationFields =
        "id path advanced_config access_list_id forward_scheme forward_host forward_port forward_path";

    private readonly List<CustomConfiguration> customs = [];
    private List<AddressRule> inherited = [];
    private bool hasAddresses, hasUsers;

    /// <summary>Why the service is closed or paused.</summary>
    public List<(NpmOutcome Outcome, string Reason)> Restrictions { get; } = [];

    private bool IsClosed => Restrictions.Exists(static one => one.Outcome == NpmOutcome.Closed);

    public static bool IsEnabled(NpmRow site) => !site.IsOff("enabled") && !site.Meta.IsOff("nginx_online");

    /// <summary>Takes the custom files that nginx includes around the site's block, and at its end.</summary>
    public void Include(IEnumerable<CustomConfiguration> around, IEnumerable<CustomConfiguration> within)
    {
        List<CustomConfiguration> outer = [.. around], inner = [Custom(row, "its custom configuration"), .. within];
        customs.AddRange(outer.Concat(inner.Skip(1)));
        // A block inherits address rules only if it has none.
        inherited = [.. (inner.Exists(static one => one.Rules.Count > 0) ? inner : outer)
            .SelectMany(static one => one.Rules)];
    }

    public ServiceDefinition Proxy(ServiceDefinition service)
    {
        var locations = Locations();
        var root = locations.Find(static location => PathOf(location) == "/");
        var access = root is null ? AccessOf(row.Number("access_list_id"), []) : AccessOf(root);
        var rules = locations.Where(location => location != root || TargetOf(location) is not ("" or "/"))
            .Select(RuleOf).ToList();
        var differing = rules.FindAll(rule => !ServiceEquality.AreEqual(rule.Access!, access));
        foreach (var rule in differing.Where(static rule => !rule.Access!.IsEmpty() && !rule.Path.EndsWith('/')))
        {
            Close($"nginx protects all that begins with {FileFindings.Quote(rule.Path)}, such as "
                + $"{FileFindings.Quote(rule.Path + ".php")}, but a path rule only covers whole segments; add "
                + "rules for such paths");
        }

        if (differing.Count > 0 && lists.Lists.Exists(list => !list.Access.Deny.IsEmpty
            && differing.Select(static rule => rule.Access!).Append(access).Any(used => used.AccessList == list.Id)))
            report.Add(row.Subject, NpmOutcome.Changed, "an access list's exceptions also apply to inner locations");
        return service.With(differing.Count == 0 ? access : AddressRule.WithoutDeny(access)) with
        {
            Servers = ServersOf(root ?? row),
            // A location inherits from the host, and a path rule from the enclosing rule.
            PathRules = [.. rules.Select(rule => differing.Count == 0 ? rule with { Access = null } : rule with
                {
                    Public = true, Access = rule.Access!.IsEmpty() ? null : AddressRule.WithoutDeny(rule.Access!),
                })
                .Where(static rule => rule is not { Public: null, Servers.IsEmpty: true })
                .Concat(customs.SelectMany(static custom => custom.Redirects))],
            Timeouts = customs.Select(static custom => custom.ReadTimeout).OfType<string>()
                .MaxBy(static time => DurationText.TryParse(time)) is { } longest ? new() { Server = longest } : null,
        };
    }

    public ServiceDefinition Redirect(ServiceDefinition service, string scheme)
    {
        var (target, status) = (row.Text("forward_domain_name").Trim(), row.Number("forward_http_code"));
        if (target.Contains('$', StringComparison.Ordinal)) Pause("its target has a variable of nginx; correct it");
        var isKnown = status is 301 or 302 or 303 or 307 or 308;
        if (!isKnown) report.Add(row.Subject, NpmOutcome.Changed, $"it redirects with 302 instead of {status}");
        return Plain(service) with
        {
            RedirectTo = $"{scheme}://{target}", RedirectStatus = isKnown ? status : 302,
            RedirectExact = row.Flag("preserve_path") ? null : true,
        };
    }

    public ServiceDefinition Stream(ServiceDefinition service) => Plain(service) with
    {
        Servers = ServersAt(row.Text("forwarding_host") + row.Text("forward_ip"), row.Text("forwarding_port")),
    };

    /// <summary>A service with the address rules and redirects of the custom configuration.</summary>
    public ServiceDefinition Plain(ServiceDefinition service) =>
        service.With(AccessOf(0, [])) with { PathRules = [.. customs.SelectMany(static custom => custom.Redirects)] };

    /// <summary>Closes or pauses the service as needed; null if not even a closed one is valid.</summary>
    /// <param name="file">The configuration that nginx has loaded for it, if the copy has that.</param>
    public ServiceDefinition? Finish(ServiceDefinition service, string? file)
    {
        if (row.SetBesides(Columns) is [_, ..] unknown)
            Close($"it has the unknown setting {NpmReport.Names(unknown)}");
        foreach (var custom in customs.Where(static custom => custom.Unknown.Count > 0))
            Close($"{custom.Origin} has {NpmReport.Names(custom.Unknown)}, which may protect it");
        if (hasAddresses && customs.Exists(static custom => custom.TrustsProxies))
            Close("its address rules judge the client that a proxy names; add that proxy with --trusted-proxy");
        if (!IsClosed && file is not null && FindEdits(file) is [_, ..] edits)
            Close($"its generated file has {NpmReport.Names(edits)}, which the database does not explain");
        if (!IsEnabled(row)) Pause(row.IsOff("enabled") ? "it is disabled" : "nginx has rejected its configuration");
        if (hasAddresses)
        {
            report.Share("Address rules", service.Id, "X-Real-IP is ignored; if a proxy or tunnel is in front, add it "
                + "with --trusted-proxy, or all of its clients count as its address");
        }

        if (FindError(Restricted(service)) is not { } error) return Restricted(service);
        Close($"its settings are omitted, because {error}");
        Pause("it has no servers");
        var rest = Restricted(service with
        {
            Servers = [], PathRules = [], Allow = [], Deny = [], RedirectTo = null, RedirectStatus = null,
            RedirectExact = null,
        });
        return FindError(rest) is null ? rest : null;
    }

    private static string PathOf(NpmRow location) =>
        location.Text("path").Trim() is ['^', '~', .. var rest] ? rest.Trim() : location.Text("path").Trim();

    private static string TargetOf(NpmRow location) =>
        location.Text("forward_host").Trim().Split('/', 2) is [_, var path] ? $"/{path}"
        : location.Text("forward_path");

    private static string? FindError(ServiceDefinition service) => ConfigurationReader.CheckService(service)
        .FirstOrDefault(static finding => finding.Severity == FindingSeverity.Error)?.Problem
        ?? (Redirects.Loops(service, [service]) ? "it would redirect to itself" : null);

    private ServiceDefinition Restricted(ServiceDefinition service) => service with
    {
        Deny = IsClosed ? [.. service.Deny.Union(AddressRule.Nobody.Deny)] : service.Deny,
        Maintenance = Restrictions.Exists(static one => one.Outcome == NpmOutcome.Paused) ? true : null,
    };

    private List<string> FindEdits(string file) => NginxDirective.Parse(file) is not { } directives
        ? ["text that cannot be parsed"] :
        [
            .. from directive in directives.SelectMany(static outer => outer.Flat)
            where directive switch
            {
                { Name: "deny" } => !hasAddresses && !hasUsers,
                { Name: "auth_basic" } => !hasUsers,
                { Name: "include", Arguments: [var path] } =>
                    !path.Contains("conf.d/include/", StringComparison.Ordinal)
                    && !path.Contains("/custom/server_", StringComparison.Ordinal),
                _ => directive.Name is "if" or "auth_request" or "ssl_verify_client" or "limit_except",
            }
            select directive.Name,
        ];

    private List<NpmRow> Locations()
    {
        var texts = row.Items("locations");
        List<NpmRow> all = [.. (texts ?? []).Select(row.Nested).OfType<NpmRow>()];
        if (all.Count != texts?.Count) Close("its locations are damaged");
        foreach (var location in all)
        {
            var name = $"its location {FileFindings.Quote(PathOf(location))}";
            if (PathOf(location) is not ['/', ..]) Close($"{name} is no path prefix; add path rules instead");
            if (location.SetBesides(LocationFields) is [_, ..] unknown)
                Close($"{name} has the unknown setting {NpmReport.Names(unknown)}");
        }

        return all.FindAll(static location => PathOf(location) is ['/', ..]);
    }

    private PathRule RuleOf(NpmRow location)
    {
        var (path, target) = (PathOf(location), TargetOf(location));
        var servers = ServersOf(location);
        var rewrites = !servers.IsEmpty && target.Length > 0 && target.TrimEnd('/') != path.TrimEnd('/');
        return new()
        {
            Path = path, Access = AccessOf(location), StripPath = rewrites ? true : null,
            AddPath = rewrites && target != "/" ? target.TrimEnd('/') : null, Servers = servers,
        };
    }

    private AccessRule AccessOf(NpmRow location) => AccessOf(
        (location.Flag("access_list_id") ? location : row).Number("access_list_id"),
        Custom(location, $"its location {FileFindings.Quote(PathOf(location))}").Rules);

    private AccessRule AccessOf(int listId, List<AddressRule> own)
    {
        var rules = own.Count > 0 ? own : inherited;
        hasAddresses |= rules.Count > 0;
        if (listId == 0) return AddressRule.ToAccess(rules, AddressSet.All);
        var list = lists.Find(listId);
        (hasAddresses, hasUsers) = (hasAddresses || list.HasAddresses, hasUsers || list.HasUsers);
        if (list.Obstacle is { } obstacle) Close($"access list {listId} is not imported: {obstacle}");
        // The list's addresses replace inherited rules.
        else if (own.Count > 0 || (rules.Count > 0 && !list.HasAddresses))
            Close("it has custom address rules beside an access list; combine them in one list");
        return list.Access;
    }

    private ImmutableArray<ServiceServer> ServersOf(NpmRow owner)
    {
        var host = owner == row ? row.Text("forward_host") + row.Text("forward_ip")
            : owner.Text("forward_host").Split('/')[0];
        return [.. ServersAt(host, owner.Text("forward_port")).Select(server =>
            owner.Text("forward_scheme") == "https" ? server with { Tls = ServerTls.Unverified } : server)];
    }

    // A loopback address or a short name meant the container or one beside it, and here would mean a node.
    private ImmutableArray<ServiceServer> ServersAt(string given, string port)
    {
        var host = given.Trim().Trim('[', ']').ToLowerInvariant();
        var mapped = settings.Servers.GetValueOrDefault($"{host}:{port}") ?? settings.Servers.GetValueOrDefault(host);
        var name = mapped ?? host;
        var address = HostPort.TryParse(mapped ?? "")
            ?? HostPort.TryParse(IpText.IsV6(name) ? $"[{name}]:{port}" : $"{name}:{port}");
        var isLocal = address is null || (address.IsHostLocal && mapped is null) || (address.IsName
            && (!address.Host.Contains('.', StringComparison.Ordinal) || address.Host == "host.docker.internal"));
        if (!isLocal) return [new() { Address = $"{address}" }];
        Pause($"the cluster cannot reach the server {FileFindings.Quote($"{host}:{port}")}; import again with "
            + $"--server {FileFindings.Printable(host)}=ADDRESS");
        return [];
    }

    private CustomConfiguration Custom(NpmRow owner, string origin)
    {
        var custom = new CustomConfiguration(origin, owner.Text("advanced_config"));
        customs.Add(custom);
        if (custom.Dropped.Count > 0)
            report.Add(row.Subject, NpmOutcome.Changed, $"{NpmReport.Names(custom.Dropped)} of {origin} is omitted");
        return custom;
    }

    private void Close(string reason) => Restrictions.Add((NpmOutcome.Closed, reason));

    private void Pause(string reason) => Restrictions.Add((NpmOutcome.Paused, reason));
}
