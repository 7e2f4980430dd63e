using System.Net;
using System.Net.Sockets;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Service;

public sealed class ServiceConnectionsTests
{
    [Fact]
    public void HandshakeProvesNothing_AndTheServiceCountsOnceAProcessHasReacted()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var answers = 0;
        using var probes = new ServiceConnections(() => answers++);
        bool HasAnswer()
        {
            probes.Advance(default);
            return answers > 0;
        }

        probes.Open((IPEndPoint)listener.LocalEndpoint, default);
        using (var accepted = listener.AcceptSocket())
        {
            Wait.Until(() => HasAnswer() || accepted.Poll(0, SelectMode.SelectRead), "the end of the request");
            Assert.Equal(0, accepted.Receive(new byte[1]));
            Assert.False(HasAnswer());
        }

        Wait.Until(HasAnswer, "the close");
        Assert.Equal(1, answers);
    }
}
