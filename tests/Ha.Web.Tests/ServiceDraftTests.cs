using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Web.Client;
using Ha.Web.Model;

namespace Ha.Web.Tests;

public sealed class ServiceDraftTests
{
    private static readonly ServiceDefinition Full = new()
    {
        Id = "shop", Listen = ["192.168.1.100:443", "[fd00::1]:443"], Hosts = ["a.test", "*.b.test"],
        Paths = ["/a,b", "/c,/d"], Certificates = ["shop"], RedirectToHttps = true, Balance = BalanceMethod.Uri,
        Servers =
            [new() { Address = "a:1", Name = "a", Weight = 0, Backup = true, Tls = ServerTls.Verified, TlsName = "b" }],
        Check = new()
        {
            Type = ServerCheckType.Http, Path = "/up", Host = "h", Status = "200", Tls = true, Port = 1,
            Interval = "1s", Rise = 4, Fall = 5,
        },
        Persistence = SessionPersistence.Cookie, AcceptProxy = true, SendProxy = ProxyProtocol.V1,
        Timeouts = new() { Connect = "1s", Client = "2s", Server = "3s", Tunnel = "4s" },
        RequestHeaders = [new() { Name = "A", Value = "" }],
        ResponseHeaders = [new() { Name = "Server" }, new() { Name = "B", Value = "b" }],
        Allow = ["10.0.0.0/8"], Deny = ["10.0.0.1"], RateLimit = new() { Limit = 9, Period = "1min" },
        Maintenance = true, MaintenancePage = " <p>\n", FrontendLines = ["***", "***"], BackendLines = ["retries 2"],
        Haproxy = "haproxy", StripPath = true, AddPath = "/app", ServerProtocol = ServerProtocol.Http2,
        BasicAuth = new() { Users = [new() { Name = "anna", PasswordHash = "$6$a$b" }] }, ClientAuthorities = "PEM\n",
        TrustedProxies = new() { Networks = ["10.0.0.0/8"], Header = "X-Client" }, Hsts = HstsScope.Host,
        RequestLog = RequestLogMode.Off,
    };

    private static readonly AccessRule Access = new()
    {
        Allow = Full.Allow, Deny = Full.Deny, Satisfy = SatisfyMode.Any, AllowPreflight = true,
        BasicAuth = new() { Users = [.. Full.BasicAuth!.Users, new() { Name = "ben", Password = "new" }] },
        ForwardAuth = new() { Url = "http://a:1", Provider = AuthProvider.Authentik, IdentityHeaders = ["A", "B"] },
    };

    private static readonly ServiceDefinition[] Samples =
    [
        Full, Full.With(Access), Full with { RedirectToHttps = null, PlainHttp = true, NotFound = true },
        new()
        {
            Id = "wiki", AccessList = "staff", RestorePath = false, ForwardHeaders = true, ServerAuthorities = "PEM",
            Compression = true, ErrorPages = [new() { Status = 403, Html = "<p>" }],
            PathRules =
            [
                new() { Path = "/a", Public = true, Access = Access, ClientAuthorities = "PEM" },
                new() { Path = "/b", RedirectTo = "/a", RedirectStatus = 302, RedirectExact = true, Public = true },
                new() { Path = "/c", Servers = Full.Servers, StripPath = true, CheckPath = "/up", AddPath = "/e" },
                new() { Path = "/d", Access = new() { AccessList = "guests" } },
            ],
        },
        new()
        {
            Id = "db", Mode = ServiceMode.Tcp, Check = new() { Type = ServerCheckType.Postgresql, User = "ha" },
            Writes = WritableServers.Primary, CheckPassword = " secret ",
        },
        new()
        {
            Id = "dns", Mode = ServiceMode.Forward, Protocol = ForwardedProtocol.Both, Mirror = false,
            PreserveClientAddress = true, Check = new() { Type = ServerCheckType.Dns, Host = "a.test" },
        },
        new() { Id = "logs", Mode = ServiceMode.Forward, Protocol = ForwardedProtocol.Udp },
        new()
        {
            Id = "quic", Mode = ServiceMode.Forward, Protocol = ForwardedProtocol.Udp,
            Check = new() { Type = ServerCheckType.Tcp },
        },
        new() { Id = "game", Mode = ServiceMode.Tcp, Listen = ["192.168.1.100:5000-5010"] },
        new()
        {
            Id = "www", RedirectTo = "https://a.test", RedirectStatus = 302, RedirectExact = true,
            BasicAuth = new() { Users = [new() { Name = "ben", Password = " new " }] },
        },
    ];

