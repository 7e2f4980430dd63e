using System.Net.Sockets;
using System.Text;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Service;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>What clients get from the generated configuration.</summary>
public sealed class ServiceTrafficTests : IDisposable
{
    private readonly ServiceCluster cluster = new();
    private readonly RunningServices haproxy;

    public ServiceTrafficTests() => haproxy = new(cluster);

    public void Dispose()
    {
        haproxy.Dispose();
        cluster.Dispose();
    }

    [Theory]
    [InlineData(0)]
    [InlineData(20)]
    public void Request_GoesToTheMostSpecificHostAndThenPath(int furtherHosts)
    {
        Start(Site("shop", 80, 9001) with { Hosts = ["Shop.a.test", .. Names(furtherHosts)] },
            Site("api", 80, 9002) with { Hosts = ["shop.a.test"], Paths = ["/api"] },
            Site("wild", 80, 9003) with { Hosts = ["*.a.test"] },
            Site("files", 80, 9004) with { Paths = ["/files/"] });

        Assert.Equal("9001", PortOf("http://SHOP.a.test./files"));
        Assert.Equal("9001", PortOf("http://shop.a.test/apiary"));
        Assert.Equal("9002", PortOf("http://shop.a.test/api?x"));
        Assert.Equal("9002", PortOf("http://any/api/users", "-H", "Host: shop.a.test:80"));
        Assert.Equal("9003", PortOf("http://other.a.test/api"));
        Assert.Equal("9004", PortOf("http://b.test/files/1"));
        Assert.Equal(404, haproxy.Get("http://a.test/").Status);
        Assert.Equal(404, haproxy.Get("http://shop.a.test.b.test/").Status);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(20)]
    public void ClustersProbe_ReachesNoServer_AndIsCountedApart(int furtherHosts)
    {
        Start(Site("web", 80, 9001), Site("shop", 80, 9002) with { Hosts = ["a.test", .. Names(furtherHosts)] });

        Assert.Equal("9001", PortOf("http://b.test/"));
        foreach (var host in (string[])["a.test", "b.test"])
        {
            var probe = haproxy.Get($"http://{host}/", "-H", $"{ProxyNames.ProbeHeader}: 1");
            Assert.Equal((200, null), (probe.Status, probe.Header("port")));
        }

        var status = StatusText.Read(haproxy.Ask("show info") + haproxy.Ask("show stat"), 0, HaproxySamples.Live(0));
        var frontend = Assert.Single(status.Frontends);
        Assert.Equal((3, 2), (frontend.Traffic.RequestsTotal, frontend.ProbeTraffic?.RequestsTotal));
        Assert.Equal(["ha.web", "ha.shop"], status.Backends.Select(static backend => backend.Name));
    }

