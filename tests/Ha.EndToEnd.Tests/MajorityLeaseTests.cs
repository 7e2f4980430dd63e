using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Probing;
using Ha.Lab.Topologies;
using Ha.Lab.Watching;

namespace Ha.EndToEnd.Tests;

/// <summary>Early takeover with a witness and with three nodes.</summary>
public sealed class MajorityLeaseTests(ITestOutputHelper output) : EarlyTakeoverScenario(output)
{
    /// <summary>A busy machine must neither close the gate nor end the offer.</summary>
    private const int LenientDelayMs = 1200;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void OwnerLosesItsVoters_ItAcceptsNothingOnceTheSuccessorDoes_AndNoConnectionIsCut() =>
        IsolateOwner(nodes: 2, "plain", LenientDelayMs, flushesRules: false);

    [Theory]
    [InlineData(3, "plain")]
    [InlineData(2, "ipv6")]
    public void OwnerLosesItsVotersAfterAFirewallReload_TheSameHolds(int nodes, string topology) =>
        IsolateOwner(nodes, topology, delayMs: 300, flushesRules: true);

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void PowerLoss_AClientIsServedBeforeTheNodeIsDeclaredDead_AndTheFailoverConfirmsThat(int nodes)
    {
        using var witness = Serve(TimerProfile.Setup, nodes, "plain", delayMs: 300);

        var from = S1.Node.Die();
        Probe.WaitUntilServedBy(S2.Node, Soon);
        WaitUntil(() => S2.Saw(EventKind.GroupActive), "s2 does not start the address");
        Last(2);

        Assert.Equal([EventKind.EarlyTakeover, EventKind.NodeDead], S2.Events
            .Where(static one => one is { Node: "s2", Kind: EventKind.EarlyTakeover or EventKind.NodeDead })
            .Select(static one => one.Kind));
        Assert.Single(Cluster.Lab.Vip.Ownership.Changes, change => change.At >= from && change.Node != "s1");
        AssertCameBack(from);
    }

    [Fact]
    public void WitnessStopsOrTheAgentRestarts_NothingMoves_AndAStalledAgentCutsNoConnection()
    {
        using var witness = Serve(TimerProfile.Setup, nodes: 2, "plain", delayMs: 300)!;
        using var clients = new ConnectedClients(Cluster.Lab, 10);
        var from = LabClock.Now;

        witness.Stop();
        WaitUntil(() => S2.Snapshot?.EarlyTakeover is { Groups: [] }, "status does not show the fallback");
        Print(S2.Snapshot!.EarlyTakeover!.Summary);
        witness.Start();
        AwaitOffer();
        ControlClient.Request(S1.Node, new(ControlMethod.PrepareRestart));
        S1.Node.Kill(HaNode.AgentProcess);
        WaitUntil(() => S1.Node.Processes(HaNode.AgentProcess).Count == 0, "the agent does not end");
        S1.StartAgent();
        WaitUntil(() => S1.Snapshot?.EarlyTakeover is { Groups: [] }, "the agent does not start");
        AwaitOffer();
        AssertServedAllTheTime(from);

        from = LabClock.Now;
        using var watch = new AcceptanceWatch(Cluster.Lab);
        S1.Node.Freeze(HaNode.AgentProcess);
        Last(1.7);
        S1.Node.Thaw(HaNode.AgentProcess);
        Probe.WaitUntilServedBy(S2.Node, Soon);
        AssertCameBack(from);
        AssertDrains(clients);
        Assert.Equal(["s1", "s2"], watch.Rounds.Select(static round => string.Join('+', round.Nodes)).Distinct());
    }

    private void IsolateOwner(int nodes, string topology, int delayMs, bool flushesRules)
    {
        using var witness = Serve(Lenient, nodes, topology, delayMs);
        var lab = Cluster.Lab;
        if (flushesRules)
        {
            S1.Node.Run("nft", "flush", "ruleset");
            WaitUntil(() => S1.Node.Try("nft", "list", "table", "netdev", "ha_gate").ExitCode == 0, "no gate returns");
            Last(1);
            AwaitOffer();
        }

        // This client ignores every announcement.
        lab.Gateway.Run("ip", "neighbour", "replace", lab.Topology.VirtualAddress, "lladdr", S1.Node.HardwareAddress,
            "dev", "eth0", "nud", "permanent");
        using var loyal = new Probe(lab, client: lab.Gateway);
        using var clients = new ConnectedClients(lab, 10, address: lab.Topology.VirtualAddress);
        loyal.WaitUntilServedBy(S1.Node, Soon);
        var from = LabClock.Now;

        var heal = lab.Switch.Disturb(
            $"iifname \"{S1.Node.Port}\" meta l4proto udp drop", $"oifname \"{S1.Node.Port}\" meta l4proto udp drop");
        Probe.WaitUntilServedBy(S2.Node, Soon);
        Last(3);

        var last = loyal.Recording.Records.Where(static one => one.IsAnswered).Max(static one => one.Start);
        var first = Probe.Recording.Records.Where(static one => one.Node == "s2").Min(static one => one.End);
        Print($"{LabClock.Milliseconds(last, first):0} ms between the last client of s1 and the first of s2");
        Assert.True(last < first);
        Assert.Contains($" {lab.Topology.VirtualAddress}/", S1.Node.Run("ip", "address"), StringComparison.Ordinal);
        Assert.False(S2.Saw(EventKind.NodeDead));
        AssertCameBack(from);
        heal();
        AssertDrains(clients);
        loyal.WaitUntilServedBy(S2.Node, Soon);
        Assert.DoesNotContain(loyal.Recording.Records, one => one.Node == "s1" && one.Start > first);
    }

    private void AssertDrains(ConnectedClients clients)
    {
        WaitUntil(() => S2.Saw(EventKind.GroupActive) && S2.Snapshot is { Transition: null }, "no switchover follows");
        var ended = LabClock.Now;
        WaitUntil(() => clients.HaveEndedWaiting(ended), "the clients still wait");
        Assert.True(clients.Cut == 0, clients.Problem);
        Assert.Equal(["s1"], clients.Nodes);
        Probe.WaitUntilServedBy(S2.Node, Soon);
    }

    private LabWitness? Serve(TimerProfile timers, int nodes, string topology, int delayMs)
    {
        Build(timers, nodes, ReferenceHaproxy.Setup, Topology.Named(topology));
        Cluster.StartAndServe();
        WaitUntil(() => Cluster.Nodes.All(node => node.Snapshot?.View?.Members.Length == nodes), "no view of all");
        var witness = nodes == 2 ? new LabWitness(Cluster.Lab) : null;
        witness?.AddTo(arguments => S1.Node.Start(["/run/lab/ha-agent/ha-agent", .. arguments]));
        if (delayMs != 300) S1.Node.Run("ha-agent", "early-takeover", "on", "--delay", $"{delayMs}", "--wait");
        AwaitOffer();
        S2.IgnoreEarlierEvents();
        return witness;
    }

    private void AwaitOffer() => WaitUntil(
        () => S1.Snapshot is { Transition: null, EarlyTakeover.Groups: ["vip"] }, "s1 does not offer its address");
}
