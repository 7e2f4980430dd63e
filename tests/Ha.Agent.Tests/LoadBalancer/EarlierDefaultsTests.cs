using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>The services of release 0.2.0 after an upgrade, in a real HAProxy.</summary>
public sealed class EarlierDefaultsTests : IDisposable
{
    private static readonly ServiceDefinition Database = Site("galera", 3306) with
    {
        Mode = ServiceMode.Tcp, Balance = BalanceMethod.First,
        BackendLines = ["stick-table type ip size 10", "stick on dst"],
    };

    private readonly ServiceCluster cluster = new();

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void StoredServices_KeepTheirChecksAndCertificates_BesideANewOne_UntilTheyAreUpgraded()
    {
        using var haproxy = new RunningServices(cluster);
        File.AppendAllText(cluster.MainFile, "global\n max-spread-checks 1\n");
        cluster.AddCertificate("shop", ["shop.x.test"]);
        cluster.AddCertificate("wild", ["*.x.test"]);
        // The servers respond with 426 to a request without a Host header.
        Store(Database, Site("app", 8101) with { Check = new() { Type = ServerCheckType.Http, Status = "426" } },
            Site("wiki", 443) with { Hosts = ["wiki.x.test"], Certificates = ["wild"] },
            Site("shop", 443) with { Hosts = ["shop.x.test", "store.x.test"], Certificates = ["shop"] });
        haproxy.Start();
        AssertServed("L7OK");

        cluster.Put(Site("new", 443) with { Hosts = ["new.x.test"], Certificates = ["wild"] });
        haproxy.Reload();
        AssertServed("L7OK");
        Assert.Equal(["galera", "app", "wiki", "shop"], Earlier());

        Assert.Equal(ChangeRejectionKind.Invalid, Upgrade("shop").Rejection?.Kind);
        Assert.All(["app", "galera"], id => Assert.Null(Upgrade(id).Rejection));
        haproxy.Reload();
        AssertServed("L7STS");
        Assert.Equal(["wiki", "shop"], Earlier());

        void AssertServed(string check)
        {
            Wait.Until(() => haproxy.Ask("show stat ha.app 4 -1").Contains(check), $"the result {check}", 30);
            using var curl = haproxy.Run("curl", "-sf", "--cacert", cluster.Layout.Certificate("wild"), "--resolve",
                $"store.x.test:443:{Vip}", "--noproxy", "*", "https://store.x.test/");
            Assert.Equal("ok", curl.StandardOutput.ReadToEnd());
        }
    }

    [Fact]
    public void Preview_ChangesNothing_AndTheLastUpgradeLeavesTheFilesOfANewService()
    {
        var service = Site("app") with { Balance = BalanceMethod.Source };
        cluster.Put(service);
        var current = cluster.Generate().Files.Single().Content;
        Store(service);
        Assert.Equal(ChangeRejectionKind.Unavailable, Upgrade("app").Rejection?.Kind);
        cluster.Generate();

        Assert.NotEmpty(cluster.Send(new() { Action = ServiceAction.Upgrade, Preview = true }).Preview!.Lines);
        Assert.Equal(["app"], Earlier());
        Assert.Null(Upgrade(null).Rejection);

        Assert.Equal(current, cluster.Generate().Files.Single().Content);
        Assert.Equal(ChangeRejectionKind.NotFound, Upgrade(null).Rejection?.Kind);
    }

    [Fact]
    public void ServiceWithoutAnyMarkOfALaterRelease_NeverGetsEarlierDefaults()
    {
        Store(Database with { RequestLog = RequestLogMode.Off });
        cluster.Generate();

        cluster.Put(Database);

        Assert.Empty(Earlier());
    }

    private void Store(params ServiceDefinition[] services)
    {
        cluster.Put(services);
        cluster.AddFile(cluster.Layout.ServicesFile,
            string.Concat(services.Select(static service => $"backend ha.{service.Id}\n")), FileOrigin.Services);
    }

    private ControlReply Upgrade(string? id) => cluster.Send(new() { Action = ServiceAction.Upgrade, Id = id });

    private IEnumerable<string> Earlier() => cluster.Send(new() { Action = ServiceAction.List }).Services!.Value
        .Where(static status => status.HasEarlierDefaults == true).Select(static status => status.Service.Id);
}
