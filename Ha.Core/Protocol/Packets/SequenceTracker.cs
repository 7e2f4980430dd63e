namespace Ha.Core.Protocol.Packets;

/// <summary>
/// Tracks one peer's sequence numbers: detects new messages, requests missing ones and schedules acknowledgements
/// (docs/internals/wire-format.md, sequence numbers).
/// </summary>
/// <remarks>
/// Stricter than Heartbeat against replayed packets (S6 of docs/internals/simulation-testing.md). Until a <c>status</c>
/// of a generation is accepted, and after <see cref="Reset"/>, its other messages are <see
/// cref="SequenceVerdict.Stale"/> (Heartbeat handles them). Nothing is lost: a peer sends a status first and then one
/// per keepalive, and its join messages are repeated or requested again. A dead node returns within its generation only
/// with a status newer than all its messages, not just its last status.
/// </remarks>
public sealed class SequenceTracker
{
    /// <summary>One message in that many is acknowledged.</summary>
    public const int AcknowledgeEvery = 10;

    /// <summary>Limit per <c>max_rexmit_delay</c>; further requests wait for the next period.</summary>
    public const int MaxRequestsPerDelay = 50;

    // An older message is stale rather than a duplicate. A sender keeps at most twice this many.
    private const ulong Window = MissingSequences.Capacity;
    private const ulong SenderHistory = 2 * Window;

    private const int MinFirstDelayMs = 50;
    private const int ShortDelay = 100;
    private static readonly TimeSpan MinDelay = TimeSpan.FromMilliseconds(10);

    private readonly MissingSequences missing = new();
    private readonly SplitMix64 random;
    private readonly TimeSpan delay;
    private readonly ulong acknowledgeAt;
    private bool isFollowing;
    private uint newest;
    private bool owesAcknowledgement;
    private ulong highest;
    private MonotonicTime budgetEnds;
    private int budgetLeft;

    /// <param name="maxRetransmitDelay"><c>max_rexmit_delay</c>; below 10 ms counts as 10 ms.</param>
    /// <param name="seed">Spreads requests and acknowledgements; different on every node.</param>
    public SequenceTracker(TimeSpan maxRetransmitDelay, ulong seed)
    {
        random = new(seed);
        delay = maxRetransmitDelay < MinDelay ? MinDelay : maxRetransmitDelay;
        acknowledgeAt = (ulong)random.Next(0, AcknowledgeEvery);
    }

    /// <summary>0 until the peer is first seen. Only <see cref="ResumeGeneration"/> decreases it.</summary>
    public uint Generation { get; private set; }

    /// <summary>Highest number accepted since the last <see cref="Reset"/>, restart or heal; 0 when none.</summary>
    public ulong LastSequence { get; private set; }

    /// <summary>Number of the newest accepted status of this generation; 0 when none.</summary>
    public ulong LastStatusSequence { get; private set; }

    /// <summary>How many numbers below <see cref="LastSequence"/> are missing, at most 250.</summary>
    public int MissingCount => missing.Count;

    /// <summary>The earliest time at which <see cref="TryTakeRequest"/> may succeed.</summary>
    public MonotonicTime NextRequest => missing.Count > 0 && budgetLeft == 0
        ? MonotonicTime.Max(missing.NextRequest, budgetEnds)
        : missing.NextRequest;

    /// <summary>
    /// Classifies a sequenced, authenticated message. A rejected one changes no state here, and must change none in the
    /// caller.
    /// </summary>
    /// <param name="generation">Its <c>hg</c>.</param>
    /// <param name="sequence">Its <c>seq</c>; 0 is always Stale.</param>
    /// <param name="newlyLost">How many numbers it shows to be missing.</param>
    public SequenceVerdict Classify(
        uint generation, ulong sequence, bool isStatus, bool senderIsDead, MonotonicTime now, out int newlyLost)
    {
        newlyLost = 0;
        if (generation != Generation && generation <= newest) return SequenceVerdict.Replay;
        if (generation == 0 || sequence == 0) return SequenceVerdict.Stale;
        if (generation > Generation)
        {
            if (!isStatus) return SequenceVerdict.Stale;
            var verdict = Generation == 0 ? SequenceVerdict.Accept : SequenceVerdict.Restart;
            Generation = newest = generation;
            Follow(sequence);
            return verdict;
        }

        if (senderIsDead || !isFollowing)
        {
            if (!isStatus || sequence <= highest) return SequenceVerdict.Stale;
            Follow(sequence);
            return senderIsDead ? SequenceVerdict.HealedPartition : SequenceVerdict.Accept;
        }

        return sequence > LastSequence
            ? ClassifyNew(sequence, isStatus, now, out newlyLost)
            : ClassifyOld(sequence, isStatus);
    }

