using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab.Forwarding;

namespace Ha.Machines.Tests;

/// <summary>A forwarded service on Debian's own kernel, whose netfilter is in modules.</summary>
public sealed class ForwardingTests(ITestOutputHelper output) : MachineScenario(output)
{
    /// <summary>The deadtime, and TCP's retransmission after it.</summary>
    private const int StallSeconds = 150;

    private const string Document = $$"""
        {
          "operationDefaults": { "timeout": "10min" },
          "resources": [
            { "id": "haproxy", "type": "builtin:haproxy" },
            { "id": "vip", "type": "builtin:vip", "parameters": { "address": "{{VirtualAddress}}", "lease": "15" } }
          ],
          "clones": [ { "id": "proxies", "resource": "haproxy" } ],
          "colocations": [ { "id": "served", "resource": "vip", "with": "proxies" } ],
          "locations": [ { "id": "home", "resource": "vip", "node": "s1", "score": 100 } ]
        }
        """;

    [Fact]
    public void Connections_SurviveAFlushAPowerLossAndTheFailback()
    {
        StartAndServe(Document, static machine => machine.Write("/etc/haproxy/haproxy.cfg",
            "global\n    maxconn 100\n    stats socket /run/haproxy.sock\n"), settings: "");
        using var servers = new EchoServers(Rack.Network, "lan", "192.168.1.31", "192.168.1.32");
        var service = servers.Service() with { Check = new() { Type = ServerCheckType.Tcp, Interval = "10s" } };
        S1.Write("/run/echo.json", JsonSerializer.Serialize(service, HaJson.Default.ServiceDefinition));
        WaitUntil(() => S1.Try("ha-agent", "service", "add", service.Id, "--file", "/run/echo.json", "--wait")
            .ExitCode == 0 || Mirrors() > 0, "the service is not accepted");
        WaitUntil(() => Mirrors() > 0, "the standby is not in sync");
        using var clients = EchoClients.Open(Rack.Network, service, count: 2);

        S1.Shell("sync; nft flush ruleset");
        Assert.Empty(clients.DescribeLost(StallSeconds));
        WaitUntil(() => S2.Run("cat", "/proc/net/nf_conntrack").Split($"src={Rack.ClientAddress} ").Length
            > clients.All.Count, "the connections are not copied");
        S1.PowerOff();
        WaitUntilOwnedBy(S2);
        Assert.Empty(clients.DescribeLost(StallSeconds));
        S1.PowerOn();
        WaitUntilOwnedBy(S1);

        Assert.Empty(clients.DescribeLost(StallSeconds));
        Assert.Equal(servers.Addresses, clients.Servers);
    }

    private int Mirrors() => JsonSerializer.Deserialize(S1.Try("ha-agent", "status", "--json").Output,
        HaJson.Default.ClusterSnapshot)!.Mirrors.Count(static copy => copy.IsInSync);
}
