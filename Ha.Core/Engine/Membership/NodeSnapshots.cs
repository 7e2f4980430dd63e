using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Membership;

/// <summary>Describes the nodes and their links for operators.</summary>
internal sealed class NodeSnapshots(EngineOptions options, NodeTable nodes, ClusterTransport transport,
    ResourceExecutor executor, JoinRules joining, HeartbeatSender heartbeats, StalledPeer stalled,
    Func<Peer, bool> isFenced)
{
    public ImmutableArray<NodeSnapshot> Read() =>
        [.. nodes.Names.Select((_, index) => nodes.Find(index) is { } peer ? ReadPeer(peer) : ReadLocalNode())];

    public Message WhyNotJoined()
    {
        if (nodes.LacksAddress) return SnapshotMessages.SnapshotNodeLacksAddress(options.MissingAddresses);
        if (transport.Identity.IsRefused) return SnapshotMessages.SnapshotNodeRejected();
        if (!executor.Resources.AllProbed) return SnapshotMessages.SnapshotNodeProbing();
        if (executor.Resources.Releasing) return SnapshotMessages.SnapshotNodeReleasing();
        var awaited = nodes.Peers.Where(peer => joining.MustBeWaitedFor(peer))
            .Select(static peer => peer.Name).ToList();
        return awaited.Count == 0
            ? SnapshotMessages.SnapshotNodeJoining() : SnapshotMessages.SnapshotNodeWaiting(awaited);
    }

    private NodeSnapshot ReadLocalNode() => new()
    {
        Name = nodes.LocalName,
        State = nodes.IsLeaving ? NodeState.Leaving : nodes.View is null ? NodeState.Joining : NodeState.Online,
        Mode = ModeOf(nodes.LocalName),
        StandbyUntil = StandbyUntil(nodes.LocalName),
        IsLocal = true,
        IsCoordinator = nodes.IsCoordinator,
        Product = NodeProduct.HaAppliance,
        HeartbeatStatus = heartbeats.Status.ToString().ToLowerInvariant(),
        Generation = options.Generation,
        Uuid = options.Uuid,
        DeadtimeMs = (long)options.Deadtime.TotalMilliseconds,
        LastHeardAt = null,
        IsRejected = transport.Identity.IsRefused,
        CopyAddress = transport.Identity.Copies.AddressOf(nodes.LocalName),
        OtherKeyAddress = transport.UnknownSenders.OtherKeyAddress,
        Hardware = executor.Network.Hardware,
        DefaultRouteSources = executor.Network.DefaultRouteSources,
        Mtu = executor.Network.Mtu,
        Reason = nodes.View is null && !nodes.IsLeaving ? WhyNotJoined().Text : "",
        Links = [],
    };

    private NodeMode ModeOf(string node) =>
        executor.Intents.Standby.Contains(node) ? NodeMode.Standby : NodeMode.Active;

    private DateTimeOffset? StandbyUntil(string node) =>
        executor.Intents.StandbyUntil.TryGetValue(node, out var end) ? end : null;

    private NodeSnapshot ReadPeer(Peer peer) => new()
    {
        Name = peer.Name,
        State = peer.State,
        Mode = ModeOf(peer.Name),
        StandbyUntil = StandbyUntil(peer.Name),
        IsLocal = false,
        IsCoordinator = nodes.View?.Coordinator == peer.Index,
        Product = peer.Product,
        HeartbeatStatus = (peer.Status == HeartbeatStatus.Unknown ? HeartbeatStatus.Init : peer.Status)
            .ToString().ToLowerInvariant(),
        Generation = peer.Generation,
        Uuid = peer.Uuid == Guid.Empty ? null : peer.Uuid,
        DeadtimeMs = (long)peer.Deadtime.TotalMilliseconds,
        LastHeardAt = Wall(peer.Heartbeats.LastUnixMs),
        HostRespondedAt = stalled.ServedAt,
        IsHung = stalled.IsServiceHung,
        ClockOffsetSeconds = peer.Heartbeats.ClockOffset,
        Hardware = peer.Hardware,
        DefaultRouteSources = peer.Report?.DefaultRouteSources,
        Mtu = peer.Report?.Mtu,
        MayStillServe = MayStillServe(peer),
        IsDeaf = peer.IsDeaf,
        NeedsUpgrade = peer.NeedsUpgrade,
        CopyAddress = transport.Identity.Copies.AddressOf(peer.Name),
        Reason = peer.NeedsUpgrade ? ReleaseMessages.HealthReleaseTooOld(peer.Name).Text
            : MayStillServe(peer) ? SnapshotMessages.SnapshotPeerUnconfirmed(peer.Name, peer.Reason).Text : peer.Reason,
        Links = [.. peer.Links.Select((link, medium) => (link, medium))
            .Where(one => !transport.Links.LeadsElsewhere(peer, one.medium))
            .Select(one => ReadLink(peer, one.link, one.medium))],
    };

    // A crashed node cannot be distinguished from one behind a network partition.
    private bool MayStillServe(Peer peer) =>
        peer.State == NodeState.Dead && !isFenced(peer);

    private LinkSnapshot ReadLink(Peer peer, Link link, int medium) => new()
    {
        Medium = options.Media[medium],
        Destination = options.Destinations.ElementAtOrDefault(medium),
        State = peer.State == NodeState.HalfConnected && link.State is LinkState.Up or LinkState.Late
            ? LinkState.OneWay : link.State,
        LastHeardAt = Wall(link.LastReceivedUnixMs),
        PacketsReceived = link.Packets,
    };

    private static DateTimeOffset? Wall(long unixMilliseconds) =>
        unixMilliseconds == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(unixMilliseconds);
}
