using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Clients;

/// <summary>Clients that wait for an answer, on real networks with real kernels.</summary>
public sealed class ClientWatchTests : IDisposable
{
    private const string Vip = "10.78.0.100";
    private const string Six = "fd78::100";
    private const string Other = "10.78.0.101";

    private readonly HostsWithClients hosts = new();

    public void Dispose() => hosts.Dispose();

    [Theory]
    [InlineData(Vip)]
    [InlineData(Six)]
    public void NodeIsCutOff_ItsClientsAreResetAfterTheTakeover_ThoseOfAnotherAddressAreLeftAlone(string address)
    {
        hosts.S1.Hold(address);
        hosts.S1.Hold(Other);
        hosts.S1.Serve();
        hosts.S2.Serve();
        var waiting = hosts.Connect(50, address);
        var others = hosts.Connect(5, Other);
        hosts.S1.WaitUntilReported(55);

        Die();
        hosts.S2.Hold(address);

        HostsWithClients.WaitUntilReset(waiting);
        var report = hosts.S2.WaitForReport();
        Assert.Equal((EventKind.ClientsTold, EventSeverity.Info, "s1"), (report.Kind, report.Severity, report.Subject));
        Assert.Equal(ClientResetMessages.ConnectionsReset(50, [address], hasMore: false, "s1"), report.Message);
        Assert.All(others, static client => Assert.True(HostsWithClients.Waits(client)));
    }

    [Fact]
    public void PlannedMove_OnlyClientsWhoseServiceRunsOnAreReset()
    {
        hosts.S1.Hold(Vip);
        hosts.S1.Hold(Other);
        var ending = hosts.S1.Serve(port: 80);
        hosts.S1.Serve(port: 81);
        var closed = hosts.Connect(10, Vip, port: 80);
        var cut = hosts.Connect(5, Other, port: 81);
        hosts.S1.WaitUntilReported(15);

        ending.Dispose();
        HostsWithClients.WaitUntilReset(closed);
        hosts.S1.GiveBack(Vip);
        hosts.S1.GiveBack(Other);
        hosts.S2.Hold(Vip);
        hosts.S2.Hold(Other);

        HostsWithClients.WaitUntilReset(cut);
        Assert.Equal(
            ClientResetMessages.ConnectionsReset(5, [Other], hasMore: false, "s1"), hosts.S2.WaitForReport().Message);
    }

