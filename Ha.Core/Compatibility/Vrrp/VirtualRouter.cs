using System.Net;
using Ha.Core.Driver;

namespace Ha.Core.Compatibility.Vrrp;

public enum RouterState
{
    Backup,

    /// <summary>This node has won the election, and is silent until it holds the addresses.</summary>
    Claiming,
    Master,

    /// <summary>This node has sent priority 0, and keeps the addresses until the peer advertises.</summary>
    HandingOver,

    /// <summary>
    /// keepalived advertises before it adds the addresses. This node sends priority 0, to which a master responds at
    /// once, and keeps the addresses until that second advertisement.
    /// </summary>
    Yielding,
}

/// <summary>What the rest of the node contributes to an election.</summary>
/// <param name="Holds">Whether the addresses are on this node.</param>
/// <param name="MayClaim">Whether the node is ready to become the master.</param>
public readonly record struct RouterFacts(bool Holds, bool MayClaim, int Priority)
{
    /// <summary>A node that cannot send or receive advertisements must not be the master.</summary>
    public bool IsCutOff { get; init; }

    /// <summary>The cluster places the group. An owner only keeps a keepalived from taking it.</summary>
    public bool IsOverridden { get; init; }
}

/// <summary>
/// The election for one virtual router, as a pure state machine. Unlike RFC 9568, a node advertises only while it holds
/// the addresses and releases them only when its successor has them, so a planned move leaves no gap.
/// </summary>
public sealed class VirtualRouter(VrrpInstance instance, bool holds, MonotonicTime startedAt)
{
    private const int MissedAdvertisements = 3;

    /// <summary>Bounds the responses to a flood of advertisements.</summary>
    private static readonly TimeSpan MinResponseGap = TimeSpan.FromMilliseconds(10);

    private static readonly TimeSpan HandoverMargin = TimeSpan.FromSeconds(1);

    /// <summary>Bounds the time with two owners if a packet is lost.</summary>
    private static readonly TimeSpan YieldTimeout = TimeSpan.FromMilliseconds(500);

    private Advertisement own = Advertisement.Of(instance);
    private RouterFacts facts = new(holds, MayClaim: false, instance.Priority);
    private TimeSpan masterInterval = instance.Interval;
    private MonotonicTime deadline = holds ? startedAt : startedAt + ((MissedAdvertisements + 1) * instance.Interval);
    private MonotonicTime peerExpiresAt = MonotonicTime.LongAgo;
    private MonotonicTime mismatchExpiresAt = MonotonicTime.LongAgo;
    private MonotonicTime sentAt = MonotonicTime.LongAgo;
    private MonotonicTime? preemptAt;
    private IPAddress? master;
    private bool mustResign;

    public RouterState State { get; private set; } = holds ? RouterState.Master : RouterState.Backup;

    /// <summary>Set while another host advertises these addresses with different settings.</summary>
    public (IPAddress Source, VrrpMatch Difference)? Mismatch { get; private set; }

    public MonotonicTime NextDeadline => State == RouterState.Claiming ? MonotonicTime.Never : deadline;

    public bool IsResigning => State is RouterState.HandingOver or RouterState.Yielding;

    private TimeSpan Skew =>
        (own.Version == 2 ? TimeSpan.FromSeconds(1) : masterInterval) * (256 - facts.Priority) / 256;

    private TimeSpan MasterDownInterval => (MissedAdvertisements * masterInterval) + Skew;

    public VrrpOwner OwnerAt(MonotonicTime now) => State != RouterState.Backup ? VrrpOwner.Local
        : now < peerExpiresAt ? VrrpOwner.Peer : VrrpOwner.None;

    /// <returns>The advertisement to send, if any.</returns>
    public Advertisement? Advance(RouterFacts current, MonotonicTime now)
    {
        var hasReleased = facts.Holds && !current.Holds;
        facts = current;
        if (now >= mismatchExpiresAt) Mismatch = null;
        if (State == RouterState.Yielding && now >= deadline) (State, deadline) = (RouterState.Backup, peerExpiresAt);
        var next = NextState(now);
        if (next != State) (State, preemptAt, deadline) = (next, null, next == RouterState.Master ? now : deadline);
        if (State == RouterState.Backup && (!facts.MayClaim || facts.IsCutOff))
            (deadline, preemptAt) = (now + MasterDownInterval, null);

        if (IsResigning && mustResign) return Send(0, now);
        // The last gratuitous ARP may have been this node's. A master responds to a lower priority with its own.
        if (hasReleased && OwnerAt(now) == VrrpOwner.Peer) return Send(1, now);
        if (State != RouterState.Master || now < deadline) return null;
        deadline = now + instance.Interval;
        return Send(facts.IsOverridden ? Math.Max(254, facts.Priority) : facts.Priority, now);
    }

