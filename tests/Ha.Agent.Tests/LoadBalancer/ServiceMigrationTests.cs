using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Ha.Agent.LoadBalancing.Appliance;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Appliance;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Tests;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>The services of releases 0.2.0 and 0.3.0 before, during and after their migration.</summary>
public sealed class ServiceMigrationTests : IDisposable
{
    private const string Generated = "/etc/haproxy/ha-appliance";

    private static readonly ServerCheck Http = new() { Type = ServerCheckType.Http };

    private static readonly ServiceDefinition App = Site("app", 8101) with { Check = Http };

    private readonly ServiceCluster cluster = new();
    private readonly PendingMigration migration;

    public ServiceMigrationTests() =>
        migration = new(cluster.Host, cluster.Generator, cluster.Editor, Facts, Assert.Fail);

    private string ListPath => EarlierDefaultsFile.PathOf(cluster.Layout);

    private bool HasList => cluster.Content.Files.Any(file => file.Path == ListPath);

    private string Text => cluster.TextOf(cluster.Layout.ServicesFile);

    public void Dispose() => cluster.Dispose();

    [Theory]
    [InlineData("0ed38202")]
    [InlineData("ec1721ea")]
    public async Task ServicesOfARelease_ServeAsWithTheFilesThatItGenerated(string commit)
    {
        using var traffic = new ObservedTraffic(cluster);
        var root = Path.Join(Repository.Root, "tests/releases", commit);
        foreach (var file in Directory.GetFiles(root + Generated, "*", SearchOption.AllDirectories))
        {
            var path = cluster.Layout.Directory + file[(root + Generated).Length..];
            cluster.AddFile(path, OnLoopback(file),
                path.Contains("/certs/") ? FileOrigin.Certificates : FileOrigin.Services);
        }

        var stored = Encoding.UTF8.GetBytes(OnLoopback(root + "/var/lib/ha-appliance/cluster.json"));
        cluster.Adopt(cluster.Document with { Services = ConfigurationText.Read(stored).Services });

        await AssertSameTrafficAsync(traffic);
    }

    [Fact]
    public async Task ChecksCertificatesAndHeadersOfRelease02_StayAsTheyWere()
    {
        using var traffic = new ObservedTraffic(cluster);
        cluster.AddCertificate("shop", ["shop.x.test"]);
        cluster.AddCertificate("wild", ["*.x.test"]);
        Adopt(Served("bare", 8101, 11) with { Check = Http with { Path = "/up" } },
            Served("inner", 8102, 12) with
            {
                Hosts = ["a.test"], Check = Http, RequestHeaders = [new() { Name = "Host", Value = "inner.test" }],
            },
            Served("proxied", 8103, 13) with { AcceptProxy = true },
            Served("galera", 3306, 14, 15) with
            {
                Mode = ServiceMode.Tcp, Balance = BalanceMethod.First, Hosts = [], RateLimit = new() { Limit = 9 },
            },
            Served("wiki", 443, 16) with { Hosts = ["wiki.x.test"], Certificates = ["wild"] },
            Served("shop", 443, 17) with { Hosts = ["shop.x.test", "store.x.test"], Certificates = ["shop"] });
        cluster.AddFile(cluster.Layout.ServicesFile, $$"""
            defaults ha.service.defaults
                mode http
                timeout connect 5s
                timeout client 1m
                timeout server 1m
            {{Frontend(8101, "", "http")}}
                default_backend ha.bare
            {{Frontend(8102, "", "http")}}
                use_backend ha.inner if { req.hdr(host) -m str a.test }
                default_backend ha.not.found
            {{Frontend(8103, "accept-proxy", "http")}}
                default_backend ha.proxied
            {{Frontend(443,
                $"ssl crt {cluster.Layout.Certificate("wild")} crt {cluster.Layout.Certificate("shop")}", "https")}}
                use_backend ha.wiki if { req.hdr(host) -m str wiki.x.test }
                use_backend ha.shop if { req.hdr(host) -m str shop.x.test store.x.test }
                default_backend ha.not.found
            frontend ha.{{Vip}}:3306
                mode tcp
                bind {{Vip}}:3306
                default_backend ha.galera
            backend ha.not.found
                http-request return status 404 default-errorfiles
            {{Backend("bare", 11)}}
                option httpchk
                http-check send meth GET uri '/up'
                http-check expect status 200-399
            {{Backend("inner", 12)}}
                http-request set-header Host 'inner.test'
                option httpchk
                http-check send meth GET uri '/' ver HTTP/1.1 hdr Host 'a.test'
                http-check expect status 200-399
            {{Backend("proxied", 13)}}
            {{Backend("galera", 14)}}
                server second 127.0.0.15:{{ObservedTraffic.ServerPort}} check
                mode tcp
                balance first
            {{Backend("wiki", 16)}}
            {{Backend("shop", 17)}}

            """, FileOrigin.Services);

        await AssertSameTrafficAsync(traffic);

        static string Frontend(int port, string options, string protocol) =>
            $"frontend ha.{Vip}:{port}\n bind {Vip}:{port} {options}\n option forwardfor\n"
            + $" http-request set-header X-Forwarded-Proto {protocol}";
        static string Backend(string id, int host) =>
            $"backend ha.{id}\n server first 127.0.0.{host}:{ObservedTraffic.ServerPort} check";
        static ServiceDefinition Served(string id, int port, params int[] hosts) => Site(id, port) with
        {
            Servers = [.. hosts.Select(static host =>
                new ServiceServer { Address = $"127.0.0.{host}:{ObservedTraffic.ServerPort}" })],
        };
    }

