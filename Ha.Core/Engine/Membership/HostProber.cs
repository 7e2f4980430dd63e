namespace Ha.Core.Engine.Membership;

/// <summary>Asks the kernel of a pair's peer for one of its virtual IPs.</summary>
internal sealed class HostProber(EngineStep step, RunningConfiguration running)
{
    // Kept, because an idle node must not allocate.
    private ProbeHost? last;

    public MonotonicTime SentAt { get; private set; } = MonotonicTime.LongAgo;

    /// <summary>Does nothing if the peer has no virtual IP.</summary>
    public void Send(Peer peer, bool asksNeighbour)
    {
        SentAt = step.At;
        if (FindAddress(peer) is not { } address) return;
        if (last?.Resource != address || last.AsksNeighbour != asksNeighbour) last = new(address, asksNeighbour);
        step.Effects.Add(last);
    }

    // An agent that has just restarted has not reported yet, and its host still has the addresses.
    private string? FindAddress(Peer peer)
    {
        if ((peer.Report ?? peer.Past.Report) is not { } report) return null;
        foreach (var address in running.Active.EarlyTakeover.Addresses)
        {
            if (report.Runs(address)) return address;
        }

        foreach (var resource in report.Resources)
        {
            if (resource.State == ResourceState.Started && running.Active.Find(resource.Id) is { IsVip: true }
                && running.BelongsToOne(resource.Id)) return resource.Id;
        }

        return null;
    }
}
