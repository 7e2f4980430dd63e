using System.Net;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Scheduling;

namespace Ha.Agent.Tests.Resources;

/// <summary>Wherever client and service are, a connection goes on or gets a reset: no client hangs.</summary>
public sealed class DrainTopologyTests : TwoKeepers
{
    private const string Four = "10.77.0.100";
    private const string Six = "fd77::100";

    [Theory]
    [InlineData(Four, "10.77.0.9")]
    [InlineData(Six, "fd77::9")]
    public void BothNodesConnectFromTheAddressDuringADrain_EachGetsItsOwnReplies(string address, string backend)
    {
        using var listener = KeeperNode.Listen(client);
        former.Do(address, OperationKind.Start);
        using var early = Connect(address);
        using var served = former.Accept();
        SwitchOver(address);

        foreach (var node in new[] { next, former })
        {
            using var outbound = Connect(node.Host, backend, source: new IPEndPoint(IPAddress.Parse(address), 0));
            using var accepted = KeeperNode.Accept(listener);
            AssertSpeaks(accepted, outbound);
        }

        AssertSpeaks(early, served);
    }

    [Theory]
    [InlineData(Four, "10.77.0.9")]
    [InlineData(Six, "fd77::9")]
    public void KernelWithoutTheEgressHook_Drains_AndTheNewOwnerConnectsFromTheAddress(string address, string backend)
    {
        next.HasEgressHook = false;
        using var listener = KeeperNode.Listen(client);
        former.Do(address, OperationKind.Start);
        using var early = Connect(address);
        using var served = former.Accept();
        SwitchOver(address);

        using var outbound = Connect(next.Host, backend, source: new IPEndPoint(IPAddress.Parse(address), 0));
        using var accepted = KeeperNode.Accept(listener);

        AssertSpeaks(accepted, outbound);
        AssertSpeaks(early, served);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void DrainTimeIsOver_AClientThatStillWaitsIsReset(bool behindDnat)
    {
        using var container = behindDnat ? Container(former.Host) : null;
        using var listener = container is null ? null : KeeperNode.Listen(container);
        (former.DrainSeconds, next.DrainSeconds) = (1, 1);
        former.Do(Four, OperationKind.Start);
        using var waiting = Connect(Four);
        former.WaitUntilReported(1);

        former.Do(Four, OperationKind.Stop, counterpart: "2");
        next.Do(Four, OperationKind.Start, counterpart: "1");

        AssertIsReset(waiting);
        Wait.Until(() => !former.Has(Four), "the end of the drain");
    }

    [Fact]
    public void NewOwnerTranslatesAnInnerHostToTheAddress_ItsRepliesAreNotForwarded()
    {
        using var inner = Behind(next.Host, $"postrouting ip saddr 172.17.0.2 snat ip to {Four}");
        using var listener = KeeperNode.Listen(client);
        former.Do(Four, OperationKind.Start);
        using var early = Connect(Four);
        SwitchOver(Four);

        using var outbound = Connect(inner, "10.77.0.9");
        using var accepted = KeeperNode.Accept(listener);

        Assert.Equal(Four, ((IPEndPoint)accepted.RemoteEndPoint!).Address.MapToIPv4().ToString());
        AssertSpeaks(accepted, outbound);
    }

    [Theory]
    [InlineData(Four)]
    [InlineData(Six)]
    public void ServiceBehindDnat_IsDrained_AndTheDrainEndsWithItsClient(string address)
    {
        using var container = Container(former.Host);
        using var listener = KeeperNode.Listen(container);
        former.Do(address, OperationKind.Start);
        using (var early = Connect(address))
        using (var served = KeeperNode.Accept(listener))
        {
            SwitchOver(address);
            AssertSpeaks(early, served);
            AssertSpeaks(served, early);
        }

        Wait.Until(() => !former.Has(address), "the end of the drain");
    }

    [Theory]
    [InlineData(Four)]
    [InlineData(Six)]
    public void NodeWithAServiceBehindDnatFails_ItsWaitingClientIsReset(string address)
    {
        using var container = Container(former.Host);
        using var listener = KeeperNode.Listen(container);
        former.Do(address, OperationKind.Start);
        using var waiting = Connect(address);
        former.WaitUntilReported(1);

        FailOver(address);

        AssertIsReset(waiting);
    }

    [Fact]
    public void NodeFails_AllClientsBehindNatAreReset()
    {
        using var office = Behind(client, "postrouting ip saddr 172.17.0.2 masquerade");
        former.Do(Four, OperationKind.Start);
        var waiting = Enumerable.Range(0, 100).Select(_ => Connect(office, Four)).ToList();
        former.WaitUntilReported(waiting.Count);

        FailOver(Four);

        Assert.All(waiting, AssertIsReset);
        waiting.ForEach(static socket => socket.Dispose());
    }

    [Theory]
    [InlineData(Four)]
    [InlineData(Six)]
    public void ClientOnTheNewOwner_IsReset_AndDoesNotProlongTheDrain(string address)
    {
        former.Do(address, OperationKind.Start);
        using var local = Connect(next.Host, address);
        using var served = former.Accept();

        former.Do(address, OperationKind.Stop, counterpart: "2");
        next.Do(address, OperationKind.Start, counterpart: "1");

        AssertIsReset(local);
        Wait.Until(() => !former.Has(address), "the end of the drain");
    }

    [Theory]
    [InlineData(Four, false)]
    [InlineData(Six, false)]
    [InlineData(Four, true)]
    public void NodeFails_AClientOnTheNewOwnerIsReset_AlthoughItWasNeverReported(string address, bool inContainer)
    {
        using var container = Behind(next.Host, "postrouting ip saddr 172.17.0.2 masquerade");
        former.Other = null;
        former.Do(address, OperationKind.Start);
        using var local = Connect(inContainer ? container : next.Host, address);

        FailOver(address);

        AssertIsReset(local);
    }

    [Theory]
    [InlineData(Four)]
    [InlineData(Six)]
    public void ClientsOnTheDrainingNode_OldConnectionsGoOn_AndNewOnesReachTheNewOwner(string address)
    {
        former.Host.Run(() => File.WriteAllText("/proc/sys/net/ipv4/conf/all/rp_filter", "1"));
        former.Do(address, OperationKind.Start);
        using var remote = Connect(address);
        using var servedRemote = former.Accept();
        using var early = Connect(former.Host, address);
        using var served = former.Accept();
        SwitchOver(address);

        using var late = Connect(former.Host, address);
        using var servedByNext = next.Accept();
        AssertSpeaks(late, servedByNext);
        AssertSpeaks(servedByNext, late);
        AssertSpeaks(early, served);
        AssertSpeaks(served, early);

        // The new connection stays open, and must not prolong the drain.
        foreach (var socket in new[] { remote, servedRemote, early, served }) socket.Dispose();
        Wait.Until(() => former.Tables.Length == 0 && AcceptLocal() == "0\n", "the former node is as before");

        string AcceptLocal() => former.Host.Run(() => File.ReadAllText("/proc/sys/net/ipv4/conf/eth0/accept_local"));
    }

    [Theory]
    [InlineData(Four)]
    [InlineData(Six)]
    public void HealthCheckFailsDuringTheDrain_RemoteAndLocalClientsAreReset(string address)
    {
        former.Do(address, OperationKind.Start);
        using var remote = Connect(address);
        using var local = Connect(former.Host, address);
        former.WaitUntilReported(1);
        SwitchOver(address);

        former.Obstacle = new DrainObstacle("primary", IsCheck: true);

        AssertIsReset(remote);
        AssertIsReset(local);
        Wait.Until(() => former.HasWarned, "the event");
    }

    [Fact]
    public void NewOwnerCannotForward_TheClientIsReset_AndTheDrainEnds()
    {
        former.Do(Four, OperationKind.Start);
        using var waiting = Connect(Four);
        former.WaitUntilReported(1);
        next.KnowsHardware = false;

        former.Do(Four, OperationKind.Stop, counterpart: "2");
        next.Do(Four, OperationKind.Start, counterpart: "1");

        AssertIsReset(waiting);
        Wait.Until(() => !former.Has(Four) && next.HasWarned, "the end of the drain");
    }

    [Theory]
    [InlineData(Four)]
    [InlineData(Six)]
    public void FirewallReloadOnBothNodes_RulesAreRestored_AndOldAndNewConnectionsGoOn(string address)
    {
        former.Do(address, OperationKind.Start);
        using var early = Connect(address);
        using var served = former.Accept();
        SwitchOver(address);
        using var late = Connect(address);
        using var servedByNext = next.Accept();

        foreach (var node in new[] { former, next })
        {
            var tables = node.Tables;
            node.Host.Execute("nft", "flush", "ruleset");
            Wait.Until(() => node.HasWarned, "the event");
            Assert.Equal(tables, node.Tables);
        }

        AssertSpeaks(early, served);
        AssertSpeaks(late, servedByNext);
    }

    [Theory]
    [InlineData(Four)]
    [InlineData(Six)]
    public void RulesOfAPastDrain_ThatASavedFirewallLoads_AreRemoved(string address)
    {
        former.Do(address, OperationKind.Start);

        former.Host.Execute("nft", new DrainRules(System.Net.IPAddress.Parse(address)).Silence().Definition);

        Wait.Until(() => former.Tables is "", "the removal");
    }

    [Fact]
    public void HostThatGetsAWiderNetwork_DoesNotSendFromTheVirtualIp()
    {
        former.Do(Four, OperationKind.Start);

        former.Host.Execute("sh", "-ec", "echo 1 >/proc/sys/net/ipv4/conf/eth0/promote_secondaries; "
            + "ip address add 10.77.0.1/23 dev eth0; ip address del 10.77.0.1/24 dev eth0");

        Wait.Until(() => former.Host.Execute("ip", "route", "get", "10.77.0.2").Contains("src 10.77.0.1 ")
            && former.Has(Four), "the host's own source");
    }

    [Theory]
    [InlineData(Four, "10.77.0.8")]
    [InlineData(Four, null)]
    [InlineData(Six, "fd77::8")]
    public void RouterIgnoresGratuitousAnnouncements_StillLearnsTheNewOwner(string address, string? asGateway)
    {
        client.Run(() =>
        {
            File.WriteAllText("/proc/sys/net/ipv4/conf/all/drop_gratuitous_arp", "1");
            File.WriteAllText("/proc/sys/net/ipv4/conf/eth0/drop_gratuitous_arp", "1");
            File.WriteAllText("/proc/sys/net/ipv6/conf/eth0/drop_unsolicited_na", "1");
        });
        if (asGateway is not null)
        {
            client.Execute("ip", "addr", "add", asGateway, "dev", "eth0", "preferred_lft", "0");
            next.Host.Execute("ip", "route", "add", "default", "via", asGateway);
        }

        former.Do(address, OperationKind.Start);
        client.Execute("ip", "neigh", "replace", address, "lladdr", "02:00:00:00:00:01", "nud", "stale", "dev", "eth0");

        FailOver(address);

        Wait.Until(() => client.Execute("ip", "neigh", "show", address).Contains(":02 ", StringComparison.Ordinal),
            "the router learns");
    }

    private static TestHost Container(TestHost node) => Behind(node,
        "prerouting iif eth0 tcp dport 5432 dnat ip to 172.17.0.2",
        "prerouting iif eth0 tcp dport 5432 dnat ip6 to fd17::2");

    /// <summary>A host that reaches the link through another one, which applies NAT rules.</summary>
    private static TestHost Behind(TestHost router, params string[] rules)
    {
        var inner = new TestHost();
        router.Execute("ip", "link", "add", "inner", "type", "veth", "peer", "name", "eth0",
            "netns", $"{inner.ThreadId}");
        foreach (var (host, link, number) in new[] { (router, "inner", 1), (inner, "eth0", 2) })
        {
            host.Run(() => File.WriteAllText($"/proc/sys/net/ipv6/conf/{link}/accept_dad", "0"));
            host.Execute("ip", "addr", "add", $"172.17.0.{number}/16", "dev", link);
            host.Execute("ip", "addr", "add", $"fd17::{number}/64", "dev", link);
            host.Execute("ip", "link", "set", link, "up");
        }

        inner.Execute("ip", "route", "add", "default", "via", "172.17.0.1");
        inner.Execute("ip", "route", "add", "default", "via", "fd17::1");
        router.Run(() =>
        {
            File.WriteAllText("/proc/sys/net/ipv4/ip_forward", "1");
            File.WriteAllText("/proc/sys/net/ipv6/conf/all/forwarding", "1");
        });
        router.Execute("nft", "add table inet nat; "
            + "add chain inet nat prerouting { type nat hook prerouting priority -100; }; "
            + "add chain inet nat postrouting { type nat hook postrouting priority 100; }; "
            + string.Concat(rules.Select(static rule => $"add rule inet nat {rule}; ")));
        return inner;
    }

    private void FailOver(string address)
    {
        former.Other = null;
        client.Execute("ip", "link", "set", "port1", "down");
        next.See("2");
        next.Do(address, OperationKind.Start);
    }
}
