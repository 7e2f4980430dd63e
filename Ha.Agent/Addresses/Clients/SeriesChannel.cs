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
internal abstract class SeriesChannel<T>(PeerTopic topic, Func<ClusterInput, bool> post)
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
    private Queue<T> updates = new();
    private MonotonicTime sendAt, summaryAt = MonotonicTime.Never;
    private long sent;

    public ulong Series { get; private set; }

    /// <summary>Whether a peer lacks changes, so that a new series must begin.</summary>
    public bool NeedsSeries { get; private set; }

    public MonotonicTime Next => notices.Count + updates.Count > 0 ? sendAt : summaryAt;

    /// <summary>The messages that are still to be sent.</summary>
    public int Backlog => updates.Count;

    /// <summary>Whether all messages of a peer's current series have arrived, up to this one.</summary>
    public bool HasAll(string peer, ulong series, long number) => ReceiptsOf(peer, series)?.Complete >= number;

    public void RequestSeries(string peer, ulong series) => Notify($"{Repeat} {series}", peer);

    protected abstract string Write(T update, long number);

    /// <param name="next">Must exceed every earlier series, also those of earlier generations.</param>
    /// <param name="isKept">Whether an unsent update says more than the whole table will.</param>
    protected void Restart(ulong next, Func<T, bool> isKept)
    {
        (Series, sent, NeedsSeries, summaryAt) = (next, 0, false, MonotonicTime.Never);
        updates = new(updates.Where(isKept).Take(MaxQueued / 2));
    }

    protected void Enqueue(T update)
    {
        if (updates.Count < MaxQueued) updates.Enqueue(update);
        else NeedsSeries = true;
    }

    protected void NoteReceived(string peer, ulong series, long number) => ReceiptsOf(peer, series)?.Add(number);

    protected void ReceiveNotice(SideMessageReceived message)
    {
        NeedsSeries |= message.Text == $"{Repeat} {Series}";
        if (message.Text.Split(' ') is [Summary, var first, var second, ..]
            && Unsigned.TryParse(first, out ulong series) && Unsigned.TryParse(second, out long count)
            && ReceiptsOf(message.Peer, series)?.Confirm(count) == false) RequestSeries(message.Peer, series);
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

    // Outside the series, and ahead of its backlog.
    protected void Notify(string text, string? peer = null)
    {
        if (notices.Count < MaxNotices) notices.Enqueue(new(peer, topic, text));
    }

    private void SendOne()
    {
        if (notices.TryPeek(out var notice))
        {
            if (post(notice)) notices.Dequeue();
        }
        else if (updates.TryPeek(out var update) && post(new SendSideMessage(null, topic, Write(update, sent + 1))))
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

        public long Complete => complete;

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
