using Ha.Core.Engine.Executor;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// What this node's prober sees of each node as a client (docs/internals/partition-handling.md#ownership-of-addresses).
/// A success counts at once, and a failure after a deadtime, so that a shorter interruption moves nothing.
/// </summary>
internal sealed class Sightings(EngineOptions options, EngineStep step, NodeTable nodes, RunningConfiguration running,
    ResourceExecutor executor)
{
    /// <summary>The prober has waited at least this long before it reports a failure.</summary>
    private static readonly TimeSpan ProberDelay = TimeSpan.FromMilliseconds(250);

    private readonly Dictionary<(string Resource, string Node), Track> tracks = [];
    private readonly HashSet<string> everServed = new(StringComparer.Ordinal);
    private ImmutableArray<NodeSighting> settled = [];

    /// <summary>The prober's latest results for all groups, however short they have lasted.</summary>
    public ImmutableArray<NodeSighting> Latest { get; private set; } = [];

    /// <summary>The results for the report. Null while nothing depends on them.</summary>
    public ImmutableArray<NodeSighting>? Shared { get; private set; }

    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    private TimeSpan Patience => options.Deadtime > 2 * ProberDelay ? options.Deadtime - ProberDelay : ProberDelay;

    public void Note(SightingsChanged changed)
    {
        Latest = changed.Sightings;
        var latest = Latest.Where(seen => running.Active.ObservedAddresses.Contains(seen.Resource))
            .DistinctBy(static seen => (seen.Resource, seen.Node))
            .ToDictionary(static seen => (seen.Resource, seen.Node));
        var served = Latest.Where(static seen => seen.Address == Sight.Served).Select(static seen => seen.Resource)
            .ToHashSet(StringComparer.Ordinal);
        everServed.AddRange(served);
        foreach (var key in latest.Keys) tracks.TryAdd(key, new Track());
        foreach (var (key, track) in tracks)
        {
            var seen = latest.GetValueOrDefault(key);
            // A node that receives nothing at all has no evidence that it still serves.
            var isCutOff = key.Node == nodes.LocalName && seen is null or { Address: Sight.Blind };
            track.Follow(seen, served.Contains(key.Resource), isCutOff ? step.At : step.At + Patience);
        }

        Settle();
    }

    /// <summary>Call in every step. It allocates nothing unless a result has changed.</summary>
    public void Advance()
    {
        if (step.At >= NextDeadline) Settle();
        var isNeeded = HasFailure(settled);
        foreach (var peer in nodes.Peers)
        {
            // A firewall may block a peer and admit the clients. Only this node can see that, and the peer relies on
            // it until it is a member again.
            isNeeded |= HasFailure(peer.Report?.Sightings ?? []) || (peer.State != NodeState.Left
                && !(nodes.IsMember(peer) && peer.HasContact(step.At, options.Deadtime))
                && Has(settled, Sight.Served, null, nodes.LocalName));
        }

        var shared = isNeeded ? settled : (ImmutableArray<NodeSighting>?)null;
        if (shared == Shared) return;
        if (NewlyFailed(Shared, shared) is { } failed) step.NoteCause(CauseOf(failed));
        Shared = shared;
        step.RequestReport();
        step.RequestPlan();
        step.RequestSnapshot();
    }

    /// <summary>Compares a peer's new report with the one that it is about to replace.</summary>
    public void Compare(Peer peer, NodeReport report)
    {
        var (before, now) = (peer.Report?.Sightings, report.Sightings);
        if (before.HasValue == now.HasValue && (before ?? []).SequenceEqual(now ?? [])) return;
        if (NewlyFailed(before, now) is { } failed) step.NoteCause(CauseOf(failed));
        step.RequestPlan();
        step.RequestSnapshot();
    }

    /// <summary>Whether clients do not reach a virtual IP on this node, and the peer serves it too.</summary>
    public bool IsReplacedBy(Peer peer)
    {
        foreach (var there in Latest)
        {
            if (there.Node != peer.Name || there.Address != Sight.Served || !Holds(there.Resource)) continue;
            // Without its own address, this node gets no replies from its servers once the peer has the virtual IP.
            if (IsUnreadyHere(there.Resource, peer) || LacksOwnAddress(there.Resource)
                || Fails(Latest, there.Resource, nodes.LocalName)
                || Fails(settled, there.Resource, nodes.LocalName)) return true;
        }

        return false;
    }

    /// <summary>Whether clients do not reach a virtual IP on this node, and might reach it on the peer.</summary>
    public bool Favours(Peer peer)
    {
        foreach (var resource in running.Active.ObservedAddresses)
        {
            if (Holds(resource) && IsUnreadyHere(resource, peer)) return true;
        }

        foreach (var there in settled)
        {
            if (there.Node == peer.Name && there.Host == Sight.Served && Holds(there.Resource)
                && Fails(settled, there.Resource, nodes.LocalName)) return true;
        }

        return false;
    }

    /// <summary>Whether a peer reports a fault of its host that a probe on the link does not show.</summary>
    public bool IsUnready(Peer peer, string resource) => peer.Report is { } report
        && (running.Active.ReportOf(resource, report.Resources) is { WaitsFor.Length: > 0 }
            || LacksRoute(resource, report.DefaultRouteSources, executor.Network.DefaultRouteSources));

    /// <summary>Whether this node has lost its own address on the link of a virtual IP.</summary>
    public bool LacksOwnAddress(string resource) => IsUnresolved(nodes.LocalName, resource);

    /// <summary>Whether the peer has a virtual IP that does not accept connections there.</summary>
    public bool FailsOn(Peer peer) => Fails(Latest, resource: null, peer.Name);

    /// <summary>Whether the peer's latest report has arrived and says that it answers clients at a virtual IP.
    /// </summary>
    public bool ReportsClients(Peer peer, string resource) => peer.IsAlive && step.At < peer.SilentFrom
        && peer.NextReportRequest == default && peer.Report is { Sightings: { } seen } report
        && report.MayServe(resource) && Has(seen, Sight.Served, resource, peer.Name)
        && !IsUnresolved(peer.Name, resource: null);

    /// <summary>Whether a host answers no ARP, so that only the clients that know its MAC address reach it.</summary>
    public bool IsUnresolved(string node, string? resource)
    {
        foreach (var seen in Latest)
        {
            if (seen.IsUnresolved && seen.Node == node && seen.Resource == (resource ?? seen.Resource)) return true;
        }

        return false;
    }

    private static bool Fails(ImmutableArray<NodeSighting> sightings, string? resource, string node) =>
        Has(sightings, Sight.Failed, resource, node);

    private static bool Has(ImmutableArray<NodeSighting> sightings, Sight sight, string? resource, string node)
    {
        foreach (var seen in sightings)
        {
            if (seen.Address == sight && seen.Node == node && seen.Resource == (resource ?? seen.Resource)) return true;
        }

        return false;
    }

    private static bool HasFailure(ImmutableArray<NodeSighting> sightings)
    {
        foreach (var seen in sightings)
        {
            if (seen.Address == Sight.Failed || seen.Host == Sight.Failed || seen.ClosedPorts?.Length > 0) return true;
        }

        return false;
    }

    private static NodeSighting? NewlyFailed(ImmutableArray<NodeSighting>? before, ImmutableArray<NodeSighting>? now) =>
        now?.FirstOrDefault(seen => seen.Address == Sight.Failed && !Fails(before ?? [], seen.Resource, seen.Node));

    private bool Holds(string resource) =>
        executor.Resources.Find(resource) is { State: ResourceState.Started, IsUnmanaged: false };

    private bool IsUnreadyHere(string resource, Peer peer) => executor.Resources.Find(resource)!.WaitsFor.Length > 0
        || LacksRoute(
            resource, executor.Network.DefaultRouteSources, (peer.Report ?? peer.Past.Report)?.DefaultRouteSources);

    // The lengths are compared first, because that allocates nothing.
    private bool LacksRoute(string resource, ImmutableArray<string>? own, ImmutableArray<string>? other) =>
        own?.Length < other?.Length && running.Active.Find(resource)?.Vip is { } vip
        && NetworkBans.MissingFamily(own, other, [vip.Address], [vip.Address]) is not null;

    private TransitionCause CauseOf(NodeSighting failed) => ConnectivityMessages.AddressUnreachableCause(
        running.Active.Find(failed.Resource)?.Vip?.Address ?? failed.Resource, failed.Node);

    private void Settle()
    {
        NextDeadline = MonotonicTime.Never;
        var next = ImmutableArray.CreateBuilder<NodeSighting>();
        foreach (var ((resource, node), track) in tracks.OrderBy(static one => one.Key.Resource, StringComparer.Ordinal)
            .ThenBy(static one => one.Key.Node, StringComparer.Ordinal).ToList())
        {
            var (address, host) = (track.Address.At(step.At), track.Host.At(step.At));
            // An address that this node has never reached may be closed only to it.
            if (address == Sight.Failed && host != Sight.Failed && !everServed.Contains(resource))
                address = Sight.Blind;
            track.HasFailed |= address == Sight.Failed && node != nodes.LocalName;
            if (track.HasFailed) address = Sight.Failed;
            var changesAt = MonotonicTime.Min(track.Address.NextChange(step.At), track.Host.NextChange(step.At));
            NextDeadline = MonotonicTime.Min(NextDeadline, changesAt);
            if (address != Sight.Blind || host != Sight.Blind) next.Add(track.Describe(resource, node, address, host));
            else if (!running.Active.ObservedAddresses.Contains(resource)) tracks.Remove((resource, node));
        }

        if (!next.SequenceEqual(settled)) settled = next.ToImmutable();
    }

    private readonly record struct LastingSight(MonotonicTime ServedUntil, MonotonicTime FailedFrom)
    {
        public static LastingSight None => new(MonotonicTime.LongAgo, MonotonicTime.Never);

        public LastingSight Follow(Sight seen, MonotonicTime lasts) => new(
            seen == Sight.Served ? MonotonicTime.Never : MonotonicTime.Min(ServedUntil, lasts),
            seen == Sight.Failed ? MonotonicTime.Min(FailedFrom, lasts) : MonotonicTime.Never);

        public Sight At(MonotonicTime now) =>
            now >= FailedFrom ? Sight.Failed : now < ServedUntil ? Sight.Served : Sight.Blind;

        public MonotonicTime NextChange(MonotonicTime now) => MonotonicTime.Min(
            now < ServedUntil ? ServedUntil : MonotonicTime.Never, now < FailedFrom ? FailedFrom : MonotonicTime.Never);
    }

    private sealed class Track
    {
        private NodeSighting? latest;

        public LastingSight Address { get; private set; } = LastingSight.None;

        public LastingSight Host { get; private set; } = LastingSight.None;

        /// <summary>
        /// Outlasts the address's stay on the node, until it is served anywhere or the node's ports open. An address
        /// that fails everywhere therefore does not circle.
        /// </summary>
        public bool HasFailed { get; set; }

        public void Follow(NodeSighting? seen, bool isServedAnywhere, MonotonicTime lasts)
        {
            var opens = seen?.Host == Sight.Served && Host.FailedFrom != MonotonicTime.Never;
            HasFailed &= !isServedAnywhere && !opens;
            Address = Address.Follow(seen?.Address ?? Sight.Blind, lasts);
            Host = Host.Follow(seen?.Host ?? Sight.Blind, lasts);
            latest = seen;
        }

        // The ports of a host that has failed as a whole count only when that failure does.
        public NodeSighting Describe(string resource, string node, Sight address, Sight host) =>
            new(resource, node, address, host)
            {
                IsUnresolved = latest?.IsUnresolved == true,
                ClosedPorts = latest?.Host == host ? latest.ClosedPorts : null,
            };
    }
}
