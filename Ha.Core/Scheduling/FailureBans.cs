using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>Bans a group from a node where it has failed, as long as another node can serve.</summary>
public sealed record FailureBan
{
    public required string Group { get; init; }

    public required string Node { get; init; }

    /// <summary>The group's failed resources; empty if only a resource that it depends on has failed.</summary>
    public required ImmutableArray<string> Resources { get; init; }

    public required NodeReason Why { get; init; }

    /// <summary>Time since the last failure, ms.</summary>
    public required long AgeMs { get; init; }

    /// <summary>The backoff after the last failure.</summary>
    public required long PauseMs { get; init; }

    /// <summary>Time since the last failure of the group on another node, ms.</summary>
    public long ElsewhereMs { get; init; } = long.MaxValue;

    /// <summary>Whether all failed resources are running on the node again.</summary>
    public required bool Works { get; init; }

    public required bool RunsThere { get; init; }

    /// <summary>The time left until the node may retry.</summary>
    public long WaitMs => Works ? 0 : Math.Max(0, Math.Max(PauseMs - AgeMs, TurnMs));

    // Nodes that alternate share the backoff; one whose failure is older may retry immediately.
    private long TurnMs => AgeMs < 2 * PauseMs ? (PauseMs / 2) - ElsewhereMs : 0;
}

/// <summary>
/// Handles failures of unknown cause. The policy engine bans the node, as Pacemaker does, but only while another node
/// can serve. Otherwise the nodes retry in turn, with increasing backoff. A recovered resource is not moved for earlier
/// failures. Each clone instance is retried on its own node, while its dependents stay on a healthy one.
/// </summary>
internal static class FailureBans
{
    /// <summary>A resource that has run for this long is in no crash loop, and restarts without a backoff.</summary>
    public const long StableMs = 2_000;

    private const long FirstPauseMs = 1_000;
    private const long SteadyPauseMs = 8_000;
    private const long MaxPauseMs = 30_000;

    /// <summary>Retries before the backoff grows further: about two minutes, which outlasts most faults.</summary>
    private const int SteadyTries = 20;

    /// <summary>The backoff for a node that does not report its number of consecutive failures.</summary>
    private const long UnknownPauseMs = 10_000;

    /// <summary>Finds all bans that may be lifted.</summary>
    public static ImmutableArray<FailureBan> Find(ActiveConfiguration configuration, ClusterState state)
    {
        var bans = ImmutableArray.CreateBuilder<FailureBan>();
        foreach (var node in state.Nodes)
        {
            if (node.Presence != NodePresence.Member) continue;
            List<(ResourceGroup Group, Setback Setback)>? found = null;
            foreach (var report in node.Resources)
            {
                if (FindSetback(configuration, node, report) is not { } setback) continue;
                found ??= [];
                var group = configuration.GroupOf(report.Id)!;
                found.Add((group, setback));
                if (!group.IsClone) continue;
                found.AddRange(FollowersOf(configuration, group)
                    .Select(other => (other, setback with { IsOwn = false })));
            }

            // One ban per node for all its causes: lifting only some would move a group back and forth.
            if (found is null) continue;
            bans.AddRange(found.GroupBy(one => one.Group, one => one.Setback)
                .Select(own => Ban(own.Key, node, [.. own])));
        }

        return bans.Count < 2 ? bans.ToImmutable() : [.. bans.Select(ban => WithOthers(configuration, ban, bans))];
    }

    private static FailureBan WithOthers(
        ActiveConfiguration configuration, FailureBan ban, IEnumerable<FailureBan> all)
    {
        if (configuration.Groups.First(group => group.Id == ban.Group).IsClone) return ban;
        var elsewhere = ban.ElsewhereMs;
        foreach (var other in all)
        {
            if (other.Group == ban.Group && other.Node != ban.Node) elsewhere = Math.Min(elsewhere, other.AgeMs);
        }

        return ban with { ElsewhereMs = elsewhere };
    }

