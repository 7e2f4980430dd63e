namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>
/// Negotiates the two resource sets with a Heartbeat peer (docs/internals/wire-format.md). It decides ownership only;
/// the engine starts and stops the groups.
/// </summary>
/// <remarks>
/// In each step of a two-node cluster, once this node is in a view, the caller: <list type="number"> <item>calls <see
/// cref="Receive"/> for each resource message of a Heartbeat peer;</item> <item>calls <see cref="PeerGone"/> while a
/// peer
/// of any kind is down, or else <see cref="Advance"/> if it runs Heartbeat;</item> <item>sends all of <see
/// cref="TryTakeMessage"/> in order, and reports <see cref="TryTakeWarning"/> and <see cref="TryTakeResult"/> to
/// operators;</item> <item>only if <see cref="MayDecide"/>, runs the groups of <see cref="Ours"/> and stops all
/// others.</item> </list> Commands use <see cref="Give"/> and <see cref="Take"/>, and shutdown uses <see
/// cref="Leave"/>. This node releases groups that both own, because Heartbeat never yields to a second owner.
/// </remarks>
internal sealed partial class ResourceSharing
{
    /// <summary>How long Heartbeat waits for a peer that is also waiting.</summary>
    public static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan RequestInterval = TimeSpan.FromSeconds(1);

    private readonly string peer;
    private readonly TimeSpan takeoverDelay;
    private readonly Queue<ResourceMessage> messages = [];
    private readonly Queue<Message> warnings = [];
    private SharingSituation seen;
    private uint? generation;
    private ReportedState reported = new();
    private Phase phase;
    private bool hasSettled;
    private bool wasActive;
    private MonotonicTime waitsSince;
    private MonotonicTime nextRequest;
    private MonotonicTime? missedSince;
    private Unserved? unserved;

    /// <param name="takeoverDelay">The delay before this node takes over groups that a stable peer does not
    /// own.</param>
    public ResourceSharing(string peer, TimeSpan takeoverDelay)
    {
        this.peer = peer;
        this.takeoverDelay = takeoverDelay;
    }

    private enum Phase
    {
        /// <summary>No peer has been seen in this view.</summary>
        Unmet,

        /// <summary>The peer's groups are not known yet.</summary>
        Querying,

        /// <summary>Each node knows which groups it owns.</summary>
        Settled,

        Leaving,
    }

    /// <summary>This node runs these groups and no others.</summary>
    public HeldSets Ours { get; private set; }

    /// <summary>The peer's groups, relative to this node.</summary>
    public HeldSets Theirs { get; private set; }

    /// <summary>Whether ownership is known. While a peer starts, the previous ownership applies.</summary>
    public bool MayDecide => phase == Phase.Settled || (phase == Phase.Querying && hasSettled);

    /// <summary>Groups can move only while both nodes are stable.</summary>
    public bool IsAtRest => phase == Phase.Settled && reported.IsStable && exchange is null;

    /// <summary>Whether the peer is still starting the groups that this node released for its shutdown.</summary>
    public bool IsPeerTakingOver { get; private set; }

    /// <summary>The peer is active, but does not report its groups.</summary>
    public bool IsUnanswered => !IsByName &&
        phase == Phase.Querying && seen.PeerIsActive && !reported.HasSpoken && seen.Now - waitsSince >= MaxWait;

    /// <summary>Increases with each change that is visible to operators.</summary>
    public long Version { get; private set; }

    /// <summary>When <see cref="Advance"/> is due at the latest.</summary>
    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    public void Advance(in SharingSituation situation)
    {
        seen = situation;
        if (phase == Phase.Leaving) return;
        if (generation != seen.PeerGeneration) BeginGeneration();
        HandOverUnservedGroups();
        if (IsByName)
        {
            AdvanceByName();
        }
        else
        {
            RequestResourceReport();
            AdvanceExchange();
            if (phase == Phase.Querying && MaySettle()) Settle();
            TakeUnownedGroups();
            FailBack();
        }

        NextDeadline = FindNextDeadline();
    }

    /// <summary>The peer has died or left: all groups belong here, as far as this node may act.</summary>
    public void PeerGone()
    {
        if (phase == Phase.Leaving || (phase == Phase.Settled && generation is null)) return;
        generation = null;
        phase = Phase.Settled;
        hasSettled = true;
        EndExchange(HandoverMessages.HandoverPeerGone(peer));
        isToFailBack = true;
        Hold(HeldSets.All, HeldSets.None);
        NextDeadline = MonotonicTime.Never;
    }

