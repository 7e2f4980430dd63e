using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine;

/// <summary>
/// Announces the virtual IPs that this node has kept while a peer may have taken them over and then failed, because
/// clients follow the last announcement.
/// </summary>
internal sealed class ClientRecall(
    EngineStep step, EventLog events, LocalResourceSet local, ClusterMembership membership, ClusterFencing fencing)
{
    /// <summary>On a busy link, the prober can lose sight of a peer that is gone again and again.</summary>
    private const int MaxVanishingsInView = 2;

    private readonly NodeTable nodes = membership.Nodes;
    private (MonotonicTime From, ViewId View)? absence;
    private MonotonicTime? unseenSince;
    private (ViewId View, int Count) vanishings = (ViewId.None, 0);
    private MonotonicTime returnedAt;

    public void Note(LoopStalled stall) => NoteAbsence(step.At - stall.Gap);

    public void Note(ShellReported report)
    {
        if (report.Kind == EventKind.AddressConflict) unseenSince ??= step.At;
    }

    /// <summary>Call in every step, after the plan.</summary>
    public void Advance()
    {
        if (membership.Network.IsolatedSince is { } since) NoteAbsence(since);
        FindVanishedPeers();
        if (absence is not var (from, view)) return;
        if (!KeepsAny()) absence = null;
        if (absence is null || !KnowsPeers()) return;
        if (nodes.ViewId == view || TryAnnounce(step.At - from)) absence = null;
    }

    private static bool IsKept(LocalResource resource) => resource is
    {
        State: ResourceState.Started, IsUnmanaged: false, Definition: { IsVip: true, AddressKind: AddressKind.Link },
    };

    private void NoteAbsence(MonotonicTime from) => (absence, returnedAt) = (absence ?? (from, nodes.ViewId), step.At);

    // A lost peer may be an owner for as long as it answers ARP. An announcement before that would contest its clients.
    private void FindVanishedPeers()
    {
        if (vanishings.View != nodes.ViewId) vanishings = (nodes.ViewId, 0);
        var hasVanished = false;
        foreach (var peer in nodes.Peers)
        {
            if (peer.State == NodeState.Left || (nodes.IsMember(peer) && !(peer.Echo.SentAt < unseenSince))) continue;
            hasVanished = membership.Sightings.IsUnresolved(peer.Name, resource: null);
            if (hasVanished) continue;
            if (vanishings.Count < MaxVanishingsInView) unseenSince ??= step.At;
            return;
        }

        if (hasVanished && unseenSince is { } from)
        {
            (absence, returnedAt) = ((MonotonicTime.Min(from, absence?.From ?? from), ViewId.None), step.At);
            vanishings.Count++;
        }

        unseenSince = null;
    }

    private bool KeepsAny()
    {
        foreach (var resource in local.All)
        {
            if (IsKept(resource)) return true;
        }

        return false;
    }

    // Each peer is lost, or has responded since the return. One that has taken an address keeps it or gives it back.
    private bool KnowsPeers()
    {
        if (nodes.View is null || membership.Network.IsInDoubt) return false;
        foreach (var peer in nodes.Peers)
        {
            if (!peer.IsAlive || peer.IsDeaf) continue;
            if (!nodes.IsMember(peer) || peer.Echo.SentAt < returnedAt || peer.NextReportRequest != default
                || peer.Report is not { } report) return false;
            foreach (var resource in local.All)
            {
                if (IsKept(resource) && report.MayServe(resource.Definition.Id)) return false;
            }
        }

        return true;
    }

    // An announcement draws clients as a start does, so it waits for the same conditions.
    private bool TryAnnounce(TimeSpan length)
    {
        if (local.Releasing || fencing.WhyNothingMayStart() is not null
            || membership.Stalls.FindUnconfirmed() is not null) return false;
        var kept = local.All.Where(IsKept).ToList();
        if (kept.Exists(vip => !vip.IsIdle || IsServedElsewhere(vip.Definition.Id))) return false;
        foreach (var vip in kept) local.AnnounceAgain(vip, step.Effects);
        events.Emit(EventKind.NetworkChanged, EventSeverity.Info, nodes.LocalName,
            VirtualIpMessages.VipsAnnouncedAfterAbsence(nodes.LocalName, length));
        return true;
    }

    private bool IsServedElsewhere(string resource) => membership.Sightings.Latest.Any(seen =>
        seen.Resource == resource && seen.Node != nodes.LocalName && seen.Address == Sight.Served);
}
