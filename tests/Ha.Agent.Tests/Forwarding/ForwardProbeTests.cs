using System.Net;
using System.Net.Sockets;
using Ha.Agent.Forwarding;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Forwarding;

/// <summary>A node without the virtual IP, whose peer probes it and also has the servers.</summary>
public sealed class ForwardProbeTests : IDisposable
{
    private const int Turns = 3;

    private readonly HostPair pair = new();
    private readonly ForwardProbes sender = new(), receiver = new();
    private readonly List<SelectedServers> services =
    [
        Service("db", ForwardedProtocol.Tcp, "10.77.0.100:5432", "10.77.0.3:5433"),
        Service("dns", ForwardedProtocol.Both, "[fd77::100]:53", "[fd77::3]:53"),
        Service("media", ForwardedProtocol.Udp, "10.77.0.100:7000-7100", "10.77.0.3:1"),
        Service("ssh", ForwardedProtocol.Tcp, "10.77.0.100:2222", "10.77.0.3:22"),
    ];

    public ForwardProbeTests()
    {
        pair.Two.Execute("ip", "address", "add", "10.77.0.3/24", "dev", "eth0");
        pair.One.Run(static () =>
        {
            File.WriteAllText("/proc/sys/net/ipv4/ip_forward", "1");
            File.WriteAllText("/proc/sys/net/ipv6/conf/all/forwarding", "1");
        });
    }

    public void Dispose() => pair.Dispose();

    [Theory]
    [InlineData("policy drop;", "db")]
    [InlineData("ct state established accept; counter reject;", "db")]
    [InlineData("iifname eth0 tcp dport 22 drop;", "ssh")]
    [InlineData("meta nfproto ipv6 meta l4proto udp drop;", "dns")]
    [InlineData("udp dport 7000-7100 drop;", "media")]
    [InlineData("ct mark & 0xff000000 == 0x4a000000 drop;", "db")]
    [InlineData("ip saddr 203.0.113.7 drop; ct state invalid drop;", null)]
    [InlineData("ct status dnat accept; reject;", null)]
    [InlineData("ct mark & 0xff000000 == 0x4a000000 accept; reject;", null)]
    public void ForwardChain_IsFoundDropping_UntilItIsRemoved(string rules, string? service)
    {
        Install();
        pair.One.Execute("nft", $"table inet own {{ chain passing {{ type filter hook forward priority 0; {rules} }}; "
            + "chain arriving { type filter hook input priority 0; meta l4proto { tcp, udp } drop; }; }");

        Assert.Equal(service, Probe()?.Service);

        pair.One.Execute("nft", "delete table inet own");
        Assert.Null(Probe());
    }

    [Fact]
    public void Probes_ReachNoServer_CountAsNoClient_AndLeaveNoEntry()
    {
        using var server = pair.Two.Run(static () => new UdpClient(IPEndPoint.Parse("10.77.0.3:7000")));
        Install();

        Probe();

        Assert.Equal(0, server.Available);
        Assert.DoesNotContain($"{ForwardProbe.Port}", pair.One.Execute("cat", "/proc/thread-self/net/nf_conntrack"),
            StringComparison.Ordinal);
        Assert.Equal(
            ForwardProbe.Of(services).SelectMany(static probe => new[] { probe.ArrivedCounter, probe.PassedCounter })
                .Order(StringComparer.Ordinal),
            Counters().Where(static counter => counter.Value.Packets > 0).Select(static counter => counter.Key)
                .Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData(2, "10.77.0.100:7000", "10.77.0.2")]
    [InlineData(1, "[fd77::100]:53", "fd77::2")]
    public void DroppedClient_IsAnArrivalOfItsService_AndOnlyTheFirewallChangesItsRevision(
        int service, string listen, string source)
    {
        using var folder = new TemporaryFolder();
        using var rules = pair.One.Run(() =>
            new KernelRules(new(folder.File("settings")), new(), static () => { }, static () => { }));
        pair.One.Execute("ip", "address", "add", "10.77.0.100/24", "dev", "eth0");
        pair.One.Execute("ip", "address", "add", "fd77::100/64", "dev", "eth0", "nodad");
        pair.One.Execute("nft", "table inet own { chain passing { type filter hook forward priority 0; }; }");
        var open = rules.ReadFirewallRevision(ruleChanges: 1);
        Install();
        Assert.Equal(open, rules.ReadFirewallRevision(ruleChanges: 2));
        pair.One.Execute("nft", "chain inet own passing { policy drop; }");
        using var client = pair.Two.Run(() => new UdpClient(new IPEndPoint(IPAddress.Parse(source), 0)));

        Wait.Until(() => client.Send("a"u8, IPEndPoint.Parse(listen)) > 0
            && rules.ReadArrivals(services[service].Service).Select(ClientConnection.Show).Contains(source),
            "the arrival", 20);

        Assert.Empty(rules.ReadArrivals(services[0].Service));
        Assert.NotEqual(open, rules.ReadFirewallRevision(ruleChanges: 3));
    }

    [Fact]
    public void PeerFallsSilent_TheResultIsKeptForAWhile_AndThenUnknown()
    {
        Install();
        pair.One.Execute("nft", "table inet own { chain passing { type filter hook forward priority 0; drop; }; }");
        Probe();

        receiver.Read(ForwardProbe.Of(services), Counters(), default(MonotonicTime) + (ForwardingFindings.Memory / 2));
        Assert.NotNull(receiver.Dropped);
        receiver.Read(ForwardProbe.Of(services), Counters(), default(MonotonicTime) + ForwardingFindings.Memory);
        Assert.Null(receiver.Dropped);
    }

    private static SelectedServers Service(string id, ForwardedProtocol protocol, string listen, string address)
    {
        var server = new ForwardedServer(id[1], id, HostPort.Parse(address), 1, IsBackup: false);
        return new(new(new() { Id = id, Mode = ServiceMode.Forward, Protocol = protocol, Listen = [listen] },
            "haproxy", [server]), [server], []);
    }

    private void Install() => Assert.Null(
        pair.One.Run(() => PacketFilter.Run(new ForwardRules(services, []).ToScript([]), TimeSpan.FromMinutes(1))));

    private Dictionary<string, (long Packets, long Bytes)> Counters() => pair.One.Run(static () =>
    {
        using var listing = new RuleListing();
        return listing.CountersOf(ForwardRules.Table);
    });

    private ForwardProbe? Probe()
    {
        var probes = ForwardProbe.Of(services);
        for (var turn = 0; turn < Turns; turn++)
        {
            var before = Counters();
            // A probe is skipped while a starting child process still has a copy of the socket before it.
            Wait.Until(() =>
            {
                pair.Two.Run(() => sender.Send(probes, static vip =>
                    [IPAddress.Parse(vip.AddressFamily == AddressFamily.InterNetwork ? "10.77.0.1" : "fd77::1")]));
                var now = Counters();
                return probes.TrueForAll(one => now[one.ArrivedCounter].Packets > before[one.ArrivedCounter].Packets);
            }, "the probes", 20);
            receiver.Read(probes, Counters(), default);
        }

        return receiver.Dropped;
    }
}
