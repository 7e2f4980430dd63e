using Ha.Agent.Tests.Certificates;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Path rules, access lists and the spellings of a request, in HAProxy.</summary>
public sealed class PathRuleTests : HaproxyScenario
{
    private static readonly string[] Inside = ["--interface", "127.0.1.1"], Anna = ["-u", "anna:secret"];

    [Fact]
    public void OtherSpellingsOfAProtectedPath_ReachNoServer_ButLegitimateOnesArriveUnchanged()
    {
        Start(Site("shop"), Site("admin") with { Paths = ["/admin"], BasicAuth = User("anna") });

        Assert.All(["//admin/", "/%61dmin/", "/./admin/", "/admin%2f"], path => Assert.Equal(400, Status(path)));
        Assert.Equal("/admin/Users?x", Haproxy.Get("http://a.test/Admin/Users?x").Header("location"));
        Assert.Equal("/admin", Haproxy.Get("http://a.test/ADMIN").Header("location"));
        Assert.All(["/projects/a%2Fadmin/x", "/a//b", "/a..b/...", "/100%", "/x;to=%2Fhome", "/administrator?../../"],
            path => Assert.Equal(path, Haproxy.Get($"http://a.test{path}", "--path-as-is").Header("target")));
        Assert.Equal("/admin/a%2Fb", Haproxy.Get("http://a.test/admin/a%2Fb", Anna).Header("target"));
        Assert.Null(Haproxy.Get("http://a.test/", "-H", "X-Client-Subject: CN=boss").Header("subject"));
        Assert.Equal(400, Status("/", "-H", "Host: b.test:80,a.test"));
    }

    [Fact]
    public void Path_HasItsOwnAccessAndServers_AndInheritsTheRest()
    {
        Start(Site("shop") with
        {
            Allow = ["127.0.1.0/24"], BasicAuth = User("anna"), Satisfy = SatisfyMode.Any, Deny = ["127.0.9.9"],
            RequestHeaders = [new() { Name = "X-Test", Value = "inherited" }], Persistence = SessionPersistence.Cookie,
            RateLimit = new() { Limit = 100 },
            PathRules =
            [
                new() { Path = "/admin/api", Servers = Site("", 1, 9002).Servers, StripPath = true, CheckPath = "/" },
                new() { Path = "/admin", Access = new() { BasicAuth = User("boss") } },
                new() { Path = "/hook", Public = true },
            ],
        });
        string[] boss = ["-u", "boss:secret", .. Inside];

        Assert.Equal([401, 200, 200], [Status("/"), Status("/", Inside), Status("/", Anna)]);
        Assert.Equal([200, 403], [Status("/hook"), Status("/hook", "--interface", "127.0.9.9")]);
        Assert.All(["/admin", "/admin/api/x"], path => Assert.Equal([403, 401, 401, 200],
            [Status(path, boss[..2]), Status(path, Inside), Status(path, [.. Anna, .. Inside]), Status(path, boss)]));
        var api = Haproxy.Get("http://a.test/admin/api/x", boss);
        Assert.Equal(("9002", "/x", "inherited"), (api.Header("port"), api.Header("target"), api.Header("test")));
    }

    [Fact]
    public void Redirects_AreExactOrKeepTheRest_AndStayOnTheirHost()
    {
        var redirect = Site("root") with { Servers = [], Hosts = ["b.test"], RedirectTo = "http://b.test/admin" };
        Start(Site("admin") with { Hosts = ["b.test"], Paths = ["/admin"] }, redirect with { RedirectExact = true },
            redirect with { Id = "page", Hosts = ["c.test"], RedirectTo = "https://a.test/page.html?f=%20c" },
            Site("shop") with
            {
                PathRules =
                [
                    new() { Path = "/", RedirectTo = "/start" }, new() { Path = "/old", RedirectTo = "/new" },
                    new() { Path = "/top", RedirectTo = "/" },
                ],
            });

        Assert.Equal(
            ["http://b.test/admin", "https://a.test/page.html?f=%20c", "/start", null, "/new", "/new/x?y", "/z.test"],
            ((string[])["b.test/", "c.test/x?y", "a/", "a/start", "a/old", "a/old/x?y", "a/top/\\z.test"])
            .Select(url => Haproxy.Get($"http://{url}").Header("location")));
    }