    [Fact]
    public async Task BalanceFirstOfRelease02_ReturnsToTheFirstServer_AndNeedsNoPeers()
    {
        using var haproxy = new RunningServices(cluster);
        Store(Site("galera", 3306, 9001, 9002) with { Mode = ServiceMode.Tcp, Balance = BalanceMethod.First });
        await MigrateAsync();
        haproxy.Start();

        haproxy.Ask("set server ha.galera/127.0.0.1:9001 state maint");
        Assert.Equal("9002", Port());
        haproxy.Ask("set server ha.galera/127.0.0.1:9001 state ready");
        haproxy.Ask("set server ha.galera/127.0.0.1:9001 health up");

        Assert.Equal(["9001", "9001", "9001"], [Port(), Port(), Port()]);
        Assert.Empty(cluster.Context.Peers);

        string Port() => haproxy.Get("http://a.test:3306/").Header("port") ?? "";
    }

    [Fact]
    public async Task ListOfRelease04_DecidesWhichServicesAreMigrated()
    {
        ServiceServer named = new() { Address = "app.x.test:443", Tls = ServerTls.Unverified };
        var proxied = Site("behind", 8104) with { AcceptProxy = true };
        Adopt(Site("two", 8101) with { Servers = [named], ForwardHeaders = true },
            Site("three", 8102) with { Paths = ["/a"], StripPath = true }, Site("four", 8103), proxied);
        cluster.Generate();
        cluster.AddFile(ListPath, "behind\nthree 0.3.0\ntwo\n", FileOrigin.Services);
        var stored = cluster.Document.Services;

        await MigrateAsync();

        AssertEqual(
        [
            stored[0] with { RequestLog = RequestLogMode.Off, Servers = [named with { TlsName = "app.x.test" }] },
            stored[1] with { ForwardHeaders = false, RestorePath = false }, stored[2],
            stored[3] with { ForwardHeaders = false, RequestLog = RequestLogMode.Off },
        ], cluster.Document.Services);
    }

    [Fact]
    public async Task TrialThatIsNotAdopted_LeavesTheList_AndEveryStepGeneratesTheSameServices()
    {
        Store(App);
        cluster.Generate();
        var (text, stored) = (Text, cluster.Document);

        foreach (var proposed in (ConfigurationDocument[])
            [cluster.Generator.Migrated(stored), stored with { Services = [] }])
            Assert.Contains(cluster.Generator.Generate(proposed, cluster.Content).Files, file => file.Path == ListPath);
        cluster.Generate();
        Assert.Equal((text, true), (Text, HasList));

        await MigrateAsync();
        cluster.Generate();
        Assert.Equal((text, false), (Text, HasList));
    }

    [Fact]
    public async Task WhileANodeIsAbsent_NothingIsStored_AndOnlyEditedServicesKeepTheirDefaults()
    {
        Store(App);
        var version = cluster.Document.Version;
        await migration.Poll(view: null);
        Assert.Equal(version, cluster.Document.Version);

        cluster.Put(App with { Compression = true }, Site("new", 8102));
        await MigrateAsync();

        Assert.Equal([false, null], cluster.Document.Services.Select(static service => service.ForwardHeaders));
        Assert.True(cluster.Document.Services[0].Compression);
    }

    [Fact]
    public async Task ListThatOutlastsTheMigratedVersion_CausesOneRollout()
    {
        Store(App);
        await MigrateAsync();
        cluster.AddFile(ListPath, "app\n", FileOrigin.Services);
        var version = cluster.Document.Version;

        await migration.Poll("view");
        await migration.Poll("view");

        Assert.Empty(Assert.Single(cluster.Submitted).Edits);
        Assert.Equal(version, cluster.Document.Version);
    }

