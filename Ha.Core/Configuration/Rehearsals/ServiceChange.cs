using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Core.Configuration.Rehearsals;

/// <summary>A service before and after a change. What only one side has is added or removed on purpose.</summary>
internal sealed record ServiceChange(ServiceDefinition Before, ServiceDefinition After, bool IsEdited)
{
    /// <summary>Stands for the names of a wildcard. No other service is likely to have it.</summary>
    private const string AnyLabel = "ha-test";

    /// <summary>Whether it stands for the host names or paths that a service takes from another one.</summary>
    public bool TakesOver { get; private init; }

    /// <summary>The services that continue, also under another id, or take over.</summary>
    /// <param name="includesNewPorts">Whether a service on a new port may replace a frontend of the user.</param>
    public static List<ServiceChange> Between(
        ImmutableArray<ServiceDefinition> before, ImmutableArray<ServiceDefinition> after, bool includesNewPorts)
    {
        var known = before.ToDictionary(static service => service.Id, StringComparer.Ordinal);
        var gone = before.ExceptBy(after.Select(static service => service.Id), static service => service.Id).ToList();
        var ports = before.SelectMany(static service => service.Listen).ToHashSet(StringComparer.Ordinal);
        return
        [
            .. from next in after
            let old = known.GetValueOrDefault(next.Id) ?? gone.Find(other => HaveSameClients(other, next))
                ?? (includesNewPorts && !ports.Overlaps(next.Listen) ? next : null)
            from change in new[] { Continued(old, next), TakenOver(before, old, next) }.OfType<ServiceChange>()
            select change,
        ];
    }

    // A connection to a database can choose the server in use, which the nodes share.
    public static bool CanBeAsked(ServiceDefinition service) =>
        service is { Mode: not ServiceMode.Forward, Maintenance: not true } && !ServiceRenderer.UsesOneServer(service);

    public static string UrlOf(ServiceListener listener, string host, string prefix)
    {
        var port = listener.Address;
        var authority = host is "" ? $"{port}" : $"{host.Replace("*", AnyLabel, StringComparison.Ordinal)}:{port.Port}";
        if (listener.Mode != ServiceMode.Http) return $"tcp://{authority}";
        var isUsual = port.Port == (listener.IsTls ? ServiceListener.HttpsPort : ServiceListener.HttpPort);
        return (listener.IsTls ? "https://" : "http://")
            + (isUsual ? authority[..authority.LastIndexOf(':')] : authority) + prefix;
    }

    /// <summary>The paths that both sides serve, with the backend that each has for them.</summary>
    public IEnumerable<(Entrance Old, Entrance Next)> Paths()
    {
        var earlier = ServiceBackend.Of(Before).ToList();
        var zones = ServiceZone.Of(Before);
        return from backend in ServiceBackend.Of(After)
            from prefix in backend.Prefixes
            where Before.Paths.DefaultIfEmpty("/").Any(path => UrlPaths.IsWithin(prefix, path))
            let path = ServiceZone.Find(zones, prefix).Target?.Path
            select (new Entrance(earlier.First(old => old.Path == path), prefix), new Entrance(backend, prefix));
    }

    /// <summary>One request for each port, host name, path and kind of client that both sides have.</summary>
    public IEnumerable<RehearsedRequest> Requests()
    {
        if (!CanBeAsked(Before) || !CanBeAsked(After) || (Before.AcceptProxy == true) != (After.AcceptProxy == true)
            || (Before.AcceptProxy == true && !TrustsSameProxies())) return [];
        var paths = Paths().Where(static path => path.Old.Zone.ClientAuthorities == path.Next.Zone.ClientAuthorities)
            .ToList();
        return from old in ServiceListener.OnTcp(Before)
            from next in ServiceListener.OnTcp(After)
            where old.Address == next.Address && !IsRepairOfScheme(old, next)
            from host in Before.Hosts.DefaultIfEmpty("")
                .Intersect(After.Hosts.DefaultIfEmpty(""), StringComparer.OrdinalIgnoreCase)
            from path in paths.Take(old.RedirectPort is null || next.RedirectPort is null ? paths.Count : 1)
            let url = UrlOf(old, host, path.Old.Prefix)
            from client in ClientsOf(old, path.Old.Zone, path.Next.Zone)
            select new RehearsedRequest(url, old.Address.Host, client)
            {
                Stated = TakesOver ? StatedChanges.Access | StatedChanges.Redirect | StatedChanges.Application
                    : Stated(path.Old, path.Next)
                    | (old.RedirectPort == next.RedirectPort ? StatedChanges.None : StatedChanges.Redirect),
                AsksAuthServer = path.Next.Zone.Access.ForwardAuth is not null,
                Foreseen = SpeaksTls(old) == SpeaksTls(next) ? null : SpeaksTls(next)
                    ? RehearsalMessages.RehearsalAddsTls(url).Text : RehearsalMessages.RehearsalDropsTls(url).Text,
            };
    }

