using Ha.Agent.Linux.Netlink;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Detects on the link that a peer has taken over, because no heartbeat can report that during a
/// <see cref="ReceptionFaults">reception fault</see>. The engine then releases this node's resources.
/// </summary>
internal sealed class PeerTakeovers(
    ManagedAddresses addresses, KeeperCallbacks callbacks, ReceptionFaults reception, FrameSocket frames)
{
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromMilliseconds(500);

    private MonotonicTime nextProbe;

    public MonotonicTime Next => reception.Any ? nextProbe : MonotonicTime.Never;

    /// <summary>True if the claim is such a takeover, which must get neither a defence nor a report.</summary>
    /// <remarks>A reported conflict would count as a received packet, and the peer would step down too.</remarks>
    public bool TakeClaim(ManagedAddress vip, NeighbourClaim claim)
    {
        if (!reception.Any || !MayYield(vip) || vip.PassedOn is not null || vip.Link is not { } link
            || !claim.ArrivesFor(link) || callbacks.Peers.NodeOf(claim.HardwareText) is not { } peer) return false;
        callbacks.Post(new AddressTakenOver(vip.Resource, peer));
        return true;
    }

    /// <summary>Probes for addresses that await their network, which <see cref="DuplicateDetector"/> omits.</summary>
    public void Advance(MonotonicTime now)
    {
        if (now < Next) return;
        nextProbe = now + ProbeInterval;
        foreach (var vip in addresses.All)
        {
            if (vip is { AwayFor: not null, Link: { HardwareAddress.IsEmpty: false } link } && MayYield(vip))
                _ = frames.Send(link.Index, NeighbourFrames.Probe(link.HardwareAddress.Span, vip.Settings.Address));
        }
    }

    // Without conflict probes, the next start would take the address back at once.
    private bool MayYield(ManagedAddress vip) =>
        vip is { Phase: AddressPhase.Held, Settings: { IsRouted: false, ConflictProbes: > 0 } }
        && !callbacks.IsShared(vip.Resource);
}