    [Fact]
    public async Task Rollback_ToServicesFromBeforeTheMigration_NeedsForce()
    {
        var blank = cluster.Document.Version;
        Store(App);
        var stored = cluster.Document.Version;
        Assert.Null(Reject(stored));
        await MigrateAsync();
        var migrated = cluster.Document.Version;
        cluster.Put(Site("new", 8102));

        Assert.Equal(RejectionCode.Blocked, Reject(stored)?.Code);
        Assert.All([Reject(stored, force: true), Reject(migrated), Reject(blank)], Assert.Null);

        CommandRejection? Reject(ConfigurationVersion version, bool force = false) => PendingMigration.RejectRollback(
            new() { Id = "1", Kind = CommandKind.RollBack, Actor = "test", ToVersion = $"{version}", Force = force },
            cluster.Editor.History);
    }

    [Fact]
    public async Task Export_BeforeAndAfterTheMigration_GivesABlankClusterTheSameFile()
    {
        Store(App, Site("db", 3306) with { Mode = ServiceMode.Tcp, Balance = BalanceMethod.First },
            Site("named", 8102) with { Hosts = ["a.test"], Check = Http });
        var early = Declared(cluster).Export(cluster.Document);
        await MigrateAsync();

        foreach (var export in (ApplianceDocument[])[early, Declared(cluster).Export(cluster.Document)])
        {
            using var blank = new ServiceCluster();
            var review = new ApplianceReview(false);
            blank.Adopt(Declared(blank).Plan(export, blank.Document, review));
            blank.Generate();
            Assert.Empty(review.Errors);
            Assert.Equal(Text,
                blank.TextOf(blank.Layout.ServicesFile).Replace(blank.Layout.Directory, cluster.Layout.Directory));
        }

        static DeclaredServices Declared(ServiceCluster of) => new(of.Host, of.Generator, of.Planner, Facts);
    }

    [Fact]
    public async Task NewServiceWithoutHttpAndTheRequestLog_IsNeverMigrated()
    {
        var database = Site("db", 3306) with { Mode = ServiceMode.Tcp, Balance = BalanceMethod.First };
        cluster.Put(database with { RequestLog = RequestLogMode.Off });
        cluster.Generate();
        cluster.Put(database);

        await MigrateAsync();

        AssertEqual([database], cluster.Document.Services);
    }

    private static void AssertEqual(ServiceDefinition[] expected, ImmutableArray<ServiceDefinition> actual) =>
        Assert.Equal(JsonSerializer.Serialize(expected), JsonSerializer.Serialize(actual));

    // The recorded cluster's addresses, moved into the test's namespace. A server's port becomes its address.
    private string OnLoopback(string file) =>
        new Regex(@"192\.168\.1\.2:(?<port>\d+)", default, TimeSpan.FromSeconds(9))
        .Replace(File.ReadAllText(file), static match =>
            $"127.0.1.{int.Parse(match.Groups["port"].Value) % 256}:{ObservedTraffic.ServerPort}")
        .Replace("192.168.1.100:", $"{Vip}:").Replace("192.168.1.20", "127.0.0.")
        .Replace(Generated, cluster.Layout.Directory);

    // Without the checks of a change, which a stored service need not pass.
    private void Adopt(params ServiceDefinition[] services) =>
        cluster.Adopt(cluster.Document with { Services = [.. services] });

    private void Store(params ServiceDefinition[] services)
    {
        Adopt(services);
        cluster.AddFile(cluster.Layout.ServicesFile,
            string.Concat(services.Select(static service => $"backend ha.{service.Id}\n")), FileOrigin.Services);
    }

    private void AwaitDisk() => Wait.Until(
        () => cluster.Host.Configurations()?.HasWritten(cluster.Document.Version) == true, "the stored version");

    private async Task MigrateAsync()
    {
        Assert.Empty(cluster.Generate().Errors);
        AwaitDisk();
        await migration.Poll("view");
        AwaitDisk();
        Assert.Empty(cluster.Generate().Errors);
        Assert.False(HasList);
    }

    private async Task AssertSameTrafficAsync(ObservedTraffic traffic)
    {
        var stored = cluster.Document;
        var before = traffic.Observe(stored.Services);

        await MigrateAsync();

        Assert.Contains(before, static seen => seen.Contains("200 OK"));
        Assert.Equal(string.Join('\n', before), string.Join('\n', traffic.Observe(stored.Services)));
        // The comparison would notice the current defaults.
        cluster.Adopt(stored);
        cluster.Generate();
        Assert.NotEqual(before, traffic.Observe(stored.Services));
    }
}
