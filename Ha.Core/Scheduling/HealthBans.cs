using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

public enum HealthBanCause
{
    Unhealthy,

    /// <summary>The check has started to fail, perhaps for the same reason as on another node.</summary>
    Failing,

    /// <summary>It has not passed there yet.</summary>
    Unknown,
}

/// <summary>A node that a group stays away from because of a health check.</summary>
/// <param name="Detail">The check's output; may be empty.</param>
public sealed record HealthBan(string Group, string Node, string Check, HealthBanCause Cause, string Detail)
{
    public LocationConstraint ToConstraint() => new()
    {
        Id = $"check-{Check}", Resource = Group, Node = Node, Score = -Score.Infinity, Why = Why,
    };

    private NodeReason Why => Cause switch
    {
        HealthBanCause.Unhealthy => new(NodeReasonKind.CheckUnhealthy, Check, Detail),
        HealthBanCause.Failing => new(NodeReasonKind.CheckFailing, Check, Detail),
        HealthBanCause.Unknown => new(NodeReasonKind.CheckUnknown, Check),
    };
}

/// <summary>
/// Bans nodes by health checks. A node whose check is unknown or starting to fail takes no group from a healthy one.
/// Bans are lifted if the group would run nowhere: a check that fails everywhere may itself be wrong, and degraded
/// service is better than none. The group then stays, unless another node passes more checks.
/// </summary>
internal static class HealthBans
{
    public static ImmutableArray<HealthBan> Find(ActiveConfiguration configuration, ClusterState state)
    {
        var bans = ImmutableArray.CreateBuilder<HealthBan>();
        foreach (var check in configuration.Checks)
        {
            if (configuration.Groups.FirstOrDefault(group => group.Id == check.Group) is not { } group) continue;
            var serves = check.Where == CheckPlace.Everywhere && state.Nodes.Any(node =>
                node.Presence == NodePresence.Member && Verdict(node, check) == CheckVerdict.Healthy
                && Runs(configuration, node, group));
            var owners = state.Nodes
                .Where(node => node.Presence == NodePresence.Member && MayServe(configuration, node, group))
                .Select(static node => node.Name).ToList();
            foreach (var node in state.Nodes)
            {
                if (node.Presence != NodePresence.Member || !check.IsFor(node.Name)) continue;
                var isStandby = owners.Count > 0 && !owners.Contains(node.Name);
                if (CauseOf(node, check, Runs(configuration, node, group), isStandby, serves) is { } cause)
                    bans.Add(new HealthBan(group.Id, node.Name, check.Id, cause, Report(node, check)?.Detail ?? ""));
            }
        }

        return bans.ToImmutable();
    }

    private static HealthBanCause? CauseOf(
        NodeSituation node, CheckDefinition check, bool runsThere, bool isStandby, bool servesElsewhere) =>
        Report(node, check)?.State switch
        {
            CheckState.Unhealthy or CheckState.Recovering or CheckState.Flapping => HealthBanCause.Unhealthy,
            CheckState.Failing => runsThere ? null : HealthBanCause.Failing,
            CheckState.Healthy => null,
            CheckState.Unknown when isStandby && HasOnlyFailed(node, check) => HealthBanCause.Failing,
            CheckState.Unknown or null => servesElsewhere && !runsThere ? HealthBanCause.Unknown : null,
        };

    // One success would have made an unknown check healthy, so a result means a failure. Without this rule a new check
    // that is broken everywhere drives the group away from the node that reaches its verdict first.
    private static bool HasOnlyFailed(NodeSituation node, CheckDefinition check) =>
        check.Where == CheckPlace.Everywhere && Report(node, check) is { Detail.Length: > 0 };

