using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>
/// Merges diverged configurations, and keeps operators' commands from discarding a side meanwhile. A node that runs the
/// other side's configuration submits the merge, because only it has both.
/// </summary>
/// <param name="canMerge">Whether every member can take part; null while that is unknown.</param>
internal sealed class ConfigurationMerger(ConfigurationEditor editor, ClusterFacts facts, Func<bool?> canMerge)
{
    /// <summary>The author of a merged version.</summary>
    public const string Actor = "cluster";

    /// <summary>After this time without a merge, for example because it is too large, an operator may choose.</summary>
    public static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(30);

    /// <summary>The engine rejects a longer one.</summary>
    private const int MaxReason = 1024;

    private Plan? plan;
    private Task submission = Task.CompletedTask;
    private long? divergedAt;
    private volatile bool hasGivenUp;

    /// <summary>Takes the configuration in use and a merged one. The evidence if a site gets worse. Blocks.</summary>
    public Func<ConfigurationDocument, ConfigurationDocument, string?> Rehearse { get; init; } = static (_, _) => null;

    /// <summary>One finding for each pair of nodes that have conflicting versions of objects.</summary>
    public static IEnumerable<ServiceFinding> Findings(string node, ConfigurationDocument document) =>
        document.Conflicts.GroupBy(static unused => (unused.Node, unused.InUse), static unused => unused.Name)
            .Select(names => new ServiceFinding(node, "cluster", ServiceFinding.ConfigurationConflict,
                MergeMessages.MergeConflict(NameList.Of([.. names]), names.Key.Node, names.Key.InUse).Text,
                MergeMessages.MergeConflictRemedy(names.Key.Node, names.Key.InUse).Text));

    /// <summary>Submits a merge if one is due, and none is in progress. Only one thread may call this.</summary>
    public void Poll()
    {
        divergedAt = editor.Conflict is null ? null : divergedAt ?? editor.Clock.GetTimestamp();
        hasGivenUp = divergedAt is { } since && editor.Clock.GetElapsedTime(since) > MaxWait;
        var sides = canMerge() == true ? editor.Sides : null;
        if (!ReferenceEquals(sides, plan?.Sides)) plan = sides is null ? null : Prepare(sides);
        if (plan is { Merged.Refusal: null } ready && submission.IsCompleted)
            submission = editor.SubmitMergeAsync(ready.Merged, ready.Sides, Actor, ready.Reason);
    }

    /// <summary>Lets a command replace only this node's configuration, unless no merge is possible.</summary>
    public OperatorCommand Restrict(OperatorCommand command) =>
        command is { Kind: CommandKind.Configure or CommandKind.RollBack, DerivesFrom: null }
        && editor.History.Current is { } own
        && (editor.Conflict is null || command.Resolves is not null || !(hasGivenUp || canMerge() == false))
            ? command with
            {
                DerivesFrom = [own.Hash],
                ExpectedVersion = command.ExpectedVersion ?? (command.Document is null ? $"{own.Version}" : null),
            } : command;

    private Plan Prepare(ConfigurationSides sides)
    {
        var began = editor.Clock.GetTimestamp();
        var evidence = new Dictionary<string, string?>(StringComparer.Ordinal);
        var merge = sides.Merge(document => Read(document).Refusal is null, KeepsSites);
        var reason = MergeMessages.MergeReason($"{sides.Offer.Version}", sides.OtherNode,
            NameList.Of(merge.InUseChanges), $"{sides.Own.Version}", sides.Node, NameList.Of(merge.OtherChanges));
        if (merge.Conflicts.Count > 0)
            reason = MergeMessages.MergeReasonWithConflicts(reason, NameList.Of(merge.Conflicts));
        if (merge.Conflicts.Count > 0 && evidence.Values.LastOrDefault(static text => text is not null) is { } worse)
            reason = MergeMessages.MergeReasonWithEvidence(reason, worse);
        return new(sides, Read(merge.Document), reason.Text[..Math.Min(reason.Text.Length, MaxReason)]);

        bool KeepsSites(ConfigurationDocument document)
        {
            if (!ServiceTopology.ServicesDiffer(sides.InUse, document)) return true;
            document = document with { Version = sides.InUse.Version };
            var key = Convert.ToHexString(SHA256.HashData(ConfigurationText.Write(document)));
            if (evidence.TryGetValue(key, out var known)) return known is null;
            // What there is no time to try becomes a conflict.
            return editor.Clock.GetElapsedTime(began) < MaxWait
                && (evidence[key] = Rehearse(sides.InUse, document)) is null;
        }

        ProposedConfiguration Read(ConfigurationDocument document) => ProposedConfiguration.Read(
            ConfigurationText.Write(document with { Version = sides.Own.Version }), facts, sides.Own.Document);
    }

    private sealed record Plan(ConfigurationSides Sides, ProposedConfiguration Merged, string Reason);
}
