using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.Access.Audit;

/// <summary>A message between the APIs about the audit log.</summary>
internal sealed record AuditMessage
{
    /// <summary>The size of the entries in one message. A single larger entry is sent alone.</summary>
    public const int MaxEntryCharacters = 8 * 1024;

    /// <summary>The sender invites the other nodes to compare their logs with its own.</summary>
    public AuditOffer? Offer { get; init; }

    /// <summary>The sender may have missed entries, and requests an offer from every node.</summary>
    public bool? WantsOffers { get; init; }

    /// <summary>The sender's entries in a range; it requests those that it lacks.</summary>
    public AuditDigest? Query { get; init; }

    /// <summary>The range of the query that this message responds to.</summary>
    public AuditRange? RespondsTo { get; init; }

    /// <summary>Entries to store: new ones of the sender, or the response to a query.</summary>
    public ImmutableArray<AuditEntry>? Entries { get; init; }

    /// <summary>The parts of the queried range that need a further query if they differ, newest first.</summary>
    public ImmutableArray<AuditDigest>? Parts { get; init; }

    /// <summary>Null for another topic or a malformed message.</summary>
    public static AuditMessage? Read(PeerMessage message) =>
        message.Topic == PeerTopics.AuditEntries.Name
            ? AuditJson.Default.AuditMessage.ParseOrDefault(message.Text) : null;

    /// <summary>The first entries that fit into one message, and at least one.</summary>
    public static ImmutableArray<AuditEntry> Fit(IEnumerable<AuditRow> rows, string localNode)
    {
        var entries = ImmutableArray.CreateBuilder<AuditEntry>();
        var size = 0;
        foreach (var entry in rows.Select(row => row.ToEntry(localNode)))
        {
            size += JsonSerializer.Serialize(entry, AuditJson.Default.AuditEntry).Length + 1;
            if (size > MaxEntryCharacters && entries.Count > 0) break;
            entries.Add(entry);
        }

        return entries.ToImmutable();
    }

    /// <summary>Addresses the message to one node, or with null to all.</summary>
    public PeerMessage To(string? node) =>
        PeerTopics.AuditEntries.Message(JsonSerializer.Serialize(this, AuditJson.Default.AuditMessage), node);
}

/// <summary>The lowest keys that the sender retains. A comparison below them would never match.</summary>
internal sealed record AuditOffer(AuditKey Floor, AuditKey MinorFloor);
