using Ha.Agent.Linux.Netlink;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Finds other hosts that respond for a virtual IP of this node. It probes only while a peer is unreachable or after
/// another host has claimed the address, and only responses count as proof.
/// </summary>
/// <remarks>Time is counted in rounds of probes, so a stall of this node neither starts nor ends a conflict. Belongs to
/// the keeper's thread, except where noted.</remarks>
/// <param name="probe">Sends one probe for each of the addresses.</param>
/// <param name="isLocal">Whether a MAC address belongs to this host.</param>
internal sealed class DuplicateDetector(
    KeeperCallbacks callbacks, Action<IReadOnlyList<ManagedAddress>> probe, Func<string, bool> isLocal)
{
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <summary>A switchover, or the end of a partition, has two holders for less time.</summary>
    private const int RoundsToConfirm = 3;

    private const int RoundsToClear = 4;
    private const int ProbesPerSweep = 2;
    private const int MaxSuspects = 64;
    private const int MaxHostsPerAddress = 4;
    private const int MaxLeaseWaitSeconds = 10;

    /// <summary>Probes of unsuspected addresses. Switches with ARP inspection limit the rate of a port.</summary>
    private const int MaxSweptPerRound = 4;

    private readonly Dictionary<ManagedAddress, Suspect> suspects = [];
    private volatile DuplicateAddress[] found = [];
    private MonotonicTime nextRound;
    private long round;
    private int sweepPosition;
    private int sweepLeft;
    private bool hasNewResponse;
    private bool isSweepRequested;
    private bool hasForeignClaim;

    /// <summary>Any thread: the current conflicts.</summary>
    public ImmutableArray<DuplicateAddress> Found => [.. found];

    public MonotonicTime Next => suspects.Count > 0 || sweepLeft > 0 ? nextRound : MonotonicTime.Never;

    /// <summary>Any thread: has every held address probed.</summary>
    public void RequestSweep() => Volatile.Write(ref isSweepRequested, true);

    /// <summary>
    /// Any thread: whether, since the last call, a host outside the cluster has claimed an address that is not here.
    /// Its holder may not know, because responses go only to the requesting node.
    /// </summary>
    public bool TakeForeignClaim() => Interlocked.Exchange(ref hasForeignClaim, false);

    /// <summary>Takes a frame in which a host claims the address.</summary>
    public void Observe(ManagedAddress vip, NeighbourClaim claim)
    {
        var hardware = claim.HardwareText;
        if (vip.Phase == AddressPhase.Absent && callbacks.Peers.NodeOf(hardware) is null)
            Volatile.Write(ref hasForeignClaim, true);
        if (!IsHeld(vip) || vip.Link is not { } link || link.Index != claim.InterfaceIndex
            || link.HardwareText == hardware || IsHarmless(vip, hardware)) return;
        if (!suspects.TryGetValue(vip, out var suspect))
        {
            if (suspects.Count == MaxSuspects || isLocal(hardware)) return;
            suspects.Add(vip, suspect = new Suspect());
        }

        suspect.IsAnnounced |= claim.Kind == ClaimKind.Announcement;
        if (claim.Kind != ClaimKind.Response || CountResponse(suspect, hardware)) suspect.LastRound = round;
    }

    /// <summary>Sends the probes that are due, and updates <see cref="Found"/>.</summary>
    public void Advance(IReadOnlyList<ManagedAddress> managed, MonotonicTime now)
    {
        if (hasNewResponse) UpdateFound(managed);
        if (now < nextRound) return;
        var isSweepDue = Interlocked.Exchange(ref isSweepRequested, false) || HasUnreachablePeer();
        if (!isSweepDue && Next == MonotonicTime.Never) return;

        nextRound = now + Interval;
        Expire();
        UpdateFound(managed);
        var unsuspected = managed.Where(vip => IsHeld(vip) && !suspects.ContainsKey(vip)).ToList();
        if (isSweepDue) sweepLeft = ProbesPerSweep * unsuspected.Count;
        round++;
        probe([.. suspects.Keys, .. TakeSwept(unsuspected)]);
    }

    private static bool IsHeld(ManagedAddress vip) =>
        vip is { IsServing: true, Link.IsShared: true };

    // Conflict probes are disabled on networks where a proxy responds for every address.
    private bool IsHarmless(ManagedAddress vip, string hardware) =>
        (vip.PassedOn is { } draining && callbacks.Peers.HardwareOf(draining.Node).Contains(hardware))
        || (vip.Settings.ConflictProbes == 0 && callbacks.Peers.NodeOf(hardware) is null);

    private bool HasUnreachablePeer() => callbacks.Peers.Cluster()?.Nodes.Any(static node =>
        node is { IsLocal: false, State: NodeState.Dead or NodeState.HalfConnected or NodeState.Unknown }) == true;

    private bool CountResponse(Suspect suspect, string hardware)
    {
        if (suspect.Hosts.TryGetValue(hardware, out var host))
        {
            if (host.LastRound == round) return true;
            (suspect.Hosts[hardware], hasNewResponse) = ((host.Responses + 1, round), true);
            return true;
        }

        // Linux responds on every interface of the link, so this node may respond to its own probe.
        if (suspect.Hosts.Count == MaxHostsPerAddress || isLocal(hardware)) return false;
        suspect.Hosts.Add(hardware, (1, round));
        return true;
    }

    private void Expire()
    {
        foreach (var (vip, suspect) in suspects)
        {
            if (!IsHeld(vip) || round - suspect.LastRound >= RoundsToClear) suspects.Remove(vip);
            foreach (var (hardware, host) in suspect.Hosts)
                if (round - host.LastRound >= RoundsToClear) suspect.Hosts.Remove(hardware);
        }
    }

    private void UpdateFound(IReadOnlyList<ManagedAddress> managed)
    {
        found = [.. managed.Where(suspects.ContainsKey).SelectMany(Conflicts)];
        hasNewResponse = false;
    }

    private IEnumerable<DuplicateAddress> Conflicts(ManagedAddress vip)
    {
        var (suspect, node) = (suspects[vip], callbacks.Peers.Cluster()?.Node ?? "");
        // After an agent has crashed, its kernel responds until the lease expires. Only a running agent announces.
        var leaseRounds = suspect.IsAnnounced ? 0
            : (int)(TimeSpan.FromSeconds(Math.Min(vip.Lease.TotalSeconds, MaxLeaseWaitSeconds)) / Interval);
        return suspect.Hosts.Keys.Order(StringComparer.Ordinal)
            .Select(hardware =>
                new DuplicateAddress(node, vip.Resource, vip.AddressText, hardware, callbacks.Peers.NodeOf(hardware)))
            .Where(conflict => suspect.Hosts[conflict.Hardware].Responses
                >= RoundsToConfirm + (conflict.OtherNode is null ? 0 : leaseRounds))
            .DistinctBy(static conflict => conflict.OtherNode ?? conflict.Hardware);
    }

    private List<ManagedAddress> TakeSwept(List<ManagedAddress> unsuspected)
    {
        var swept = new List<ManagedAddress>();
        if (unsuspected.Count == 0) sweepLeft = 0;
        for (; sweepLeft > 0 && swept.Count < Math.Min(MaxSweptPerRound, unsuspected.Count); sweepLeft--)
        {
            sweepPosition = (sweepPosition + 1) % unsuspected.Count;
            swept.Add(unsuspected[sweepPosition]);
        }

        return swept;
    }

    /// <summary>An address that another host has claimed.</summary>
    private sealed class Suspect
    {
        /// <summary>The hosts that respond, by MAC address.</summary>
        public Dictionary<string, (int Responses, long LastRound)> Hosts { get; } = [];

        public long LastRound { get; set; }

        /// <summary>Whether another host has announced the address.</summary>
        public bool IsAnnounced { get; set; }
    }
}
