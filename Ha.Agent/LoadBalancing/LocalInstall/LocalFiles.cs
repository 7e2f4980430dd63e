using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Rehearsals;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.LocalInstall;

/// <summary>Validates, installs and restores versions of file sets on this node.</summary>
/// <param name="journals">The directory of the <see cref="UndoJournal"/>s.</param>
internal sealed class LocalFiles(LocalServices host, BlobStore blobs, string journals, RequestSender send) : ILocalFiles
{
    private const int MaxEvidence = 5;

    private readonly DiskFiles disk = new(blobs);

    public ImmutableArray<FileError> Validate(FileSetContent? previous, FileSetContent proposed) => Guarded(() =>
    {
        var (service, writes) = (ServiceOf(proposed), WritesOf(previous, proposed));
        if (writes.Count == 0) return service.Validate();
        var change = GeneratedChanges(proposed, writes);
        var validate = HaproxyOf(proposed.Definition) is { } haproxy
            ? haproxy.Rollout.PlanValidation(change) : _ => service.Validate();
        if (validate is null) return [];
        // Without the privilege, only the validation between installation and reload remains.
        ImmutableArray<FileError> errors = [];
        return StagedView.TryRun(writes, disk, view => errors = validate(view)) ? errors : [];
    });

    public ImmutableArray<FileError> Foresee(FileSetDefinition definition, RehearsalPlan plan) => Guarded(() =>
    {
        if (HaproxyOf(definition) is not { Settings: var settings } haproxy) return [];
        var servers = new ServerRehearsal(
            new(host.Programs), new(settings, settings.Generated, settings.EnvironmentWith(host.Environment)));
        return Regressions(
            new Rehearsal(plan, host, haproxy, send).FindForeseen().Concat(servers.FindWorse(plan.Servers)));
    });

    public ImmutableArray<FileError> Apply(
        FileSetContent? previous, FileSetContent target, RehearsalPlan? plan = null) => Guarded(() =>
    {
        if (plan is null || HaproxyOf(target.Definition) is not { IsRunning: true } haproxy)
            return Install(previous, target);
        var rehearsal = new Rehearsal(plan, host, haproxy, send);
        rehearsal.Begin(IsActive(target.Definition));
        var errors = Install(previous, target);
        if (!errors.IsEmpty || !rehearsal.FindsWorse()) return errors;
        // Only the previous files can show that the change is the cause.
        if (Restore(target, previous) is { IsEmpty: false } stuck) return stuck;
        return rehearsal.Confirm() is [_, ..] evidence ? Regressions(evidence) : Install(previous, target);
    });

    public ImmutableArray<FileError> Restore(FileSetContent failed, FileSetContent? previous) => Guarded(() =>
        ServiceOf(previous ?? failed).Load(() => UndoJournal.Of(journals, failed.Name).Undo(failed)));

    public void Complete(FileSetContent installed)
    {
        HaproxyOf(installed.Definition)?.State.EndRollout();
        UndoJournal.Of(journals, installed.Name).Discard();
    }

    public ImmutableArray<FileError> Recover() => Guarded(() =>
    {
        foreach (var directory in Directory.Exists(journals) ? Directory.GetDirectories(journals) : [])
            new UndoJournal(directory).Recover();
        return [];
    });

    // The mode of a generated file cannot be adopted, and must not block a certificate's renewal.
    public ImmutableArray<string> FindDrift(FileSetContent installed) =>
    [
        .. installed.Files.Where(file => file.Origin == FileOrigin.User ? !disk.Has(file) : !disk.HasContent(file))
            .Select(static file => file.Path),
    ];

    public ImmutableArray<ManagedFile> FindDamage(FileSetContent installed, bool isStart = false) =>
        [.. installed.Files.Where(file => FileErrors.OrDefault(() => disk.IsDamaged(file, isStart)))];

    public ImmutableArray<FileError> Rewrite(FileSetContent files, bool reloads) => Guarded(() =>
    {
        disk.Write(WritesOf(previous: null, files));
        if (!reloads) return [];
        var errors = ServiceOf(files).Load(static () => true);
        HaproxyOf(files.Definition)?.State.EndRollout();
        return errors;
    });

