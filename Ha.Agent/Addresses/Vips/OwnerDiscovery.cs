using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Finds the host that answers for each virtual IP, from announcements and periodic requests. The owner learns from its
/// peers' results that its claim has reached the network.
/// </summary>
internal sealed class OwnerDiscovery(ManagedAddresses addresses, KeeperCallbacks callbacks, RouteSocket routes,
    FrameSocket frames, VirtualIpResource resource)
{
    /// <summary>An address counts as unowned after this many unanswered requests.</summary>
    private const int MaxRequests = 3;

    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan RequestInterval = TimeSpan.FromSeconds(15);

    // Short, because a start is waiting for the address.
    private static readonly TimeSpan ForeignPause = TimeSpan.FromMilliseconds(500);

    private readonly List<AddressMapping> updates = [];

    public void FindHolder(ManagedAddress vip, MonotonicTime now)
    {
        switch (vip.Phase)
        {
            case AddressPhase.Held when vip.AwayFor is not null:
                Record(vip, null, isOwn: false);
                break;
            case AddressPhase.Held when vip.Link is { } link:
                if (!ReferenceEquals(vip.ReportedLink, link)) Record(vip, OwnHardware(link), isOwn: true);
                vip.ReportedLink = link;
                break;
            case AddressPhase.Absent when now >= vip.NextRequestAt || vip.NextRequestAt - now > PauseOf(vip):
                Solicit(vip, now);
                break;
            case AddressPhase.Held or AddressPhase.Absent or AddressPhase.Probing or AddressPhase.Unknown
                or AddressPhase.Draining:
                break;
        }
    }

    public void NoteHolder(NeighbourClaim claim)
    {
        foreach (var vip in addresses.All)
        {
            if (vip.Phase is not (AddressPhase.Absent or AddressPhase.Draining)
                || !vip.Settings.Address.Equals(claim.Address)
                || (vip.Settings.Scope is not null && vip.PlaceIndex != claim.InterfaceIndex)
                || (vip.QueriedLink != 0 && vip.QueriedLink != claim.InterfaceIndex)) continue;
            Record(vip, claim.HardwareText, isOwn: false);
            if (vip.Left is { IsTaken: true } earlier && callbacks.Peers.NodeOf(claim.HardwareText) is { } holder)
                earlier.To = holder;
            if (vip.Left is { IsTaken: false } left)
                (left.IsTaken, left.NextPoll, left.NextCount) = (true, default, default);
            vip.Requests = 0;
            if (vip.Foreign == claim.HardwareText) NoteForeignHolder(vip, claim.HardwareText);
            vip.NextRequestAt = LoopClocks.Monotonic + PauseOf(vip);
        }
    }

    // One message for what changed together, such as a group of many addresses.
    public void ReportOwners()
    {
        if (updates.Count == 0) return;
        callbacks.Post(new AddressesMapped([.. updates]));
        updates.Clear();
    }

    private static string? OwnHardware(NetworkInterface link) =>
        link is { IsLoopback: false, ResolvesNeighbours: true, HardwareAddress.IsEmpty: false } ? link.HardwareText
            : null;

    private static TimeSpan PauseOf(ManagedAddress vip) => vip.Foreign is null ? RequestInterval : ForeignPause;

    // A member's address is the coordinator's concern.
    private void NoteForeignHolder(ManagedAddress vip, string hardware)
    {
        vip.ForeignSilence = 0;
        if (callbacks.Peers.NodeOf(hardware) is { } peer && callbacks.Peers.OwnerOf(vip.Resource) == peer)
            (vip.Foreign, vip.CheckAt) = (null, default);
    }

    private void Solicit(ManagedAddress vip, MonotonicTime now)
    {
        vip.NextRequestAt = now + PauseOf(vip);
        if (resource.FindPlacement(vip).Link is not { IsShared: true } link)
        {
            if (vip.Foreign is not null) (vip.Foreign, vip.CheckAt) = (null, default);
            vip.QueriedLink = 0;
            Record(vip, null, isOwn: false);
            return;
        }

        // The response to a port arrives on its bridge or bond.
        vip.QueriedLink = link.IsPort ? 0 : link.Index;
        // OVN takes a solicitation for a claim of the virtual port. The owner's announcements keep this entry current.
        if (vip is { Settings.Address.AddressFamily: AddressFamily.InterNetworkV6, Foreign: null }
            && callbacks.Peers.OwnerOf(vip.Resource) is { } owner
            && callbacks.Peers.NodeOf(vip.Reported?.Hardware ?? "") == owner) return;
        if (vip is { Foreign: not null, ForeignSilence: >= MaxRequests }) (vip.Foreign, vip.CheckAt) = (null, default);

        if (vip.Requests >= MaxRequests)
        {
            Record(vip, "", isOwn: false);
            vip.Requests = 0;
            return;
        }

        vip.NextRequestAt = now + ResponseTimeout;
        var request = routes.BuildNeighbourRequest(vip.Settings.Address, link);
        // A start waits for another holder's silence, so the probes of neighbours must not displace these requests.
        var priority = vip.Foreign is null ? ArpPriority.Repeat : ArpPriority.Probe;
        if (frames.Send(link.Index, request, priority) == FrameSocket.OverBudget) return;
        vip.Requests++;
        if (vip.Foreign is not null) vip.ForeignSilence++;
    }

    private void Record(ManagedAddress vip, string? hardware, bool isOwn)
    {
        var mapping = new AddressMapping(vip.Resource, hardware, isOwn);
        if (mapping == (vip.Reported ?? mapping with { Hardware = null, IsOwn = false })) return;
        vip.Reported = mapping;
        vip.ReportedLink = null;
        updates.Add(mapping);
    }
}
