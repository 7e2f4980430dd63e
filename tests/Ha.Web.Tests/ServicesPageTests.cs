using Ha.Tests;
using static Ha.Web.Tests.SampleLoadBalancer;

namespace Ha.Web.Tests;

public sealed class ServicesPageTests(Browser browser, DashboardSite site) : LoadBalancerScenario(browser, site)
{
    [Fact]
    public async Task FirstService_IsReviewedAndRolledOut()
    {
        Balancer.Services = [];
        await StartAsync("/services");
        await AssertUsableAsync("services empty", "#add-service");
        First.Haproxy = Second.Haproxy = [On("s1", []) with { Frontends = [] }];
        await Page.GotoAsync("/");
        await AssertUsableAsync("overview without frontend", "#first-service");
        await Page.ClickAsync("#first-service");

        await Page.FillAsync("#service-id", "shop");
        await Page.SelectOptionAsync("#service-listen-0", "new");
        await Page.FillAsync("#service-listen-0-address", "192.168.1.101");
        await Page.CheckAsync("#service-certificate-shop");
        await Page.FillAsync("#service-servers-0-address", "10.0.0.11:80");
        await Page.ClickAsync("#add-server");
        await Page.FillAsync("#service-servers-1-address", "10.0.0.12:80");
        await AssertUsableAsync("service form", "#service-redirectToHttps");
        await Page.ClickAsync("#service-review");
        await AssertUsableAsync("service review", "#change-diff .added");
        await Expect("#change-checks li:first-child").ToHaveAttributeAsync("data-server-state", "down");
        await Page.FillAsync("#change-reason", "launch");
        var change = await ApplyAsync();

        var service = change.As<ServiceDefinition>();
        Assert.Equal("POST /api/v1/services?reason=launch", change.Request);
        Assert.Equal("192.168.1.101:443", Assert.Single(service.Listen));
        Assert.Equal(["10.0.0.11:80", "10.0.0.12:80"], service.Servers.Select(server => server.Address));
        Assert.True(service.RedirectToHttps);
        await Page.AssertUrlAsync("/services$");
    }

    [Fact]
    public async Task Review_ListsTheRisks_AndItsButtonConfirmsThem()
    {
        Balancer.Preview = Preview with
        {
            BaseVersion = "4.0",
            Risks = [new(RiskKind.Public, "services/shop", "anyone", "shop.test", "Anyone can use shop.test.")],
        };
        await StartAsync("/services/edit?id=shop");
        await Page.ClickAsync("#service-review");
        await AssertUsableAsync("service review with risks", "#risks [data-risk=public]");

        Assert.Equal("PUT /api/v1/services/shop?confirm=true&baseVersion=4.0", (await ApplyAsync()).Request);
    }

    [Fact]
    public async Task ForwardedTemplate_SendsOnlyTheFieldsOfItsMode()
    {
        await StartAsync("/services/new");
        await Page.FillAsync("#service-id", "logs");
        await Page.FillAsync("#service-hosts", "logs.test");
        await Page.GetByText("Syslog", new() { Exact = true }).ClickAsync();
        await Page.FillAsync("#service-servers-0-address", "10.0.0.11:514");
        await Page.UncheckAsync("#service-mirror");
        await AssertUsableAsync("service form forward", "#mode-advice");
        await Page.ClickAsync("#service-review");

        Assert.True((await ApplyAsync()).As<ServiceDefinition>() is
        {
            Mode: ServiceMode.Forward, Protocol: ForwardedProtocol.Udp, Mirror: false, PreserveClientAddress: true,
            Check: null, Hosts: [], Persistence: null,
        });
    }

