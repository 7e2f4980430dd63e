using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Ha.Agent.Safety.Arbiter;

namespace Ha.Agent.Tests.Arbiter;

/// <summary>An etcd that etcdctl can use and the arbiter cannot: the message names the setting.</summary>
public sealed class EtcdRefusalTests
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(1);

    [Fact]
    public async Task AuthenticationIsEnabled_TheProblemQuotesEtcdAndNamesIt()
    {
        using var etcd = new EtcdServers();
        using var seat = new ArbiterSeat("s1", etcd.Settings(Lease));
        seat.AskUntil(false, static reply => reply.Problem is null);
        using var client = Client(etcd);
        foreach (var (call, body) in new[]
        {
            ("user/add", """{"name":"root","password":"test"}"""), ("role/add", """{"name":"root"}"""),
            ("user/grant", """{"user":"root","role":"root"}"""), ("enable", "{}"),
        })
        {
            using var content = new StringContent(body);
            using var response = await client.PostAsync(
                new Uri($"{etcd.Settings(Lease).ArbiterEndpoints[0]}/v3/auth/{call}"), content);
            response.EnsureSuccessStatusCode();
        }

        var problem = seat.Ask(true, 30).Problem;

        Assert.Contains("CommonName of client", problem, StringComparison.Ordinal);
        Assert.Contains("auth enable", problem, StringComparison.Ordinal);
    }

    [Fact]
    public void GatewayIsDisabled_TheProblemNamesTheSetting()
    {
        using var etcd = new EtcdServers(hasGateway: false);
        using var seat = new ArbiterSeat("s1", etcd.Settings(Lease));

        var response = seat.AskUntil(true,
            static response => response.Problem!.Contains("404", StringComparison.Ordinal));

        Assert.Contains("enable-grpc-gateway", response.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void ForeignErrorPage_IsQuotedInOneShortLine()
    {
        var message = EtcdRefusal.Describe(502, Encoding.UTF8.GetBytes("Bad\r\nGateway\u001b" + new string('x', 9000)));

        Assert.Contains("Gateway", message, StringComparison.Ordinal);
        Assert.DoesNotContain(message, char.IsControl);
        Assert.InRange(message.Length, 1, 250);
    }

    private static HttpClient Client(EtcdServers etcd)
    {
        var trust = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck,
        };
        trust.CustomTrustStore.ImportFromPemFile(etcd.Authority);
        return new HttpClient(new SocketsHttpHandler
        {
            UseProxy = false,
            SslOptions = new SslClientAuthenticationOptions
            {
                CertificateChainPolicy = trust,
                ClientCertificates = [X509Certificate2.CreateFromPemFile(etcd.Certificate, etcd.Key)],
            },
        });
    }
}
