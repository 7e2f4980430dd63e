namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>
/// Which of the two sets of groups this node may run beside a real Heartbeat, and what it says to it about that
/// (docs/wire-format.md). It decides who holds; the engine starts and stops.
/// </summary>
/// <remarks>
/// What its owner does in each step of a cluster of two, once this node is in a view:
/// <list type="number">
/// <item><see cref="Hear"/> for each message about resources, when the peer is a Heartbeat;</item>
/// <item><see cref="PeerGone"/> while the peer is not alive, whoever it was, else <see cref="Advance"/> while it is a
/// Heartbeat;</item>
/// <item>it sends what <see cref="TryTakeMessage"/> gives until that is empty, in this order, and tells operators what
/// <see cref="TryTakeNote"/> and <see cref="TryTakeEnd"/> give;</item>
/// <item>when <see cref="MayDecide"/>, it runs the groups of <see cref="Ours"/> and stops all others; before that it
/// touches nothing.</item>
/// </list>
/// An operator's wish comes by <see cref="Give"/> and <see cref="Take"/>, this node's stop by <see cref="Leave"/>. What
/// both hold is given up here: a Heartbeat gives nothing up for a second holder.
/// </remarks>
internal sealed partial class ResourceSharing
{
    /// <summary>So long a Heartbeat waits for one that waits as well.</summary>
    public static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan QuestionPause = TimeSpan.FromSeconds(1);

    private readonly string peer;
    private readonly TimeSpan takeoverDelay;
    private readonly Queue<ResourceMessage> messages = [];
    private readonly Queue<Message> notes = [];
    private SharingSituation seen;
    private uint? life;
    private ReportedState reported = new();
    private Phase phase;
    private bool hasSettled;
    private bool wasActive;
    private MonotonicTime waitsSince;
    private MonotonicTime nextQuestion;
    private MonotonicTime? missedSince;
    private Unserved? unserved;

    /// <summary>Creates it for one life of this node.</summary>
    /// <param name="peer">Name of the other node.</param>
    /// <param name="takeoverDelay">After so long, groups that a stable peer does not hold are taken here.</param>
    public ResourceSharing(string peer, TimeSpan takeoverDelay)
    {
        this.peer = peer;
        this.takeoverDelay = takeoverDelay;
    }

    private enum Phase
    {
        /// <summary>No peer has been heard in this view.</summary>
        Unmet,

        /// <summary>It is not known yet what the peer holds.</summary>
        Asking,

        /// <summary>Each knows what it holds.</summary>
        Settled,

        /// <summary>This node is being stopped.</summary>
        Leaving,
    }

    /// <summary>What this node holds: it runs these groups and no others.</summary>
    public HeldSets Ours { get; private set; }

    /// <summary>What the peer holds, as seen from here.</summary>
    public HeldSets Theirs { get; private set; }

    /// <summary>Whether it is known what belongs here. While a peer starts, what was known before holds.</summary>
    public bool MayDecide => phase == Phase.Settled || (phase == Phase.Asking && hasSettled);

    /// <summary>Whether both sides are at rest: only then can groups move.</summary>
    public bool IsAtRest => phase == Phase.Settled && reported.IsStable && exchange is null;

    /// <summary>Whether the peer is still starting what this node, being stopped, has given up.</summary>
    public bool IsPeerTakingOver { get; private set; }

    /// <summary>It is active, and does not say what it holds.</summary>
    public bool IsUnanswered => !IsByName &&
        phase == Phase.Asking && seen.PeerIsActive && !reported.HasSpoken && seen.Now - waitsSince >= MaxWait;

    /// <summary>Grows when operators would see something new.</summary>
    public long Version { get; private set; }

    /// <summary>When <see cref="Advance"/> is due at the latest.</summary>
    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    /// <summary>Time, the peer's life and what runs here.</summary>
    public void Advance(in SharingSituation situation)
    {
        seen = situation;
        if (phase == Phase.Leaving) return;
        if (life != seen.PeerLife) BeginLife();
        GiveWhatNobodyServes();
        if (IsByName)
        {
            AdvanceByName();
        }
        else
        {
            AskWhatItHolds();
            AdvanceExchange();
            if (phase == Phase.Asking && MaySettle()) Settle();
            TakeWhatNobodyHolds();
            FailBack();
        }

        NextDeadline = FindNextDeadline();
    }

    /// <summary>The peer has died or left: all groups belong here, as far as this node may act.</summary>
    public void PeerGone()
    {
        if (phase == Phase.Leaving || (phase == Phase.Settled && life is null)) return;
        life = null;
        phase = Phase.Settled;
        hasSettled = true;
        EndExchange(HandoverMessages.HandoverPeerGone(peer));
        isToFailBack = true;
        Hold(HeldSets.All, HeldSets.None);
        NextDeadline = MonotonicTime.Never;
    }

