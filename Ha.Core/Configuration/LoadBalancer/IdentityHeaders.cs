namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// A server that gets identities in headers trusts them in every request. Each service that leads to it therefore
/// removes those that arrive, even from a trusted proxy.
/// </summary>
internal sealed class IdentityHeaders(IEnumerable<ServiceDefinition> services)
{
    private const string Usual = "x-auth-request-.*|x-authentik-.*|remote-(user|groups|name|email)"
        + "|x-forwarded-(user|groups|email|preferred-username|access-token)";

    private readonly ILookup<HostPort, string> trusted = (
        from service in services
        from name in NamesOf(service)
        from server in ServersOf(service)
        select (server, name)).ToLookup(static entry => entry.server, static entry => entry.name);

    public void WriteRemoval(ServiceDefinition service, HaproxyWriter output)
    {
        var names = NamesOf(service).Union(trusted.Count == 0 ? [] : ServersOf(service).SelectMany(at => trusted[at]));
        if (string.Join('|', names) is [_, ..] pattern) output.Line(ClientHeaders.RemovalOf(pattern));
    }

    private static IEnumerable<HostPort> ServersOf(ServiceDefinition service) =>
        ServiceBackend.ServersIn(service).Select(static entry => HostPort.Parse(entry.Server.Address));

    private static IEnumerable<string> NamesOf(ServiceDefinition service)
    {
        if (ClientVerification.AuthoritiesOf(service) is not null) yield return "x-client-subject";
        if (AuthServer.Of(service) is null) yield break;
        yield return Usual;

        // Servers verify credentials themselves, and passwords and the authentication server need the client's.
        foreach (var name in AuthServer.SettingsIn(service).SelectMany(static auth => auth.IdentityHeaders)
            .Except(["Authorization", "Cookie"], StringComparer.OrdinalIgnoreCase))
            yield return ClientHeaders.PatternOf(name);
    }
}
