using Ha.Core.Catalog;
using Ha.Core.Configuration.Setup;

namespace Ha.Lab.Troubles;

/// <summary>Judges one fault on a new cluster by docs/concepts/guarantees.md.</summary>
internal sealed class GuaranteeRing(MachinePauses pauses, Action<string> print)
{
    private const double PrecisionSeconds = 0.5;
    private const double ProviderPollSeconds = 1;

    /// <summary>The active node reads HAProxy every 2 s, and the coordinator reads its report every second.</summary>
    private const double ServerPollSeconds = 3;

    private const int ArpLimit = 15;

    /// <summary>The violated guarantees. A pair runs the plan with and without early takeover.</summary>
    /// <param name="id">For the name of the report.</param>
    internal List<string> Evaluate(GuaranteePlan plan, string id)
    {
        var (seen, broken) = Run(plan, takesOverEarly: !plan.IsRouted, id);
        if (plan.Cluster != ClusterShape.Pair || seen is null) return broken;
        var (off, brokenOff) = Run(plan, takesOverEarly: false, id + "/off");
        broken.AddRange(brokenOff.Select(static rule => "with off: " + rule));
        if (Seconds(seen) > off?.Outage.Milliseconds / 1000 + Tolerance(seen))
            broken.Add($"3: new clients waited {Seconds(seen):0.0} s, but {Seconds(off!):0.0} s with off");
        if (seen.CutOnActive > 0 && off?.CutOnActive == 0) broken.Add("3: off cuts no connection");
        return broken;
    }

    /// <summary>Runs a plan with one setting. The experience is null if the trial could not be completed.</summary>
    internal (Experience? Seen, List<string> Broken) Run(GuaranteePlan plan, bool takesOverEarly, string id)
    {
        (GuaranteeCluster? at, Experience? seen, List<string> broken) = (null, null, []);
        try
        {
            seen = new GuaranteeTrial(plan, at = new(plan, takesOverEarly)).Run();
            print($"outage {Seconds(seen):0.00} s, reported {Reported(seen):0.00} s; {seen.ArpRate} ARP frames/s; "
                + $"{seen.Connections.Count(static one => one.CutAt is not null)} of {seen.Connections.Count} cut");
            broken.AddRange([.. CheckClients(plan, seen, takesOverEarly), .. CheckReports(plan, seen)]);
            if (seen.ArpRate >= ArpLimit) broken.Add($"7: a node sent {seen.ArpRate} ARP frames in a second");
        }
        catch (Exception e) when (e is InvalidOperationException or TimeoutException or AggregateException)
        {
            broken.Add(e.Message);
        }
        finally
        {
            using (at)
            {
                if (broken.Count > 0) Ring.SaveReport(id, [.. broken, Describe(seen), at?.Transcript ?? ""]);
            }
        }

        return (seen, broken);
    }

    private static double Seconds(Experience seen) => seen.Outage.Milliseconds / 1000;

    // The outages of the address and of its service overlap: servers pass their checks only after the network is back.
    private static double Reported(Experience seen)
    {
        var (total, counted) = (TimeSpan.Zero, DateTimeOffset.MinValue);
        foreach (var outage in seen.Incidents.SelectMany(static incident => incident.Outages)
            .Where(outage => !(outage.To < LabClock.ToUtc(seen.Fault.From))).OrderBy(static outage => outage.From))
        {
            var (from, to) = (outage.From > counted ? outage.From : counted, outage.To ?? DateTimeOffset.UtcNow);
            if (to > from) (total, counted) = (total + (to - from), to);
        }

        return total.TotalSeconds;
    }

    private static string Describe(Experience? seen) => seen is null ? "" : string.Join('\n',
    [
        $"fault {Time(seen.Fault.From)} to {Time(seen.Fault.To)}",
        $"outage {Time(seen.Outage.From)} to {Time(seen.Outage.To)}",
        .. seen.Connections.Where(static one => one.CutAt is not null)
            .Select(static one => $"via {one.Via} from {Time(one.OpenedAt)}: cut at {Time(one.CutAt!.Value)}"),
        .. seen.Incidents.SelectMany(static incident => incident.Outages)
            .Select(static outage => $"reported {outage.From:mm:ss.fff} to {outage.To:mm:ss.fff}: {outage.Cause}"),
        .. seen.ArpBurst.Select(static frame => $"ARP at {Time(frame.At)}: {frame.DescribeArp()}"),
    ]);

