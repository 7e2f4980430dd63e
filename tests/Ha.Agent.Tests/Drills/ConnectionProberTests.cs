using System.Net;
using System.Net.Sockets;
using Ha.Agent.Monitoring.Drills;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Drills;

/// <summary>What clients of a real port notice.</summary>
public sealed class ConnectionProberTests
{
    [Fact]
    public void PortIsClosedForAWhile_TheyAreCounted_AndTheWaitIsMeasured()
    {
        using var first = Listen(0);
        var service = (IPEndPoint)first.LocalEndpoint;
        using var clients = new ConnectionProber(service);
        var (tried, failed) = (0, 0);
        Wait.Until(() => (tried += clients.Take().Tried) > 3, "some come");

        first.Stop();
        Wait.Until(() => (failed += clients.Take().Failed) > 3, "they are refused");
        using var second = Listen(service.Port);
        var longest = TimeSpan.Zero;
        var calm = 0;
        Wait.Until(() =>
        {
            var (came, refused, wait) = clients.Take();
            if (wait > longest) longest = wait;
            calm = refused > 0 ? 0 : calm + came;
            return calm > 10;
        }, "they are let in again");

        Assert.True(longest > TimeSpan.FromMilliseconds(15), $"none was let in for {longest}");
    }

    private static TcpListener Listen(int port)
    {
        var listener = new TcpListener(IPAddress.Loopback, port) { ExclusiveAddressUse = false };
        listener.Start();
        return listener;
    }
}
