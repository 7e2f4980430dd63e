using System.Collections.Immutable;
using System.Diagnostics;
using Ha.Agent.LoadBalancing.Requests;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Tests;
using static Ha.Agent.Tests.LocalInstall.InstalledServices;
using static Ha.Agent.Tests.LocalInstall.RehearsedNode;

namespace Ha.Agent.Tests.LocalInstall;

public sealed class RehearsalTests(ITestOutputHelper output)
{
    private static readonly ServiceDefinition Web = Site("web", 80, 9101), Other = Site("other", 80, 9102);
    private static readonly ServiceDefinition Shop = Site("shop", 443, 9101) with { Certificates = ["shop.test"] };
    private static readonly ServiceDefinition Tcp = Site("tcp", 5432, 9877) with { Mode = ServiceMode.Tcp, Hosts = [] };
    private static readonly ServiceDefinition Down = Site("down", 80, 9999), Flaky = Site("flaky", 80, 9666);

    [Fact]
    public void WrongServerOrScheme_IsFoundWithoutAnInstallation()
    {
        ImmutableArray<ServiceDefinition> all = [Web, Shop, Tcp];
        using var node = new RehearsedNode(all);
        ServiceDefinition[] mistakes =
        [
            .. from service in all
            from server in (ServiceServer[])
            [
                Server(9999), new() { Address = "127.0.0.9:9101" }, service.Servers[0] with { Weight = 0 },
                service.Servers[0] with { Tls = ServerTls.Unverified },
            ]
            select service with { Servers = [server] },
            Web with { Servers = [Server(9101), Server(9999)] }, Web with { Servers = [Server(9101), Server(9111)] },
            Web with { Servers = [Server(9553)] }, Web with { SendProxy = ProxyProtocol.V2 },
            Web with { ServerProtocol = ServerProtocol.Http2 },
            Web with { Check = new() { Type = ServerCheckType.Http, Path = "/helth" } },
            Web with { PathRules = [new() { Path = "/api", Servers = [Server(9999)] }] },
            Web with { Certificates = ["shop.test"] }, Shop with { Certificates = [] },
        ];

        Assert.All(mistakes, mistake => Assert.True(Assert.Single(node.Foresee(With(all, mistake))).IsRegression));
    }

    [Fact]
    public void ServerThatFailsItsFirstCheck_IsShownAsDown()
    {
        using var node = new RehearsedNode([Web]);
        var haproxy = new LocalHaproxy(node.Bench.Settings, node.Bench.Settings.Generated, []);
        var service = Site("web", 80, 9101, 9111) with { Check = new() { Type = ServerCheckType.Http } };

        var servers = node.Bench.Host.Run(() =>
            new CheckTrial(new(null, null)).Run(haproxy, service, new("", static name => name, "")));

        Assert.Equal([HaproxyServerState.Up, HaproxyServerState.Down], servers.Select(static server => server.State));
    }

    [Fact]
    public void WorseResponse_IsFoundAfterTheInstallation()
    {
        ImmutableArray<ServiceDefinition> all = [Web, Other, Shop];
        using var node = new RehearsedNode(all);
        (ServiceDefinition Mistake, string Url)[] cases =
        [
            (Other with { FrontendLines = ["http-request set-header Host internal.test"] }, "http://web.test/"),
            (Other with { FrontendLines = ["http-request deny"] }, "http://web.test/"),
            (Other with { FrontendLines = ["http-request redirect scheme https"] }, "http://web.test/"),
            (Web with { AddPath = "/typo" }, "http://web.test/"),
            (Site("api", 80, 9999) with { Hosts = Web.Hosts, Paths = ["/api"] }, "http://web.test/api"),
            (Shop with { Certificates = ["other.test"] }, "https://shop.test/"),
        ];

        Assert.All(cases, one => Assert.Contains(node.Try(With(all, one.Mistake)),
            error => error.IsRegression == true && error.Message.StartsWith(one.Url, StringComparison.Ordinal)));
    }

