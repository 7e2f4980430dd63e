using System.Net;
using System.Net.Sockets;
using Ha.Agent.Addresses.Clients;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Clients;

/// <summary>A real kernel with virtual time, in which no regular listing is due unless a test waits for it.</summary>
public sealed class ConnectionFinderTests : IDisposable
{
    private readonly HostsWithClients hosts = new();
    private readonly ConnectionPublisher published = new(new(static _ => true));
    private readonly ConnectionFinder finder;
    private readonly ConnectionTable table;
    private MonotonicTime now = new(1_000_000_000);

    public ConnectionFinderTests() =>
        (finder, table) = (new(published), hosts.S1.Host.Run(static () => new ConnectionTable()));

    public void Dispose()
    {
        finder.Dispose();
        table.Dispose();
        hosts.Dispose();
    }

    [Theory]
    [InlineData("10.78.0.1", 80)]
    [InlineData("fd78::1", 80)]
    [InlineData("10.78.0.1", 81)]
    [InlineData("fd78::1", 81)]
    public void LastingConnections_ArePublishedWithoutAListing_AndShortOnesNever(string address, int listener)
    {
        if (listener != 80)
        {
            hosts.S1.Host.Execute("nft", "add table inet n; add chain inet n in { type nat hook prerouting "
                + "priority -100; }; add rule inet n in tcp dport 80 redirect to :81");
        }

        hosts.S1.Serve(listener);
        Watch(address);
        var clients = hosts.Connect(30, address);
        Advance();
        Reset(clients[..20], address, remaining: 10);

        Advance();
        Assert.Equal(10, published.Count);

        Reset(clients[20..], address, remaining: 0);
        Advance(milliseconds: 60_000);
        Assert.Equal(0, published.Count);
    }

    [Fact]
    public void BurstBeyondTheCapture_IsPublishedCompletely()
    {
        Watch("10.78.0.1");
        for (var port = 80; port < 86; port++)
        {
            hosts.S1.Serve(port);
            hosts.Connect(500, "10.78.0.1", port);
        }

        for (var round = 0; round < 4; round++) Advance(milliseconds: 1000);

        Assert.Equal(3000, published.Count);
    }

    [Theory]
    [InlineData("10.78.0.100")]
    [InlineData("fd78::100")]
    public void HundredThousandConnections_FitIntoTheRulesOfADrain(string address) => hosts.S1.Host.Run(() =>
    {
        using var folder = new TemporaryFolder();
        using var paths = new ClientPaths(folder.File("marker"));
        using var routes = new RouteSocket();
        var (rules, last) = (new DrainRules(IPAddress.Parse(address)), Connections.One(99_999, address));
        Assert.NotNull(paths.Add(rules.Tracked, [last]));
        Assert.Null(paths.Install(rules.Tracking(routes.FindInterface("eth0")!, [])));

        Assert.Null(paths.Add(rules.Tracked, [.. Connections.Of(100_000, address), last]));

        Assert.Null(paths.Run($"delete element netdev {rules.Tracked.Table} {rules.Tracked.Name} "
            + $"{{ {ClientConnection.Show(last.Client)} . {last.ClientPort} . {last.OwnPort} }}\n"));
    });

    // A process that a parallel test forks keeps a closed socket open until it executes its program.
    private void Reset(List<Socket> clients, string address, int remaining)
    {
        clients.ForEach(static client => client.Close(timeout: 0));
        Wait.Until(() =>
        {
            HashSet<ClientConnection> open = [];
            hosts.S1.Host.Run(() => table.Read(new HashSet<UInt128> { Connections.Number(address) }, open, max: 100));
            return open.Count == remaining;
        }, "the resets arrive");
    }

    private void Watch(string address)
    {
        hosts.S1.Host.Run(() => finder.Watch([Connections.Number(address)], []));
        Advance();
    }

    private void Advance(int milliseconds = 100) =>
        hosts.S1.Host.Run(() => finder.Advance(table, now += TimeSpan.FromMilliseconds(milliseconds)));
}
