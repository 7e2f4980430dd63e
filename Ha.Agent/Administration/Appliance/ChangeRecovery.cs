using Ha.Agent.Linux.Hosting;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.State;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Administration.Appliance;

/// <summary>
/// Stores the last change that this node has begun, and ends it after an interruption. Its first step decides: if
/// that was committed the others follow, and otherwise nothing stays.
/// </summary>
internal sealed class ChangeRecovery(AgentPaths paths, ChangeSteps steps, Func<ConfigurationHistory> history)
{
    private const int MaxBytes = 16 << 20;

    private readonly string file = Path.Join(paths.StateDirectory, AgentPaths.SettingsDirectory, "apply.json");

    public void Store(BegunChange change)
    {
        // After a power loss, the later steps need their content.
        steps.Sets.Blobs.Flush();
        Directory.CreateDirectory(Path.GetDirectoryName(file)!, PrivateFile.DirectoryMode);
        StateFile.Replace(
            file, JsonSerializer.SerializeToUtf8Bytes(change, BegunJson.Default.BegunChange), PrivateFile.Mode);
    }

    /// <summary>A change that has failed must not be completed.</summary>
    public void Forget() => FileErrors.Ignore(() => File.Delete(file));

    /// <returns>A warning for each set that could not follow.</returns>
    /// <exception cref="RejectedException">The change was not applied, or its outcome is not known yet.</exception>
    public ApplyResult Conclude(string id, CancellationToken limit)
    {
        if (BegunJson.Default.BegunChange.ParseOrDefault(StateFile.Read(file, MaxBytes)) is not { } change
            || change.Id != id) throw new RejectedException(ChangeRejectionKind.NotFound, "no step is recorded");

        var (sets, cluster) = (steps.Sets, steps.Sets.Overview.Cluster);
        RejectedException.ThrowIf(sets.Unavailable());
        var isCommitted = change.After is null ? change.Separate[0].IsCommitted(sets)
            : change.IsAdopted(history().Records.Select(static record => record.Document));
        // An absent node may have committed it.
        if (cluster.IsReconfiguring || (!isCommitted && cluster.Members.Length < cluster.Nodes.Length)
            || change.Separate.Any(files => sets.Latest(files.Change.Set)?.State == RolloutState.Running))
            throw new RejectedException(ChangeRejectionKind.Unavailable, "the outcome is not known yet");

        if (isCommitted) return new([], [], [.. change.Separate.SelectMany(files => Complete(files, limit))]);

        // The files of a trial are committed before its configuration. A later version may rely on them.
        if ($"{steps.ActiveVersion()}" == change.Basis)
        {
            foreach (var files in change.Attached.Where(files => files.IsCommitted(sets)))
                steps.Run(files.Reversal, limit);
        }

        throw new RejectedException(ChangeRejectionKind.Conflict, "the cluster has not adopted the change");
    }

    private string[] Complete(BegunFiles files, CancellationToken limit)
    {
        if (files.IsCommitted(steps.Sets)) return [];
        if (!files.IsUntouched(steps.Sets)) return [$"the file set {files.Change.Set} has changed meanwhile"];
        try
        {
            steps.Run(files.Change, limit);
            return [];
        }
        catch (RejectedException failure) when (failure.Rejection.Kind != ChangeRejectionKind.Unavailable)
        {
            return [$"the change of the file set {files.Change.Set} has failed"];
        }
    }
}
