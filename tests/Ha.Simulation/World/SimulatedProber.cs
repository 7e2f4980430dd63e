using Ha.Agent.Monitoring.Probes;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;
using Ha.Simulation.Faults;

namespace Ha.Simulation.World;

/// <summary>
/// A node's prober: the rounds of the agent's <c>ProbeRounds</c>, whose answers go into the agent's own types. Its
/// frames bypass the node's own firewall, but not that of the probed node.
/// </summary>
internal sealed class SimulatedProber(SimulatedWorld world, SimulatedNode node) : TimeProvider
{
    public const long Interval = 100 * Micros.Millisecond;

    private static readonly TimeSpan HostInterval = TimeSpan.FromMilliseconds(500), Slow = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan FirewallInterval = TimeSpan.FromSeconds(10);

    /// <summary>The probes whose replies the next round reads.</summary>
    private readonly List<ProbeSeries> answered = [];

    private List<AddressWithoutPorts> addresses = [];
    private List<LinkPeer> peers = [];
    private ImmutableArray<NodeSighting> posted = [];
    private ClusterSnapshot? followed;
    private SightReadings? readings;
    private MonotonicTime now, linkAnsweredAt, nextEvidenceAt;
    private bool hasReply, needsEvidence;
    private uint generation;

    private HostPaths Paths => world.PathsOf(world.Now, node);

    public override DateTimeOffset GetUtcNow() => node.Clock.Read(world.Now).Wall;

    /// <summary>A client's SYN has arrived for a virtual IP.</summary>
    public void NoteClient(string resource, bool isAnswered)
    {
        if (addresses.Exists(static vip => vip.Own.NeedsCapture)) NoteHandshake(resource, isAnswered);
    }

    public void Round()
    {
        if (node.State != AgentState.Running || world.Profile.HidesClients) return;
        if (generation != node.Generation) Restart();
        ReadReplies();
        Follow(node.Snapshot(world.Now)!);
        foreach (var vip in addresses) EndRound(vip);
        foreach (var peer in peers) EndRound(peer.Resolution);

        var seeksEvidence = needsEvidence && now >= nextEvidenceAt;
        var canSee = world.Receives(world.Now, node) && world.Transmits(world.Now, node);
        foreach (var vip in addresses)
        {
            vip.UplinkAnsweredAt = linkAnsweredAt;
            vip.Uplink = !needsEvidence ? Sight.Served
                : linkAnsweredAt + HostInterval < nextEvidenceAt ? Sight.Failed : Sight.Blind;
        }

        if (seeksEvidence) (nextEvidenceAt, hasReply) = (now + HostInterval, canSee);
        needsEvidence = false;
        foreach (var peer in peers) Resolve(peer, canSee, seeksEvidence);
        foreach (var vip in addresses)
        {
            foreach (var copy in vip.Copies) Probe(vip, copy, canSee);
        }

        Publish();
    }

    private void Restart()
    {
        (generation, posted, followed, hasReply) = (node.Generation, [], null, false);
        readings = new(this);
        linkAnsweredAt = nextEvidenceAt = MonotonicTime.LongAgo;
        answered.Clear();
        peers = [.. world.Nodes.Where(peer => peer != node)
            .Select(static peer => new LinkPeer(SimulationProfile.NodeName(peer.Index)))];
        addresses = [.. world.Clients.Select(clients => new AddressWithoutPorts(clients, this))];
        foreach (var vip in addresses) vip.Copies.AddRange(peers.Select(static peer => new AddressCopy(peer)));
    }

    private void ReadReplies()
    {
        if (hasReply || answered.Count > 0) linkAnsweredAt = now;
        (now, hasReply) = (node.Clock.Read(world.Now).Monotonic, false);
        foreach (var copy in addresses.SelectMany(static vip => vip.Copies))
        {
            if (!copy.Peer.IsUnresolved || !answered.Contains(copy.Peer.Resolution)) continue;
            copy.Address.Series.Restart();
            copy.Host.Series.Restart();
        }

        foreach (var series in answered) series.NoteAnswer(now);
        answered.Clear();
    }

    private void Follow(ClusterSnapshot cluster)
    {
        if (ReferenceEquals(cluster, followed)) return;
        followed = cluster;
        foreach (var vip in addresses)
        {
            var shown = cluster.Groups.SelectMany(static group => group.Resources).First(one => one.Id == vip.Resource);
            foreach (var copy in vip.Copies) copy.Follow(shown, cluster);
        }
    }

    private void EndRound(SightedAddress vip)
    {
        if (world.Holds(node, vip.Resource)) vip.Own.EndRound(now, ProbeSeries.Round);
        else vip.Own.Restart();
        foreach (var copy in vip.Copies)
        {
            EndRound(copy.Address.Series);
            EndRound(copy.Host.Series);
        }
    }

    private void EndRound(ProbeSeries series)
    {
        series.EndRound(now, linkAnsweredAt);
        needsEvidence |= series.NeedsEvidence(now, linkAnsweredAt);
    }

