namespace Ha.Core.Compatibility.Keepalived;

/// <summary>Finds weighted checks whose failure on the preferred node moves nothing.</summary>
internal static class WeightAdvice
{
    /// <param name="nodes">A group is judged once all nodes have a score for it.</param>
    public static IEnumerable<string> Find(ConfigurationDocument document, int nodes)
    {
        foreach (var locations in document.Locations.GroupBy(static location => location.Resource))
        {
            var ranking = locations.Where(static location => location.Node is not null)
                .OrderByDescending(static location => location.Score).ToList();
            if (ranking.Count < nodes || ranking is not [var first, _, ..]) continue;
            var rival = ranking.Skip(1).FirstOrDefault(static location => location.Preempt != false);
            foreach (var rule in locations.Where(
                static rule => rule is { Rule.Value: not null, Score: < 0 and > -Score.Infinity }))
            {
                if (document.Checks.FirstOrDefault(check => check.Effect?.Attribute == rule.Rule!.Attribute
                    && (check.Nodes.IsEmpty || check.Nodes.Contains(first.Node!))) is not { } check
                    || first.Score + rule.Score < rival?.Score) continue;
                yield return $"a failure of {check.Id} on {first.Node} never moves {locations.Key}: " + (rival is null
                    ? "with nopreempt, no node takes over from a lower priority. Remove the weight"
                    : $"its priority falls to {first.Score + rule.Score}, and {rival.Node} has {rival.Score}. Use a "
                        + $"weight of at least {first.Score - rival.Score + 1}, or none");
            }
        }
    }
}
