using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Service;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Forward authentication in HAProxy. nginx responds as the providers' documentation describes.</summary>
public sealed class ForwardAuthTests : HaproxyScenario
{
    private const string Servers = """
        underscores_in_headers on;
        location ~ ^/(oauth2/auth|api/authz/forward-auth|outpost.goauthentik.io/auth/traefik)$ {
          add_header Remote-User anna always; add_header X-Authentik-Username anna always;
          add_header X-Auth-Request-User anna always;
          add_header Set-Cookie a=1 always; add_header Set-Cookie b=2 always;
          if ($cookie_s = good) { return 202; }
          if ($cookie_s = broken) { return 500; }
          if ($cookie_s = other) { return 403 "$http_x_forwarded_method $http_x_forwarded_for"; }
          if ($uri ~ oauth2) { return 401; }
          return 302 https://sso.test/?rd=$http_x_forwarded_proto://$http_x_forwarded_host$http_x_forwarded_uri;
        }
        location / { return 200 "user=$http_remote_user$http_x_authentik_username$http_x_auth_request_user"; }
        """;

    private static readonly string[] Forged =
        ["-H", "Remote_User: x", "-H", "X-Authentik-Username: x", "-H", "X-Auth-Request-User: x"];

    [Theory]
    [InlineData(AuthProvider.Oauth2Proxy, "/oauth2/start?rd=/app/x%3Fa%3D1%26b", "/oauth2/callback")]
    [InlineData(AuthProvider.Authelia, "https://sso.test/?rd=http://a.test/app/x?a=1&b", null)]
    [InlineData(AuthProvider.Authentik, "https://sso.test/?rd=http://a.test/app/x?a=1&b", "/outpost.goauthentik.io/c")]
    public void Provider_DecidesOnEachRequest_AndAloneNamesTheUser(AuthProvider provider, string signIn, string? page)
    {
        StartNginx(9600, Servers);
        Start(Site("open", 81, 9600), Site("app", 80, 9600) with
        {
            Paths = ["/app"], ForwardAuth = new() { Url = "http://127.0.0.1:9600", Provider = provider },
            PathRules = [new() { Path = "/app/hook", Public = true }],
        });

        Assert.Equal(signIn, Haproxy.Get("http://a.test/app/x?a=1&b", "-H", "X-Forwarded-Uri: /", "-H",
            "Accept: text/html").Header("location"));
        var admitted = Haproxy.Get("http://a.test/app/", ["-b", "s=good", "--http2-prior-knowledge", .. Forged]).Text;
        Assert.EndsWith("set-cookie: a=1\r\nset-cookie: b=2\r\n\r\nuser=anna", admitted);
        Assert.All(["/app/hook", ":81/", page ?? ":81/"],
            path => Assert.EndsWith("user=", Haproxy.Get($"http://a.test{path}", Forged).Text));
        Assert.EndsWith("POST 127.0.1.1", Haproxy.Get("http://a.test/app/", "-b", "s=other", "-d", "x",
            "--interface", "127.0.1.1", "-H", "X-Forwarded-For: 10.0.0.1").Text);
        Assert.Equal(503, Status("/app/", "-b", "s=broken"));
    }

    [Fact]
    public void Oauth2Proxy_AdmitsOnlyWith202_AndOnlyANavigationBeginsASignIn()
    {
        StartNginx(9600, "location / { if ($http_user_agent = ping) { return 200; } return 401; }");
        Start(Site("app") with { ForwardAuth = new() { Url = "http://127.0.0.1:9600/oauth2/auth" } });

        Assert.Equal(503, Status("/", "-A", "ping"));
        Assert.Equal([401, 401, 302, 302], [Status("/"),
            Status("/", "-H", "Accept: text/html", "-H", "Sec-Fetch-Mode: cors"),
            Status("/", "-H", "Accept: text/html"), Status("/", "-H", "Sec-Fetch-Mode: navigate")]);
    }

