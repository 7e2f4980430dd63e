using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.LoadBalancing.Services;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>A service that is added with its certificate. No order runs.</summary>
public sealed class HttpsSiteTests : IDisposable
{
    private static readonly AcmeSettings Known = new() { Email = "" },
        First = new() { Email = "admin@example.test", AcceptTerms = true, Directory = "https://127.0.0.1:1/dir" };

    private readonly ServiceCluster cluster = new();
    private readonly ManagedCertificates certificates;
    private readonly ServiceRequests requests;
    private readonly HttpsSites sites;

    public HttpsSiteTests()
    {
        certificates = new(new()
        {
            Node = "s1", RuntimeDirectory = cluster.Folder.File("run"), Blobs = cluster.Host.Blobs,
            Committed = () => cluster.Content, LayoutOf = _ => cluster.Layout, Submit = cluster.Host.Submit,
            Find = static _ => null, IsLeader = static () => false, IsCoordinator = static () => false,
            Services = () => cluster.Document.Services, UnusedServices = static () => [], Warn = static _ => { },
            LegoPaths = [cluster.MainFile],
        });
        requests = RequestsOf(cluster.Host);
        sites = new(cluster.Host, cluster.Editor, requests, certificates.PlanOrder, RequestsOf);
    }

    public void Dispose()
    {
        certificates.Dispose();
        requests.Dispose();
        cluster.Dispose();
    }

    [Fact]
    public async Task Site_UsesTheOnlyVirtualIp_AndTheNextOneTheSameAccount()
    {
        Assert.Equal("/acme/email", (await AddAsync("shop", Known)).Rejection!.Errors.Single().Pointer);
        Assert.Null((await AddAsync("shop", First)).Rejection);
        Assert.Null((await AddAsync("blog", Known)).Rejection);

        Assert.True(cluster.Document.Services is
            [_, { Listen: [$"{Vip}:443"], Certificates: ["blog"], RedirectToHttps: true }]);
        Assert.Equal((First.Email, First.Directory), (Settings("blog").Email, Settings("blog").Directory));
        Assert.Empty(cluster.Generate().Errors);
    }

    [Fact]
    public async Task SiteWithoutAnOrder_HasTheSameDefaults_UnlessItNamesItsPort()
    {
        cluster.AddCertificate("own");
        ServiceDefinition[] given =
        [
            Site("plain") with { Listen = [], Hosts = ["plain.test"] },
            Site("secure") with { Listen = [], Hosts = ["secure.test"], Certificates = ["own"] },
            Site("named", 443) with { Hosts = ["named.test"], Certificates = ["own"] },
        ];
        foreach (var site in given)
            Assert.Null((await SendAsync(new() { Action = ServiceAction.Add, Service = site })).Rejection);
        var tcp = await SendAsync(
            new() { Action = ServiceAction.Add, Service = Site("db") with { Listen = [], Mode = ServiceMode.Tcp } });

        Assert.True(cluster.Document.Services is
        [
            { Listen: [$"{Vip}:80"], RedirectToHttps: null }, { Listen: [$"{Vip}:443"], RedirectToHttps: true },
            { RedirectToHttps: null },
        ]);
        Assert.Equal("/listen", tcp.Rejection!.Errors.Single().Pointer);
    }

    [Fact]
    public async Task DnsChallenge_IsRepeatedOnlyWithinItsDomain()
    {
        var dns = First with { Challenge = AcmeChallenge.Dns, DnsProvider = "exec", DnsCredentials = ["A=b"] };
        await AddAsync("shop", dns);
        await AddAsync("other", Known, "www.other.test");
        await AddAsync("blog", Known);

        Assert.True(Settings("other") is { Challenge: AcmeChallenge.Http, DnsCredentials: [] });
        Assert.True(Settings("blog") is { DnsProvider: "exec", DnsCredentials: ["A=b"] });
    }

    [Fact]
    public async Task PreviewOrRejection_OrdersNothing()
    {
        var request = Request("shop", First);
        cluster.Put(Site("open", 8080, 9002), Site("closed", 8081, 9003) with { Allow = ["10.0.0.0/8"] });

        Assert.Contains(":443", (await SendAsync(request with { Preview = true })).Preview!.Generated);
        (ServiceRequest, ChangeRejectionKind)[] rejected =
        [
            (request with { Restricted = true }, ChangeRejectionKind.Forbidden),
            (request with { Service = request.Service! with { Hosts = [] } }, ChangeRejectionKind.Invalid),
            (request with { Service = request.Service with { Servers = [] } }, ChangeRejectionKind.Invalid),
            (request with { Service = request.Service with { Id = "open" } }, ChangeRejectionKind.Conflict),
            (request with { Service = request.Service with { Servers = Site("", 1, 9003).Servers } },
                ChangeRejectionKind.Unconfirmed),
        ];
        foreach (var (one, kind) in rejected) Assert.Equal(kind, (await SendAsync(one)).Rejection?.Kind);
        Assert.Empty(cluster.Submitted);
    }

    [Fact]
    public async Task OtherCertificateOfThatName_IsKept_AndItsOwnIsUsedAgain()
    {
        cluster.AddCertificate("blog");
        await AddAsync("shop", First);
        cluster.Send(new() { Action = ServiceAction.Remove, Id = "shop" });

        Assert.Equal(ChangeRejectionKind.Conflict, (await AddAsync("blog", Known)).Rejection?.Kind);
        Assert.Null((await AddAsync("shop", Known)).Rejection);
        Assert.Single(cluster.Submitted);
    }

    private static ServiceRequest Request(string id, AcmeSettings acme, string? host = null) => new()
    {
        Action = ServiceAction.Add, Acme = acme,
        Service = Site(id) with { Listen = [], Hosts = [host ?? $"{id}.example.test"] },
    };

    private Task<ControlReply> AddAsync(string id, AcmeSettings acme, string? host = null) =>
        SendAsync(Request(id, acme, host));

    private Task<ControlReply> SendAsync(ServiceRequest request) =>
        sites.RespondAsync(new(ControlMethod.Services) { Services = request }, "test");

    private AcmeSettings Settings(string name) =>
        certificates.Declared.Export(withSecrets: true).Single(one => one.Name == name).Acme!;

    private ServiceRequests RequestsOf(ServiceHost host)
    {
        var generator = new ServiceGenerator(host, static (_, known) => known);
        return new(host, generator, new(host, generator, Facts), cluster.Editor);
    }
}