    [Fact]
    public void CertificateOfAPrivateAuthority_IsReplacedOnlyByOneThatItsClientsAccept()
    {
        var nameless = Shop with { Id = "any", Listen = [$"{Vip}:8443"], Hosts = [], Certificates = ["stranger"] };
        using var node = new RehearsedNode(
            [Shop, nameless, Shop with { Id = "new", Listen = [$"{Vip}:444"], Certificates = ["self-signed"] }]);

        Assert.Equal(["renewed"], Replacements.Where(name => node.Replace("shop.test", name).IsEmpty));
        Assert.True(Assert.Single(node.Replace("stranger", "self-signed")).IsRegression);
        Assert.Empty(node.Replace("self-signed", "stranger"));

        File.WriteAllText(node.Bench.File("trusted.pem"), Stranger.Root.ExportCertificatePem());
        node.SendHere = Child(AgentProgram.Path, $"SSL_CERT_FILE={node.Bench.File("trusted.pem")}").Send;
        Assert.Empty(node.Replace("shop.test", "stranger"));
    }

    [Fact]
    public void Redirects_AreFollowedWithinTheServices()
    {
        var old = Site("old", 80) with { RedirectTo = "http://web.test" };
        var looping = Site("looping", 80, 9310);
        ImmutableArray<ServiceDefinition> all = [Web, Shop, old, looping, Other with { Maintenance = true }];
        using var node = new RehearsedNode(all);
        ServiceDefinition[] mistakes =
        [
            Web with { Servers = [], RedirectTo = "http://old.test" }, Web with { Servers = [Server(9310)] },
            old with { RedirectTo = "http://old.test/new" },
        ];
        ServiceDefinition[] changes =
        [
            Web with { Servers = [], RedirectTo = "https://shop.test" }, Web with { Servers = [Server(9302)] },
            old with { RedirectTo = "http://elsewhere.test" }, looping with { Compression = true },
            Web with { Maintenance = true },
        ];

        Assert.All(mistakes, one => Assert.Contains(node.Try(With(all, one)), static end => end.IsRegression == true));
        Assert.All(changes, one => Assert.Empty(node.Try(With(all, one))));
        Assert.True(Assert.Single(node.Try(With(With(all, Shop with { Paths = ["/api"] }),
            old with { RedirectTo = "https://shop.test" }))).IsRegression);
    }

    [Fact]
    public void ServiceInMaintenance_KeepsWorkingServers_AndARepairAwaitsNoSilentOne()
    {
        ImmutableArray<ServiceDefinition> all = [Web with { Maintenance = true }, Site("silent", 80, 9444)];
        using var node = new RehearsedNode(all);

        Assert.NotEmpty(node.Foresee(With(all, all[0] with { Servers = [Server(9999)] })));
        var clock = Stopwatch.StartNew();
        Assert.Empty(node.Foresee(With(all, Site("silent", 80, 9101))));
        Assert.InRange(clock.Elapsed, TimeSpan.Zero, RequestAttempt.Limit * 0.9);
    }

    [Fact]
    public void ServiceOrSpareThatHadNoClients_CannotGetThoseOfAWorkingSite()
    {
        var wild = Other with { Hosts = ["*.wild.test"] };
        ImmutableArray<ServiceDefinition> all =
            [Web with { Servers = [Server(9101), Server(9553) with { Weight = 0 }] }, wild, Down];
        using var node = new RehearsedNode(all);

        Assert.NotEmpty(node.Foresee(With(all, Web with { Servers = [Server(9101), Server(9553)] })));
        Assert.NotEmpty(node.Try(With(all, Down with { Hosts = ["down.test", "a.wild.test"] })));
    }

    [Fact]
    public void StatedChange_NewServiceOrRepair_Passes_WhateverOtherServersDo()
    {
        ImmutableArray<ServiceDefinition> all = [Web, Shop, Tcp, Down, Flaky];
        using var node = new RehearsedNode(all);
        ServiceDefinition[] changes =
        [
            Web with { Servers = [Server(9102), Server(9999) with { Weight = 0 }] },
            Web with { Hosts = ["new.test"] }, Web with { Maintenance = true }, Web with { Allow = ["192.0.2.0/24"] },
            Web with { Servers = [], RedirectTo = "https://shop.test" },
            Web with { Listen = [$"{Vip}:443"], Certificates = ["shop.test"], RedirectToHttps = true },
            Web with { FrontendLines = ["http-request set-header X-Seen 1"] },
            Tcp with { Servers = [Server(9102)] }, Tcp with { Deny = ["0.0.0.0/0"] }, Site("new", 80, 9999),
            Down with { Servers = [Server(9998)] }, Down with { Servers = [Server(9101)] },
            Flaky with { Compression = true }, Site("api", 80, 9102) with { Hosts = Web.Hosts, Paths = ["/api"] },
        ];

        Assert.All(changes.Select(change => With(all, change)).Append([Shop]),
            next => Assert.Empty(node.Foresee(next).AddRange(node.Try(next))));
    }