    [Fact]
    public async Task Input_SurvivesInvalidFieldsAnEditConflictAndAFailedRollout()
    {
        var networks = Enumerable.Range(0, 4000).Select(index => $"10.{index / 256}.{index % 256}.0/24").ToList();
        await StartAsync("/services/edit?id=shop");
        await Page.Locator("#service-deny")
            .EvaluateAsync("(field, text) => field.value = text", string.Join(' ', networks));

        Balancer.Rejection =
            FakeApi.Problem(422, "Invalid", "", new("/deny/7", "[a] is bad"), new("/other", "unknown"));
        await Page.ClickAsync("#service-review");
        await Expect("#service-deny").ToBeFocusedAsync();
        await Expect("#service-deny-error").ToHaveTextAsync("[a] is bad");
        Assert.Equal("none", await Page.Locator("#service-deny-error").EvaluateAsync<string>(
            "error => getComputedStyle(error, '::first-letter').textTransform"));
        await Expect("#form-errors [data-pointer='/other']").ToHaveTextAsync("Other: unknown");
        await Page.EvaluateAsync("document.querySelectorAll('details').forEach(section => section.open = true)");
        await Page.ClickAsync("#add-request-header");
        await Page.FillAsync("#service-requestHeaders-0-name", "X-Site");
        await AssertUsableAsync("service errors", "#form-errors");

        Balancer.Rejection = FakeApi.Problem(412, "Outdated", "");
        await Page.ClickAsync("#service-review");
        await Expect("#form-compare").ToBeVisibleAsync();
        (Balancer.Rejection, Balancer.Services) = (null, [Services[0] with { Tag = "t2" }]);
        Balancer.Rollout = Rollout(RolloutState.RolledBack, StepState.Failed);
        await Page.ClickAsync("#form-compare");
        await ApplyAsync("rolledBack");

        Balancer.Rollout = Rollout(RolloutState.Succeeded, StepState.Succeeded);
        await Page.ClickAsync("#service-review");
        var change = await ApplyAsync();
        Assert.Equal(("PUT /api/v1/services/shop", "t2"), (change.Request, change.Precondition));
        Assert.Equal(networks, change.As<ServiceDefinition>().Deny);
    }

    [Fact]
    public async Task ChangeThatMakesASiteWorse_ShowsTheEvidence_AndIsForcedOnlyByItsOwnButton()
    {
        var worse = new FileError { Node = "s2", Message = "gave 200, and would give 503", IsRegression = true };
        Balancer.Preview = Balancer.Preview with { Errors = [worse] };
        await StartAsync("/services/edit?id=shop");

        await Page.ClickAsync("#service-review");
        await Expect("#change").ToContainTextAsync(worse.Message);
        await Expect("#change-apply").ToHaveCountAsync(0);
        await Page.CheckAsync("#change-accept");
        await Page.ClickAsync("#change-force");

        await Expect("#change-rollout").ToHaveAttributeAsync("data-state", "succeeded");
        Assert.Equal("PUT /api/v1/services/shop?force=true", Assert.Single(Balancer.Changes).Request);
    }

    [Fact]
    public async Task Removal_IsFollowedOnAnotherNodeWhenTheApiFails()
    {
        Balancer.Rollout = Rollout(RolloutState.Running, StepState.Running);
        await StartAsync("/services");
        await AssertUsableAsync("services", "[data-service=api] [data-server-state=down]");
        await Page.ClickAsync("#edit-service-wiki");
        await Page.ClickAsync("#service-remove");
        await Page.ClickAsync("#change-apply");
        await AssertUsableAsync("rollout", "#change-rollout [data-node=s2]");

        await First.DisposeAsync();
        Balancer.Rollout = Rollout(RolloutState.Succeeded, StepState.Succeeded);

        await Expect("#change-rollout").ToHaveAttributeAsync("data-state", "succeeded");
        Assert.Equal("DELETE /api/v1/services/wiki", Assert.Single(Balancer.Changes).Request);
    }

