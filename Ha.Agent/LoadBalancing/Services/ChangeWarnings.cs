using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>The warnings of a change that its author gets with or without a preview.</summary>
internal sealed class ChangeWarnings(ServiceHost host, ServiceGenerator files)
{
    private const int MaxWarnings = 20, MaxPassthroughs = 3, FewConnections = 1000;

    /// <summary>Blocks while it asks servers.</summary>
    public ImmutableArray<string> Find(
        ServiceRequest request, ConfigurationDocument before, ConfigurationDocument after)
    {
        var (old, next, id) = (new ServiceTopology(before), new ServiceTopology(after), ServicePlanner.IdOf(request)!);
        var changed = next.Services.Where(service =>
            request.IsOfList() ? AccessRules.Uses(service, id) : service.Id == id).ToList();
        var review = new AccessReview(next.Services);
        var warnings = review.RevocationsSince(new(old.Services))
            .Concat(changed.SelectMany(service => review.Exposures(service.Id, includesOtherHosts: true)))
            .Concat(changed.SelectMany(ServiceWarnings.OfAccess))
            .Concat(changed.SelectMany(service => PublishedManagement.Warnings(
                service, host.NodeAddresses().Select(static own => $"{own}").Concat(next.VirtualIps.Keys))))
            .Concat(changed.SelectMany(ReviewOf(old, next).Of))
            .Concat(changed.SelectMany(service => ServiceCheckTiming.Warnings(service, after)))
            .Concat(request.Address is { CloseOld: true, From: var closed }
                ? [$"Clients that still use {closed} will be refused. Wait until its DNS records have expired."] : [])
            .Concat(request.Service is { } input ? ServiceWarnings.OfInput(input) : [])
            .Concat(changed.Take(1).SelectMany(service => OfCertificates(service, old, next)))
            .Concat(changed.Take(1).SelectMany(service => OfServers(service, old, next)))
            // A preview runs the real check, and the rehearsal protects an existing service.
            .Concat(request is { Action: ServiceAction.Add, Preview: false }
                ? changed.SelectMany(service => OfClosedPorts(service, next)) : []);
        return [.. warnings.Distinct().Take(MaxWarnings)];
    }

    /// <summary>The warnings that only asking the servers of a service reveals. Blocks.</summary>
    public IEnumerable<string> OfServers(ServiceDefinition service, ServiceTopology old, ServiceTopology next) =>
        ForwardingRisks.Of(service, old.Services.FirstOrDefault(known => known.Id == service.Id))
            .Concat(OfRenaming(service, ReviewOf(old, next).PredecessorOf(service)))
            .Concat(OfProxiedServers(service, old, next));

    /// <summary>Compares services with the state of their servers in the cluster.</summary>
    public ServerReview ReviewOf(ServiceTopology old, ServiceTopology next)
    {
        var cluster = host.Cluster();
        var overrides = (cluster?.Groups ?? []).SelectMany(static group => group.Resources)
            .SelectMany(static resource => resource.ServerIntents ?? []);
        return new(old.Services, next.Services, overrides, cluster?.DownServers ?? []);
    }

    /// <summary>Only connects to the servers in use, and briefly, so that a slow one delays no response.</summary>
    public static ServiceDefinition ConnectionCheck(ServiceDefinition service) => new()
    {
        Id = service.Id, Mode = ServiceMode.Tcp, Check = new() { Type = ServerCheckType.Tcp, Interval = "500ms" },
        Servers = [.. service.Servers.Where(static server => server.Weight != 0)
            .Select(static server => new ServiceServer { Address = server.Address }).DistinctBy(ProxyNames.Server)],
    };

    private static IEnumerable<string> OfRenaming(ServiceDefinition service, ServiceDefinition? earlier) =>
        earlier is null || earlier.Id == service.Id ? [] :
        [
            $"Connections that are open under the name {earlier.Id} are not counted, so `service drain` can take a "
            + "busy server for idle until they close.",
        ];

    private IEnumerable<string> OfClosedPorts(ServiceDefinition service, ServiceTopology next)
    {
        var (trial, resource) = (ConnectionCheck(service), next.HaproxyOf(service)!);
        if (trial.Servers.IsEmpty || service.Mode == ServiceMode.Forward || host.Haproxy(resource) is not { } haproxy
            || host.Committed(resource) is not { } content) return [];
        return from server in host.CheckServers(haproxy, trial, files.ContextOf(next, haproxy, content))
            where server.Check?.Result == "L4CON"
            select $"Server {server.Name} refuses connections from {host.Node}, or has no route. Start it, or correct "
                + "its address.";
    }

    private IEnumerable<string> OfCertificates(ServiceDefinition service, ServiceTopology old, ServiceTopology next) =>
        service.Certificates.IsEmpty || old.Services.Any(known => known.Id == service.Id
            && known.Certificates.SequenceEqual(service.Certificates) && known.Hosts.SequenceEqual(service.Hosts))
            ? [] : files.WarningsOf(next, next.HaproxyOf(service)!)?.Of(service) ?? [];

    private IEnumerable<string> OfProxiedServers(ServiceDefinition service, ServiceTopology old, ServiceTopology next)
    {
        var sharing = next.Services.Where(other => other.Listen.Intersect(service.Listen).Any())
            .ToLookup(static other => other.Mode == ServiceMode.Passthrough);
        var (server, resource) = (AuthServer.Of(service), next.HaproxyOf(service)!);
        if ((server is null && sharing.Count < 2) || host.Haproxy(resource) is not { } haproxy
            || host.Committed(resource) is not { } content) return [];
        var context = files.ContextOf(next, haproxy, content);
        var warnings = service.Mode == ServiceMode.Passthrough
            ? Coalescing([service], sharing[false]) : Coalescing(sharing[true], [service]);
        if (context.MaxConnections < FewConnections)
        {
            warnings = warnings.Append($"Each client of {service.Id} can use two of HAProxy's "
                + $"{context.MaxConnections} connections. Raise maxconn in its global section.");
        }

        if (server is null || AuthServer.NewIn(next, old).All(asking => asking.Id != service.Id)) return warnings;
        return host.CheckServers(haproxy, server.AnonymousCheck, context)
            is not [{ State: HaproxyServerState.Down, Check.Code: null or 0 }] ? warnings
            : warnings.Append($"The authentication server does not respond to {host.Node}, so protected requests will "
                + "get status 503. Check its URL.");
    }

    private IEnumerable<string> Coalescing(
        IEnumerable<ServiceDefinition> passedThrough, IEnumerable<ServiceDefinition> terminated) =>
        from service in passedThrough.Where(static service => !service.Servers.IsEmpty).Take(MaxPassthroughs)
        let names = host.Http2Names(service).ToHashSet(StringComparer.OrdinalIgnoreCase)
        from covered in terminated.SelectMany(static site => site.Hosts)
            .Where(name => names.Contains(name) || names.Contains(CertificateChoice.WildcardOf(name))).Take(1)
        select $"The server of {service.Id} speaks HTTP/2 with a certificate that covers {covered}, so browsers will "
            + "send it that site's requests and cookies. Give it a certificate for only its own names, turn off its "
            + "HTTP/2, or use another virtual IP.";
}
