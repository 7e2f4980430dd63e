using System.Net;

namespace Ha.Core.Configuration.LoadBalancer;

/// <param name="Id">Identifies the server and its service in the conntrack mark, alike on all nodes.</param>
public sealed record ForwardedServer(uint Id, string Name, HostPort Address, int Weight, bool IsBackup);

/// <summary>The conntrack mark of a forwarded connection: a fixed byte, a flag, and the id of its server.</summary>
public static class FlowMark
{
    public const uint Prefix = 0x4A00_0000, PrefixMask = 0xFF00_0000, Mirrored = 0x80_0000, IdMask = Mirrored - 1;

    /// <summary>The mark of a <see cref="ForwardProbe"/>. No server has its id.</summary>
    public const uint Probe = Prefix;

    public static bool IsMirrored(uint mark) => (mark & ~IdMask) == (Prefix | Mirrored);
}

/// <summary>A valid service in the mode <c>forward</c>, with its defaults and access list resolved.</summary>
/// <param name="Haproxy">The resource that checks its servers.</param>
public sealed record ForwardedService(
    ServiceDefinition Definition, string Haproxy, ImmutableArray<ForwardedServer> Servers)
{
    private readonly TimeSpan? timeout = DurationText.TryParse(Definition.Timeouts?.Client ?? "");

    public string Id => Definition.Id;

    public string Backend => ProxyNames.Backend(Definition);

    public bool IsMirrored => Definition.Mirror != false;

    public bool UsesOneServer => Definition.Balance == BalanceMethod.First;

    public ImmutableArray<ServiceListener> Listeners { get; } = [.. ServiceListener.Of(Definition)];

    /// <summary>Whether each port leads to the same port of the servers.</summary>
    public bool KeepsPort => Listeners.Any(static listener => listener.IsRange);

    internal ImmutableArray<IPNetwork> Allowed { get; } = [.. Definition.Allow.Select(ParseNetwork)];

    internal ImmutableArray<IPNetwork> Denied { get; } = [.. Definition.Deny.Select(ParseNetwork)];

    public static ImmutableArray<ForwardedService> In(ConfigurationDocument document)
    {
        if (document.Services.All(static service => service.Mode != ServiceMode.Forward)) return [];
        var (topology, taken) = (new ServiceTopology(document), new HashSet<uint> { FlowMark.Probe & FlowMark.IdMask });
        return
        [
            .. from service in topology.Services
               where service.Mode == ServiceMode.Forward
               select new ForwardedService(service, topology.HaproxyOf(service) ?? "",
                   [.. service.Servers.Select(server => Compile(service, server))]),
        ];

        // An id depends on other servers only if their hashes collide, so open connections keep it across changes.
        ForwardedServer Compile(ServiceDefinition service, ServiceServer server)
        {
            var address = HostPort.Parse(server.Address);
            var id = (uint)(Convert.ToInt64(ProxyNames.Digest($"{service.Id} {address}"), 16) & FlowMark.IdMask);
            while (!taken.Add(id)) id = (id + 1) & FlowMark.IdMask;
            return new(id, ProxyNames.Server(server), address, server.Weight ?? 1, server.Backup == true);
        }
    }

    /// <summary>The check that the agent runs, because HAProxy has no UDP; null for any other.</summary>
    public static ServerCheck? AgentCheckOf(ServiceDefinition service) => service switch
    {
        { Maintenance: true } => null,
        { Check.Type: ServerCheckType.Udp or ServerCheckType.Dns } => service.Check,
        { Check: null, Protocol: ForwardedProtocol.Udp } => new() { Type = ServerCheckType.Udp },
        _ => null,
    };

    public static ImmutableArray<string> ProtocolsOf(ServiceDefinition service) => (service.Protocol ?? default) switch
    {
        ForwardedProtocol.Tcp => ["tcp"],
        ForwardedProtocol.Udp => ["udp"],
        ForwardedProtocol.Both => ["tcp", "udp"],
    };

    /// <remarks>An expiry notifies neither end, so that of TCP is far longer than the usual keepalive.</remarks>
    public static TimeSpan DefaultTimeout(bool isUdp) => isUdp ? TimeSpan.FromMinutes(2) : TimeSpan.FromHours(24);

    /// <summary>How long a connection may be idle.</summary>
    public TimeSpan Timeout(bool isUdp) => timeout ?? DefaultTimeout(isUdp);

    public bool Serves(HostPort port, bool isUdp) =>
        Listeners.Any(listener => listener.Covers(port) && (isUdp ? listener.UsesUdp : listener.UsesTcp));

    public bool Admits(IPAddress client) => Definition.Maintenance != true
        && !Denied.Any(network => network.Contains(client))
        && (Allowed.IsEmpty || Allowed.Any(network => network.Contains(client)));

    internal static IPNetwork ParseNetwork(string text)
    {
        var parts = text.Split('/');
        var address = IPAddress.Parse(parts[0]);
        return new(address, Unsigned.Parse<int>(parts[^1]) ?? (address.GetAddressBytes().Length * 8));
    }
}
