namespace Ha.Core.Engine.Fencing;

/// <summary>
/// A row of <see cref="AuthorityTable"/>: what it matches, what is done then, and why, for the operator.
/// </summary>
/// <param name="Id">Number of the row in docs/internals/partition-handling.md.</param>
/// <param name="Describe">Makes the event's message from the names of this node and its peer.</param>
public sealed record AuthorityRow(string Id, AuthorityAction Action, Func<string, string, Message> Describe)
{
    /// <summary>Why the node releases its resources or starts none; none for a row that does neither.</summary>
    public Message Reason { get; init; } = Message.None;

    public PeerEvidence Peer { get; init; } =
        PeerEvidence.Ok | PeerEvidence.Half | PeerEvidence.Lost | PeerEvidence.Left;

    public FencingEvidence Fencing { get; init; } = FencingEvidence.Confirmed | FencingEvidence.Try
        | FencingEvidence.Unreachable | FencingEvidence.NotConfigured;

    public YesNo Watchdog { get; init; } = YesNo.No | YesNo.Yes;

    public ArbiterEvidence Arbiter { get; init; } = ArbiterEvidence.Mine | ArbiterEvidence.Others
        | ArbiterEvidence.Unknown | ArbiterEvidence.NotConfigured | ArbiterEvidence.Ceded;

    public PingEvidence Ping { get; init; } = PingEvidence.Some | PingEvidence.Lost | PingEvidence.NotConfigured;

    public AddressEvidence Served { get; init; } =
        AddressEvidence.NotOnPeer | AddressEvidence.OnPeer | AddressEvidence.OnlyOnPeer;

    public HeldResources Holds { get; init; } = HeldResources.Nothing | HeldResources.Clones | HeldResources.Exclusive;

    public bool NeedsLease { get; init; }

    public YesNo SeenFullView { get; init; } = YesNo.No | YesNo.Yes;

    public UnprotectedMode Mode { get; init; } = UnprotectedMode.Classic | UnprotectedMode.Veto;

    public bool MayKeep => Action switch
    {
        AuthorityAction.NormalPolicy or AuthorityAction.TakeOverNow or AuthorityAction.KeepAndFence
            or AuthorityAction.KeepAndRetryFencing or AuthorityAction.KeepWhileGranted
            or AuthorityAction.KeepUnprotected or AuthorityAction.TakeOverUnprotected
            or AuthorityAction.TakeOverAfterDelay or AuthorityAction.LeaveAddresses
            or AuthorityAction.TakeOverAfterLease => true,
        AuthorityAction.WaitForAll or AuthorityAction.ReleaseNow or AuthorityAction.StayPassive
            or AuthorityAction.Wait or AuthorityAction.FenceThenTakeOver or AuthorityAction.WaitAndRetryFencing
            or AuthorityAction.ReleaseAtAuthorityEnd => false,
    };

    /// <summary>
    /// Whether the peer's share may be started here, at once or, for rows 13 and 14, when their wait is over and they
    /// still match.
    /// </summary>
    public bool MayTakeOver => Action is AuthorityAction.TakeOverNow or AuthorityAction.TakeOverAfterDelay
        or AuthorityAction.TakeOverAfterLease or AuthorityAction.TakeOverUnprotected;

    /// <summary>Whether the peer may be fenced for its silence.</summary>
    public bool MayFence => Action is AuthorityAction.KeepAndFence or AuthorityAction.FenceThenTakeOver
        or AuthorityAction.KeepAndRetryFencing or AuthorityAction.WaitAndRetryFencing;

    /// <summary>The severity of the event, unless <see cref="IsRoutine"/> makes it info.</summary>
    public EventSeverity Severity => Action switch
    {
        AuthorityAction.NormalPolicy or AuthorityAction.TakeOverNow => EventSeverity.Info,
        AuthorityAction.KeepAndFence or AuthorityAction.FenceThenTakeOver or AuthorityAction.KeepWhileGranted
            or AuthorityAction.TakeOverAfterDelay or AuthorityAction.StayPassive
            or AuthorityAction.LeaveAddresses => EventSeverity.Warning,
        AuthorityAction.WaitForAll or AuthorityAction.ReleaseNow or AuthorityAction.Wait
            or AuthorityAction.ReleaseAtAuthorityEnd or AuthorityAction.KeepAndRetryFencing => EventSeverity.Error,
        AuthorityAction.WaitAndRetryFencing or AuthorityAction.TakeOverAfterLease or AuthorityAction.KeepUnprotected
            or AuthorityAction.TakeOverUnprotected => EventSeverity.Critical,
    };

