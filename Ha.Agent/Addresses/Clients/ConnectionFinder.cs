using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Clients;

/// <summary>
/// Finds the connections to this node's virtual IPs. A SYN names a candidate, which is published if it is still open in
/// the next round. Ends are found by rare listings, because a needless tickle is harmless.
/// </summary>
/// <remarks>Belongs to one thread, and observes that thread's network namespace.</remarks>
internal sealed class ConnectionFinder(ConnectionPublisher publisher) : IDisposable
{
    private const int MaxCandidates = 4 * SynCapture.MaxPackets, MaxHandshakeRounds = 40;

    /// <summary>The pause after a listing, in multiples of its CPU time: usually, and at least.</summary>
    private const int UsualPause = 400, MinPause = 10;

    /// <summary>A connection is published within two rounds.</summary>
    private static readonly TimeSpan Round = TimeSpan.FromMilliseconds(80);
    private static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(1), EmptyInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxInterval = TimeSpan.FromMinutes(1);

    private readonly Dictionary<ClientConnection, (int Link, MonotonicTime Until)> candidates = [];
    private readonly HashSet<ClientConnection> listed = [];
    private readonly HashSet<UInt128> left = [];
    private HashSet<UInt128> watched = [];
    private SynCapture? capture;
    private MonotonicTime roundAt = MonotonicTime.Never, listedAt;
    private TimeSpan listingTime;
    private bool haveAddressesChanged, hasMissedPackets;

    /// <summary>Becomes readable when <see cref="Advance"/> is due before <see cref="Next"/>; or negative.</summary>
    public int Descriptor => roundAt == MonotonicTime.Never ? capture?.Descriptor ?? -1 : -1;

    public MonotonicTime Next => MonotonicTime.Min(roundAt, NextListing);

    private MonotonicTime NextListing => haveAddressesChanged ? listedAt
        : watched.Count == 0 ? MonotonicTime.Never
        : hasMissedPackets || HasGrown ? listedAt + Round + (listingTime * MinPause)
        : publisher.Count == 0 ? listedAt + EmptyInterval
        : listedAt + TimeSpan.FromTicks(
            Math.Clamp(listingTime.Ticks * UsualPause, MinInterval.Ticks, MaxInterval.Ticks));

    // Ended connections must not fill the table. The new ones pay for this listing, each with a constant share.
    private bool HasGrown => publisher.Count > listed.Count
        && publisher.Count >= Math.Min((listed.Count * 2) + SynCapture.MaxPackets, ClientConnection.MaxPerNode);

    /// <param name="released">Addresses that this node does not serve; their open connections are cut off.</param>
    public void Watch(HashSet<UInt128> addresses, IEnumerable<UInt128> released)
    {
        if (watched.SetEquals(addresses)) return;
        left.AddRange(released.Where(watched.Contains));
        left.ExceptWith(addresses);
        (watched, haveAddressesChanged) = ([.. addresses], true);
        (capture ??= new()).Watch(watched);
    }

    /// <returns>The connections that are cut off, because their address has left.</returns>
    /// <exception cref="NetlinkException">The kernel does not list its connections.</exception>
    public List<ClientConnection> Advance(ConnectionTable table, MonotonicTime now)
    {
        if (capture is null) return [];
        if (now >= roundAt || roundAt == MonotonicTime.Never)
        {
            ConfirmCandidates(table, now);
            hasMissedPackets |= !capture.Read((connection, link) => Propose(connection, link, now));
        }

        return now >= NextListing ? List(table, now) : [];
    }

    public void Dispose() => capture?.Dispose();

    private void Propose(ClientConnection connection, int link, MonotonicTime now)
    {
        if (candidates.Count < MaxCandidates) candidates[connection] = (link, now + (Round * MaxHandshakeRounds));
        else hasMissedPackets = true;
        roundAt = MonotonicTime.Min(roundAt, now + Round);
    }

    private void ConfirmCandidates(ConnectionTable table, MonotonicTime now)
    {
        // Set first, so that a query that fails is not repeated at once.
        roundAt = now + Round;
        List<ClientConnection> opened = [];
        foreach (var (connection, (link, until)) in candidates)
        {
            var phase = watched.Contains(connection.Own) ? table.PhaseOf(connection, link) : ConnectionPhase.Ended;
            if (phase == ConnectionPhase.Open) opened.Add(connection);
            if (phase != ConnectionPhase.Handshake || now >= until) candidates.Remove(connection);
        }

        if (candidates.Count == 0) roundAt = MonotonicTime.Never;
        if (opened.Count > 0) publisher.Add(opened);
    }

    private List<ClientConnection> List(ConnectionTable table, MonotonicTime now)
    {
        var (isBurst, start) = (hasMissedPackets && !haveAddressesChanged, LoopCalls.ThreadCpuTime());
        (listedAt, haveAddressesChanged, hasMissedPackets) = (now, false, false);
        listed.Clear();
        table.Read(watched.Union(left).ToHashSet(), listed, ClientConnection.MaxPerNode + 1);
        var cut = publisher.Remove(listed, left);
        left.Clear();
        List<ClientConnection> unknown = [.. listed.Where(connection => !publisher.Contains(connection)
            && watched.Contains(connection.Own) && !candidates.ContainsKey(connection))];
        // Most connections of a burst end at once, and would only load the heartbeat links.
        var doubtful = isBurst ? MaxCandidates - candidates.Count : 0;
        foreach (var connection in unknown.Take(doubtful)) Propose(connection, link: 0, now);
        publisher.Add(unknown.Skip(doubtful));
        listingTime = LoopCalls.ThreadCpuTime() - start;
        return cut;
    }
}
