using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>Turns a user's request into a <see cref="FileChange"/>.</summary>
internal sealed class RequestedChange(
    FileSets sets, FileRequest request, string actor, ImmutableArray<FileSetContent>? candidates = null)
{
    public RequestedSet Set { get; } = new(sets, request, candidates);

    private IEnumerable<ManagedFile> UserFiles => OfUsers(Set.Content);

    /// <summary>Manages files from a node's disk. Those that are managed already stay as they are.</summary>
    public FileChange Add()
    {
        var found = request is { Path: null, Definition: not null } ? []
            : Set.ReadDisk(Set.Node, [Set.Path], withLoaded: true);
        var added = found.ExceptBy(Set.Content.Files.Select(static file => file.Path), static file => file.Path);
        return Change(added.Select(Write)) with { Definition = request.Definition };
    }

    /// <summary>Creates or replaces a file, which keeps its owner and permissions.</summary>
    public FileChange Put()
    {
        var path = Set.Path;
        var content = request.Content ?? throw RequestedSet.Invalid("the request needs the content of the file");
        if (content.Length > FileSet.MaxFileBytes)
            throw new RejectedException(ChangeRejectionKind.TooLarge, FileEdits.TooLarge(path));
        Set.CheckEditable(path);
        var managed = Set.Find(path);
        var originals = managed is null ? Set.ReadDisk(sets.Node, [path]) : [];
        if (originals.Any(original => original.Path != path))
            throw RequestedSet.Invalid($"{path} is not a regular file");
        var previous = managed ?? originals.FirstOrDefault();
        var isSecret = SecretFiles.IsSecret(path, content);
        var file = new ManagedFile
        {
            Path = path, Hash = sets.Blobs.Add(content), Size = content.Length, IsSecret = isSecret,
            Owner = previous?.Owner, Mode = isSecret && previous is { IsSecret: false } ? null : previous?.Mode,
        }.NoWiderThan(previous);
        if (previous is null && request.IsPrivate == true) file = file.NoWiderThan(FileModes.Private);
        return Change([new FileEdit(path, file, request.ExpectedHash)]) with { Originals = originals.Remove(file) };
    }

    /// <summary>Stops managing a file, the files of a directory, or all files of users.</summary>
    public FileChange Remove()
    {
        var removed = UserFiles.Where(file => RequestedSet.IsWithin(file.Path, request.Path ?? "/")).ToList();
        if (removed.Count > 0 || request.Path is null) return Change(removed.Select(Delete));
        Set.CheckEditable(Set.Path);
        throw Set.NotManaged();
    }

    /// <summary>Returns to the users' files of an earlier version.</summary>
    public FileChange Rollback()
    {
        var version = request.Version ?? Set.VersionsBefore(null).Cast<long?>()
            .FirstOrDefault(earlier => !OfUsers(Set.At(earlier)).SequenceEqual(UserFiles))
            ?? throw RequestedSet.NotFound($"file set {Set.Content.Name} has no earlier version with other files");
        var target = Set.At(version);
        var written = OfUsers(target).Select(file => file.NoWiderThan(Set.Find(file.Path))).Except(UserFiles).ToList();
        foreach (var file in written) Set.CheckEditable(file.Path);
        if (Set.Overview.Head?.Find(version)?.Kind == VersionKind.Superseded)
        {
            // Certificates that only the losing side had could not be recovered otherwise.
            written.AddRange(target.Files
                .Where(file => file.Origin == FileOrigin.Certificates && !Set.Overview.Head.HasRemoved(file.Path))
                .ExceptBy(Set.Content.Files.Select(static file => file.Path), static file => file.Path));
        }
        else if (Set.Overview.Head?.Conflict is null && !target.Files.SequenceEqual(Set.Content.Files)
            && Set.VersionsBefore(null).Where(later => later >= version)
                .All(later => OfUsers(Set.At(later)).SequenceEqual(UserFiles)))
        {
            throw RequestedSet.Invalid($"only generated files have changed after version {version}; restore services "
                + "with 'ha-agent config rollback', and replace certificates with 'ha-agent certificate add'");
        }

        if (written.Find(file => !sets.Blobs.Contains(file.Hash)) is { } missing)
            throw RequestedSet.NotFound($"version {version} of {missing.Path} is not stored on this node");
        var removed = UserFiles.ExceptBy(target.Files.Select(static file => file.Path), static file => file.Path);
        var disputed = Set.IsOpenConflict(version) ? Set.Overview.Conflicts : [];
        var edits = written.Select(Write).Concat(removed.Select(Delete))
            .Select(edit => edit with { ExpectedHash = disputed.Find(one => one.Path == edit.Path)?.ExpectedHash });
        return Change(edits, $"rollback to version {version}") with
        {
            EndsConflict = Set.Overview.Conflicts.Count == 0 || Set.IsOpenConflict(version),
            Overwrite = !Set.IsOpenConflict(version) ? []
                : [.. written.Select(static file => file.Path).Where(path => Set.Find(path) is null)],
        };
    }

    /// <summary>Makes one node's copies the committed ones. A file that it has deleted is no longer managed.</summary>
    public FileChange Adopt()
    {
        var paths = Set.DriftPaths;
        if (paths.Any(IsOfUser)) paths = [.. paths.Where(IsOfUser)];
        foreach (var path in paths) Set.CheckEditable(path);
        var found = Set.ReadDisk(Set.Node, paths).Where(file => IsOfUser(file.Path)).ToList();
        var deleted = UserFiles.IntersectBy(
            paths.Except(found.Select(static file => file.Path)), static file => file.Path);
        var change = Change([.. found.Select(Write), .. deleted.Select(Delete)], $"adopted from {Set.Node}");
        if (!change.Edits.IsEmpty) return change with { Overwrite = [.. found.Select(static file => file.Path)] };
        throw RequestedSet.NotFound(request.Path is null
            ? $"no file has drifted on {Set.Node}; name the node that has the edit"
            : $"{request.Path} does not exist on {Set.Node}");

        bool IsOfUser(string path) => Set.Find(path) is null or { Origin: FileOrigin.User };
    }

    /// <summary>Installs the committed content over drifted files.</summary>
    public FileChange Overwrite()
    {
        var change = Change([], "overwrote edits on disk");
        if (request.Path is not { } path)
            return change with { OverwritesAll = !Set.Content.Files.IsEmpty, EndsConflict = true };
        return Set.Find(path) is null ? throw Set.NotManaged() : change with { Overwrite = [path] };
    }

    private static IEnumerable<ManagedFile> OfUsers(FileSetContent content) =>
        content.Files.Where(static file => file.Origin == FileOrigin.User);

    private static FileEdit Write(ManagedFile file) => new(file.Path, file);

    private static FileEdit Delete(ManagedFile file) => new(file.Path, null);

    private FileChange Change(IEnumerable<FileEdit> edits, string defaultReason = "")
    {
        var change = new FileChange(
            Set.Content.Name, actor, string.IsNullOrEmpty(request.Reason) ? defaultReason : request.Reason, [.. edits]);
        var written = change.Edits.Select(static edit => edit.File?.Path).ToHashSet();
        foreach (var other in sets.All().Where(other => other.Name != change.Set))
        {
            if (other.Files.FirstOrDefault(file => written.Contains(file.Path)) is not { } taken) continue;
            throw new RejectedException(
                ChangeRejectionKind.Conflict, $"{taken.Path} belongs to file set {other.Name}; remove it there first");
        }

        return change;
    }
}
