using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Appliance;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Agent.LoadBalancing.Appliance;

/// <summary>Derives the configuration and the files that reverse one change. Later changes of other objects stay.
/// </summary>
internal sealed class UndoPlanner(
    ChangeHistory history, ServiceHost host, ServicePlanner services, DeclaredCertificates certificates)
{
    /// <exception cref="RejectedException">The change is unknown.</exception>
    public PastChange Find(string id) => history.All().Find(change => change.Id == id)
        ?? throw RequestedSet.NotFound($"{host.Node} has no change {id}; 'ha-agent history' lists the changes");

    public string ReasonFor(PastChange change) => $"Undo {change.Id}: {history.Describe(change).Summary}";

    /// <summary>The present configuration if the change has not touched it. The result may be invalid.</summary>
    /// <exception cref="RejectedException">The change cannot be undone.</exception>
    public ConfigurationDocument Configuration(PastChange change, ConfigurationDocument present)
    {
        if (change is not { Version: { } version, Previous: { } previous }) return present;
        if (previous.Version.Epoch + 1 != version.Version.Epoch) throw Lacks($"the version before {change.Id}");
        var undo = new ConfigurationUndo(previous.Document, version.Document, present);
        return undo.Superseded.ToList() is [_, ..] later ? throw Superseded(later) : undo.Result;
    }

    /// <summary>Without the permission <c>configure</c>, a user may undo what one change of theirs could.</summary>
    public bool IsOpenToOperators(PastChange change, ConfigurationDocument present, ConfigurationDocument next)
    {
        if (change.Files.Count > 0) return false;
        var unchanged = ServiceEquality.Unchanged(present, next);
        var id = present.Services.Concat(next.Services).FirstOrDefault(one => !unchanged.ContainsKey(one.Id))?.Id;
        var restored = next.Services.FirstOrDefault(service => service.Id == id);
        var request = new ServiceRequest
        {
            Action = restored is null ? ServiceAction.Remove : ServiceAction.Put, Id = id, Restricted = true,
            Service = restored is null ? null : ServiceMasks.Hide(restored),
        };
        // A service that returns is the last one, wherever it stood.
        return !DeclaredConfiguration.Compare(
            Sorted(services.Plan(request, present).Document ?? present), Sorted(next)).Any();

        static ConfigurationDocument Sorted(ConfigurationDocument document) => document with
        {
            Services = [.. document.Services.OrderBy(static service => service.Id, StringComparer.Ordinal)],
        };
    }

    /// <summary>The changes of file sets, of which several may concern one set.</summary>
    /// <exception cref="RejectedException">The change cannot be undone.</exception>
    public List<FileChange> Files(PastChange change, ConfigurationDocument next, ApplianceReview review) =>
        [.. change.Files.SelectMany(version => Files(version, next, review))
            .Where(static part => !part.Edits.IsEmpty || part.Definition is not null)];

    private static RejectedException Superseded(List<string> objects) => new(ChangeRejectionKind.Conflict,
        $"a later change has changed {NameList.Of(objects)} again, so nothing was changed; undo that one first");

    private static string Text(FileSetDefinition definition) =>
        JsonSerializer.Serialize(definition, HaJson.Default.FileSetDefinition);

    private RejectedException Lacks(string what) => new(ChangeRejectionKind.Conflict,
        $"{host.Node} does not have {what}, so nothing was changed; try another node");

    private IEnumerable<FileChange> Files(SetVersion version, ConfigurationDocument next, ApplianceReview review)
    {
        if (history.Read(version) is not var (before, after) || host.Committed(version.Set) is not { } content)
            throw Lacks($"the files of {version.Set} before version {version.Entry.Summary.Version}");
        var current = content.Files.ToDictionary(static file => file.Path);
        var touched = ChangeHistory.Differences(before, after)
            .Where(file => current.GetValueOrDefault(file.Path)?.Hash != file.Old?.Hash || (file.Old is not null
                && file.Old.NoWiderThan(current[file.Path]) != current[file.Path])).ToList();
        // An order or a renewal follows from the change, and is undone with it.
        var ofUsers = history.All().SelectMany(static later => later.Files)
            .Where(later => later.Set == version.Set && later.Entry.Summary.Version > version.Entry.Summary.Version)
            .SelectMany(static later => later.Entry.Summary.Changed).ToHashSet(StringComparer.Ordinal);
        var overwritten = ChangeHistory.Objects(touched.Where(file =>
            current.GetValueOrDefault(file.Path)?.Hash != file.New?.Hash
            && (ofUsers.Contains(file.Path) || (file.New ?? file.Old)!.Origin == FileOrigin.User)));
        if (overwritten.Select(static one => one.Title()).ToList() is [_, ..] names) throw Superseded(names);

        var files = touched.ConvertAll(file => (file.Path, Old: current.GetValueOrDefault(file.Path), New: file.Old));
        if (ChangeHistory.Objects(files.Where(file => file.New is { } old && !host.Blobs.Contains(old.Hash)))
            .FirstOrDefault() is { } erased)
        {
            throw new RejectedException(ChangeRejectionKind.Conflict, $"the earlier content of {erased.Title()} is "
                + $"not stored on {host.Node}; the keys of removed certificates are erased, so add it again");
        }

        var byOrigin = files.ToLookup(static file => (file.New ?? file.Old)!.Origin);
        review.Changes.AddRange(ChangeHistory.Objects(byOrigin[FileOrigin.Certificates]));
        if (byOrigin.Contains(FileOrigin.Certificates))
        {
            yield return certificates.Restore(byOrigin[FileOrigin.Certificates].ToDictionary(static file => file.Path,
                    file => file.New is null ? null : host.Blobs.Read(file.New.Hash)),
                next.Services.AddRange(OpenConflicts.Services(next)), review);
        }

        var redefines = host.Haproxy(version.Set) is null && Text(before.Definition) != Text(after.Definition)
            && Text(content.Definition) == Text(after.Definition);
        if (redefines) review.Changes.Add(new($"fileSets/{version.Set}", ObjectAction.Update, []));
        yield return new(version.Set, "", "", [.. byOrigin[FileOrigin.User].Select(file => Restore(file, review))])
        {
            Definition = redefines ? before.Definition : null,
        };
    }

    private FileEdit Restore((string Path, ManagedFile? Old, ManagedFile? New) file, ApplianceReview review)
    {
        var isPublic = file is { Old: { } old, New: { } restored } && new[] { old, restored }
            .All(static one => ((UnixFileMode)FileModes.Of(one)).HasFlag(UnixFileMode.OtherRead));
        review.Changes.Add(ChangeHistory.Objects([file]).Single() with
        {
            File = !isPublic ? null
                : FileComparison.Of(host.Blobs, [file.Old!], [file.New!]).Select(HaproxyLines.Mask).FirstOrDefault(),
        });
        if (file.New is null)
        {
            review.Warnings.Add($"{file.Path} is no longer managed, but stays on disk. If the change has created it, "
                + "delete it on every node and reload its service.");
        }

        return new(file.Path, file.New?.NoWiderThan(file.Old), file.Old?.Hash ?? FileEdit.Absent);
    }
}
