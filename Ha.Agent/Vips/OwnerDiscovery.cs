namespace Ha.Agent.Vips;

/// <summary>
/// Finds the host that answers for each virtual IP, from announcements and periodic requests. The owner learns from its
/// peers' results that its claim has reached the network.
/// </summary>
internal sealed class OwnerDiscovery(ManagedAddresses addresses, KeeperCallbacks callbacks, RouteSocket routes,
    FrameSocket frames, VirtualIpResource resource)
{
    /// <summary>An address counts as unowned after this many unanswered requests.</summary>
    private const int Questions = 3;

    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan AskPause = TimeSpan.FromSeconds(15);

    // Short, because a start is waiting for the address.
    private static readonly TimeSpan ForeignPause = TimeSpan.FromMilliseconds(500);

    private readonly List<AddressMapping> news = [];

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
            case AddressPhase.Absent when now >= vip.AskAt:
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
                || (vip.AskedLink != 0 && vip.AskedLink != claim.InterfaceIndex)) continue;
            Record(vip, claim.HardwareText, isOwn: false);
            if (vip.Left is { IsTaken: true } earlier && callbacks.NodeOf(claim.HardwareText) is { } holder)
                earlier.To = holder;
            if (vip.Left is { IsTaken: false } left)
                (left.IsTaken, left.NextPoll, left.NextCount) = (true, default, default);
            vip.Asked = 0;
            if (vip.Foreign == claim.HardwareText) vip.ForeignSilence = 0;
            vip.AskAt = LoopClocks.Monotonic + (vip.Foreign is null ? AskPause : ForeignPause);
        }
    }

    // One message for what changed together, such as a group of many addresses.
    public void ReportOwners()
    {
        if (news.Count == 0) return;
        callbacks.Post(new AddressesMapped([.. news]));
        news.Clear();
    }

    private static string? OwnHardware(NetworkInterface link) =>
        link is { IsLoopback: false, AsksNeighbours: true, HardwareAddress.IsEmpty: false } ? link.HardwareText : null;

    private void Solicit(ManagedAddress vip, MonotonicTime now)
    {
        vip.AskAt = now + AskPause;
        if (resource.FindPlacement(vip) is not { Link: { IsShared: true } link })
        {
            vip.AskedLink = 0;
            Record(vip, null, isOwn: false);
            return;
        }

        vip.AskedLink = link.Index;
        if (vip.Foreign is not null)
        {
            vip.AskAt = now + ForeignPause;
            if (vip.ForeignSilence++ >= Questions)
            {
                vip.Foreign = null;
                vip.CheckAt = default;
            }
        }

        if (vip.Asked >= Questions)
        {
            Record(vip, "", isOwn: false);
            vip.Asked = 0;
            return;
        }

        var address = vip.Settings.Address;
        _ = frames.Send(link.Index, routes.FindNextHop(address, link.Index) is { } hop
            ? NeighbourFrames.Question(link.HardwareAddress.Span, hop.Source, address)
            : NeighbourFrames.Probe(link.HardwareAddress.Span, address));
        vip.Asked++;
        vip.AskAt = now + ResponseTimeout;
    }

    private void Record(ManagedAddress vip, string? hardware, bool isOwn)
    {
        var mapping = new AddressMapping(vip.Resource, hardware, isOwn);
        if (mapping == (vip.Reported ?? mapping with { Hardware = null, IsOwn = false })) return;
        vip.Reported = mapping;
        vip.ReportedLink = null;
        news.Add(mapping);
    }
}
