using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Service;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Redirects, rewritten paths, HTTP/2, shared TLS ports, port ranges and the request log, in HAProxy.
/// </summary>
public sealed class ServiceRoutingTests : IDisposable
{
    private const string Grpc = """
        import concurrent.futures, grpc, sys
        if sys.argv[1] == "serve":
            def count(request, context):
                if request == b"fail": context.abort(grpc.StatusCode.NOT_FOUND, "no")
                yield from (request + b"%d" % n for n in range(3))
            server = grpc.server(concurrent.futures.ThreadPoolExecutor(2), [grpc.method_handlers_generic_handler(
                "test", {"Count": grpc.unary_stream_rpc_method_handler(count)})])
            server.add_insecure_port("127.0.0.1:9600")
            server.start()
            server.wait_for_termination()
        call = grpc.insecure_channel(sys.argv[1], [("grpc.enable_http_proxy", 0)]).unary_stream("/test/Count")
        print(b" ".join(call(b"n", timeout=60)).decode())
        try: list(call(b"fail", timeout=60))
        except grpc.RpcError as error: print(error.code().name)
        """;

    private readonly ServiceCluster cluster = new();
    private readonly RunningServices haproxy;

    public ServiceRoutingTests() => haproxy = new(cluster);

    public void Dispose()
    {
        haproxy.Dispose();
        cluster.Dispose();
    }

    [Fact]
    public void Redirect_KeepsPathAndQuery_AndItsUrlStaysText()
    {
        var redirect = Site("www") with { Servers = [], Hosts = ["www.a.test"], RedirectTo = "https://a.test/" };
        Start(redirect, redirect with
        {
            Id = "old", Paths = ["/old"], StripPath = true, RedirectTo = "http://b.test:81/a%20%[src]'$HOME",
            RedirectStatus = 302,
        });

        var (plain, moved) = (haproxy.Get("http://www.a.test/x?y=1"), haproxy.Get("http://www.a.test/old/x?y=1"));

        Assert.Equal((308, "https://a.test/x?y=1"), (plain.Status, plain.Header("location")));
        Assert.Equal((302, "http://b.test:81/a%20%[src]'$HOME/x?y=1"), (moved.Status, moved.Header("location")));
    }

    [Theory]
    [InlineData(true, null, "/api?x", "/?x")]
    [InlineData(true, null, "/api/api/", "/api/")]
    [InlineData(true, null, "/api/v1/api/a%2Fb", "/api/a%2Fb")]
    [InlineData(true, "/a%20b/", "/api/users?x", "/a%20b/users?x")]
    [InlineData(false, "/app", "/api/users", "/app/api/users")]
    public void Path_LosesItsLongestPrefix_AndGainsAnother(bool strips, string? added, string sent, string received)
    {
        Start(Site("api") with { Paths = ["/api", "/api/v1/"], StripPath = strips, AddPath = added }
            with { RestorePath = false });

        Assert.Equal(received, haproxy.Get($"http://a.test{sent}").Header("target"));
    }

    [Fact]
    public void AddedPrefix_ConfinesClientsOfNginx()
    {
        File.WriteAllText(cluster.Folder.File("nginx.conf"), $$"""
            daemon off; master_process off; pid {{cluster.Folder.File("nginx.pid")}};
            events {}
            http { access_log off; server { listen 127.0.0.1:9600; return 204; add_header uri $uri; } }
            """);
        haproxy.StartServer(9600, "/usr/sbin/nginx", "-e", "stderr", "-c", cluster.Folder.File("nginx.conf"));
        Start(Site("app", 80, 9600) with { AddPath = "/public" });

        Assert.Equal("/public/a..b/..c", haproxy.Get("http://a.test/a..b/..c").Header("uri"));
        Assert.All((string[])["/../secret", "/%2e%2E/secret", "/a/..%2f..%2fsecret", "/a%2f.%2e/../x", "/.."],
            path => Assert.Equal(400, haproxy.Get($"http://a.test{path}", "--path-as-is").Status));
    }

    [Fact]
    public void Grpc_StreamsAndFails_AsWithoutAProxy()
    {
        File.WriteAllText(cluster.Folder.File("peer.py"), Grpc);
        haproxy.StartServer(9600, "/usr/bin/python3", cluster.Folder.File("peer.py"), "serve");
        var site = Site("grpc", 50051, 9600);
        Start(ServiceTemplates.All.Single(static template => template.Name == "grpc").Service
            with { Listen = site.Listen, Servers = site.Servers });

        using var client = haproxy.Run("/usr/bin/python3", cluster.Folder.File("peer.py"), $"{Vip}:50051");

        Assert.Equal("n0 n1 n2\nNOT_FOUND\n", client.StandardOutput.ReadToEnd());
    }

