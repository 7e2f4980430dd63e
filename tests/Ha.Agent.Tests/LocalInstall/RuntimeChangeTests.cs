using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Tests;
using static Ha.Agent.Tests.LocalInstall.InstalledServices;

namespace Ha.Agent.Tests.LocalInstall;

/// <summary>Changes through the runtime API of a real HAProxy.</summary>
public sealed class RuntimeChangeTests : IDisposable
{
    private readonly InstalledServices node = new();

    public void Dispose() => node.Dispose();

    [Fact]
    [Trait("Category", Rounds.Category)]
    public void AnyChanges_EndInTheSameStateAsAReload() => Assert.All(Rounds.Seeds(8), seed =>
    {
        var random = new Random(seed);
        node.Service = node.Service with
        {
            Servers = [Server(9100)], Balance = (BalanceMethod)random.Next(6),
            Mode = random.Next(3) == 0 ? ServiceMode.Tcp : null,
            Persistence = random.Next(5) == 0 ? SessionPersistence.Source : null,
            BackendLines = random.Next(4) == 0 ? ["default-server weight 7"] : [],
        };
        if (node.Service.Balance == BalanceMethod.Uri) node.Service = node.Service with { Mode = null };
        node.Install();
        for (var step = 1; step <= 4; step++)
        {
            Change(random, port: (random.Next(4) == 0 ? 9200 : 9100) + step);
            node.Install();
            // Such a service may be a database, whose unchecked server may be a replica and must wait.
            if (node.Service is { Mode: ServiceMode.Tcp, Balance: BalanceMethod.First }) node.AwaitChecks();
            var servers = node.Servers;
            if (servers.Any(static server => server is { Weight: > 0, IsBackup: false, Admin: HaproxyServerAdmin.Ready }
                && server.Address.Contains(":91")))
            {
                Assert.Contains(servers, static server =>
                    server is { State: HaproxyServerState.Up, Weight: > 0, IsBackup: false });
            }
        }

        var changed = node.ReadState();
        Assert.True(node.Bench.AwaitStatus().Configuration.IsLoaded);
        Assert.Null(node.Bench.Reload());
        Assert.Equal(node.ReadState(), changed);
    });

    [Fact]
    public void ServerWeightCertificatesAndKeys_NeedNoReload()
    {
        var before = node.ReadState();
        node.Service = node.Service with { Servers = [Server(9100) with { Weight = 9 }, Server(9101)] };
        foreach (var host in InstalledServices.Hosts) node.Renew(host);
        node.Rotate();

        Assert.False(node.Install());

        Assert.Equal([9, 1], node.Servers.Select(static server => server.Weight));
        Assert.Empty(node.ReadState()[^3..].Intersect(before));
        node.Service = node.Service with { Servers = [Server(9101)] };
        Assert.Equal(node.Bench.AwaitStatus().Process!.Version[0] == '2', node.Install());
    }

