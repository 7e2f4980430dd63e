using System.Net;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.LoadBalancer;

/// <param name="Client">The client's address.</param>
/// <param name="Host">The SNI name and the Host header.</param>
internal sealed record ClientRequest(string Client, int Port, string Host, string Path)
{
    /// <summary>The password of the user <see cref="ServiceModel.User"/>.</summary>
    public string? Password { get; init; }

    /// <summary>The address in <c>X-Forwarded-For</c>.</summary>
    public string? ForwardedFor { get; init; }

    /// <summary>A further header that names a client. Its value is "claimed".</summary>
    public string? Claim { get; init; }

    /// <summary>The address that connects, and states the client's with the PROXY protocol.</summary>
    public string? Sender { get; init; }

    /// <summary>Whether the client has a certificate of the authority, and sends it when it is asked.</summary>
    public bool HasCertificate { get; init; }
}

/// <summary>What a client gets.</summary>
/// <param name="Certificate">The certificate's name; null without a completed handshake.</param>
/// <param name="Status">The HTTP status; 0 if the connection is closed or refused.</param>
/// <param name="Server">The port of the server that responds, or the target of a redirect.</param>
internal sealed record Outcome(string? Certificate, int Status, string? Server = null)
{
    /// <summary>The <c>X-Forwarded-Proto</c> that the server has received.</summary>
    public string? Protocol { get; init; }

    /// <summary>The <c>X-Test</c> that the server has received.</summary>
    public string? Header { get; init; }

    /// <summary>The path that the server has received.</summary>
    public string? Path { get; init; }

    /// <summary>The first <c>X-Forwarded-For</c> that the server has received.</summary>
    public string? Client { get; init; }

    /// <summary>Whether the server has received the request's claim.</summary>
    public bool HasClaim { get; init; }

    public bool UsesHttp2 { get; init; }

    public bool HasHsts { get; init; }
}

internal sealed record ModelCertificate(string Name, string[] Names, bool IsRsa = false, bool IsPlaceholder = false);

/// <summary>
/// What docs/operating/services.md promises, from the definitions alone. It shares no code with the renderer, and
/// assumes one virtual IP.
/// </summary>
internal sealed class ServiceModel(IReadOnlyList<ServiceDefinition> services, IReadOnlyList<ModelCertificate> pool)
{
    /// <summary>The certificate of the backend servers.</summary>
    public const string ServersCertificate = "server.test";

    /// <summary>The port of a server that is down.</summary>
    public const int DeadPort = 9099;

    public const string User = "anna", Password = "secret";

    public bool UsesTls(int port) =>
        On(port) is [{ Mode: ServiceMode.Passthrough } or { Certificates.IsEmpty: false }, ..];

    /// <summary>Every outcome that is right.</summary>
    public IEnumerable<Outcome> Allowed(ClientRequest request)
    {
        var (listening, redirecting) = (On(request.Port), Redirecting(request.Port));
        if (listening.Count + redirecting.Count == 0) return [new(null, 0)];
        // On a port with both, the host name alone decides between passthrough and termination.
        var isPassedThrough = listening.TrueForAll(IsPassthrough) ? listening.Count > 0
            : listening.MaxBy(candidate => HostRank(candidate, request.Host)) is { } closest
                && IsPassthrough(closest) && HostRank(closest, request.Host) > 0;
        var terminating = listening.FindAll(static candidate => !IsPassthrough(candidate));
        var mode = isPassedThrough ? ServiceMode.Passthrough : terminating.FirstOrDefault()?.Mode ?? ServiceMode.Http;
        var service = listening.Concat(redirecting)
            .Where(candidate => HostRank(candidate, request.Host) > 0 && PathRank(candidate, request.Path) >= 0)
            .MaxBy(candidate => (HostRank(candidate, request.Host), PathRank(candidate, request.Path)));
        var responses = service is null ? [new(null, mode == ServiceMode.Http ? 404 : 0)]
            : redirecting.Contains(service) && !RejectsSender(service, request) ? [Redirect(service, request)]
            : IsPassthrough(service) && !isPassedThrough ? [new(null, 421)]
            : Responses(service, request).Select(response => response with { HasHsts = service.Hsts is not null });
        return responses.SelectMany(
            response => mode == ServiceMode.Passthrough ? [response.Status == 0 ? null : ServersCertificate]
                : Certificates(terminating, request.Host).Select(string? (certificate) => certificate.Name)
                    .DefaultIfEmpty(),
            static (response, certificate) => response with { Certificate = certificate });
    }

    public static bool RejectsSender(ServiceDefinition service, ClientRequest request) =>
        request.Sender is { } sender && !Has(service.TrustedProxies!.Networks, sender);

    private static bool Has(IEnumerable<string> networks, string address) =>
        networks.Any(network => IPNetwork.Parse(network).Contains(IPAddress.Parse(address)));

    private static bool IsPassthrough(ServiceDefinition service) => service.Mode == ServiceMode.Passthrough;

    private static IEnumerable<int> Ports(IEnumerable<string> addresses) =>
        from address in addresses
        let bounds = Array.ConvertAll(address.Split(':')[1].Split('-'), int.Parse)
        from port in Enumerable.Range(bounds[0], bounds[^1] - bounds[0] + 1)
        select port;

    // Exact before wildcard before any; 0 for no match.
    private static int HostRank(ServiceDefinition service, string host) =>
        service.Hosts.IsEmpty ? 1 : service.Hosts.Max(pattern => Match(pattern, host));

