using Ha.Agent.Commands;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Tests;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>What applications expect of a proxy, with nginx and an FTP server behind HAProxy.</summary>
public sealed class OrdinaryApplicationTests : HaproxyScenario
{
    private const string Application = """
        add_header Seen "$http_x_real_ip $http_x_forwarded_host $http_x_forwarded_prefix";
        location ~ /to$ { absolute_redirect off; return 302 $http_to; }
        location = /missing { return 404 own; }
        location / { return 200 "page page page page page page page page page page page page"; }
        """;

    [Fact]
    public void StrippedPrefix_GetsItsSlash_AndIsRestoredInTheServersOwnLocations()
    {
        StartNginx(9600, Application);
        var site = Site("prom", 80, 9600) with { Paths = ["/prom"], StripPath = true };
        Start(site, site with { Id = "api", Paths = ["/api"], AddPath = "/v2" });
        string? Follow(string location, string prefix = "prom") =>
            Haproxy.Get($"http://a.test/{prefix}/to", "-H", $"To: {location}").Header("location");

        Assert.Equal("/prom/?x", Haproxy.Get("http://a.test/prom?x").Header("location"));
        Assert.All(["/g?x", "/prom/g?x", "http://a.test/g?x", "http://a.test:9600/g?x", "http://127.0.0.1:9600/g?x"],
            location => Assert.Equal("/prom/g?x", Follow(location)));
        Assert.All(["https://b.test/g", "//b.test/g", "//a.test/g", "http://a.test:8443/g", "g"],
            location => Assert.Equal(location, Follow(location)));
        Assert.Equal("/api/users", Follow("/v2/users", "api"));
        Assert.Equal("127.0.1.1 a.test /prom", Haproxy.Get("http://a.test/prom/", "--interface", "127.0.1.1",
            "-H", "X-Real-IP: 10.0.0.1", "-H", "X-Forwarded-Host: z", "-H", "X-Forwarded-Prefix: /z").Header("seen"));
    }

    [Fact]
    public void RedirectToTheServersOwnPortOrScheme_LeadsToTheSite_UnlessAServiceIsThere()
    {
        StartNginx(9600, Application);
        var site = Site("tls", 443, 9600) with
        {
            Listen = [$"{Vip}:443", $"{Vip}:8443"], Certificates = ["server.test"],
        };
        Start(site with { Hosts = ["a.test"], RedirectToHttps = true }, site with { Id = "both", Hosts = ["b.test"] },
            site with { Id = "off", Hosts = ["c.test"], RestorePath = false },
            Site("plain", 80, 9600) with { Hosts = ["b.test"] },
            Site("unlogged", 81, 9600) with { RequestLog = RequestLogMode.Off, Hosts = ["d.test"] },
            Site("direct", 9600) with { Hosts = ["b.test"] });
        string? Follow(string origin, string location) =>
            Haproxy.Get($"{origin}/to", "-k", "-H", $"To: {location}").Header("location");

        Assert.All(["http://a.test:9600", "https://A.test:9600", "http://a.test"], own =>
            Assert.Equal("https://a.test/dir/?to=http://x/", Follow("https://a.test", $"{own}/dir/?to=http://x/")));
        Assert.Equal("https://b.test:8443/g", Follow("https://b.test:8443", "http://b.test:8443/g"));
        Assert.Equal("http://d.test:81/g", Follow("http://d.test:81", "http://d.test:9600/g"));
        Assert.All(["/g", "http://z.test:9600/", "http://a.test:96001/", "http://a.test.z/", "http://a.test:9600@z/"],
            other => Assert.Equal(other, Follow("https://a.test", other)));
        Assert.All(["http://b.test/", "http://b.test:9600/"],
            served => Assert.Equal(served, Follow("https://b.test", served)));
        Assert.Equal("https://b.test/", Follow("http://b.test", "https://b.test/"));
        Assert.Equal("http://c.test:9600/", Follow("https://c.test", "http://c.test:9600/"));
    }

    [Fact]
    public void DestinationOnTheSameSite_GetsTheServersScheme()
    {
        StartNginx(9600, "location / { add_header Seen $http_destination; return 204; }");
        Start(Site("dav", 443, 9600) with { Certificates = ["server.test"] });
        string? Seen(string method, string destination) =>
            Haproxy.Get("https://a.test/a", "-k", "-X", method, "-H", $"Destination: {destination}").Header("seen");

        Assert.All(["MOVE", "COPY"], method => Assert.Equal("http://a.test/b,c", Seen(method, "https://a.test/b,c")));
        Assert.Equal("https://b.test/b", Seen("COPY", "https://b.test/b"));
        Assert.Equal("https://a.test/b", Seen("POST", "https://a.test/b"));
    }

