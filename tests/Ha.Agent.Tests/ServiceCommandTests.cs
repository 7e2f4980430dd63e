using Ha.Agent.Commands;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Control;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.ScriptedAgent;

namespace Ha.Agent.Tests;

/// <summary>The requests and exit codes of <c>ha-agent service</c>.</summary>
public sealed class ServiceCommandTests
{
    private static readonly ServiceDefinition Shop = new()
    {
        Id = "shop", Listen = ["192.0.2.1:80"], Servers = [new() { Address = "a:80" }, new() { Address = "b:80" }],
        Check = new() { Type = ServerCheckType.Http, Path = "/", Rise = 5 }, RateLimit = new() { Limit = 9 },
        BackendLines = ["retries 5"], MaintenancePage = "<p>Später</p>",
    };

    private static readonly ControlReply Listed = new()
    {
        Id = 0,
        Services = [new() { Service = Shop, Tag = "t1", Resource = "lb", Backend = "b", ServerNames = ["a", "b"] }],
    };

    [Fact]
    public async Task RoutingAndAccessOptions_SetTheirFields()
    {
        await using var agent = new ScriptedAgent(Succeeded);

        Assert.Equal(0, agent.Run("service add shop --strip-path --add-path /app --server-protocol http2 --hsts host "
            + "--redirect-to https://a.test --redirect-status 301 --trusted-proxy 10.0.0.0/8 --trusted-proxy-header A "
            + "--request-log full --basic-auth -", input: "echo anna:secret").Code);

        AssertSent(agent, null, new()
        {
            Id = "shop", StripPath = true, AddPath = "/app", ServerProtocol = ServerProtocol.Http2,
            Hsts = HstsScope.Host, RedirectTo = "https://a.test", RedirectStatus = 301,
            TrustedProxies = new() { Networks = ["10.0.0.0/8"], Header = "A" }, RequestLog = RequestLogMode.Full,
            BasicAuth = new() { Users = [new() { Name = "anna", Password = "secret" }] },
        });
    }

    [Fact]
    public async Task Options_OverrideTheTemplate()
    {
        await using var agent = new ScriptedAgent(Succeeded);

        Assert.Equal(0, agent.Run("service add shop --template web --listen 192.0.2.1:80 --check-path /up "
            + "--server a:80 --server b:443,weight=0,backup,tls=verified "
            + "--balance leastConnections --rate-limit 5/1s").Code);

        AssertSent(agent, null, ServiceTemplates.All[0].Service with
        {
            Id = "shop", Listen = Shop.Listen, Check = new() { Type = ServerCheckType.Http, Path = "/up" },
            Balance = BalanceMethod.LeastConnections, RateLimit = new() { Limit = 5, Period = "1s" },
            Servers =
                [Shop.Servers[0], new() { Address = "b:443", Weight = 0, Backup = true, Tls = ServerTls.Verified }],
        });
    }

    [Fact]
    public async Task Set_ChangesOnlyTheNamedFields_OfTheVersionThatItRead()
    {
        await using var agent = new ScriptedAgent(Listed, Succeeded);

        Assert.Equal(0, agent.Run("service set shop --check tcp --maintenance on --unset rate-limit").Code);

        AssertSent(agent, "t1",
            Shop with { Check = new() { Type = ServerCheckType.Tcp, Rise = 5 }, Maintenance = true, RateLimit = null });
    }

    [Theory]
    [InlineData("a")]
    [InlineData("a:80")]
    public async Task Server_IsRemovedByNameOrAddress(string server)
    {
        await using var agent = new ScriptedAgent(Listed, Succeeded);

        Assert.Equal(0, new ServiceCommand(agent.Client, dryRun: false).RemoveServer("shop", server));

        AssertSent(agent, "t1", Shop with { Servers = [Shop.Servers[1]] });
    }

    [Fact]
    public async Task DuplicateOrUnknownServer_IsRejected()
    {
        await using var agent = new ScriptedAgent(Listed);
        var command = new ServiceCommand(agent.Client, dryRun: false);

        Assert.Throws<CommandException>(() => command.AddServer("shop", Shop.Servers[0]));
        Assert.Throws<CommandException>(() => command.RemoveServer("shop", "c:80"));
        Assert.Throws<CommandException>(() => ServiceOptions.ParseServer("a:80,b:80"));
    }

    [Fact]
    public async Task DryRun_PrintsTheDifference_AndFailsIfHaproxyRejectsIt()
    {
        var preview = new ServicePreview
        {
            Path = "/services.cfg", Generated = "backend shop\n", Lines = [new(null, 1, "backend shop")],
            Errors = [new() { Node = "s1", Message = "bad" }],
        };
        await using var agent = new ScriptedAgent(new ControlReply { Id = 0, Preview = preview });

        var (code, output, _) = agent.Run("service add shop --file - --dry-run", "echo {}");

        Assert.Equal(ExitCode.Configuration, code);
        Assert.True(Assert.Single(agent.Requests).Services!.Preview);
        Assert.Contains("+backend shop", output.Split('\n'));
        Assert.DoesNotContain("backend shop", output.Split('\n'));
        Assert.Contains(
            "backend shop", agent.Run("service add shop --file - --dry-run --generated", "echo {}").Output.Split('\n'));
    }

