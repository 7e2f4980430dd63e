using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Rehearsals;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// The slow operations on the installed files of one set. They run as scheduled tasks, one at a time, and each stores
/// its intent before it changes a file.
/// </summary>
internal sealed class SetInstaller(string name, RolloutContext context)
{
    private volatile Installation _state = new();

    public Installation State => _state;

    private RevisionStore Store => context.Store;

    public void Load() => _state = Store.ReadInstallation(name);

    /// <summary>Writes the damaged files of the installed version again, and keeps their copies.</summary>
    public ImmutableArray<FileError> Repair(bool reloads)
    {
        if (_state.Attempt is not null || Store.FindContent(_state.Manifest) is not { } installed
            || context.Local.FindDamage(installed, isStart: !reloads) is not [_, ..] damaged) return [];
        foreach (var file in damaged.Where(file => Store.Disk.Exists(file.Path))) Store.Disk.Preserve(file.Path);
        var errors = context.Local.Rewrite(installed with { Files = damaged }, reloads);
        if (!errors.IsEmpty) return errors;
        context.Report(EventKind.ServiceReloaded, EventSeverity.Warning, name, RolloutMessages.FilesRepaired(
            context.Node, NameList.Of([.. damaged.Select(static file => file.Path)]), Store.Disk.PreservedDirectory));
        return [];
    }

    /// <summary>Checks that a revision is valid here, would destroy no edit, and has working servers.</summary>
    public ImmutableArray<FileError> Validate(RolloutOrder order, FileSetContent? committed, out bool isActive)
    {
        var target = Store.ReadContent(Store.ReadRevision(order.Revision).Manifest);
        var change = Store.Read(order.Change, RolloutJson.Default.FileChange);
        isActive = context.Local.IsActive(target.Definition);
        var installed = Store.FindContent(_state.Manifest);
        if (FindProtected(installed, committed, target, change) is { IsEmpty: false } edits) return edits;
        var errors = context.Local
            .Validate(WithoutOverwritten(installed, target, change.OverwritesAll, change.Overwrite), target);
        return errors.IsEmpty && change.Rehearsal is { } plan ? context.Local.Foresee(target.Definition, plan) : errors;
    }

    /// <summary>Installs a proposed revision so that it can be undone.</summary>
    public ImmutableArray<FileError> Apply(RolloutOrder order, FileSetContent? committed)
    {
        // A service that cannot load the previous files again must not block the change that repairs it.
        if (_state.Attempt is not null) _ = Undo();
        var revision = Store.ReadRevision(order.Revision);
        var (installed, target) = (Store.FindContent(_state.Manifest), Store.ReadContent(revision.Manifest));
        var change = Store.Read(order.Change, RolloutJson.Default.FileChange);
        var rolloutId = revision.History[0].RolloutId;
        // The clients may have arrived since the validation.
        if (RecentRollouts.IsCheck(rolloutId) && context.Local.IsActive(target.Definition)) return [];
        if (FindProtected(installed, committed, target, change) is { IsEmpty: false } edits) return edits;
        var previous = WithoutOverwritten(installed, target, change.OverwritesAll, change.Overwrite);
        foreach (var path in FindEndangered(previous, target)) Store.Disk.Preserve(path);
        return Install(previous, target, revision.Manifest, rolloutId, change.Rehearsal);
    }

    /// <summary>
    /// Installs the committed revision. No user can confirm an overwrite, so differing files are preserved.
    /// </summary>
    public ImmutableArray<FileError> CatchUp(Revision head, FileSetContent target)
    {
        var previous = WithoutOverwritten(Store.FindContent(_state.Manifest), target, _state.OverwritesAll, []);
        if (context.Local.Validate(previous, target) is { IsEmpty: false } invalid) return invalid;
        var replaced = FindEndangered(previous, target);
        foreach (var path in replaced) Store.Disk.Preserve(path);
        if (Install(previous, target, head.Manifest, rolloutId: null) is { IsEmpty: false } errors)
            return [.. errors, .. Undo()];
        Save(new Installation(head.Manifest, head.Version, head.Changes));
        context.Local.Complete(target);
        context.Report(EventKind.ServiceReloaded, EventSeverity.Info, name,
            RolloutMessages.FilesCaughtUp(name, context.Node, head.Version));
        if (replaced.Count == 0) return [];
        context.Report(EventKind.ServiceReloaded, EventSeverity.Warning, name, RolloutMessages.FilesReplaced(
            name, context.Node, replaced[0], replaced.Count - 1, Store.Disk.PreservedDirectory));
        return [];
    }

