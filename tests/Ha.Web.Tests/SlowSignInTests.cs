using System.Net;
using System.Net.Sockets;
using Ha.Web.Client;
using Ha.Web.Security;

namespace Ha.Web.Tests;

/// <summary>The machines are so busy that no handshake with an API ends in time.</summary>
public sealed class SlowSignInTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory();

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task ApiDoesNotAnswerInTime_IsAskedAgain_ButNotForEver()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        using var api = new ApiEndpoint(
            new Uri($"https://{silent.LocalEndpoint}"), CertificatePins.Load(folder.FullName, []));
        using var gate = new SignInGate([api]);

        var refusal = await gate.CheckAsync("ha_0123456789abcdef", "127.0.0.1", CancellationToken.None);

        Assert.EndsWith("request timed out", Assert.Single(refusal!.Details), StringComparison.Ordinal);
        var requested = 0;
        for (; silent.Pending(); requested++) silent.AcceptSocket().Dispose();
        Assert.InRange(requested, 2, 3);
    }

    [Theory]
    [InlineData(SocketError.OperationAborted, true)]
    [InlineData(SocketError.TimedOut, true)]
    [InlineData(SocketError.ConnectionRefused, false)]
    public void LimitEndsACallOfTheSocket_ThatIsLateAsWell(SocketError error, bool isLate)
    {
        using var api = new ApiEndpoint(new Uri("https://s1:8443"), CertificatePins.Load(folder.FullName, []));
        var thrown = new TaskCanceledException("", new IOException("", new SocketException((int)error)));

        Assert.Equal(isLate, ApiFault.OfException(thrown, api).IsLate);
    }
}
