using Ha.Agent.Linux.Interop;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>Responds to the control method <c>files</c>.</summary>
/// <param name="findEdit">The rollout of a service's change that was submitted on this node.</param>
/// <param name="review">The warnings about a change's content.</param>
internal sealed class FileRequests(
    FileSets sets, Func<string, Rollout?>? findEdit = null, Func<FileChange, IEnumerable<string>>? review = null)
{
    /// <summary>Responds to an actor's request. It may block for a validation or for a peer's disk.</summary>
    public ControlReply Respond(ControlRequest control, string actor)
    {
        var reply = new ControlReply { Id = control.Id };
        if (control.Files is not { } request || !Enum.IsDefined(request.Action))
            return reply with { Error = "method files needs the field files with an action" };
        try
        {
            return request.Action switch
            {
                FileAction.List => reply with { Files = List() },
                FileAction.Get => reply with { Files = Get(request) },
                FileAction.History => reply with { Files = History(request) },
                FileAction.Diff => reply with { Files = request.Node is null ? Diff(request) : Drift(request) },
                FileAction.Validate => reply with { Files = Validate(new(sets, request, actor), control.Force) },
                FileAction.Rollout => reply with { Rollout = Find(request) },
                FileAction.Add => Submit(static change => change.Add()),
                FileAction.Put => Submit(static change => change.Put()),
                FileAction.Remove => Submit(static change => change.Remove()),
                FileAction.Rollback => Submit(static change => change.Rollback()),
                FileAction.Adopt => Submit(static change => change.Adopt()),
                FileAction.Overwrite => Submit(static change => change.Overwrite()),
            };
        }
        catch (RejectedException rejected)
        {
            return reply with { Rejection = rejected.Rejection };
        }
        catch (Exception error) when (RevisionStore.IsFailure(error))
        {
            var detail = $"the store of managed files on {sets.Node} failed: {error.Message}";
            return reply with { Rejection = new() { Kind = ChangeRejectionKind.Unavailable, Detail = detail } };
        }

        ControlReply Submit(Func<RequestedChange, FileChange> build)
        {
            RejectedException.ThrowIf(sets.Unavailable());
            var change = build(new RequestedChange(sets, request, actor)) with { IsRehearsed = control.Force != true };
            var warnings = WarningsOf(change);
            return sets.Submit(change).AddTo(reply, warnings);
        }
    }

    public static ImmutableArray<string> FindRisks(FileChange change) =>
    [
        .. change.Edits.Select(static edit => Path.GetDirectoryName(edit.File?.Path)).OfType<string>().Distinct()
            .Select(ForeignWriter.On).OfType<ForeignWriter>().Distinct()
            .Select(static writer => $"{writer.Why}, so a link there could redirect the agent's writes. "
                + $"Run '{writer.Command}' on every node."),
    ];

    private ImmutableArray<string> WarningsOf(FileChange change) =>
        FindRisks(change).AddRange(review?.Invoke(change) ?? []);

    private Rollout Find(FileRequest request) =>
        findEdit?.Invoke(request.RolloutId ?? "") ?? sets.Find(request.RolloutId ?? "") ?? throw RequestedSet.NotFound(
            "the rollout is unknown, or this agent has restarted since; see 'ha-agent files history'");

    private FileReply List() => new() { Sets = [.. sets.All().Select(Describe)] };

    private FileSet Describe(FileSetContent content)
    {
        var overview = sets.Overview;
        var set = overview[content.Name];
        return new FileSet
        {
            Name = content.Name, Definition = content.Definition, Version = set.Head?.Version ?? 0,
            Files = set.Content?.Files ?? [], Unmanaged = sets.Local.Unmanaged(content),
            Nodes = [.. overview.Cluster.Nodes.Select(node => set.Describe(node, overview.Cluster))],
            Rollout = sets.Latest(content.Name), Conflict = set.Conflict,
        };
    }

    private FileReply Get(FileRequest request)
    {
        var set = new RequestedSet(sets, request);
        var file = set.At(request.Version).Files.FirstOrDefault(other => other.Path == set.Path)
            ?? throw set.NotManaged();
        if (!file.IsSecret) return new() { File = file, Content = sets.Blobs.Read(file.Hash) };
        throw new RejectedException(ChangeRejectionKind.Forbidden,
            $"{file.Path} contains a private key or credentials, so it can be replaced but not read");
    }

    private FileReply History(FileRequest request) => new()
    {
        History = [.. (new RequestedSet(sets, request).Overview.Head?.History ?? []).Select(static entry =>
            entry.Kind != VersionKind.Superseded ? entry.Summary
                : entry.Summary with { Reason = $"(superseded) {entry.Summary.Reason}".TrimEnd() })],
    };

    private FileReply Diff(FileRequest request)
    {
        var set = new RequestedSet(sets, request);
        var after = Files(request.ToVersion);
        // With a path, the last change is the last one of that file.
        var before = Files(request.Version ?? set.VersionsBefore(request.ToVersion)
            .FirstOrDefault(earlier => request.Path is null || !Files(earlier).SequenceEqual(after)));
        if (request.Path is not null && before.Count + after.Count == 0) throw set.NotManaged();
        return new() { Differences = FileComparison.Of(sets.Blobs, before, after) };

        List<ManagedFile> Files(long? version) =>
            [.. set.At(version).Files.Where(file => RequestedSet.IsWithin(file.Path, request.Path ?? "/"))];
    }

    private FileReply Drift(FileRequest request)
    {
        var set = new RequestedSet(sets, request);
        var paths = set.DriftPaths;
        var before = set.Content.Files.IntersectBy(paths, static file => file.Path).ToList();
        if (request.Path is { } unmanaged && before.Count == 0)
        {
            set.CheckEditable(unmanaged);
            before.AddRange(set.ReadDisk(sets.Node, paths));
        }

        return new() { Differences = FileComparison.Of(sets.Blobs, before, set.ReadDisk(set.Node, paths)) };
    }

    private FileReply Validate(RequestedChange requested, bool? force)
    {
        var (change, committed) = (requested.Put() with { IsRehearsed = force != true }, requested.Set.Content);
        var proposed = FileEdits.Apply(committed, change.Edits);
        if (FileEdits.CheckLimits(proposed) is { } excess)
            throw new RejectedException(ChangeRejectionKind.TooLarge, excess);
        return new()
        {
            Warnings = WarningsOf(change),
            // A local error needs no rollout, so it is found in maintenance mode and without quorum too.
            Errors = sets.Local.Validate(committed, proposed) is [_, ..] local ? local : sets.Check(change),
            Differences = FileComparison.Of(sets.Blobs, [.. committed.Files, .. change.Originals], proposed.Files),
        };
    }
}
