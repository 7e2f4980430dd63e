using System.Collections.Concurrent;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ha.Api.Tests.LoadBalancer;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using static Ha.Api.Tests.SignIn.SignInSteps;

namespace Ha.Api.Tests.SignIn;

/// <summary>A caller who is limited to the services of the shop, beside the service of another team.</summary>
public sealed partial class ServiceLimitTests
{
    private const string Other = "vault", Tokens = "/api/v1/users";

    private static readonly ServiceLimit Shop = new() { Services = ["shop", "shop-*"], Hosts = ["*.shop.test"] };

    private static readonly string[] Ids = ["shop", Other];

    // Each is at most a part of the shop's names, or something that stands for all services.
    private static readonly string[] Outside =
        [Other, $"ha.{Other}", $"ha.{Other}:path.shop", $"service:{Other}", "*", "-", "Shop", "shopping", "shop-a,b"];

    private static readonly string[] ForEveryone =
    [
        "getCaller", "getOwnAccount", "changeOwnPassword", "addOwnAuthenticator", "removeOwnAuthenticator",
        "addSignOut", "findSignOuts", "listServiceTemplates", "getRollout", "getCluster", "getHaproxy", "listServices",
        "listAccessLists", "listCertificates", "listSilences", "listServiceTrends", "listStatisticsSubjects",
        "getOperation",
    ];

    private readonly ConcurrentQueue<ControlRequest> changes = new();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [Trait(Category.Name, Rounds.Category)]
    public async Task EveryOperation_IsRefused_OrShowsNothingOfAnotherService(int seed)
    {
        await using var api = await StartAsync();
        await api.SendAsync(api.Token, "PUT", $"/api/v1/services/{Other}/silence",
            new SilenceRequest { Until = DateTimeOffset.UtcNow.AddHours(1) }).ReadAsync<Silence>();
        var (random, token) = (new Random(Rounds.Seed(seed)), await AddTokenAsync(api));
        using var client = new HttpClient { BaseAddress = api.Address };
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token.Token);
        var calls = (
            from endpoint in api.Parts.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            where endpoint.Metadata.GetMetadata<IAllowAnonymous>() is null
            from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? []
            from attempt in Enumerable.Range(0, 3)
            select (Endpoint: endpoint, Method: method, Name: attempt == 0 ? Other : random.GetItems(Outside, 1)[0]))
            .ToList();

        foreach (var (endpoint, method, name) in calls)
        {
            var operation = endpoint.Metadata.GetMetadata<IEndpointNameMetadata>()?.EndpointName;
            using var request = Request(endpoint, operation, method, name);
            using var response = await client.SendAsync(request);
            var (status, body) = ((int)response.StatusCode, await response.Content.ReadAsStringAsync());

            Assert.True(ForEveryone.Contains(operation) ? status < 500 : status == 403,
                $"{method} {request.RequestUri}: {status} {body}");
            if (status < 300) Assert.DoesNotContain(Other, body, StringComparison.Ordinal);
        }

