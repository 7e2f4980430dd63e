using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Control;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using static Ha.Core.Primitives.ActorText;

namespace Ha.Agent.LoadBalancing.Appliance;

/// <summary>A version of a file set, and the history in which it stands.</summary>
internal sealed record SetVersion(string Set, Revision Head, HistoryEntry Entry);

/// <summary>One change by a user.</summary>
/// <param name="Version">The version of the configuration that it has created, if any.</param>
/// <param name="Previous">The version before that one on this node.</param>
internal sealed record PastChange(ConfigurationRecord? Version, ConfigurationRecord? Previous, List<SetVersion> Files)
{
    public string Id => Version is null ? $"{Files[0].Set}@{Files[0].Entry.Summary.Version}" : $"{Version.Version}";

    public DateTimeOffset At => Version?.At ?? Files[0].Entry.Summary.At;

    public string Author => Version?.Actor ?? Files[0].Entry.Summary.Author;
}

/// <summary>Joins the histories of the configuration and of the file sets into the changes that users have made.
/// </summary>
/// <param name="heads">The committed revision of each set.</param>
internal sealed class ChangeHistory(
    Func<ConfigurationHistory> configurations, Func<IEnumerable<(string Set, Revision Head)>> heads,
    Func<string, FileSetContent?> readManifest)
{
    /// <summary>The author of the version that switches the VRRP bridge off.</summary>
    public const string BridgeActor = "VRRP bridge";

    private const int MaxListed = 50;

    private static readonly string[] Automatic =
    [
        ConfigurationRecord.ImportActor, ConfigurationMerger.Actor, PendingMigration.Actor, Renewals.Author,
        BridgeActor,
    ];

    /// <summary>Newest first.</summary>
    public List<PastChange> All()
    {
        var files = (
            from set in heads()
            from entry in set.Head.History
            where entry is { Kind: VersionKind.User or VersionKind.Submitted, RolloutId: not "" }
            orderby entry.Summary.At
            select new SetVersion(set.Set, set.Head, entry)).ToLookup(static one =>
                (one.Entry.PartOf ?? $"{one.Set}@{one.Entry.Summary.Version}", one.Entry.Summary.Author));
        var records = configurations().Records;
        var versions = records.Skip(1).Zip(records,
            (record, previous) => new PastChange(record, previous, [.. files[($"{record.Version}", record.Actor)]]))
            .ToList();
        var others = files.ExceptBy(versions.Select(static one => (one.Id, one.Author)), static parts => parts.Key)
            .Select(static parts => new PastChange(null, null, [.. parts]));
        return [.. versions.Concat(others).Where(static change => !Automatic.Contains(change.Author))
            .Reverse().OrderByDescending(static change => change.At)];
    }

    public ImmutableArray<ChangeRecord> List() => [.. All().Take(MaxListed).Select(Describe)];

    /// <summary>The set before and after a version; null if this node no longer has both.</summary>
    public (FileSetContent Before, FileSetContent After)? Read(SetVersion version)
    {
        var (entry, number) = (version.Entry, version.Entry.Summary.Version);
        if (readManifest(entry.Manifest) is not { } after) return null;
        var before = number == 1 ? after with { Files = [] }
            : version.Head.Find(number - 1) is { } previous ? readManifest(previous.Manifest) : null;
        return before is null ? null : (before, after);
    }

    /// <summary>The files of users and certificates that differ.</summary>
    public static IEnumerable<(string Path, ManagedFile? Old, ManagedFile? New)> Differences(
        FileSetContent before, FileSetContent after)
    {
        var (old, next) = (Own(before), Own(after));
        return old.Keys.Union(next.Keys)
            .Select(path => (path, Old: old.GetValueOrDefault(path), New: next.GetValueOrDefault(path)))
            .Where(static file => file.Old != file.New);

        static Dictionary<string, ManagedFile> Own(FileSetContent set) =>
            set.Files.Where(static file => file.Origin != FileOrigin.Services).ToDictionary(static file => file.Path);
    }

    /// <summary>The files of one certificate are one object. Those that all certificates share are omitted.</summary>
    public static IEnumerable<ObjectChange> Objects(
        IEnumerable<(string Path, ManagedFile? Old, ManagedFile? New)> files) =>
        from file in files
        let name = (file.New ?? file.Old)!.Origin == FileOrigin.User ? $"files{file.Path}"
            : Path.GetExtension(file.Path) is ".pem" or ".json"
                ? $"certificates/{Path.GetFileNameWithoutExtension(file.Path)}"
            : Path.GetFileName(file.Path) == CertificateInventory.DashboardFile ? CertificateInventory.DashboardFile
            : null
        where name is not null
        group file by name into parts
        select new ObjectChange(parts.Key, parts.All(static file => file.Old is null) ? ObjectAction.Create
            : parts.All(static file => file.New is null) ? ObjectAction.Delete : ObjectAction.Update, []);

    public ChangeRecord Describe(PastChange change)
    {
        var files = VersionSummary.Of([.. change.Files.SelectMany(ObjectsOf)], change.Author);
        var main = change.Version is null ? files : VersionSummary.Of(change.Previous!, change.Version);
        return new(change.Id, change.At, UserOf(change.Author),
            change.Version?.Reason ?? change.Files[0].Entry.Summary.Reason, main.Text,
            [.. main.Details.Union(files.Details).Take(ChangeRecord.MaxDetails)]);
    }

    private IEnumerable<ObjectChange> ObjectsOf(SetVersion version) =>
        (Read(version) is var (before, after) ? Objects(Differences(before, after)) : [])
            .DefaultIfEmpty(new($"fileSets/{version.Set}", ObjectAction.Update, []));
}