    /// <summary>Offers the addresses to the peer. Without a response, the router becomes the master again.</summary>
    public void HandOver(MonotonicTime now)
    {
        if (State != RouterState.Master || facts.IsOverridden) return;
        (State, mustResign, deadline) = (RouterState.HandingOver, true, now + instance.Interval + HandoverMargin);
    }

    /// <param name="local">This node's source address, which breaks a tie between two masters.</param>
    /// <returns>True if this node must announce the addresses again, because the peer has claimed them.</returns>
    public bool Receive(Advertisement received, VrrpEnvelope envelope, IPAddress local, MonotonicTime now)
    {
        if (!received.Addresses.Any(own.Addresses.Contains)) return false;
        var match = VrrpComparison.Compare(instance, received, envelope);
        if (match == VrrpMatch.Unrelated || facts.IsOverridden) return false;
        if (match != VrrpMatch.Equal)
        {
            NoteMismatch(received, envelope.Source, match, now);
            // keepalived 2.3.3 accepts another address list, and would preempt a node that does not yield.
            if (match != VrrpMatch.Addresses) return false;
        }

        (own, master) = (own with { Checksum = received.Checksum }, envelope.Source);
        if (State == RouterState.Master && !Outranks(received.Priority, envelope.Source, local))
        {
            deadline = MonotonicTime.Min(deadline, sentAt + MinResponseGap);
            return true;
        }

        masterInterval = received.Interval;
        peerExpiresAt = received.Priority == 0 ? now : now + MasterDownInterval;
        if (received.Priority == 0)
        {
            // The skew only orders several backups, and a pair has one.
            if (State == RouterState.Yielding) State = RouterState.Master;
            if (State != RouterState.HandingOver) deadline = now;
        }
        else if (State is RouterState.Master or RouterState.HandingOver)
            (State, mustResign, deadline) = (RouterState.Yielding, true, now + YieldTimeout);
        else if (Accepts(received.Priority, now)) (State, deadline) = (RouterState.Backup, peerExpiresAt);
        return false;
    }

    private RouterState NextState(MonotonicTime now) => State switch
    {
        _ when facts.IsOverridden => facts.Holds ? RouterState.Master : RouterState.Claiming,
        _ when facts.IsCutOff => RouterState.Backup,
        RouterState.Backup => facts.MayClaim && now >= deadline ? RouterState.Claiming : State,
        RouterState.HandingOver when facts.Holds && now < deadline => State,
        RouterState.Yielding => State,
        _ when facts.Holds => RouterState.Master,
        _ => facts.MayClaim ? RouterState.Claiming : RouterState.Backup,
    };

    private bool Outranks(int priority, IPAddress source, IPAddress local) => priority > facts.Priority
        || (priority == facts.Priority && source.GetAddressBytes().SequenceCompareTo(local.GetAddressBytes()) > 0);

    private bool Accepts(int priority, MonotonicTime now)
    {
        if (priority < facts.Priority && instance.Preempt != false && State != RouterState.Yielding)
            return State == RouterState.Backup && now < (preemptAt ??= now + (instance.PreemptDelay ?? default));
        preemptAt = null;
        return true;
    }

    // That host would drop this node's advertisements, so taking over would make two masters. A master does not yield,
    // or the password would protect nothing.
    private void NoteMismatch(Advertisement received, IPAddress source, VrrpMatch difference, MonotonicTime now)
    {
        (Mismatch, mismatchExpiresAt) = ((source, difference), now + ((MissedAdvertisements + 1) * received.Interval));
        if (State == RouterState.Backup && source.Equals(master ?? source))
            deadline = peerExpiresAt = MonotonicTime.Max(deadline, mismatchExpiresAt);
    }

    private Advertisement Send(int priority, MonotonicTime now)
    {
        (sentAt, mustResign) = (now, false);
        return own with { Priority = priority };
    }
}
