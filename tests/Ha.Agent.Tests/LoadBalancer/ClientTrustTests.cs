using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Only a trusted proxy can state a client's address, scheme or identity.</summary>
public sealed class ClientTrustTests : HaproxyScenario
{
    internal static readonly string[] Claims =
    [
        "Forwarded", "X-Forwarded-Port", "X-Forwarded-Prefix", "X-Forwarded-Ssl", "X-Forwarded-Scheme",
        "X-Forwarded-User", "X-Real-IP", "True-Client-IP", "CF-Connecting-IP", "X-Client-IP", "Client-IP",
        "X-Cluster-Client-IP", "Front-End-Https", "X-Url-Scheme", "Remote-User", "X-Auth-Request-Email",
        "X-WebAuth-User", "X_Forwarded_For", "X-Forwarded_Proto", "X_Real_IP", "X.Forwarded.Host", "X_Client_Subject",
    ];

    private const string Proxy = "127.0.1.1", Other = "127.0.2.1", Public = "203.0.113.9";

    private static readonly TrustedProxies Trusted = new() { Networks = [Proxy] };

    [Theory]
    [InlineData(null)]
    [InlineData(false)]
    public void ClientsOwnClaims_ReachNoServer_EvenIfANeighbourTrustsTheSender(bool? forwardHeaders)
    {
        var site = Site("alone", 81) with { ForwardHeaders = forwardHeaders };
        Start(site, Site("shared") with { ForwardHeaders = forwardHeaders },
            Site("cdn") with { Hosts = ["cdn.test"], TrustedProxies = Trusted });
        string[] options =
        [
            .. Claims.Concat(["X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto"])
                .SelectMany(static name => (string[])["-H", $"{name}: claimed", "-H", $"{name}: claimed"]),
        ];

        Assert.All([("a.test:81", Proxy), ("a.test", Proxy), ("a.test", Other), ("cdn.test", Other)], client =>
        {
            var response = Haproxy.Get($"http://{client.Item1}/", ["--interface", client.Item2, .. options]);
            Assert.Equal((client.Item2, "http", null),
                (response.Header("for"), response.Header("proto"), response.Header("claim")));
        });
    }

    [Fact]
    public void HeadersOfRawLines_AndOfApplications_Arrive()
    {
        Start(Site("raw") with { FrontendLines = ["http-request set-header X-Forwarded-Port claimed"] },
            Site("plain", 81));

        Assert.Equal("1", Haproxy.Get("http://a.test/").Header("claim"));
        Assert.All(["X-Authentik-CSRF", "X-Client-Id", "X-Request-Id", "X-Auth-Token", "api_key"],
            name => Assert.Equal("1", Haproxy.Get("http://a.test:81/", "-H", $"{name}: claimed").Header("claim")));
    }

    [Theory]
    [InlineData(ServiceMode.Http)]
    [InlineData(ServiceMode.Tcp)]
    public void ProxyProtocol_NeedsNamedProxies_AndRejectsOtherSenders(ServiceMode mode)
    {
        var site = Site("site", 80, 9500) with
        {
            Mode = mode, AcceptProxy = true, Allow = ["10.9.0.0/16"], SendProxy = ProxyProtocol.V2,
        };
        Assert.Equal("/trustedProxies/networks", Cluster.TryPut(site)?.Errors.Single().Pointer);

        Start(site with { TrustedProxies = Trusted });

        Assert.Equal("10.9.0.1", Seen(80, Proxy, "10.9.0.1"));
        Assert.Null(Seen(80, Proxy, "10.8.0.1"));
        Assert.Null(Seen(80, Other, "10.9.0.1"));
    }

    [Fact]
    public void RawLines_SeeNoAddressThatAStrangerHasStated()
    {
        Start(Site("site") with
        {
            AcceptProxy = true, TrustedProxies = Trusted,
            FrontendLines = ["http-request return status 200 hdr client %[src] string raw content-type text/plain"],
        });

        Assert.Equal("10.9.0.1", Seen(80, Proxy, "10.9.0.1"));
        Assert.Null(Seen(80, Other, "10.9.0.1"));
    }

    [Theory]
    [InlineData(ServiceMode.Http)]
    [InlineData(ServiceMode.Tcp)]
    public void StoredServiceWithoutProxies_KeepsServing_ButAStatedAddressOpensNothing(ServiceMode mode)
    {
        Haproxy.Host.Execute("ip", "address", "add", $"{Public}/32", "dev", "lo");
        ServiceDefinition Stored(string id, int port) =>
            Site(id, port, 9500) with { Mode = mode, AcceptProxy = true, SendProxy = ProxyProtocol.V2 };
        var open = Stored("open", 80) with { Deny = [Other, "10.6.0.0/16"] };
        Cluster.Adopt(Cluster.Document with
        {
            Services = [open, Stored("listed", 81) with { Allow = ["10.9.0.0/16", Proxy] }],
        });
        Start(Site("new", 82));

        Assert.Equal("10.9.0.1", Seen(80, Proxy, "10.9.0.1"));
        Assert.Equal(Public, Seen(80, Public, "10.9.0.1"));
        Assert.Equal("10.9.0.1", Seen(81, Proxy, "10.9.0.1"));
        Assert.Null(Seen(80, Public, "10.6.0.1"));
        Assert.Null(Seen(80, Other, "10.9.0.1"));
        Assert.Null(Seen(81, Proxy, "10.8.0.1"));
        Assert.Null(Seen(81, Other, "10.9.0.1"));
        Assert.Null(Seen(81, Public, "10.9.0.1"));
        Assert.Single(ServiceWarnings.OfAccess(open));
        Assert.NotNull(Cluster.TryPut(open with { Deny = [] }));
    }

    // The client's address as the server sees it; null if the request is rejected.
    private string? Seen(int port, string sender, string stated) => Haproxy.Host.Run(() =>
    {
        using var client = new TcpClient(new IPEndPoint(IPAddress.Parse(sender), 0)) { ReceiveTimeout = 60_000 };
        try
        {
            client.Connect(IPAddress.Parse(Vip), port);
            client.GetStream().Write(Encoding.ASCII.GetBytes(
                $"PROXY TCP4 {stated} {Vip} 1024 {port}\r\nGET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n"));
            return Receive(new(client.GetStream())).Header("client");
        }
        catch (IOException)
        {
            return null;
        }
    });
}
