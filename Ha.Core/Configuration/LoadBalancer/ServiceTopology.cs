namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The HAProxies and virtual IPs of a configuration, and how they belong together.</summary>
public sealed class ServiceTopology(ConfigurationDocument document)
{
    private const int FirstPeerPort = 10694;

    private readonly DocumentIndex index = new(document);

    private readonly Dictionary<string, ConfiguredResource> virtualIps = document.Resources
        .Where(static resource => AddressOf(resource) is not null).DistinctBy(AddressOf)
        .ToDictionary(static resource => AddressOf(resource)!, StringComparer.Ordinal);

    /// <summary>The ids of the <c>builtin:haproxy</c> resources. The first has the managed certificates.</summary>
    public ImmutableArray<string> Haproxies { get; } = [.. document.Resources
        .Where(static resource => resource.Type == HaproxyParameters.Type).Select(static resource => resource.Id)];

    /// <summary>The virtual IPs, by address.</summary>
    public IReadOnlyDictionary<string, ConfiguredResource> VirtualIps => virtualIps;

    /// <summary>The virtual IPs whose packets a cloud provider delivers to the node's own address.</summary>
    public ImmutableArray<string> TranslatedAddresses =>
    [
        .. from resource in document.Resources
        where resource.Type == CloudParameters.Type && CloudParameters.IsTranslated(resource.Parameters)
        select resource.Parameters[CloudParameters.Address],
    ];

    /// <summary>The HAProxy of a service; null if it is unknown or ambiguous.</summary>
    public string? HaproxyOf(ServiceDefinition service) => service.Haproxy is { } named
        ? Haproxies.FirstOrDefault(id => id == named) : Haproxies is [var only] ? only : null;

    /// <summary>All services, with the content of the access lists that they name.</summary>
    public ImmutableArray<ServiceDefinition> Services => field.IsDefault
        ? field = [.. document.Services.Select(service => AccessRules.Resolve(service, document.AccessLists))] : field;

    public ImmutableArray<ServiceDefinition> ServicesOf(string haproxy) =>
        [.. Services.Where(service => HaproxyOf(service) == haproxy)];

    /// <summary>Whether two configurations have other services, or bind them differently.</summary>
    public static bool ServicesDiffer(ConfigurationDocument one, ConfigurationDocument other)
    {
        if (!ServiceEquality.AreEqual(one.Services, other.Services)) return true;
        return !one.Services.IsEmpty && (one.AccessLists.Any(list => other.AccessLists.Any(later =>
                later.Id == list.Id && !ServiceEquality.AreEqual(list.Access, later.Access)))
            || !new ServiceTopology(one).TranslatedAddresses
                .SequenceEqual(new ServiceTopology(other).TranslatedAddresses));
    }

    /// <summary>The services as the cluster's state lists them.</summary>
    public ImmutableArray<ServiceSnapshot> Summarize() =>
    [
        .. document.Services.Select(service => new ServiceSnapshot(service.Id, HaproxyOf(service) ?? "",
            [
                .. ServiceListener.Of(service).Select(static listener => listener.Address).Select(port =>
                    new ServiceEndpoint(port.Host, port.Port, virtualIps.GetValueOrDefault(port.Host)?.Id ?? "")),
            ],
            service.Servers.Length)
        {
            IsInMaintenance = service.Maintenance == true, Protocol = service.Protocol,
            RequestLog = service.Mode == ServiceMode.Forward ? RequestLogMode.Off : service.RequestLog,
            IsMirrored = service.Mode == ServiceMode.Forward ? service.Mirror != false : null,
        }),
    ];

    /// <summary>The TCP port on which the instances of an HAProxy share their stick tables.</summary>
    public int PeerPortOf(string haproxy) => FirstPeerPort + Haproxies.IndexOf(haproxy);

    /// <summary>The virtual IPs that a group or a colocation keeps on a node where an HAProxy runs.</summary>
    public IEnumerable<string> AddressesOf(string haproxy)
    {
        var unit = UnitOf(haproxy);
        var tied = document.Colocations.Where(static colocation => colocation.Score is null or > 0)
            .Select(colocation => colocation.Sets.SelectMany(static set => set.Resources)
                .Append(colocation.Resource).Append(colocation.With).OfType<string>().Select(UnitOf).ToList())
            .Where(units => units.Contains(unit)).SelectMany(static units => units).Append(unit).ToHashSet();
        return document.Resources.Where(resource => tied.Contains(UnitOf(resource.Id)))
            .Select(AddressOf).OfType<string>();
    }

    /// <summary>The id of the outermost clone or group around a resource, or its own.</summary>
    internal string UnitOf(string id)
    {
        var grouped = index.GroupOf(id)?.Id ?? id;
        return index.CloneOf(grouped)?.Id ?? grouped;
    }

    private static string? AddressOf(ConfiguredResource resource) => resource.Type switch
    {
        VipParameters.Type => resource.Parameters.GetValueOrDefault(VipParameters.Address),
        "ocf:heartbeat:IPaddr" or "ocf:heartbeat:IPaddr2" when resource.Parameters.TryGetValue("ip", out var ip) =>
            IpText.TryParseV4(ip, out var v4) ? IpText.ShowV4(v4) : IpText.CanonicalV6(ip),
        _ => null,
    };
}
