using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Probes for another owner before a start that is not urgent (RFC 5227 2.1). The intervals are shorter than the RFC's,
/// because a response on a local network takes less than a millisecond.
/// </summary>
/// <param name="nodeOf">The cluster node with a MAC address; null for any other host.</param>
internal sealed class ConflictProbes(
    VirtualIpResource resource, FrameSocket frames, Func<string, string?> nodeOf) : IDisposable
{
    private readonly ConcurrentQueue<Probe> requested = new();
    private readonly List<Probe> running = [];

    public bool Any => running.Count > 0 || !requested.IsEmpty;

    public MonotonicTime Next
    {
        get
        {
            var next = requested.IsEmpty ? MonotonicTime.Never : default;
            foreach (var probe in running) next = MonotonicTime.Min(next, probe.Due);
            return next;
        }
    }

    /// <summary>May be called on any thread.</summary>
    public void Begin(ManagedAddress vip, Action<OperationResult> done) => requested.Enqueue(new Probe(vip, done));

    /// <summary>True if the claim concerns an address that is being probed.</summary>
    public bool TakeClaim(NeighbourClaim claim)
    {
        var index = running.FindIndex(probe => probe.Vip.Settings.Address.Equals(claim.Address)
            && claim.ArrivesFor(probe.Link)
            && !probe.Link.HardwareAddress.Span.SequenceEqual(claim.HardwareAddress));
        if (index < 0) return false;
        var probe = running[index];
        running.RemoveAt(index);
        var vip = probe.Vip;
        lock (vip.Gate)
        {
            vip.Phase = AddressPhase.Absent;
            vip.Foreign = claim.HardwareText;
            vip.ForeignNode = nodeOf(claim.HardwareText);
            vip.ForeignSilence = 0;
            vip.NextRequestAt = vip.CheckAt = default;
            vip.WaitsFor = null;
        }

        probe.Done(OperationResult.Waiting(vip.ForeignCondition,
            nodeOf(claim.HardwareText) is { } node
                ? $"{claim.Address} is still active on {node} (MAC address {claim.HardwareText}, seen on "
                    + $"{probe.Link.Name}). It is taken over when {node} releases it or stops responding."
                : $"{claim.Address} is already in use by the host with MAC address {claim.HardwareText} on "
                    + $"{probe.Link.Name}. Remove it from that host, or configure another address."));
        return true;
    }

    /// <summary>Sends the probes that are due, and starts the addresses that got no response.</summary>
    public void Advance(MonotonicTime now)
    {
        while (requested.TryDequeue(out var probe))
        {
            if (Prepare(probe)) running.Add(probe);
            else probe.Done(resource.Run(probe.Vip, OperationKind.Start));
        }

        for (var i = running.Count - 1; i >= 0; i--)
        {
            var probe = running[i];
            if (now < probe.Due) continue;
            if (probe.Sent < probe.Vip.Settings.ConflictProbes)
            {
                if (frames.Send(probe.Link.Index, probe.Frame) != FrameSocket.OverBudget) probe.Sent++;
                probe.Due = now + probe.Vip.Settings.ConflictInterval;
                continue;
            }

            running.RemoveAt(i);
            probe.Done(resource.Run(probe.Vip, OperationKind.Start));
        }
    }

    public void Dispose()
    {
        while (requested.TryDequeue(out var probe)) running.Add(probe);
        foreach (var probe in running) probe.Done(new(OperationOutcome.Cancelled, "The agent is shutting down."));
        running.Clear();
    }

    // False if the address is already here, has no shared link, or cannot be started.
    private bool Prepare(Probe probe)
    {
        try
        {
            if (resource.Find(probe.Vip) is not null
                || resource.FindPlacement(
                    probe.Vip) is not { Problem: "", Link: { IsShared: true } link }) return false;
            probe.Link = link;
            probe.Frame = NeighbourFrames.Probe(link.HardwareAddress.Span, probe.Vip.Settings.Address);
            lock (probe.Vip.Gate) probe.Vip.Phase = AddressPhase.Probing;
            return true;
        }
        catch (NetlinkException)
        {
            // The start will say so.
            return false;
        }
    }

    private sealed class Probe(ManagedAddress vip, Action<OperationResult> done)
    {
        public ManagedAddress Vip { get; } = vip;

        public Action<OperationResult> Done { get; } = done;

        public NetworkInterface Link { get; set; } = null!;

        public byte[] Frame { get; set; } = [];

        public int Sent { get; set; }

        public MonotonicTime Due { get; set; }
    }
}
