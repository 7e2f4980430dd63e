namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// Decides which certificate each host name gets on one port. By itself, HAProxy would choose among all certificates
/// of the port, and prefer any EC certificate that covers the name.
/// </summary>
public sealed class CertificateChoice
{
    private readonly ILookup<string, ServiceDefinition> servicesByHost;
    private readonly ILookup<string, string> certificatesByName;
    private readonly IReadOnlyDictionary<string, ServedCertificate> certificates;

    /// <param name="services">The services of the port. Of those that share a host name, the first decides.</param>
    public CertificateChoice(
        IReadOnlyList<ServiceDefinition> services, IReadOnlyDictionary<string, ServedCertificate> certificates)
    {
        this.certificates = certificates;
        All = [.. services.SelectMany(static service => service.Certificates).Distinct()];
        servicesByHost = services.SelectMany(static service => service.Hosts.DefaultIfEmpty(""),
            static (service, host) => (Host: host, Service: service))
            .ToLookup(static route => route.Host.ToLowerInvariant(), static route => route.Service);
        certificatesByName = All.SelectMany(
            certificate => certificates.GetValueOrDefault(certificate)?.Names ?? [],
            static (certificate, name) => (Name: name, Certificate: certificate))
            .ToLookup(static entry => entry.Name.ToLowerInvariant(), static entry => entry.Certificate);
    }

    public ImmutableArray<string> All { get; }

    /// <summary>The DNS names and wildcards of the services and their certificates.</summary>
    public IEnumerable<string> Names => servicesByHost.Select(static host => host.Key)
        .Union(certificatesByName.Select(static name => name.Key))
        .Where(static name => HostPort.IsDnsName(name is ['*', '.', .. var domain] ? domain : name));

    /// <summary>The wildcard that matches a name.</summary>
    public static string WildcardOf(string name) =>
        name.IndexOf('.', StringComparison.Ordinal) is > 0 and var dot ? $"*{name[dot..]}" : name;

    /// <summary>The certificate for clients that send no known name, such as those that connect by address.</summary>
    public string Default(string address) =>
        For(address).Concat(All).OrderBy(IsPlaceholder).First();

    /// <summary>The certificates for a name or wildcard. Of several, HAProxy takes one that the client supports.
    /// </summary>
    public List<string> For(string name)
    {
        var owners = OwnersOf(name);
        foreach (var owner in owners)
        {
            if (Covering(name, certificate => !IsPlaceholder(certificate) && owner.Certificates.Contains(certificate))
                is [_, ..] issued) return issued;
        }

        var selected = owners.SelectMany(static owner => owner.Certificates)
            .OrderBy(certificate => !Covers(certificate, name)).ThenBy(IsPlaceholder).Take(1).ToList();
        return selected.TrueForAll(IsPlaceholder) && Issued(name) is [_, ..] borrowed ? borrowed : selected;
    }

    public bool Covers(string certificate, string name) =>
        certificatesByName[name].Contains(certificate) || certificatesByName[WildcardOf(name)].Contains(certificate);

    /// <summary>The services that get the clients of a name or wildcard.</summary>
    internal List<ServiceDefinition> OwnersOf(string name) =>
    [
        .. ((string[])[name, WildcardOf(name), ""]).Select(host => servicesByHost[host])
            .FirstOrDefault(static services => services.Any(), []),
    ];

    /// <summary>The port's certificates that match a name best, whichever services select them.</summary>
    internal List<string> Issued(string name) => Covering(name, certificate => !IsPlaceholder(certificate));

    private bool IsPlaceholder(string certificate) =>
        certificates.GetValueOrDefault(certificate) is { IsPlaceholder: true };

    private List<string> Covering(string name, Func<string, bool> isUsable) =>
        certificatesByName[name].Where(isUsable).Distinct().ToList() is [_, ..] exact
            ? exact : [.. certificatesByName[WildcardOf(name)].Where(isUsable).Distinct()];
}
