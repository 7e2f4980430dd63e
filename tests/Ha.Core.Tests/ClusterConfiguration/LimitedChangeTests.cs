using System.Collections.Immutable;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;

namespace Ha.Core.Tests.ClusterConfiguration;

/// <summary>What a team that is limited to its services can take from the others.</summary>
public sealed class LimitedChangeTests
{
    private const string Http = "192.168.1.100:80", Alternative = "192.168.1.100:8080", VaultServer = "10.0.0.9:80";

    private static readonly ServiceLimit Limit = ServiceLimit.Of(["shop*"], ["*.example.test", "shop.apps.test"]);

    private static readonly ServiceDefinition Shop = Site("shop", "shop.example.test");

    private static readonly ImmutableArray<ServiceDefinition> Present =
    [
        Shop with { AccessList = "team" }, Site("shop-docs", "portal.test") with { Paths = ["/docs"] },
        Site("shop-db") with { Mode = ServiceMode.Tcp, Listen = ["192.168.1.100:5432"] },
        Site("vault", "vault.example.test") with { Servers = [new() { Address = VaultServer }] },
        Site("portal", "portal.test") with { Paths = ["/", "/docs/api"] }, Site("apps", "*.apps.test"),
        Site("previews", "*.preview.example.test"),
        Site("default") with { TrustedProxies = new() { Networks = ["10.9.0.1"] } },
    ];

    private static readonly Dictionary<string, ServedCertificate> Certificates = new()
    {
        ["apps"] = new(["*.apps.test"], default, false, false),
        ["portal"] = new(["portal.test"], default, false, false),
    };

    private static readonly Dictionary<string, (ServiceDefinition Service, string? Pointer)> Cases = new()
    {
        ["a free name"] = (Site("shop-new", "new.example.test"), null),
        ["an exactly granted name below a wildcard"] = (Site("shop-new", "shop.apps.test"), null),
        ["a path within the own"] = (Present[1] with { Paths = ["/docs", "/docs/new"] }, null),
        ["an assigned port without a name"] = (Present[2] with { Maintenance = true }, null),
        ["a certificate for an own name"] = (Shop with { Certificates = ["apps"] }, null),
        ["an assigned list"] = (Site("shop-new", "new.example.test") with { AccessList = "team" }, null),
        ["a path of another's name"] = (Site("shop-new", "VAULT.example.test") with { Paths = ["/login"] }, "/hosts"),
        ["another port of that name"] =
            (Site("shop-new", "vault.example.test") with { Listen = [Alternative] }, "/hosts"),
        ["a wildcard over that name"] = (Site("shop-new", "*.example.test"), "/hosts"),
        ["a name below another's wildcard"] = (Site("shop-new", "a.preview.example.test"), "/hosts"),
        ["a name that is not granted"] = (Site("shop-new", "example.test"), "/hosts"),
        ["a path within another's"] = (Present[1] with { Paths = ["/docs", "/docs/api/v2"] }, "/hosts"),
        ["any name"] = (Site("shop-new") with { Paths = ["/login"] }, "/hosts"),
        ["a new port"] = (Shop with { Listen = [Alternative] }, "/listen/0"),
        ["another's server"] = (Shop with { Servers = [new() { Address = VaultServer }] }, "/servers/0/address"),
        ["that server as the authority"] =
            (Shop with { ForwardAuth = new() { Url = $"http://{VaultServer}/admin" } }, "/forwardAuth/url"),
        ["another's certificate"] = (Shop with { Certificates = ["portal"] }, "/certificates/0"),
        ["another's list"] = (Shop with { AccessList = "staff" }, "/accessList"),
        ["a known proxy"] = (Shop with { TrustedProxies = new() { Networks = ["10.9.0.1"] } }, null),
        ["a new proxy"] =
            (Shop with { TrustedProxies = new() { Networks = ["10.9.0.0/16"] } }, "/trustedProxies/networks"),
    };

    public static TheoryData<string> Names => [.. Cases.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Change_IsPermittedOrRefusedAtItsField(string name) =>
        Assert.Equal(Cases[name].Pointer, Find(Present, Cases[name].Service).SingleOrDefault()?.Pointer);

    [Fact]
    public void Hsts_MayNotCoverTheSubdomainOfAnotherService() => Assert.Equal("/hsts",
        Assert.Single(Find(Present, Site("shop-new", "preview.example.test") with { Hsts = HstsScope.Subdomains }))
            .Pointer);

    // The router that predicts HAProxy is the judge. Only a granted name may leave a service that does not name it.
    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void PermittedChanges_TakeNoRequestFromAnotherService()
    {
        string[] hosts = ["a.example.test", "b.example.test", "*.example.test", "shop.apps.test", "*.apps.test"];
        string[] paths = ["/", "/x", "/x/y"], asked = ["a.example.test", "c.example.test", "shop.apps.test", "z.test"];
        var requests = (from host in asked from port in new[] { 80, 8080 } from path in paths
                        select new TestedRequest(false, new(host, port, IsName: true), path, "")).ToList();
        var permitted = 0;
        foreach (var random in Enumerable.Range(0, 1000).Select(static seed => new Random(Rounds.Seed(seed))))
        {
            ImmutableArray<ServiceDefinition> before = [Any("vault"), Any("portal"), Any("shop")];
            var changed = Any("shop");
            if (Overlap(before) || Find(before, changed).Count > 0) continue;

            permitted++;
            foreach (var request in requests)
            {
                var (host, former) = (request.Address.Host, Route(before, request));
                var loser = before.FirstOrDefault(one => one.Id == former);
                if (loser is null or { Id: "shop" } || Route(before.SetItem(2, changed), request) != "shop") continue;

                Assert.True(loser.Hosts.IsEmpty ? Limit.CoversHost(host)
                    : Limit.Hosts.Contains(host) && !loser.Hosts.Contains(host), $"{request} left {loser.Id}");
            }

            ServiceDefinition Any(string id) => Site(id, random.GetItems(hosts, random.Next(4) == 0 ? 0 : 1)) with
            {
                Listen = [random.Next(4) == 0 ? Alternative : Http], Paths = [.. random.GetItems(paths, 1)],
            };
        }

        Assert.InRange(permitted, 100, 900);
    }

    private static bool Overlap(ImmutableArray<ServiceDefinition> services) => services
        .DistinctBy(static one => (one.Listen[0], one.Hosts.FirstOrDefault(), one.Paths[0])).Count() < services.Length;

    private static string? Route(ImmutableArray<ServiceDefinition> services, TestedRequest request) =>
        new UrlRouting(services, Certificates, static (_, _) => true).Test(request)[0].Service;

    private static List<ProblemError> Find(ImmutableArray<ServiceDefinition> services, ServiceDefinition submitted) =>
        [.. new LimitedChanges(Limit, new() { Services = services }, Certificates).Find(submitted)];

    private static ServiceDefinition Site(string id, params string[] hosts) =>
        new() { Id = id, Listen = [Http], Hosts = [.. hosts], Servers = [new() { Address = "10.0.0.1:80" }] };
}