    /// <summary>The peer says something.</summary>
    public void Hear(in ResourceMessage message)
    {
        if (message.IsTakenOver) IsPeerTakingOver = false;
        if (phase is Phase.Leaving || life is null) return;
        if (IsByName)
        {
            HearByName(message);
            return;
        }

        switch (message.Kind)
        {
            case ResourceMessageKind.Starting:
                reported.IsStable = false;
                Say(Statement);
                break;
            case ResourceMessageKind.Holds:
                HearHolding(message);
                break;
            case ResourceMessageKind.Offers or ResourceMessageKind.Accepts or ResourceMessageKind.Done
                or ResourceMessageKind.Demands:
                HearExchange(message);
                break;
            case ResourceMessageKind.Requests or ResourceMessageKind.Grants:
                break;
        }
    }

    /// <summary>This node is being stopped: <c>shutdone</c> follows when nothing runs here any more.</summary>
    public void Leave()
    {
        if (phase == Phase.Leaving) return;
        if (life is not null && !IsByName)
        {
            // Also when it holds them already: it runs its scripts again.
            IsPeerTakingOver = true;
            Say(new(ResourceMessageKind.Holds, HeldSets.None) { IsFull = true, IsStable = false, IsShutdown = true });
        }

        EndExchange(HandoverMessages.HandoverNodeStopping());
        phase = Phase.Leaving;
        NextDeadline = MonotonicTime.Never;
    }

    /// <summary>What is to be sent next.</summary>
    public bool TryTakeMessage(out ResourceMessage message) => messages.TryDequeue(out message);

    /// <summary>The next warning for operators.</summary>
    public bool TryTakeNote([System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out Message? note) =>
        notes.TryDequeue(out note);

    // Stable means to Heartbeat that it may take its own groups now. It may at any time: this node takes only its own,
    // or what the peer has given up.
    private ResourceMessage Statement => new(ResourceMessageKind.Holds, Ours) { IsFull = true, IsStable = true };

    private void BeginLife()
    {
        life = seen.PeerLife;
        // A new life holds nothing until it says so; one that was only cut off is asked again.
        Theirs = HeldSets.None;
        reported = new ReportedState();
        waitsSince = nextQuestion = seen.Now;
        wasActive = seen.PeerIsActive;
        missedSince = null;
        EndExchange(HandoverMessages.HandoverPeerRestarted(peer));
        if (phase == Phase.Unmet) Hold(seen.Running, HeldSets.None);
        // In standby it holds nothing that does not run: the peer would wait for it.
        if (!seen.MayTake) Hold(Ours & seen.Running, HeldSets.None);
        if (phase == Phase.Unmet || !Ours.HasFlag(HeldSets.Local)) phase = Phase.Asking;
        if (IsByName) BeginLifeByName();
    }

    private void AskWhatItHolds()
    {
        if (!seen.PeerIsActive || reported.HasSpoken) return;
        // Whoever has just become active speaks first.
        if (!wasActive) nextQuestion = seen.Now + QuestionPause;
        wasActive = true;
        if (seen.Now < nextQuestion) return;
        nextQuestion = seen.Now + QuestionPause;
        Say(new(ResourceMessageKind.Starting, HeldSets.None));
    }

    private bool MaySettle() => reported.IsStable
        || (!reported.IsLeaving && seen.Now - waitsSince >= MaxWait && (reported.HasSpoken || !seen.PeerIsActive));

    private void Settle()
    {
        phase = Phase.Settled;
        hasSettled = true;
        Hold((seen.MayTake ? Ours | HeldSets.Local : Ours) & ~Theirs, Theirs);
        if (!IsByName) Say(Statement);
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
        var asks = IsByName ? phase == Phase.Asking : !reported.HasSpoken;
        if (seen.PeerIsActive && asks) next = MonotonicTime.Min(next, nextQuestion);
        if (phase == Phase.Asking && seen.Now < waitsSince + MaxWait)
            next = MonotonicTime.Min(next, waitsSince + MaxWait);
        if (named.Ungranted.Count > 0 && seen.Now < named.NextGrant) next = MonotonicTime.Min(next, named.NextGrant);
        if (unserved is { } idle && seen.Now < idle.GiveAt) next = MonotonicTime.Min(next, idle.GiveAt);
        if (missedSince is { } since) next = MonotonicTime.Min(next, since + takeoverDelay);
        return IsToFailBack ? MonotonicTime.Min(next, nextFailBack) : next;
    }

    private void Say(in ResourceMessage message) => messages.Enqueue(message);

    private void Note(Message note) => notes.Enqueue(note);

    private Message Describe(HeldSets sets) => sets switch
    {
        HeldSets.None => HandoverMessages.HandoverSetNone(),
        HeldSets.Local => HandoverMessages.HandoverSetLocal(),
        HeldSets.Foreign => HandoverMessages.HandoverSetForeign(peer),
        _ => HandoverMessages.HandoverSetAll(),
    };
}
