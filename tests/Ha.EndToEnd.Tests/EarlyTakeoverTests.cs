using System.Net;
using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;
using Ha.Lab.Topologies;
using Ha.Lab.Watching;

namespace Ha.EndToEnd.Tests;

/// <summary>The pair that setup writes: the active node's kernel and agent are both silent.</summary>
public sealed class EarlyTakeoverTests(ITestOutputHelper output) : EarlyTakeoverScenario(output)
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void PowerLoss_AClientIsServedBeforeTheNodeIsDeclaredDead()
    {
        Serve(Lenient, delayMs: 300);

        S1.Node.Die();
        Probe.WaitUntilServedBy(S2.Node, Soon);

        Assert.False(S2.Saw(EventKind.NodeDead), "the client had to wait for the deadtime");
        WaitUntil(() => S2.Saw(EventKind.EarlyTakeover), "s2 does not report the early takeover");
    }

    [Fact]
    public void PowerLoss_NewClientsAreServedBeforeTheDeadtime_AndWaitingOnesAreResetAtIt()
    {
        Serve(TimerProfile.Setup with { Deadtime = "4" }, delayMs: 300);
        using var waiting = new WaitingClients(S1.Node, 20);
        Last(1);

        var from = S1.Node.Die();
        Probe.WaitUntilServedBy(S2.Node, Soon);
        WaitUntil(() => waiting.Told == 20, "the waiting clients are not reset");

        Assert.Equal([EventKind.EarlyTakeover, EventKind.NodeDead], S2.Events.Select(static one => one.Kind)
            .Where(static kind => kind is EventKind.EarlyTakeover or EventKind.NodeDead));
        Assert.DoesNotContain("ha_pass_", S2.Node.Run("nft", "list", "tables"), StringComparison.Ordinal);
        WaitUntil(() => Failures() is not [], "s2 has not recorded the outage");
        var recorded = Assert.Single(Failures());
        Assert.Equal(OutageMs(from), (recorded.To!.Value - recorded.From).TotalMilliseconds, tolerance: 2000);

        List<ServiceOutage> Failures() =>
        [
            .. JsonSerializer.Deserialize(S2.Cli("incidents", "--json").Output, HaJson.Default.ImmutableArrayIncident)
                .SelectMany(static incident => incident.Outages).Where(static outage => !outage.IsPlanned),
        ];
    }

    [Fact]
    public void CutDrill_MeasuresAnEarlyTakeover_AndRestoresTheOwner()
    {
        Serve(TimerProfile.Setup, delayMs: 300);

        var drill = S2.Cli("drill", "cut");

        Print(drill.Output);
        Assert.True(drill.ExitCode == 0, drill.Output + drill.Error);
        Assert.True(S2.Saw(EventKind.EarlyTakeover));
        Probe.WaitUntilServedBy(S1.Node, Soon);
    }

    [Fact]
    public void OwnerRebootsWithinTheDeadtime_ItsWaitingClientsAreReset_AndThatIsReported()
    {
        Serve(Lenient, delayMs: 300);
        using var waiting = new WaitingClients(S1.Node, 20);
        Last(1);

        S1.Node.Die();
        Probe.WaitUntilServedBy(S2.Node, Soon);
        S1.Node.Boot();
        S1.StartAgent();

        WaitUntil(() => waiting.Told == 20 && S2.Saw(EventKind.ClientsTold), "the waiting clients are not reset");
        Assert.False(S2.Saw(EventKind.NodeDead));
    }

    // In both cases the standby knows no port, and its ARP requests exceed the limit: 9 for each virtual IP.
    [Theory]
    [InlineData(false, 18)]
    [InlineData(true, 9)]
    public void AgentStallsAfterTheStandbysRestart_NothingMoves_UntilItsHostFails(bool isFirewalled, int arpRate)
    {
        Serve(Lenient, delayMs: 300);
        if (isFirewalled)
        {
            S1.Node.Run("nft", "add table ip peer; add chain ip peer input { type filter hook input priority 0; }; "
                + $"add rule ip peer input ip saddr {S2.Node.Address} tcp dport 80 drop");
        }

        S2.Node.Write("/etc/ha.d/ha.cf", $"{S2.Node.Read("/etc/ha.d/ha.cf")}\narp_rate {arpRate}\n");
        foreach (var age in (double[])[0, 0.1, 0.2, 0.5, 1, 3])
        {
            S2.Node.Kill(HaNode.AgentProcess);
            WaitUntil(() => S2.Node.Processes(HaNode.AgentProcess).Count == 0, "the agent does not end");
            S2.StartAgent();
            WaitUntil(() => S2.Snapshot is { View.Members.Length: 2, Transition: null }, "s2 does not join");
            Last(age);
            S1.Node.Freeze(HaNode.AgentProcess);
            Last(2);
            S1.Node.Thaw(HaNode.AgentProcess);
            Assert.False(S2.Saw(EventKind.EarlyTakeover), $"s2 took over {age} s after its restart");
        }

        WaitUntilReady(S2);
        S1.Node.Die();
        Probe.WaitUntilServedBy(S2.Node, Soon);
    }

    // OVN binds a virtual port to the node that solicits its address.
    [Fact]
    public void Ipv6_TheStandbyNeverSolicitsTheVirtualIp_AndStillTakesOverEarly()
    {
        Build(Lenient, haproxy: ReferenceHaproxy.Failback, topology: Topology.Named("ipv6"));
        using var ofClient = PacketCapture.AtPortOf(Cluster.Lab.Client, frame => Solicits(frame, Cluster.Lab.Client));
        Cluster.StartAndServe();
        WaitUntilReady(S2);
        Last(3);
        using var ofStandby = PacketCapture.AtPortOf(S2.Node, frame => Solicits(frame, S2.Node));

        // Longer than the intervals of all probes, and than the life of the kernel's neighbour entry.
        Last(55);

        Assert.NotEmpty(ofClient.Frames);
        Assert.Empty(ofStandby.Frames);
        S1.Node.Die();
        Probe.WaitUntilServedBy(S2.Node, Soon);
        Assert.False(S2.Saw(EventKind.NodeDead));
    }

    private bool Solicits(Frame frame, LabHost sender)
    {
        const int IcmpAt = 54, TargetAt = 62, Solicitation = 135;
        byte[] sourceAndType = [.. Convert.FromHexString(sender.HardwareAddress.Replace(":", "")), 0x86, 0xDD];
        return frame.Bytes is { Length: > TargetAt } bytes && bytes.AsSpan(6).StartsWith(sourceAndType)
            && bytes[IcmpAt] == Solicitation && bytes.AsSpan(TargetAt)
                .StartsWith(IPAddress.Parse(Cluster.Lab.Topology.VirtualAddress).GetAddressBytes());
    }
}