    public void Receive(in ResourceMessage message)
    {
        if (message.IsTakenOver) IsPeerTakingOver = false;
        if (phase is Phase.Leaving || generation is null) return;
        if (IsByName)
        {
            ReceiveByName(message);
            return;
        }

        switch (message.Kind)
        {
            case ResourceMessageKind.Starting:
                reported.IsStable = false;
                Send(Statement);
                break;
            case ResourceMessageKind.Holds:
                ReceiveResourceReport(message);
                break;
            case ResourceMessageKind.Offers or ResourceMessageKind.Accepts or ResourceMessageKind.Done
                or ResourceMessageKind.Demands:
                ReceiveExchange(message);
                break;
            case ResourceMessageKind.Requests or ResourceMessageKind.Grants:
                break;
        }
    }

    /// <summary>Begins the shutdown; <c>shutdone</c> follows once all groups have stopped.</summary>
    public void Leave()
    {
        if (phase == Phase.Leaving) return;
        if (generation is not null && !IsByName)
        {
            // Even if the peer already owns the groups, because it reruns its scripts.
            IsPeerTakingOver = true;
            Send(new(ResourceMessageKind.Holds, HeldSets.None) { IsFull = true, IsStable = false, IsShutdown = true });
        }

        EndExchange(HandoverMessages.HandoverNodeStopping());
        phase = Phase.Leaving;
        NextDeadline = MonotonicTime.Never;
    }

    public bool TryTakeMessage(out ResourceMessage message) => messages.TryDequeue(out message);

    /// <summary>The next warning for operators.</summary>
    public bool TryTakeWarning([System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out Message? note) =>
        warnings.TryDequeue(out note);

    // "Stable" lets Heartbeat acquire its own groups. That is always safe: this node takes only its own groups and
    // those that the peer has released.
    private ResourceMessage Statement => new(ResourceMessageKind.Holds, Ours) { IsFull = true, IsStable = true };

    private void BeginGeneration()
    {
        generation = seen.PeerGeneration;
        // A new generation owns nothing until it reports; a peer that was only partitioned is queried again.
        Theirs = HeldSets.None;
        reported = new ReportedState();
        waitsSince = nextRequest = seen.Now;
        wasActive = seen.PeerIsActive;
        missedSince = null;
        EndExchange(HandoverMessages.HandoverPeerRestarted(peer));
        if (phase == Phase.Unmet) Hold(seen.Running, HeldSets.None);
        // In standby, claim only running groups, or the peer would wait for the others.
        if (!seen.MayTake) Hold(Ours & seen.Running, HeldSets.None);
        if (phase == Phase.Unmet || !Ours.HasFlag(HeldSets.Local)) phase = Phase.Querying;
        if (IsByName) BeginGenerationByName();
    }

    private void RequestResourceReport()
    {
        if (!seen.PeerIsActive || reported.HasSpoken) return;
        // A peer that has just become active sends first.
        if (!wasActive) nextRequest = seen.Now + RequestInterval;
        wasActive = true;
        if (seen.Now < nextRequest) return;
        nextRequest = seen.Now + RequestInterval;
        Send(new(ResourceMessageKind.Starting, HeldSets.None));
    }

    private bool MaySettle() => reported.IsStable
        || (!reported.IsLeaving && seen.Now - waitsSince >= MaxWait && (reported.HasSpoken || !seen.PeerIsActive));

    private void Settle()
    {
        phase = Phase.Settled;
        hasSettled = true;
        Hold((seen.MayTake ? Ours | HeldSets.Local : Ours) & ~Theirs, Theirs);
        if (!IsByName) Send(Statement);
    }

    private void Hold(HeldSets ours, HeldSets theirs)
    {
        if (ours == Ours && theirs == Theirs) return;
        Ours = ours;
        Theirs = theirs;
        Version++;
    }

    private MonotonicTime FindNextDeadline()
    {
        var next = exchange?.Until ?? MonotonicTime.Never;
        var requests = IsByName ? phase == Phase.Querying : !reported.HasSpoken;
        if (seen.PeerIsActive && requests) next = MonotonicTime.Min(next, nextRequest);
        if (phase == Phase.Querying && seen.Now < waitsSince + MaxWait)
            next = MonotonicTime.Min(next, waitsSince + MaxWait);
        if (named.Ungranted.Count > 0 && seen.Now < named.NextGrant) next = MonotonicTime.Min(next, named.NextGrant);
        if (unserved is { } idle && seen.Now < idle.GiveAt) next = MonotonicTime.Min(next, idle.GiveAt);
        if (missedSince is { } since) next = MonotonicTime.Min(next, since + takeoverDelay);
        return IsToFailBack ? MonotonicTime.Min(next, nextFailBack) : next;
    }

    private void Send(in ResourceMessage message) => messages.Enqueue(message);

    private void Warn(Message note) => warnings.Enqueue(note);

    private Message Describe(HeldSets sets) => sets switch
    {
        HeldSets.None => HandoverMessages.HandoverSetNone(),
        HeldSets.Local => HandoverMessages.HandoverSetLocal(),
        HeldSets.Foreign => HandoverMessages.HandoverSetForeign(peer),
        _ => HandoverMessages.HandoverSetAll(),
    };
}
