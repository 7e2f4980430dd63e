using Ha.Core.Policy.Model;
using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>
/// Sides without a majority (S1c), judged by which statuses nodes really processed, never by the view that an engine
/// believes to be in.
/// </summary>
public sealed class QuorumRule(ClusterRecords cluster, HandsOffRule handsOff) : SafetyRule(cluster)
{
    /// <summary>
    /// How long after the last proof of a majority a side may still act: the silence must be judged, the view agreed.
    /// </summary>
    private long QuorumGrace => Micros.Second + (5 * Micros.From(Profile.Keepalive));

    /// <summary>How long, beyond that, it may take to stop what runs there.</summary>
    private long QuietLimit => QuorumGrace + Micros.From(Profile.SumOfTimeouts);

    public void CheckMajority(long now, int node, int resource)
    {
        if (Profile.Mode != SafetyMode.Quorum || Profile.NoQuorum == NoQuorumPolicy.Ignore) return;
        if (HasMajority(now, node, QuorumGrace)) return;
        Fail("S1c start without quorum", now,
            $"{Name(node)} starts {Places[resource].Id} though it has not heard a majority for the dead time");
    }

    public void InspectMinorities(long now)
    {
        if (Profile.Mode != SafetyMode.Quorum || Profile.NoQuorum != NoQuorumPolicy.Stop || Profile.Lies) return;
        for (var node = 0; node < Nodes.Length; node++)
        {
            if (!Hearing.Runs(node) || HasMajority(now, node, QuietLimit)) continue;
            if (!Cluster.Holds(node))
            {
                Coverage.Reach(CoverageMark.MinorityQuiet);
                continue;
            }

            if (Nodes[node].Unresolved.AsSpan().Contains(true) || Nodes[node].CouldNotStop.AsSpan().Contains(true)
                || handsOff.IsAnyLeftAloneBy(node)) continue;
            Fail("S1c not quiet", now, $"{Name(node)} has heard no majority for "
                + $"{(QuietLimit + Micros.From(Profile.Deadtime)) / Micros.Second} s and still holds something");
        }
    }

    private bool HasMajority(long now, int node, long longer)
    {
        var received = 1;
        for (var other = 0; other < Nodes.Length; other++)
        {
            if (other != node && !Hearing.SilentLongerThan(now, node, other, longer)) received++;
        }

        return 2 * received > Nodes.Length;
    }
}
