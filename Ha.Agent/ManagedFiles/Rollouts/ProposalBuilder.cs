using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Rehearsals;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>The revision that a change leads to. Without a revision and without errors, nothing changes.</summary>
/// <param name="Change">The blob of the change.</param>
/// <param name="Errors">Why the change is impossible.</param>
internal sealed record Proposal(Revision? Revision, string Change, ImmutableArray<FileError> Errors)
{
    /// <summary>As <see cref="RehearsalPlan.SendsRequests"/>.</summary>
    public bool SendsRequests { get; init; }
}

/// <summary>Applies a change to the committed version, and generates files. It runs as a scheduled task.</summary>
/// <param name="active">The configuration before the change; null if it is unknown.</param>
internal sealed class ProposalBuilder(RolloutContext context, Revision? head, FileSetContent? committed,
    DateTimeOffset now, ConfigurationDocument? active)
{
    private const int MaxChangedPaths = 50;
    private const int MaxChangedCharacters = 4000;

    private readonly FileValues values = FileValues.Of(head, committed);

    /// <summary>Builds the proposal. Without a configuration, the generated files stay as they are.</summary>
    public Proposal Build(string rolloutId, FileChange change, ConfigurationDocument? configuration)
    {
        var open = values.Unused(committed).Where(value => FileEdits.IsOfUser(committed!, value))
            .Select(static value => value.Path).ToList();
        if (!change.EndsConflict && change.Edits.FirstOrDefault(edit => open.Contains(edit.Path)) is { } disputed)
        {
            return Without(context.Error("nodes that were out of contact both changed the file; choose one version "
                + "first, as 'ha-agent status' describes", disputed.Path));
        }

        // An edit that changes nothing must not conflict with another node's later change.
        var files = (committed?.Files ?? []).ToDictionary(static file => file.Path);
        var decided = change.Edits.Where(edit => edit.File != files.GetValueOrDefault(edit.Path))
            .Select(static edit => edit.Path).Concat(change.EndsConflict ? open : []);
        return Build(rolloutId, change, configuration, new([.. decided], EndsMerge: false));
    }

    /// <summary>Generates the files. A merged service may need a certificate that the other side has removed.</summary>
    public Proposal BuildConfiguration(string rolloutId, ConfigurationDocument configuration, FileChange change) =>
        Build(rolloutId, head is not { IsMerging: null } ? change : change with
        {
            Edits = [.. change.Edits.UnionBy(Certificates(configuration), static edit => edit.Path)],
        }, configuration);

    /// <summary>Puts the other side's changes into use, except those that conflict with this side's.</summary>
    /// <param name="configuration">Without one, the merge stays open, because services may need any certificate.
    /// </param>
    public Proposal BuildMerge(string rolloutId, ConfigurationDocument? configuration, MergeScope scope)
    {
        var (content, withUserFiles) = (committed!, scope == MergeScope.All);
        var inUse = content.Files.ToDictionary(static file => file.Path, StringComparer.Ordinal);
        var certificates = Certificates(configuration).FindAll(edit => withUserFiles || edit.File is not null);
        var replacing = scope < MergeScope.FirstReplacement ? []
            : certificates.FindAll(edit => inUse.TryGetValue(edit.Path, out var file) && file != edit.File);
        var declined = replacing.Take(scope == MergeScope.WithoutReplacement ? 1 : 0).ToList();
        certificates = [.. certificates.Except(replacing.Skip(1))
            .Select(edit => declined.Contains(edit) ? edit with { File = inUse[edit.Path] } : edit)];
        var replaced = values.Unused(content)
            .Where(value => withUserFiles && FileEdits.IsOfUser(content, value) && values.Replaces(content, value.Path))
            .Select(static value => new FileEdit(value.Path, value.File)).ToList();
        var change = new FileChange(content.Name, Revision.ClusterAuthor,
            $"merged the changes of version {head!.Conflict}", [.. certificates, .. replaced])
        {
            // A node of the other side has kept its own copy of a file that this side lacks.
            Overwrite = [.. replaced.Select(static edit => edit.Path)
                .Except(inUse.Keys)],
            // Services alone have been rehearsed as a change of the configuration, which is adopted by now.
            IsRehearsed = scope != MergeScope.WithoutReplacement
                && certificates.Concat(replaced).Any(edit => edit.File != inUse.GetValueOrDefault(edit.Path)),
        };
        var isComplete = withUserFiles
            && (configuration is not null || !context.Local.ImplicitSets().Any(set => set.Name == content.Name));
        return Build(rolloutId, change, withUserFiles ? configuration : null,
            new([.. certificates.Select(static edit => edit.Path)], isComplete, IsAutomatic: true)
            {
                Declines = declined.Count > 0,
            });
    }

    private Proposal Build(string rolloutId, FileChange change, ConfigurationDocument? configuration, Decision decision)
    {
        var isConfiguration = RecentRollouts.ConfigurationOf(rolloutId) is not null;
        var haproxy = context.Local.ImplicitSets().FirstOrDefault(set => set.Name == change.Set);
        if ((haproxy?.Definition ?? change.Definition ?? committed?.Definition) is not { } definition)
            return isConfiguration ? Without() : Without(context.Error($"file set {change.Set} does not exist"));
        var before = new FileSetContent(change.Set, definition, committed?.Files ?? []);
        if (FileEdits.FindOutdated(before, change.Edits) is { } outdated)
            return Without(context.Error(FileEdits.Outdated, outdated));
        var after = FileEdits.Apply(before, change.Edits);
        if (haproxy is not null && configuration is not null)
        {
            var generation = context.Effects.Generate(configuration, after);
            if (!generation.Errors.IsDefaultOrEmpty) return Without(generation.Errors);
            after = WithGenerated(after, generation.Files);
        }

        if (FileEdits.CheckLimits(after) is { } excess) return Without(context.Error(excess));
        var isForced = change.OverwritesAll || !change.Overwrite.IsEmpty || decision.EndsMerge || decision.Declines
            || (change.EndsConflict && head?.Conflict is not null);
        if (!isForced && after.Files.SequenceEqual(before.Files)
            && (change.Definition is null || context.Store.Add(after) == head?.Manifest)) return Without();

        if (haproxy is not null && change.IsRehearsed)
            change = change with { Rehearsal = PlanRehearsal(change, before, after, configuration) };
        var revision = (head ?? new Revision([], [], 0, now)) with
        {
            Configuration = configuration?.Version ?? head?.Configuration,
            IsMerging = decision.EndsMerge ? null : head?.IsMerging,
        };
        ImmutableArray<FileEdit> originals =
            [.. change.Originals.Select(static file => new FileEdit(file.Path, file, FileEdit.Absent))];
        if (!originals.IsEmpty && FileEdits.FindOutdated(before, originals) is null)
        {
            var found = FileEdits.Apply(before, originals);
            revision = Append(revision, "", change with { Reason = "as found on disk" }, before, found);
            before = found;
        }

        var next = decision.IsAutomatic ? values.Choose(decision.Paths, after, context.Writer, revision.Version + 1)
            : values.With(decision.Paths, after, context.Writer, revision.Version + 1).Including(Unmerged());
        // Having no unused values is not enough: a conflict that an older release has recorded never has any.
        var isResolved = (change.EndsConflict || decision.EndsMerge) && revision.IsMerging != true
            && !next.Unused(after).Exists(value => FileEdits.IsOfUser(after, value));
        revision = revision with { Values = next.Pack(after), Conflict = isResolved ? null : revision.Conflict };
        return new Proposal(context.Store.Add(Append(revision, rolloutId, change, before, after)),
            context.Store.Add(change with { Edits = [] }, RolloutJson.Default.FileChange), [])
        {
            // HAProxy may restart for its first generated files, which a dry run must not cause.
            SendsRequests = change.Rehearsal is { SendsRequests: true } && HasServices(before) == HasServices(after),
        };
    }

    private static Proposal Without(params ImmutableArray<FileError> errors) => new(null, "", errors);

    private static bool HasServices(FileSetContent content) =>
        content.Files.Any(static file => file.Origin == FileOrigin.Services);

    private RehearsalPlan? PlanRehearsal(
        FileChange change, FileSetContent before, FileSetContent after, ConfigurationDocument? configuration)
    {
        var written = after.Files.Except(before.Files).ToList();
        var paths = written.Select(static file => file.Path).ToHashSet(StringComparer.Ordinal);
        var layout = context.Local.LayoutOf(change.Set);
        return RehearsalPlan.Of(ServicesIn(active), ServicesIn(configuration ?? active),
            hasUserFiles: written.Exists(static file => file.Origin == FileOrigin.User),
            name => layout is not null && paths.Contains(layout.Certificate(name)));

        ImmutableArray<ServiceDefinition> ServicesIn(ConfigurationDocument? document) =>
            document is null ? [] : new ServiceTopology(document).ServicesOf(change.Set);
    }

    // No operator has seen the other side's certificates while their merge waits for a retry.
    private IEnumerable<FileValue> Unmerged() => head is not { IsMerging: true } ? []
        : values.Unused(committed).Where(value => value.File is not null && !FileEdits.IsOfUser(committed!, value));

    private List<FileEdit> Certificates(ConfigurationDocument? configuration) =>
        [.. context.Effects.MergeCertificates(new(committed!, values,
            head!.History.Select(entry => context.Store.FindContent(entry.Manifest)).OfType<FileSetContent>()
                .Select(WithoutErased),
            Restored(), configuration, now))];

    private FileSetContent WithoutErased(FileSetContent content) =>
        content with { Files = content.Files.RemoveAll(file => !context.Store.Disk.HasBlob(file.Hash)) };

    private HashSet<FileValue> Restored()
    {
        var disputed = values.Unused(committed).SelectMany(unused => values[unused.Path])
            .ToLookup(static value => value.File);
        return disputed.Count == 0 ? [] : [..
            from entry in head!.History
            where entry.Kind != VersionKind.Superseded
            from file in context.Store.FindContent(entry.Manifest)?.Files ?? []
            from value in disputed[file]
            where value.Version > entry.Summary.Version
            select value];
    }

    private FileSetContent WithGenerated(FileSetContent content, ImmutableArray<GeneratedFile> generated) =>
        FileEdits.Apply(
            content with { Files = content.Files.RemoveAll(static file => file.Origin == FileOrigin.Services) },
            generated.Select(file => new FileEdit(file.Path, new ManagedFile
            {
                Path = file.Path, Hash = context.Store.Disk.AddBlob(file.Content), Size = file.Content.Length,
                Origin = FileOrigin.Services, IsSecret = file.IsSecret, Mode = file.Mode,
            })));

    private Revision Append(
        Revision revision, string rolloutId, FileChange change, FileSetContent before, FileSetContent after)
    {
        var written = after.Files.Except(before.Files).ToList();
        var changed = written.Concat(before.Files.Except(after.Files)).ToList();
        var kind = change is { Edits.IsEmpty: true, Definition: null } ? VersionKind.Derived
            : changed.Exists(static file => file.Origin == FileOrigin.User) ? VersionKind.User : VersionKind.Submitted;
        var length = 0;
        var summary = new FileSetVersion
        {
            Version = revision.Version + 1, At = now, Author = change.Author, Reason = change.Reason,
            Changed = [.. changed.Select(static file => file.Path).Union(change.Overwrite).Order(StringComparer.Ordinal)
                .Take(MaxChangedPaths).TakeWhile(path => (length += path.Length) <= MaxChangedCharacters)],
        };
        return revision.Append(new HistoryEntry(
            summary, kind, rolloutId, context.Writer, context.Store.Add(after), written.Sum(static file => file.Size))
        {
            PartOf = change.PartOf,
        });
    }

    /// <param name="Paths">The paths whose values the version replaces.</param>
    private sealed record Decision(ImmutableArray<string> Paths, bool EndsMerge, bool IsAutomatic = false)
    {
        /// <summary>Whether it keeps a file against the other side's, which needs a version too.</summary>
        public bool Declines { get; init; }
    }
}
