using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>
/// Service that nobody gives (L1): a group runs nowhere, or stays where its check always fails, though nothing keeps
/// the cluster from running it well.
/// </summary>
public sealed class OutageRule(ClusterRecords cluster, HandsOffRule handsOff, TieRule ties,
    ConfigurationRule configuration, FencingRule fencing) : SafetyRule(cluster)
{
    private const int Always = 1000;
    private readonly long[] outages = new long[cluster.Profile.Groups.Length];
    private readonly long[] healthySince = new long[SimulatedWorld.MaxNodes];
    private readonly long[] neglected = new long[cluster.Profile.Groups.Length];

    /// <summary>
    /// A group that nobody runs, though nothing keeps the cluster from it: all agents hear each other, those that are
    /// gone have been gone for longer than deadtime, nothing failed, and no operator has put a node in standby.
    /// </summary>
    public void InspectOutage(long now, long tick, int group, bool nobody)
    {
        // Where a lost node must be fenced, or must have fenced itself, its group may run nowhere until it is back.
        var waits = Profile.Mode != SafetyMode.Classic && (Nodes.Any(node => !node.Alive)
            || fencing.IsAnyUnderWay);
        var excused = !nobody || waits || AwaitsPeerAfterIsolation(now) || IsExcused(now, group)
            || Nodes.All(node => !node.Alive || node.ShutdownAsked);
        outages[group] = excused ? 0 : outages[group] + tick;
        Coverage.WasOut(outages[group], now);
        if (outages[group] <= Cluster.OutageLimit) return;
        Fail("L1 outage", now, $"{Profile.Groups[group].Id} has run nowhere for "
            + $"{outages[group] / (double)Micros.Second:0.0} s, though all agents hear each other and nothing failed");
    }

    // Whether something keeps the cluster from running a group where it belongs.
    public bool IsExcused(long now, int group)
    {
        var detection = Micros.From(Profile.Initdead + Profile.StallDelay) + (4 * Micros.From(Profile.Keepalive));
        return Profile.Lies || Cluster.HasFailed(group) || Cluster.StandbyAsked || ties.LacksRoom(group)
            || handsOff.IsLeftAlone(group) || configuration.IsDivided
            || now - Cluster.LastLifeChange < detection || Enumerable.Range(0, Nodes.Length).Any(Cluster.IsBusy);
    }

    /// <summary>Looks at groups that should have left.</summary>
    /// <param name="now">World time.</param>
    /// <param name="tick">Time since the last look, in microseconds.</param>
    /// <param name="quiet">Whether no fault acts on the network.</param>
    /// <param name="trouble">Per node: how many per mille of its looks find trouble.</param>
    public void InspectHealth(long now, long tick, bool quiet, ReadOnlySpan<int> trouble)
    {
        for (var node = 0; node < Nodes.Length; node++)
        {
            if (trouble[node] > 0) healthySince[node] = now;
        }

        foreach (var check in Profile.Checks)
        {
            var group = Cluster.IndexOfGroup(check.Group);
            var stays = !Cluster.HasTwoOwners(group, out var owner, out _) && owner >= 0 && trouble[owner] == Always
                && quiet && Hearing.IsSettled(now) && !Cluster.IsTied(group) && !IsExcused(now, group)
                && IsAnotherHealthy(now, check, owner);
            neglected[group] = stays ? neglected[group] + tick : 0;
            if (neglected[group] <= Micros.From(check.LongestFall) + Cluster.OutageLimit) continue;
            Fail("L1 unhealthy", now, $"{check.Group} has stayed on {Name(owner)} for "
                + $"{neglected[group] / (double)Micros.Second:0.0} s although its check fails there and not elsewhere");
        }
    }

    // The peer's switch port may return later than this node's own.
    private bool AwaitsPeerAfterIsolation(long now) => Nodes.Length == 2
        && now - Cluster.LastIsolation < Micros.From(Profile.Deadtime) && Nodes.Any(static node => !node.Alive);

    // All of them must be there: whoever is missing may be the one that nobody may act without.
    private bool IsAnotherHealthy(long now, GroupCheck check, int owner)
    {
        var healthy = false;
        for (var node = 0; node < Nodes.Length; node++)
        {
            if (!Cluster.IsThere(node)) return false;
            healthy |= node != owner && now - healthySince[node] > Micros.From(check.LongestRecovery);
        }

        return healthy;
    }

    /// <summary>Somebody runs a group.</summary>
    public void Served(int group) => outages[group] = 0;
}
