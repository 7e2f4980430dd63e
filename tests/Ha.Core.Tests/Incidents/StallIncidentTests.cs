using Ha.Core.Contracts;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Incidents;

/// <summary>The owner stalls while the standby's agent is new, as after a setup, an upgrade or a reboot.</summary>
public sealed class StallIncidentTests
{
    private const double SwitchoverAt = 0.8;

    public static TheoryData<string, double, double> Stalls
    {
        get
        {
            TheoryData<string, double, double> stalls = [];
            foreach (var owner in (string[])["s1", "s2"])
            foreach (var age in (double[])[1.8, 3, 6])
            foreach (var seconds in (double[])[2.6, 7])
                stalls.Add(owner, age, seconds);
            return stalls;
        }
    }

    [Theory]
    [MemberData(nameof(Stalls))]
    public void AgentStallsWhileItsHostServes_NoOutageIsReported(string owner, double age, double seconds)
    {
        var tracked = Serving(owner, age);

        Stall(tracked, owner, seconds, hostResponds: true);

        Assert.Equal([owner], tracked.Cluster.HoldersOf(ScenarioCluster.Group));
        Assert.All(tracked.Cluster.Names, name => Assert.True(OutagesOf(tracked, name) is [], tracked.ToString()));
    }

    [Theory]
    [MemberData(nameof(Stalls))]
    public void MachinePauses_TheOutageIsAsLongAsClientsSawIt(string owner, double age, double seconds)
    {
        var tracked = Serving(owner, age);

        Stall(tracked, owner, seconds, hostResponds: false);

        var seen = tracked.ClientOutages[0].To - tracked.ClientOutages[0].From;
        Assert.All(tracked.Cluster.Names, name => Assert.True(
            OutagesOf(tracked, name) is [{ To: { } to } outage]
                && (to - outage.From - seen).Duration() <= TimeSpan.FromSeconds(0.5), tracked.ToString()));
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void AllProcessesHangWhileTheKernelResponds_TheOutageCountsFromTheLastHeartbeat(string owner)
    {
        var tracked = Serving(owner, age: 6);
        var began = tracked.Now;

        tracked.Cluster[owner].Ends(ScenarioCluster.Proxy);
        Stall(tracked, owner, seconds: 13, hostResponds: true);

        var outage = Assert.Single(OutagesOf(tracked, "s1"));
        Assert.InRange((outage.From - began).TotalSeconds, -0.2, 0);
        Assert.InRange((outage.To!.Value - began).TotalSeconds, 1, EarlyPair.Deadtime.TotalSeconds);
    }

    private static TrackedCluster Serving(string owner, double age)
    {
        var tracked = new TrackedCluster(EarlyPair.New(), age: SwitchoverAt);
        tracked.Cluster[owner].Ask(ConfiguredCluster.Ask(CommandKind.Takeover) with { Node = owner });
        tracked.Run(age - SwitchoverAt);
        Assert.Equal([owner], tracked.Cluster.HoldersOf(ScenarioCluster.Group));
        tracked.ClientOutages.Clear();
        return tracked;
    }

    private static void Stall(TrackedCluster tracked, string node, double seconds, bool hostResponds)
    {
        tracked.FreezesOnlyAgents = hostResponds;
        tracked.Freeze(node);
        tracked.Cluster[node].AnswersProbes = hostResponds;
        tracked.Run(seconds);
        tracked.Cluster[node].AnswersProbes = true;
        tracked.Heal();
        tracked.Run(12);
    }

    private static List<ServiceOutage> OutagesOf(TrackedCluster tracked, string node) =>
    [
        .. tracked.IncidentsOf(node).SelectMany(static incident => incident.Outages)
            .Where(static outage => !outage.IsPlanned),
    ];
}
