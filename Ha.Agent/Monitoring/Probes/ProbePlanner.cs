using Ha.Agent.Linux.Sockets;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// Decides which ports this node probes. The holder of a virtual IP finds its ports and announces them. The other
/// nodes remember them, so that they are still probed when the holder is gone. Belongs to one thread.
/// </summary>
/// <param name="post">Passes a message to the engine.</param>
internal sealed class ProbePlanner(
    Func<ActiveConfiguration> configuration, PortSearch search, Func<ClusterInput, bool> post) : IDisposable
{
    private readonly SharedList<ServicePorts> announcements = new(PeerTopics.ServicePorts,
        ServiceJson.Default.ImmutableArrayServicePorts, static ports => ports.Node, post, ProbeTarget.Max);

    private readonly ListenerTable listeners = new();
    private readonly CleanupDetector cleanups = new();
    private Dictionary<string, ExpectedPorts> expected = [];

    /// <summary>Stores a peer's announcement. Ignores other topics.</summary>
    public void Receive(SideMessageReceived message) => announcements.Receive(message);

    /// <summary>Announces the ports of the local virtual IPs, and returns all targets of this node.</summary>
    public ImmutableArray<ProbeTarget> Plan(ClusterSnapshot cluster, DateTimeOffset now)
    {
        var round = new Round(cluster, configuration(), listeners.Read(), cleanups.HasNew(cluster));
        var holders = ProbeTarget.HoldersIn(cluster);
        var announced = announcements.All(cluster).Where(static ports => ports.IsValid())
            .ToLookup(static ports => (ports.Node, ports.Address));
        var (targets, own) = (new List<ProbeTarget>(), new List<ServicePorts>());
        var next = new Dictionary<string, ExpectedPorts>(StringComparer.Ordinal);
        foreach (var group in round.Configuration.Groups.Where(static group => !group.IsClone))
        {
            var first = targets.Count;
            foreach (var vip in group.Resources.Where(static resource => resource.IsVip))
            {
                var (text, holder) = (vip.Vip!.Address, holders.GetValueOrDefault(vip.Id));
                if (targets.Count >= ProbeTarget.Max || !IPAddress.TryParse(text, out var address)) continue;
                var known = expected.GetValueOrDefault(text);
                if (holder == cluster.Node)
                {
                    (known ??= new()).Update(search.Find(round.Configuration, group, address, round.Listeners, now),
                        round.IsRetired, now, origin => round.Running(origin) is { } one && search.IsConfigured(one),
                        port => round.ServicePorts.Contains((text, port)));
                    own.Add(new ServicePorts(cluster.Node, text, known.Ports));
                }
                else if (holder is not null && announced[(holder, text)].FirstOrDefault() is { } theirs)
                {
                    (known ??= new()).Adopt(theirs.Ports);
                }

                if (known is not null) next[text] = known;
                // An older holder announces nothing.
                var ports = known?.Ports ?? [.. search.Configured(group, address)];
                foreach (var port in ports)
                {
                    var target = new ProbeTarget(group.Id, vip.Id, address, port, ProbeRoute.Service);
                    targets.Add(target with { QuietRevision = round.QuietRevision(port, ports, holder) });
                    if (holder != cluster.Node && round.StandbyRoute(target) is { } route)
                        targets.Add(target with { Route = route });
                }
            }

            MarkMain(targets, first);
        }

        expected = next;
        announcements.Publish(cluster, own);
        var onPeers = targets.Where(static target => !target.IsStandby)
            .SelectMany(target => round.OnPeers(target, holders.GetValueOrDefault(target.Resource)));
        return [.. targets.OrderBy(static target => target.IsStandby).Concat(onPeers).Take(ProbeTarget.Max)];
    }

    /// <summary>The ports of the virtual IPs as far as this node knows them by itself.</summary>
    public ImmutableArray<ProbeTarget> Configured() =>
    [
        .. (from inGroup in configuration().Groups
            from vip in inGroup.Resources
            where vip.IsVip && IPAddress.IsValid(vip.Vip!.Address)
            let address = IPAddress.Parse(vip.Vip!.Address)
            from port in expected.GetValueOrDefault(vip.Vip!.Address)?.Ports ?? [.. search.Configured(inGroup, address)]
            select new ProbeTarget(inGroup.Id, vip.Id, address, port, ProbeRoute.Service)).Take(ProbeTarget.Max),
    ];

    public void Dispose() => listeners.Dispose();

    private static void MarkMain(List<ProbeTarget> targets, int first)
    {
        var main = targets.FindIndex(first, static target => target.Port.Protocol == ProbeProtocol.Http);
        if (main >= 0) targets[main] = targets[main] with { IsMain = true };
    }

    private sealed record Round(ClusterSnapshot Cluster, ActiveConfiguration Configuration, List<Listener> Listeners,
        bool HasCleanup)
    {
        /// <summary>The ports of load-balanced services, except those that a running change closes.</summary>
        public HashSet<(string Address, int Port)> ServicePorts { get; } =
        [
            .. Cluster.Services.SelectMany(static service => service.TcpPorts()).Select(KeyOf)
                .Except(Cluster.Operations.SelectMany(static change => change.ClosingPorts ?? []).Select(KeyOf)),
        ];

        // With a cleanup, an operator confirms that the missing ports are gone for good.
        public bool IsRetired(PortOrigin origin) => HasCleanup || origin switch
        {
            ResourceOrigin(var id) => Configuration.Find(id) is null,
            CheckOrigin(var id) => !Configuration.Checks.Any(check => check.Id == id),
            ProgramOrigin => false,
        };

        // Null unless the origin is a resource that runs on this node.
        public ResourceDefinition? Running(PortOrigin origin) =>
            origin is ResourceOrigin(var id) && StateOf(id, Cluster.Node)?.State == ResourceState.Started
                ? Configuration.Find(id) : null;

        // HAProxy logs every ClientHello as a failed handshake. Its monitor or an HTTP probe notices if it freezes.
        public string? QuietRevision(ServicePort port, ImmutableArray<ServicePort> all, string? holder)
        {
            if (port is not { Protocol: ProbeProtocol.Tls, Origin: ResourceOrigin(var id) }
                || Configuration.Find(id) is not { } resource || !ClientRequests.IsHaproxy(resource)) return null;
            return HaproxySettings.Knows(resource)
                || all.Any(other => other.Protocol == ProbeProtocol.Http
                    && Equals(other.Origin.Value, port.Origin.Value))
                ? StateOf(id, holder)?.Configuration?.Hash ?? "" : null;
        }

        // Null unless the port's service is a clone that runs on this node.
        public ProbeRoute? StandbyRoute(ProbeTarget target)
        {
            if (target.Port.Origin is not ResourceOrigin(var id) || Configuration.GroupOf(id) is not { IsClone: true }
                || StateOf(id, Cluster.Node)?.State != ResourceState.Started) return null;
            var listeners = Listeners.FindAll(listener =>
                listener.EndPoint.Port == target.Port.Number && listener.Covers(target.Address));
            if (listeners.Exists(listener => listener.IsBoundTo(target.Address))) return ProbeRoute.StandbyBound;
            // Behind DNAT no node has a listener, but a connection to the node itself may be translated too.
            return listeners.Count == 0 && target.Port.HasListened ? ProbeRoute.StandbyMissing : ProbeRoute.Standby;
        }

        // The holder and each standby probe each other, because a node's probes of itself bypass its firewall.
        public IEnumerable<ProbeTarget> OnPeers(ProbeTarget target, string? holder) => Cluster.View!.Members
            .Where(peer => peer != Cluster.Node && (holder == Cluster.Node || holder == peer))
            .Select(peer => target with { Route = ProbeRoute.Peer, Peer = peer });

        private static (string, int) KeyOf(ServiceEndpoint port) => (port.Address, port.Port);

        private ResourceOnNode? StateOf(string id, string? node) =>
            Cluster.Groups.SelectMany(static group => group.Resources).Where(resource => resource.Id == id)
                .SelectMany(static resource => resource.Nodes).FirstOrDefault(there => there.Node == node);
    }
}
