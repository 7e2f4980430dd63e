using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Interop;

namespace Ha.Machines.Tests;

/// <summary>The director of docs/concepts/ipvs.md with the kernel's IPVS, for NAT and for direct routing.</summary>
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

    private const string BuiltInDocument = $$"""
        {
          "resources": [
            { "id": "gateway", "type": "builtin:vip", "parameters": { "address": "{{Gateway}}", "drain": "0" } },
            { "id": "address", "type": "builtin:vip", "parameters": { "address": "{{VirtualAddress}}", "drain": "0" } }
          ],
          "groups": [ { "id": "web", "members": ["gateway", "address"] } ],
          "locations": [ { "id": "home", "resource": "web", "node": "s1", "score": 100 } ],
          "virtualServers": [
            { "id": "nat", {{Common}}, "port": 8080, {{NatServers}} },
            { "id": "nat-udp", {{Common}}, "port": 8080, "protocol": "udp", {{NatServers}} },
            { "id": "direct", {{Common}}, "port": 8081, "quiesce": true, {{DirectServers}} },
            { "id": "direct-udp", {{Common}}, "port": 8081, "protocol": "udp", "onePacket": true, {{DirectServers}} },
            { "id": "all-ports", "address": "fd00::100", "port": 0, "persistence": "50s", {{Ipv6Servers}} },
            { "id": "marked", "firewallMark": 17, "scheduler": "sh", "forwarding": "tunnel", {{Ipv6Servers}} }
          ]
        }
        """;

    private const string Common = $$"""
        "address": "{{VirtualAddress}}", "scheduler": "rr",
        "checks": [ { "type": "http", "parameters": { "url": "/health", "contains": "fine" }, "timeout": "5s" } ]
        """;

    private const string NatServers = """
        "servers": [ { "address": "192.168.2.31", "port": 8081 }, { "address": "192.168.2.32", "port": 8081 } ]
        """;

    private const string DirectServers = """
        "forwarding": "direct", "servers": [ { "address": "192.168.1.31" }, { "address": "192.168.1.32" } ]
        """;

    private const string Ipv6Servers = """
        "servers": [ { "address": "fd00::31", "weight": 7 } ]
        """;

    private const string NatSetup = $"ip route add default via {Gateway}";

    private const string DirectRoutingSetup = $"""
        echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
        echo 2 >/proc/sys/net/ipv4/conf/all/arp_announce
        ip address add {VirtualAddress}/32 dev lo
        """;

    private static readonly IPEndPoint Nat = new(IPAddress.Parse(VirtualAddress), 8080);
    private static readonly IPEndPoint DirectRouting = new(IPAddress.Parse(VirtualAddress), RealServer.Port);

    private bool hasUdp;

    [Fact]
    public void Ldirectord_BalancesTheHealthyServers_OnTheActiveNodeOnly()
    {
        FailRealServersAndDirector(Document);

        Assert.Equal("", S2.Run("ipvsadm", "--save", "-n"));
    }

    [Fact]
    public void VirtualServers_BalanceTcpAndUdp_RestoreAFlushedTable_AndLeaveOtherServicesAlone()
    {
        hasUdp = true;
        FailRealServersAndDirector(BuiltInDocument);

        S2.Shell("ipvsadm --clear; ipvsadm -A -t 192.168.1.99:80 -s rr");
        WaitUntil(() => S2.Run("ipvsadm", "--save", "-n").Split("-A ").Length == 8, "the table is not restored");
        Print(S2.Run("cat", "/proc/net/ip_vs") + S2.Try("ha-agent", "status").Output);
        var services = System.Text.Json.JsonSerializer.Deserialize(
            S2.Try("ha-agent", "status", "--json").Output, HaJson.Default.ClusterSnapshot)!.VirtualServers;
        Assert.All(services, static service => Assert.Null(service.Problem));
        Assert.Equal([7, 7], services.TakeLast(2).Select(static service => service.Servers[0].Weight));
        S2.Run("systemctl", "stop", "ha-agent");
        Assert.Equal("-A -t 192.168.1.99:80 -s rr", S2.Run("ipvsadm", "--save", "-n").Trim());
    }

    [Fact]
    public void KeepalivedMaster_MigratesWithItsConnections_AndGoesBack()
    {
        Boot();
        using var first = new RealServer(Rack, "lan", "192.168.1.31", DirectRoutingSetup);
        using var second = new RealServer(Rack, "lan", "192.168.1.32", DirectRoutingSetup);
        StartKeepalived(S1, 101);
        WaitUntilOwnedBy(S1);
        StartKeepalived(S2, 100);
        Parallel.Invoke(() => InstallAgent(S1), () => InstallAgent(S2));
        // An emulated machine stalls for seconds, so the timers that setup writes are replaced with this suite's.
        S1.Write("/etc/systemd/system/ha-agent.service.d/lab.conf", "[Service]\nExecStartPre=+/bin/sh /etc/timers\n");
        S1.Write("/etc/timers", """
            sed -Ei '/^(keepalive|deadtime|warntime|initdead|realtime)/d' /etc/ha.d/ha.cf
            printf 'keepalive 2\ndeadtime 20\ninitdead 40\nrealtime off\n' >>/etc/ha.d/ha.cf
            sed -Ei 's/("lease": *)"[0-9]+"/\1"15"/' /var/lib/ha-appliance/cluster.json
            """);
        second.Stop();
        WaitUntil(() => IsBalanced(DirectRouting, [first]), "keepalived keeps the failed server");
        using var open = new WebConnection(Rack, DirectRouting);
        var requests = 0;

        S1.Shell("systemd-run -u setup -p StandardOutput=file:/run/setup ha-agent setup --from-keepalived --peer s2");
        WaitUntil(() =>
        {
            Assert.Equal(first.Address, open.Request());
            Assert.True(IsBalanced(DirectRouting, [first]));
            requests += 5;
            return S1.Shell("test -L /run/systemd/units/invocation:setup.service; cat /run/setup")
                .Contains("--join", StringComparison.Ordinal);
        }, "the agent does not take over");

        Print($"{requests} requests succeeded during:\n{S1.Shell("systemctl stop setup; cat /run/setup")}");
        Assert.Equal(1, S1.Try("pidof", "keepalived").ExitCode);
        WaitUntil(() => Saw(S1, static logged => logged.Kind == EventKind.TransitionCompleted), "no transition ends");
        second.Start();
        WaitUntil(() => IsBalanced(DirectRouting, [first, second]), "the agent does not add the recovered server");
        Assert.Equal(first.Address, open.Request());
        Assert.Equal([S1.HardwareAddress], Claims.Owners);

        S1.Run("ha-agent", "setup", "--to-keepalived");
        WaitUntil(() => Claims.LastOf(S1) > Claims.LastOf(S2), "keepalived does not take the address back");
        first.Stop();
        WaitUntil(() => IsBalanced(DirectRouting, [second]), "keepalived does not manage the table again");
    }

    private static void StartKeepalived(Machine machine, int priority)
    {
        static string Server(int host) => $"real_server 192.168.1.{host} {RealServer.Port} {{\n TCP_CHECK {{\n }}\n }}";
        machine.Write("/etc/keepalived/keepalived.conf", $$"""
            vrrp_instance web {
              interface eth0
              virtual_router_id 51
              priority {{priority}}
              advert_int 3
              virtual_ipaddress {
                {{VirtualAddress}}/24
              }
            }
            virtual_server {{VirtualAddress}} {{RealServer.Port}} {
              protocol TCP
              lb_algo rr
              lb_kind DR
              delay_loop 3
              {{Server(31)}}
              {{Server(32)}}
            }

            """);
        machine.Run("systemctl", "start", "keepalived");
    }

    private void FailRealServersAndDirector(string document)
    {
        StartAndServe(document, static machine =>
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
        Assert.Equal([S1.HardwareAddress, S2.HardwareAddress, S1.HardwareAddress], Claims.Owners);
    }

    private void WaitUntilBalanced(string cause, long from, RealServer[] nat, RealServer[] direct)
    {
        WaitUntil(() => IsBalanced(Nat, nat), $"NAT is not balanced after {cause}");
        WaitUntil(() => IsBalanced(DirectRouting, direct), $"direct routing is not balanced after {cause}");
        WaitUntil(() => !hasUdp || (IsUdpBalanced(Nat, nat) && IsUdpBalanced(DirectRouting, direct)),
            $"UDP is not balanced after {cause}");
        Print($"requests are balanced {Seconds(from)} after {cause}");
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

    private bool IsUdpBalanced(IPEndPoint service, RealServer[] servers) => servers.Select(_ => Query(service)).Order()
        .SequenceEqual(servers.Select(static server => server.Address));

    private string? Query(IPEndPoint service)
    {
        using var client = NetworkNamespace.Run(Rack.Network, static () => new UdpClient());
        client.Connect(service);
        client.Send("?"u8);
        IPEndPoint? from = null;
        return client.Client.Poll(TimeSpan.FromSeconds(5), SelectMode.SelectRead) && client.Available > 0
            ? Encoding.ASCII.GetString(client.Receive(ref from)) : null;
    }
}
