using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// Finds what the prober probes: the link of each virtual IP, the peers on it, and the holder. It starts from the
/// configuration, so it needs no contact with a peer. Belongs to the prober's thread.
/// </summary>
internal sealed class ProbeMap(
    NodeView view, Func<IReadOnlyList<ManagedAddress>> managed, RouteSocket routes, FrameSocket frames)
{
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(5), RetryInterval = TimeSpan.FromSeconds(1);

    private readonly Dictionary<ulong, string> nodes = [];
    private Dictionary<string, ProbedAddress> byResource = [];
    private Dictionary<UInt128, ProbedAddress> byAddress = [];
    private HashSet<IPAddress> virtualIps = [];
    private ActiveConfiguration? configuration;
    private IReadOnlyList<ManagedAddress>? local;
    private ClusterSnapshot? followed;
    private ILookup<string, ushort>? ports;
    private MonotonicTime refreshedAt = MonotonicTime.LongAgo;

    public List<ProbedAddress> Addresses { get; private set; } = [];

    public List<ProbedLink> Links { get; private set; } = [];

    /// <summary>The own addresses of the online peers, by virtual IP. Any thread may read it.</summary>
    public ILookup<IPAddress, IPAddress> Peers { get; private set; } =
        Array.Empty<IPAddress>().ToLookup(static vip => vip);

    public bool KnowsHardware => nodes.Count > 0;

    /// <summary>Whether a probe has missed, which a change of this host may explain.</summary>
    public bool IsSuspect { get; set; }

    public ProbedAddress? Find(string resource) => byResource.GetValueOrDefault(resource);

    public ProbedAddress? Find(UInt128 address) => byAddress.GetValueOrDefault(address);

    /// <summary>The peer that has reported a MAC address; null for any other host.</summary>
    public string? NodeOf(ulong hardware) => nodes.GetValueOrDefault(hardware);

    public bool IsHostAddress(IPAddress address) => !virtualIps.Contains(address);

    public NeighbourSearch NewSearch(ArpPriority priority) =>
        new(IsHostAddress, new(view.Cluster), routes, frames, priority);

    /// <param name="expected">The TCP ports of each virtual IP.</param>
    /// <exception cref="NetlinkException">The kernel does not list its interfaces.</exception>
    public void Update(ILookup<string, ushort> expected, MonotonicTime now)
    {
        if (view.Cluster() is not { } cluster) return;
        var isNew = !ReferenceEquals(cluster, followed);
        if (now - refreshedAt >= (IsSuspect ? RetryInterval : RefreshInterval) || (isNew && HasOtherPeers(cluster))
            || !ReferenceEquals(configuration, view.Configuration()) || !ReferenceEquals(local, managed()))
        {
            (refreshedAt, configuration, local, followed) = (now, view.Configuration(), managed(), cluster);
            (isNew, ports, IsSuspect) = (true, null, false);
            Refresh(cluster, configuration, local);
        }

        if (isNew) Follow(followed = cluster);
        if (ReferenceEquals(ports, expected)) return;
        foreach (var vip in Addresses) vip.Expect([.. expected[vip.Resource]]);
        ports = expected;
    }

    /// <summary>Takes a peer's addresses from one of its probes, which arrive even if its heartbeats do not.</summary>
    public void Learn(in CapturedFrame probe)
    {
        if (NodeOf(probe.Hardware) is not { } node) return;
        foreach (var link in Links)
        {
            if (link.Device.Index != probe.Link) continue;
            foreach (var peer in link.Peers)
            {
                // A peer with several addresses keeps the one that answers.
                if (peer.Node != node || peer.Resolution is { Result: Sight.Served, Misses: 0 }
                    || (peer.Hardware, peer.Address) == (probe.Hardware, probe.Source)
                    || !link.Covers(ClientConnection.AddressOf(probe.Source))) continue;
                (peer.Hardware, peer.Address) = (probe.Hardware, probe.Source);
            }
        }
    }

    private bool HasOtherPeers(ClusterSnapshot cluster)
    {
        if (followed?.Nodes.Length != cluster.Nodes.Length) return true;
        for (var i = 0; i < cluster.Nodes.Length; i++)
        {
            var (before, node) = (followed.Nodes[i], cluster.Nodes[i]);
            if ((before.Name, before.State) != (node.Name, node.State)
                || !before.Hardware.AsSpan().SequenceEqual(node.Hardware.AsSpan())) return true;
        }

        return false;
    }

    private void Refresh(ClusterSnapshot cluster, ActiveConfiguration active, IReadOnlyList<ManagedAddress> here)
    {
        var peers = cluster.Nodes.Where(static node => !node.IsLocal).ToList();
        nodes.Clear();
        foreach (var peer in peers)
        {
            foreach (var hardware in peer.Hardware) nodes[CapturedFrame.ReadHardware(hardware)] = peer.Name;
        }

        var configured = active.Groups.SelectMany(static group => group.Resources).Where(static one => one.IsVip)
            .Select(one => (one.Id, Settings: VirtualIpSettings.Read(one.On(view.Node), out _)!))
            .Where(static one => one.Settings is not null).ToList();
        virtualIps = [.. configured.Select(static one => one.Settings.Address)];
        configured.RemoveAll(one => one.Settings.IsRouted || peers.Count == 0);
        var devices = configured.Count == 0 ? [] : routes.ListInterfaces();
        var own = configured.Count == 0 ? []
            : routes.ListAddresses().FindAll(one => IsHostAddress(one.Address) && !one.IsRefused);
        var (addresses, links) = (new List<ProbedAddress>(), new List<ProbedLink>());
        var locals = here.ToDictionary(static vip => vip.Resource, StringComparer.Ordinal);
        foreach (var (id, settings) in configured)
        {
            var (before, managedHere) = (Find(id), locals.GetValueOrDefault(id));
            // A link that is gone keeps what is known of its peers. Its probes then find no evidence.
            var link = DeviceOf(settings, managedHere, devices, own) is { } device
                ? LinkOf(device, SourceOf(settings.Address, device, own), links, before?.Link) : before?.Link;
            if (link is null) continue;
            if (!links.Contains(link)) links.Add(link);
            var vip = before?.Is(settings, link) == true ? before : new(id, settings, link);
            vip.Local = managedHere;
            addresses.Add(vip);
        }

        foreach (var link in links) FindPeers(link, peers);
        foreach (var vip in addresses) AddCopies(vip, Find(vip.Resource));
        (Addresses, Links) = (addresses, links);
        byResource = addresses.ToDictionary(static vip => vip.Resource, StringComparer.Ordinal);
        byAddress = addresses.DistinctBy(static vip => vip.Address).ToDictionary(static vip => vip.Address);
        Peers = (from vip in virtualIps
                 from peer in peers
                 where peer.State == NodeState.Online
                 from address in AddressesOf(peer, vip)
                 where address.AddressFamily == vip.AddressFamily && !address.IsIPv6LinkLocal
                 select (vip, address)).ToLookup(static pair => pair.vip, static pair => pair.address);
    }

    // The clients of a routed address come by the default route.
    private IEnumerable<IPAddress> AddressesOf(NodeSnapshot node, IPAddress vip) =>
        Find(ClientConnection.ReadAddress(vip.GetAddressBytes())) is not { } probed ? RouteSourcesOf(node)
        : from peer in probed.Link.Peers
          where peer.Node == node.Name && peer.Address != 0
          select ClientConnection.AddressOf(peer.Address);

    private static IEnumerable<IPAddress> RouteSourcesOf(NodeSnapshot node) => (node.DefaultRouteSources ?? [])
        .Select(static text => IPAddress.TryParse(text, out var ip) ? ip : null).OfType<IPAddress>();

    private NetworkInterface? DeviceOf(
        VirtualIpSettings vip, ManagedAddress? here, List<NetworkInterface> devices, List<InterfaceAddress> own)
    {
        NetworkInterface? At(int? index) => devices.Find(one => one.Index == index);
        var device = vip.Interface is { } name ? devices.Find(one => one.Name == name)
            : At(own.Where(one => ProbedLink.SubnetOf(one).Contains(vip.Address))
                .MaxBy(static one => one.PrefixLength)?.InterfaceIndex) ?? At(here?.PlaceIndex)
            ?? At(routes.FindRoute(vip.Address) is { IsConnected: true } route ? route.InterfaceIndex : null);
        if (device is { Kind: "macvlan" } && device.HardwareText == vip.Mac?.Address) device = At(device.Parent);
        return device is { IsLoopback: false, ResolvesNeighbours: true, HardwareAddress.IsEmpty: false }
            ? device : null;
    }

    private static InterfaceAddress? SourceOf(IPAddress vip, NetworkInterface device, List<InterfaceAddress> own) => own
        .Where(one => one.InterfaceIndex == device.Index && one.Address.AddressFamily == vip.AddressFamily)
        .OrderBy(one => (!ProbedLink.SubnetOf(one).Contains(vip), one.Address.IsIPv6LinkLocal, one.IsSecondary))
        .FirstOrDefault();

    private ProbedLink LinkOf(
        NetworkInterface device, InterfaceAddress? own, List<ProbedLink> found, ProbedLink? before)
    {
        if (found.Concat(Links).FirstOrDefault(link => link.Is(device, own) && (own is not null || link == before))
            is { } known) return known;
        var link = new ProbedLink(device, own, NewSearch(ArpPriority.Repeat), before);
        foreach (var peer in before?.Peers ?? [])
        {
            var isReachable = peer.Address != 0 && (own is null ? before!.Device.Name == device.Name
                : link.Covers(ClientConnection.AddressOf(peer.Address)));
            if (isReachable) link.Peers.Add(new(peer.Node) { Hardware = peer.Hardware, Address = peer.Address });
        }

        return link;
    }

    private void FindPeers(ProbedLink link, List<NodeSnapshot> peers)
    {
        link.Peers.RemoveAll(known => !peers.Exists(peer => peer.Name == known.Node));
        List<(IPAddress Address, ulong Hardware)>? neighbours = null;
        foreach (var node in peers)
        {
            if (link.Peers.Find(known => known.Node == node.Name) is not { } peer)
                link.Peers.Add(peer = new(node.Name));
            if (peer.Address != 0 && peer.Resolution.HasAnswered && NodeOf(peer.Hardware) == node.Name) continue;
            neighbours ??= routes.ListResolvedNeighbours(link.Device.Index);
            var known = neighbours.FindAll(one => NodeOf(one.Hardware) == node.Name);
            if (known.Count > 0 && NodeOf(peer.Hardware) != node.Name) peer.Hardware = known[0].Hardware;
            // A stale entry may name an address that the peer has given up, so the candidates take turns.
            List<UInt128> candidates =
            [
                .. RouteSourcesOf(node).Concat(known.Select(static one => one.Address))
                    .Where(address => link.Covers(address) && IsHostAddress(address))
                    .Select(static address => ClientConnection.ReadAddress(address.GetAddressBytes())).Distinct(),
            ];
            if (candidates.Count > 0 && (peer.Address == 0 || peer.Resolution.Misses == ProbeSeries.MaxMisses))
                peer.Address = candidates[(candidates.IndexOf(peer.Address) + 1) % candidates.Count];
        }
    }

    private static void AddCopies(ProbedAddress vip, ProbedAddress? before)
    {
        vip.Copies.RemoveAll(copy => !vip.Link.Peers.Contains(copy.Peer));
        foreach (var peer in vip.Link.Peers.Where(peer => !vip.Copies.Exists(copy => copy.Peer == peer)))
        {
            var earlier = before?.Copies.Find(copy => copy.Peer.Node == peer.Node);
            vip.Copies.Add(new(peer)
            {
                IsHolder = earlier?.IsHolder == true, IsDraining = earlier?.IsDraining == true,
            });
        }
    }

    private void Follow(ClusterSnapshot cluster)
    {
        foreach (var group in cluster.Groups)
        {
            foreach (var resource in group.Resources)
            {
                if (Find(resource.Id) is not { } vip) continue;
                foreach (var copy in vip.Copies) copy.Follow(resource, cluster);
            }
        }
    }
}