    [Theory]
    [InlineData(9001, ServerTls.Off, null)]
    [InlineData(9001, ServerTls.Off, 8000)]
    [InlineData(9443, ServerTls.Unverified, null)]
    [InlineData(9443, ServerTls.Unverified, 8000)]
    public void Http2_IsSpokenToTheServer_AndByACheckOfItsPort(int port, ServerTls tls, int? http1Port)
    {
        if (http1Port is { } other)
        {
            haproxy.StartServer(other, "/usr/bin/python3", "-m", "http.server", $"{other}", "--bind", "127.0.0.1",
                "--directory", Directory.CreateDirectory(cluster.Folder.File("empty")).FullName);
        }

        Start(Site("h2") with
        {
            ServerProtocol = ServerProtocol.Http2, Servers = [new() { Address = $"127.0.0.1:{port}", Tls = tls }],
            Check = new() { Type = ServerCheckType.Http, Port = http1Port },
        });

        Assert.Equal("2.0", haproxy.Get("http://a.test/").Header("version"));
        if (tls != ServerTls.Off)
        {
            Assert.Equal("1.1", haproxy.Get("http://a.test/", "-H", "Connection: upgrade", "-H", "Upgrade: websocket",
                "-H", "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==").Header("version"));
        }

        Wait.Until(() => haproxy.Ask("show stat").Contains("L7OK"), "the check passes", 60);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(20)]
    public void PassthroughAndTermination_ShareAPort_AlsoAcrossAReload(int furtherHosts)
    {
        cluster.AddCertificate("wild", ["*.a.test"]);
        Start(Site("site", 443, 9001) with { Certificates = ["wild"], Hosts = ["www.a.test"] },
            Site("vault", 443, 9441) with
            {
                Mode = ServiceMode.Passthrough,
                Hosts = ["*.a.test", .. Enumerable.Range(0, furtherHosts).Select(static n => $"n{n}.test")],
            });
        string[] wild = ["--cacert", cluster.Layout.Certificate("wild"), "--interface", "127.0.0.7"];
        haproxy.Reload();

        var site = haproxy.Get("https://www.a.test/", wild);
        Assert.Equal(("9001", "127.0.0.7", "https"), (site.Header("port"), site.Header("for"), site.Header("proto")));
        Assert.Equal("9441", haproxy.Get("https://vault.a.test/", "-k").Header("port"));
        Assert.Equal(421, haproxy.Get("https://www.a.test/", [.. wild, "-H", "Host: vault.a.test"]).Status);
        Assert.Equal(404, haproxy.Get("https://other.test/", "-k").Status);
        var status = StatusText.Read(haproxy.Ask("show info") + haproxy.Ask("show stat"), 0, HaproxySamples.Live(0));
        Assert.Equal(3, status.Frontends[0].ProbeTraffic?.SessionsTotal);
        Assert.Equal(["ha.site", "ha.vault"],
            status.Backends.Where(static backend => !backend.Servers.IsEmpty).Select(static backend => backend.Name));
    }

    [Fact]
    public void PortRange_LeadsToTheSamePortOfTheServers()
    {
        Start(Site("game", 9002, 9003) with { Mode = ServiceMode.Tcp, Listen = [$"{Vip}:9002-9005"] });

        Assert.Equal(["9002", "9005", null],
            ((int[])[9002, 9005, 9006]).Select(port => haproxy.Get($"http://a.test:{port}/").Header("port")));
        Wait.Until(() => haproxy.Ask("show stat").Contains("L4OK"), "the check passes", 60);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void RequestLog_GetsADatagram_AndTheUsersLogKeepsItsLine(bool hasOwnLog)
    {
        using var log = haproxy.Host.Run(static () =>
            new UdpClient(new IPEndPoint(IPAddress.Loopback, RequestLogFormat.Port)));
        log.Client.ReceiveTimeout = 60_000;
        File.WriteAllText(cluster.MainFile, "global\n nbthread 1\n maxconn 200\n"
            + (hasOwnLog ? " log ring@own local0\nring own\n size 65536\n" : ""));
        Start(Site("quiet", 81) with { RequestLog = RequestLogMode.Off }, Site("web"),
            Site("tls", 443, 9441) with { Mode = ServiceMode.Passthrough, Hosts = ["a.test"] });

        haproxy.Get("http://a.test:81/unlogged");
        haproxy.Get("http://a.test/probe", "-H", $"{ProxyNames.ProbeHeader}: 1");
        haproxy.Get("http://a.test/page?x=1");
        Assert.Equal(["ha.web", "127.0.0.1:9001", "200", "--", "GET", "/page?***", "a.test"], Next());
        haproxy.Get($"http://a.test/{new string('a', 3000)}");
        Assert.StartsWith("/aaa", Next()[5], StringComparison.Ordinal);
        haproxy.Get("https://a.test/", "-k");
        Assert.Equal(["ha.tls", "127.0.0.1:9441", "-", "-", "-", "a.test"], Next().Where((_, index) => index != 3));
        Assert.Equal(hasOwnLog, haproxy.Ask("show events own").Contains("0/0 \"GET /page?*** HTTP/1.1\""));

        // Without the client, the bytes and the durations.
        string[] Next()
        {
            IPEndPoint? sender = null;
            var fields = Encoding.ASCII.GetString(log.Receive(ref sender)).Split(RequestLogFormat.Start)[1]
                .Split('"')[0].Split(' ');
            return [fields[0], fields[1], fields[3], .. fields[8..]];
        }
    }

    private void Start(params ServiceDefinition[] services)
    {
        cluster.Put(services);
        haproxy.Start();
    }
}
