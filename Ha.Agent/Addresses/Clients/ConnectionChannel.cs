using Ha.Agent.Linux.Netlink;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Clients;

/// <summary>
/// Replicates changes of a connection table. Each message is one packet, and a few at a time reach the heartbeat
/// thread. A series begins with the whole table; a peer that misses one of its messages requests the next series.
/// </summary>
/// <param name="post">Posts an input to the engine; false if it must be retried.</param>
internal sealed class ConnectionChannel(Func<ClusterInput, bool> post)
{
    public const int MaxAtOnce = 4;

    /// <summary>Also the time that the transport has to retransmit a message.</summary>
    public static readonly TimeSpan SummaryInterval = TimeSpan.FromSeconds(3);

    private const string Summary = "sent", Repeat = "repeat";

    /// <summary>A longer backlog takes more time than the whole table, even of IPv6 clients.</summary>
    private const int MaxQueued = ClientConnection.MaxPerNode / 5, MaxNotices = 1024;

    private static readonly TimeSpan SendInterval = TimeSpan.FromMilliseconds(5);

    private readonly Queue<SendSideMessage> notices = new();
    private readonly Dictionary<string, Receipts> receipts = new(StringComparer.Ordinal);
    private Queue<ConnectionUpdate> updates = new();
    private MonotonicTime sendAt, summaryAt = MonotonicTime.Never;
    private long sent;

    public ulong Series { get; private set; }

    /// <summary>Whether a peer lacks changes, so that a new series must begin.</summary>
    public bool NeedsSeries { get; private set; }

    public MonotonicTime Next => notices.Count + updates.Count > 0 ? sendAt : summaryAt;

    /// <param name="next">Must exceed every earlier series, also those of earlier generations.</param>
    public void StartSeries(ulong next, IEnumerable<ClientConnection> open)
    {
        // Without a message, the peers would keep the previous series.
        var isOutdated = NeedsSeries || updates.Count > 0;
        (Series, sent, NeedsSeries, summaryAt) = (next, 0, false, MonotonicTime.Never);
        updates = new(updates.Where(static update => update.Change == ClientChange.Cut).Take(MaxQueued / 2));
        Publish(ClientChange.Opened, open);
        if (isOutdated && updates.Count == 0) updates.Enqueue(new(ClientChange.Opened, Series, []));
    }

    public void Publish(ClientChange change, IEnumerable<ClientConnection> connections)
    {
        foreach (var family in connections.GroupBy(static connection => ClientConnection.IsIPv4(connection.Own)))
        {
            foreach (var some in family.Chunk(ConnectionUpdate.MaxConnections(family.Key)))
            {
                if (updates.Count < MaxQueued) updates.Enqueue(new(change, Series, some));
                else NeedsSeries = true;
            }
        }
    }

    /// <returns>The update that a message contains, if any.</returns>
    public ConnectionUpdate? Receive(SideMessageReceived message)
    {
        if (ConnectionUpdate.Read(message.Text) is { } update)
        {
            ReceiptsOf(message.Peer, update.Series)?.Add(update.Number);
            return update;
        }

        NeedsSeries |= message.Text == $"{Repeat} {Series}";
        if (message.Text.Split(' ') is [Summary, var first, var second, ..]
            && Unsigned.TryParse(first, out ulong series) && Unsigned.TryParse(second, out long count)
            && ReceiptsOf(message.Peer, series)?.Confirm(count) == false) Notify($"{Repeat} {series}", message.Peer);
        return null;
    }

    public void Send(MonotonicTime now)
    {
        if (now >= summaryAt)
        {
            Notify($"{Summary} {Series} {sent}");
            summaryAt = now + SummaryInterval;
        }

        if (now < Next) return;
        for (var count = 0; count < MaxAtOnce; count++) SendOne();
        sendAt = now + SendInterval;
        if (sent > 0 && summaryAt == MonotonicTime.Never) summaryAt = now + SummaryInterval;
    }

    // Outside the series, and ahead of its backlog. Older versions ignore these texts.
    private void Notify(string text, string? peer = null)
    {
        if (notices.Count < MaxNotices) notices.Enqueue(new(peer, PeerTopics.Clients, text));
    }

    private void SendOne()
    {
        if (notices.TryPeek(out var notice))
        {
            if (post(notice)) notices.Dequeue();
        }
        else if (updates.TryPeek(out var update) && post(new SendSideMessage(
            peer: null, PeerTopics.Clients, (update with { Series = Series, Number = sent + 1 }).ToText())))
        {
            updates.Dequeue();
            sent++;
        }
    }

    private Receipts? ReceiptsOf(string peer, ulong series) =>
        !receipts.TryGetValue(peer, out var known) || known.Series < series ? receipts[peer] = new(series)
        : known.Series == series ? known : null;

    /// <summary>The messages of a peer's series that have arrived, in any order.</summary>
    private sealed class Receipts(ulong series)
    {
        private readonly HashSet<long> early = [];
        private long complete, announced;

        public ulong Series => series;

        public void Add(long number)
        {
            if (number > complete && early.Count < MaxQueued) early.Add(number);
            while (early.Remove(complete + 1)) complete++;
        }

        /// <summary>Takes a summary, and returns whether all messages of the previous one have arrived.</summary>
        public bool Confirm(long count)
        {
            (var due, announced) = (announced, count);
            return complete >= due;
        }
    }
}
