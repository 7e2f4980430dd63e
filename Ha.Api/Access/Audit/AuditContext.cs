using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Audit;

/// <summary>The audit log of all nodes. The journal cannot rebuild it, so it has its own file.</summary>
internal sealed class AuditContext(DbContextOptions<AuditContext> options) : DbContext(options)
{
    public DbSet<AuditRow> Entries => Set<AuditRow>();

    protected override void OnModelCreating(ModelBuilder modelBuilder) =>
        modelBuilder.Entity<AuditRow>(static row =>
        {
            row.ToTable("Entries").HasKey(entry => entry.Id);
            row.HasIndex(entry => new { entry.AtMicroseconds, entry.Tag }).IsUnique();
            row.Ignore(entry => entry.Key);
        });
}

/// <summary>One attempted or completed change.</summary>
internal sealed class AuditRow
{
    public long Id { get; init; }

    public required long AtMicroseconds { get; init; }

    public required long Tag { get; init; }

    public AuditKey Key => new(AtMicroseconds, Tag);

    /// <summary>Null for a local entry of version 0.1.0, or one from before the agent reported the name.</summary>
    public string? Node { get; init; }

    public required string Actor { get; init; }

    public required string From { get; init; }

    public string? For { get; init; }

    public required string What { get; init; }

    public string? TargetKind { get; init; }

    public string? TargetName { get; init; }

    public string? TargetId { get; init; }

    /// <summary>A JSON array of <see cref="AuditChange"/>.</summary>
    public string? Changes { get; init; }

    public string? Reason { get; init; }

    public required string Request { get; init; }

    public required int Status { get; init; }

    public AuditEntry ToEntry(string localNode) => new()
    {
        Id = Id, At = UnixTime.FromMicroseconds(AtMicroseconds), Actor = Actor, From = From, For = For, What = What,
        Uid = Key.ToString(), Node = Node ?? localNode, Reason = Reason, Request = Request, Status = Status,
        Target = TargetKind is null ? null : new(TargetKind, TargetName, TargetId),
        Changes = Changes is null ? null
            : JsonSerializer.Deserialize(Changes, AuditJson.Default.ImmutableArrayAuditChange),
    };

    /// <summary>The row for an entry of another node; null if the entry is malformed.</summary>
    public static AuditRow? Of(AuditEntry? entry) =>
        entry is not { Node: not null } || AuditKey.Parse(entry.Uid) is not { Tag: > 0 and < AuditKey.TagLimit } key
        || key.At != entry.At.ToMicroseconds() || (entry.Changes ?? []).Any(static change => change is null)
            ? null
            : new()
            {
                AtMicroseconds = key.At, Tag = key.Tag, Node = entry.Node, Actor = entry.Actor, From = entry.From,
                For = entry.For, What = entry.What, TargetKind = entry.Target?.Kind, TargetName = entry.Target?.Name,
                TargetId = entry.Target?.Id, Changes = ChangesText(entry.Changes), Reason = entry.Reason,
                Request = entry.Request, Status = entry.Status,
            };

    public static string? ChangesText(ImmutableArray<AuditChange>? changes) => changes is { IsEmpty: false } some
        ? JsonSerializer.Serialize(some, AuditJson.Default.ImmutableArrayAuditChange) : null;
}