    /// <summary>Records that the files on disk are those of a committed version.</summary>
    public ImmutableArray<FileError> Keep(Revision head)
    {
        var attempted = _state.Attempt?.After;
        var kept = _state with { Manifest = attempted ?? _state.Manifest, Attempt = null };
        Save(kept.Manifest == head.Manifest ? kept with { Version = head.Version, Changes = head.Changes } : kept);
        if (Store.FindContent(attempted) is { } content) context.Local.Complete(content);
        return [];
    }

    /// <summary>Returns to the files from before the attempt.</summary>
    public ImmutableArray<FileError> Undo()
    {
        var attempt = _state.Attempt!;
        // Otherwise a crash could leave the old files with a record that vouches for the new ones.
        if (attempt.IsVerified) Save(_state with { Attempt = attempt with { IsVerified = false } });
        if (Store.FindContent(attempt.After) is not { } failed)
        {
            Save(_state with { Attempt = null, OverwritesAll = true });
            return [];
        }

        var errors = context.Local.Restore(failed, Store.FindContent(attempt.Before));
        if (!errors.IsEmpty) return errors;
        Save(_state with { Attempt = null });
        context.Local.Complete(Store.FindContent(_state.Manifest) ?? failed with { Files = [] });
        return [];
    }

    private ImmutableArray<FileError> Install(FileSetContent? previous, FileSetContent target, string manifest,
        string? rolloutId, RehearsalPlan? plan = null)
    {
        var attempt = new Attempt(previous is null ? null : Store.Add(previous), manifest, rolloutId);
        Save(_state with { Attempt = attempt });
        var errors = context.Local.Apply(previous, target, plan);
        if (errors.IsEmpty) Save(_state with { Attempt = attempt with { IsVerified = true } });
        return errors;
    }

    private void Save(Installation state)
    {
        Store.WriteInstallation(name, state);
        _state = state;
    }

    // A file that is equal in both versions is not written, so one that must be is removed from the previous version.
    private FileSetContent? WithoutOverwritten(
        FileSetContent? installed, FileSetContent target, bool all, ImmutableArray<string> paths)
    {
        if (installed is null || (!all && paths.IsEmpty)) return installed;
        var overwritten = Differing(target, installed.Files.Intersect(target.Files)
            .Where(file => all || paths.Contains(file.Path)));
        return installed with { Files = installed.Files.RemoveAll(file => overwritten.Contains(file.Path)) };
    }

    // The files that would be written or deleted, and whose content on disk is in neither version.
    private List<string> FindEndangered(FileSetContent? previous, FileSetContent target)
    {
        var before = previous?.Files ?? [];
        var paths = Differing(target, target.Files.Except(before));
        paths.AddRange(before.Where(static file => file.Origin != FileOrigin.User).Select(static file => file.Path)
            .Except(target.Files.Select(static file => file.Path)));
        paths.ExceptWith(Matching(target, [.. before.Where(file => paths.Contains(file.Path))]));
        return [.. paths.Where(Store.Disk.Exists).Order(StringComparer.Ordinal)];
    }

    private ImmutableArray<FileError> FindProtected(
        FileSetContent? installed, FileSetContent? committed, FileSetContent target, FileChange change)
    {
        if (change.OverwritesAll || FindEndangered(installed, target) is not { Count: > 0 } endangered) return [];
        var managed = (committed?.Files ?? []).ToDictionary(static file => file.Path);
        // The change is not the cause of what this node has yet to catch up with, nor of leftover generated files.
        var exempt = target.Files
            .Where(file => managed.TryGetValue(file.Path, out var old) ? old == file : file.Origin != FileOrigin.User)
            .Select(static file => file.Path).Concat(change.Overwrite).Concat(Matching(target, change.Originals));
        return [.. endangered.Except(exempt).Select(path => context.Error(managed.GetValueOrDefault(path) switch
        {
            null => "this node has a different copy of the file; choose the one to keep with "
                + $"'ha-agent files adopt {path} --from NODE'",
            { Origin: FileOrigin.User } => "the file was edited on disk; keep the edit with 'ha-agent files adopt "
                + $"{path} --from {context.Node}', or discard it with 'ha-agent files overwrite {path}'",
            _ => $"the generated file was edited on disk; discard the edit with 'ha-agent files overwrite {path}'",
        }, path))];
    }

    private HashSet<string> Differing(FileSetContent set, IEnumerable<ManagedFile> files) =>
        [.. context.Local.FindDrift(set with { Files = [.. files] })];

    private IEnumerable<string> Matching(FileSetContent set, ImmutableArray<ManagedFile> files) =>
        files.Select(static file => file.Path).Except(Differing(set, files));
}