    /// <summary>The bans to lift after a plan that leaves groups without a node.</summary>
    /// <param name="bans">The bans that the plan was made with.</param>
    /// <param name="nowhere">The groups that it leaves without a node, by id.</param>
    public static ImmutableArray<HealthBan> Lift(ActiveConfiguration configuration, ClusterState state,
        ImmutableArray<HealthBan> bans, IReadOnlyDictionary<string, ResourceGroup> nowhere)
    {
        var lifted = ImmutableArray.CreateBuilder<HealthBan>();
        foreach (var own in bans.GroupBy(static ban => ban.Group))
        {
            if (!nowhere.TryGetValue(own.Key, out var group)) continue;
            // Prefer nodes without a known failure, then the current node, then a repaired one, then any.
            var unknown = own.Where(static ban => ban.Cause == HealthBanCause.Unknown).ToList();
            var best = OfBestNodes(configuration, state, own);
            var serving = state.Nodes.Where(node => MayServe(configuration, node, group)).Select(node => node.Name)
                .ToList();
            var here = best.FindAll(ban => serving.Contains(ban.Node));
            var repaired = best.GroupBy(static ban => ban.Node).Where(node => node.All(ban => IsRepaired(state, ban)))
                .SelectMany(static node => node).ToList();
            lifted.AddRange(unknown.Count > 0 ? unknown : here.Count > 0 ? here : repaired.Count > 0 ? repaired : best);
        }

        return lifted.ToImmutable();
    }

    private static bool IsRepaired(ClusterState state, HealthBan ban) => state.Nodes.Any(node =>
        node.Name == ban.Node && node.Checks.Any(check => check.Id == ban.Check && check.IsRepaired));

    // A node waits for a later round when another one fails only some of its checks, and passes the rest. So a check
    // that fails everywhere overrules only itself, and the other checks still decide.
    private static List<HealthBan> OfBestNodes(
        ActiveConfiguration configuration, ClusterState state, IEnumerable<HealthBan> bans)
    {
        var nodes = bans.GroupBy(static ban => ban.Node).Select(own => (
            Node: state.Nodes.First(node => node.Name == own.Key), Bans: own,
            Checks: own.Select(static ban => ban.Check).ToHashSet())).ToList();
        return [.. nodes.Where(node => !nodes.Exists(other => other.Checks.IsProperSubsetOf(node.Checks)
                && configuration.Checks.All(check =>
                    !node.Checks.Contains(check.Id) || other.Checks.Contains(check.Id) || Passes(other.Node, check))))
            .SelectMany(static node => node.Bans)];
    }

    // A check that does not run on a node cannot speak against it. One that has no result yet may be about to fail.
    private static bool Passes(NodeSituation node, CheckDefinition check) => !check.IsFor(node.Name)
        || check.Where == CheckPlace.Active || Verdict(node, check) == CheckVerdict.Healthy;

    public static ImmutableArray<AttributeSet> Attributes(ActiveConfiguration configuration, NodeSituation node)
    {
        var values = ImmutableArray.CreateBuilder<KeyValuePair<string, string>>();
        foreach (var check in configuration.Checks)
        {
            if (check.Attribute is not { } attribute || !check.IsFor(node.Name)) continue;
            var verdict = Verdict(node, check);
            if (verdict == CheckVerdict.None) continue;
            values.Add(KeyValuePair.Create(attribute.Name,
                verdict == CheckVerdict.Healthy ? attribute.Healthy : attribute.Unhealthy));
        }

        return values.Count == 0 ? [] : [new AttributeSet("", 0, null, values.ToImmutable())];
    }

    private static CheckReport? Report(NodeSituation node, CheckDefinition check)
    {
        foreach (var report in node.Checks)
        {
            if (report.Id == check.Id) return report;
        }

        return null;
    }

    private static CheckVerdict Verdict(NodeSituation node, CheckDefinition check) =>
        Report(node, check)?.Verdict ?? CheckVerdict.None;

    private static bool MayServe(ActiveConfiguration configuration, NodeSituation node, ResourceGroup group) =>
        group.Resources.Any(resource => IsStarted(configuration, node, resource));

    private static bool Runs(ActiveConfiguration configuration, NodeSituation node, ResourceGroup group) =>
        group.Resources.All(resource => IsStarted(configuration, node, resource));

    private static bool IsStarted(ActiveConfiguration configuration, NodeSituation node, ResourceDefinition resource) =>
        configuration.ReportOf(resource.Id, node.Resources) is { State: ResourceState.Started };
}