    [Fact]
    public async Task Duplicate_GetsItsCertificateAndPassword_WithoutLeavingTheForm()
    {
        await StartAsync("/services");
        await Page.ClickAsync("#show-wiki");
        await Page.ClickAsync("#duplicate-service");
        await Expect("#service-id").ToHaveValueAsync("wiki-copy");
        await Page.FillAsync("#service-hosts", "docs.example.com");
        await Page.ClickAsync("#order-certificate");
        await Page.FillAsync("#service-acme-email", "ops@example.com");
        await Page.SelectOptionAsync("#service-acme-challenge", "http");
        await Page.CheckAsync("#service-acme-acceptTerms");
        await AssertUsableAsync("service order", "#order-review");
        await Page.ClickAsync("#order-review");
        var order = await ApplyAsync();
        Assert.Equal(("PUT /api/v1/certificates/wiki-copy", "docs.example.com"),
            (order.Request, order.As<CertificateSettings>().Names.Single()));

        await Expect("#service-certificate-wiki-copy").ToBeCheckedAsync();
        await Page.ClickAsync("#section-access summary");
        await Page.ClickAsync("#add-user");
        await Page.FillAsync("#service-basicAuth-users-0-name", "anna");
        await Page.FillAsync("#service-basicAuth-users-0-password", "secret");
        await Page.SelectOptionAsync("#service-target", "True");
        await Page.FillAsync("#service-redirectTo", "https://example.com");
        await AssertUsableAsync("service redirect", "#service-redirectStatus");
        await Page.ClickAsync("#service-review");
        await Expect("#change-summary").ToContainTextAsync("https://docs.example.com");

        var service = (await ApplyAsync()).As<ServiceDefinition>();
        Assert.True(service is { RedirectTo: "https://example.com", Servers: [] });
        Assert.Equal("secret", service.BasicAuth?.Users.Single().Password);
    }

    [Fact]
    public async Task Review_SubmitsAnOpenOrderFirst_AndThenThePathRules()
    {
        await StartAsync("/services/new");
        await Page.FillAsync("#service-id", "docs");
        await Page.FillAsync("#service-hosts", "docs.example.com");
        await Page.FillAsync("#service-servers-0-address", "10.0.0.1:80");
        await Page.ClickAsync("#section-access summary");
        await Page.ClickAsync("#section-rules summary");
        await Page.ClickAsync("#add-path-rule");
        await Page.FillAsync("#service-pathRules-0-path", "/admin");
        await Page.SelectOptionAsync("#service-pathRules-0-public", "added");
        await Page.SelectOptionAsync("#service-pathRules-0-access-accessList", "staff");
        await Page.SelectOptionAsync("#service-pathRules-0-target", "servers");
        await Page.FillAsync("#service-pathRules-0-servers-0-address", "10.0.0.2:80");
        await AssertUsableAsync("service path rule", "#add-path-rule");
        await Page.ClickAsync("#order-certificate");
        await Page.FillAsync("#service-acme-email", "ops@example.com");
        await Page.SelectOptionAsync("#service-acme-challenge", "http");
        await Page.CheckAsync("#service-acme-acceptTerms");

        await Page.ClickAsync("#service-review");

        Assert.Equal("PUT /api/v1/certificates/docs", (await ApplyAsync()).Request);
        await Expect("#change-summary").ToContainTextAsync("https://docs.example.com");
        Assert.True((await ApplyAsync()).As<ServiceDefinition>() is
            { Certificates: ["docs"], PathRules: [{ Path: "/admin", Access.AccessList: "staff", Servers: [_] }] });
    }

    [Fact]
    public async Task AccessList_IsAddedWithANetworkOrSingleSignOn()
    {
        await StartAsync("/services");
        await Page.ClickAsync("#add-access-list");
        await Page.FillAsync("#list-id", "home");
        await Page.FillAsync("#list-access-forwardAuth-url", "http://10.0.0.20:4180");
        await Page.FillAsync("#list-access-allow", "10.0.0.0/8, fd00::/8");
        await Page.SelectOptionAsync("#list-access-satisfy", "any");
        await AssertUsableAsync("access list", "#list-review");
        await Page.ClickAsync("#list-review");

        Assert.True((await ApplyAsync()).As<AccessList>() is
            { Id: "home", Access: { Allow.Length: 2, Satisfy: SatisfyMode.Any, ForwardAuth: not null } });
    }