    [Theory]
    [InlineData("608202C406092A864886F71201020201006E", false)]
    [InlineData("608202C406092A864886F71201020201006E", false, "http-reuse always")]
    [InlineData("608202C406092A864886F71201020201006E", true, "http-reuse never")]
    [InlineData("4E544C4D5353500001000000", true)]
    public void ServerConnection_EndsAfterAKerberosTicket_ButNotWithinNtlm(
        string token, bool isKept, params string[] lines)
    {
        StartNginx(9600, "location / { return 200 <$connection_requests>; }");
        Start(Site("app", 80, 9600) with { BackendLines = [.. lines] });
        var encoded = Convert.ToBase64String(Convert.FromHexString(token.PadRight(1400, '0')));

        var text = Haproxy.Get("http://a.test/[1-3]", "-H", $"Authorization: Negotiate {encoded}").Text;

        Assert.EndsWith(isKept ? "<3>" : "<1>", text);
    }

    [Fact]
    public void ServiceOfRelease03_KeepsItsDefaultsBesideANewOne()
    {
        Cluster.Put(Site("app") with { Paths = ["/app"], StripPath = true });
        Cluster.AddFile(Cluster.Layout.ServicesFile, "  log 127.0.0.1:10693 \nbackend ha.app\n", FileOrigin.Services);
        Start(Site("new", 81) with { Paths = ["/app"], StripPath = true });
        Assert.Equal([200, 302, 400], [Status("/app"), Status(":81/app"), Status("/app/../x")]);
        Assert.Null(Haproxy.Get("http://a.test/app/").Header("real"));
    }

    [Fact]
    public void Responses_AreCompressed_AndBrowsersGetTheErrorPages()
    {
        StartNginx(9600, Application);
        Start(Site("web", 80, 9600) with
        {
            Compression = true, Deny = ["127.0.9.9"],
            PathRules = [new() { Path = "/admin", Access = new() { BasicAuth = User("anna") } }],
            ErrorPages = [.. ErrorPage.Statuses.Select(code => new ErrorPage { Status = code, Html = $"%ci {code}" })],
        });

        Assert.Equal("gzip", Haproxy.Get("http://a.test/", "--compressed").Header("content-encoding"));
        Assert.EndsWith("%ci 403", Haproxy.Get("http://a.test/", "--interface", "127.0.9.9").Text);
        Assert.EndsWith("%ci 404", Haproxy.Get("http://a.test/missing", "-H", "Accept: text/html,*/*").Text);
        Assert.EndsWith("own", Haproxy.Get("http://a.test/missing").Text);
        Assert.NotNull(Haproxy.Get("http://a.test/admin").Header("www-authenticate"));
    }

    [Fact]
    public void OwnAuthority_ReplacesThoseOfTheSystem()
    {
        ServiceDefinition Trusting(string name, int port) => Site($"p{port}", port) with
        {
            Servers = [new() { Address = "https://127.0.0.1:9441/", TlsName = "server.test" }],
            ServerAuthorities = Cluster.TextOf(Cluster.Layout.Certificate(name)).Split("-----BEGIN PRIVATE")[0],
            Timeouts = new() { Connect = "500ms" },
        };
        Start(Trusting("server.test", 80), Trusting("authority.test", 81));

        Assert.Equal([200, 503], [Status("/"), Status(":81/")]);
    }

    [Fact]
    public void FtpExampleOfTheManual_TransfersAFile()
    {
        var options = new ServiceOptions();
        var command = new System.CommandLine.Command("add") { options.Unset };
        foreach (var option in options.All) command.Add(option);
        var manual = File.ReadAllText(Path.Join(Repository.Root, "docs/operating/routing-and-access.md"))
            .Replace("\\\n", "").Replace("192.168.1.100", Vip).Replace("192.168.1.11", "127.0.0.1");
        File.WriteAllText(Cluster.Folder.File("file"), "content");
        Haproxy.StartServer(21, "/usr/bin/python3", "-m", "pyftpdlib", "-i", "127.0.0.1", "-p", "21", "-n", Vip,
            "-r", "5000-5010", "-d", Cluster.Folder.Path);

        Start([.. from line in manual.Split('\n')
            where line.StartsWith("ha-agent service add ftp")
            let words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            select options.Apply(command.Parse(words[4..]), new() { Id = words[3] })]);
        Wait.Until(() => !Haproxy.Ask("show stat").Contains("INI,"), "the first checks", 60);

        using var curl = Haproxy.Run("/usr/bin/curl", "-qs", "--noproxy", "*", "-m", "30", $"ftp://{Vip}/file");
        Assert.Equal("content", curl.StandardOutput.ReadToEnd());
    }

    [Fact]
    public void PassthroughServer_NamesItsCertificate_OnlyIfItSpeaksHttp2()
    {
        Start(Site("web"));
        var names = new Http2Names(new(null, null), AgentProgram.Path, [$"DOTNET_ROOT={Lab.Command.DotnetRoot}"]);

        Wait.Until(() => Haproxy.Host.Run(() => names.Read(Site("mail", 443, 9443))).Contains("server.test"), "a name");
        Assert.DoesNotContain("server.test", Haproxy.Host.Run(() => names.Read(Site("mail", 443, 9441))));
    }
}
