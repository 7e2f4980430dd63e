using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Primitives;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>A pair with unicast heartbeats and a witness, and a copy of s1 to which no node sends.</summary>
public sealed class CopyScenarios
{
    private readonly List<string> arbiterUsers = [];

    private readonly ScenarioCluster cluster = Warm(static document => document with
    {
        Fencing = new() { Witness = new() { Address = "w1", SharedKey = new string('a', 64) } },
    });

    public CopyScenarios()
    {
        cluster.Arbiter = (name, _) =>
        {
            arbiterUsers.Add(name);
            return ArbiterGrant.Mine;
        };
        Configure();
        cluster.Run(Second);
    }

    private ScenarioNode S1 => cluster["s1"];

    private ScenarioNode S2 => cluster["s2"];

    [Theory]
    [InlineData(0u, true)]
    [InlineData(500u, true)]
    [InlineData(500u, false)]
    public void RealNodesReboot_TheMachineAtTheConfiguredAddressStaysTheNode(uint ahead, bool knowsAddress)
    {
        var copy = StartCopy(ahead, knowsAddress);
        AssertBothWarnOf(copy);

        foreach (var node in (ScenarioNode[])[S1, S2, S1])
        {
            node.PowerOff();
            cluster.Run(5 * Second);
            node.Start();
            cluster.RunUntil(AreMembers, Long);
            cluster.Run(5 * Second);
            Assert.True(AreMembers(), cluster.Transcript.ToString());
            AssertBothWarnOf(copy);
        }

        copy.PowerOff();
        cluster.Run(5 * Second);
        Assert.All([S1, S2], static node => Assert.Empty(Problems(node, nameof(DuplicateNodeMessages.HealthNodeCopy))));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void BothRealNodesAreOff_TheCopyTakesNeitherTheGrantNorTheAddress_AndSaysWhy(bool receivesBroadcasts)
    {
        var copy = StartCopy(broadcasts: receivesBroadcasts, running: Haproxy);
        S1.PowerOff();
        S2.PowerOff();
        arbiterUsers.Clear();

        cluster.Run(Long);

        Assert.Empty(arbiterUsers);
        Assert.False(copy.Runs(Address) || copy.Runs(Haproxy));
        Assert.DoesNotContain(copy.Events, static raised => raised.Kind == EventKind.ViewInstalled);
        var problem = Assert.Single(VerdictRules.Of(copy.Snapshot, copy.Clock.Wall).Problems);
        Assert.Equal(Message.CodeOf(nameof(DuplicateNodeMessages.HealthNodeRejected)), problem.Code);
        Assert.Contains(S1.AddressText, problem.Sentence, StringComparison.Ordinal);
        Assert.NotNull(problem.Remedy);
    }

    [Fact]
    public void NodeHasMoved_ItJoinsOnceItsPeerSendsToTheNewAddress()
    {
        S1.PowerOff();
        S1.Address += 50;
        cluster.Cut("s2", "s1");
        S1.Start();
        cluster.Run(5 * Second);
        Assert.True(S1.Snapshot.Nodes[0].IsRejected);
        Assert.Equal(S1.AddressText, S2.Snapshot.Nodes[0].CopyAddress);

        Configure();
        cluster.HealAll();

        cluster.RunUntil(AreMembers, 2 * Second);
        Assert.Equal(S1.AddressText, S1.StoredAddress);
        Assert.Null(S2.Snapshot.Nodes[0].CopyAddress);
    }

    [Fact]
    public void AddressArrivesLateWhileThePeerIsOff_InitdeadBeginsThen()
    {
        var address = S1.Address;
        S1.PowerOff();
        S2.PowerOff();
        S1.Address = 0;
        S1.Start();
        cluster.Run(Long);

        S1.GetsAddress(address);

        cluster.Run(Second);
        Assert.True(S1.Snapshot is { View: null, Nodes: [{ IsRejected: false }, { State: NodeState.Unknown }] });
        cluster.RunUntil(() => S1.Snapshot.View is not null, 2 * Second);
    }

    [Fact]
    public void NatHidesTheSources_ARestartedNodeJoins()
    {
        S1.Configured = S2.Configured = [];
        S1.KillAgent();
        S1.Start();

        cluster.RunUntil(AreMembers, 2 * Second);

        Assert.Null(S2.Snapshot.Nodes[0].CopyAddress);
    }

    [Fact]
    public void OwnerSendsFromAnotherAddress_ItKeepsItsVirtualIp()
    {
        S1.Address += 50;

        cluster.Run(Long);

        Assert.Equal(["s1"], cluster.HoldersOf(Address));
        Assert.Null(S2.Snapshot.Nodes[0].CopyAddress);
    }

    private static List<VerdictProblem> Problems(ScenarioNode on, string entry) =>
        [.. VerdictRules.Of(on.Snapshot, on.Clock.Wall).Problems.Where(found => found.Code == Message.CodeOf(entry))];

    private void Configure() => S1.Configured = S2.Configured = [S1.Address, S2.Address];

    private bool AreMembers() => S1.Snapshot.View?.Members.Length == 2 && S2.Snapshot.View?.Members.Length == 2
        && S2.Snapshot.Nodes[0] is { State: NodeState.Online } first && first.Generation == S1.Generation;

    private void AssertBothWarnOf(ScenarioNode copy) => Assert.All([S1, S2], node => Assert.Contains(copy.AddressText,
        Assert.Single(Problems(node, nameof(DuplicateNodeMessages.HealthNodeCopy))).Sentence,
        StringComparison.Ordinal));

    private ScenarioNode StartCopy(
        uint ahead = 0, bool knowsAddress = true, bool broadcasts = false, string? running = null)
    {
        var copy = cluster.AddMachine("copy", "s1");
        copy.Generation += ahead;
        (copy.Configured, copy.ReceivesBroadcasts) = (S1.Configured, broadcasts);
        copy.StoredAddress = knowsAddress ? S1.StoredAddress : null;
        if (running is not null) copy.Gains(running);
        cluster.CutBoth("s1", "copy");
        if (!broadcasts) cluster.Cut("s2", "copy");
        copy.Start();
        cluster.Run(Second);
        return copy;
    }
}