    private static ServiceChange? Continued(ServiceDefinition? old, ServiceDefinition next) =>
        old is null ? null : new(old, next, !ServiceEquality.AreEqual(old, next));

    private static ServiceChange? TakenOver(
        ImmutableArray<ServiceDefinition> before, ServiceDefinition? old, ServiceDefinition next)
    {
        var gained = old is null || !old.Paths.SequenceEqual(next.Paths) ? next
            : next.Hosts.Except(old.Hosts, StringComparer.OrdinalIgnoreCase).ToList() is [_, ..] names
                ? next with { Hosts = [.. names] } : null;
        return gained is not null && before.Any(other => other.Id != old?.Id && NamesClientsOf(other, gained))
            ? new(gained, gained, IsEdited: false) { TakesOver = true } : null;
    }

    private static bool HaveSameClients(ServiceDefinition one, ServiceDefinition other) =>
        one.Listen.Intersect(other.Listen).Any() && one.Paths.SequenceEqual(other.Paths)
        && one.Hosts.DefaultIfEmpty("")
            .Intersect(other.Hosts.DefaultIfEmpty(""), StringComparer.OrdinalIgnoreCase).Any();

    // A service without host names also gets the names that it does not know, but their new site replaces nothing.
    private static bool NamesClientsOf(ServiceDefinition old, ServiceDefinition next) =>
        old.Listen.Intersect(next.Listen).Any() && (old.Hosts.IsEmpty ? next.Hosts.IsEmpty : next.Hosts
            .SelectMany(static host => new[] { host, $"*.{host.Split('.', 2)[^1]}" })
            .Intersect(old.Hosts, StringComparer.OrdinalIgnoreCase).Any());

    private static bool SpeaksTls(ServiceListener listener) => listener.IsTls || listener.IsPassthrough;

    // Without a certificate, the mode tcp also carries TLS.
    private static bool IsRepairOfScheme(ServiceListener old, ServiceListener next) =>
        SpeaksTls(old) != SpeaksTls(next) && (old.Mode != ServiceMode.Http || next.Mode != ServiceMode.Http
            || next.Address.Port == (next.IsTls ? ServiceListener.HttpsPort : ServiceListener.HttpPort));

    // Only an allowed client reaches the servers. A rejected connection looks like an outage.
    private IEnumerable<string?> ClientsOf(ServiceListener listener, ServiceZone old, ServiceZone next)
    {
        if (listener.Mode != ServiceMode.Http && !AdmitsAlike(old, next)) return [];
        return next.Access.Allow.Select(static network => network.Split('/')[0])
            .Where(address => listener.RedirectPort is null && IpText.IsV6(address) == listener.Address.IsIPv6)
            .Take(1).Prepend<string?>(null);
    }

    private bool TrustsSameProxies() =>
        (Before.TrustedProxies?.Networks ?? []).SequenceEqual(After.TrustedProxies?.Networks ?? []);

    // A service's own raw lines may deny or redirect its own requests.
    private bool AdmitsAlike(ServiceZone old, ServiceZone next) => !IsEdited
        || (ServiceEquality.AreEqual(old.Access, next.Access) && Before.BackendLines.SequenceEqual(After.BackendLines)
            && Before.FrontendLines.SequenceEqual(After.FrontendLines) && TrustsSameProxies());

    private StatedChanges Stated(Entrance old, Entrance next)
    {
        return (AdmitsAlike(old.Zone, next.Zone) ? StatedChanges.None : StatedChanges.Access)
            | (RedirectOf(old) == RedirectOf(next) ? StatedChanges.None : StatedChanges.Redirect)
            | (old.Zone.Target?.Path == next.Zone.Target?.Path ? StatedChanges.None : StatedChanges.Application)
            | (ServersOf(next).Except(ServersOf(old)).Any() ? StatedChanges.Servers : StatedChanges.None);

        static IEnumerable<string> ServersOf(Entrance of) =>
            of.Backend.Settings.Servers.Select(static server => server.Address);

        static (string?, bool?, string?, bool?, string, bool?) RedirectOf(Entrance of) => (
            of.Service.RedirectTo, of.Service.RedirectExact, of.Zone.Rule?.RedirectTo, of.Zone.Rule?.RedirectExact,
            of.ServerPath, of.Service.RestorePath);
    }
}
