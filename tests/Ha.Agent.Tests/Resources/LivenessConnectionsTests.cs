using System.Net;
using System.Net.Sockets;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Resources;

public sealed class LivenessConnectionsTests
{
    [Fact]
    public void HandshakeProvesOnlyTheHost_AndTheServiceCountsOnceAProcessHasReacted()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        List<ProbeAim> answers = [];
        using var probes = new LivenessConnections((_, by) => answers.Add(by));
        bool HasAnswers(int count)
        {
            probes.Advance(default);
            return answers.Count >= count;
        }

        Assert.True(probes.TryOpen((IPEndPoint)listener.LocalEndpoint, ProbeAim.Service, default));
        Wait.Until(() => HasAnswers(1), "the handshake");
        using (var accepted = listener.AcceptSocket())
        {
            Assert.Equal(0, accepted.Receive(new byte[1]));
            Assert.False(HasAnswers(2));
        }

        Wait.Until(() => HasAnswers(2), "the close");
        Assert.Equal([ProbeAim.Host, ProbeAim.Service], answers);
    }
}