    [Fact]
    public void NewServer_GetsNoClientBeforeItsFirstCheck()
    {
        node.Service = node.Service with { Check = node.Service.Check! with { Interval = "1h" } };
        node.Install();
        node.Service = node.Service with { Servers = [Server(9100), Server(9200)] };

        Assert.False(node.Install());

        Assert.NotEqual(HaproxyServerState.Up, node.Servers[1].State);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void NewServerThatAwaitsItsCheck_TakesOver_WhenTheLastOtherOneLeaves(bool isRemoved)
    {
        node.Service = node.Service with { Check = node.Service.Check! with { Interval = "1h" } };
        node.Install();
        node.Service = node.Service with { Servers = [Server(9100), Server(9101)] };
        node.Install();

        node.Service = node.Service with
        {
            Servers = isRemoved ? [Server(9101)] : [Server(9100) with { Weight = 0 }, Server(9101)],
        };
        node.Install();

        Assert.Equal(HaproxyServerState.Up, node.Servers[^1].State);
    }

    [Fact]
    public void NewServerWithTheProxyProtocol_NeedsAReload_SoThatItsCheckSendsIt()
    {
        node.Service = node.Service with { BackendLines = ["default-server send-proxy"] };
        node.Install();

        node.Service = node.Service with { Servers = [Server(9100), Server(9101)] };

        Assert.True(node.Install());
    }

    [Fact]
    public void RejectedCommand_LeadsToAReload()
    {
        node.Bench.Query("add server ha.shop/127.0.0.1:9101 127.0.0.1:1");
        node.Service = node.Service with { Servers = [Server(9100), Server(9101)] };

        Assert.True(node.Install());

        Assert.Equal("127.0.0.1:9101", node.Servers[1].Address);
    }

    [Fact]
    public void UndoneChange_LeavesNothingInHaproxy()
    {
        var before = node.ReadState();
        node.Service = node.Service with { Servers = [Server(9100) with { Weight = 9 }, Server(9101)] };
        node.Renew("b.test");

        node.Install(isUndone: true);

        Assert.Equal(before, node.ReadState());
    }

    [Fact]
    public void EndOfAnOverride_RestoresTheChangedWeight()
    {
        node.Service = node.Service with { Servers = [Server(9100) with { Weight = 9 }] };
        Assert.False(node.Install());
        var haproxy = node.Bench.Instances.Find(HaproxyBench.Id)!;
        haproxy.Want([new()
        {
            Backend = "ha.shop", Server = "127.0.0.1:9100", Weight = 50, Actor = "anna", At = default, Reason = "",
        }]);
        Wait.Until(() => node.Servers is [{ Weight: 50 }], "the override applies");

        haproxy.Want([]);

        Wait.Until(() => node.Servers is [{ Weight: 9 }], "the configured weight applies");
    }

    [Fact]
    public void Start_EndsWhenADatabaseHasItsPrimary()
    {
        node.Service = node.Service with
        {
            Mode = ServiceMode.Tcp, Balance = BalanceMethod.First, Servers = [Server(9100), Server(9101)],
            Check = new() { Type = ServerCheckType.Http, Port = 9102, Interval = "500ms" },
        };
        node.Install();

        node.Bench.Run(OperationKind.Stop);
        node.Bench.Run(OperationKind.Start);

        Assert.Contains(node.Servers, static server => server.State == HaproxyServerState.Up);
    }

    [Fact]
    public void EditWithATakenPort_IsAProblemBeforeAnyReload()
    {
        using var other = node.Bench.Host.Run(static () =>
        {
            var listener = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, 9300);
            listener.Start();
            return listener;
        });

        node.Bench.WriteConfiguration(more: "bind 127.0.0.1:9300");

        Wait.Until(() => node.Bench.Status().Configuration.Problem is not null, "the port is reported");
    }

    [Fact]
    public void Rotation_LeavesAPendingEditPending()
    {
        node.Bench.WriteConfiguration("edited");
        node.Rotate();

        Assert.False(node.Install());

        Assert.Equal("hello", node.Bench.Request());
    }

    [Fact]
    public void InvalidCertificate_FailsTheAbridgedValidation_WhichLeavesTheListAlone()
    {
        var list = Directory.GetFiles(node.Layout.Directory, "*.certificates", SearchOption.AllDirectories).Single();
        var before = File.ReadAllText(list);
        node.Files[node.Layout.Certificate("b.test")] = "damaged\n";

        Assert.NotEmpty(node.Validate());

        Assert.Equal(before, File.ReadAllText(list));
    }

    private void Change(Random random, int port)
    {
        var servers = node.Service.Servers;
        var (at, weight) = (random.Next(servers.Length), (int?)(random.Next(4) * 85));
        if (random.Next(3) == 0) node.Renew(InstalledServices.Hosts[random.Next(2)]);
        if (random.Next(4) == 0) node.Rotate();
        node.Service = node.Service with
        {
            Servers = random.Next(6) switch
            {
                0 when servers.Length > 1 => servers.RemoveAt(at),
                1 => servers.SetItem(at, servers[at] with { Weight = null }),
                2 or 3 => servers.SetItem(at, servers[at] with { Weight = weight }),
                _ => servers.Insert(at, Server(port) with { Weight = weight, Backup = random.Next(4) == 0 }),
            },
        };
    }
}