    /// <summary>
    /// Resumes an earlier generation, as on a machine that was rolled back. The caller must have proof that it is live.
    /// All other generations up to the newest remain replays. Tracking starts with its next status.
    /// </summary>
    /// <param name="generation">Its <c>hg</c>.</param>
    public void ResumeGeneration(uint generation)
    {
        Reset();
        Generation = generation;
        highest = 0;
    }

    /// <summary>Stops requesting a number that the peer cannot retransmit (NS_nak_rexmit).</summary>
    public void GiveUp(ulong sequence) => missing.Remove(sequence);

    /// <summary>
    /// Forgets the missing numbers of a peer declared dead. Its generation and highest number are kept to prevent
    /// replays.
    /// </summary>
    public void Reset()
    {
        isFollowing = false;
        LastSequence = 0;
        missing.Clear();
        owesAcknowledgement = false;
    }

    /// <summary>
    /// Whether an acknowledgement is due. It is cumulative, once in ten numbers, and waits while a number is missing.
    /// </summary>
    public bool TryTakeAck(out ulong sequence)
    {
        sequence = LastSequence;
        if (!owesAcknowledgement || missing.Count > 0) return false;
        owesAcknowledgement = false;
        return true;
    }

    /// <summary>Takes one number to request. Call it until it returns false; the count is bounded.</summary>
    public bool TryTakeRequest(MonotonicTime now, out ulong sequence)
    {
        sequence = 0;
        if (now < missing.NextRequest) return false;
        if (now >= budgetEnds)
        {
            budgetLeft = MaxRequestsPerDelay;
            budgetEnds = now + delay;
        }

        if (budgetLeft == 0 || !missing.TryTakeDue(now, now + delay, out sequence)) return false;
        budgetLeft--;
        return true;
    }

    private SequenceVerdict ClassifyNew(ulong sequence, bool isStatus, MonotonicTime now, out int newlyLost)
    {
        var lost = sequence - LastSequence - 1;
        newlyLost = (int)Math.Min(lost, int.MaxValue);
        if (missing.Count > 0 && sequence > SenderHistory) missing.RemoveBelow(sequence - SenderHistory);
        var verdict = SequenceVerdict.Accept;
        if (lost + (ulong)missing.Count > MissingSequences.Capacity)
        {
            verdict = SequenceVerdict.TooManyLost;
            missing.Clear();
        }
        else
        {
            for (var number = LastSequence + 1; number < sequence; number++) missing.Add(number, now + FirstDelay());
        }

        Advance(sequence, isStatus);
        return verdict;
    }

    private SequenceVerdict ClassifyOld(ulong sequence, bool isStatus)
    {
        if (missing.Remove(sequence))
        {
            if (isStatus) LastStatusSequence = Math.Max(LastStatusSequence, sequence);
            owesAcknowledgement |= sequence % AcknowledgeEvery == acknowledgeAt;
            return SequenceVerdict.Recovered;
        }

        return LastSequence - sequence < Window ? SequenceVerdict.Duplicate : SequenceVerdict.Stale;
    }

    // Starts or resumes tracking a generation at this status.
    private void Follow(ulong sequence)
    {
        Reset();
        isFollowing = true;
        Advance(sequence, isStatus: true);
    }

    private void Advance(ulong sequence, bool isStatus)
    {
        LastSequence = highest = sequence;
        if (isStatus) LastStatusSequence = sequence;
        owesAcknowledgement |= sequence % AcknowledgeEvery == acknowledgeAt;
    }

    private TimeSpan FirstDelay()
    {
        var longest = (int)Math.Min(delay.TotalMilliseconds, int.MaxValue - 1);
        var shortest = longest < ShortDelay ? 0 : MinFirstDelayMs;
        return TimeSpan.FromMilliseconds(random.Next(shortest, longest + 1));
    }
}