    [Fact]
    public void Samples_UseEveryField()
    {
        var used = Samples.SelectMany(static sample => UsedFields(JsonNode.Parse(Json(sample)), "")).ToHashSet();

        Assert.Empty(Fields(typeof(ServiceDefinition), "").Except(used));
    }

    [Fact]
    public void UneditedService_KeepsEveryField() => Assert.All(Samples,
        static sample => Assert.Equal(Json(sample), Json(new ServiceDraft(sample).ToDefinition([]))));

    [Fact]
    public void CopyOfAService_IsEqualInEveryField() => Assert.All(Samples, static sample => Assert.True(
        ServiceEquality.AreEqual(sample, JsonSerializer.Deserialize(Json(sample), HaJson.Default.ServiceDefinition))));

    [Fact]
    public void SecretFields_AreMaskedAndSurviveTheForm()
    {
        var service = Full with { FrontendLines = ["one", "two"] };
        var masked = ServiceMasks.Hide(service);

        Assert.Equal(
            [
                "/requestHeaders/value", "/responseHeaders/value", "/frontendLines", "/backendLines",
                "/basicAuth/users/password", "/basicAuth/users/passwordHash",
                "/pathRules/access/basicAuth/users/password", "/pathRules/access/basicAuth/users/passwordHash",
                "/checkPassword",
            ],
            Fields(typeof(ServiceDefinition), "").Where(static path => !ServiceFields.IsPublic(path.Split('/')[^1])));
        Assert.Equal(Enumerable.Repeat("***", 6), ServiceMasks.Secrets(masked));
        Assert.Equal(Json(service), Json(ServiceMasks.Restore(new ServiceDraft(masked).ToDefinition([]), service)));
    }

    [Fact]
    public void TcpService_OmitsHttpFieldsButKeepsTheHostsOfItsCertificate()
    {
        var service = new ServiceDraft(Full) { Mode = ServiceMode.Tcp }.ToDefinition([]);

        Assert.True(service is { Paths: [], RequestHeaders: [], MaintenancePage: null, RedirectToHttps: null });
        Assert.True(service is { Persistence: null, Balance: null });
        Assert.Equal(2, service.Hosts.Length);
    }

    [Fact]
    public void MissingAndMalformedInput_IsReportedAtItsField()
    {
        var draft = new ServiceDraft(Full) { Id = " " };
        draft.Listen[1].Port = "https";
        draft.Servers.Add(new() { Weight = "1.5" });
        List<ProblemError> errors = [];

        draft.ToDefinition(errors);

        Assert.Equal(
            ["/id", "/listen/1/port", "/servers/1/address", "/servers/1/weight"],
            errors.Select(error => error.Pointer));
    }

    [Fact]
    public void Template_ReplacesASuggestedPortButNotATypedOne()
    {
        var draft = new ServiceDraft(new() { Id = "" }) { Listen = { new(), new() { Port = "8081" } } };

        draft.Apply(ServiceTemplates.All[0]);
        draft.Apply(ServiceTemplates.All[1]);

        Assert.Equal(["6443", "8081"], draft.Listen.Select(listen => listen.Port));
    }

    [Theory]
    [InlineData("192.168.1.100:443", "shop.test", true, "https://shop.test")]
    [InlineData("192.168.1.100:8443", "*.test", true, "https://*.test:8443")]
    [InlineData("[fd00::1]:80", null, false, "http://[fd00::1]")]
    public void SiteUrl_OmitsTheUsualPort(string listen, string? host, bool isTls, string url) =>
        Assert.Equal(url, ServiceSummary.SiteUrl(new()
        {
            Id = "a", Listen = [listen], Hosts = host is null ? [] : [host], Certificates = isTls ? ["a"] : [],
        }));

    private static string Json(ServiceDefinition service) => JsonSerializer.Serialize(service, ApiSession.Json);

    private static IEnumerable<string> Fields(Type type, string path) =>
        (type.IsGenericType ? type.GenericTypeArguments[0] : type) is { IsClass: true } owner && owner != typeof(string)
            ? owner.GetProperties().SelectMany(property =>
                Fields(property.PropertyType, $"{path}/{JsonNamingPolicy.CamelCase.ConvertName(property.Name)}"))
            : [path];

    private static IEnumerable<string> UsedFields(JsonNode? node, string path) => node switch
    {
        JsonObject members => members.SelectMany(member => UsedFields(member.Value, $"{path}/{member.Key}")),
        JsonArray items => items.SelectMany(item => UsedFields(item, path)),
        null => [],
        _ => [path],
    };
}