        Assert.True(calls.Count > 300);
        Assert.Empty(changes);
        Assert.Empty(api.Agent.Commands);
    }

    [Fact]
    public async Task OwnServices_AreReadAndChanged_AndTheAgentGetsTheLimit()
    {
        await using var api = await StartAsync();
        var token = (await AddTokenAsync(api)).Token;

        var services = await api.SendAsync(token, "GET", "/api/v1/services").ReadAsync<Page<ServiceStatus>>();
        var haproxy = await api.SendAsync(token, "GET", "/api/v1/haproxy").ReadAsync<HaproxyOverview>();
        await api.SendAsync(token, "GET", "/api/v1/services/shop/requests").ReadAsync<RequestLogPage>();
        await api.SendAsync(token, "GET", "/api/v1/statistics?subject=service:shop").ReadAsync<StatisticsReport>();
        await api.SendAsync(token, "POST", "/api/v1/services", new ServiceDefinition { Id = "shop-api" })
            .ReadAsync<Rollout>();
        var preview = await api.SendAsync(token, "DELETE", "/api/v1/services/shop?preview=true")
            .ReadAsync<ServicePreview>();
        var drain = new ServerStateChange { State = HaproxyServerAdmin.Drain, Graceful = true };
        const string Server = "/api/v1/haproxy/servers/shop/one/state";
        var operation = await api.SendAsync(token, "PUT", Server, drain).ReadAsync<CommandSnapshot>();
        await api.SendAsync(token, "GET", $"/api/v1/operations/{operation.Id}").ReadAsync<CommandSnapshot>();

        Assert.Equal(403, await api.SendAsync(token, "PUT", Server, drain with { AllServices = true }).StatusAsync());
        Assert.Equal("shop", Assert.Single(services.Items).Service.Id);
        Assert.Equal("ha.shop", Assert.Single(haproxy.Live.Single().Backends).Name);
        Assert.Equal("", preview.Generated);
        Assert.Equal("ha.shop", Assert.Single(api.Agent.Commands).Server!.Backend);
        Assert.Equal(2, changes.Count);
        Assert.All(changes, static change =>
            Assert.Equal((ControlMethod.LimitedServices, Shop), (change.Method, change.Services!.Limit)));
    }

    [Fact]
    public async Task Hub_SendsOnlyTheOwnServices_FromTheMomentOfTheLimit()
    {
        await using var api = await StartAsync();
        var token = await api.SendAsync(api.Token, "POST", Tokens, new PersonSettings { Name = "team" })
            .ReadAsync<Person>();
        await using var hub = await HubClient.ConnectAsync(api, token: token.Token);
        var whole = await hub.SnapshotAsync();

        await ChangeAsync(api, new() { Name = "team", Limit = Shop });
        var limited = await hub.SnapshotAsync();
        api.Agent.Append(Sample.Event(1, subject: Other));
        await hub.NextAsync("Alive");
        var sign = await hub.NextAsync("Alive");
        await ChangeAsync(api, new() { Name = "team", Limit = ServiceLimit.Removal });
        api.Agent.Append(Sample.Event(2));

        Assert.Equal(2, whole.Services.Length);
        Assert.Equal(("shop", true), (Assert.Single(limited.Services).Id, sign.GetProperty("isLimited").GetBoolean()));
        Assert.DoesNotContain(Other, JsonSerializer.Serialize(limited, HaJson.Default.ClusterSnapshot));
        Assert.Equal(Sample.Event(2).Id, (await hub.EventAsync()).Event.Id);
    }

    [Fact]
    public async Task Limit_IsKeptByARequestWithoutOne_AndExcludesFurtherPermissions()
    {
        await using var api = await StartAsync();
        await AddTokenAsync(api);
        var anna = new NewAccount { Name = "anna", Password = Password, Role = UserRole.Operator, Limit = Shop };
        await api.SendAsync(api.Token, "POST", Accounts, anna).ReadAsync<UserAccount>();

        var token = await ChangeAsync(api, new() { Name = "team" });
        var user = await api.SendAsync(api.Token, "PUT", $"{Accounts}/anna", new { role = "viewer" })
            .ReadAsync<UserAccount>();
        var caller = await api.SendAsync((await api.SignInAsync("anna")).Token, "GET", "/api/v1/session")
            .ReadAsync<Caller>();

        Assert.Equal((Shop, Shop, Shop), (token.Limit, user.Limit, caller.Limit));
        (string Path, string Body)[] invalid =
        [
            ($"{Accounts}/anna", """{"role":"administrator"}"""),
            ($"{Tokens}/team", """{"name":"team","rights":["configure"]}"""),
            ($"{Tokens}/team", """{"name":"team","limit":{"services":["*shop"]}}"""),
            ($"{Tokens}/team", """{"name":"team","limit":{"services":[null]}}"""),
            ($"{Tokens}/team", """{"name":"team","limit":{"services":["shop"],"hosts":["*"]}}"""),
            ($"{Tokens}/team", """{"name":"team","limit":{"hosts":["shop.test"]}}"""),
        ];
        foreach (var (path, body) in invalid)
            Assert.Equal(400, await api.SendAsync(api.Token, "PUT", path, JsonNode.Parse(body)).StatusAsync());
    }

    [Fact]
    public async Task Limits_AreAppliedAndExported()
    {
        const string Route = "/api/v1/appliance";
        const string Limit = """{ "services": ["shop-*", "shop"], "hosts": ["*.SHOP.test"] }""";
        await using var api = await StartAsync();
        var document = JsonNode.Parse($$"""
            {
              "users": [{ "name": "anna", "role": "operator", "password": "{{Password}}", "limit": {{Limit}} }],
              "signIn": { "singleSignOn": { "issuer": "https://id.test", "clientId": "ha",
                "groups": [{ "group": "shop", "role": "operator", "limit": {{Limit}} }] } }
            }
            """)!;

        await api.SendAsync(api.Token, "PUT", Route, document).ReadAsync<ApplyResult>();
        var export = await api.SendAsync(api.Token, "GET", Route).ReadAsync<ApplianceDocument>();
        var again = await api.SendAsync(api.Token, "PUT", Route, document).ReadAsync<ApplyResult>();
        document["users"]![0]!["limit"] = new JsonObject { ["remove"] = true };
        var lifted = await api.SendAsync(api.Token, "PUT", $"{Route}?preview=true", document).ReadAsync<ApplyResult>();

        Assert.Equal((Shop, Shop), (export.Users!.Value[0].Limit, export.SignIn!.SingleSignOn!.Groups[0].Limit));
        Assert.False(again.Changed);
        Assert.Equal(RiskKind.Users, Assert.Single(lifted.Risks).Kind);
    }

    [GeneratedRegex("{[^}]+}", RegexOptions.None, 1000)]
    private static partial Regex Parameter();

    private static HttpRequestMessage Request(RouteEndpoint endpoint, string? operation, string method, string name)
    {
        var escaped = Uri.EscapeDataString(name);
        var query = operation switch
        {
            "listRequests" or "exportRequests" or "listTopClients" or "listServiceTrends" => $"?service={escaped}",
            "getStatistics" => $"?subject=service:{escaped}",
            _ => "",
        };
        var body = operation switch
        {
            "createService" or "putService" => $$"""{"id":"{{name}}"}""",
            "silenceService" => """{"until":"2100-01-01T00:00:00Z"}""",
            _ => "{}",
        };
        return new(new(method), Parameter().Replace(endpoint.RoutePattern.RawText!, escaped) + query)
        {
            Content = method is "PUT" or "POST" ? new StringContent(body, null, "application/json") : null,
        };
    }

    private static Task<Person> AddTokenAsync(ApiApplication api) => api.SendAsync(api.Token, "POST", Tokens,
        new PersonSettings { Name = "team", Rights = [Right.Operate], Limit = Shop }).ReadAsync<Person>();

    private static Task<Person> ChangeAsync(ApiApplication api, PersonSettings settings) =>
        api.SendAsync(api.Token, "PUT", $"{Tokens}/team", settings).ReadAsync<Person>();

    private static HaproxyBackend Backend(string id) => new()
    {
        Name = $"ha.{id}", Mode = "http", Algorithm = "roundrobin", IsUp = true, ActiveServers = 0, BackupServers = 0,
        Queued = 0, LastChangeSeconds = 0, DowntimeSeconds = 0, Servers = [],
        Traffic = new()
        {
            Sessions = 0, SessionsMax = 0, SessionsTotal = 0, SessionRate = 0, BytesIn = 0, BytesOut = 0,
            DeniedRequests = 0, DeniedResponses = 0, RequestErrors = 0, ConnectionErrors = 0, ResponseErrors = 0,
            Retries = 0, Redispatches = 0, Responses = [0, 0, 0, 0, 0, 0],
        },
    };

    private static ClusterSnapshot Cluster() => Sample.Cluster() with
    {
        Warnings = [$"{Other} has a warning"],
        Services = [.. Ids.Select(static id => new ServiceSnapshot(id, "haproxy", [], 1))],
        DownServers = [.. Ids.Select(static id => new DownServer("s1", "haproxy", $"ha.{id}", "one"))],
        EmptyBackends = [.. Ids.Select(static id => new EmptyBackend("s1", "haproxy", $"ha.{id}"))],
        ServiceFindings = [new("s1", "haproxy", ServiceFinding.NoListener, Other, "") { Services = [.. Ids] }],
        Operations = [Sample.Operation(Other) with { Actor = "ben", Title = $"drain {Other}" }],
    };

    private Task<ApiApplication> StartAsync() => ApiApplication.StartAsync(before: api =>
    {
        api.Agent.Show(Cluster());
        api.Agent.OnLoadBalancer = RespondAsync;
        api.Agent.Haproxies =
        [
            new()
            {
                Resource = "haproxy", Node = "s1", At = Sample.Noon, IsRunning = true,
                Configuration = new("/etc/haproxy/haproxy.cfg", null, Other, null), Backends = [.. Ids.Select(Backend)],
            },
        ];
    });

    private async Task<ControlReply> RespondAsync(ControlRequest request)
    {
        var reply = await SampleLoadBalancer.RespondAsync(request);
        if (request.Services is { Action: not (ServiceAction.List or ServiceAction.ListAccess) })
            changes.Enqueue(request);
        return reply with
        {
            Services = reply.Services is [var shop] ? [shop, shop with { Service = new() { Id = Other } }] : null,
            Certificates = reply.Certificates is [var first]
                ? [first with { Services = [.. Ids] }, first with { Name = Other, Names = [$"{Other}.test"] }] : null,
            AccessLists =
            [
                new() { List = new() { Id = "staff", Access = new() }, Tag = "1", Services = [.. Ids] },
                new() { List = new() { Id = Other, Access = new() }, Tag = "1", Services = [Other] },
            ],
        };
    }
}