    [Fact]
    public void AddressReturnsAfterItsServiceEnded_TheFormerClientsAreReset()
    {
        hosts.S1.Hold(Vip);
        var service = hosts.S1.Serve();
        var waiting = hosts.Connect(5, Vip);
        hosts.S1.WaitUntilReported(5);

        hosts.S1.GiveBack(Vip);
        hosts.S1.WaitUntilReported(0);
        service.Dispose(); // its resets cannot be sent without the address
        hosts.S1.Hold(Vip);

        HostsWithClients.WaitUntilReset(waiting);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void NewOwnerHasServedTheSamePortsBefore_TheClientsAreReset(bool hasFirewall)
    {
        if (hasFirewall)
        {
            hosts.S2.Host.Execute("nft", "add table inet f; "
                + "add chain inet f in { type filter hook input priority 0; }; add rule inet f in ct state invalid drop");
        }

        hosts.S2.Hold(Vip);
        var service = hosts.S2.Serve();
        foreach (var client in hosts.Connect(5, Vip, fromPort: 5000))
        {
            // The side that closes first keeps a socket in TIME_WAIT.
            service.Accept().Dispose();
            Assert.Equal(0, client.Receive(new byte[1]));
            client.Dispose();
        }

        Wait.Until(() => hosts.S2.Host.Execute("ss", "-Htn", "state", "time-wait").Trim().Split('\n').Length == 5,
            "s2 has closed the connections");
        hosts.S2.GiveBack(Vip);
        hosts.S1.Hold(Vip);
        hosts.S1.Serve();
        var waiting = hosts.Connect(5, Vip, fromPort: 5000);
        hosts.S1.WaitUntilReported(5);

        Die();
        hosts.S2.Hold(Vip);

        HostsWithClients.WaitUntilReset(waiting);
    }

    [Fact]
    public void AddressMovesOnBeforeTheLastTickle_TheNextOwnerIsGivenTheClients()
    {
        hosts.S1.Hold(Vip);
        hosts.S1.Serve();
        hosts.Connect(5, Vip);
        hosts.S1.WaitUntilReported(5);
        Die();
        hosts.S2.Hold(Vip, tickles: 1000);
        Wait.Until(() => hosts.S2.Host.Execute("ip", "neighbour").Contains("10.78.0.10 ", StringComparison.Ordinal),
            "s2 has sent a tickle");

        hosts.S2.GiveBack(Vip);

        Wait.Until(() => hosts.S2.CutCount == 5, () => $"s2 has handed on {hosts.S2.CutCount} connections");
    }

    [Fact]
    public void ClientTriesBeforeTheAddressIsThere_ItsRetryReachesTheServiceBehindDnat()
    {
        var node = hosts.S1.Host;
        node.Run(() => File.WriteAllText("/proc/sys/net/ipv4/ip_forward", "1"));
        node.Run(() => File.WriteAllText("/proc/sys/net/ipv4/conf/all/send_redirects", "0"));
        node.Run(() => File.WriteAllText("/proc/sys/net/ipv4/conf/eth0/send_redirects", "0"));
        node.Execute("nft", "add table ip nat; add chain ip nat in { type nat hook prerouting priority dstnat; }; "
            + "add rule ip nat in fib daddr type local tcp dport 80 redirect to :81");
        hosts.S1.Serve(port: 81);
        hosts.RouteTo(Vip, "10.78.0.1");
        bool IsTracked() =>
            node.Execute("cat", "/proc/net/nf_conntrack").Contains("sport=5000 ", StringComparison.Ordinal);
        Assert.False(hosts.TryConnect(Vip, fromPort: 5000, TimeSpan.FromMilliseconds(50)));
        Wait.Until(IsTracked, "the attempt is tracked");

        hosts.S1.Hold(Vip);

        Wait.Until(() => !IsTracked(), "the attempt is forgotten", seconds: 60);
        Assert.True(hosts.TryConnect(Vip, fromPort: 5000, TimeSpan.FromMinutes(1)));
    }

    [Fact]
    public void ParameterIsZero_NobodyIsNotifiedOfTheClients()
    {
        hosts.S1.Hold(Vip, tickles: 0);
        hosts.S1.Hold(Other);
        hosts.S1.Serve();
        hosts.Connect(3, Vip);
        hosts.Connect(2, Other);

        hosts.S1.WaitUntilReported(2);
        Assert.DoesNotContain(hosts.S1.Told, static one => one.Own == Connections.Number(Vip));
    }

    [Fact]
    public void FirewallOfTheNewOwnerKeepsResetsBack_TheEventSaysSo()
    {
        hosts.S2.Host.Execute("env", "nft",
            "add table inet f; add chain inet f out { type filter hook output priority 0; }; "
                + "add rule inet f out tcp flags rst drop");
        hosts.S1.Hold(Vip);
        hosts.S1.Serve();
        var waiting = hosts.Connect(3, Vip);
        hosts.S1.WaitUntilReported(3);

        Die();
        hosts.S2.Hold(Vip);

        var report = hosts.S2.WaitForReport();
        Assert.Equal(EventSeverity.Warning, report.Severity);
        Assert.Equal(ClientResetMessages.ConnectionResetBlocked(3, [Vip], hasMore: false, "s1"), report.Message);
        Assert.All(waiting, static client => Assert.True(HostsWithClients.Waits(client)));
    }

    private void Die()
    {
        hosts.CutOff("s1");
        hosts.S1.CutOff();
        hosts.S2.See(view: "2.s2", "s2");
    }
}
