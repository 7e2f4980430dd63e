using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>
/// Stores the result of the <see cref="ServiceMigration"/> as a version of the configuration. The generated files have
/// that result already, so a delay changes nothing for clients. Belongs to one thread.
/// </summary>
internal sealed class PendingMigration(
    ServiceHost host, ServiceGenerator files, ConfigurationEditor editor, ClusterFacts facts, Action<string> warn)
{
    /// <summary>The author of the migrated version.</summary>
    public const string Actor = "service migration";

    private const string Reason = "Write the defaults of an earlier release into the services";

    /// <summary>Each failure is an event, and no client waits for the result.</summary>
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(5);

    private Task storing = Task.CompletedTask;
    private (string View, ConfigurationVersion Version, long At)? attempt;

    /// <summary>Rejects an unforced rollback to services that lack what the migration has set; otherwise null.
    /// </summary>
    public static CommandRejection? RejectRollback(OperatorCommand? command, ConfigurationHistory history) =>
        command is { Kind: CommandKind.RollBack, Force: false, ToVersion: { } text }
        && ConfigurationVersion.TryParse(text, out var version)
        && history.Find(version) is not { Document.Services.IsEmpty: true }
        && history.Records.FirstOrDefault(record => record.Actor == Actor && record.Version > version) is { } migrated
            ? new(RejectionCode.Blocked, $"the services of version {version} rely on the defaults of an earlier "
                + $"release, which version {migrated.Version} has written into their fields; edit the configuration "
                + "instead, or force the rollback to give them the current defaults") : null;

    /// <summary>The membership, if this node leads its rollouts and it has all nodes; otherwise null.</summary>
    /// <remarks>An absent node would lack the migrated version in its history, or could change the services.</remarks>
    public static string? CompleteView(StoreOverview overview) =>
        overview is { IsLeader: true, Cluster: var cluster } && cluster.Members.Length == cluster.Nodes.Length
            ? cluster.View : null;

    /// <summary>Takes the next step, unless it has recently failed with the same members and configuration.</summary>
    /// <param name="view">The result of <see cref="CompleteView"/>.</param>
    public Task Poll(string? view)
    {
        var present = editor.Current;
        if (view is null || !storing.IsCompleted || host.Configurations()?.HasWritten(present.Version) == false
            || (attempt is { } last && (last.View, last.Version) == (view, present.Version)
                && editor.Clock.GetElapsedTime(last.At) < RetryInterval)
            || files.UnmigratedSets(present) is not [_, ..] sets) return storing;
        attempt = (view, present.Version, editor.Clock.GetTimestamp());
        if (!ServiceEquality.AreEqual(files.Migrated(present).Services, present.Services))
            return storing = StoreAsync();
        // The rollout of the migrated version has kept the list if a node may not have stored that version.
        foreach (var set in sets) host.Submit(new(set, Revision.ClusterAuthor, Reason, []));
        return storing;
    }

    private async Task StoreAsync()
    {
        var result = await editor.ApplyAsync(Plan, Actor, Reason, host.NewId());
        if (result.Rejection is { } rejection)
        {
            warn($"The migration of the services was not stored: {rejection.Detail}. They work as before; "
                + "correct the cause, and the cluster stores it within minutes.");
        }
    }

    // Without the checks of an operator's change, which a stored service need not pass.
    private EditPlan Plan(ConfigurationDocument present)
    {
        var proposed = ProposedConfiguration.ReadEdit(ConfigurationText.Write(files.Migrated(present)), facts, present);
        return proposed.Refusal is { } invalid
            ? new ChangeRejection { Kind = ChangeRejectionKind.Invalid, Detail = invalid.Detail } : proposed;
    }
}
