using System.Collections.Immutable;
using Ha.Agent.LoadBalancing.Services;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>What a change of a service converts, rejects and warns of.</summary>
public sealed class AccessReviewTests : IDisposable
{
    private const string Bcrypt = "$2y$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW";

    private static readonly ServiceDefinition Admin = Site("admin") with { Paths = ["/admin"], Allow = ["10.0.0.0/8"] };

    private readonly ServiceCluster cluster = new();

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void SameContent_IsAWarningOnlyWhereAPlainUrlExposesIt()
    {
        Assert.Empty(Warnings(Admin));
        Assert.Empty(Warnings(Site("shop")));
        cluster.Put(Site("help") with { Paths = ["/admin/help"] });
        Assert.Empty(Warnings(Site("other", 82, 9002)));

        Assert.Contains($"{Vip}:81/admin ", Assert.Single(Warnings(Site("port", 81))));
        Assert.Contains("/x/admin ", Assert.Single(Warnings(Site("x") with { Paths = ["/x"], StripPath = true })));
        Assert.Equal(2, cluster.Send(new() { Action = ServiceAction.List }).Services?[0].Warnings.Length);
    }

    [Fact]
    public void RemovedProtection_IsARisk_AlsoIfAnotherServiceGetsThePath()
    {
        cluster.Put(Admin, Site("shop"));
        var removal = cluster.Send(new() { Action = ServiceAction.Remove, Id = "admin", Preview = true }).Preview!;

        Assert.Equal($"{Vip}:80/admin",
            Assert.Single(removal.Risks, static risk => risk.Kind == RiskKind.Public).What);
        Assert.Contains("/admin", Assert.Single(Warnings(Admin with { Allow = [] })));
    }

    [Fact]
    public void RevokedAccess_WarnsOfOpenConnections_UnlikeGrantedAccess()
    {
        cluster.Put(Admin);

        Assert.Empty(Warnings(Admin with { Allow = [.. Admin.Allow, "192.0.2.7"] }, withRisks: false));
        Assert.Single(Warnings(Admin));
        Assert.Single(Warnings(Admin with { Deny = ["10.0.0.7"] }));
    }

    [Fact]
    public void ProxyThatLendsItsAccessToClients_IsAWarning()
    {
        var proxied = Admin with { TrustedProxies = new() { Networks = ["10.0.0.7"] } };

        Assert.Empty(Warnings(proxied with { Deny = ["10.0.0.7"] }));
        Assert.Contains("10.0.0.7", Assert.Single(Warnings(proxied, withRisks: false)));
        Assert.Single(ServiceWarnings.OfAccess(proxied with { Allow = ["10.0.0.1/8"] }));
        Assert.Single(Warnings(proxied with { Allow = ["10.0.0.0/8, 192.0.2.7"] }, withRisks: false));
        Assert.Single(Warnings(Admin), static warning => warning.Contains("10.0.0.7"));
    }

    [Fact]
    public void AllAddressesOrAPassword_IsPublic()
    {
        var site = WithPassword("secret") with { Allow = ["10.0.0.0/8"], Satisfy = SatisfyMode.Any };
        var before = Warnings(site);

        Assert.Single(Warnings(site with { Allow = ["0.0.0.0/0"] }).Except(before),
            static warning => warning.Contains(Vip));
    }

    [Fact]
    public void NewIdOfAnHaproxyWithACertificate_IsRejected()
    {
        cluster.AddCertificate("a.test");
        var (present, id) = (cluster.Document, new ServiceTopology(cluster.Document).Haproxies[0]);
        var renamed = present with
        {
            Resources = [.. present.Resources.Select(one => one.Id == id ? one with { Id = "renamed" } : one)],
        };

        var generator = new ServiceGenerator(cluster.Host, static (_, peers) => peers);
        Assert.Equal("/resources", Assert.Single(generator.CheckIfReadable(renamed, present)).Pointer);
    }

    [Fact]
    public void RulesThatRedirectToEachOther_AreRejected() => Assert.Equal(2, cluster.TryPut(Site("shop") with
    {
        PathRules = [new() { Path = "/old", RedirectTo = "/new" }, new() { Path = "/new", RedirectTo = "/old" }],
    })?.Errors.Length);

    [Fact]
    public void Operator_CannotOpenOrDivertAServiceWithMaskedHeaders()
    {
        cluster.Put(WithPassword("secret") with
        {
            Servers = [new() { Address = "192.0.2.9:80" }],
            RequestHeaders = [new() { Name = "Authorization", Value = "Bearer canary" }],
        });
        var masked = ServiceMasks.Hide(cluster.Document.Services[0]);

        Assert.All(
            [
                masked with { BasicAuth = null }, masked with { PathRules = [new() { Path = "/x", Public = true }] },
                masked with { Allow = ["0.0.0.0/0"], Satisfy = SatisfyMode.Any },
                Site("new", 81) with { Servers = masked.Servers, ForwardAuth = new() { Url = "http://127.0.0.1/x" } },
                Site("new", 81) with
                {
                    Servers = masked.Servers, PathRules = [new() { Path = "/x", Servers = Admin.Servers }],
                },
            ],
            service => Assert.Equal(ChangeRejectionKind.Forbidden, cluster.TryPut(service, restricted: true)?.Kind));
        Assert.Null(cluster.TryPut(masked with { Maintenance = true }, restricted: true));
    }

