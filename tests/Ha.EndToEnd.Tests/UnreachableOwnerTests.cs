using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.EndToEnd.Tests;

public sealed class UnreachableOwnerTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void MoveBehindAFirewall_IsUndoneWithoutCuttingAConnection_UnlessOnlyThePeerIsBlocked()
    {
        Begin();
        using var clients = new ConnectedClients(Cluster.Lab, 5);
        Filter(S2, "drop");

        AssertEndsOn(S1, exitCode: 1, S1.Cli("standby", "--wait"));
        WaitUntil(() => S1.Cli("incidents", "--json").Output.Contains(
            IncidentMessages.OutageOwnerUnreachable("s2").Text, StringComparison.Ordinal), "no outage is recorded");
        Print(S1.Cli("incidents").Output);
        Filter(S2, $"ip saddr {S1.Node.Address} drop");
        AssertEndsOn(S2, exitCode: 0, S2.Cli("takeover", "--wait"));

        Assert.Equal(0, clients.Cut);
    }

    [Fact]
    public void MoveToANodeWithClosedPorts_IsRefusedBeforeTheAddressMoves()
    {
        Begin();
        var from = LabClock.Now;
        S2.Node.Run("nft", "table ip test { chain c { type filter hook input priority 0; "
            + "iifname eth0 tcp dport 80 drop; }; }");
        WaitUntil(() => Cluster.Nodes.All(static node => node.Snapshot is { } cluster
            && cluster.Groups.Single(static group => group.Id == "address") is { Unreachable: not null } address
            && FailoverCandidates.Of(cluster, address) is [{ Obstacle: not null }]), "s2 still counts as ready");

        AssertEndsOn(S1, exitCode: 4, S1.Cli("switchover", "--to", "s2"));
        AssertEndsOn(S1, exitCode: 4, S1.Cli("move", "address", "--to", "s2", "--wait"));
        AssertEndsOn(S1, exitCode: 4, S2.Cli("takeover", "--wait"));
        AssertEndsOn(S1, exitCode: 4, S1.Cli("standby", "--wait"));
        AssertNoChangeOfOwner(from);
    }

    [Theory]
    [InlineData("tcp dport 80 reject with tcp reset")]
    [InlineData("ip daddr " + Laboratory.VirtualAddress + " drop")]
    public void StandbyThatWouldBlockOnlyClients_IsNotChosen(string rule)
    {
        Begin();
        var from = LabClock.Now;
        S2.Node.Run("nft", $"table ip test {{ chain c {{ type filter hook input priority 0; iif eth0 {rule}; }}; }}");
        WaitUntil(() => Cluster.Nodes.All(static node => node.Snapshot!.Groups.Any(static group =>
            group.Unreachable is [{ Node: "s2", Ports: [80, ..] }])), "s2 still counts as reachable");

        AssertEndsOn(S1, exitCode: 4, S1.Cli("switchover", "--to", "s2"));
        AssertNoChangeOfOwner(from);
    }

    [Theory]
    [InlineData("switchover")]
    [InlineData("standby", "--wait")]
    public void AddressThatWasMovedBehindAFirewall_ReturnsWithinASecondAfterTheDeadtime(params string[] command)
    {
        Begin(TimerProfile.Setup);
        Filter(S2, "drop");
        var from = LabClock.Now;

        AssertEndsOn(S1, exitCode: 1, S1.Cli(command));

        Print($"outage: {OutageMs(from)} ms\n{S1.Cli("events").Output}");
        Assert.InRange(OutageMs(from), 1, 3000);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void OwnerBehindAFirewall_ReleasesTheAddress_AlsoToAPeerThatWasStillDraining()
    {
        Begin(TimerProfile.Setup);
        using var clients = new ConnectedClients(Cluster.Lab, 5);
        AssertEndsOn(S2, exitCode: 0, S2.Cli("takeover", "--wait"));
        WaitUntil(() => Address(S2).Nodes.Any(static on => on.Drain is not null), "s1 does not drain");

        S2.Node.Run("nft", "table ip test { chain c { type filter hook input priority 0; iif eth0 drop; }; }");

        Probe.WaitUntilServedBy(S1.Node, Soon);
        WaitUntil(() => !Address(S2).Nodes.Any(static on => on is { Node: "s2", State: ResourceState.Started }),
            "s2 keeps the address, and answers ARP for it");

        static ResourceSnapshot Address(HaNode on) =>
            on.Snapshot!.Groups.Single(static group => group.Id == "address").Resources[0];
    }

    [Fact]
    public void WithoutNewClients_TheFormerOwnersProbeDecides()
    {
        Begin();
        Filter(S2, "reject");
        AssertEndsOn(S1, exitCode: 1, S2.Cli("takeover", "--wait"));

        using var clients = new ConnectedClients(Cluster.Lab, 5);
        Filter(S2, $"ip saddr != {S1.Node.Address} drop");
        var moved = S2.Cli("takeover", "--wait");

        Assert.Equal(0, moved.ExitCode);
        var command = S2.Snapshot!.Operations[0];
        Assert.InRange(command.FinishedAt!.Value - command.RequestedAt, TimeSpan.Zero, TimeSpan.FromSeconds(15));
    }

    [Fact]
    public void FailbackToACoordinatorThatHasJustStarted_IsUndone()
    {
        Begin();
        S1.StopAgent();
        WaitUntil(() => S1.Node.Processes(HaNode.AgentProcess).Count == 0, "s1 does not stop");
        Probe.WaitUntilServedBy(S2.Node, Soon);
        Filter(S1, "drop");

        S1.StartAgent();

        WaitUntil(() => S2.Cli("events").Output.Contains(
            MoveMessages.MoveSuspectsLink("s1").Text, StringComparison.Ordinal), "the failback stays");
        Probe.WaitUntilServedBy(S2.Node, Soon);
    }

    private void Begin(TimerProfile? timers = null)
    {
        BuildAndServe(timers ?? Calm, haproxy: ReferenceHaproxy.Warm);
        WaitUntil(() => S2.Node.Processes("haproxy").Count > 0 && Cluster.Nodes.All(static node =>
            node.Snapshot is { Transition: null, ClientLooks: [{ Problem: null }] }), "s2 does not reach the service");
    }

    // A standby's probes meet no rule of the virtual IP before routing, so only the move shows these.
    private static void Filter(HaNode on, string rule) => on.Node.Run("nft",
        "add table ip test; flush table ip test; table ip test "
        + $"{{ chain c {{ type filter hook prerouting priority 0; ip daddr {Laboratory.VirtualAddress} {rule}; }}; }}");

    private void AssertEndsOn(HaNode owner, int exitCode, CommandResult result)
    {
        Print(result.Output + result.Error);
        Assert.Equal(exitCode, result.ExitCode);
        Probe.WaitUntilServedBy(owner.Node, Soon);
    }
}
