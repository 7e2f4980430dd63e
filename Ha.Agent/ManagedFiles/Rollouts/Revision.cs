using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

internal enum VersionKind
{
    /// <summary>A change of the files of users.</summary>
    User = 0,

    /// <summary>Another submitted change, such as a certificate renewal.</summary>
    Submitted = 1,

    /// <summary>It can be derived again: generated files, or the end of a divergence.</summary>
    Derived = 2,

    /// <summary>The losing side of a divergence.</summary>
    Superseded = 3,
}

/// <summary>One version in the history of a set.</summary>
/// <param name="Summary">What users see.</param>
/// <param name="RolloutId">The rollout that committed it; empty if there was none, or if it is superseded.</param>
/// <param name="Writer">The run of the agent that committed it.</param>
/// <param name="Manifest">The blob that lists its files.</param>
/// <param name="Bytes">The size of the files that it changed.</param>
internal sealed record HistoryEntry(
    FileSetVersion Summary, VersionKind Kind, string RolloutId, string Writer, string Manifest, long Bytes)
{
    /// <summary>
    /// Ties the versions of one <c>apply</c> or undo together: the version of its configuration, or else a unique id.
    /// </summary>
    public string? PartOf { get; init; }
}

/// <summary>The last version that one run of an agent has contributed to a revision.</summary>
internal sealed record WriterVersion(string Writer, long Version);