    private void Resolve(LinkPeer peer, bool canSee, bool seeksEvidence)
    {
        var host = HostOf(peer);
        var paths = world.PathsOf(world.Now, host);
        var resolves = canSee && world.Connects(node, host) && paths.AnswersArp;
        var (own, shared) = (peer.Resolution, peer.VirtualResolution);
        if ((seeksEvidence && own.Misses == 0) || own.IsDue(now, HostInterval * peers.Count, FirewallInterval))
            Send(own, resolves && paths.HasOwnAddress);

        // A holder that has lost its own address still answers for a virtual IP.
        if (own.Misses == 0 || FindServedBy(peer) is not var (vip, copy))
        {
            shared.Restart();
            return;
        }

        shared.EndRound(now, linkAnsweredAt);
        if (copy.Address.Series.Misses == 0 && shared.IsDue(now, Slow, FirewallInterval))
            Send(shared, resolves && world.Admits(host, vip.Clients.Resource) && vip.Clients.HolderOn(host).HasAddress);
    }

    private (AddressWithoutPorts Vip, AddressCopy Copy)? FindServedBy(LinkPeer peer)
    {
        foreach (var vip in addresses)
        {
            var copy = vip.Copies[peers.IndexOf(peer)];
            if (copy is { IsHolder: true, Address.Series.Result: Sight.Served }) return (vip, copy);
        }

        return null;
    }

    private void Probe(AddressWithoutPorts vip, AddressCopy copy, bool canSee)
    {
        var peer = HostOf(copy.Peer);
        var holder = vip.Clients.HolderOn(peer);
        var (paths, address, hasSource) = (holder.Paths, copy.Address.Series, Paths.HasOwnAddress);
        var arrives = canSee && world.Connects(node, peer);
        var resolvesVip = arrives && paths.AnswersArp && world.Admits(peer, vip.Clients.Resource);
        if (copy.MayHaveResumed && !copy.Peer.IsUnresolved && now >= vip.NextSearchAt)
        {
            vip.NextSearchAt = now + Slow;
            copy.HasResumed = resolvesVip && world.Holds(peer, vip.Resource);
            followed = null;
        }

        // A node without an address can only use ARP.
        var slow = !hasSource && world.Holds(node, vip.Resource) ? HostInterval : Slow;
        if (copy.IsProbed && address.IsDue(now, !hasSource || copy.Peer.IsUnresolved ? slow : ProbeSeries.Round, slow))
        {
            Send(address, holder.HasAddress && (hasSource ? arrives && holder.Listens : resolvesVip));
            if (hasSource && arrives)
                world.ProberOf(peer).NoteHandshake(vip.Resource, holder.HasAddress && holder.Listens);
        }

        if (hasSource && copy.Host.Series.IsDue(now, HostInterval, FirewallInterval))
            Send(copy.Host.Series, arrives && paths is { AcceptsConnections: true, HasOwnAddress: true });
    }

    private SimulatedNode HostOf(LinkPeer peer) => world.Nodes[SimulationProfile.NodeIndex(peer.Node!)];

    private void Send(ProbeSeries series, bool isAnswered)
    {
        series.NoteSent(now, linkAnsweredAt);
        if (isAnswered) answered.Add(series);
    }

    private void NoteHandshake(string resource, bool isAnswered)
    {
        if (addresses.Find(vip => vip.Resource == resource) is not { Own: var own }) return;
        if (isAnswered) own.NoteResponse();
        else own.NoteArrival();
    }

    private void Publish()
    {
        readings!.Record(addresses, now);
        while (readings.Take() is { } reading) node.Incidents?.Observe(reading);
        ImmutableArray<NodeSighting> seen =
        [
            .. addresses.SelectMany(SightingsOf)
                .Where(static one => one is not { Address: Sight.Blind, Host: Sight.Blind, IsUnresolved: false }),
        ];
        if (seen.SequenceEqual(posted)) return;
        posted = seen;
        node.Input(world.Now, new SightingsChanged(seen));
    }

    private IEnumerable<NodeSighting> SightingsOf(SightedAddress vip)
    {
        yield return new(vip.Resource, SimulationProfile.NodeName(node.Index), vip.Own.Result, Sight.Blind)
        {
            IsUnresolved = !Paths.HasOwnAddress,
        };
        foreach (var copy in vip.Copies)
        {
            var host = copy.Peer.IsUnresolved ? Sight.Failed : copy.Host.Series.Result;
            yield return new(vip.Resource, copy.Peer.Node!, copy.AddressSight, host)
            {
                IsUnresolved = copy.Peer.IsUnresolved,
            };
        }
    }

    private sealed class AddressWithoutPorts(SimulatedClients clients, SimulatedProber prober)
        : SightedAddress(clients.Address, [])
    {
        public SimulatedClients Clients { get; } = clients;

        public MonotonicTime NextSearchAt { get; set; } = MonotonicTime.LongAgo;

        public override bool ReliesOnArp(AddressCopy copy) => !prober.Paths.HasOwnAddress;
    }
}