    [Fact]
    public void PathWithItsOwnQuery_AsksTheSitesServer_AndOnlyItsRemovalNeedsConfirmation()
    {
        StartNginx(9600, """
            add_header X-Test anna always;
            location / { if ($arg_allowed_groups !~ "^(staff)?$") { return 403; } return 202; }
            """);
        var site = Site("app") with
        {
            ForwardAuth = new() { Url = "http://127.0.0.1:9600", Provider = AuthProvider.Oauth2Proxy },
        };
        PathRule For(string group, int port = 9600) => new()
        {
            Path = $"/{group}", Access = new()
            {
                ForwardAuth = new()
                {
                    Url = $"http://127.0.0.1:{port}/oauth2/auth?allowed_groups={group}", IdentityHeaders = ["X-Test"],
                },
            },
        };
        ChangeRejection? PutUnconfirmed(params PathRule[] rules) => Cluster.Send(
            new() { Action = ServiceAction.Put, Service = site with { PathRules = [.. rules] } }, null).Rejection;
        Cluster.Put(site);

        Assert.Null(PutUnconfirmed(For("admins"), For("staff")));
        Start();

        Assert.Equal([200, 200, 403, 400], [Status("/"), Status("/staff"), Status("/admins/x"), Status("//admins")]);
        Assert.Equal([null, "anna"], ((string[])["/", "/staff"]).Select(path =>
            Haproxy.Get($"http://a.test{path}", "-H", "X-Test: forged").Header("test")));
        Assert.Equal(ChangeRejectionKind.Unconfirmed, PutUnconfirmed(For("staff"))?.Kind);
        Assert.Equal("/pathRules/0/access/forwardAuth/url",
            PutUnconfirmed(For("staff", 9601))?.Errors.Single().Pointer);
    }

    [Fact]
    public void StoredEndpointForEnvoy_IsReplacedByTheOneThatLearnsThePath()
    {
        StartNginx(9600, "location /api/authz/ext-authz { return 200; } location / { return 403; }");
        var access = new AccessRule { ForwardAuth = new() { Url = "http://127.0.0.1:9600/api/authz/ext-authz/" } };
        Cluster.Adopt(Cluster.Document with { AccessLists = [new() { Id = "staff", Access = access }] });
        Start(Site("app") with { AccessList = "staff" });

        Assert.Equal(403, Status("/admin"));
        Assert.Equal("/access/forwardAuth/url", Cluster.Send(new()
        {
            Action = ServiceAction.AddAccess, AccessList = new() { Id = "new", Access = access },
        }).Rejection?.Errors.Single().Pointer);
    }

    [Fact]
    public void Authelia_IsWarnedOf_OnlyWithoutHttps()
    {
        var site = Site("app") with { ForwardAuth = new() { Url = "http://127.0.0.1:9091" } };

        Assert.Single(ServiceWarnings.OfAccess(site));
        Assert.Empty(ServiceWarnings.OfAccess(site with { Certificates = ["c"] }));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("tune.lua.bool-sample-conversion normal", false)]
    [InlineData("lua-load /etc/haproxy/own.lua", false)]
    public void BooleanSamples_AreSetBeforeTheScripts_UnlessTheUserConfiguresLua(string own, bool isSet)
    {
        File.AppendAllText(Cluster.MainFile, $"global\n {own}\n");
        Cluster.Put(Site("app") with { BasicAuth = User("anna") });

        Cluster.Generate();

        Assert.Equal(isSet, Cluster.TextOf(Cluster.Layout.ServicesFile).Split("lua-load")[0]
            .Contains("tune.lua.bool-sample-conversion"));
    }

    [Fact]
    public void CopiedAuthorization_ReplacesTheClients_OnlyWhereTheProviderDecides()
    {
        StartNginx(9600, "location / { add_header Authorization for-$http_authorization; return 200; }");
        Start(Site("open", 81), Site("app") with
        {
            ForwardAuth = new() { Url = "http://127.0.0.1:9600/verify", IdentityHeaders = ["Authorization"] },
            PathRules = [new() { Path = "/hook", Public = true }],
        });

        Assert.Equal(["for-own", "own", "own"], ((string[])["/", "/hook", ":81/"]).Select(path =>
            Haproxy.Get($"http://a.test{path}", "-H", "Authorization: own").Header("credentials")));
    }