    [Fact]
    public void ClustersProbe_IsNotInTheRequestLog()
    {
        File.AppendAllText(cluster.MainFile, "ring requests\n  size 65536\nglobal\n  log ring@requests local0\n");
        Start(Site("web", 80, 9001));

        haproxy.Get("http://a.test/probe", "-H", $"{ProxyNames.ProbeHeader}: 1");
        haproxy.Get("http://a.test/client");

        Wait.Until(() => haproxy.Ask("show events requests").Contains("GET /client"), "the client's log line", 60);
        Assert.DoesNotContain("GET /probe", haproxy.Ask("show events requests"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(ServiceMode.Passthrough, 0)]
    [InlineData(ServiceMode.Passthrough, 20)]
    [InlineData(ServiceMode.Tcp, 0)]
    [InlineData(ServiceMode.Tcp, 20)]
    public void TlsConnection_IsRoutedBySni(ServiceMode mode, int furtherHosts)
    {
        var first = mode == ServiceMode.Tcp ? 9001 : 9441;
        ServiceDefinition Tls(string id, int server) =>
            Site(id, 443, server) with { Mode = mode, Certificates = mode == ServiceMode.Tcp ? ["server.test"] : [] };
        Start(Tls("a", first) with { Hosts = ["a.test", .. Names(furtherHosts)] },
            Tls("b", first + 1) with { Hosts = ["*.b.test"] });

        Assert.Equal($"{first}", PortOf("https://a.test/", "-k"));
        Assert.Equal($"{first + 1}", PortOf("https://www.b.test/", "-k"));
        Assert.Null(PortOf("https://c.test/", "-k"));
    }

    [Fact]
    public void HttpsSite_RedirectsAndServesTheCertificateOfTheName()
    {
        foreach (var name in Names(10)) cluster.AddCertificate(name);
        Start(Site("shop", 8444) with { Certificates = [.. Names(10)], RedirectToHttps = true });

        Assert.Equal("https://n7.test:8444/a?b", haproxy.Get("http://n7.test/a?b").Header("location"));
        var response = haproxy.Get("https://n7.test:8444/", "--cacert", cluster.Layout.Certificate("n7.test"),
            "--interface", "127.0.0.7");
        Assert.Equal(("https", "127.0.0.7"), (response.Header("proto"), response.Header("for")));
    }

    [Theory]
    [InlineData(false, 404)]
    [InlineData(true, 403)]
    public void AcmeChallenge_IsAnsweredFirstForTheOrderedNames(bool hasService, int otherwise)
    {
        cluster.AddFile(cluster.Layout.ThumbprintFile, "thumb\n");
        cluster.AddFile(Path.Join(cluster.Layout.AcmeDirectory, "http-names"), "a.test\n");
        Start(hasService ? [Site("closed") with { Deny = ["0.0.0.0/0"] }] : []);

        Assert.EndsWith("\r\nto-ken.thumb", haproxy.Get("http://a.test/.well-known/acme-challenge/to-ken").Text);
        Assert.Equal(otherwise, haproxy.Get("http://a.test/.well-known/acme-challenge/<b>").Status);
        Assert.Equal(otherwise, haproxy.Get("http://b.test/.well-known/acme-challenge/token").Status);
    }

    [Theory]
    [InlineData(ServiceMode.Http, "http", 9001, 403, 429)]
    [InlineData(ServiceMode.Passthrough, "https", 9441, 0, 0)]
    public void AccessRules_ApplyOnlyToTheirService(
        ServiceMode mode, string scheme, int server, int denied, int limited)
    {
        var open = Site("open", 81, server) with { Mode = mode };
        Start(open, open with
        {
            Id = "guarded", Hosts = ["guarded"], Allow = ["127.0.1.0/24", "::/0"], Deny = ["127.0.1.9"],
            RateLimit = new() { Limit = 2, Period = "60min" },
        });
        int From(string client, string host = "guarded") =>
            haproxy.Get($"{scheme}://{host}:81/", "-k", "--interface", client).Status;

        Assert.Equal((denied, denied, 200), (From("127.0.2.1"), From("127.0.1.9"), From("127.0.1.9", "open")));
        Assert.Equal((200, 200, limited), (From("127.0.1.1"), From("127.0.1.1"), From("127.0.1.1")));
        Assert.Equal((200, 200), (From("127.0.1.2"), From("127.0.1.1", "open")));
    }

    [Fact]
    public void Maintenance_ShowsThePageToClientsButPassesProbes()
    {
        const string page = "<h1>Später %[src]</h1>";
        Start(Site("shop") with { Maintenance = true, MaintenancePage = page.PadLeft(13_999) });

        var response = haproxy.Get("http://a/");
        Assert.Equal(503, response.Status);
        Assert.EndsWith(page, response.Text);
        Assert.Equal(503, haproxy.Get("http://a/", "-A", "ha-agent").Status);
        Assert.Equal(200, haproxy.Get("http://a/", "-H", "X-Ha-Probe: 1").Status);
    }

    [Fact]
    public void ServerOptions_TakeEffect()
    {
        var tls = new ServiceServer { Address = "127.0.0.1:9441", Tls = ServerTls.Verified, TlsName = "server.test" };
        Start(Site("verified", 81) with { Servers = [tls] },
            Site("wrong", 82) with { Servers = [tls with { TlsName = "other.test" }] },
            Site("proxied", 83, 9500) with
            {
                AcceptProxy = true, SendProxy = ProxyProtocol.V2, TrustedProxies = new() { Networks = ["127.0.0.7"] },
            },
            Site("spare", 84) with
            {
                Servers = [new() { Address = "127.0.0.1:9001" }, new() { Address = "127.0.0.1:9002", Backup = true },
                    new() { Address = "127.0.0.1:9003", Weight = 0 }, new() { Address = "unresolved.test:80" }],
                Check = new() { Type = ServerCheckType.Http, Path = "/health", Host = "a", Interval = "200ms" },
            });

        Assert.Equal("9441", PortOf("http://a:81/"));
        Assert.Equal(503, haproxy.Get("http://a:82/").Status);
        Assert.Equal("127.0.0.7",
            haproxy.Get("http://a:83/", "--haproxy-protocol", "--interface", "127.0.0.7").Header("client"));
        Wait.Until(() => PortOf("http://a:84/") == "9002", "the backup server", 60);
    }

    [Fact]
    public void EachHost_GetsTheCertificateOfItsService_AndNoPlaceholderDisplacesOne()
    {
        cluster.AddRsaCertificate("pay", "pay.a.test");
        cluster.AddCertificate("wild", ["*.a.test"]);
        cluster.AddCertificate("new", ["new.b.test", "blog.a.test"], isPlaceholder: true);
        ServiceDefinition Secure(string id, string host, string certificate) =>
            Site(id, 443) with { Hosts = [host], Certificates = [certificate] };
        Start(Secure("new", "new.b.test", "new"), Secure("pay", "pay.a.test", "pay"),
            Secure("blog", "blog.a.test", "wild"), Secure("others", "*.a.test", "wild"));
        int Trusting(string certificate, string host) =>
            haproxy.Get($"https://{host}/", "--cacert", cluster.Layout.Certificate(certificate)).Status;

        Assert.Equal((200, 200), (Trusting("pay", "pay.a.test"), Trusting("wild", "blog.a.test")));
        Assert.Equal((200, 200), (Trusting("wild", "www.a.test"), Trusting("new", "new.b.test")));
    }

    [Fact]
    public void DashboardCookies_DoNotReachTheServers()
    {
        Start(Site("shop"));
        string? Received(string cookies) => haproxy.Get("http://a/", "-H", $"Cookie: {cookies}").Header("cookies");

        Assert.Equal("a=1; ha-web-shop=0123; b=2",
            Received("ha-web-0a1b2c3d=CfDJ8x; a=1; ha-web-form-0a1b2c3d=CfDJ8y-_; ha-web-shop=0123; b=2"));
        Assert.Null(Received("ha-web-0a1b2c3d=CfDJ8x"));
        Assert.Equal("a=1, 2;b", Received("a=1, 2;b"));
    }

    [Fact]
    public void TlsServer_GetsTheRequestsHostBySni_UnlessItHasATlsName()
    {
        var server = new ServiceServer { Address = "127.0.0.1:9441", Tls = ServerTls.Unverified };
        Start(Site("any", 81) with { Servers = [server] },
            Site("named", 82) with { Servers = [server with { TlsName = "fixed.test" }] },
            Site("resolved", 83) with { Servers = [server with { Address = "unresolved.test:443" }] });
        string? Sni(string url) => haproxy.Get(url).Header("sni");

        // First, because HAProxy 3.0 resumes the last TLS session with its name.
        Assert.Equal(("9441", null), (PortOf($"http://{Vip}:81/"), Sni($"http://{Vip}:81/")));
        Assert.Equal(("a.test", "b.test"), (Sni("http://A.test:81/"), Sni("http://b.test.:81/")));
        Assert.Equal("fixed.test", Sni("http://a.test:82/"));
    }

    [Fact]
    public void HttpCheck_ConnectsAsTrafficDoes_AndAcceptsASiteThatRequiresSignIn()
    {
        var check = new ServerCheck { Type = ServerCheckType.Http, Path = "/private" };
        var named = Site("named", 82) with
        {
            Hosts = ["a.test"], Check = check with { Path = "/named" },
            Servers = [new() { Address = "127.0.0.1:9441", Tls = ServerTls.Unverified }],
        };
        ServiceDefinition[] services =
        [
            Site("private", 81) with { Check = check }, Site("plain", 83) with { Check = check with { Path = "/" } },
            named,
            named with { Id = "rewritten", Hosts = [], RequestHeaders = [new() { Name = "host", Value = "a.test" }] },
        ];
        Start(services);
        List<string> Results() => [.. haproxy.Ask("show stat").Split('\n').Where(static row => row.Contains(",L7"))];

        Wait.Until(() => Results().Count == services.Length, "the first checks", 60);
        Assert.All(Results(), static row => Assert.Contains("L7OK", row));
        Assert.Equal(("9441", "9441"), (PortOf("http://a.test:82/named"), PortOf("http://b:82/named")));
    }

    [Theory]
    [InlineData(SessionPersistence.Cookie)]
    [InlineData(SessionPersistence.Source)]
    public void ClientOfABackupServer_ReturnsWithTheOtherServers(SessionPersistence persistence)
    {
        Start(Site("shop") with
        {
            Persistence = persistence, Check = new() { Type = ServerCheckType.None },
            Servers = [new() { Address = "127.0.0.1:9001" }, new() { Address = "127.0.0.1:9002", Backup = true }],
        });
        string[] jar = ["-b", cluster.Folder.File("cookies"), "-c", cluster.Folder.File("cookies")];

        haproxy.Ask("set server ha.shop/127.0.0.1:9001 state maint");
        Assert.Equal("9002", PortOf("http://a/", jar));
        haproxy.Ask("set server ha.shop/127.0.0.1:9001 state ready");
        Assert.Equal("9001", PortOf("http://a/", jar));
    }

    [Fact]
    public void RemovedServer_MovesNoHashedRequestOfTheOthers()
    {
        List<string?> Servers() => [.. Enumerable.Range(0, 20).Select(path => PortOf($"http://a/{path}"))];
        Start(Site("shop", 80, 9001, 9002, 9003, 9004) with { Balance = BalanceMethod.Uri });
        var before = Servers();

        Start(Site("shop", 80, 9002, 9003, 9004) with { Balance = BalanceMethod.Uri });

        Assert.All(before.Zip(Servers()).Where(static pair => pair.First != "9001"),
            static pair => Assert.Equal(pair.First, pair.Second));
    }

    [Fact]
    public void BehindTheProxyProtocol_AClientStatesNoScheme_AndAnIpv6NetworkHasOneRateLimit()
    {
        Start(Site("shop") with
        {
            AcceptProxy = true, TrustedProxies = new() { Networks = ["127.0.0.0/8"] },
            RateLimit = new() { Limit = 2, Period = "1h" },
        });
        Response From(string client)
        {
            using var connection = haproxy.Host.Run(() => new TcpClient(Vip, 80) { ReceiveTimeout = 60_000 });
            connection.GetStream().Write(Encoding.ASCII.GetBytes($"PROXY TCP6 {client} fd00::1 1024 80\r\n"
                + "GET / HTTP/1.1\r\nHost: a\r\nX-Forwarded-Proto: https\r\nConnection: close\r\n\r\n"));
            using var reader = new StreamReader(connection.GetStream());
            return Response.Parse(reader.ReadToEnd());
        }

        Assert.Equal("http", From("fd00:1::1").Header("proto"));
        Assert.Equal((200, 429, 200), (From("fd00:1::2").Status, From("fd00:1::3").Status, From("fd00:2::1").Status));
    }

    [Fact]
    public void TcpConnection_IsClosedWhenItsServerGoesDown()
    {
        Start(Site("db") with { Mode = ServiceMode.Tcp });
        using var connection = haproxy.Host.Run(() => new TcpClient(Vip, 80) { ReceiveTimeout = 60_000 });
        using var reader = new StreamReader(connection.GetStream());
        connection.GetStream().Write("HEAD / HTTP/1.1\r\nHost: a\r\n\r\n"u8);
        while (reader.ReadLine() is { Length: > 0 }) continue;

        haproxy.Ask("set server ha.db/127.0.0.1:9001 health down");

        Assert.Null(reader.ReadLine());
    }

    [Fact]
    public void CheckTrial_ReportsEachServerAsTheRunningHaproxyWould()
    {
        Start(Site("other"));
        string[] Try(ServiceDefinition service) => [.. haproxy.Host.Run(() => new CheckTrial(new(null, null)).Run(
                new(new() { Config = "", Binary = RunningServices.Binary, Socket = "" }, cluster.Layout, []), service,
                new(cluster.Layout.Directory, cluster.Layout.Certificate, "")))
            .Select(static server => $"{server.State} {server.Check?.Result}")];
        var site = Site("shop", 80, 9001, 9002, 9099) with
        {
            Check = new() { Type = ServerCheckType.Http, Path = "/health", Interval = "1h" }, MaintenancePage = "soon",
        };

        Assert.Equal(["Down L7STS", "Up L7OK", "Down L4CON", "Up L7OK", "Down DNS"], Try(site with
        {
            Servers = [.. site.Servers, new() { Address = "127.0.0.1:9442", Tls = ServerTls.Unverified },
                new() { Address = "app.example.test:80" }],
        }));
        Assert.Equal(["Up L4OK", "Up L4OK", "Down L4CON"], Try(ChangeWarnings.ConnectionCheck(site)));
        Assert.Empty(Try(site with { BackendLines = ["http-request auth unless { http_auth(elsewhere) }"] }));
    }

    [Fact]
    public void EveryTemplateMethodAndCheck_StartsWithoutWarningsOrTheVirtualIp()
    {
        var plain = Site("plain") with { Timeouts = new() { Connect = "1s", Client = "168h", Tunnel = "5min" } };
        var variants = ServiceTemplates.All.Select(template => template.Service with { Servers = plain.Servers })
            .Concat(Enum.GetValues<BalanceMethod>().Select(method => plain with { Balance = method }))
            .Concat(Enum.GetValues<ServerCheckType>().Select(type => Site("tcp") with
            {
                Mode = type is ServerCheckType.Udp or ServerCheckType.Dns ? ServiceMode.Forward : ServiceMode.Tcp,
                Check = new()
                {
                    Type = type, Port = 9002, User = type == ServerCheckType.Postgresql ? "ha" : null,
                    Host = type == ServerCheckType.Dns ? "a.test" : null,
                },
            }))
            .Select(static service => service.Mode != ServiceMode.Forward ? service
                : service with { Servers = [new() { Address = "192.0.2.9:1" }, new() { Address = "[fd00::9]:1" }] });
        Start([plain, .. variants.Select(static (service, index) =>
            service with { Id = $"v{index}", Listen = [$"192.0.2.1:{index + 1}", $"[fd00::1]:{index + 1}"] })]);

        Assert.Equal("9001", PortOf("http://a/"));
    }

    [Fact]
    public void Reload_KeepsCookiesAndIdleConnections()
    {
        Start(Site("shop", 80, 9001, 9002) with { Persistence = SessionPersistence.Cookie });
        var first = haproxy.Get("http://a/");
        using var idle = haproxy.Host.Run(() => new TcpClient(Vip, 80) { ReceiveTimeout = 60_000 });
        using var reader = new StreamReader(idle.GetStream());
        string? Exchange()
        {
            idle.GetStream().Write("HEAD / HTTP/1.1\r\nHost: a\r\n\r\n"u8);
            var status = reader.ReadLine();
            while (reader.ReadLine() is { Length: > 0 }) continue;
            return status;
        }

        Assert.Equal("HTTP/1.1 200 OK", Exchange());
        cluster.Put(Site("shop", 80, 9003, 9002, 9001) with { Persistence = SessionPersistence.Cookie });
        haproxy.Reload();

        Assert.Equal(first.Header("port"), PortOf("http://a/", "-b", first.Header("set-cookie")!.Split(';')[0]));
        Assert.Equal("HTTP/1.1 200 OK", Exchange());
    }

    [Fact]
    public void Failover_KeepsSourcePersistenceAndRateLimits()
    {
        Start(Site("shop", 80, 9001, 9002) with
        {
            Persistence = SessionPersistence.Source, RateLimit = new() { Limit = 2, Period = "1h" },
        });
        Assert.Equal("9001", PortOf("http://a/", "--interface", "127.0.0.6"));
        Assert.Equal("9002", PortOf("http://a/", "--interface", "127.0.0.7"));
        Assert.False(PeerWatch.IsConnected(haproxy.Ask("show peers"), new("s2", "s2", "")));

        haproxy.Start("s2");
        Wait.Until(() => haproxy.Ask("show table ha.shop", "s2").Contains(":9002")
            && PeerWatch.IsConnected(haproxy.Ask("show peers"), new("s2", "s2", "")), "the shared table", 60);
        haproxy.Kill("s1");

        Assert.Equal("9002", PortOf("http://a/", "--interface", "127.0.0.7"));
        Assert.Equal(429, haproxy.Get("http://a/", "--interface", "127.0.0.7").Status);
    }

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void RandomHeaderValues_ArriveLiterally()
    {
        var random = new Random(Rounds.Seed(39));
        ServiceHeader[] headers = [.. Enumerable.Range(0, 96).Select(index => new ServiceHeader
        {
            Name = $"x-{index}",
            Value = string.Concat(random.GetItems(ServiceInjectionTests.Syntax, 6)).Trim() + "'\\%x"[index % 4],
        })];
        Start([.. headers.Chunk(16).Select(static (chunk, index) => Site($"s{index}", 81 + index) with
        {
            RequestHeaders = [chunk[0] with { Name = "X-Test" }], ResponseHeaders = [.. chunk, new() { Name = "port" }],
        })]);

        foreach (var (index, chunk) in headers.Chunk(16).Index())
        {
            var response = haproxy.Get($"http://a:{81 + index}/");
            Assert.All(chunk, header => Assert.Equal(header.Value, response.Header(header.Name)));
            Assert.Equal(chunk[0].Value, response.Header("test"));
            Assert.Null(response.Header("port"));
        }
    }

    private static IEnumerable<string> Names(int count) => Enumerable.Range(0, count).Select(static n => $"n{n}.test");

    private string? PortOf(string url, params string[] options) => haproxy.Get(url, options).Header("port");

    private void Start(params ServiceDefinition[] services)
    {
        cluster.Put(services);
        haproxy.Start();
    }
}
