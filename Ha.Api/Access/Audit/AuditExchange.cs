using System.Collections.Concurrent;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Audit;

/// <summary>
/// Decides which audit log message this node sends next. New entries go out at once, within a budget. Each node also
/// offers its log in every new view and twice a minute, so that the others fetch what they missed. Messages are small
/// and paced, because they share the links with heartbeats and the mailboxes with users and tokens.
/// </summary>
/// <remarks>Only <see cref="Publish"/> is thread-safe.</remarks>
internal sealed class AuditExchange(AuditStore store, TimeProvider clock)
{
    public static readonly TimeSpan MinGap = TimeSpan.FromMilliseconds(200);
    public static readonly TimeSpan OfferInterval = TimeSpan.FromSeconds(30);
    public const int MaxCharactersPerSecond = 32 * 1024;
    private const int MaxUnsent = 256;

    private readonly AuditCatchUp catchUp = new(store, clock);
    private readonly ConcurrentQueue<AuditRow> unsent = new();
    private readonly Dictionary<string, AuditDigest> queries = [];
    private readonly AuditBudget budget = new(clock);

    // Each turn is queued at most once, so no kind of message starves another.
    private readonly Queue<Turn> turns = new();

    private string? lastView;
    private bool wantsOffers;
    private long offeredAt;
    private long sentAt;
    private TimeSpan gap;

    private enum TurnKind
    {
        Offer,
        NewEntries,
        Query,
        Response,
    }

    /// <summary>Whether a message is waiting for its time.</summary>
    public bool HasWork => turns.Count > 0 || !unsent.IsEmpty || catchUp.HasWork;

    /// <summary>Queues a new local entry. Beyond the budget, the other nodes fetch it after an offer.</summary>
    public void Publish(AuditRow row)
    {
        if (unsent.Count < MaxUnsent) unsent.Enqueue(row);
    }

    public void Receive(PeerMessage message)
    {
        if (message.Node is not { } peer || AuditMessage.Read(message) is not { } received) return;
        if (received.Offer is { } offer) catchUp.Offered(peer, offer);
        if (received.WantsOffers == true) Schedule(new(TurnKind.Offer));
        if (received.Query is { } query && queries.Count < AuditCatchUp.MaxPeers)
        {
            queries[peer] = query;
            Schedule(new(TurnKind.Response, peer));
        }

        store.Merge([.. (received.Entries ?? []).Select(AuditRow.Of).OfType<AuditRow>()]);
        if (received.RespondsTo is { } range) catchUp.Responded(peer, range, received.Parts ?? []);
    }

    /// <summary>The message to send now, if any.</summary>
    /// <param name="view">Changes whenever messages may have been lost.</param>
    public PeerMessage? Next(string localNode, string view)
    {
        if (view != lastView)
        {
            (lastView, wantsOffers) = (view, true);
            catchUp.Reset();
        }

        if (wantsOffers || clock.GetElapsedTime(offeredAt) >= OfferInterval) Schedule(new(TurnKind.Offer));
        if (!unsent.IsEmpty) Schedule(new(TurnKind.NewEntries));
        if (catchUp.IsDue) Schedule(new(TurnKind.Query));
        while (clock.GetElapsedTime(sentAt) >= gap && turns.TryDequeue(out var turn))
        {
            if (Compose(turn, localNode) is not { } message) continue;
            var bySize = TimeSpan.FromSeconds((double)message.Text.Length / MaxCharactersPerSecond);
            (sentAt, gap) = (clock.GetTimestamp(), bySize > MinGap ? bySize : MinGap);
            return message;
        }

        return null;
    }

    private void Schedule(Turn turn)
    {
        if (!turns.Contains(turn)) turns.Enqueue(turn);
    }

    private PeerMessage? Compose(Turn turn, string localNode) => turn.Kind switch
    {
        TurnKind.Offer => Offer(),
        TurnKind.NewEntries => NewEntries(localNode),
        TurnKind.Query => catchUp.NextQuery(),
        TurnKind.Response => queries.Remove(turn.Peer, out var query)
            ? AuditResponses.To(query, store, localNode).To(turn.Peer) : null,
    };

    private PeerMessage Offer()
    {
        var offer = new AuditMessage { WantsOffers = wantsOffers };
        (offeredAt, wantsOffers) = (clock.GetTimestamp(), false); // also if the store fails
        return (offer with { Offer = new(store.Floor(isMinor: false), store.Floor(isMinor: true)) }).To(null);
    }

    private PeerMessage? NewEntries(string localNode)
    {
        while (unsent.TryDequeue(out var row))
        {
            var message = new AuditMessage { Entries = [row.ToEntry(localNode)] }.To(null);
            if (budget.TrySpend(message.Text.Length, row.Tag >= AuditKey.FirstMinorTag)) return message;
        }

        return null;
    }

    private readonly record struct Turn(TurnKind Kind, string Peer = "");
}
