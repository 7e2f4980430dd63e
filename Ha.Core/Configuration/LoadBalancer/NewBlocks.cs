using System.Net;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The clients that a change of address lists takes a whole service away from.</summary>
public sealed class NewBlocks
{
    private readonly ILookup<HostPort, Lists> ports;
    private readonly ILookup<HostPort, (Lists Before, Lists After)> changes;

    /// <summary>Takes the services with the content of their access lists.</summary>
    public NewBlocks(ImmutableArray<ServiceDefinition> before, ImmutableArray<ServiceDefinition> after)
    {
        var earlier = before.ToDictionary(static service => service.Id, StringComparer.Ordinal);
        var entries = (
            from service in after
            let lists = new Lists(service)
            let old = earlier.TryGetValue(service.Id, out var known) && !ServiceEquality.AreEqual(known, service)
                ? new Lists(known) : null
            from listener in ServiceListener.OnTcp(service)
            where listener.Mode != ServiceMode.Forward
            from port in listener.Addresses
            select (Port: port, Before: old, After: lists)).ToList();
        ports = entries.ToLookup(static entry => entry.Port, static entry => entry.After);
        changes = entries.Where(static entry => entry.Before is not null && entry.After.Restricts)
            .ToLookup(static entry => entry.Port, static entry => (entry.Before!, entry.After));
    }

    /// <summary>The ports that may have such clients.</summary>
    public IEnumerable<HostPort> Ports => changes.Select(static port => port.Key);

    /// <summary>
    /// A connection does not tell which service of its port it uses. A first allow list therefore spares the clients of
    /// the others, unless a list names them.
    /// </summary>
    public bool Includes(HostPort port, IPAddress client) => changes[port].Any(change =>
        change.Before.Admits(client) && !change.After.Admits(client)
        && (change.Before.Names(client) || change.After.Names(client) || !ports[port].Any(all => all.Admits(client))));

    private sealed class Lists(ServiceDefinition service)
    {
        // The connection of a proxy has other clients' requests, which the lists judge by their own addresses.
        public bool Restricts =>
            service.AcceptProxy != true && Zones.TrueForAll(static zone => zone.Allow.Length + zone.Deny.Length > 0);

        private IPNetwork[] Proxies => field ??= Parse(service.TrustedProxies?.Networks ?? []);

        private List<(IPNetwork[] Allow, IPNetwork[] Deny)> Zones => field ??= ServiceZone.Of(service)
            .ConvertAll(static zone => (Parse(zone.AddressSuffices ? [] : zone.Access.Allow), Parse(zone.Access.Deny)));

        public bool Admits(IPAddress client) => Has(Proxies, client)
            || Zones.Exists(zone => !Has(zone.Deny, client) && (zone.Allow.Length == 0 || Has(zone.Allow, client)));

        public bool Names(IPAddress client) => Zones.Exists(zone => Has(zone.Allow, client) || Has(zone.Deny, client));

        private static IPNetwork[] Parse(ImmutableArray<string> networks) =>
            [.. networks.Select(ForwardedService.ParseNetwork)];

        private static bool Has(IPNetwork[] networks, IPAddress client) =>
            Array.Exists(networks, network => network.Contains(client));
    }
}
