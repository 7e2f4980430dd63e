using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Probing;

namespace Ha.EndToEnd.Tests;

/// <summary>The pair of setup with a real witness, and clients that keep their connections.</summary>
public sealed class WitnessFaultTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void ShutdownWithoutTheWitnessAndInterruptionsCutNothing_AndAnIsolatedOwnerYields(bool takesOverEarly)
    {
        BuildAndServe(TimerProfile.Setup, haproxy: ReferenceHaproxy.Setup);
        var (lab, from) = (Cluster.Lab, LabClock.Now);
        foreach (var node in Cluster.Nodes)
            node.Node.Run("ip", "route", "replace", "default", "via", lab.Gateway.Address);
        if (!takesOverEarly) S1.Node.Run("ha-agent", "early-takeover", "off", "--wait");
        using var witness = new LabWitness(lab);
        witness.AddTo(arguments => S1.Node.Start(["/run/lab/ha-agent/ha-agent", .. arguments]));
        AwaitGrant();
        using (var clients = new ConnectedClients(lab, 10))
        {
            StopStandbyWithout(witness);
            Interrupt();
            // With early takeover, a stall moves the address: see MajorityLeaseTests.
            if (!takesOverEarly) Stall();
            var ended = LabClock.Now;
            WaitUntil(() => clients.HaveEndedWaiting(ended), "the clients still wait");
            Assert.True(clients.Cut == 0, $"{clients.Problem}\n{S1.Transcript}");
        }

        lab.Switch.Partition(S1.Node, S2.Node);
        Last(5);
        Print(S2.Cli("status").Output);
        lab.Switch.CutPing(S1.Node);
        Probe.WaitUntilServedBy(S2.Node, Soon);
        AssertNeverTwoOwners(from);
    }

    private void StopStandbyWithout(LabWitness witness)
    {
        var from = LabClock.Now;
        witness.Stop();
        Assert.Equal(0, S2.Cli("standby", "--wait").ExitCode);
        Print(S1.Cli("simulate", "--fail-node", "s2").Output);
        S2.StopAgent();
        WaitUntil(() => S1.View("s2") is { State: NodeState.Left }, "s2 does not leave");
        Last(4);
        AssertNoChangeOfOwner(from);
        witness.Start();
        S2.StartAgent();
        AwaitGrant();
        Assert.Equal(0, S2.Cli("online", "--wait").ExitCode);
        AwaitGrant();
    }

    private void Interrupt()
    {
        var end = Cluster.Lab.Switch.Disturb("drop");
        Last(3);
        end();
        AwaitGrant();
    }

    private void Stall()
    {
        S1.Node.Freeze(HaNode.AgentProcess);
        Last(1.6);
        S1.Node.Thaw(HaNode.AgentProcess);
        AwaitGrant();
    }

    private void AwaitGrant() => WaitUntil(() => Cluster.Lab.Vip.IsOnlyOn(S1.Node) && Cluster.Nodes.All(static node =>
        node.Snapshot is { Transition: null, View.Members.Length: 2, Arbiter.Holder: "s1" }), "s1 has no grant");
}
