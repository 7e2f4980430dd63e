using System.Net;
using Ha.Lab;
using Xunit.Abstractions;

namespace Ha.Machines.Tests;

/// <summary>The director of docs/director.md with the kernel's IPVS, for NAT and for direct routing.</summary>
public sealed class DirectorTests(ITestOutputHelper output) : MachineScenario(output)
{
    private const string Gateway = "192.168.2.100";

    private const string Settings = """
        checktimeout=20
        checkinterval=1
        quiescent=no
        virtual=192.168.1.100:8080
        	real=192.168.2.31:8081 masq
        	real=192.168.2.32:8081 masq
        	service=http
        	scheduler=rr
        	protocol=tcp
        	checktype=negotiate
        	request="health"
        	receive="fine"
        virtual=192.168.1.100:8081
        	real=192.168.1.31:8081 gate
        	real=192.168.1.32:8081 gate
        	service=http
        	scheduler=rr
        	protocol=tcp
        	checktype=negotiate
        	request="health"
        	receive="fine"

        """;

    private const string Preparation = """
        echo net.ipv4.ip_forward=1 >/etc/sysctl.d/director.conf
        sysctl -p /etc/sysctl.d/director.conf
        sed -i 's/^DAEMON=.*/DAEMON="both"/; s/^IFACE=.*/IFACE="eth1"/' /etc/default/ipvsadm
        systemctl enable ipvsadm
        systemctl restart ipvsadm
        """;

    private const string Document = $$"""
        {
          "operationDefaults": { "timeout": "10min" },
          "resources": [
            {
              "id": "director", "type": "ocf:heartbeat:ldirectord", "parameters": { "configfile": "/etc/ha.d/web.cf" }
            },
            { "id": "gateway", "type": "builtin:vip", "parameters": { "address": "{{Gateway}}", "prefix": "24" } },
            {
              "id": "address", "type": "builtin:vip", "parameters": { "address": "{{VirtualAddress}}", "prefix": "24" }
            }
          ],
          "groups": [ { "id": "web", "members": ["director", "gateway", "address"] } ],
          "locations": [ { "id": "home", "resource": "web", "node": "s1", "score": 100 } ]
        }
        """;

    private const string NatSetup = $"ip route add default via {Gateway}";

    private const string DirectRoutingSetup = $"""
        echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
        echo 2 >/proc/sys/net/ipv4/conf/all/arp_announce
        ip address add {VirtualAddress}/32 dev lo
        """;

    private static readonly IPEndPoint Nat = new(IPAddress.Parse(VirtualAddress), 8080);
    private static readonly IPEndPoint DirectRouting = new(IPAddress.Parse(VirtualAddress), RealServer.Port);

    [Fact]
    public void RealServerFailsAndReturns_ThenTheDirectorLosesPower_ClientsReachTheHealthyServers()
    {
        StartAndServe(Document, static machine =>
        {
            machine.Write("/etc/ha.d/web.cf", Settings);
            machine.Shell(Preparation);
        });
        using var nat1 = new RealServer(Rack, "hb", "192.168.2.31", NatSetup);
        using var nat2 = new RealServer(Rack, "hb", "192.168.2.32", NatSetup);
        using var direct1 = new RealServer(Rack, "lan", "192.168.1.31", DirectRoutingSetup);
        using var direct2 = new RealServer(Rack, "lan", "192.168.1.32", DirectRoutingSetup);
        WaitUntilBalanced("the start", LabClock.Now, [nat1, nat2], [direct1, direct2]);

        nat2.Stop();
        direct1.Stop();
        WaitUntilBalanced("the failure of a real server", LabClock.Now, [nat1], [direct2]);
        nat2.Start();
        direct1.Start();
        WaitUntilBalanced("its return", LabClock.Now, [nat1, nat2], [direct1, direct2]);
        Assert.Equal([S1.HardwareAddress], Claims.Owners);

        using var openNat = new WebConnection(Rack, Nat);
        using var openDirect = new WebConnection(Rack, DirectRouting);
        WebConnection[] open = [openNat, openDirect];
        var servers = open.Select(static connection => connection.Request()).ToList();
        Assert.All(servers, Assert.NotNull);
        foreach (var connection in open)
        {
            WaitUntil(() => S2.Run("ipvsadm", "-L", "-n", "-c").Contains($"{connection.Source} ",
                StringComparison.Ordinal), "an open connection is not synchronized to s2");
        }

        S1.PowerOff();
        WaitUntilOwnedBy(S2);
        WaitUntilBalanced("the power loss", S1.OffAt!.Value, [nat1, nat2], [direct1, direct2]);
        Assert.Equal(servers, open.Select(static connection => connection.Request()));

        S1.PowerOn();
        WaitUntilOwnedBy(S1);
        WaitUntilBalanced("the failback", Claims.LastOf(S2)!.Value, [nat1, nat2], [direct1, direct2]);
        Assert.Equal("", S2.Run("ipvsadm", "--save", "-n"));
        Assert.Equal([S1.HardwareAddress, S2.HardwareAddress, S1.HardwareAddress], Claims.Owners);
    }

    private void WaitUntilBalanced(string cause, long from, RealServer[] nat, RealServer[] direct)
    {
        WaitUntil(() => IsBalanced(Nat, nat), $"NAT is not balanced after {cause}");
        WaitUntil(() => IsBalanced(DirectRouting, direct), $"direct routing is not balanced after {cause}");
        Tell($"requests are balanced {Seconds(from)} after {cause}");
    }

    // Round robin: no request fails, and each server gets the same share.
    private bool IsBalanced(IPEndPoint service, RealServer[] servers)
    {
        var expected = servers.SelectMany(static server => Enumerable.Repeat(server.Address, 4)).ToList();
        while (expected.Count > 0)
        {
            using var connection = new WebConnection(Rack, service);
            if (connection.Request() is not { } server || !expected.Remove(server)) return false;
        }

        return true;
    }
}
