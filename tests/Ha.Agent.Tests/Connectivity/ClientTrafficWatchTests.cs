using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Monitoring.Connectivity;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Connectivity;

/// <summary>Which virtual IPs have clients, on a real link between two network namespaces.</summary>
public sealed class ClientTrafficWatchTests : IDisposable
{
    private readonly TestHost node = new();
    private readonly TestHost client = new();
    private readonly ConcurrentQueue<ClientTrafficSeen> reports = new();
    private readonly ConcurrentQueue<string> warnings = new();

    public ClientTrafficWatchTests()
    {
        client.Execute(
            "ip", "link", "add", "eth0", "type", "veth", "peer", "name", "eth0", "netns", $"{node.ThreadId}");
        Plug(client, 10);
        Plug(node, 1, 100, 101, 102);
        node.Execute("ip", "link", "set", "lo", "up");
    }

    public void Dispose()
    {
        node.Dispose();
        client.Dispose();
    }

    // With 300 more addresses the kernel's filter accepts every destination.
    [Theory]
    [InlineData("10.79.0.", 0)]
    [InlineData("10.79.0.", 300)]
    [InlineData("fd79::", 0)]
    public void PacketsOfAnotherHost_AreReportedForTheirAddress_AndPacketsOfThisNodeAreNot(string network, int more)
    {
        List<(string, IPAddress)> watched =
        [
            ("local", IPAddress.Parse($"{network}100")), ("used", IPAddress.Parse($"{network}101")),
            ("idle", IPAddress.Parse($"{network}102")),
            .. Enumerable.Range(0, more).Select(i => ($"more{i}", IPAddress.Parse($"10.80.{i / 200}.{i % 200}"))),
        ];
        using var watch = node.Run(() => new ClientTrafficWatch(() => watched, Post, warnings.Enqueue));
        watch.Observe(mayBePartitioned: true);

        Wait.Until(() =>
        {
            Send(node, $"{network}100");
            Send(client, $"{network}1");
            Send(client, $"{network}101");
            return reports.Any(static report => !report.Resources.IsEmpty);
        }, "no traffic is reported");

        Assert.Equal(["used"], reports.SelectMany(static report => report.Resources).Distinct());
        Assert.Empty(warnings);
    }

    private bool Post(ClusterInput input)
    {
        reports.Enqueue((ClientTrafficSeen)input);
        return true;
    }

    private static void Send(TestHost from, string to) => from.Run(() =>
    {
        var target = new IPEndPoint(IPAddress.Parse(to), 9);
        using var socket = new Socket(target.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
        socket.SendTo([1], target);
    });

    private static void Plug(TestHost host, params int[] numbers)
    {
        host.Run(() => File.WriteAllText("/proc/sys/net/ipv6/conf/eth0/accept_dad", "0"));
        foreach (var number in numbers)
        {
            host.Execute("ip", "addr", "add", $"10.79.0.{number}/24", "dev", "eth0");
            host.Execute("ip", "addr", "add", $"fd79::{number}/64", "dev", "eth0", "nodad");
        }

        host.Execute("ip", "link", "set", "eth0", "up");
    }
}
