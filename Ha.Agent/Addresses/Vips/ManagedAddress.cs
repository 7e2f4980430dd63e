using Ha.Agent.Linux.Netlink;
using Ha.Core.Catalog;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

internal enum AddressPhase
{
    Unknown = 0,

    /// <summary>It must not be here.</summary>
    Absent = 1,

    /// <summary>Conflict probes are in progress.</summary>
    Probing = 2,

    /// <summary>It is here, and its lease is renewed.</summary>
    Held = 3,

    /// <summary>Another node owns it, and it remains here only for existing connections.</summary>
    Draining = 4,
}

/// <summary>Whether an address that this node owns is on its interface. A start or stop resets this state.</summary>
internal enum AddressPresence
{
    Present = 0,

    /// <summary>Its interface is down or being reconfigured. The keeper restores the address afterwards.</summary>
    AwaitingNetwork = 1,

    /// <summary>It could not be restored, so the next monitor fails.</summary>
    Lost = 2,
}

/// <summary>
/// One virtual IP as this agent manages it. Shared by the heartbeat loop, which carries out orders, and the keeper's
/// thread, which renews and watches: <see cref="Gate"/> is held across each of their changes to the kernel's tables, so
/// that no renewal can bring an address back that an order has just removed.
/// </summary>
internal sealed class ManagedAddress(string resource, VirtualIpSettings settings)
{
    /// <summary>Guards everything below but what is the keeper's own.</summary>
    public Lock Gate { get; } = new();

    public string Resource { get; } = resource;

    public VirtualIpSettings Settings { get; set; } = settings;

    public AddressPhase Phase { get; set; }

    /// <summary>As it was added; null unless held.</summary>
    public VipClaim? Claim { get; set; }

    /// <summary>The interface that it is on; null unless held.</summary>
    public NetworkInterface? Link { get; set; }

    /// <summary>The request that renews its lease; null unless held with a lease.</summary>
    public byte[]? Renewal { get; set; }

    public MonotonicTime RenewedAt { get; set; }

    public MonotonicTime NextRenewal { get; set; } = MonotonicTime.Never;

    /// <summary>Why an owned address is missing from its interface; null while it is present.</summary>
    public string? Lost { get; private set; }

    /// <summary>
    /// The condition for restoring an owned address whose interface is down, removed or being reconfigured.
    /// Null while the address is present.
    /// </summary>
    public WaitCondition? AwayFor { get; private set; }

    public AddressPresence Presence => Lost is not null ? AddressPresence.Lost
        : AwayFor is not null ? AddressPresence.AwaitingNetwork : AddressPresence.Present;

    public bool IsServing => Phase == AddressPhase.Held && Presence == AddressPresence.Present;

    /// <summary>
    /// The condition that was last reported to the engine. Null after an operation has found one, until the keeper has
    /// checked it.
    /// </summary>
    public WaitCondition? WaitsFor { get; set; } = WaitCondition.None;

    public string AddressText => Settings.Address.ToString();

    /// <summary>Grows with each operation that changes it.</summary>
    public int Course { get; private set; }

    /// <summary>The interface that it is on or belongs on; 0: not known yet.</summary>
    public int PlaceIndex { get; set; }

    /// <summary>
    /// After an interface has lost the host's own addresses, the virtual IP waits for them until then: the first
    /// address becomes the host's source address.
    /// </summary>
    public MonotonicTime NetworkAwaitedUntil { get; set; }

    /// <summary>The remaining checks for a host address that was added after the virtual IP.</summary>
    public int OrderChecks { get; set; }

    /// <summary>Hardware address of another host that had it when it was to be started here; null: none.</summary>
    public string? Foreign { get; set; }

    /// <summary>The condition while another host uses the address.</summary>
    public WaitCondition ForeignCondition => Foreign is { } hardware
        ? WaitMessages.WaitForAddressRelease(AddressText, hardware, ForeignNode) : WaitCondition.None;

    /// <summary>What keeps this node from announcing a routed address.</summary>
    public WaitCondition RouteCondition { get; set; } = WaitCondition.None;

    /// <summary>The cluster node that has that hardware address, if any.</summary>
    public string? ForeignNode { get; set; }

    /// <summary>Keeper: questions that this other host has not answered.</summary>
    public int ForeignSilence { get; set; }

    public MonotonicTime CheckAt { get; set; }

