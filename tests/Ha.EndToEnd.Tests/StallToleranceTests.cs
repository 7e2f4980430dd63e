using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.EndToEnd.Tests;

/// <summary>The pair that setup writes, with a stall tolerance: its agent stops while the kernel goes on.</summary>
public sealed class StallToleranceTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void AgentStalls_NoClientNotices_AndNoOutageIsReported()
    {
        Serve();
        using var clients = new ConnectedClients(Cluster.Lab, 20);
        var from = LabClock.Now;

        Tolerate("60s", lease: 60);
        S1.Node.Freeze(HaNode.AgentProcess);
        WaitUntil(() => Incidents(S2) is [{ Severity: EventSeverity.Warning }], "s2 does not warn");
        S1.Node.Thaw(HaNode.AgentProcess);
        WaitUntil(() => Incidents(S1) is [{ IsClosed: true }], "s1 has no closed incident");
        Tolerate(null, lease: 1);

        AssertServedAllTheTime(from);
        Assert.Equal(0, clients.Cut);
        Assert.True(S2.Saw(EventKind.NodeLate) && !S2.Saw(EventKind.NodeDead));
        Print(S1.Cli("incidents").Output);
        Assert.Empty(Incidents(S1).Concat(Incidents(S2)).SelectMany(static incident => incident.Outages));
    }

    [Fact]
    public void AgentStallsForGood_ThePeerTakesOverAfterTheLease_WithoutASecondOwner()
    {
        Serve();
        Tolerate("9s", lease: 9);
        var from = LabClock.Now;

        S1.Node.Freeze(HaNode.AgentProcess);
        Probe.WaitUntilServedBy(S2.Node, Soon);

        Assert.Equal("nodeStallEndedByHost", Evidence());
        AssertNeverTwoOwners(from);
        var seen = OutageMs(from);
        WaitUntil(() => Outages() is [{ To: not null }], "s2 has not recorded the outage");
        var outage = Outages()[0];
        Assert.Equal(seen, (outage.To!.Value - outage.From).TotalMilliseconds, tolerance: 3000);

        List<ServiceOutage> Outages() => [.. Incidents(S2).SelectMany(static incident => incident.Outages)];
    }

    [Fact]
    public void HaproxyStallsTogetherWithTheAgent_ThePeerTakesOverBeforeTheLeaseEnds()
    {
        Serve();
        Tolerate("60s", lease: 60);
        WaitUntil(() => S2.Snapshot!.ServiceProbes.Any(static probe =>
            probe is { From: "s1", On: "s1", IsStandby: false, Problem: null, Protocol: "http" }), "s1 has no probe");
        var from = LabClock.Now;

        S1.Node.Freeze(HaNode.AgentProcess);
        S1.Node.Freeze("haproxy");
        Probe.WaitUntilServedBy(S2.Node, Soon);

        Assert.Equal("nodeStallEndedByService", Evidence());
        AssertCameBack(from);
        S1.Node.Thaw("haproxy");
        S1.Node.Thaw(HaNode.AgentProcess);
        WaitUntil(() => Cluster.Lab.Vip.IsOnlyOn(S2.Node), "s1 keeps the address");
    }

    private static ImmutableArray<Incident> Incidents(HaNode node) =>
        JsonSerializer.Deserialize(node.Cli("incidents", "--json").Output, HaJson.Default.ImmutableArrayIncident);

    private void Serve()
    {
        BuildAndServe(TimerProfile.Setup, haproxy: ReferenceHaproxy.Setup);
        S2.IgnoreEarlierEvents();
    }

    private void Tolerate(string? tolerance, int lease)
    {
        var document = JsonNode.Parse(S1.Cli("config", "show").Output)!;
        var options = (document["options"] ??= new JsonObject()).AsObject();
        if (tolerance is null) options.Remove("stallTolerance");
        else options["stallTolerance"] = tolerance;
        S1.Node.Write("/run/new.json", document.ToJsonString());
        var set = S1.Cli("config", "set", "/run/new.json", "--wait");
        Assert.True(set.ExitCode == 0, set.Output + set.Error);
        WaitUntil(() => S1.Node.LifetimeOf(Laboratory.VirtualAddress) == lease, $"the lease is not {lease} s");
    }

    // An early takeover serves the clients before that event.
    private string Evidence()
    {
        WaitUntil(() => S2.Saw(EventKind.NodeDead), "s2 does not declare s1 unreachable");
        return S2.Events.Single(static one => one.Kind == EventKind.NodeDead).Data["evidence"];
    }
}