    /// <summary>
    /// Whether the node only keeps serving or takes over as configured. A peer whose heartbeats still arrive, or ping
    /// nodes that are down too, suggest that the peer is running: that is not routine.
    /// </summary>
    public bool IsRoutine(in AuthorityInputs inputs) =>
        inputs.Peer == PeerEvidence.Lost && inputs.Ping != PingEvidence.Lost
        && (MayTakeOver || Action is AuthorityAction.KeepAndFence or AuthorityAction.FenceThenTakeOver
            or AuthorityAction.KeepWhileGranted or AuthorityAction.KeepUnprotected);

    /// <summary>Whether every column of this row has the bit of its input.</summary>
    public bool Matches(in AuthorityInputs inputs) =>
        (Peer & inputs.Peer) != PeerEvidence.None
        && (Fencing & inputs.Fencing) != FencingEvidence.None
        && (Watchdog & inputs.Watchdog) != YesNo.None
        && (Arbiter & inputs.Arbiter) != ArbiterEvidence.None
        && (Ping & inputs.Ping) != PingEvidence.None
        && (Served & inputs.Served) != AddressEvidence.None
        && (Holds & inputs.Holds) != HeldResources.None
        && (inputs.HasLease || !NeedsLease)
        && (SeenFullView & inputs.SeenFullView) != YesNo.None
        && (Mode & inputs.Mode) != UnprotectedMode.None;

    /// <summary>For diagnostics; operators see <see cref="Describe"/>.</summary>
    public override string ToString() => $"{Id} ({Action})";
}

/// <summary>What a node does about its peer.</summary>
public enum AuthorityAction
{
    /// <summary>The policy engine decides for the whole cluster.</summary>
    NormalPolicy = 0,

    /// <summary>Start what the peer had, at once.</summary>
    TakeOverNow = 1,

    /// <summary>Neither start nor fence, and release what a probe finds, until the peer has been seen.</summary>
    WaitForAll = 2,

    /// <summary>Stop everything that must run only once, virtual IPs first, within the authority's validity.</summary>
    ReleaseNow = 3,

    /// <summary>Neither start nor fence.</summary>
    StayPassive = 4,

    /// <summary>Keep, and fence the peer after its device's own delay only.</summary>
    KeepAndFence = 5,

    /// <summary>Neither start nor fence: this node is the isolated one.</summary>
    Wait = 6,

    /// <summary>
    /// Fence after the devices' delay and <see cref="FenceDelay.RaceMargin"/>; start only when row 3 matches.
    /// </summary>
    FenceThenTakeOver = 7,

    /// <summary>Keep, alarm, go on trying to fence.</summary>
    KeepAndRetryFencing = 8,

    /// <summary>Start nothing, go on trying to fence, offer the manual acknowledgement.</summary>
    WaitAndRetryFencing = 9,

    /// <summary>Keep until <see cref="SelfFencing.LeaseValidity"/> after the last renewal was sent.</summary>
    KeepWhileGranted = 10,

    /// <summary>Start what the peer had, D after the last packet of it came in.</summary>
    TakeOverAfterDelay = 11,

    /// <summary>Start what the peer had after <see cref="SelfFencing.LeaseWait"/>.</summary>
    TakeOverAfterLease = 12,

    /// <summary>Stop everything that must run only once when the authority ends.</summary>
    ReleaseAtAuthorityEnd = 13,

    /// <summary>Keep; nothing protects against the peer doing so too.</summary>
    KeepUnprotected = 14,

    /// <summary>Start what the peer had; nothing protects against the peer going on.</summary>
    TakeOverUnprotected = 15,

    /// <summary>Like <see cref="TakeOverUnprotected"/>, but without the groups that the peer is seen to serve.
    /// </summary>
    LeaveAddresses = 16,
}
