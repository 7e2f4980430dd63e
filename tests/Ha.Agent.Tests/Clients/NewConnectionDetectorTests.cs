using System.Net;
using System.Net.Sockets;
using Ha.Agent.Addresses.Clients;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Clients;

public sealed class NewConnectionDetectorTests
{
    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("::1")]
    public void Alarm_IsRaisedByASyn_AndNotByData(string address)
    {
        using var host = new TestHost();
        host.Run(() =>
        {
            using var alarm = new SynAlarm();
            using var service = new TcpListener(IPAddress.Parse(address), 0);
            service.Start();
            Assert.False(alarm.Reset());

            using var client = new TcpClient();
            client.Connect((IPEndPoint)service.LocalEndpoint);
            using var served = service.AcceptSocket();
            Assert.True(alarm.Reset());

            served.Send("data"u8);
            client.Client.Receive(new byte[4]);
            Assert.False(alarm.Reset());
        });
    }

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("::1")]
    public void ClientConnects_IsNewOnce(string address)
    {
        using var host = new TestHost();
        host.Execute("ip", "link", "set", "lo", "up");
        using var arrivals = new NewConnectionDetector();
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