    private static int Match(string pattern, string host) =>
        pattern.Equals(host, StringComparison.OrdinalIgnoreCase) ? 3
        : pattern.Equals($"*.{host.Split('.', 2)[^1]}", StringComparison.OrdinalIgnoreCase) ? 2 : 0;

    // The length of the longest prefix that ends at a segment; -1 for no match.
    private static int PathRank(ServiceDefinition service, string path) => service.Paths.DefaultIfEmpty("/")
        .Select(static prefix => prefix.TrimEnd('/'))
        .Max(prefix => path == prefix || path.StartsWith(prefix + "/", StringComparison.Ordinal) ? prefix.Length : -1);

    private static Outcome Redirect(ServiceDefinition service, ClientRequest request)
    {
        var ports = Ports(service.Listen).ToList();
        return new(null, 308, $"https://{request.Host}{(ports.Contains(443) ? "" : $":{ports[0]}")}{request.Path}");
    }

    private static IEnumerable<Outcome> Responses(ServiceDefinition service, ClientRequest request)
    {
        var isHttp = service.Mode is null or ServiceMode.Http;
        var isTrusted = isHttp && Has(service.TrustedProxies?.Networks ?? [], request.Client);
        var client = isTrusted ? request.ForwardedFor ?? request.Client : request.Client;
        bool Lists(IEnumerable<string> networks) => Has(networks, client);
        Outcome Error(int status) => new(null, isHttp ? status : 0);

        if (RejectsSender(service, request)) return [Error(403)];
        if (Lists(service.Deny) || (!service.Allow.IsEmpty && !Lists(service.Allow))) return [Error(403)];
        if (service.ClientAuthorities is not null && !request.HasCertificate) return [Error(403)];
        if (service.BasicAuth is not null && request.Password != Password) return [Error(401)];
        var path = service.StripPath == true ? request.Path[PathRank(service, request.Path)..] : request.Path;
        if (path.Length == 0 && service is { RedirectTo: null, Maintenance: not true })
            return [new(null, 302, request.Path + "/")];
        path = service.AddPath + (path.Length == 0 ? "/" : path);
        if (service is { RedirectTo: { } url, Maintenance: not true })
            return [new(null, service.RedirectStatus ?? 308, url + path)];
        var usable = service.Servers.Where(static server => server.Weight != 0 && IsUp(server))
            .GroupBy(static server => server.Backup == true).MinBy(static servers => servers.Key);
        if (service.Maintenance == true || usable is null) return [Error(503)];
        var chosen = usable.Take(service.Balance == BalanceMethod.First ? 1 : int.MaxValue);
        var isReplaced = request.Claim switch
        {
            "X-Real-IP" => service.ForwardHeaders != false,
            "X-Forwarded-Prefix" =>
                service is { ForwardHeaders: not false, StripPath: true } && PathRank(service, request.Path) > 0,
            _ => request.Claim.AsSpan().ContainsAny("_."),
        };
        var keepsPort = service.Listen.Any(static address => address.Contains('-'));
        var ports = keepsPort ? [request.Port] : Ports(chosen.Select(static server => server.Address));
        return ports.Select(port => new Outcome(null, 200, $"{port}")
        {
            Path = path, UsesHttp2 = service.ServerProtocol == ServerProtocol.Http2,
            Client = isHttp ? client : request.ForwardedFor,
            HasClaim = request.Claim is not null && (!isHttp || (isTrusted && !isReplaced)),
            Protocol = !isHttp ? null : service.Certificates.IsEmpty ? "http" : "https",
            Header = service.RequestHeaders.FirstOrDefault()?.Value,
        });
    }

    private static bool IsUp(ServiceServer server) => IPEndPoint.Parse(server.Address).Port != DeadPort;

    private List<ServiceDefinition> On(int port) =>
        [.. services.Where(service => Ports(service.Listen).Contains(port))];

    private List<ServiceDefinition> Redirecting(int port) =>
        [.. services.Where(service => port == 80 && service.RedirectToHttps == true)];

    private List<ModelCertificate> Certificates(List<ServiceDefinition> listening, string host)
    {
        List<ModelCertificate> Of(IEnumerable<ServiceDefinition> owners) =>
            [.. pool.Where(certificate => owners.Any(owner => owner.Certificates.Contains(certificate.Name)))];
        bool Covers(ModelCertificate certificate) => certificate.Names.Any(name => Match(name, host) > 0);
        bool IsAccepted(ModelCertificate certificate) => Covers(certificate) && !certificate.IsPlaceholder;

        var rank = listening.Select(service => HostRank(service, host)).Append(1).Max();
        var owners = listening.FindAll(service => HostRank(service, host) == rank);
        if (owners.Select(owner => Of([owner]).FindAll(IsAccepted)).FirstOrDefault(Enumerable.Any) is { } accepted)
            return accepted;

        // The owners have nothing that clients accept. A placeholder, or no owner at all, yields to what they do.
        var own = Of(owners).Exists(Covers) ? Of(owners).FindAll(Covers) : Of(owners);
        if (own.Exists(static certificate => !certificate.IsPlaceholder))
            return own.FindAll(static certificate => !certificate.IsPlaceholder);
        return Of(listening).FindAll(IsAccepted) is [_, ..] borrowed ? borrowed
            : own.Exists(Covers) ? own : Of(listening);
    }
}
