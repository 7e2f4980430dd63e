using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>How the health checks of one node count for one group.</summary>
/// <param name="Penalty">The score that the node loses through checks that do not ban it.</param>
/// <param name="IsBanned">Whether a check keeps the group off the node.</param>
/// <param name="IsKnown">Whether every check that counts has a result.</param>
public readonly record struct NodeStanding(int Penalty, bool IsBanned, bool IsKnown)
{
    public static NodeStanding Of(ActiveConfiguration configuration, string group, NodeSituation node) =>
        Of(configuration, group, node.Name, id => node.Checks.FirstOrDefault(check => check.Id == id)?.State);

    /// <summary>The standing of the node that took the snapshot.</summary>
    public static NodeStanding Of(ActiveConfiguration configuration, string group, ClusterSnapshot cluster) =>
        Of(configuration, group, cluster.Node, id => cluster.Checks.FirstOrDefault(check => check.Id == id)
            ?.Nodes.FirstOrDefault(on => on.Node == cluster.Node)?.State);

    /// <summary>The VRRP priority that remains. 255 marks the owner of an address, whom no weight affects.</summary>
    public int Lower(int priority) => priority == 255 && Penalty == 0 ? 255 : Math.Clamp(priority - Penalty, 1, 254);

    private static NodeStanding Of(
        ActiveConfiguration configuration, string group, string node, Func<string, CheckState?> stateOf)
    {
        var (penalty, isBanned, isKnown) = (0, false, true);
        foreach (var check in configuration.Checks.Where(check => check.IsFor(node)))
        {
            var verdict = CheckReport.VerdictOf(stateOf(check.Id) ?? CheckState.Unknown);
            isBanned |= check.Group == group && verdict == CheckVerdict.Unhealthy;
            foreach (var cost in check.Penalties.Where(cost => cost.Group == group))
            {
                isKnown &= verdict != CheckVerdict.None;
                if (verdict != cost.When) continue;
                if (cost.Points >= Score.Infinity) isBanned = true;
                else penalty += cost.Points;
            }
        }

        return new(penalty, isBanned, isKnown);
    }
}