    [Theory]
    [InlineData("/listen/0", "--listen: ")]
    [InlineData("/servers/1/address", "--server: ")]
    [InlineData("/check/path", "--check-path: ")]
    [InlineData("/accessList", "--access-list: ")]
    [InlineData("/acme/email", "--email: ")]
    [InlineData("/requestHeaders/0/name", "requestHeaders[0].name: ")]
    [InlineData("/id", "")]
    public async Task InputError_IsPrintedOnce_WithItsOption(string pointer, string place)
    {
        await using var agent = new ScriptedAgent(new ControlReply
        {
            Id = 0,
            Rejection = new() { Kind = ChangeRejectionKind.Invalid, Detail = "why", Errors = [new(pointer, "why")] },
        });

        var (code, _, error) = agent.Run("service add shop");

        Assert.Equal((ExitCode.Configuration, $"ha-agent: rejected (invalid): {place}why"), (code, error.Trim()));
    }

    [Theory]
    [InlineData("--listen 192.0.2.1:443", null, true)]
    [InlineData("--listen 192.0.2.1:443 --redirect-to-https off", null, false)]
    [InlineData("--redirect-to-https off", false, false)]
    [InlineData("", null, false)]
    public async Task SiteThatLeavesPort80Unasked_GetsANote(string options, bool? sent, bool isNoted)
    {
        await using var agent = new ScriptedAgent(Succeeded);

        var error = agent.Run($"service add shop --certificate shop {options}").Error;

        Assert.Equal((sent, isNoted), (agent.Requests.Last().Services!.Service!.RedirectToHttps,
            error.Contains("--redirect-to-https", StringComparison.Ordinal)));
    }

    [Fact]
    public void AbsentAgent_SuggestsSetup_OnlyWithoutAConfiguration()
    {
        using var folder = new TemporaryFolder();
        string Explain() => Verbs.Explain(
            new NotRunningException("absent"), AgentPaths.Default with { ConfigDirectory = folder.Path }, []);

        Assert.Contains("ha-agent setup", Explain(), StringComparison.Ordinal);
        File.WriteAllText(folder.File("ha.cf"), "");
        Assert.Equal("absent", Explain());
    }

    [Fact]
    public async Task OutputOfShow_IsAcceptedAsAFile()
    {
        await using var agent = new ScriptedAgent(Listed, Succeeded);

        Assert.Equal((0, 0), (agent.Run("service show shop >f").Code, agent.Run("service set shop --file f").Code));

        AssertSent(agent, null, Shop);
    }

    [Theory]
    [InlineData("""{"alow":["10.0.0.0/8"]}""", "alow")]
    [InlineData("""{"deny":["10.0.0.0/8"],"deny":[]}""", "deny")]
    [InlineData("""{"servers":[{"weight":1}]}""", "servers[0]")]
    [InlineData("""{"listen":null}""", "listen")]
    [InlineData("""{"id":"other"}""", "other")]
    [InlineData("{\n,", "shop.json:2")]
    [InlineData("[]", "shop.json")]
    public void InvalidFile_IsReportedWithItsPlace(string json, string place)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder.File("shop.json"), json);

        var error = Assert.Throws<CommandException>(() => ServiceFileJson.Read(folder.File("shop.json"), "shop"));

        Assert.Contains(place, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void OutputOfShowAsJson_IsReadAsItsDefinition()
    {
        using var folder = new TemporaryFolder();
        var file = folder.File("shop.json");
        File.WriteAllText(file, $$"""{ "service": {{ServiceFileJson.Write(Shop)}}, "tag": "1" }""");

        Assert.Equal(ServiceFileJson.Write(Shop), ServiceFileJson.Write(ServiceFileJson.Read(file, Shop.Id)));
    }

    [Fact]
    public async Task ConfigurationWithOtherServices_FailsWithItsRollout_EvenIfItIsRevertedAlready()
    {
        await using var agent = new ScriptedAgent(new() { Id = 0, History = [View(3), View(2, Shop), View(1)] },
            new() { Id = 0, Configuration = View(1) }, new() { Id = 0, Configuration = View(2, Shop) },
            Reply(RolloutState.RolledBack));

        Assert.Equal(ExitCode.Failed, ServicesRollout.Follow(agent.Client, "1.0", inMaintenance: false));

        Assert.Equal(["1.0", "2.0"], agent.Requests.Select(sent => sent.Version).OfType<string>());
        Assert.Equal(RecentRollouts.IdOf("lb", new(2, 0)), agent.Requests.Last().Files!.RolloutId);

        static ConfigurationView View(int epoch, params ServiceDefinition[] services) => new()
        {
            Version = $"{epoch}.0", Hash = "", Actor = "", At = default, Reason = "",
            Document = ConfigurationText.Write(new ConfigurationDocument
            {
                Version = new(epoch, 0), Services = [.. services],
                Resources = [new() { Id = "lb", Type = "builtin:haproxy" }],
            }),
        };
    }

    private static void AssertSent(ScriptedAgent agent, string? tag, ServiceDefinition expected)
    {
        var sent = agent.Requests.Last().Services!;
        Assert.Equal((tag, ServiceFileJson.Write(expected)),
            (sent.ExpectedTag, ServiceFileJson.Write(sent.Service!)));
    }
}