    [Fact]
    public void ReorderedRules_KeepTheirOwnMaskedHashes()
    {
        PathRule Rule(string path) => new() { Path = path, Access = AccessRules.Of(WithPassword(path)) };
        cluster.Put(Site("shop") with { PathRules = [Rule("/a"), Rule("/b")] });
        var stored = cluster.Document.Services[0];

        cluster.Put(ServiceMasks.Hide(stored with { PathRules = [.. stored.PathRules.Reverse()] }));

        Assert.Equal(ServiceMasks.Secrets(stored).Reverse(), ServiceMasks.Secrets(cluster.Document.Services[0]));
    }

    [Theory]
    [InlineData(Bcrypt, "$2y$04$")]
    [InlineData("{PLAIN}rqXexS6ZhobKA", "$6$")]
    [InlineData("$a$b$c", "$6$")]
    [InlineData("rqXexS6ZhobKA", null)]
    [InlineData("$2y$10$short", null)]
    [InlineData("$6$salt", null)]
    [InlineData("$2a$14$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW", null)]
    [InlineData("$apr1$abcdefgh$0123456789012345678901", null)]
    [InlineData("{SSHA}0123456789012345678901234567", null)]
    public void PastedHash_IsUsedOrRejected(string text, string? method)
    {
        Assert.Equal(method is null, cluster.TryPut(WithPassword(text)) is not null);
        Assert.All(cluster.Document.Services.SelectMany(ServiceMasks.Secrets), hash => Assert.StartsWith(method, hash));
    }

    [Fact]
    public void CostlyHashes_AreLimitedInTotal_ButStoredOnesStayWithAWarning()
    {
        ServiceDefinition With(int users) => Site("shop") with
        {
            TrustedProxies = new() { Networks = ["10.0.0.1"] },
            BasicAuth = new()
            {
                Users = [.. Enumerable.Range(0, users).Select(static n =>
                    new ServiceUser { Name = $"user{n}", PasswordHash = Bcrypt.Replace("$04$", "$12$") })],
            },
        };
        cluster.Adopt(cluster.Document with { Services = [With(50)] });

        Assert.Equal(ChangeRejectionKind.Invalid, cluster.TryPut(With(51))?.Kind);
        Assert.Single(Warnings(With(49)), static warning => warning.Contains("user0"));
    }

    [Fact]
    public void PastedValues_AreConverted_AndAVariableOrAPasswordWithoutTlsIsAWarning()
    {
        Assert.Contains("X-Client", Assert.Single(Warnings(Site("shop") with
        {
            Hosts = ["https://Bücher.example.test/"], Paths = ["/admin/*"], Allow = ["10.0.0.1, 10.1.0.0/16"],
            Servers = [new() { Address = "http://192.0.2.9/" }],
            RequestHeaders = [new() { Name = "X-Client", Value = "$remote_addr" }],
        })));

        Assert.True(cluster.Document.Services[0] is
        {
            Hosts: ["xn--bcher-kva.example.test"], Paths: ["/admin"], Allow: ["10.0.0.1", "10.1.0.0/16"],
            Servers: [{ Address: "192.0.2.9:80", Tls: null }],
        });
        Assert.NotNull(cluster.TryPut(Site("shop") with { Allow = [","] }));
        Assert.Single(Warnings(WithPassword("secret") with { Id = "plain" }));
    }

    [Theory]
    [InlineData("*.a.test", 1)]
    [InlineData("mail.a.test", 0)]
    public void PassthroughServer_WhoseCertificateCoversATerminatedSite_IsAWarning(string name, int warnings)
    {
        cluster.AddCertificate("www.a.test");
        cluster.Http2Names.Add(name);
        cluster.Put(Site("www", 443) with { Hosts = ["www.a.test"], Certificates = ["www.a.test"] });

        Assert.Equal(warnings, Warnings(Site("mail", 443) with { Mode = ServiceMode.Passthrough })
            .Count(static warning => warning.Contains("www.a.test")));
    }

    private static ServiceDefinition WithPassword(string password) =>
        Site("shop") with { BasicAuth = new() { Users = [new() { Name = "anna", Password = password }] } };

    private ImmutableArray<string> Warnings(ServiceDefinition service, bool withRisks = true)
    {
        var request = new ServiceRequest { Action = ServiceAction.Put, Service = service };
        var risks = withRisks ? [] : cluster.Send(request with { Preview = true }).Preview!.Risks;
        var reply = cluster.Send(request);
        Assert.Null(reply.Rejection);
        return [.. (reply.Rollout!.Warnings ?? []).Except(risks.Select(static risk => risk.Text))];
    }
}
