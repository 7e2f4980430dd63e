namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// The way of a service's clients through a node's forward chain. The node translates a peer's probe as it would a
/// client's first packet, counts it before and after the chain, and drops it (docs/internals/forwarding.md#probes).
/// </summary>
/// <param name="Address">The virtual IP, on whose link the probe is sent.</param>
public sealed record ForwardProbe(string Service, string Address, string Protocol, HostPort Server)
{
    /// <summary>Only a host on the link can deliver a packet with this TTL.</summary>
    public const int Port = 61024, Ttl = 255;

    /// <summary>Equal for services that share the server.</summary>
    public string Id { get; } = ProxyNames.Digest($"{Protocol} {Server}");

    public string ArrivedCounter => $"arrived_{Id}";

    public string PassedCounter => $"cleared_{Id}";

    /// <summary>One for each protocol and address family of a service, with its first server.</summary>
    public static List<ForwardProbe> Of(IEnumerable<SelectedServers> services) =>
    [
        .. from selected in services
           let service = selected.Service
           where service.Definition.Maintenance != true
           from port in service.Listeners.Select(static one => one.Address).DistinctBy(static port => port.IsIPv6)
           from server in selected.Targets.Where(one => one.Address.IsIPv6 == port.IsIPv6).Take(1)
           from protocol in ForwardedService.ProtocolsOf(service.Definition)
           select new ForwardProbe(service.Id, port.Host, protocol,
               service.KeepsPort ? server.Address with { Port = port.Port } : server.Address),
    ];
}
