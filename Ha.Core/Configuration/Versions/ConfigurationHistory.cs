namespace Ha.Core.Configuration.Versions;

/// <summary>A document that was adopted: which, when, by whom and why.</summary>
public sealed record ConfigurationRecord
{
    /// <summary>The actor of a document that is derived from ha.cf and haresources.</summary>
    public const string ImportActor = "haresources";

    public required ConfigurationDocument Document { get; init; }

    /// <summary>SHA-256 of its text.</summary>
    public required string Hash { get; init; }

    /// <summary>Length of its text, bytes.</summary>
    public required int Size { get; init; }

    public required string Actor { get; init; }

    public required DateTimeOffset At { get; init; }

    public required string Reason { get; init; }

    /// <summary>
    /// Earlier versions not retained here: those of the originating node, and those rejected to resolve a conflict.
    /// </summary>
    public ImmutableArray<ConfigurationAncestor> Ancestors { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The versions from which it derives, newest first; at most as many as a history retains.</summary>
    public ImmutableArray<ConfigurationAncestor> Lineage { get; init; } = [];

    public ConfigurationVersion Version => Document.Version;

    public ConfigurationAncestor Identity => new(Version, Hash);
}

/// <summary>The configuration that a node advertises to its peers.</summary>
/// <param name="Hash">SHA-256 of its text.</param>
/// <param name="Ancestors">Newest first; may be truncated.</param>
public sealed record ConfigurationOffer(
    ConfigurationVersion Version, string Hash, ImmutableArray<ConfigurationAncestor> Ancestors);

/// <param name="Hash">SHA-256 of its text.</param>
public sealed record ConfigurationAncestor(ConfigurationVersion Version, string Hash);

/// <summary>How a peer's configuration relates to the local one.</summary>
public enum ConfigurationRelation
{
    Same,

    /// <summary>It derives from the local one, so this node fetches and adopts it.</summary>
    Newer,

    /// <summary>The local one derives from it, so the peer adopts the local one.</summary>
    Older,

    /// <summary>
    /// Equal versions differ in content, or neither derives from the other (S5). No node adopts either; a merge or an
    /// operator's choice succeeds both.
    /// </summary>
    Conflict,
}

/// <summary>The configurations that a node has adopted. Immutable, and bounded in count and size.</summary>
public sealed record ConfigurationHistory
{
    public const int MaxRecords = 100;

    /// <summary>Limits the total size of the texts. The newest two are always retained.</summary>
    public const int MaxBytes = 16 * 1024 * 1024;

    /// <summary>The length of an offer's list while no node is behind.</summary>
    public const int MaxAncestors = 16;

    public static ConfigurationHistory Empty { get; } = new() { Records = [] };

    /// <summary>Records, oldest first.</summary>
    public required ImmutableArray<ConfigurationRecord> Records { get; init; }

    public ConfigurationRecord? Current => Records.IsEmpty ? null : Records[^1];

    /// <summary>The versions from which the current one derives, newest first.</summary>
    public ImmutableArray<ConfigurationAncestor> Lineage => Current?.Lineage ?? [];

    public ConfigurationRecord? Find(ConfigurationVersion version) =>
        Records.FirstOrDefault(record => record.Version == version);

    /// <summary>Adopts a checked document that is newer than the current one.</summary>
    /// <param name="ancestors">Earlier versions that are not retained here.</param>
    /// <param name="text">Its canonical text, if the caller has it.</param>
    /// <exception cref="ArgumentException">It is not newer (S5).</exception>
    public ConfigurationHistory Adopt(ConfigurationDocument document, string actor, DateTimeOffset at, string reason,
        ImmutableArray<ConfigurationAncestor> ancestors = default, ReadOnlySpan<byte> text = default)
    {
        if (Current is { } current && document.Version <= current.Version)
            throw new ArgumentException(
                $"Version {document.Version} is not newer than {current.Version}.", nameof(document));
        if (text.IsEmpty) text = ConfigurationText.Write(document);
        var record = new ConfigurationRecord
        {
            Document = document, Hash = ConfigurationText.Hash(text), Size = text.Length, Actor = actor, At = at,
            Reason = reason,
            Ancestors = ancestors,
        };
        // Extending the previous lineage bounds the work of the heartbeat thread.
        var earlier = Current is { } previous ? previous.Lineage.Insert(0, previous.Identity) : [];
        record = record with
        {
            Lineage = [.. earlier.Union(record.Ancestors).Where(ancestor => ancestor.Hash != record.Hash)
                .OrderByDescending(static ancestor => ancestor.Version).Take(MaxRecords)],
        };
        return this with { Records = Bounded(Records.Add(record)) };
    }

    /// <summary>Assigns the next version to an operator's edit.</summary>
    public ConfigurationDocument Next(ConfigurationDocument document) => Next(document, ConfigurationVersion.None);

    /// <summary>Assigns a version newer than both this node's and the other, which resolves a conflict.</summary>
    public ConfigurationDocument Next(ConfigurationDocument document, ConfigurationVersion other)
    {
        var newest = Current?.Version ?? ConfigurationVersion.None;
        if (other > newest) newest = other;
        return document with { Version = new ConfigurationVersion(newest.Epoch + 1, 0) };
    }

    /// <summary>The content of an earlier version as the next version; null when it is not kept.</summary>
    public ConfigurationDocument? RollBack(ConfigurationVersion version) =>
        Find(version) is { } record ? Next(record.Document) : null;

    /// <param name="shared">
    /// The last version that all nodes are known to have had. The offer reaches back to it, so that a node which
    /// returns can distinguish an ancestor from its own change.
    /// </param>
    public ConfigurationOffer? Offer(ConfigurationVersion? shared = null) => Current is not { } current ? null
        : new(current.Version, current.Hash,
            [.. Lineage.TakeWhile((ancestor, index) => index < MaxAncestors || ancestor.Version >= shared)]);

    public ConfigurationRelation Compare(ConfigurationOffer offer)
    {
        if (Current is not { } current) return ConfigurationRelation.Newer;
        if (offer.Version == current.Version)
            return offer.Hash == current.Hash ? ConfigurationRelation.Same : ConfigurationRelation.Conflict;
        if (offer.Version > current.Version)
        {
            return Contradicts(offer.Ancestors, current.Version, current.Hash) ? ConfigurationRelation.Conflict
                : ConfigurationRelation.Newer;
        }

        var known = Offer()!.Ancestors;
        return Contradicts(known, offer.Version, offer.Hash) ? ConfigurationRelation.Conflict
            : ConfigurationRelation.Older;
    }

    // A version older than all advertised ancestors is no conflict: its node adopts the newer one.
    private static bool Contradicts(
        ImmutableArray<ConfigurationAncestor> ancestors, ConfigurationVersion version, string hash)
    {
        if (ancestors.IsEmpty || version < ancestors[^1].Version) return false;
        return !ancestors.Any(ancestor => ancestor.Version == version && ancestor.Hash == hash);
    }

    private static ImmutableArray<ConfigurationRecord> Bounded(ImmutableArray<ConfigurationRecord> records)
    {
        var first = Math.Max(0, records.Length - MaxRecords);
        var bytes = records.Skip(first).Sum(record => (long)record.Size);
        while (bytes > MaxBytes && first < records.Length - 2) bytes -= records[first++].Size;
        return first == 0 ? records : records.RemoveRange(0, first);
    }
}
