using Ha.Core.Contracts;

namespace Ha.Api.Access.Audit;

/// <summary>
/// Fetches the entries that this node lacks, newest first, from one peer and with one query at a time. It compares
/// content and stores no position, so a restored or recreated database needs no special case.
/// </summary>
internal sealed class AuditCatchUp(AuditStore store, TimeProvider clock)
{
    public const int MaxPeers = 64;
    private const int MaxRanges = 256;

    // Leaves most of a slow link, such as a serial line, to other messages.
    private const int IdleRoundTrips = 4;

    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(20);

    private readonly Queue<string> peers = new();
    private readonly Dictionary<string, AuditOffer> offers = [];
    private readonly Stack<AuditRange> ranges = new();
    private string? peer;
    private AuditRange? awaited;
    private long waitingSince;
    private TimeSpan wait;

    /// <summary>Whether <see cref="NextQuery"/> has work to do now.</summary>
    public bool IsDue => HasWork && clock.GetElapsedTime(waitingSince) >= wait;

    public bool HasWork => ranges.Count > 0 || peers.Count > 0;

    public void Offered(string node, AuditOffer offer)
    {
        if (!offers.ContainsKey(node))
        {
            if (peers.Count >= MaxPeers) return;
            peers.Enqueue(node);
        }

        offers[node] = offer;
    }

    /// <summary>Stops waiting for a peer that may have left.</summary>
    public void Reset()
    {
        peers.Clear();
        offers.Clear();
        ranges.Clear();
        (awaited, wait) = (null, TimeSpan.Zero);
    }

    public PeerMessage? NextQuery()
    {
        if (!IsDue) return null;
        if (awaited is not null) ranges.Clear(); // timed out; the peer's next offer starts over
        awaited = null;
        if (ranges.Count == 0)
        {
            if (!peers.TryDequeue(out peer) || !offers.Remove(peer, out var offer)) return null;
            store.Prune();
            ranges.Push(new(offer.MinorFloor, AuditKey.End, IsMinor: true));
            ranges.Push(new(offer.Floor, AuditKey.End, IsMinor: false));
        }

        // Never requests entries that the retention would delete again.
        var range = ranges.Pop();
        var floor = store.Floor(range.IsMinor);
        if (range.From.IsBefore(floor)) range = range with { From = floor };
        if (!range.From.IsBefore(range.To)) return null;
        var query = new AuditMessage { Query = store.Digest(range) }.To(peer);
        (awaited, waitingSince, wait) = (range, clock.GetTimestamp(), ResponseTimeout);
        return query;
    }

    public void Responded(string node, AuditRange range, ImmutableArray<AuditDigest> parts)
    {
        if (node != peer || range != awaited) return;
        var roundTrip = clock.GetElapsedTime(waitingSince);
        (awaited, waitingSince) = (null, clock.GetTimestamp());
        wait = (roundTrip < ResponseTimeout ? roundTrip : ResponseTimeout) * IdleRoundTrips;
        foreach (var part in parts.Take(AuditResponses.MaxParts).Reverse())
        {
            if (part is { Count: > 0 } && part.Range.IsInside(range) && ranges.Count < MaxRanges
                && part != store.Digest(part.Range)) ranges.Push(part.Range);
        }
    }
}
