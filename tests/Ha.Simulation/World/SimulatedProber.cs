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
internal sealed class SimulatedProber(SimulatedWorld world, SimulatedNode node, string resource) : TimeProvider
{
    public const long Interval = 100 * Micros.Millisecond;

    private static readonly TimeSpan HostInterval = TimeSpan.FromMilliseconds(500), Slow = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan FirewallInterval = TimeSpan.FromSeconds(10);

    /// <summary>The probes whose replies the next round reads.</summary>
    private readonly List<ProbeSeries> answered = [];

    private List<SightedAddress> addresses = [];
    private ImmutableArray<NodeSighting> posted = [];
    private ClusterSnapshot? followed;
    private SightReadings? readings;
    private MonotonicTime now, linkAnsweredAt, nextEvidenceAt, nextSearchAt;
    private bool hasReply, needsEvidence;
    private uint generation;

    private SightedAddress Vip => addresses[0];

    private SimulatedClients Clients => world.Clients!;

    private HostPaths Paths => world.PathsOf(world.Now, node);

    public override DateTimeOffset GetUtcNow() => node.Clock.Read(world.Now).Wall;

    /// <summary>A client's SYN has arrived for the virtual IP.</summary>
    public void NoteClient(bool isAnswered)
    {
        if (addresses is [{ Own.NeedsCapture: true }]) NoteHandshake(isAnswered);
    }

    public void Round()
    {
        if (node.State != AgentState.Running || world.Profile.HidesClients) return;
        if (generation != node.Generation) Restart();
        ReadReplies();
        Follow(node.Snapshot(world.Now)!);
        if (world.Holds(node, resource)) Vip.Own.EndRound(now, ProbeSeries.Round);
        else Vip.Own.Restart();
        foreach (var copy in Vip.Copies)
        {
            EndRound(copy.Address.Series);
            EndRound(copy.Host.Series);
            EndRound(copy.Peer.Resolution);
        }

        var seeksEvidence = needsEvidence && now >= nextEvidenceAt;
        var canSee = world.Receives(world.Now, node) && world.Transmits(world.Now, node);
        Vip.UplinkAnsweredAt = linkAnsweredAt;
        Vip.Uplink = !needsEvidence ? Sight.Served
            : linkAnsweredAt + HostInterval < nextEvidenceAt ? Sight.Failed : Sight.Blind;
        if (seeksEvidence) (nextEvidenceAt, hasReply) = (now + HostInterval, canSee);
        needsEvidence = false;
        foreach (var copy in Vip.Copies) Probe(copy, canSee, seeksEvidence);
        Publish();
    }

    private void Restart()
    {
        (generation, posted, followed, hasReply) = (node.Generation, [], null, false);
        (addresses, readings) = ([new AddressWithoutPorts(resource, this)], new(this));
        linkAnsweredAt = nextEvidenceAt = nextSearchAt = MonotonicTime.LongAgo;
        answered.Clear();
        Vip.Copies.AddRange(world.Nodes.Where(peer => peer != node)
            .Select(static peer => new AddressCopy(new(SimulationProfile.NodeName(peer.Index)))));
    }

    private void ReadReplies()
    {
        if (hasReply || answered.Count > 0) linkAnsweredAt = now;
        (now, hasReply) = (node.Clock.Read(world.Now).Monotonic, false);
        foreach (var copy in Vip.Copies)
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
        var vip = cluster.Groups.SelectMany(static group => group.Resources).First(one => one.Id == resource);
        foreach (var copy in Vip.Copies) copy.Follow(vip, cluster);
    }

    private void EndRound(ProbeSeries series)
    {
        series.EndRound(now, linkAnsweredAt);
        needsEvidence |= series.NeedsEvidence(now, linkAnsweredAt);
    }

    private void Probe(AddressCopy copy, bool canSee, bool seeksEvidence)
    {
        var peer = world.Nodes[SimulationProfile.NodeIndex(copy.Peer.Node!)];
        var (paths, address, hasSource) = (world.PathsOf(world.Now, peer), copy.Address.Series, Paths.HasOwnAddress);
        var (arrives, hasVip) = (canSee && world.Connects(node, peer), Clients.HasAddress(peer));
        var (own, shared, resolves) = (copy.Peer.Resolution, copy.Peer.VirtualResolution, arrives && paths.AnswersArp);
        var resolvesVip = resolves && world.Admits(peer);
        if ((seeksEvidence && own.Misses == 0) || own.IsDue(now, HostInterval * Vip.Copies.Count, FirewallInterval))
            Send(own, resolves && paths.HasOwnAddress);
        if (own.Misses == 0 || !copy.IsHolder || address.Result != Sight.Served) shared.Restart();
        else shared.EndRound(now, linkAnsweredAt);
        if (own.Misses > 0 && copy.IsHolder && address is { Result: Sight.Served, Misses: 0 }
            && shared.IsDue(now, Slow, FirewallInterval)) Send(shared, resolvesVip && hasVip);

        if (copy.MayHaveResumed && !copy.Peer.IsUnresolved && now >= nextSearchAt)
        {
            (nextSearchAt, copy.HasResumed) = (now + Slow, resolvesVip && world.Holds(peer, resource));
            followed = null;
        }

        // A node without an address can only use ARP.
        var slow = !hasSource && world.Holds(node, resource) ? HostInterval : Slow;
        if (copy.IsProbed && address.IsDue(now, !hasSource || copy.Peer.IsUnresolved ? slow : ProbeSeries.Round, slow))
        {
            Send(address, hasVip && (hasSource ? arrives && Clients.Listens(peer) : resolvesVip));
            if (hasSource && arrives) Clients.ProberOf(peer).NoteHandshake(hasVip && Clients.Listens(peer));
        }

        if (hasSource && copy.Host.Series.IsDue(now, HostInterval, FirewallInterval))
            Send(copy.Host.Series, arrives && paths is { AcceptsConnections: true, HasOwnAddress: true });
    }

    private void Send(ProbeSeries series, bool isAnswered)
    {
        series.NoteSent(now, linkAnsweredAt);
        if (isAnswered) answered.Add(series);
    }

    private void NoteHandshake(bool isAnswered)
    {
        if (addresses is not [var vip]) return;
        if (isAnswered) vip.Own.NoteResponse();
        else vip.Own.NoteArrival();
    }

    private void Publish()
    {
        readings!.Record(addresses, now);
        while (readings.Take() is { } reading) node.Incidents?.Observe(reading);
        NodeSighting own = new(resource, SimulationProfile.NodeName(node.Index), Vip.Own.Result, Sight.Blind)
        {
            IsUnresolved = !Paths.HasOwnAddress,
        };
        ImmutableArray<NodeSighting> seen =
        [
            .. Vip.Copies.Select(copy => new NodeSighting(resource, copy.Peer.Node!, copy.AddressSight,
                    copy.Peer.IsUnresolved ? Sight.Failed : copy.Host.Series.Result)
                {
                    IsUnresolved = copy.Peer.IsUnresolved,
                }).Prepend(own)
                .Where(static one => one is not { Address: Sight.Blind, Host: Sight.Blind, IsUnresolved: false }),
        ];
        if (seen.SequenceEqual(posted)) return;
        posted = seen;
        node.Input(world.Now, new SightingsChanged(seen));
    }

    private sealed class AddressWithoutPorts(string resource, SimulatedProber prober) : SightedAddress(resource, [])
    {
        public override bool ReliesOnArp(AddressCopy copy) => !prober.Paths.HasOwnAddress;
    }
}
