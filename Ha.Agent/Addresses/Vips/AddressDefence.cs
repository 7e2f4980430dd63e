using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>Responds to other hosts' claims to this node's virtual IPs (RFC 5227 section 2.4).</summary>
internal sealed class AddressDefence(ManagedAddresses addresses, KeeperCallbacks callbacks, RouteSocket routes,
    FrameSocket frames, EventRateLimit rateLimit)
{
    private static readonly TimeSpan DefencePause = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan DefenceDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ContestInterval = TimeSpan.FromMilliseconds(500);

    // Long enough for all frames of one announcement, and what bounds the answers.
    private static readonly TimeSpan RecallDelay = TimeSpan.FromMilliseconds(10);

    // IPv4 probes come from 0.0.0.0: Linux ignores a request from an address that it has itself. IPv6 probes come from
    // the node's own address: the response to one from "::" would go to all neighbours and overwrite their caches.
    public void ProbeForDuplicates(IReadOnlyList<ManagedAddress> held)
    {
        List<InterfaceAddress>? local = null;
        foreach (var vip in held)
        {
            if (vip.Link is not { } link) continue;
            var address = vip.Settings.Address;
            if (address.AddressFamily == AddressFamily.InterNetwork)
            {
                _ = frames.Send(link.Index, NeighbourFrames.Probe(link.HardwareAddress.Span, address));
                continue;
            }

            local ??= routes.ListAddresses();
            var source = local.Find(own => own.InterfaceIndex == link.Index && !own.IsRefused
                && own.Address.AddressFamily == address.AddressFamily && addresses.IsHostAddress(own.Address));
            if (source is null) continue;
            _ = frames.Send(link.Index,
                NeighbourFrames.AddressQuery(link.HardwareAddress.Span, source.Address, address));
        }
    }

    public bool IsLocalHardware(string hardware) =>
        routes.ListInterfaces().Any(link => !link.HardwareAddress.IsEmpty && link.HardwareText == hardware);

    /// <summary>
    /// Takes the sender of an ARP reply for another address. The idle IPv6 macvlan of keepalived 2.2.7 answers for its
    /// host from the virtual MAC address, and the switch then sends the clients' packets there.
    /// </summary>
    public void NoteReply(ReadOnlySpan<byte> hardware)
    {
        foreach (var vip in addresses.All)
        {
            if (vip is not { Phase: AddressPhase.Held, Settings.Mac: not null, Link: { } link }
                || !link.HardwareAddress.Span.SequenceEqual(hardware)) continue;
            vip.DefendAt = default;
            return;
        }
    }

    public void NoteConflict(NeighbourClaim claim)
    {
        if (Array.Find(addresses.All, vip => vip.Settings.Address.Equals(claim.Address)
                && vip.Link?.Index == claim.InterfaceIndex) is not { Phase: AddressPhase.Held, Link: { } link } vip
            || link.HardwareAddress.Span.SequenceEqual(claim.HardwareAddress)
            || callbacks.IsShared(vip.Resource)) return;
        // The former holder, which serves its clients on, may still ask for one of them as this address.
        if (vip.PassedOn is { } passed && callbacks.Peers.HardwareOf(passed.Node).Contains(claim.HardwareText))
        {
            // After an early takeover it does not know yet that it must keep silent, and clients would follow it.
            if (passed.IsEarly) vip.DefendAt = MonotonicTime.Min(vip.DefendAt, LoopClocks.Monotonic);
            return;
        }

        var node = callbacks.Peers.NodeOf(claim.HardwareText);
        // A member that has taken over early reports that, and this node then hands over.
        if (node is not null && callbacks.MayBeTakenEarly(vip) && callbacks.Peers.IsOnline(node)) return;
        if (rateLimit.Allows(EventKind.AddressConflict, vip.Resource, out var repeats))
        {
            callbacks.Report(EventKind.AddressConflict, EventSeverity.Error, vip.Resource, node is null
                ? VirtualIpMessages.VipConflictWithHost(vip.AddressText, claim.HardwareText, link.Name, repeats)
                : VirtualIpMessages.VipConflictWithPeer(vip.AddressText, node, claim.HardwareText, link.Name, repeats));
        }

        var now = LoopClocks.Monotonic;
        // Clients follow the last announcement, and a node that receives nothing can neither serve nor respond.
        if (node is not null
            && (callbacks.Peers.IsDeaf(node) || (IsContested(vip, now) && claim.Kind == ClaimKind.Traffic)))
        {
            vip.DefendAt = MonotonicTime.Min(vip.DefendAt, now + RecallDelay);
            return;
        }

        // RFC 5227 2.4: one answer, not a war. A peer that has just been replaced gets the time to give way by itself.
        if (now < vip.NextDefence) return;
        vip.NextDefence = now + DefencePause;
        vip.DefendAt = now + DefenceDelay;
    }

    /// <summary>A hung node's kernel answers for the address until its lease ends, and misleads new clients.</summary>
    public void OutlastLease(ManagedAddress vip, MonotonicTime now)
    {
        if (vip.DefendAt == MonotonicTime.Never && IsContested(vip, now)) vip.DefendAt = now + ContestInterval;
    }

    public void Defend(ManagedAddress vip, MonotonicTime now)
    {
        vip.DefendAt = MonotonicTime.Never;
        lock (vip.Gate)
        {
            if (vip is not { Phase: AddressPhase.Held, Lost: null, Link: { } link } || !callbacks.MayClaim()) return;
            var announcement = NeighbourFrames.Announcement(link, vip.Settings.Address);
            if (frames.Send(link.Index, announcement[0], ArpPriority.Urgent) == FrameSocket.OverBudget)
                vip.DefendAt = now + ArpBudget.RetryInterval;
            foreach (var frame in announcement.Skip(1)) _ = frames.Send(link.Index, frame, ArpPriority.Repeat);
        }

        vip.NextDefence = now + DefencePause;
    }

    private bool IsContested(ManagedAddress vip, MonotonicTime now) =>
        now < vip.PeerLeaseUntil && vip.Phase == AddressPhase.Held && callbacks.Peers.IsAnySilent();
}
