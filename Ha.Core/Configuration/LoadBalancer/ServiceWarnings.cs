namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>What the review of a valid service warns of.</summary>
public static class ServiceWarnings
{
    /// <param name="all">The services of its HAProxy, including itself.</param>
    public static IEnumerable<string> Of(
        ServiceDefinition service, ImmutableArray<ServiceDefinition> all, RenderContext context, DateTimeOffset now)
    {
        var ports = all.SelectMany(ServiceListener.Of).Where(static listener => listener.IsTls)
            .GroupBy(static listener => listener.Address, static listener => listener.Service)
            .Where(port => port.Any(other => other.Id == service.Id));
        var warnings = ports.SelectMany(port => OfHosts(service, new([.. port], context)))
            .Concat(service.Certificates.Select(name => OfCertificate(name, context, now)).OfType<string>());
        if (service.Check is { Type: ServerCheckType.Mysql, User: null })
        {
            warnings = warnings.Append("Without a user, the mysql check only opens a TCP connection, because the "
                + "database would block a node that repeatedly abandons its handshake. Add a user without a password.");
        }

        return warnings.Distinct();
    }

    private static IEnumerable<string> OfHosts(ServiceDefinition service, CertificateChoice choice)
    {
        foreach (var host in service.Hosts.Select(static host => host.ToLowerInvariant()))
        {
            var served = choice.For(host)[0];
            if (!choice.Covers(served, host))
                yield return $"Certificate {served} does not cover {host}, so clients will reject it. Select another.";
            else if (!service.Certificates.Contains(served))
                yield return $"Clients of {host} get the certificate {served}, which another service selects.";
        }
    }

    private static string? OfCertificate(string name, RenderContext context, DateTimeOffset now) =>
        context.Certificates.GetValueOrDefault(name) switch
        {
            { IsPlaceholder: true } => $"Certificate {name} is a placeholder, which clients reject, until its order "
                + "succeeds.",
            { NotAfter: var end } when end <= now => $"Certificate {name} has expired, so clients will reject it. "
                + "Renew or replace it.",
            { LacksIssuer: true } => $"Certificate {name} has no chain, so clients will reject it unless they trust "
                + "its issuer directly. Upload it with its intermediate certificates.",
            _ => null,
        };
}
