using System.Collections.Immutable;
using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Topologies;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// A change of a node's interface ends the heartbeats of an unprotected pair, while clients still reach both nodes.
/// </summary>
public sealed class ReconfiguredInterfaceTests(ITestOutputHelper output) : ClusterScenario(output)
{
    /// <summary>Longer than the wait for a host address, and than a stall is tolerated.</summary>
    private const int FaultSeconds = 18;

    private const string Remove = "ip addr del $own dev eth0", Restore = "ip addr add $own dev eth0";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private static readonly Dictionary<string, (string Make, string Undo)> Changes = new()
    {
        ["remove"] = (Remove, Restore),
        ["flush"] = ("ip addr flush dev eth0", Restore),
        ["renumber"] = ($"sysctl -q net.ipv4.conf.eth0.promote_secondaries=1; ip addr add $other dev eth0; {Remove}",
            $"{Restore}; ip addr del $other dev eth0"),
        ["restart"] = ("ip addr flush dev eth0; ip link set eth0 down; sleep 4; ip link set eth0 up", Restore),
        ["bridge"] = ("ip link add br0 type bridge; ip link set br0 up; ip link set eth0 master br0; "
            + "ip addr flush dev eth0; ip addr add $own dev br0", $"ip link del br0; {Restore}"),
    };

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void OwnerInABridgeThatAnswersNoClient_YieldsToThePeer_AndServesAgainWhenThatFails()
    {
        Serve();

        Run(S1, Changes["bridge"].Make);
        S1.Node.Run("nft", "table ip wall { chain c { type filter hook input priority 0; tcp dport 80 drop; }; }");
        Await(() => Cluster.Lab.Vip.IsOnlyOn(S2.Node), "s2 is not the only owner");
        Probe.WaitUntilServedBy(S2.Node, Limit);
        S1.Node.Run("nft", "delete table ip wall");
        Await(() => S1.Snapshot?.View?.Authority?.Obstacle == AuthorityObstacle.PeerHoldsAddress,
            "s1 takes itself for the owner");

        var died = DateTimeOffset.UtcNow;
        S2.Node.Die();
        Probe.WaitUntilServedBy(S1.Node, Limit);
        Await(() => Outages(S1).Any(outage => outage.To > died && outage.From > died.AddSeconds(-1)),
            "no incident has the second outage");
    }

    [Theory]
    [Trait(Category.Name, Category.Extended)]
    [InlineData("remove")]
    [InlineData("flush")]
    [InlineData("renumber")]
    [InlineData("restart")]
    [InlineData("bridge")]
    public void ChangeOfEitherNode_LeavesOneOwner_AlsoWhenItIsUndone(string change)
    {
        Serve();

        foreach (var isOwner in (bool[])[true, false])
        {
            var (from, began) = (LabClock.Now, DateTimeOffset.UtcNow);
            var victim = Cluster.Nodes.Single(node => Owns(node) == isOwner);
            Run(victim, Changes[change].Make);
            // The other changes remove the virtual IP too, so its clients need the peer.
            var peer = victim == S1 ? S2 : S1;
            var owner = isOwner && (change is "remove" or "renumber") ? victim : peer;
            Await(() => Cluster.Lab.Vip.IsOnlyOn(owner.Node), $"{owner.Node.Name} is not the only owner");
            var settled = isOwner ? LabClock.Now : from;
            var decisions = Decisions(victim);
            Last(FaultSeconds);
            Assert.InRange(Decisions(victim) - decisions, 0, 4);
            Print(string.Concat(Cluster.Nodes.Select(static node => node.Cli("status").Output)));
            Assert.All(Cluster.Nodes, static node => Assert.DoesNotContain(
                Health(node).Problems, static problem => problem is { Level: VerdictLevel.Down, Group: not null }));
            Run(victim, Changes[change].Undo);
            TopologyNetwork.AddDefaultRoute(victim.Node);
            Await(() => Cluster.Nodes.All(static node => Health(node).Level == VerdictLevel.Well
                && Incidents(node).All(static incident => incident.IsClosed)), "the nodes do not recover");

            Print($"Owners: {Cluster.Lab.Vip.Ownership.Since(from)}\n{S2.Cli("incidents").Output}");
            Probe.WaitUntilServedBy(owner.Node, Limit);
            var recorded = Outages(S2).Where(outage => outage.To > began).Sum(static outage =>
                (outage.To!.Value - outage.From).TotalMilliseconds);
            Assert.Equal(OutageMs(from), recorded, tolerance: 1000);
            // The change itself can remove the victim's virtual IP, which its agent restores.
            if (owner == peer) AssertNoChangeOfOwner(settled);
            else Assert.DoesNotContain(Cluster.Lab.Vip.Ownership.Changes,
                one => one.At >= from && one.Node == peer.Node.Name);
            Assert.DoesNotContain(Incidents(S2).SelectMany(static incident => incident.Problems),
                static entry => entry.Problem.IsPlanned);
        }
    }

    private static void Await(Func<bool> condition, string otherwise) =>
        LabClock.WaitUntil(condition, Limit, () => otherwise);

    private static ClusterVerdict Health(HaNode node) =>
        node.Snapshot is { } now ? VerdictRules.Of(now, now.TakenAt) : throw new InvalidOperationException("no agent");

    private static ImmutableArray<Incident> Incidents(HaNode node) =>
        JsonSerializer.Deserialize(node.Cli("incidents", "--json").Output, HaJson.Default.ImmutableArrayIncident);

    private static IEnumerable<ServiceOutage> Outages(HaNode node) =>
        Incidents(node).SelectMany(static incident => incident.Outages);

    private static int Decisions(HaNode node) => node.Events.Count(
        one => one.Kind == EventKind.AuthorityDecided && one.Node == node.Node.Name);

    private bool Owns(HaNode node) => Cluster.Lab.Vip.Holders.Contains(node.Node.Name);

    private void Serve()
    {
        BuildAndServe(TimerProfile.Setup, haproxy: ReferenceHaproxy.Setup);
        Await(() => Cluster.Nodes.All(static node => node.Snapshot!.Nodes.All(static one => !one.Hardware.IsEmpty)),
            "the nodes have not exchanged reports");
        Await(() => Cluster.Nodes.All(static node => node.Snapshot is { ClientLooks: [{ Problem: null }] }),
            "s2 does not reach the service");
    }

    private static void Run(HaNode node, string script) =>
        node.Node.Run("sh", "-ec", $"own={node.Node.Address}/24 other=192.168.1.222/24; {script}");
}
