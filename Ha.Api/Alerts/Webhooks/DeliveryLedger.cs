using System.Diagnostics.CodeAnalysis;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// Replicates what each receiver has been sent, so that the next sender neither repeats nor omits an alert. It works
/// from memory if its file cannot be written.
/// </summary>
internal sealed class DeliveryLedger : RecordReplicator<LedgerEntry>
{
    public const int MaxEntries = 16_384;

    private static readonly TimeSpan ResultLifetime = TimeSpan.FromDays(400);

    private readonly Lock gate = new();
    private readonly string path;
    private readonly ILogger<DeliveryLedger> log;
    private volatile Dictionary<(string Receiver, string Subject), LedgerEntry> entries = [];

    public DeliveryLedger(ApiOptions options, AgentClient agent, TimeProvider clock, ILogger<DeliveryLedger> log)
        : base(agent, PeerTopics.AlertLedger, clock)
    {
        (path, this.log) = (options.OwnFile("alert-ledger.json"), log);
        var stored = Load();
        KeptSince = stored?.KeptSince ?? clock.GetUtcNow();
        entries = With(stored?.Entries ?? []);
    }

    /// <summary>Raised after another node's entries have changed the ledger. Handlers must not block.</summary>
    [SuppressMessage("Design", "MA0046", Justification = "A signal, with neither a sender nor data.")]
    public event Action? Received;

    /// <summary>When this node began to keep the ledger. Earlier deliveries may be missing from it.</summary>
    public DateTimeOffset KeptSince { get; }

    public LedgerEntry? Find(string receiver, string subject) =>
        entries.GetValueOrDefault((receiver, subject)) is { } entry && entry.KeptUntil > Clock.GetUtcNow()
            ? entry : null;

    public List<LedgerEntry> Of(string receiver)
    {
        var now = Clock.GetUtcNow();
        return [.. entries.Values.Where(entry => entry.Receiver == receiver && entry.KeptUntil > now)];
    }

    /// <summary>A receiver's last delivery or failed test; null if its URL and secret have had neither.</summary>
    public LedgerEntry? ResultOf(WebhookRow receiver) => Find(receiver.Id, ResultSubject(receiver));

    /// <param name="error">Why a test has failed; null after any delivery.</param>
    public void NoteResult(WebhookRow receiver, string? error = null)
    {
        // Most deliveries change nothing, and need no write.
        if (error is null && ResultOf(receiver) is { Error: null } last
            && last.KeptUntil - Clock.GetUtcNow() > ResultLifetime / 2) return;
        Add([Successor(receiver.Id, ResultSubject(receiver), ResultLifetime) with { Error = error }]);
    }

    /// <summary>An entry that supersedes the last one, even if that came from a clock that is ahead.</summary>
    public LedgerEntry Successor(string receiver, string subject, TimeSpan lifetime)
    {
        var (until, last) = (Clock.GetUtcNow() + lifetime, Find(receiver, subject)?.KeptUntil);
        return new(receiver, subject, last >= until ? last.Value.AddMilliseconds(1) : until);
    }

    /// <summary>Merges entries into the ledger and announces them to the other nodes.</summary>
    public void Add(ImmutableArray<LedgerEntry> added)
    {
        if (!Update(added)) return;
        Announce(); // before the disk, which may be slow
        Save();
    }

    protected override Replica<LedgerEntry> Read() => new([.. With([]).Values], []);

    protected override bool Merge(Replica<LedgerEntry> theirs)
    {
        if (!Update(theirs.Records)) return false;
        Received?.Invoke();
        Save();
        return true;
    }

    protected override void HeldUp(string reason) => log.LedgerNotStored(path, reason);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!File.Exists(path)) Save(); // KeptSince must outlast a restart
        await base.ExecuteAsync(stoppingToken);
    }

    private static string ResultSubject(WebhookRow receiver) => $"/result/{receiver.TargetAt}/{receiver.SecretAt}";

    private bool Update(ImmutableArray<LedgerEntry> more)
    {
        lock (gate)
        {
            var next = With(more);
            if (next.All(pair => entries.GetValueOrDefault(pair.Key) == pair.Value)) return false;
            entries = next;
            return true;
        }
    }

    private Dictionary<(string Receiver, string Subject), LedgerEntry> With(ImmutableArray<LedgerEntry> more)
    {
        var now = Clock.GetUtcNow();
        return entries.Values.Concat(more).Where(entry => entry.KeptUntil > now)
            .GroupBy(static entry => (entry.Receiver, entry.Subject),
                static (_, copies) => copies.Aggregate(static (candidate, other) => candidate.Merge(other)))
            .OrderByDescending(static entry => (entry.Opening is not null, entry.KeptUntil))
            .ThenBy(static entry => entry.Receiver, StringComparer.Ordinal)
            .ThenBy(static entry => entry.Subject, StringComparer.Ordinal)
            .Take(MaxEntries).ToDictionary(static entry => (entry.Receiver, entry.Subject));
    }

    private StoredLedger? Load()
    {
        try
        {
            return File.Exists(path)
                && JsonSerializer.Deserialize(File.ReadAllBytes(path), ApiJson.Shared.StoredLedger)
                    is { Entries.IsDefault: false } stored ? stored : null;
        }
        catch (Exception error) when (error is JsonException || SqliteFault.IsStorageFault(error))
        {
            HeldUp(error.Message);
            return null;
        }
    }

    private void Save()
    {
        try
        {
            lock (gate)
            {
                OwnerOnly.WriteFile(path, JsonSerializer.SerializeToUtf8Bytes(
                    new StoredLedger(KeptSince, [.. entries.Values]), ApiJson.Shared.StoredLedger));
            }
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            HeldUp(error.Message);
        }
    }
}

/// <summary>The file of the <see cref="DeliveryLedger"/>.</summary>
internal sealed record StoredLedger(DateTimeOffset KeptSince, ImmutableArray<LedgerEntry> Entries);
