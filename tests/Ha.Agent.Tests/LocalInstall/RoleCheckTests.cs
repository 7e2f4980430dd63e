using System.Net;
using System.Net.Sockets;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using static Ha.Agent.Tests.LocalInstall.InstalledServices;

namespace Ha.Agent.Tests.LocalInstall;

/// <summary>A database in a real HAProxy, whose first server never finishes its check.</summary>
public sealed class RoleCheckTests : IDisposable
{
    private const int Port = 7100, Silent = 9300, Primary = 9100;

    private static readonly ServiceDefinition Database = new()
    {
        Id = "db", Listen = [$"127.0.0.1:{Port}"], Mode = ServiceMode.Tcp, Balance = BalanceMethod.First,
        Writes = WritableServers.Primary, Servers = [Server(Silent), Server(Primary)],
        Check = new() { Type = ServerCheckType.Http, Path = "/primary", Interval = "1h" },
    };

    private readonly InstalledServices node = new();
    private readonly TcpListener replica;

    public RoleCheckTests() => replica = node.Bench.Host.Run(static () =>
    {
        var listener = new TcpListener(IPAddress.Loopback, Silent);
        listener.Start();
        return listener;
    });

    public void Dispose()
    {
        replica.Dispose();
        node.Dispose();
    }

    [Fact]
    public void UncheckedServer_GetsNoClient_InANewService_AfterAChange_OrAfterAStart()
    {
        Install(Database);
        AssertOnlyThePrimaryServes();

        Install(Database with { Check = Database.Check! with { Interval = "2h" } });
        AssertOnlyThePrimaryServes();

        node.Bench.Run(OperationKind.Stop);
        node.Bench.Run(OperationKind.Start);
        AssertOnlyThePrimaryServes();
    }

    [Fact]
    public void AddedServer_GetsNoClient_EvenIfNoOtherServes()
    {
        Install(Database with { Servers = [Server(9200)] });

        Install(Database with { Servers = [Server(Silent), Server(9200), Server(Primary)] });

        AssertOnlyThePrimaryServes();
    }

    [Fact]
    public void ServerWithAName_StartsAsDownWithItsAddress()
    {
        var layout = node.Layout with { Directory = Directory.CreateDirectory(node.Bench.File("other")).FullName };
        File.WriteAllText(layout.ServicesFile, ServiceRenderer.Render(
            [Database with { Servers = [new() { Address = "localhost:9100" }] }],
            new(layout.Directory, layout.Certificate, layout.ServerStateFile)).ToText());

        ServerKeeper.PrepareAlone(new(layout, node.Bench.Config));

        Assert.Equal(["127.0.0.1", "0"], File.ReadAllLines(layout.ServerStateFile)[1].Split(' ')[4..6]);
    }

    private void Install(ServiceDefinition database)
    {
        node.Others = [database];
        node.Install();
    }

    private void AssertOnlyThePrimaryServes()
    {
        using var client = node.Bench.Host.Run(static () => new TcpClient("127.0.0.1", Port) { ReceiveTimeout = 9000 });
        client.GetStream().Write("GET / HTTP/1.0\r\n\r\n"u8);
        using var reader = new StreamReader(client.GetStream());
        Assert.EndsWith("hello", reader.ReadToEnd(), StringComparison.Ordinal);
        var first = node.Bench.AwaitStatus().Backends.Single(static backend => backend.Name == "ha.db").Servers[0];
        Assert.Equal((HaproxyServerState.Down, 0L), (first.State, first.Traffic.SessionsTotal));
    }
}
