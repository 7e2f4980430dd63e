using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Checks the services against the resources and each other. The later of two gets the conflict.</summary>
internal sealed class ServiceChecks(ServiceTopology topology, DocumentFindings findings)
{
    private const int MaxRoutes = 10_000;

    // The first user of each port, separately for passthrough, which can share a port with terminated TLS.
    private readonly Dictionary<(HostPort Address, bool IsPassthrough), ServiceListener> ports = [];
    private readonly Dictionary<(HostPort Address, string Host), ServiceListener> hosts = [];
    private readonly List<ServiceListener> verifying = [], udpListeners = [];
    private readonly Dictionary<(HostPort Address, string Host, string Path), string> routes = [];

    private ILookup<int, ServiceListener> HttpListeners => field ??= topology.Services.SelectMany(ServiceListener.Of)
        .Where(static port => port.Mode == ServiceMode.Http).ToLookup(static port => port.Address.Port);

    public static void Run(ConfigurationDocument document, DocumentFindings findings)
    {
        CheckLists(document.AccessLists, findings);
        if (document.Services.IsEmpty) return;
        var topology = new ServiceTopology(document);
        var checks = new ServiceChecks(topology, findings);
        var ids = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        foreach (var (index, service) in document.Services.Index().TakeWhile(_ => !findings.IsFull))
        {
            var at = Pointer.To("/services", index);
            if (service.Id.Length > 0 && !ids.Add(service.Id))
                findings.Error(at + "/id", $"duplicate service {Quote(service.Id)}", "choose another ID");
            new ServiceFieldChecks(at, service, findings).Run();
            checks.CheckAccess(at, service, document.AccessLists);
            if (Redirects.Loops(service, document.Services))
            {
                findings.Error(at + "/redirectTo", $"service {Quote(service.Id)} would redirect to itself",
                    "use a URL that another service serves");
            }

            if (!checks.CheckHaproxy(at, service)) continue;
            if (service.Mode == ServiceMode.Forward) new ForwardChecks(at, service, findings).Run(document, topology);
            foreach (var listener in ServiceListener.Of(service)) checks.CheckListener(at + listener.Field, listener);
        }
    }

    private static void CheckLists(ImmutableArray<AccessList> lists, DocumentFindings findings)
    {
        var ids = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        foreach (var (index, list) in lists.Index())
        {
            var at = Pointer.To("/accessLists", index);
            if (list.Id.Length > 0 && !ids.Add(list.Id))
                findings.Error(at + "/id", $"duplicate access list {Quote(list.Id)}", "choose another ID");
            if (list.Access is { } access) new AccessChecks(at + "/access", access, findings).RunForList();
        }
    }

    private void CheckAccess(string at, ServiceDefinition service, ImmutableArray<AccessList> lists)
    {
        AuthEndpoint? first = null;
        foreach (var (rule, access) in AccessRules.In(AccessRules.Resolve(service, lists)))
        {
            var field = at + rule + (access.AccessList is null ? "/forwardAuth/url" : "/accessList");
            if (access.AccessList is [_, ..] id && lists.All(list => list.Id != id))
                findings.Error(field, $"there is no access list {Quote(id)}", "see `ha-agent access-list list`");
            else if (access.AccessList is not null && access.HasCredentials() && service.Mode > ServiceMode.Http)
                findings.Error(field, "the list's credentials require the mode `http`", "use a list of addresses");
            if (access.ForwardAuth is not { } auth) continue;
            if (AuthEndpoint.Of(auth) is { } endpoint && !endpoint.DiffersOnlyInQuery(first ??= endpoint))
            {
                findings.Error(field, "a service has only one authentication server",
                    "use the same provider and URL; only the query may differ");
            }
            else if (HttpUrl.TryParse(auth.Url) is { } url
                && HttpListeners[url.Address.Port].Any(port => url.LeadsTo(port) || port.Covers(url.Address)))
            {
                findings.Error(field, "the URL leads to a service, which would replace the client's address and host",
                    "use the authentication server's own address, or a service in the mode `tcp`");
            }
        }
    }

    private bool CheckHaproxy(string at, ServiceDefinition service)
    {
        var haproxy = topology.HaproxyOf(service);
        if (topology.Haproxies.IsEmpty)
        {
            findings.Error(at, "services need a resource of type builtin:haproxy, and the cluster has none",
                "run `ha-agent setup --convert` if the cluster has systemd:haproxy; otherwise add the resource, or "
                    + "change HAProxy's type to it, with `ha-agent config edit`");
        }
        else if (haproxy is null)
        {
            findings.Error(at + "/haproxy", service.Haproxy is { } named
                    ? $"{Quote(named)} is not a builtin:haproxy resource" : "the cluster has several HAProxy resources",
                $"name one of {string.Join(", ", topology.Haproxies)}");
        }
        else if (haproxy != topology.Haproxies[0] && !service.Certificates.IsEmpty)
        {
            findings.Error(at + "/certificates", "managed certificates belong to the first HAProxy resource",
                $"move the service to {topology.Haproxies[0]}");
        }

        return haproxy is not null;
    }