    [Fact]
    public async Task RequestLog_FollowsNewRequests_AndIsSearchedAndPaged()
    {
        var request = new LoggedRequest
        {
            At = DateTimeOffset.UtcNow, Node = "s1", Client = "203.0.113.7", Method = "GET", Host = "shop.example.com",
            Path = "/<b>cart</b>?***", Status = 200, Server = "10.0.0.11:80", Bytes = 5120, ConnectMs = 0,
            ResponseMs = 12, TotalMs = 14,
        };
        var failed = request with
        {
            At = request.At.AddSeconds(1), Node = "s2", Client = "2001:db8:85a3::8a2e:370:7334", Status = 502,
            Path = "/" + new string('x', 200), ResponseMs = null, Termination = "SH", Outcome = "the server closed",
        };
        await StartAsync("/services");
        await Page.ClickAsync("#show-shop");
        await Page.ClickAsync("#service-log");
        await AssertUsableAsync("request log empty", ".list-empty");

        Balancer.Search = query => query.ContainsKey("to") ? new() { Items = [request with { Status = 304 }] }
            : query["text"] == "cart" ? new() { Items = [request], NextLink = "next" }
            : new() { Items = [failed, request], Skipped = 12 };
        await AssertUsableAsync("request log", "[data-status='502']");
        await Expect("#log-sampled").ToBeVisibleAsync();
        await Page.FillAsync("#log-text", "cart");
        await Page.Keyboard.PressAsync("Enter");
        await Expect("[data-status='502']").ToHaveCountAsync(0);
        await Page.ClickAsync("#log-older");

        await Expect("[data-status='304']").ToContainTextAsync("/<b>cart</b>");
        await Expect("#log-live").Not.ToBeCheckedAsync();
    }

    [Fact]
    public async Task AThousandServices_ArePagedAndSearchable()
    {
        Balancer.Services = [.. Enumerable.Range(1, 1000).Select(number => Status(Service($"site{number}", 80, 10)))];
        await StartAsync("/services");
        await Page.ClickAsync(".list-pager button:enabled");
        await Expect("[data-service=site26]").ToBeVisibleAsync();
        await Expect("[data-service]").ToHaveCountAsync(25);

        await Page.FillAsync("#service-search", "site499");

        await Expect("[data-service]").ToHaveCountAsync(1);
        await Expect("[data-service=site499] [data-server-state=down]").ToBeVisibleAsync();
    }

    [Fact]
    public async Task Form_FollowsPermissionsAndStaleState()
    {
        First.Caller = Second.Caller = new Caller("carla", [Right.Read, Right.Operate]);
        await StartAsync("/services/edit?id=shop");
        await Page.FillAsync("#service-hosts", "typed.example.com");
        await Expect("#service-listen-0 option[value=new]").ToHaveCountAsync(0);
        await Expect("#service-backendLines").Not.ToBeEditableAsync();

        First.AgentRuns = Second.AgentRuns = false;
        await Expect("#service-review").ToBeDisabledAsync();
        First.AgentRuns = Second.AgentRuns = true;
        First.Caller = Second.Caller = new Caller("carla", [Right.Read]);

        await Expect("#service-hosts").ToBeDisabledAsync();
        await Expect("#service-hosts").ToHaveValueAsync("typed.example.com");
    }

    [Fact]
    public async Task VirtualServers_ShowTheirRealServers()
    {
        var up = new RealServerStatus
        {
            Address = "10.0.0.31:53", Forwarding = ForwardingMethod.Direct, IsUp = true, Weight = 2,
            InactiveConnections = 40,
        };
        var dns = new VirtualServerStatus
        {
            Id = "dns", Node = "s1", Address = "192.168.1.100:53", Protocol = TransportProtocol.Udp, Scheduler = "wrr",
            IsActive = true,
            Servers =
                [up, up with { Address = "10.0.0.32:53", IsUp = false, Weight = 0, Detail = "timed out after 2 s" }],
        };
        await StartAsync("/services");

        await ShowAsync(SampleHaproxy.Cluster(DateTimeOffset.UtcNow) with { VirtualServers = [dns] });

        await Expect("[data-virtual-server=dns] [data-up=false]").ToContainTextAsync("10.0.0.32:53");
        await AssertUsableAsync("virtual servers", "[data-virtual-server=dns] [data-up=true]");
    }
}
