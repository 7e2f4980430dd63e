using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Agent.LoadBalancing.Requests;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Tests;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Two agents send real requests. They share one HAProxy, and s1 has the virtual IP.</summary>
public sealed class SentUrlTestTests : HaproxyScenario
{
    private const string Client = "203.0.113.7";

    private readonly Dictionary<string, NodeRequests> agents = [];
    private readonly ManualTimeout clock = new();
    private NodeState peerState = NodeState.Online;
    private bool isPeerOlder;
    private UnreachableNode? unreachable;

    public SentUrlTestTests()
    {
        Haproxy.Host.Execute("mount", "-t", "tmpfs", "tmpfs", "/run");
        Cluster.MasterSocket = "/run/haproxy-master.sock";
        Cluster.AddCertificate("a.test");
        var process =
            new RequestProcess(new(null, null), AgentProgram.Path, [$"DOTNET_ROOT={Lab.Command.DotnetRoot}"]);
        foreach (var node in Facts.Nodes)
        {
            agents[node] = new(node, Snapshot, plans => Haproxy.Host.Run(() => process.Send(plans)),
                message => Deliver(node, message), clock);
        }
    }

    [Fact]
    public async Task Url_IsRequestedThroughTheVirtualIpFromTheStandby_AndThroughEachNode_AlsoAfterAReload()
    {
        Start(Secure("web"));
        Haproxy.Reload();

        var sent = await Test(new("https://a.test/page"));

        Assert.True(sent.IsServed, string.Join('\n', sent.Observations));
        Assert.Equal([(null, "s2"), ("s1", "s1"), ("s2", "s2")], sent.Observations.Select(one => (one.Node, one.From)));
        Assert.All(sent.Observations, static one => Assert.True(one is
        {
            Sight: Sight.Served, Status: 200, Responder: Responder.Server, Certificate: CertificateValidity.Untrusted,
        }));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite,
            Haproxy.Host.Run(static () => File.GetUnixFileMode(TestRequestLines.SocketOf(new(Vip, 443)))));
        Assert.Null(Haproxy.Get("https://a.test/", "-k").Header("x-ha-test"));
    }

    [Theory]
    [InlineData(443, Sight.Failed)]
    [InlineData(80, Sight.Served)]
    public async Task StandbyWhoseFirewallBlocksThePort_Fails(int closed, Sight expected)
    {
        Start(Secure("web"));
        unreachable = new("s2", Vip, [closed]);

        var sent = await Test(new("https://a.test/"));

        Assert.Equal([Sight.Served, Sight.Served, expected], sent.Observations.Select(static one => one.Sight));
    }

    [Fact]
    public async Task Responses_AreJudgedByTheirStatusResponderAndCertificate()
    {
        StartNginx(9600, "location = /missing { return 404; } location / { return 500; }");
        Cluster.AddRsaCertificate("old", "old.test", days: -1);
        Start(Secure("web") with { RedirectToHttps = true, Hosts = ["a.test", "b.test"] },
            Site("old", 443) with { Hosts = ["old.test"], Certificates = ["old"] },
            Site("mail", 443, 9441) with { Mode = ServiceMode.Passthrough, Hosts = ["server.test"] },
            Site("app", 81, 9600) with { Hosts = ["a.test"], Check = new() { Type = ServerCheckType.None } },
            Site("closed", 82) with { Maintenance = true }, Site("locked", 83) with { BasicAuth = User("anna") });

        var seen = await Send("s2", "http://a.test/x?token=1", "http://a.test:81/missing", "http://z.test:81/",
            "http://a.test:81/", "http://a.test:82/", "http://a.test:83/", "https://b.test/", "https://old.test/",
            "https://server.test/", "https://a.test:81/");

        Assert.Equal(
        [
            (Sight.Served, 308, Responder.Haproxy), (Sight.Served, 404, Responder.Server),
            (Sight.Failed, 404, Responder.Haproxy), (Sight.Failed, 500, Responder.Server),
            (Sight.Failed, 503, Responder.Haproxy), (Sight.Served, 401, Responder.Haproxy),
            (Sight.Failed, 200, Responder.Server), (Sight.Failed, 200, Responder.Server),
            (Sight.Served, 200, Responder.Server), (Sight.Failed, null, null),
        ], seen.Select(static one => (one.Sight, one.Status, one.Responder)));
        Assert.Equal("https://a.test/x?***", seen[0].Location);
        Assert.Equal([CertificateValidity.WrongName, CertificateValidity.Expired],
            seen[6..8].Select(static one => one.Certificate));
    }

    [Fact]
    public async Task StatedClient_MeetsTheAccessRules_AndOnlyTheSocketStatesOne()
    {
        ServiceDefinition Proxied(ServiceDefinition service) => service with
        {
            Allow = [Client], AcceptProxy = true, TrustedProxies = new() { Networks = ["10.9.0.0/16"] },
        };
        Start(Site("web") with { Allow = [Client] }, Proxied(Site("proxied", 81)), Proxied(Secure("inner")),
            Proxied(Site("mail", 443, 9441) with { Mode = ServiceMode.Passthrough, Hosts = ["server.test"] }));
        string[] urls = ["http://a.test/", "http://a.test:81/", "https://a.test/", "https://server.test/"];

        var seen = await agents["s1"].SendAsync([.. from client in (string?[])[Client, "2001:db8::7", null]
            from url in urls select new UrlRequest(url, Vip, "s1", client)], new(Cluster.Document), default);

        Assert.Equal([.. Enumerable.Repeat(Sight.Served, 4), .. Enumerable.Repeat(Sight.Failed, 8)],
            seen.Select(static one => one.Sight));
        foreach (var (port, status) in ((int, string)[])[(80, " 400 "), (81, " 403 ")])
        {
            using var forger = Connect(port);
            forger.Client.Send([.. ProxyHeader.Of(IPAddress.Parse(Client), new(IPAddress.Parse(Vip), port), "10.9.0.1"),
                .. "GET / HTTP/1.0\r\n\r\n"u8]);
            using var response = new StreamReader(forger.GetStream());
            // HAProxy takes the start of that header for an empty request, to which it need not respond.
            Assert.Contains(status, await response.ReadLineAsync() ?? " 400 ");
        }
    }

    [Fact]
    public async Task TcpService_IsServedIfItsConnectionLasts_AndTestsAreMarkedInTheLog()
    {
        using var log = Haproxy.Host.Run(static () => new UdpClient(
            new IPEndPoint(IPAddress.Loopback, RequestLogFormat.Port)) { Client = { ReceiveTimeout = 10_000 } });
        Start(Site("range") with { Mode = ServiceMode.Tcp, Listen = [$"{Vip}:9001-9003"] }, Site("web"),
            Site("dead", 5432, 9700) with { Mode = ServiceMode.Tcp },
            Site("mail", 443, 9441) with { Mode = ServiceMode.Passthrough, Hosts = ["server.test"] });

        var seen = await Send("s1", "tcp://a.test:5432", "tcp://a.test:9003", "http://a.test/", "https://server.test/");

        Assert.Equal([Sight.Failed, Sight.Served, Sight.Served, Sight.Served], seen.Select(static one => one.Sight));
        // HAProxy logs no connection on which the client has sent nothing.
        IPEndPoint? from = null;
        Assert.All(seen[2..], _ => Assert.Matches(@" 192\.0\.0\.8 .* (a|server)\.test test"" mark=",
            Encoding.ASCII.GetString(log.Receive(ref from))));
    }

    [Fact]
    public async Task TestInTheNameOfAClient_IsInNoLog()
    {
        using var log = Haproxy.Host.Run(static () => new UdpClient(
            new IPEndPoint(IPAddress.Loopback, RequestLogFormat.Port)) { Client = { ReceiveTimeout = 10_000 } });
        Start(Site("locked") with { BasicAuth = User("anna") });

        foreach (var client in (string?[])[Client, null])
            await agents["s1"].SendAsync([new("http://a.test/", Vip, "s1", client)], new(Cluster.Document), default);

        IPEndPoint? from = null;
        Assert.Contains($" {TestRequestLines.UnknownIPv4} 401 ", Encoding.ASCII.GetString(log.Receive(ref from)));
    }

    [Fact]
    public async Task ServiceWithANamedServer_EndsARequestThatKeepsReturning()
    {
        StartNginx(9600, $"location / {{ proxy_set_header Host $host; proxy_pass http://{Vip}:80; }}");
        var site = Site("loop", 80, 9600) with { Check = new() { Type = ServerCheckType.None } };
        Start(site with { Servers = [.. site.Servers, new() { Address = "nowhere.invalid:80", Backup = true }] });

        Assert.Equal(508, Assert.Single(await Send("s1", "http://a.test/")).Status);
    }

    [Fact]
    public async Task WithoutEvidence_TheResultIsBlind()
    {
        Start(Site("web"));
        isPeerOlder = true;
        var older = await Test(new("http://a.test/"));
        peerState = NodeState.Dead;
        var alone = await Test(new("http://a.test/"));
        var direct = await Test(new("http://a.test/") { Node = "s1" });
        Haproxy.Kill("s1");
        var stopped = await agents["s2"].SendAsync(
            [new("http://a.test/", Vip), new("http://a.test/", Vip, "s2")], new(Cluster.Document), default);

        Assert.All([older, alone], static sent => Assert.Equal(
            [Sight.Blind, Sight.Served, Sight.Blind], sent.Observations.Select(static one => one.Sight)));
        Assert.Equal([false, false, true], [older.IsServed, alone.IsServed, direct.IsServed]);
        Assert.Equal([Sight.Failed, Sight.Blind], stopped.Select(static one => one.Sight));
    }

    [Theory]
    [InlineData(503, 200, true)]
    [InlineData(503, 503, false)]
    [InlineData(200, 200, false)]
    public async Task SilentOwner_HasFailed_IfOnlyThisNodeReachesTheServers(int owner, int own, bool hasFailed)
    {
        Start(Site("web"));
        UrlObservation Respond(PlannedRequest plan) => (plan.Request.Node is null ? owner : own) == 200
            ? new() { Sight = Sight.Served, Responder = Responder.Server }
            : new() { Sight = Sight.Failed, Responder = Responder.Haproxy };
        var standby = new NodeRequests("s2", Snapshot, plans => Array.ConvertAll(plans, Respond), _ => null, clock);

        var failures = await SilentOwnerRequests.FindFailuresAsync(standby, "s2", new(Cluster.Document));

        Assert.Equal(hasFailed ? 1 : 0, failures.Count);
    }

    [Fact]
    public async Task ManyRequests_ReturnInTheirOrder()
    {
        Start(Site("web") with { Paths = ["/0"] });
        var numbers = Enumerable.Range(0, RequestProcess.MaxRequests + 10).ToList();

        var seen = await Send("s2", [.. numbers.Select(static number => $"http://a.test/{number % 3}")]);

        Assert.Equal(numbers.Select(static number => (int?)(number % 3 == 0 ? 200 : 404)),
            seen.Select(one => one.Status));
    }

    [Theory]
    [InlineData("ftp://a.test/", null, "/url")]
    [InlineData("http://a.test/", "s9", "/node")]
    public async Task InvalidTest_IsRejected(string url, string? node, string field) =>
        Assert.Equal(field, Assert.Single((await Respond(new(url) { Node = node })).Rejection!.Errors).Pointer);

    [Theory]
    [InlineData("/run/own-user/master.sock", "")]
    [InlineData("/run/haproxy-master.sock", "global\n unix-bind prefix /var/lib/haproxy\n")]
    public void HaproxyThatMayFailToBindTheSocket_GetsNone(string master, string lines)
    {
        Cluster.MasterSocket = master;
        File.AppendAllText(Cluster.MainFile, lines);

        Assert.False(Cluster.Context.HasTestSockets);
    }

    private static ServiceDefinition Secure(string id) =>
        Site(id, 443) with { Hosts = ["a.test"], Certificates = ["a.test"] };

    private async Task<UrlObservation[]> Send(string node, params string[] urls) => [.. await agents["s1"].SendAsync(
        [.. urls.Select(url => new UrlRequest(url, Vip, node))], new(Cluster.Document), default)];

    private async Task<SentUrlTest> Test(UrlTest test) => (await Respond(test)).SentUrlTest!;

    private Task<ControlReply> Respond(UrlTest test) => new SentUrlTests(agents["s1"], [.. Facts.Nodes], Snapshot)
        .RespondAsync(new(ControlMethod.SendUrlTest) { UrlTest = test }, Cluster.Document, default);

    private string? Deliver(string from, PeerMessage message)
    {
        if (isPeerOlder) clock.Expire();
        else agents[message.Node!].Receive(new SideMessageReceived(from, message.Topic, message.Text));
        return null;
    }

    private ClusterSnapshot Snapshot()
    {
        var pair = ExampleCluster.Pair();
        var (group, resource) = (pair.Groups[0], pair.Groups[0].Resources[0]);
        var held = resource.Nodes[0] with { Node = "s1", State = ResourceState.Started };
        return pair with
        {
            Nodes = [pair.Nodes[0], pair.Nodes[1] with { State = peerState }],
            Groups = [group with
            {
                Resources = [resource with { Id = "vip", Nodes = [held] }],
                Unreachable = unreachable is null ? null : [unreachable],
            }],
        };
    }

    private sealed class ManualTimeout : TimeProvider
    {
        public Action Expire { get; private set; } = static () => { };

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Expire = () => callback(state);
            return base.CreateTimer(callback, state, TimeSpan.FromMinutes(1), period);
        }
    }
}
