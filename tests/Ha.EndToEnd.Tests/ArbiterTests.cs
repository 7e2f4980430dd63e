using System.Text.Json.Nodes;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Lab;

namespace Ha.EndToEnd.Tests;

/// <summary>Two nodes and a real etcd that says who of them may act when they lose sight of each other.</summary>
public sealed class ArbiterTests(ITestOutputHelper output) : ClusterScenario(output)
{
    // One lab for several facts: it takes longer to build than each of them.
    [Fact]
    public void HeartbeatsAreCut_ArbiterIsGone_ArbiterIsBack_ANodeDies_NeverTwoOwners()
    {
        BuildAndServe(Calm);
        using var arbiter = new ArbiterServer(Cluster);
        var from = LabClock.Now;
        Use(arbiter);
        WaitUntil(() => Cluster.Nodes.All(static node => node.Snapshot?.Arbiter is { Holder: "s1", Problem: null }),
            "s1 is not granted");
        Assert.Contains("Guarantee: With an arbiter,",
            S2.Cli("status", "--verbose").Output, StringComparison.Ordinal);

        HeartbeatsAreCut_TheHolderGoesOn_TheOtherDoesNotBegin();
        ArbiterFails_TheServiceStays_AndBothNodesWarn(arbiter);
        HeartbeatsAreCutAsWell_NoNodeServes_UntilTheArbiterIsBack(arbiter);

        var owner = Cluster.Nodes.Single(node => Cluster.Lab.Vip.Holders.Contains(node.Node.Name));
        var other = owner == S1 ? S2 : S1;
        owner.Node.Die();
        Probe.WaitUntilServedBy(other.Node, Soon);
        AssertNeverTwoOwners(from);
    }

    private void HeartbeatsAreCut_TheHolderGoesOn_TheOtherDoesNotBegin()
    {
        var cut = LabClock.Now;
        CutHeartbeats();
        WaitUntil(() => S1.Saw(EventKind.AuthorityDecided, static one => one.Data.GetValueOrDefault("row") == "12")
            && S2.Saw(EventKind.AuthorityDecided, static one => one.Data.GetValueOrDefault("row") == "6"),
            "the arbiter does not decide");
        // Longer than a lease: it must have been renewed.
        Last(15);
        AssertNoChangeOfOwner(cut);
        Heal();
        AssertNoChangeOfOwner(cut);
    }

    private void ArbiterFails_TheServiceStays_AndBothNodesWarn(ArbiterServer arbiter)
    {
        var gone = LabClock.Now;
        arbiter.Stop();
        WaitUntil(() => Cluster.Nodes.All(static node => node.Cli("status", "--verbose").Output is var status
            && status.Contains(Warning("s1"), StringComparison.Ordinal)
            && status.Contains(Warning("s2"), StringComparison.Ordinal)),
            "status does not warn of the arbiter");
        AssertNoChangeOfOwner(gone);

        static string Warning(string node) =>
            ArbiterMessages.ArbiterUnreachable(node, hasFencing: false, "https://").Text;
    }

    private void HeartbeatsAreCutAsWell_NoNodeServes_UntilTheArbiterIsBack(ArbiterServer arbiter)
    {
        CutHeartbeats();
        WaitUntil(() => Cluster.Lab.Vip.Holders.Count == 0, "somebody goes on without any authority");
        Last(12);
        Assert.Empty(Cluster.Lab.Vip.Holders);
        arbiter.Start();
        WaitUntil(() => Cluster.Lab.Vip.Holders.Count == 1, "nobody serves with the arbiter back");
        Heal();
    }

    private void CutHeartbeats()
    {
        foreach (var node in Cluster.Nodes)
        {
            node.Node.Run("nft", "add table inet cut; add chain inet cut in { type filter hook input priority 0; }; "
                + "add rule inet cut in udp dport 694 drop");
        }
    }

    private void Heal()
    {
        foreach (var node in Cluster.Nodes) node.Node.Run("nft", "delete table inet cut");
        WaitUntil(() => S1.View("s2") is { State: NodeState.Online } && S2.View("s1") is { State: NodeState.Online }
            && Cluster.Nodes.All(static node => node.Snapshot is { Transition: null }), "the nodes do not meet again");
    }

    private void Use(ArbiterServer arbiter)
    {
        var document = JsonNode.Parse(S1.Cli("config", "show").Output)!;
        document["fencing"] = new JsonObject
        {
            ["arbiter"] = new JsonObject
            {
                ["endpoints"] = new JsonArray(arbiter.Endpoint),
                ["ca"] = "/etc/ha.d/arbiter/ca.pem",
                ["certificate"] = "/etc/ha.d/arbiter/node.pem",
                ["key"] = "/etc/ha.d/arbiter/no.key",
            },
        };
        S1.Node.Write("/run/new.json", document.ToJsonString());
        var refused = S1.Cli("config", "set", "/run/new.json", "--wait");
        Assert.True(refused.ExitCode != 0, "an arbiter without a key is accepted");
        Assert.Contains("/etc/ha.d/arbiter/no.key", refused.Output + refused.Error, StringComparison.Ordinal);

        document["fencing"]!["arbiter"]!["key"] = "/etc/ha.d/arbiter/node.key";
        S1.Node.Write("/run/new.json", document.ToJsonString());
        var set = S1.Cli("config", "set", "/run/new.json", "--wait");
        Assert.True(set.ExitCode == 0, set.Output + set.Error);
    }
}