    [Fact]
    public void LargeTokensAndCookies_Arrive_WithAnyBodyAndAnyResponse()
    {
        var (value, body) = (new string('v', 3900), Cluster.Folder.File("body"));
        File.WriteAllText(body, new string('b', 400_000));
        StartNginx(9600, $$"""
            location /oauth2/auth {
                add_header X-Auth-Request-User {{value}} always;
                add_header Set-Cookie a={{value}} always; add_header Set-Cookie b={{value}} always;
                return 202;
            }
            location /body { alias {{body}}; }
            location /upload { return 200 $http_x_auth_request_user; }
            """);
        Start(Site("app", 80, 9600) with
        {
            ForwardAuth = new() { Url = "http://127.0.0.1:9600", Provider = AuthProvider.Oauth2Proxy },
            ErrorPages = [new() { Status = 404, Html = "gone" }],
        });

        Assert.EndsWith($"\n{value}", Haproxy.Get("http://a.test/upload", "--data-binary", $"@{body}").Text);
        Assert.All(["body", "missing"], path => Assert.Contains($"set-cookie: a={value}\r\nset-cookie: b={value}",
            Haproxy.Get($"http://a.test/{path}", "-H", "Accept: text/html").Text));
    }

    [Fact]
    public void LargeConfiguredHeader_ArrivesWithALargeBody()
    {
        var (value, body) = (new string('v', 1000), Cluster.Folder.File("body"));
        File.WriteAllText(body, new string('b', 400_000));
        StartNginx(9600, $"location /body {{ alias {body}; }}");
        Start(Site("app", 80, 9600) with
        {
            ResponseHeaders = [new() { Name = "X-A", Value = value }, new() { Name = "X-B", Value = value }],
        });

        Assert.Equal(value, Haproxy.Get("http://a.test/body").Header("x-b"));
    }

    [Fact]
    public async Task Reloads_FailNoRequest_OnOpenOrNewConnections()
    {
        File.WriteAllText(Cluster.MainFile, "global\n nbthread 2\n maxconn 1000\n");
        Start(Site("app") with { ForwardAuth = new() { Url = "http://127.0.0.1:9002/verify" } });
        var reloads = Task.Run(() => Enumerable.Range(0, 5).ToList().ForEach(_ => Haproxy.Reload()));

        do
        {
            using var curl = Haproxy.Run("/usr/bin/curl", "-qsZ", "--no-progress-meter", "--parallel-max", "16",
                "--noproxy", "*", "-m", "60", "-o", "/dev/null", "-w", "%{http_code} ", $"http://{Vip}/[1-2000]");
            Assert.Equal(["200"], (await curl.StandardOutput.ReadToEndAsync()).TrimEnd().Split(' ').Distinct());
        }
        while (!reloads.IsCompleted);
        await reloads;
    }

    [Fact]
    public void DeadServerThatNoPathLeadsTo_IsNoFaultOfTheService()
    {
        Start(Site("app", 80, 4180) with { PathRules = [new() { Path = "/", Servers = Site("app").Servers }] });

        Assert.Equal(200, Status("/"));
        Assert.Empty(FindEmptyBackends());
    }

    [Fact]
    public void DeadProvider_Gives503_AndIsAFaultOfTheService()
    {
        Start(Site("app") with { ForwardAuth = new() { Url = "http://127.0.0.1:4180" } });

        Assert.Equal(503, Status("/"));
        Assert.Equal("app", ProxyNames.ServiceOf(Assert.Single(FindEmptyBackends()).Backend));
    }

    private List<EmptyBackend> FindEmptyBackends()
    {
        Wait.Until(() => !Haproxy.Ask("show stat").Contains("INI,"), "the first checks", 60);
        var status = StatusText.Read(Haproxy.Ask("show info") + Haproxy.Ask("show stat"), 0, HaproxySamples.Live(0));
        return new EmptyBackendSearch().In([status], DateTimeOffset.UnixEpoch);
    }
}
