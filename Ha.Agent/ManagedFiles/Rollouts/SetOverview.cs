using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>One set after a step of the protocol, for other threads.</summary>
/// <param name="Head">The committed revision; null before the first.</param>
/// <param name="Statuses">The states of the members that have reported one.</param>
/// <param name="HasFailedConfiguration">Whether this node has failed to roll out the configuration.</param>
/// <param name="HasTriedMerge">Whether the changes that are still not in use need a user.</param>
internal sealed record SetOverview(Revision? Head, FileSetContent? Content,
    ImmutableDictionary<string, SetStatus> Statuses, bool HasFailedConfiguration, bool HasTriedMerge = false)
{
    /// <summary>A set that has never been changed.</summary>
    public static SetOverview Unused { get; } = new(null, null, ImmutableDictionary<string, SetStatus>.Empty, false);

    /// <summary>What the other side of an open conflict has in the files of users.</summary>
    /// <remarks>Each edit expects the file in use, so that a choice that waits in a queue undoes no change.</remarks>
    public List<FileEdit> Conflicts => field ??= Head?.Conflict is null ? []
        : [.. FileValues.Of(Head, Content).Unused(Content).Where(value => FileEdits.IsOfUser(Content!, value))
            .Select(value => new FileEdit(value.Path, value.File,
                Content!.Files.FirstOrDefault(file => file.Path == value.Path)?.Hash ?? FileEdit.Absent))];

    /// <summary>The certificates of the other side that wait for a rollout of the merge.</summary>
    public List<string> PendingCertificates => field ??= Head?.IsMerging != true ? []
        : [.. FileValues.Of(Head, Content).Unused(Content)
            .Where(static value => value.File?.Origin == FileOrigin.Certificates).Select(static value => value.Path)];

    /// <summary>The superseded version that needs a user's decision; null if there is none.</summary>
    public FileSetVersion? Conflict => Head?.Find(Head.Conflict)?.Summary is not { } lost ? null
        : Conflicts.Count > 0 ? lost with { Changed = [.. Conflicts.Select(static edit => edit.Path)] }
        : Head.IsMerging == true ? null : lost;

    /// <summary>The state of a node, as users see it.</summary>
    public FileSetNode Describe(string node, ClusterConditions cluster)
    {
        var status = Statuses.GetValueOrDefault(node);
        return new FileSetNode
        {
            Node = node, Version = status?.Installed, Drifted = status?.Drifted ?? [],
            Problem = status?.Problem switch
            {
                null => null,
                { Path: null } error => error.Message,
                { Line: null } error => $"{error.Path}: {error.Message}",
                var error => $"{error.Path}:{error.Line}: {error.Message}",
            },
            State = status switch
            {
                _ when cluster.Unsupported.Contains(node) => FileSetState.Unsupported,
                _ when !cluster.Members.Contains(node) => FileSetState.Offline,
                { Problem: not null } => FileSetState.Failed,
                { IsSettled: false } or { Progress: not null } => FileSetState.Updating,
                _ when status?.Head != Head?.Hash => FileSetState.Updating,
                { Drifted.IsEmpty: false } => FileSetState.Drifted,
                _ => FileSetState.Current,
            },
        };
    }

    /// <summary>The problems that a node reports. The coordinator adds those of the whole set.</summary>
    public IEnumerable<ServiceFinding> Findings(string node, bool isCoordinator)
    {
        if (!Statuses.TryGetValue(node, out var own)) yield break;
        if (own.Drifted is [var path, ..])
        {
            yield return Finding(ServiceFinding.FileDrift,
                RolloutMessages.FileDriftProblem(node, path, own.Drifted.Length - 1),
                Content?.Files.Any(file => file.Path == path && file.Origin != FileOrigin.User) == true
                    ? RolloutMessages.FileDriftRemedyForGenerated(path)
                : Head?.Conflict is null ? RolloutMessages.FileDriftRemedy(own.Name, node)
                : RolloutMessages.FileDriftRemedyForPath(path, node));
        }

        if (own.Problem is not null)
        {
            yield return Finding(ServiceFinding.FilesOutdated, RolloutMessages.FilesOutdatedProblem(own.Name, node),
                RolloutMessages.FilesFailureRemedy());
        }

        if (HasFailedConfiguration)
        {
            yield return Finding(ServiceFinding.ServicesNotApplied, RolloutMessages.FilesNotGeneratedProblem(own.Name),
                RolloutMessages.FilesFailureRemedy());
        }

        if (isCoordinator && HasTriedMerge && PendingCertificates.Count > 0)
        {
            yield return Finding(ServiceFinding.FilesOutdated,
                MergeMessages.MergeCertificatesPending(own.Name, NameList.Of(PendingCertificates)),
                RolloutMessages.FilesFailureRemedy());
        }

        if (isCoordinator && Conflict is { Version: var version } && (Head!.IsMerging != true || HasTriedMerge))
        {
            var paths = NameList.Of(Conflicts.ConvertAll(static edit => edit.Path));
            yield return Finding(ServiceFinding.FileConflict, Conflicts.Count == 0
                    ? RolloutMessages.FileConflictProblem(own.Name, version)
                    : MergeMessages.MergeFileConflict(own.Name, paths, version),
                RolloutMessages.FileConflictRemedy(own.Name, version));
        }

        ServiceFinding Finding(string kind, Message problem, Message remedy) =>
            new(node, Content?.Definition.Resource ?? own.Name, kind, problem.Text, remedy.Text);
    }
}

/// <summary>All sets after a step of the protocol, for other threads.</summary>
/// <param name="IsLeader">Whether this node leads rollouts, has the newest versions, and may change them.</param>
/// <param name="IsCatchingUp">Whether this node has yet to fetch what was committed while it was away.</param>
/// <param name="CanMerge">Whether every member can take part in a merge; null if unknown.</param>
internal sealed record StoreOverview(ClusterConditions Cluster, ImmutableDictionary<string, SetOverview> Sets,
    bool IsLeader, bool IsCatchingUp, bool? CanMerge)
{
    public SetOverview this[string set] => Sets.TryGetValue(set, out var overview) ? overview : SetOverview.Unused;
}
