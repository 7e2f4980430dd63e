using Ha.Core.Configuration;
using Ha.Core.Model;
using Ha.Core.Policy.Model;

namespace Ha.Core.Scheduling;

/// <summary>A node that a group stays away from because of failures there, as long as another one can serve.</summary>
public sealed record FailureBan
{
    /// <summary>Id of the group.</summary>
    public required string Group { get; init; }

    /// <summary>The node.</summary>
    public required string Node { get; init; }

    /// <summary>Resources of the group that have failed there; empty when only what the group follows has.</summary>
    public required ImmutableArray<string> Resources { get; init; }

    /// <summary>The failure that decides.</summary>
    public required NodeReason Why { get; init; }

    /// <summary>Time since the last failure, ms.</summary>
    public required long AgeMs { get; init; }

    /// <summary>How long after it the node is not tried again, ms.</summary>
    public required long PauseMs { get; init; }

    /// <summary>Time since the last failure of the group on another node, ms.</summary>
    public long ElsewhereMs { get; init; } = long.MaxValue;

    /// <summary>Whether all that had failed runs there again.</summary>
    public required bool Works { get; init; }

    /// <summary>Whether the group runs there.</summary>
    public required bool RunsThere { get; init; }

    /// <summary>How long it is until the node may be tried again, ms.</summary>
    public long WaitMs => Works ? 0 : Math.Max(0, Math.Max(PauseMs - AgeMs, TurnMs));

    // Nodes that try in turn share the time between them; who was left alone for longer is free at once.
    private long TurnMs => AgeMs < 2 * PauseMs ? (PauseMs / 2) - ElsewhereMs : 0;
}

/// <summary>
/// Failures of unknown cause. The policy engine bans a node for them, as Pacemaker does; that holds while another node
/// can serve. When none can, they are forgiven: the node whose turn it is tries again, after pauses that grow with its
/// failures. What works again is not taken away for what was before, and each copy of a clone is tried again on its own
/// node, while what follows it stays where it is served well.
/// </summary>
internal static class FailureBans
{
    private const long FirstPauseMs = 1_000;
    private const long SteadyPauseMs = 8_000;
    private const long MaxPauseMs = 30_000;

    /// <summary>So many tries in a row, some two minutes, keep the steady pause: most troubles are shorter.</summary>
    private const int SteadyTries = 20;

    /// <summary>For failures of a node that does not tell how many have followed each other.</summary>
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
                found.AddRange(FollowersOf(configuration, group).Select(one => (one, setback with { IsOwn = false })));
            }

            // One judgement for a node, whatever speaks against it: half a pardon would send a group there and back.
            if (found is null) continue;
            bans.AddRange(found.GroupBy(one => one.Group, one => one.Setback)
                .Select(own => Ban(own.Key, node, [.. own])));
        }

        return bans.Count < 2 ? bans.ToImmutable() : [.. bans.Select(ban => WithOthers(configuration, ban, bans))];
    }

    private static FailureBan WithOthers(
        ActiveConfiguration configuration, FailureBan ban, IEnumerable<FailureBan> all)
    {
        if (configuration.Groups.First(one => one.Id == ban.Group).IsClone) return ban;
        var elsewhere = ban.ElsewhereMs;
        foreach (var other in all)
        {
            if (other.Group == ban.Group && other.Node != ban.Node) elsewhere = Math.Min(elsewhere, other.AgeMs);
        }

        return ban with { ElsewhereMs = elsewhere };
    }

    private static FailureBan Ban(ResourceGroup group, NodeSituation node, ImmutableArray<Setback> setbacks)
    {
        // The last failure decides, and whoever waits longest.
        var latest = setbacks.MinBy(one => one.AgeMs - one.PauseMs)!;
        return new FailureBan
        {
            Group = group.Id,
            Node = node.Name,
            Resources = [.. setbacks.Where(one => one.IsOwn).Select(one => one.Resource)],
            Why = latest.Why,
            AgeMs = latest.AgeMs,
            PauseMs = latest.PauseMs,
            Works = setbacks.All(one => one.Works),
            RunsThere = node.Resources.Any(
                one => one.Id == group.Resources[0].Id && one.State == ResourceState.Started),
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
        if (!isBanned && !HasRefused(configuration, report, ref age)) return null;
        age += node.ReportAgeMs;
        // Tries keep their distance from start to start: what had served for longer is not kept waiting.
        return new Setback(report.Id, age, Math.Max(0, PauseOf(resource, count, inARow) - ran),
            // It has been started since.
            report.State == ResourceState.Started && report.ActiveForMs + node.ReportAgeMs < age,
            count >= Score.Infinity || count == 0
                ? new NodeReason(NodeReasonKind.OperationFailed, report.Id, detail)
                : new NodeReason(NodeReasonKind.FailCount, report.Id) { Count = count });
    }

    // What says that it cannot run there at all bans without being counted. Copies of clones are not started for that:
    // it may be meant so.
    private static bool HasRefused(ActiveConfiguration configuration, ResourceReport report, ref long age)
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

    private static long PauseOf(ResourceDefinition resource, int count, int inARow)
    {
        if (inARow == 0) return UnknownPauseMs;
        // Tries in place had their own distance.
        var tries = count >= Score.Infinity ? inARow : inARow - resource.MigrationThreshold + 1;
        if (tries > SteadyTries) return tries == SteadyTries + 1 ? 2 * SteadyPauseMs : MaxPauseMs;
        var pause = FirstPauseMs;
        for (var i = 1; i < tries && pause < SteadyPauseMs; i++) pause *= 2;
        return pause;
    }

    /// <summary>The groups that run only where a copy of a clone does.</summary>
    public static IEnumerable<ResourceGroup> FollowersOf(ActiveConfiguration configuration, ResourceGroup clone)
    {
        foreach (var colocation in configuration.Model.Colocations)
        {
            if (colocation.Score < Score.Infinity || configuration.GroupNamed(colocation.Primary) != clone) continue;
            if (configuration.GroupNamed(colocation.Dependent) is { IsClone: false } follower) yield return follower;
        }
    }

    /// <summary>What speaks against one resource on one node.</summary>
    private sealed record Setback(string Resource, long AgeMs, long PauseMs, bool Works, NodeReason Why)
    {
        /// <summary>False when it is a resource of a clone that the group follows.</summary>
        public bool IsOwn { get; init; } = true;
    }
}
