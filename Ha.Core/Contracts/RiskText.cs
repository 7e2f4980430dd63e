namespace Ha.Core.Contracts;

/// <summary>The risks of a change as a person reads them.</summary>
public static class RiskText
{
    private const int MaxExposures = 3;

    /// <summary>Sites that share servers expose each other in many pairs. These become one entry that names all sites.
    /// </summary>
    public static IEnumerable<ChangeRisk> Condense(IEnumerable<ChangeRisk> risks) => risks
        .GroupBy(static risk => (risk.Kind, risk.NeedsConfirmation))
        .SelectMany(static same => same.Key.Kind == RiskKind.ExposedServers && same.Count() > MaxExposures
            ? [Merge(same.First(), ListText.And(same.Select(static risk => risk.What).Distinct()))] : same.ToArray());

    private static ChangeRisk Merge(ChangeRisk first, string sites) => first with
    {
        What = sites, Text = $"Anyone can reach the servers of protected sites through {sites}. Example: {first.Text}",
    };
}
