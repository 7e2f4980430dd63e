namespace Ha.Core.Engine.Membership;

/// <summary>Chooses the virtual IP for the probes of a peer's host and of the neighbours.</summary>
internal sealed class HostProber(EngineStep step, RunningConfiguration running)
{
    // Kept, because an idle node must not allocate.
    private readonly ProbeHost?[] last = new ProbeHost?[3];

    /// <summary>Does nothing without a suitable virtual IP.</summary>
    public void Send(Peer peer, ProbeAim aim)
    {
        if ((FindAddress(peer) ?? (aim == ProbeAim.Neighbour ? FindAnyAddress() : null)) is not { } address) return;
        ref var probe = ref last[(int)aim];
        if (probe?.Resource != address) probe = new(address, aim);
        step.Effects.Add(probe);
    }

    // An agent that has just restarted has not reported yet, and its host still has the addresses.
    public string? FindAddress(Peer peer)
    {
        if ((peer.Report ?? peer.Past.Report) is not { } report) return null;
        foreach (var address in running.Active.EarlyTakeover.Addresses)
        {
            if (report.Runs(address)) return address;
        }

        foreach (var resource in report.Resources)
        {
            if (resource.State == ResourceState.Started && running.BelongsToOne(resource.Id)
                && running.Active.Find(resource.Id) is { IsVip: true, AddressKind: AddressKind.Link })
                return resource.Id;
        }

        return null;
    }

    /// <summary>Whether the peer had a virtual IP of any kind at its last report.</summary>
    public bool HoldsAddress(Peer peer)
    {
        if ((peer.Report ?? peer.Past.Report) is not { } report) return false;
        foreach (var resource in report.Resources)
        {
            if (running.BelongsToOne(resource.Id) && running.Active.Find(resource.Id) is { IsVip: true }
                && report.MayServe(resource.Id)) return true;
        }

        return FindAddress(peer) is not null;
    }

    // One on a shared link, if there is one.
    private string? FindAnyAddress()
    {
        string? routed = null;
        foreach (var group in running.Active.Groups)
        {
            foreach (var resource in group.Resources)
            {
                if (resource is { IsVip: true, AddressKind: AddressKind.Link }) return resource.Id;
                if (resource.IsVip) routed ??= resource.Id;
            }
        }

        return routed;
    }
}