    public ChangeRejection? CheckDefinition(FileSetDefinition definition) =>
        FileAdmission.CheckDefinition(definition, host.Configuration());

    public ChangeRejection? CheckPath(FileSetDefinition definition, string path) => AdmissionOf(definition).Check(path);

    public ImportResult Import(FileSetDefinition definition, string path, bool withLoaded = true) =>
        AdmissionOf(definition).Import(path, withLoaded, disk);

    public ImmutableArray<FileSetContent> ImplicitSets() =>
    [
        .. from resource in host.Configuration().Groups.SelectMany(static g => g.Resources).Where(HaproxySettings.Knows)
           let settings = host.Haproxies.SettingsOf(resource.Id)
           where settings is not null
           select new FileSetContent(
               resource.Id, new() { Resource = resource.Id, Directories = [.. settings.Directories] }, []),
    ];

    public ImmutableArray<string> Unmanaged(FileSetContent content) =>
        [.. AdmissionOf(content.Definition).Addable.Except(content.Files.Select(static file => file.Path))];

    public GeneratedLayout? LayoutOf(string resource) =>
        host.Haproxies.SettingsOf(resource) is ({ Unit: null } or { Command: not null }) and var settings
            ? settings.Generated : null;

    public bool IsActive(FileSetDefinition definition) => host.Serves(definition.Resource);

    private ImmutableArray<FileError> Install(FileSetContent? previous, FileSetContent target)
    {
        var hasEdits = target.Files.Except(previous?.Files ?? []).Any(static file => file.Origin == FileOrigin.User);
        var writes = WritesOf(previous, target);
        return HaproxyOf(target.Definition)?.Rollout.Load(Write, hasEdits ? null : GeneratedChanges(target, writes))
            ?? ServiceOf(target).Load(Write);

        bool Write()
        {
            UndoJournal.Of(journals, target.Name).Install(target, writes, disk);
            // An adopted edit is on disk already, but the service may not have loaded it.
            return writes.Count > 0 || (hasEdits && previous is { Files.IsEmpty: false });
        }
    }

    private ImmutableArray<FileError> Regressions(IEnumerable<string> evidence) =>
    [
        .. evidence.Distinct(StringComparer.Ordinal).Take(MaxEvidence)
            .Select(text => new FileError { Node = host.Node, Message = text, IsRegression = true }),
    ];

    private HaproxyInstance? HaproxyOf(FileSetDefinition definition) =>
        definition.Resource is { } resource ? host.Haproxies.Find(resource) : null;

    private List<GeneratedChange>? GeneratedChanges(FileSetContent set, List<FileWrite> writes) =>
        HaproxyOf(set.Definition) is { } haproxy ? GeneratedChange.Of(writes, haproxy.Settings.Generated, blobs) : null;

    private IFileService ServiceOf(FileSetContent set) =>
        (IFileService?)HaproxyOf(set.Definition)?.Rollout ?? new CommandService(set, host);

    private FileAdmission AdmissionOf(FileSetDefinition definition) => new(definition, HaproxyOf(definition),
        new(host.Haproxies.All.Select(static haproxy => haproxy.Settings.Generated.Directory)));

    private List<FileWrite> WritesOf(FileSetContent? previous, FileSetContent target)
    {
        var confinement = new Confinement(target.Definition.Directories);
        var before = previous?.Files ?? [];
        var removed = before.Where(static file => file.Origin != FileOrigin.User).Select(static file => file.Path)
            .Except(target.Files.Select(static file => file.Path));
        return
        [
            .. target.Files.Except(before).Select(DiskFiles.NoWiderThanOnDisk).Where(file => !disk.Has(file))
                .Select(file => new FileWrite(confinement.Locate(file.Path), file)),
            .. removed.Select(path => new FileWrite(confinement.Locate(path), File: null)),
        ];
    }

    private ImmutableArray<FileError> Guarded(Func<ImmutableArray<FileError>> operation)
    {
        try
        {
            return operation();
        }
        catch (Exception error) when (RevisionStore.IsFailure(error))
        {
            return [new() { Node = host.Node, Message = error.Message }];
        }
    }
}
