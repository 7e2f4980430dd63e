namespace Ha.Core.Configuration.LoadBalancer;

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(GatedPath))]
internal sealed partial class GateJson : JsonSerializerContext;

/// <summary>Whom one path of a backend admits. Secrets appear only as digests.</summary>
/// <param name="Gate">The id of the backend's list of revoked clients; null if HAProxy does not serve it.</param>
/// <param name="Hosts">An empty name stands for all.</param>
internal sealed record GatedPath(
    string Service, string Backend, int? Gate, string[] Ports, string[] Hosts, string Prefix)
{
    public string[] Allow { get; init; } = [];

    public string[] Deny { get; init; } = [];

    /// <summary>Whether an allowed address and credentials are alternatives.</summary>
    public bool AddressSuffices { get; init; }

    /// <summary>The ways to sign in, such as each password. Empty if none is needed.</summary>
    public string[] Credentials { get; init; } = [];

    /// <summary>The authorities of clients' certificates. Empty if none is needed.</summary>
    public string[] Authorities { get; init; } = [];

    /// <summary>What rejects a client at any address, such as each revoked certificate.</summary>
    public string[] Demands { get; init; } = [];

    /// <summary>The networks whose connections carry other clients.</summary>
    public string[] Proxies { get; init; } = [];

    public bool AcceptsProxy { get; init; }

    public static GatedPath Of(ServiceBackend backend, string prefix, int? gate)
    {
        var (service, zone) = (backend.Owner, backend.ZoneOf(prefix));
        string[] ports = [.. ServiceListener.OnTcp(service).Where(static listener => listener.RedirectPort is null)
            .Select(static listener => $"{listener.Address}")];
        string[] hosts = [.. service.Hosts.Select(static host => host.ToLowerInvariant()).DefaultIfEmpty("")];
        return new(service.Id, backend.Name, gate, ports, hosts, prefix)
        {
            Allow = [.. zone.Access.Allow], Deny = [.. zone.Access.Deny], AddressSuffices = zone.AddressSuffices,
            Credentials = [.. CredentialsOf(zone.Access).Select(ProxyNames.Digest)],
            Authorities = [.. CertificatesIn(zone.ClientAuthorities ?? "").Select(ProxyNames.Digest)],
            Demands = zone.ClientAuthorities is { } pem ? [.. DemandsOf(new(pem))] : [],
            Proxies = ProxySenders.AreUnnamed(service) ? ["0.0.0.0/0", "::/0"]
                : [.. service.TrustedProxies?.Networks ?? []],
            AcceptsProxy = service.AcceptProxy == true,
        };
    }

    private static IEnumerable<string> CredentialsOf(AccessRule access)
    {
        foreach (var user in access.BasicAuth?.Users ?? []) yield return $"{user.Name}:{user.PasswordHash}";
        if (access.ForwardAuth is { } auth) yield return $"{auth.Provider} {auth.Url}";
        if (access.HasCredentials() && access.AllowPreflight == true) yield return "preflight";
    }

    private static IEnumerable<string> CertificatesIn(string pem) => pem.Split("-----BEGIN CERTIFICATE-----").Skip(1)
        .Select(static block => string.Concat(block.Split('-')[0].Where(static c => !char.IsWhiteSpace(c))));

    private static IEnumerable<string> DemandsOf(AuthorityFile authorities) => authorities.Revocations
        .SelectMany(static list => list.Serials, static (list, serial) => ProxyNames.Digest(list.Issuer + serial))
        .Concat(authorities.HasIntermediate ? ["certificate", "issuer"] : ["certificate"]);
}