    private static FailureBan Ban(ResourceGroup group, NodeSituation node, ImmutableArray<Setback> setbacks)
    {
        // The failure with the longest remaining backoff decides.
        var latest = setbacks.MinBy(setback => setback.AgeMs - setback.PauseMs)!;
        return new FailureBan
        {
            Group = group.Id,
            Node = node.Name,
            Resources = [.. setbacks.Where(setback => setback.IsOwn).Select(setback => setback.Resource)],
            Why = latest.Why,
            AgeMs = latest.AgeMs,
            PauseMs = latest.PauseMs,
            Works = setbacks.All(setback => setback.Works),
            RunsThere = node.Resources.Any(
                report => report.Id == group.Resources[0].Id && report.State == ResourceState.Started),
        };
    }

    private static Setback? FindSetback(ActiveConfiguration configuration, NodeSituation node, ResourceReport report)
    {
        if (report.StopFailure is not null || configuration.Find(report.Id) is not { TriesAgain: true } resource)
            return null;
        var (count, inARow, age, ran, detail) = (0, 0, long.MaxValue, 0L, "");
        foreach (var failure in report.Failures)
        {
            if (failure.IsCondition) continue;
            count = Score.Add(count, failure.Count);
            inARow = Math.Max(inARow, failure.InARow);
            if (failure.AgeMs >= age) continue;
            (age, ran, detail) = (failure.AgeMs, failure.RanMs, failure.Detail);
        }

        var isBanned = count > 0 && resource.MigrationThreshold > 0 && count >= resource.MigrationThreshold;
        if (!isBanned && !HasHardError(configuration, report, ref age)) return null;
        age += node.ReportAgeMs;
        // Backoff is measured from start to start.
        return new Setback(report.Id, age, ran >= StableMs ? 0 : Math.Max(0, BackoffOf(resource, count, inARow) - ran),
            // Restarted after the failure.
            report.State == ResourceState.Started && report.ActiveForMs + node.ReportAgeMs < age,
            count >= Score.Infinity || count == 0
                ? new NodeReason(NodeReasonKind.OperationFailed, report.Id, detail)
                : new NodeReason(NodeReasonKind.FailCount, report.Id) { Count = count });
    }

    // Hard errors ban a node without a fail count. Clone instances are not retried after one, because it may be
    // intentional.
    private static bool HasHardError(ActiveConfiguration configuration, ResourceReport report, ref long age)
    {
        var refused = false;
        foreach (var operation in report.History)
        {
            if (operation.Outcome is not (OperationOutcome.NotInstalled or OperationOutcome.InvalidParameters
                or OperationOutcome.NotPermitted or OperationOutcome.NotConfigured)) continue;
            if (configuration.GroupOf(report.Id)!.IsClone) return false;
            refused = true;
            age = Math.Min(age, operation.AgeMs);
        }

        return refused;
    }

    private static long BackoffOf(ResourceDefinition resource, int count, int inARow)
    {
        if (inARow == 0) return UnknownPauseMs;
        // Restarts in place had their own backoff.
        var tries = count >= Score.Infinity ? inARow : inARow - resource.MigrationThreshold + 1;
        if (tries > SteadyTries) return tries == SteadyTries + 1 ? 2 * SteadyPauseMs : MaxPauseMs;
        var pause = FirstPauseMs;
        for (var i = 1; i < tries && pause < SteadyPauseMs; i++) pause *= 2;
        return pause;
    }

    /// <summary>The groups that run only alongside an instance of the clone.</summary>
    public static IEnumerable<ResourceGroup> FollowersOf(ActiveConfiguration configuration, ResourceGroup clone)
    {
        foreach (var colocation in configuration.Model.Colocations)
        {
            if (colocation.Score < Score.Infinity || configuration.GroupNamed(colocation.Primary) != clone) continue;
            if (configuration.GroupNamed(colocation.Dependent) is { IsClone: false } follower) yield return follower;
        }
    }

    /// <summary>The failures of one resource on one node.</summary>
    private sealed record Setback(string Resource, long AgeMs, long PauseMs, bool Works, NodeReason Why)
    {
        /// <summary>False when it is a resource of a clone that the group follows.</summary>
        public bool IsOwn { get; init; } = true;
    }
}
