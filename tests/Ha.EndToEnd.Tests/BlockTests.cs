using System.Diagnostics;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Forwarding;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.EndToEnd.Tests;

public sealed class BlockTests(ITestOutputHelper output) : ForwardingScenario(output)
{
    private const string Visitor = "203.0.113.7", Served = "308", Denied = "403";
    private const int CurlRefused = 7;

    // The gateway is the trusted proxy. A redirect needs no server.
    private ServiceDefinition Site => new()
    {
        Id = "site", Listen = [$"{Laboratory.VirtualAddress}:8081"], RedirectTo = "https://example.com",
        RedirectStatus = 308, TrustedProxies = new() { Networks = [Lab.Gateway.Address] },
    };

    private ServiceDefinition Relay => new()
    {
        Id = "relay", Mode = ServiceMode.Tcp, Listen = [$"{Laboratory.VirtualAddress}:7100"], Servers = Service.Servers,
    };

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void Block_CoversAllServices_AndSurvivesAReloadAFailoverAndAReboot()
    {
        Start();
        var balancer = new LoadBalancerClient(Lab.S1);
        Put(Service);
        balancer.Put(Relay);
        using var ofOldWorker = EchoClients.Open(Lab.Client.Namespace, Relay, 2, Conversation.Idle);
        Assert.Empty(ofOldWorker.DescribeLost());
        balancer.Put(Site);
        var forwarded = Open(2, kinds: Conversation.Idle);
        Assert.Equal(4, S1.Cli("block", Lab.S2.Address).ExitCode);

        Run(Standby, "block", "192.168.0.0/16", Visitor);

        Assert.Empty(Active.Node.Run("ss", "-Htn", "state", "established", "dst", Lab.Client.Address).Trim());
        Assert.Equal((2, 2), (ofOldWorker.FindLost().Count, forwarded.FindLost().Count));
        AssertBlocked();
        Assert.All(Lab.Nodes, node => Assert.Equal(Served, Request(node)));
        // A server of a forwarded service is a client like any other.
        Assert.Equal(CurlRefused, Lab.Gateway.Try("curl", "-s", "--noproxy", "*", "-m", "2",
            "--interface", Servers[0].Split(':')[0], $"http://{Laboratory.VirtualAddress}:8081/").ExitCode);
        // The rehearsal of this change comes from the blocked network.
        balancer.Put(Site with { Timeouts = new() { Client = "20s" } });
        AssertBlocked();
        Active.Node.Run("nft", "delete", "table", "inet", "ha_block");
        Await(() => Request(Lab.Client) == "000", "the rules are not restored");

        var (failed, survivor) = (Active, Standby);
        failed.Node.Die();
        Await(() => Request(Lab.Gateway) == Served, "there is no failover");
        AssertBlocked();
        Run(survivor, "unblock", "192.168.0.0/16");
        Assert.Equal(Served, Request(Lab.Client));
        Run(survivor, ["block", .. Servers.Select(static server => server.Split(':')[0])]);
        Assert.Empty(Open(2, kinds: Conversation.Idle).DescribeLost());
        Reboot(failed);
        Await(() => !Run(failed, "blocks").Contains("192.168.0.0/16", StringComparison.Ordinal),
            "the rebooted node keeps a lifted block");
        survivor.Node.Die();
        Await(() => Request(Lab.Client) == Served, "there is no second failover");
        Assert.Equal(Denied, Request(Lab.Gateway, Visitor));
    }

    [Fact]
    public void LongList_ReachesBothNodes_AndStillTakesSmallChanges()
    {
        Start();
        new LoadBalancerClient(Lab.S1).Put(Site);
        foreach (var count in (int[])[10, 100_000])
        {
            Standby.Node.Write("/run/list", string.Concat(Enumerable.Range(0, count)
                .Select(static number => $"{11 + (number % 100)}.{number / 100 % 250}.{number / 25_000}.9\n")));
            Run(Standby, "block", "--file", "/run/list", "--reason", "list");
            Assert.Equal(Denied, Request(Lab.Gateway, "20.0.0.9"));
            for (var round = 0; round < 5; round++)
            {
                Run(Standby, "version");
                Run(Standby, "block", Lab.Client.Address, Visitor, "--for", "1h");
                AssertBlocked();
                Run(Active, "blocks");
                Run(Active, "unblock", Lab.Client.Address, Visitor);
                Assert.Equal((Served, Served), (Request(Lab.Client), Request(Lab.Gateway, Visitor)));
            }
        }

        Run(Active, "haproxy", "reload");
        Assert.Equal(Denied, Request(Lab.Gateway, "110.249.3.9"));
        Run(Active, "unblock", "--with-reason", "list");
        Assert.Equal(Served, Request(Lab.Gateway, "110.249.3.9"));
        Run(Active, "block", Visitor, "--for", "2s");
        Await(() => Request(Lab.Gateway, Visitor) == Served, "the block does not end");
    }

    private static string Request(LabHost from, string client = "198.51.100.1") => from.Try(
        "curl", "-s", "--noproxy", "*", "-m", "2", "-o", "/dev/null", "-w", "%{http_code}",
        "-H", $"X-Forwarded-For: {client}", $"http://{Laboratory.VirtualAddress}:8081/").Output.Trim();

    private void AssertBlocked() => Assert.Equal(
        ("000", Denied, Served), (Request(Lab.Client), Request(Lab.Gateway, Visitor), Request(Lab.Gateway)));

    private string Run(HaNode node, params string[] arguments)
    {
        var clock = Stopwatch.StartNew();
        var result = node.Cli(arguments);
        Print($"{clock.ElapsedMilliseconds} ms: {string.Join(' ', arguments)}");
        Assert.True(result.ExitCode == 0, result.Output + result.Error);
        return result.Output;
    }
}
