using Ha.Core.Contracts;
using Ha.Core.Monitoring.Observations;
using Ha.Core.Tests.Engine;
using Ha.Tests;

namespace Ha.Core.Tests.Incidents;

/// <summary>Faults that do not wait for each other. The record of an independent client is the oracle.</summary>
public sealed class OverlappingFaultTests
{
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(0.6);

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [Trait(Category.Name, Rounds.Category)]
    public void AllNodesEndWithTheSameClosedIncidents_WhoseOutagesAreTheClients(int nodes)
    {
        var violations = Rounds.Seeds(8).Select(seed => Run(nodes, seed)).OfType<string>().ToList();

        Assert.True(violations is [], $"{violations.Count} seeds fail:\n{string.Join('\n', violations.Take(4))}");
    }

    private static string? Run(int nodes, int seed)
    {
        var random = new Random(seed);
        var tracked = new TrackedCluster(
            EarlyPair.New(names: [.. Enumerable.Range(1, nodes).Select(static number => $"s{number}")]),
            hasPingNode: false);
        var (faults, struck) = (new List<string>(), new HashSet<string>());
        for (var step = 0; step < 7; step++)
        {
            var node = random.GetItems([.. tracked.Cluster.Names], 1)[0];
            var fault = struck.Add(node) ? random.GetItems(["off", "frozen", "isolated", "killed"], 1)[0] : "heal";
            faults.Add($"{tracked.Now:mm:ss.ff} {node} {fault}");
            if (fault is "killed" or "heal") struck.RemoveWhere(other => fault == "heal" || other == node);
            Strike(tracked, fault, node);
            tracked.Run(random.Next(250, 900) / 100.0);
        }

        Strike(tracked, "heal", "");
        tracked.Run(30);
        var incidents = tracked["s1"].Own.Incidents;
        var violation = !incidents.All(static incident => incident.IsClosed) ? "an incident is open"
            : tracked.Cluster.Names.Any(name => !tracked[name].Own.Incidents.SequenceEqual(incidents))
                ? "the nodes differ"
            : Compare(tracked, Period.Union(incidents.SelectMany(static incident => incident.Outages)
                .Select(static outage => new Period(outage.From, outage.To!.Value))));
        return violation is null ? null : $"seed {seed}: {violation}\n{string.Join(", ", faults)}\n{tracked}";
    }

    private static void Strike(TrackedCluster tracked, string fault, string node)
    {
        if (fault == "off") tracked.PowerOff(node);
        if (fault == "isolated") tracked.Isolate(node);
        if (fault == "killed") tracked.Cluster[node].TakeAway(ScenarioCluster.Proxy);
        if (fault == "frozen")
        {
            tracked.Freeze(node);
            tracked.Cluster[node].AnswersProbes = false;
        }

        if (fault != "heal") return;
        foreach (var name in tracked.Cluster.Names) tracked.Cluster[name].AnswersProbes = true;
        tracked.Heal();
    }

    private static string? Compare(TrackedCluster tracked, List<Period> recorded) =>
        tracked.ClientOutages.SelectMany(outage => outage.Without([.. recorded, .. tracked.BlindOutages]))
            .Where(static part => part.Length > Tolerance)
            .Select(static part => $"{part.Length.TotalSeconds} s from {part.From:mm:ss.ff} are missing")
            .Concat(recorded.SelectMany(outage => outage.Without(tracked.ClientOutages))
                .Where(static part => part.Length > Tolerance)
                .Select(static part => $"{part.Length.TotalSeconds} s from {part.From:mm:ss.ff} are invented"))
            .FirstOrDefault();
}