    private void CheckListener(string at, ServiceListener listener)
    {
        var address = listener.Address;
        if (listener is { RedirectPort: null, IsPlain: false } && !topology.VirtualIps.ContainsKey(address.Host))
        {
            findings.Error(at, $"{address.Host} is not a virtual IP of the cluster",
                "add a builtin:vip resource for it, or use `ha-agent service add`, which creates one");
        }
        else if (listener.UsesUdp && udpListeners.Find(other => other.Covers(address) || listener.Covers(other.Address))
            is { Service: var rival })
        {
            findings.Error(at, $"service {Quote(rival.Id)} uses this UDP port", "choose another port or virtual IP");
        }
        else if (listener.UsesTcp && listener.Addresses.All(port => CheckPort(at, port, listener)))
        {
            CheckRoutes(at, listener);
            if (listener.IsTls && ClientVerification.AuthoritiesOf(listener.Service) is not null)
                CheckAuthorities(at, listener);
        }

        if (listener.UsesUdp) udpListeners.Add(listener);
    }

    private bool CheckPort(string at, HostPort port, ServiceListener listener)
    {
        if (ports.Count == MaxRoutes)
        {
            findings.Error(at, $"the services have more than {MaxRoutes} ports", "use shorter ranges");
            return false;
        }

        foreach (var isPassthrough in (bool[])[false, true])
        {
            if (!ports.TryGetValue((port, isPassthrough), out var first) || Describe(first, listener) is not { } use)
                continue;
            findings.Error(at, $"service {Quote(first.Service.Id)} uses {port} {use}",
                listener.IsTls && port.Port == ServiceListener.HttpPort
                    ? "for HTTP beside HTTPS, remove this port and turn on `plainHttp` (--plain-http on)"
                    : first.IsTls && !listener.IsTls && listener.Service.Certificates.IsEmpty
                    ? "give this service a certificate (--certificate or --acme), or choose another port or virtual IP"
                    : "choose another port or virtual IP, or give the services the same settings");
            return false;
        }

        ports.TryAdd((port, listener.IsPassthrough), listener);
        return true;
    }

    // A handshake verifies the client before its request selects the service.
    private void CheckAuthorities(string at, ServiceListener listener)
    {
        if (verifying.Find(other => other.Address == listener.Address
            && ClientVerification.Conflict(other.Service, listener.Service)) is { } rival)
        {
            findings.Error(at,
                $"service {Quote(rival.Service.Id)} verifies clients of the same host name with other authorities",
                "give the services different host names, or the same authorities");
        }

        verifying.Add(listener);
    }

    // How the first user of a port differs from another; null if they can share it.
    private string? Describe(ServiceListener first, ServiceListener other)
    {
        if (topology.HaproxyOf(first.Service) != topology.HaproxyOf(other.Service)) return "in another HAProxy";
        if (first.IsRange || other.IsRange) return "already, and a port range cannot be shared";
        var isSplitBySni = (first.IsPassthrough && other.IsTls) || (first.IsTls && other.IsPassthrough);
        if (first.Mode != other.Mode && !isSplitBySni)
            return $"in the mode `{first.Mode.ToString().ToLowerInvariant()}`";
        if (first.IsTls != other.IsTls && !isSplitBySni) return first.IsTls ? "with TLS" : "without TLS";
        var acceptsProxy = first.Service.AcceptProxy == true;
        return acceptsProxy == (other.Service.AcceptProxy == true) ? null
            : $"{(acceptsProxy ? "with" : "without")} the PROXY protocol";
    }

    private void CheckRoutes(string at, ServiceListener listener)
    {
        foreach (var route in listener.Routes())
        {
            if (routes.Count == MaxRoutes)
            {
                findings.Error(at, $"the services have more than {MaxRoutes} combinations of port, host and path",
                    "use wildcard names or fewer paths");
                return;
            }

            // Passthrough takes a host name with all its paths.
            hosts.TryAdd((listener.Address, route.Host), listener);
            var (first, key) = (hosts[(listener.Address, route.Host)], (listener.Address, route.Host, route.Path));
            if (first.IsPassthrough == listener.IsPassthrough && routes.TryAdd(key, listener.Service.Id)) continue;
            var traffic = route.IsDefault ? "all traffic" : Quote(route.Host + (route.HasPath ? route.Path : ""));
            var owner = routes.GetValueOrDefault(key, first.Service.Id);
            findings.Error(at, $"service {Quote(owner)} already gets {traffic} on {listener.Address}",
                listener is { Mode: ServiceMode.Tcp or ServiceMode.Forward, IsTls: false }
                    ? "choose another port or virtual IP"
                    : "choose another host name, path or port");
            return;
        }
    }
}
