using Ha.Core.Contracts;

namespace Ha.Lab.Reporting;

/// <summary>During a long outage, health is down within 10 s, and the members of a view do not contradict it.</summary>
internal static class HealthRule
{
    private const double DetectionSeconds = 10;

    /// <summary>The time for an observation to reach the other members.</summary>
    private const double PropagationSeconds = 3;

    /// <summary>Returns the violations.</summary>
    internal static IEnumerable<string> Check(ClientRecord client, IReadOnlyList<HealthPeriod> health) =>
        client.LongOutages.SelectMany(outage => CheckDetection(outage, client.Tolerance(outage), health)
            .Concat(CheckAgreement(outage, client.Tolerance(outage), health)));

    /// <summary>Returns a violation for each long period in which a served client's service counted as down.</summary>
    internal static IEnumerable<string> CheckFalseAlarms(ClientRecord client, IReadOnlyList<HealthPeriod> health) =>
        from node in health.Where(report => report.Level == VerdictLevel.Down).GroupBy(report => report.Node)
        from down in Period.Join(node.Select(report => report.Period.Within(client.Period)))
        let served = down.Seconds - client.Outages.Sum(outage => outage.Within(down).Seconds)
        where served > PropagationSeconds + client.Tolerance(down)
        select $"{node.Key} reported it as down for {down}, in which the client was served for {served:0.0} s";

    private static IEnumerable<string> CheckDetection(
        Period outage, double tolerance, IReadOnlyList<HealthPeriod> health)
    {
        // An agent that is dead, stalled or not a member cannot report. No report is due until one has been a member
        // for as long as a long outage lasts, and the limit counts from the moment when it joined.
        var observed = health.Where(report => report.Members.Count > 0).GroupBy(report => report.Node)
            .SelectMany(node => Period.Join(node.Select(report => report.Period)))
            .Select(membership => membership.Within(outage))
            .Where(part => part.Seconds > ClientRecord.LongOutageSeconds + tolerance).ToList();
        if (observed.Count == 0) yield break;
        var due = outage with { To = observed.Min(part => part.From).AddSeconds(DetectionSeconds + tolerance) };
        if (!health.Any(report => report.Level == VerdictLevel.Down && report.Period.Overlaps(due)))
            yield return $"no node reported health as down within {due.Seconds:0.0} s of the outage of {outage}";
    }

    private static IEnumerable<string> CheckAgreement(
        Period outage, double tolerance, IReadOnlyList<HealthPeriod> health) =>
        from healthy in health
        where healthy.Level == VerdictLevel.Well
        let contradicted = Period.Join(health
            .Where(down => down.Level == VerdictLevel.Down
                && down.Members.Contains(healthy.Node) && healthy.Members.Contains(down.Node))
            .Select(down => down.Period.Within(healthy.Period).Within(outage))).Sum(part => part.Seconds)
        where contradicted > PropagationSeconds + tolerance
        select $"{healthy.Node} reported health as OK for {contradicted:0.0} s of the outage of {outage}, "
            + "while another member reported it as down";
}
