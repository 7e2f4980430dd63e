using Ha.Agent.Linux.Sockets;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Configuration;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>A port that this node offers now.</summary>
/// <param name="Process">The listening process; 0 if a configuration names the port, null if unknown.</param>
internal sealed record FoundPort(ServicePort Port, int? Process = 0);

/// <summary>Finds the ports that the services of this node offer on a virtual IP.</summary>
internal sealed class PortSearch(ClientRequests haproxies, Func<ResourceDefinition, ListenerOwner, bool> owns)
{
    // Another program holds the port of an idle dashboard.
    private const string DashboardUnit = "ha-web.service";

    private static readonly string[] AdministrativePrograms = ["sshd", "ha-agent", "ha-api", "ha-web"];

    private readonly ListenerOwners owners = new();
    private Dictionary<Listener, DateTimeOffset> firstSeen = [];

    /// <summary>The ports that the configurations of the group's HAProxies bind.</summary>
    public IEnumerable<ServicePort> Configured(ResourceGroup group, IPAddress address) =>
        haproxies.BindsOf(group.Id, address).DistinctBy(static bind => bind.Port.Number).Select(static bind =>
            new ServicePort(bind.Port.Number, ProtocolOf(bind.Port), new ResourceOrigin(bind.Resource))
            {
                HasNoDefaultRoute = !bind.Port.HasDefaultRoute, IsGenerated = bind.Port.IsGenerated,
            });

    /// <summary>Whether a resource is an HAProxy whose configuration can be read.</summary>
    public bool IsConfigured(ResourceDefinition resource) => haproxies.IsReadable(resource);

    /// <summary>All ports: those of HAProxy, of other listeners, and of health checks.</summary>
    public List<FoundPort> Find(ActiveConfiguration configuration, ResourceGroup group, IPAddress address,
        List<Listener> listeners, DateTimeOffset now)
    {
        if (!listeners.TrueForAll(firstSeen.ContainsKey))
        {
            firstSeen = listeners.Distinct()
                .ToDictionary(static listener => listener, listener => firstSeen.GetValueOrDefault(listener, now));
        }

        var listening = listeners.Where(listener => listener.Covers(address)).ToList();
        var found = Configured(group, address).Select(static port => new FoundPort(port)).ToList();
        var hasHaproxy = found.Count > 0;
        var services = ClientRequests.ServicesBehind(group.Id, configuration)
            .Where(static one => !one.IsVip && !one.IsCloudAddress && !ClientRequests.IsHaproxy(one))
            .ToList();
        var checkPorts = configuration.Checks
            .Where(check => check.Group is { } id && configuration.GroupNamed(id)?.Id == group.Id)
            .Select(check => PortOf(check, address, listening)).OfType<ServicePort>().ToList();
        foreach (var listener in listening)
        {
            var (number, isBound) = (listener.EndPoint.Port, listener.IsBoundTo(address));
            if ((!isBound && (services.Count == 0 || number >= ServicePort.FirstEphemeral))
                || found.Exists(known => known.Port.Number == number)) continue;
            if (isBound && now - firstSeen[listener] < ServicePort.LongLived
                && MayBeTemporary(listener, listening, listeners)) continue;
            var owner = owners.Of(listener, listeners);
            var resource = owner is null ? null : services.Find(service => owns(service, owner));
            if (resource is null && !(isBound && IsUnmanagedService(owner, hasHaproxy))) continue;
            var protocol = checkPorts.Find(port => port.Number == number && port.Protocol != ProbeProtocol.Tcp)
                ?.Protocol ?? GuessProtocol(number);
            PortOrigin origin =
                resource is null ? new ProgramOrigin(owner?.Name ?? "") : new ResourceOrigin(resource.Id);
            found.Add(new FoundPort(new ServicePort(number, protocol, origin), owner?.Process));
        }

        var numbers = listening.Select(static listener => listener.EndPoint.Port).ToHashSet();
        return
        [
            .. found.Concat(checkPorts.Select(static port => new FoundPort(port)))
                .DistinctBy(static entry => entry.Port.Number).Select(entry => numbers.Contains(entry.Port.Number)
                    ? entry with { Port = entry.Port with { HasListened = true, IsListening = true } } : entry),
        ];
    }

    // A server opens a port for a single session later than its main port.
    private bool MayBeTemporary(Listener listener, List<Listener> listening, List<Listener> all) =>
        listener.EndPoint.Port >= ServicePort.FirstEphemeral
        || (listener.EndPoint.Port >= ServicePort.FirstHigh && owners.Of(listener, all) is { } owner
            && listening.Exists(main => main.EndPoint.Port < ServicePort.FirstEphemeral
                && firstSeen[main] < firstSeen[listener] && owners.Of(main, all)?.Name == owner.Name));

    // HAProxy's configuration alone decides which of its listeners serve clients.
    private static bool IsUnmanagedService(ListenerOwner? owner, bool hasHaproxy) =>
        !AdministrativePrograms.Contains(owner?.Name) && owner?.ControlGroups.Contains(DashboardUnit) != true
        && !(hasHaproxy && owner?.Name is null or "haproxy");

    // Requests would trip a rate limit, which does not see TCP probes. No rule keeps a ClientHello out of the log.
    private static string ProtocolOf(FrontendPort port) => port switch
    {
        { DropsFrequentClients: false, IsTls: true, IsGenerated: false } => ProbeProtocol.Tls,
        { DropsFrequentClients: false, IsHttp: true } => ProbeProtocol.Http,
        _ => ProbeProtocol.Tcp,
    };

    // An application must not receive data that it does not expect.
    private static string GuessProtocol(int port) =>
        port switch { 80 => ProbeProtocol.Http, 443 => ProbeProtocol.Tls, _ => ProbeProtocol.Tcp };

    // A check of another host, or of a listener on loopback only, names no port of the virtual IP.
    private static ServicePort? PortOf(CheckDefinition check, IPAddress address, List<Listener> listening)
    {
        var (host, port, protocol) = TargetOf(check);
        var target = host == "localhost" ? IPAddress.Loopback : IPAddress.TryParse(host, out var ip) ? ip : null;
        return target is not null && (target.Equals(address)
            || (IPAddress.IsLoopback(target) && listening.Exists(listener => listener.EndPoint.Port == port)))
            ? new ServicePort(port, protocol, new CheckOrigin(check.Id)) : null;
    }

    private static (string? Host, int Port, string Protocol) TargetOf(CheckDefinition check)
    {
        if (check.Kind == CheckKind.Tcp && Unsigned.TryParse(check.Parameter(CheckParameters.Port), out ushort port))
            return (check.Parameter(CheckParameters.Address), port, GuessProtocol(port));
        return check.Kind == CheckKind.Http
            && Uri.TryCreate(check.Parameter(CheckParameters.Url), UriKind.Absolute, out var url)
            ? (url.Host, url.Port, url.Scheme == Uri.UriSchemeHttps ? ProbeProtocol.Tls : ProbeProtocol.Http)
            : (null, 0, ProbeProtocol.Tcp);
    }
}