    /// <summary>Keeper: since when it lacks something; Never while it does not.</summary>
    public MonotonicTime LackedSince { get; set; } = MonotonicTime.Never;

    /// <summary>Keeper: when it is announced again because its link or the cluster is whole again.</summary>
    public MonotonicTime AnnounceAt { get; set; } = MonotonicTime.Never;

    public MonotonicTime AnnouncedAt { get; set; }

    /// <summary>Keeper: when to check for the address on a node that does not own it.</summary>
    public MonotonicTime StrayCheckAt { get; set; } = MonotonicTime.Never;

    /// <summary>Keeper: whether it was reported that another program has added the address here.</summary>
    public bool IsStrayReported { get; set; }

    /// <summary>Whether this agent has added or adopted it, which older kernels cannot record.</summary>
    public bool IsAdded { get; set; }

    /// <summary>Keeper: when this node answers a foreign claim.</summary>
    public MonotonicTime DefendAt { get; set; } = MonotonicTime.Never;

    /// <summary>Keeper: when the next answer to a foreign claim is allowed.</summary>
    public MonotonicTime NextDefence { get; set; }

    /// <summary>Keeper: when the link is asked who has the address, while this node has not.</summary>
    public MonotonicTime NextRequestAt { get; set; }

    /// <summary>Keeper: questions since the last answer.</summary>
    public int Requests { get; set; }

    /// <summary>Keeper: the link on which responses are expected; 0: any.</summary>
    public int QueriedLink { get; set; }

    /// <summary>Keeper: the owner that was last reported to the engine.</summary>
    public AddressMapping? Reported { get; set; }

    /// <summary>Keeper: the interface of that report, if this node was the owner.</summary>
    public NetworkInterface? ReportedLink { get; set; }

    /// <summary>Keeper: clients that the address has left behind here; null: none.</summary>
    public DrainingClients? Left { get; set; }

    /// <summary>Keeper: where packets of clients go that were left behind on another node; null: nowhere.</summary>
    public PassedOn? PassedOn { get; set; }

    /// <summary>Keeper: a node that was lost while it drained, and so still has dead connections.</summary>
    public string? LostDrainer { get; set; }

    /// <summary>Keeper: until when the kernel of a peer with a silent agent may have the address.</summary>
    public MonotonicTime PeerLeaseUntil { get; set; }

    /// <summary>Keeper: until when this node counts as cut off, although it has a carrier.</summary>
    public MonotonicTime IsolatedUntil { get; set; }

    /// <summary>Ordinary neighbour requests that are still to follow the last announcement.</summary>
    public int RouterUpdates { get; set; }

    public MonotonicTime RouterUpdateAt { get; set; } = MonotonicTime.Never;

    /// <summary>Keeper: when another program last removed the address, for the last few times.</summary>
    public Queue<MonotonicTime> Removals { get; } = new();

    /// <summary>Any thread: the new owner cannot forward packets here, so the drain must end.</summary>
    public bool IsDrainAbandoned { get; set; }

    /// <summary>Any thread: the address was added to the kernel, for the first time or again, and the connection
    /// attempts that came before are still to be cleared.</summary>
    public bool IsNewlyAdded { get; set; }

    /// <summary>The lease that the kernel has, which may be longer than the configured one; zero: for ever.</summary>
    public TimeSpan Lease => TimeSpan.FromSeconds(Claim?.LeaseSeconds ?? Settings.LeaseSeconds);

    public void Renewed(MonotonicTime now)
    {
        RenewedAt = now;
        NextRenewal = Renewal is null ? MonotonicTime.Never : now + (Lease / 4);
    }

    public void Release(AddressPhase next)
    {
        Phase = next;
        Claim = null;
        Renewal = null;
        NextRenewal = MonotonicTime.Never;
        (Lost, AwayFor, Foreign) = (null, null, null);
        Course++;
        NextRequestAt = default;
        Requests = QueriedLink = 0;
    }

    /// <summary>After two moves in a row the new owner forwards to this node, and this node to the first one.</summary>
    public bool ForwardsToThirdNode(DrainingClients left) => PassedOn is { } passed && passed.Node != left.To;

    public void AwaitNetwork(WaitCondition condition) => (AwayFor, NextRenewal) = (condition, MonotonicTime.Never);

    public void MarkLost(string why) => (Lost, AwayFor, NextRenewal) = (why, null, MonotonicTime.Never);
}
