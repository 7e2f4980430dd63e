using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Engine.Fencing;
using Ha.Core.Tests.Connectivity;
using Ha.Core.Tests.Engine;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Fencing;

/// <summary>A decision is above info only if it blocks service, or if the peer is probably still running.</summary>
public sealed class AuthoritySeverityTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData("s1", "s2", nameof(AuthorityMessages.AuthorityTakesOverUnprotected))]
    [InlineData("s2", "s1", nameof(AuthorityMessages.AuthorityKeepsUnprotected))]
    public void NodeFailsWithoutFencing_TheDecisionIsInfo_AndNodeDeadIsTheOnlyProblem(
        string failed, string survivor, string decision)
    {
        var cluster = Serving(new ScenarioCluster(AutoFailback.Off));

        cluster[failed].PowerOff();
        cluster.Run(3 * Second);

        var events = cluster[survivor].Events;
        Assert.Equal([survivor], cluster.HoldersOf(Proxy));
        Assert.Contains(events, happened => happened.Is(decision));
        Assert.All(Decisions(cluster[survivor]), static severity => Assert.Equal(EventSeverity.Info, severity));
        Assert.Equal([EventKind.NodeDead], OpenProblemEvents
            .Of(events.Select(static (happened, i) => new JournalEntry(i, happened)), cluster[survivor].Snapshot)
            .Select(static entry => entry.Event.Kind).Where(static kind => kind is not
                (EventKind.LinkDead or EventKind.LinkLate or EventKind.NodeLate)));
    }

    [Fact]
    public void PeerStillSendsHeartbeats_TheDecisionIsCritical()
    {
        var cluster = Serving(new ScenarioCluster(AutoFailback.Off));

        cluster.Cut("s2", "s1");
        cluster.Run(3 * Second);

        Assert.Contains(EventSeverity.Critical, Decisions(cluster["s2"]));
    }

    [Fact]
    public void OwnerReachesNoPingNodeEither_TheDecisionIsCritical()
    {
        var cluster = new ScenarioCluster(AutoFailback.Off) { PingNodes = ["gateway"], HasIpfail = false };
        var pings = new PingRounds(cluster);
        Serving(cluster);

        pings.Lose("s1");
        cluster.Run(3 * Second);
        cluster.CutBoth("s1", "s2");
        cluster.Run(3 * Second);

        Assert.Contains(EventSeverity.Critical, Decisions(cluster["s1"]));
    }

    [Fact]
    public void OnlyRowsThatKeepOrTakeOver_AreRoutine() => Assert.Equal(
        ["3", "7", "9", "12", "13", "14", "19", "20"],
        AuthorityTableTests.Values<UnprotectedMode>().SelectMany(AuthorityTableTests.Combinations)
            .Where(static inputs => AuthorityTable.Decide(inputs).IsRoutine(inputs))
            .Select(static inputs => AuthorityTable.Decide(inputs)).Distinct()
            .OrderBy(static row => AuthorityTable.Rows.IndexOf(row)).Select(static row => row.Id));

    private static ScenarioCluster Serving(ScenarioCluster cluster)
    {
        cluster.StartAll();
        cluster.RunUntil(() => cluster.HoldersOf(Proxy).SequenceEqual(["s1"]), 5 * Second);
        cluster.Run(3 * Second);
        foreach (var name in cluster.Names) cluster[name].Events.Clear();
        return cluster;
    }

    private static IEnumerable<EventSeverity> Decisions(ScenarioNode node) => node.Events
        .Where(static happened => happened.Kind == EventKind.AuthorityDecided)
        .Select(static happened => happened.Severity);
}