    [Fact]
    public void OwnFileThatFailsTheChecksOfAService_IsUndone()
    {
        // The first check of the last server follows when the old worker has closed its ports.
        using var node = new RehearsedNode([Web, Other, Tcp]);
        Wait.Until(() => node.Bench.AwaitStatus().Backends.SelectMany(static backend => backend.Servers)
            .Count(static server => server.Check?.HasPassed() == true) == 3, "the first checks");

        Assert.True(Assert.Single(node.Edit(",127.0.0.1:9877", "")).IsRegression);
        Assert.Contains(node.Edit("9101-9102", "9101"),
            static error => error.Message.StartsWith("http://other.test/", StringComparison.Ordinal));
        Assert.Empty(node.Edit("maxconn 1000", "maxconn 900"));
    }

    [Fact]
    public void FailureThatThePreviousFilesShare_RejectsNothing()
    {
        using var node = new RehearsedNode([Web]);
        var (send, calls) = (node.SendHere, 0);
        var failed = new UrlObservation { Sight = Sight.Failed, Status = 500, Responder = Responder.Server };
        node.SendHere = plans => calls++ == 0 ? send(plans) : plans.Select(_ => failed);

        Assert.Empty(node.Try([Web with { Compression = true }], () => Assert.Contains(
            "compression", File.ReadAllText(node.Bench.Settings.Generated.ServicesFile), StringComparison.Ordinal)));
    }

    // The time of the standby and the owner together. The requests through the virtual IP run beside the owner's own.
    [Theory]
    [Trait(Category.Name, Category.Benchmark)]
    [InlineData(50)]
    [InlineData(1000)]
    public void Benchmark_OfTheTimeThatRehearsalAdds(int count)
    {
        ImmutableArray<ServiceDefinition> all =
        [
            Shop,
            .. Enumerable.Range(1, count - 1).Select(static n => Shop with { Id = $"s{n}", Hosts = [$"s{n}.test"] }),
        ];
        using var node = new RehearsedNode(all);
        var process = Child(Environment.GetEnvironmentVariable("HA_BENCH_AGENT") ?? AgentProgram.Path);
        var asking = new Stopwatch();
        node.SendHere = plans =>
        {
            asking.Start();
            var seen = process.Send(plans);
            asking.Stop();
            Assert.All(seen, static one => Assert.Equal(200, one.Status));
            return seen;
        };

        foreach (var (name, change) in new[]
        {
            ("a server", Shop with { Servers = [Server(9102)] }),
            ("a frontend line", Shop with { FrontendLines = ["http-request set-header X-Seen 1"] }),
        })
        {
            var runs = new List<(long Total, long Servers, long Requests)>();
            for (var run = 0; run < 5; run++)
            {
                var clock = Stopwatch.StartNew();
                Assert.Empty(node.Foresee(With(all, change)));
                var (trying, plan) = (clock.ElapsedMilliseconds, node.Plan(With(all, change))!);
                asking.Reset();
                clock.Restart();
                node.Rehearse(plan);
                runs.Add((trying + (2 * clock.ElapsedMilliseconds), trying, 2 * asking.ElapsedMilliseconds));
            }

            var (total, servers, requests) = runs.Order().ElementAt(2);
            output.WriteLine($"{count} services, {name}: {total} ms (plan and servers {servers}, requests {requests})");
        }
    }

    private static RequestProcess Child(string agent, params string[] variables) =>
        new(new(null, null), agent, [$"DOTNET_ROOT={Lab.Command.DotnetRoot}", .. variables]);

    private static ImmutableArray<ServiceDefinition> With(
        ImmutableArray<ServiceDefinition> all, ServiceDefinition changed) =>
        [changed, .. all.Where(service => service.Id != changed.Id)];
}
