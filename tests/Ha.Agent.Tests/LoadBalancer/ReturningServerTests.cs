using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Servers that are added or leave maintenance, in a real HAProxy.</summary>
public sealed class ReturningServerTests : IDisposable
{
    private readonly ServiceCluster cluster = new();
    private readonly RunningServices haproxy;

    public ReturningServerTests() => haproxy = new(cluster) { AllowsWarnings = true };

    public void Dispose()
    {
        haproxy.Dispose();
        cluster.Dispose();
    }

    [Fact]
    public void BeforeItsNextCheck_AServerGetsClientsOnlyIfNoOtherIsLeft()
    {
        StartAndEnable(new() { Type = ServerCheckType.Tcp, Interval = "5min" });
        Assert.Equal(["9002"], Ports());

        Disable("b");
        Assert.Equal(["9001"], Ports());
    }

    [Fact]
    public void AfterAReload_EveryServerIsChecked_WithoutWaitingForItsInterval()
    {
        cluster.Put(Site("app", 80, 9002, 9003, 9004, 9010) with
        {
            Check = new() { Type = ServerCheckType.Tcp, Interval = "30min" },
        });
        haproxy.Start();

        haproxy.ReloadByHand();

        Wait.Until(() => haproxy.Ask("show stat").Contains(",L4CON,"), "the check of the last server");
    }

    [Fact]
    public void AfterAPassedCheck_AServerGetsClients()
    {
        StartAndEnable(new() { Type = ServerCheckType.Tcp, Interval = "500ms", Fall = 1 });

        Wait.Until(() => Ports() is ["9001", "9002"], "clients on both servers");
    }

    [Fact]
    public void WithoutACheck_AServerGetsClientsImmediately()
    {
        StartAndEnable(new() { Type = ServerCheckType.None });

        Assert.Equal(["9001", "9002"], Ports());
    }

    [Theory]
    [InlineData("disabled")]
    [InlineData("removed")]
    public void AddedServer_GetsClientsBeforeItsFirstCheck_OnlyWhenTheOtherIs(string gone)
    {
        // HAProxy spreads the first checks over the interval.
        var check = new ServerCheck { Type = ServerCheckType.Tcp, Interval = "5min" };
        cluster.Put(Site("app", 80, 9001) with { Check = check });
        haproxy.Start();
        cluster.Put(Site("app", 80, 9001, 9002) with { Check = check });
        haproxy.Reload(keepsStates: true);
        Assert.Equal(["9001"], Ports());

        if (gone == "disabled") Disable("127.0.0.1:9001");
        else cluster.Put(Site("app", 80, 9002) with { Check = check });
        haproxy.Reload(keepsStates: true);

        Assert.Equal(["9002"], Ports());
    }

    [Theory]
    [InlineData("another")]
    [InlineData("app")]
    public void FailedServer_GetsNoClientOfANewOrChangedServiceBeforeItsCheck(string earlier)
    {
        var check = new ServerCheck { Type = ServerCheckType.Tcp, Interval = "5min" };
        cluster.Put(Site(earlier, 81, 9001, 9002) with { Check = check });
        haproxy.Start();
        haproxy.Ask($"set server ha.{earlier}/127.0.0.1:9002 health down");

        cluster.Put(Site("app", 80, 9001, 9002) with { Check = check, Persistence = SessionPersistence.Cookie });
        haproxy.Reload(keepsStates: true);

        Assert.Equal(["9001"], Ports());
    }

    [Fact]
    public void LastServerThatPassesItsChecksAgain_IsNotSetBackByAReload()
    {
        cluster.Put(Site("app") with { Check = new() { Type = ServerCheckType.Tcp, Interval = "500ms", Rise = 100 } });
        haproxy.Start();
        haproxy.Ask("set server ha.app/127.0.0.1:9001 health down");
        Wait.Until(() => haproxy.Ask("show stat").Contains("/100,"), "a passed check");

        haproxy.Reload(keepsStates: true);

        Assert.Equal(["9001"], Ports());
    }

    [Fact]
    public void ServerWithADnsName_KeepsItsAddress_InAReloadByHandWithoutDns()
    {
        haproxy.StartServer(53, "/usr/sbin/dnsmasq", "--keep-in-foreground", "--conf-file=/dev/null", "--pid-file=",
            "--no-resolv", "--address=/app.test/127.0.0.1");
        cluster.Put(Site("app") with { Servers = [new() { Address = "app.test:9001" }] });
        haproxy.Start();
        Wait.Until(() => Ports() is ["9001"], "the name resolves");
        haproxy.Host.Execute(
            "nft", "table ip dns { chain queries { type filter hook input priority 0; udp dport 53 drop; }; }");

        haproxy.Reconcile();
        haproxy.ReloadByHand();

        Assert.Equal(["9001"], Ports());
    }

    [Fact]
    public void AddedServers_GetClientsIfTheirCheckPasses()
    {
        // The server on port 9001 fails this check.
        var check = new ServerCheck { Type = ServerCheckType.Http, Path = "/health" };
        cluster.Put(Site("app", 80, 9002) with { Check = check });
        haproxy.Start();
        cluster.Put(Site("app", 80, 9002, 9003, 9001) with { Check = check });
        haproxy.Reload(keepsStates: true);

        HashSet<string?> seen = [];
        Wait.Until(() =>
        {
            seen.AddRange(Ports());
            return seen.Contains("9003");
        }, "clients on the new server");
        Assert.DoesNotContain("9001", seen);
    }

    private void StartAndEnable(ServerCheck check)
    {
        File.AppendAllText(cluster.MainFile, "global\n max-spread-checks 1\n");
        cluster.Put(Site("app") with
        {
            Check = check,
            Servers =
                [new() { Address = "127.0.0.1:9001", Name = "a" }, new() { Address = "127.0.0.1:9002", Name = "b" }],
        });
        haproxy.Start();
        Wait.Until(() => !haproxy.Ask("show stat").Contains("INI,"), "the first checks");
        Disable("a");
        Disable();
    }

    private void Disable(params string[] servers)
    {
        haproxy.Servers.Want(servers.Select(static server => new ServerIntent
        {
            Backend = "ha.app", Server = server, State = HaproxyServerAdmin.Maintenance, Actor = "anna", Reason = "",
            At = default,
        }));
        haproxy.Reconcile();
    }

    private List<string?> Ports() =>
        [.. Enumerable.Range(0, 4).Select(_ => haproxy.Get("http://app.test/").Header("port")).Distinct().Order()];
}
