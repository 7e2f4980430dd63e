using System.Net;
using Ha.Agent.Addresses.Clients;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Clients;

/// <summary>The node that gets an address knows its way to the clients before they ask.</summary>
public sealed class NeighbourPreloaderTests : IDisposable
{
    private readonly HostPair hosts = new();

    public void Dispose() => hosts.Dispose();

    [Theory]
    [InlineData("10.77.0.2", "10.77.0.2")]
    [InlineData("fd77::2", "fd77::2")]
    [InlineData("10.78.0.9", "10.77.0.2")]
    public void ClientOrItsRouter_IsKnownToTheKernel(string client, string neighbour)
    {
        hosts.One.Execute("ip", "route", "add", "10.78.0.0/24", "via", "10.77.0.2");

        Prepare(client);

        Wait.Until(() => Entry(neighbour).Contains("lladdr", StringComparison.Ordinal), "its hardware address");
    }

    [Fact]
    public void EntryThatAnOperatorHasFixed_StaysAsItIs()
    {
        hosts.One.Execute("ip", "neigh", "add", "10.77.0.2", "lladdr", "02:00:00:00:00:77", "dev", "eth0");

        Prepare("10.77.0.2");

        Assert.Contains("02:00:00:00:00:77 PERMANENT", Entry("10.77.0.2"), StringComparison.Ordinal);
    }

    private string Entry(string neighbour) => hosts.One.Execute("ip", "neigh", "show", neighbour);

    private void Prepare(string client) => hosts.One.Run(() =>
    {
        using var routes = new RouteSocket();
        NeighbourPreloader.Prepare([IPAddress.Parse(client)], routes.FindInterface("eth0")!.Index);
    });
}
