using System.Net;
using System.Net.Sockets;
using Ha.Agent.Clients;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Clients;

public sealed class ArrivalsTests
{
    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("::1")]
    public void ClientConnects_IsNewOnce(string address)
    {
        using var host = new TestHost();
        host.Execute("ip", "link", "set", "lo", "up");
        var arrivals = new Arrivals();
        host.Run(() =>
        {
            using var service = new TcpListener(IPAddress.Parse(address), 0);
            service.Start();
            Assert.False(arrivals.AnyNew());

            using var client = new TcpClient();
            client.Connect((IPEndPoint)service.LocalEndpoint);
            using var served = service.AcceptSocket();

            Assert.True(arrivals.AnyNew());
            Assert.False(arrivals.AnyNew());
        });
    }
}
