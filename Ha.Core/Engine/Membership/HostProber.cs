namespace Ha.Core.Engine.Membership;

/// <summary>Chooses the virtual IP for the probes of a pair.</summary>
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

    private string? FindAnyAddress()
    {
        foreach (var group in running.Active.Groups)
        {
            foreach (var resource in group.Resources)
            {
                if (resource is { IsVip: true, AddressKind: AddressKind.Link }) return resource.Id;
            }
        }

        return null;
    }
}
