using System.Net;
using System.Net.Sockets;
using Ha.Agent.Checks;
using Ha.Core.Model;
using static Ha.Agent.Tests.Health.Looking;

namespace Ha.Agent.Tests.Health;

public sealed class UdpCheckTests : IDisposable
{
    private readonly UdpClient server = new(new IPEndPoint(IPAddress.Loopback, 0));

    public void Dispose() => server.Dispose();

    [Fact]
    public void ClosedPort_Fails()
    {
        var attempt = Attempt(WaitTimeout, "");
        server.Dispose();

        Assert.False(Once(new UdpCheck(), attempt).IsGood);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("any", false)]
    public void SilentServer_FailsOnlyIfAReplyIsRequired(string reply, bool isGood) =>
        Assert.Equal(isGood, Once(new UdpCheck(), Attempt(Short, reply)).IsGood);

    [Theory]
    [InlineData("any", true)]
    [InlineData("0Ax2", true)]
    [InlineData("0a03", false)]
    [InlineData("0a020304", false)]
    public async Task Reply_MustBeginWithTheExpectedBytes(string reply, bool isGood)
    {
        var found = Task.Run(() => Once(new UdpCheck(), Attempt(WaitTimeout, reply)));
        var request = await server.ReceiveAsync().WaitAsync(WaitTimeout);
        await server.SendAsync(new byte[] { 10, 2, 3 }, request.RemoteEndPoint);

        Assert.Equal(("C0DE", isGood), (Convert.ToHexString(request.Buffer), (await found).IsGood));
    }

    private CheckAttempt Attempt(TimeSpan timeout, string reply) => At(CheckKind.Udp, timeout, ("address", "127.0.0.1"),
        ("port", $"{((IPEndPoint)server.Client.LocalEndPoint!).Port}"), ("payload", "c0de"), ("reply", reply));
}
