using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// Webhooks and their outbox: unlike the history this cannot be rebuilt, so it has a file of its own.
/// </summary>
internal sealed class WebhooksContext(DbContextOptions<WebhooksContext> options) : DbContext(options)
{
    public DbSet<WebhookRow> Webhooks => Set<WebhookRow>();

    public DbSet<DeliveryRow> Deliveries => Set<DeliveryRow>();

    public DbSet<RemovedWebhook> Removed => Set<RemovedWebhook>();

    public DbSet<OutboxMark> Marks => Set<OutboxMark>();

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<WebhookRow>(row => row.UseTpcMappingStrategy().ToTable("Webhooks").HasKey(w => w.Id));
        modelBuilder.Entity<ServiceWebhookRow>().ToTable("ServiceWebhooks");
        modelBuilder.Entity<RemovedWebhook>(row => row.ToTable("RemovedWebhooks").HasKey(w => w.Id));
        modelBuilder.Entity<OutboxMark>().ToTable("Marks").Property(m => m.Id).ValueGeneratedNever();
        modelBuilder.Entity<DeliveryRow>(row =>
        {
            row.ToTable("Deliveries").HasKey(d => d.Id);
            row.HasIndex(d => new { d.WebhookId, d.MessageId }).IsUnique();
            row.HasIndex(d => new { d.WebhookId, d.State, d.Id });
        });
    }
}

internal class WebhookRow
{
    public required string Id { get; init; }

    public string? Name { get; set; }

    public required string Url { get; set; }

    /// <summary>Stored in clear text for signing; only the owner can read the file.</summary>
    public required string Secret { get; set; }

    public WebhookFormat Format { get; set; }

    /// <summary>The subjects reported as failed and not yet as recovered, one per line.</summary>
    public string Troubles { get; set; } = "";

    public required bool Enabled { get; set; }

    public string? DisabledReason { get; set; }

    public required EventSeverity MinimumSeverity { get; set; }

    /// <summary>A JSON array of event kind names.</summary>
    public required string Kinds { get; set; }

    /// <summary>The content that was chosen explicitly; null if the default applies.</summary>
    public WebhookContent? ChosenContent { get; set; }

    public WebhookContent Content => ChosenContent ?? WebhookDefaults.ContentOf(Format, KindsOrAll());

    public required long CreatedAtMicroseconds { get; set; }

    /// <summary>0 for a webhook from a release without replication.</summary>
    public long ChangedAtMicroseconds { get; set; }

    // The stamps and fingerprints of WebhookRecord.
    public long TargetAt { get; set; }

    public long SecretAt { get; set; }

    public long EnabledAt { get; set; }

    public long FilterAt { get; set; }

    public long NameAt { get; set; }

    public long ContentAt { get; set; }

    public string Replaced { get; set; } = "";

    public ImmutableArray<EventKind> KindsOrAll() =>
        JsonSerializer.Deserialize(Kinds, ApiJson.Shared.ImmutableArrayEventKind);

    public static string KindsText(ImmutableArray<EventKind> kinds) =>
        JsonSerializer.Serialize(kinds, ApiJson.Shared.ImmutableArrayEventKind);

    public bool Wants(ClusterEvent happened, ImmutableArray<EventKind> kinds) =>
        happened.Severity >= MinimumSeverity && (kinds.IsEmpty || kinds.Contains(happened.Kind));
}

/// <summary>A webhook of an <see cref="Services.AlertService"/>. These have their own table.</summary>
internal sealed class ServiceWebhookRow : WebhookRow;

/// <summary>A webhook that was deleted: a node that was away must not bring it back.</summary>
internal sealed class RemovedWebhook
{
    public required string Id { get; init; }

    public required long AtMicroseconds { get; init; }
}

/// <summary>
/// One message to one receiver. The body is kept as it is signed, so that every attempt sends the same.
/// </summary>
internal sealed class DeliveryRow
{
    public long Id { get; init; }

    public required string WebhookId { get; init; }

    public required string MessageId { get; init; }

    public required string Body { get; init; }

    public string? Title { get; init; }

    public DeliveryOrigin Origin { get; set; }

    public required DeliveryState State { get; set; }

    public int Attempts { get; set; }

    public required long CreatedAtMicroseconds { get; init; }

    public required long DeadlineMicroseconds { get; set; }

    public long? LastAttemptMicroseconds { get; set; }

    public int? LastStatus { get; set; }

    public string? LastError { get; set; }

    public static DeliveryRow Of(string webhookId, OutgoingMessage message, DeliveryOrigin origin, DateTimeOffset now,
        DateTimeOffset deadline) => new()
    {
        WebhookId = webhookId, MessageId = message.Id, Title = message.Title, Body = message.Body, Origin = origin,
        State = DeliveryState.Pending, CreatedAtMicroseconds = now.ToMicroseconds(),
        DeadlineMicroseconds = deadline.ToMicroseconds(),
    };

    public WebhookDelivery ToDelivery() => new()
    {
        Id = Id,
        MessageId = MessageId,
        Title = Title,
        State = State,
        Attempts = Attempts,
        CreatedAt = UnixTime.FromMicroseconds(CreatedAtMicroseconds),
        Deadline = UnixTime.FromMicroseconds(DeadlineMicroseconds),
        LastAttemptAt = LastAttemptMicroseconds is { } time ? UnixTime.FromMicroseconds(time) : null,
        LastStatus = LastStatus,
        LastError = LastError,
    };
}

/// <summary>How far the journal was read. One row.</summary>
internal sealed class OutboxMark
{
    public required int Id { get; init; }

    public long Position { get; set; }

    public string EventId { get; set; } = "";
}

/// <summary>Why a message is sent. The values are stored.</summary>
internal enum DeliveryOrigin
{
    /// <summary>An event of the journal.</summary>
    Event = 0,

    /// <summary>An incident alert. <see cref="IncidentChannel"/> sends it, and the row is only its record.</summary>
    Incident = 1,

    /// <summary>An operator has requested redelivery, so it is sent even if it is a duplicate.</summary>
    Redelivery = 2,
}