/// <summary>A version of a file set with its history: the immutable unit that nodes commit and replicate.</summary>
/// <param name="History">The retained versions, newest first.</param>
/// <param name="Lineage">A version vector, which distinguishes an older revision from a diverged one.</param>
/// <param name="Changes">The number of submitted changes since the set was created.</param>
internal sealed record Revision(
    ImmutableArray<HistoryEntry> History, ImmutableArray<WriterVersion> Lineage, long Changes, DateTimeOffset CreatedAt)
{
    /// <summary>The number of newest versions that are retained.</summary>
    public const int RecentVersions = 20;

    /// <summary>The limit including older versions by users, which renewals therefore do not displace.</summary>
    public const int MaxVersions = 50;

    /// <summary>The author of versions that no user has submitted.</summary>
    public const string ClusterAuthor = FileSetVersion.ClusterAuthor;

    private const long MaxHistoryBytes = 128 << 20;
    private const int MaxWriters = 128;

    /// <summary>The superseded version that no user has acknowledged yet.</summary>
    public long? Conflict { get; init; }

    /// <summary>The stored form of <see cref="FileValues"/>; null if an older release has written it.</summary>
    public ImmutableArray<FileValue>? Values { get; init; }

    /// <summary>Whether the changes of the side in <see cref="Conflict"/> have yet to be rolled out.</summary>
    public bool? IsMerging { get; init; }

    /// <summary>The configuration from which the files were generated.</summary>
    public ConfigurationVersion? Configuration { get; init; }

    /// <summary>The blob of this revision, once it is stored.</summary>
    [JsonIgnore]
    public string Hash { get; init; } = "";

    [JsonIgnore]
    public long Version => History.IsEmpty ? 0 : History[0].Summary.Version;

    /// <summary>The blob that lists the files of the newest version.</summary>
    [JsonIgnore]
    public string Manifest => History[0].Manifest;

    /// <summary>The contents of the values that are not in use.</summary>
    [JsonIgnore]
    public IEnumerable<string> UnusedBlobs => (Values ?? []).Select(static value => value.File?.Hash).OfType<string>();

    /// <summary>
    /// Ends a divergence without changing the winner's files. The values keep the other side's changes for the
    /// rollout that follows.
    /// </summary>
    public static Revision Join(
        Revision winner, Revision loser, ImmutableArray<FileValue> values, string writer, DateTimeOffset now)
    {
        var version = Math.Max(winner.Version, loser.Version) + 1;
        var (other, changes) = (loser.History[0], Math.Max(winner.Changes, loser.Changes));
        var joined = winner with
        {
            Lineage = [.. winner.Lineage, .. loser.Lineage], Values = values, Conflict = version, IsMerging = true,
            Changes = changes,
        };
        var summary = new FileSetVersion
        {
            Version = version + 1, At = now, Author = ClusterAuthor,
            Reason = $"the nodes had diverged; version {winner.Version} is in use until version {version} is merged",
        };
        return joined
            .Append(other with
            {
                Summary = other.Summary with { Version = version }, Kind = VersionKind.Superseded, Writer = writer,
                RolloutId = "",
            })
            .Append(new HistoryEntry(summary, VersionKind.Derived, "", writer, winner.Manifest, Bytes: 0));
    }

    /// <summary>Ends a divergence that cannot be merged. The result has only the files of the winner.</summary>
    public static Revision Supersede(Revision one, Revision other, string writer, DateTimeOffset now)
    {
        var (winner, loser) = one.Outranks(other) ? (one, other) : (other, one);
        var unseen = loser.History.Where(entry => !winner.Includes(entry) && winner.Committed(entry.RolloutId) is null)
            .ToList();
        var kept = unseen.Where(static entry => entry.Kind == VersionKind.Superseded).Reverse().ToList();
        var isConflict = kept.Exists(entry => entry.Summary.Version == loser.Conflict);
        if (loser.Manifest != winner.Manifest && (unseen.Count >= RecentVersions
            || unseen.Exists(static entry => entry.Kind is VersionKind.User or VersionKind.Submitted)))
        {
            kept.Add(loser.History[0]);
            isConflict = true;
        }

        var version = Math.Max(winner.Version, loser.Version);
        var merged = winner with
        {
            Lineage = [.. winner.Lineage, .. loser.Lineage],
            Conflict = isConflict ? version + kept.Count : winner.Conflict,
        };
        foreach (var entry in kept)
        {
            merged = merged.Append(entry with
            {
                Summary = entry.Summary with { Version = ++version }, Kind = VersionKind.Superseded, Writer = writer,
                RolloutId = "",
            });
        }

        var summary = new FileSetVersion
        {
            Version = version + 1, At = now, Author = ClusterAuthor,
            Reason = $"the nodes had diverged; kept the files of version {winner.Version}",
        };
        return merged.Append(new HistoryEntry(summary, VersionKind.Derived, "", writer, winner.Manifest, Bytes: 0));
    }

    /// <summary>Whether this is the other revision or a successor of it.</summary>
    public bool DescendsFrom(Revision other) => Includes(other.History[0]);

    /// <summary>The version that a rollout has committed; null if there is none in the history.</summary>
    public HistoryEntry? Committed(string rolloutId) => rolloutId.Length == 0 ? null
        : History.FirstOrDefault(entry => entry.RolloutId == rolloutId);

    public HistoryEntry? Find(long? version) => History.FirstOrDefault(entry => entry.Summary.Version == version);

    /// <summary>Whether a change has removed a path that the newest version lacks.</summary>
    public bool HasRemoved(string path) => (Values ?? []).Any(value => value.Path == path && value.File is null);

    /// <summary>The successor with one more version, and without those that are no longer retained.</summary>
    public Revision Append(HistoryEntry next)
    {
        var (history, bytes) = (new List<HistoryEntry> { next }, next.Bytes);
        foreach (var entry in History)
        {
            var limit = entry.Kind is VersionKind.User or VersionKind.Superseded ? MaxVersions : RecentVersions;
            if ((history.Count >= limit || bytes > MaxHistoryBytes) && entry.Summary.Version != Conflict) continue;
            history.Add(entry);
            bytes += entry.Bytes;
        }

        return this with
        {
            History = [.. history],
            Lineage = [.. Lineage.Add(new(next.Writer, next.Summary.Version))
                .OrderByDescending(static last => last.Version).DistinctBy(static last => last.Writer)
                .Take(MaxWriters)],
            Changes = Changes
                + (next is { Kind: VersionKind.User or VersionKind.Submitted, RolloutId: not "" } ? 1 : 0),
        };
    }

    public bool Includes(string writer, long version) =>
        Lineage.Any(last => last.Writer == writer && last.Version >= version);

    // Derived versions do not count, so a blank or stale node gains nothing by generating files.
    public bool Outranks(Revision other)
    {
        var order = (Changes, other.CreatedAt, History[0].Summary.At)
            .CompareTo((other.Changes, CreatedAt, other.History[0].Summary.At));
        return (order == 0 ? string.CompareOrdinal(Hash, other.Hash) : order) > 0;
    }

    private bool Includes(HistoryEntry entry) => Includes(entry.Writer, entry.Summary.Version);
}