    [Fact]
    public void SharedList_AppliesToAllItsUsers_AndCannotBeRemovedWhileInUse()
    {
        Assert.Null(PutList(new() { BasicAuth = User("anna") }));
        Start(Site("wiki", 81) with { AccessList = "staff" },
            Site("shop") with { PathRules = [new() { Path = "/admin", Access = new() { AccessList = "staff" } }] });
        Assert.Equal([401, 200, 200], [Status(":81/"), Status(":81/", Anna), Status("/admin", Anna)]);
        var before = Cluster.Document;

        Assert.Null(PutList(new() { BasicAuth = User("ben") }));
        Haproxy.Reload();

        Assert.True(ServiceTopology.ServicesDiffer(before, Cluster.Document));
        Assert.Equal([401, 401], [Status(":81/", Anna), Status("/admin", Anna)]);
        Assert.Equal(ChangeRejectionKind.Conflict,
            Cluster.Send(new() { Action = ServiceAction.RemoveAccess, Id = "staff" }).Rejection?.Kind);
        Assert.Equal("/access", PutList(new())?.Errors.Single().Pointer);
        Assert.Equal("/access", PutList(new() { AllowPreflight = true })?.Errors.Single().Pointer);
        Assert.Equal("/access", PutList(new() { Satisfy = SatisfyMode.All })?.Errors.Single().Pointer);
        Assert.Equal("***", Cluster.Send(new() { Action = ServiceAction.ListAccess, Restricted = true })
            .AccessLists?.Single().List.Access.BasicAuth?.Users.Single().PasswordHash);
        Assert.DoesNotContain("$6$", string.Concat(ConfigurationDiff.Between(before, Cluster.Document)));

        ChangeRejection? PutList(AccessRule access) => Cluster.Send(
            new() { Action = ServiceAction.PutAccess, AccessList = new() { Id = "staff", Access = access } }).Rejection;
    }

    [Fact]
    public void Preflight_GetsTheServersCorsHeaders_ButNoContent()
    {
        StartNginx(9600, "add_header Access-Control-Allow-Methods 'GET, PUT'; return 200 content; "
            + "add_header Access-Control-Allow-Headers a; add_header Access-Control-Allow-Headers b;");
        Start(Site("api", 80, 9600) with { BasicAuth = User("anna"), AllowPreflight = true });
        string[] cors = ["-H", "Origin: http://b.test", "-H", "Access-Control-Request-Method: PUT"];

        var response = Haproxy.Get("http://a.test/", ["-X", "OPTIONS", .. cors]);

        Assert.Equal((204, "GET, PUT"), (response.Status, response.Header("access-control-allow-methods")));
        Assert.Contains("allow-headers: a\r\naccess-control-allow-headers: b\r\n", response.Text);
        Assert.EndsWith("\r\n\r\n", response.Text);
        Assert.Equal([401, 401], [Status("/", cors), Status("/", "-X", "OPTIONS")]);
        Assert.Equal(401, Status("/", ["-X", "OPTIONS", "-H", "X-HTTP-Method-Override: DELETE", .. cors]));
    }

    [Fact]
    public void IntermediateAuthority_NeedsItsRoot_WhichAdmitsNoClientOfASibling()
    {
        using var files = new UploadTests.OpenSsl();
        files.Create("guests", "rsa:2048 -CA root.crt -CAkey root.key");
        files.Create("guest", "rsa:2048 -CA guests.crt -CAkey guests.key");
        File.AppendAllText(files.PathOf("guest.crt"), files["guests.crt"]);
        ServiceDefinition With(string pem) => Site("shop", 443) with
        {
            Certificates = ["server.test"], PathRules = [new() { Path = "/staff", ClientAuthorities = pem }],
        };
        int As(string user) => Haproxy.Get("https://a.test/staff",
            "-k", "--cert", files.PathOf($"{user}.crt"), "--key", files.PathOf($"{user}.key")).Status;

        Assert.Equal("/pathRules/0/clientAuthorities", Cluster.TryPut(With(files["middle.crt"]))?.Errors[0].Pointer);
        Start(With(files["middle.crt"] + files["root.crt"]));

        Assert.Equal([200, 403, 200], [As("ec"), As("guest"), Haproxy.Get("https://a.test/", "-k").Status]);
    }

    [Fact]
    public void TrustedProxyThatEndsTls_IsNotRedirected_AndPassesNoGuard()
    {
        var site = Site("shop", 443) with { Certificates = ["server.test"] };
        Start(site with { Id = "admin", Paths = ["/admin"], BasicAuth = User("anna") }, site with
        {
            RedirectToHttps = true, TrustedProxies = new() { Networks = ["127.0.1.1"] }, Deny = ["2001:db8::9"],
        });
        string[] https = ["-H", "X-Forwarded-Proto: https"], proxy = [.. Inside, .. https];

        Assert.Equal([200, 308, 308], [Status("/", proxy), Status("/", Inside), Status("/", https)]);
        Assert.Equal(400, Status("/admin", proxy));
        Assert.Equal(403, Status("/", [.. proxy, "-H", "X-Forwarded-For: [2001:db8::9]:5555"]));
    }
}