    private static string Time(long at) => $"{LabClock.ToUtc(at):mm:ss.fff}";

    private static bool MustCutNothing(GuaranteePlan plan, Experience seen, bool takesOverEarly) => plan.Fault switch
    {
        Disturbance.AgentRestarted or Disturbance.WitnessStopped => true,
        Disturbance.AgentStalled when takesOverEarly
            && plan is { Cluster: ClusterShape.Pair, StrikesActive: true, Seconds: < 7.5 } => true,
        // BFD ends a session sooner, and the connections of a routed address cannot be forwarded.
        _ when plan.Cluster == ClusterShape.Bgp => false,
        Disturbance.PowerLost => false,
        _ => seen.Fault.Milliseconds < (SetupTimers.Deadtime - (takesOverEarly ? 0 : 1.5) * SetupTimers.Keepalive)
            .TotalMilliseconds,
    };

    private double Tolerance(Experience seen) =>
        PrecisionSeconds + pauses.Delay(Math.Min(seen.Fault.From, seen.Outage.From), seen.Outage.To);

    private IEnumerable<string> CheckClients(GuaranteePlan plan, Experience seen, bool takesOverEarly)
    {
        var lost = seen.Connections.Where(one => one.CutAt is not null || one.RespondedAt < seen.Fault.To).ToList();
        if (MustCutNothing(plan, seen, takesOverEarly) && lost.Count > 0)
            yield return $"2: {lost.Count} connections were cut, or hang";
        if (plan.Fault == Disturbance.AllBlocked) yield break;
        if (lost.Count(one => one.Via != seen.Victim && (plan.SparesActive || one.OpenedAt > seen.Fault.From)) is > 0
            and var harmed) yield return $"1: {harmed} connections were cut on a node without a fault";
        if (plan.Service == ServiceShape.Database && seen.Connections.DistinctBy(static one => one.Server).Count() > 1)
            yield return "1: the database service has changed its server";
        if (!plan.SparesActive) yield break;
        if (seen.Connections.Any(one => one.OpenedAt > seen.Fault.From && one.Via != seen.Active))
            yield return "1: the address has moved";
        if (Seconds(seen) > Tolerance(seen)) yield return $"1: new clients waited {Seconds(seen):0.0} s";
    }

    private IEnumerable<string> CheckReports(GuaranteePlan plan, Experience seen)
    {
        var isDetected = Reported(seen) > 0 || Seconds(seen) >= SetupTimers.Deadtime.TotalSeconds + PrecisionSeconds;
        // No node sees that HAProxy serves until a stalled agent's lease ends. A provider and the servers are polled.
        var polling = seen.Incidents.Any(static one => one.Outages.Any(static outage => outage.Service is not null))
            ? ServerPollSeconds : plan.Cluster == ClusterShape.Cloud ? ProviderPollSeconds : 0;
        var unseen = (plan.Fault == Disturbance.AgentStalled ? SetupTimers.Lease : 0) + polling;
        var excess = Reported(seen) - Seconds(seen);
        if (isDetected && (excess > Tolerance(seen) + unseen || -excess > Tolerance(seen)))
            yield return $"6: the outage lasted {Seconds(seen):0.0} s, but {Reported(seen):0.0} s are reported";
        if (plan.SparesActive && Reported(seen) > 0) yield return "6: an outage is reported that did not occur";
        var isCut = seen.Connections.Any(static one => one.CutAt is not null);
        var resets = seen.Incidents.SelectMany(static incident => incident.Problems).Where(static entry =>
            entry.Problem.Code == Message.CodeOf(nameof(IncidentMessages.IncidentClientsReset))).ToList();
        if (isCut && Reported(seen) == 0 && resets is []) yield return "6: no incident records the reset of clients";
        if (plan is { SparesActive: true, History: < ClusterHistory.RequestedDrain } && !isCut
            && resets.Exists(reset => reset.StartedAt > LabClock.ToUtc(seen.Fault.From)))
            yield return "6: a reset is reported that no client saw";
    }
}
