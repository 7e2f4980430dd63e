using Ha.Api.Access.Masking;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Journal;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// Puts events into the outbox, in the same transaction as the mark that says how far the journal was read. Only the
/// elected node does. Every other node holds the last events back, because they may report the failure of the sender,
/// and puts them in when it is elected itself.
/// </summary>
internal sealed class Outbox(
    SqliteFile<WebhooksContext> file, AgentClient agent, WebhookOptions options, OutboxSignal signal,
    KnownSecrets secrets, TimeProvider clock)
    : IJournalSink
{
    private const int MaxHeldBack = 10_000;
    private const int MaxPending = 10_000;

    private readonly Queue<Held> held = new();
    private volatile JournalMark? taken; // ahead of the stored mark by what is held back
    private DateTimeOffset? notBefore;
    private SecretMask mask = SecretMask.WithoutConfiguration;

    public string Name => "the webhook outbox";

    public bool HasHeldEvents => held.Count > 0;

    public JournalMark ReadMark()
    {
        if ((taken ?? file.Use(StoredMark)) is { } mark) return mark;
        // A database without a mark is new or was lost, so the journal's past has been sent already.
        notBefore ??= clock.GetUtcNow().AddSeconds(-options.OverlapSeconds);
        return JournalMark.Beginning;
    }

    public async Task PrepareAsync(CancellationToken cancel) => mask = await secrets.MaskAsync(cancel);

    public void Take(IReadOnlyList<JournalEntry> entries)
    {
        Release(); // held events first: if the write fails, no more are consumed
        foreach (var entry in entries) held.Enqueue(new Held(entry, clock.GetUtcNow(), clock.GetTimestamp()));
        if (entries.Count > 0) taken = JournalMark.Of(entries[^1]);
        Release();
    }

    private void Release()
    {
        if (held.Count == 0) return;
        // A database without receivers may have been lost, so the events wait for a peer to refill it.
        var sends = SenderElection.SendsEvents(agent.State) && file.Use(static outbox => outbox.Webhooks.Any());
        var count = sends ? held.Count : held.TakeWhile((other, at) => held.Count - at > MaxHeldBack
            || clock.GetElapsedTime(other.ArrivedTimestamp).TotalSeconds > options.OverlapSeconds).Count();
        if (count == 0) return;
        var released = held.Take(count).ToList();
        file.Use(outbox => Store(outbox, released, sends));
        for (var i = 0; i < count; i++) held.Dequeue();
        if (sends) signal.Raise();
    }

    private void Store(WebhooksContext outbox, List<Held> released, bool sends)
    {
        using var transaction = outbox.Database.BeginTransaction();
        Enqueue(outbox, released, sends);
        var mark = outbox.Marks.SingleOrDefault() ?? outbox.Marks.Add(new() { Id = 1 }).Entity;
        (mark.Position, mark.EventId) = JournalMark.Of(released[^1].Entry);
        outbox.SaveChanges();
        transaction.Commit();
    }

    // A node that does not send still tracks what each receiver was notified of.
    private void Enqueue(WebhooksContext outbox, List<Held> released, bool sends)
    {
        var now = clock.GetUtcNow();
        // Skip old events, so that replaying a journal causes no alert storm. Events that this node missed were sent by
        // the coordinator of that time.
        var recent = released.Where(held => !held.Entry.WasMissed && now - held.Event.At < LedgerEntry.MaxAlertAge
            && (notBefore is null || held.Event.At >= notBefore)).ToList();
        if (recent.Count == 0) return;
        var ids = recent.Select(held => held.Event.Id).ToArray();
        foreach (var webhook in outbox.Webhooks.Where(row => row.Enabled).ToList()
            .Where(static row => row.Content == WebhookContent.Events))
        {
            var kinds = webhook.KindsOrAll();
            var since = Math.Max(webhook.CreatedAtMicroseconds, webhook.ContentAt);
            var known = outbox.Deliveries.Where(row => row.WebhookId == webhook.Id && ids.Contains(row.MessageId))
                .Select(row => row.MessageId).ToHashSet();
            var room = MaxPending - outbox.Deliveries.Count(row =>
                row.WebhookId == webhook.Id && row.State == DeliveryState.Pending);
            foreach (var one in recent.Where(held => held.ArrivedAt.ToMicroseconds() >= since
                && Recovery.Wants(webhook, held.Event, kinds) && sends))
                if (known.Add(one.Event.Id)) outbox.Deliveries.Add(Message(webhook, one.Event, now, room-- > 0));
            DeliveryLog.RemoveOld(outbox, webhook.Id);
        }
    }

    private DeliveryRow Message(WebhookRow webhook, ClusterEvent happened, DateTimeOffset now, bool fits)
    {
        var masked = mask.ForAlert(happened);
        var body = WebhookBody.Of(webhook.Format,
            new WebhookMessage { Type = "ha.event", Timestamp = happened.At, Data = masked },
            agent.State.Snapshot?.Cluster ?? happened.Node);
        var row = DeliveryRow.Of(webhook.Id, new(happened.Id, masked.Sentence, body), DeliveryOrigin.Event, now,
            now.AddSeconds(options.GiveUpAfterSeconds));
        if (fits) return row;
        row.State = DeliveryState.Dead;
        row.LastError = $"The outbox was full: more than {MaxPending} messages were pending for this receiver.";
        return row;
    }

    private static JournalMark? StoredMark(WebhooksContext outbox) =>
        outbox.Marks.Select(static mark => new JournalMark(mark.Position, mark.EventId)).SingleOrDefault();
}

/// <summary>An event on its way into the outbox.</summary>
/// <param name="ArrivedAt">When this node read it. A webhook gets no events from before its creation.</param>
/// <param name="ArrivedTimestamp">The same on the monotonic clock.</param>
internal readonly record struct Held(JournalEntry Entry, DateTimeOffset ArrivedAt, long ArrivedTimestamp)
{
    public ClusterEvent Event => Entry.Event;
}

/// <summary>Wakes the sender when the outbox changes.</summary>
internal sealed class OutboxSignal : Signal;
