using System.Net;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Forwarding;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;

namespace Ha.EndToEnd.Tests;

public sealed class MirroringTests(ITestOutputHelper output) : ForwardingScenario(output)
{
    [Theory]
    [InlineData("plain", 2)]
    [InlineData("ipv6", 2)]
    [InlineData("nat-front", 3)]
    public void Connections_SurviveSwitchoversRestartsChangesAndPowerLosses(string topology, int nodes)
    {
        Start(topology, nodes);
        Put(Service);
        List<EchoClients> open = [Open()];
        Action[] steps =
        [
            SwitchOver, () => Reboot(Active), () => RestartAgent(Active), () => RestartAgent(Standby),
            () => Put(Service with { Servers = [new() { Address = Servers[2] }, .. Service.Servers] }),
            () => Reboot(Active), SwitchOver, SwitchOver,
        ];

        foreach (var (number, step) in steps.Index())
        {
            Print($"step {number}");
            step();
            Assert.Empty(open.SelectMany(static clients => clients.DescribeLost()));
            open.Add(Open(2));
        }
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void OwnerThatRebootsBeforeAnyTakeover_GetsItsConnectionsBack(int nodes)
    {
        Start(nodes: nodes);
        Put(Service);
        var owner = Active;
        foreach (var other in Lab.Nodes.Where(node => node != owner.Node))
            other.Run("ha-agent", "standby", "--wait");
        var (busy, idle) = (Open(), Open(2000, kinds: Conversation.Idle));
        Await(() => Entries(Standby) >= Entries(owner), "the connections are not copied");
        Reboot(owner);
        Assert.True(Lab.Vip.IsOnlyOn(owner.Node));
        Assert.Empty(busy.DescribeLost().Concat(idle.DescribeLost()));
    }

    [Fact]
    public void FailbackToARebootedNode_WaitsForItsCopy()
    {
        Start(haproxy: ReferenceHaproxy.Failback);
        Put(Service);
        Await(() => Lab.Vip.IsOnlyOn(Lab.S1), "s1 does not serve");
        var (busy, idle) = (Open(), Open(5000, kinds: Conversation.Idle));
        S1.Node.Die();
        Assert.Empty(busy.DescribeLost());

        S1.Node.Boot();
        S1.KeepAgent();
        Await(() => Lab.Vip.IsOnlyOn(Lab.S1), "there is no failback");

        Assert.Empty(busy.DescribeLost().Concat(idle.DescribeLost()));
    }

    [Theory]
    [InlineData(0.8)]
    [InlineData(6)]
    public void PausedNode_ContinuesConnectionsWhoseWindowsHaveMovedOn(double seconds)
    {
        Start();
        Put(Service);
        var (clients, paused) = (Open(), Active);

        var resume = paused.Node.Pause();
        Last(seconds);
        var later = Open(2);
        resume();
        Last(3);
        AwaitSync();
        if (Active != paused) SwitchOver();

        Assert.Empty(clients.DescribeLost().Concat(later.DescribeLost()));
    }

    [Fact]
    public void BusyUdpFlows_OutlastTheLifetimeOfTheirFirstCopies()
    {
        Start();
        Put(Service with { Timeouts = new() { Client = "3s" }, Balance = BalanceMethod.Random });
        var flows = Open(30, kinds: Conversation.Datagrams);

        Last(70);
        Active.Node.Die();

        Assert.Empty(flows.DescribeLost());
    }

    [Fact]
    public void ClientsWithEqualSourcePorts_GetOtherPortsOfTheVirtualIp_AndHideNoListener()
    {
        const int ListeningPort = 9000;
        Start();
        Put(Service with { Servers = [Service.Servers[0]] });
        using var listener = Ha.Lab.Probing.IdleCrowd.Listen(Active.Node, ListeningPort);
        string[] hosts = ["192.168.1.41", "192.168.1.42", "192.168.1.43"];
        foreach (var host in hosts) Lab.Client.Run("ip", "address", "add", $"{host}/24", "dev", "eth0");
        using var clients = new EchoClients(NetworkNamespace.Run(Lab.Client.Namespace, () => Array.ConvertAll(hosts,
            host => new EchoClient(IPEndPoint.Parse(Service.Listen[0]), Conversation.Download,
                source: new(IPAddress.Parse(host), ListeningPort)))));

        Lab.Gateway.Run("bash", "-c", $": </dev/tcp/{Laboratory.VirtualAddress}/{ListeningPort}");
        Await(() => Entries(Standby) == hosts.Length, "the connections are not copied");
        Active.Node.Die();

        Assert.Empty(clients.DescribeLost());
        Assert.All(clients.All, static client => Assert.Equal(Laboratory.VirtualAddress, $"{client.Source.Address}"));
    }

    [Fact]
    public void PreservedClientAddress_ReachesTheServer_AndSurvives()
    {
        Start("routed");
        Lab.Gateway.Run("ip", "route", "replace", Lab.Client.Address, "via", Laboratory.VirtualAddress);
        Put(Service with { PreserveClientAddress = true });
        var clients = Open();

        SwitchOver();
        Assert.Empty(clients.DescribeLost());
        AwaitSync();
        Active.Node.Die();

        Assert.Empty(clients.DescribeLost());
        Assert.All(clients.All, client => Assert.Equal(Lab.Client.Address, $"{client.Source.Address}"));
    }

    [Fact]
    public async Task SwitchoversAmongShortConnections_FailNone_AndLeaveNoEntry()
    {
        Start();
        Put(Service);
        var moves = Task.Run(() =>
        {
            for (var round = 0; round < 8; round++) SwitchOver();
        });

        while (!moves.IsCompleted)
        {
            using var clients = EchoClients.Open(Lab.Client.Namespace, Service, 3, Conversation.Idle);
            Assert.Empty(clients.DescribeLost());
        }

        await moves;
        Await(() => Entries(Active) == 0, $"{Entries(Active)} closed connections count as open");
    }

    [Fact]
    public void StandbysTable_EqualsTheOwners_AfterPacketLossAnAbsenceAndAFlush()
    {
        Start();
        Put(Service);
        var (ending, standby) = (Open(50, kinds: Conversation.Idle), Standby);
        var heal = Lab.Switch.Disturb($"oifname \"{standby.Node.Port}\" numgen random mod 100 < 10 drop");
        var staying = Open(2000, kinds: Conversation.Idle);
        heal();
        Await(() => Entries(standby) == 2050, "lost messages are not repeated");

        Lab.Switch.Cut(standby.Node);
        ending.Dispose();
        Last(5);
        Lab.Switch.Heal();
        Await(() => Entries(standby) == 2000, "ended connections stay");
        AwaitSync();
        Standby.Node.Run("conntrack", "--flush");
        Await(() => Entries(Standby) == 2000, "the flushed table is not copied again");
        Active.Node.Die();

        Assert.Empty(staying.DescribeLost());
    }

    [Fact]
    public void StandbyThatIsNotInSync_IsReported_AndDelaysAMove()
    {
        Start();
        Put(Service);
        var (active, standby, from) = (Active, Standby, Ha.Lab.LabClock.Now);
        var view = active.Snapshot!.View!.Id;

        // Without its rules, a node confirms no copy.
        standby.Node.Run("sh", "-c", "cp /usr/sbin/nft /run/nft; mount --bind /bin/false /usr/sbin/nft");
        standby.Node.Run("/run/nft", "flush", "ruleset");
        var clients = Open();
        Await(() => Health.Mirroring == MirrorState.Lagging, "the standby counts as in sync");
        AwaitFinding(active, ServiceFinding.MirrorLags);
        standby.Node.Run("ha-agent", "takeover", "--force", "--no-wait");
        Last(5);
        AssertNoChangeOfOwner(from);
        standby.Node.Run("umount", "--lazy", "/usr/sbin/nft");

        Await(() => Lab.Vip.IsOnlyOn(standby.Node), "the move does not proceed");
        Assert.Empty(clients.DescribeLost());
        Assert.Equal(view, active.Snapshot!.View!.Id);
    }

    [Fact]
    public void ConnectionsThatOpenFasterThanTheLinkCopiesThem_AreReported_DisturbNothing_AndAreCopiedLater()
    {
        Start();
        Put(Service);
        var (busy, view) = (Open(), Active.Snapshot!.View!.Id);
        var relieve = Lab.Switch.Disturb(
            $"oifname \"{Standby.Node.Port}\" udp dport 694 meta length > 530 limit rate over 10/second drop");

        var crowd = Open(5000, kinds: Conversation.Idle);

        Await(() => Health.Mirroring == MirrorState.Lagging, "the standby counts as in sync");
        Assert.Empty(busy.DescribeLost());
        relieve();
        AwaitSync();
        Assert.Equal(view, Active.Snapshot!.View!.Id);
        Active.Node.Die();
        Assert.Empty(busy.DescribeLost().Concat(crowd.DescribeLost()));
    }

    [Fact]
    public void FullTablesOnAllNodes_AreReported_AndCostNoHeartbeatAndNoOpenConnection()
    {
        Start();
        Put(Service);
        var (clients, view) = (Open(), Active.Snapshot!.View!.Id);
        foreach (var node in Lab.Nodes)
        {
            Await(() => node.Run("conntrack", "-L", "-p", "udp", "--dport", "694", "--status", "ASSURED")
                .Split("[ASSURED]").Length > 2, "heartbeats can be evicted");
        }

        // Each entry above the limit makes the kernel search for one to evict.
        foreach (var node in Lab.Nodes)
        {
            node.Try("sh", "-c", """
                seq $(($(cat /proc/sys/net/netfilter/nf_conntrack_max) + 50000)) | awk '{ print "-A -p udp -t 600",
                    "-u SEEN_REPLY,ASSURED -s 10.9.0.1 -d 10.9.0.2 --sport", $1 % 999 + 1, "--dport", int($1 / 999) + 1
                    }' | conntrack --load-file - >/dev/null 2>&1
                """);
        }

        AwaitFinding(Active, ServiceFinding.ConntrackFull);
        Last(30);
        Assert.Empty(clients.DescribeLost());
        Assert.Equal(view, Active.Snapshot!.View!.Id);
    }

    [Fact]
    public void WithoutMirroring_ConnectionsDrainInASwitchover_AndAreResetAfterAPowerLoss()
    {
        Start();
        Put(Service with { Mirror = false });
        AwaitServers(0, 1);
        var (clients, former) = (Open(5, null, Conversation.Download, Conversation.Idle), Active);

        SwitchOver();
        Last(3);
        Assert.Empty(clients.DescribeLost());
        former.Node.Die();

        Await(() => clients.All.All(static client => client.Problem is not null), "clients wait for ever");
    }
}
