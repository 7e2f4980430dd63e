using System.Net.Sockets;
using System.Text;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Tests.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Which server has a TCP service's connections, in an HAProxy that the agent runs and reloads.</summary>
public sealed class ServerConnectionTests : IDisposable
{
    private const string Closed = "closed";

    private static readonly ServiceDefinition Database =
        ServiceTemplates.All.Single(static template => template.Name == "database").Service with
        {
            Listen = ["127.0.0.1:5432"],
            Servers = [new() { Address = "127.0.0.1:7101" }, new() { Address = "127.0.0.2:7102" }],
            Check = new() { Type = ServerCheckType.Tcp, Interval = "300ms", Rise = 1 },
        };

    private readonly HaproxyBench bench = new();
    private readonly NamedServer first, second;
    private readonly List<IDisposable> open = [];

    public ServerConnectionTests()
    {
        first = new(bench.Host, "127.0.0.1:7101", "first");
        second = new NamedServer(bench.Host, "127.0.0.2:7102", "second").Start();
        // Name lookups stay on the namespace's loopback interface, where nothing responds.
        File.WriteAllText(bench.File("resolv.conf"), "nameserver 127.0.0.1\n");
        bench.Host.Execute("mount", "--bind", bench.File("resolv.conf"), "/etc/resolv.conf");
    }

    private HaproxyBackend? Backend =>
        bench.Status().Backends.FirstOrDefault(static found => found.Name == "ha.database");

    public void Dispose()
    {
        foreach (var one in open.Append(first).Append(second)) one.Dispose();
        bench.Dispose();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Database_StaysOnItsServerWhenTheFirstReturns_UntilThatServerFails(bool hasOtherFeatures)
    {
        Load(!hasOtherFeatures ? Database : Database with
        {
            Persistence = SessionPersistence.Source, RateLimit = new() { Limit = 1000, Period = "1s" },
            Servers = [Database.Servers[0], Database.Servers[1] with { Backup = true }], Allow = ["127.0.0.0/8"],
        });
        WaitUntilFirstIs(HaproxyServerState.Down);
        var pooled = Connect("second");

        first.Start();
        WaitUntilFirstIs(HaproxyServerState.Up);
        Connect("second");
        Assert.Equal("second", Ask(pooled));

        second.Dispose();
        WaitUntilClosed(pooled);
        Connect("first");
    }

    [Theory]
    [InlineData(BalanceMethod.First)]
    [InlineData(BalanceMethod.LeastConnections)]
    public void ConnectionsInOldWorkers_AreCounted_AndClosedWhenTheirServerFails(BalanceMethod balance)
    {
        var service = Database with { Balance = balance };
        Load(service);
        List<Socket> pooled = [];
        foreach (var timeout in (string[])["1h", "2h"])
        {
            WaitUntilFirstIs(HaproxyServerState.Down);
            pooled.AddRange(Connect("second"), Connect("second"));
            Load(service with { Timeouts = new() { Client = timeout } });
        }

        Wait.Until(() => Backend is { Traffic.Sessions: 4, Servers: [_, { Traffic.Sessions: 4 }] }, "four sessions");
        Assert.All(pooled, connection => Assert.Equal("second", Ask(connection)));
        second.Dispose();

        pooled.ForEach(WaitUntilClosed);
        Wait.Until(() => Backend is { Traffic.Sessions: 0 } && bench.Processes.Length == 2, "the old workers' exit");
    }

    [Fact]
    public void ReloadThatLosesTheTable_KeepsTheServerThatHasConnections()
    {
        Load(Database);
        WaitUntilFirstIs(HaproxyServerState.Down);
        var pooled = Connect("second");
        first.Start();

        // Without peers, every reload empties the table.
        Load(Database with { Timeouts = new() { Client = "1h" } });
        Wait.Until(() => bench.Host.Run(() => bench.Instances.Query(HaproxyBench.Id, "show table ha.database"))
            is { } table && table.Text.Contains("server_id="), "the restored entry", 30);

        Connect("second");
        Assert.Equal("second", Ask(pooled));
    }

    [Fact]
    public void RemovedServerOfADatabase_LosesItsConnections_ButARenamedOneKeepsThem()
    {
        Load(Database with { Servers = [Database.Servers[1]] });
        var pooled = Connect("second");
        first.Start();

        Load(Database with { Servers = [Database.Servers[1] with { Name = "db" }] });
        Connect("second");
        Assert.Equal("second", Ask(pooled));

        Load(Database with { Servers = [Database.Servers[0] with { Name = "db" }] });
        WaitUntilClosed(pooled);
    }

    [Fact]
    public void ServerThatAnotherNodeHasChosen_EndsTheConnectionsToThePreviousOne()
    {
        first.Start();
        Load(Database);
        var pooled = Connect("first");

        bench.Query("clear table ha.database; @1 set table ha.database key :: data.server_id 2");
        Connect("second");

        WaitUntilClosed(pooled);
    }

    [Fact]
    public void Replica_IsHealthy_UnlessItsDatabaseOrThePrimaryIsDown()
    {
        using var replica = new NamedServer(bench.Host, "127.0.0.1:8008", "HTTP/1.0 503 Unavailable\r\n\r\n").Start();
        using var primary = new NamedServer(bench.Host, "127.0.0.2:8008", "HTTP/1.0 200 OK\r\n\r\n").Start();
        var search = new DownServerSearch(static _ => true, static _ => true);
        string Down() => string.Join(' ', search.Update("s1", [bench.Status()], DateTimeOffset.UnixEpoch)
            .Where(static down => down.Backend == "ha.database").Select(static down => down.Server[^4..]).Order());
        Load(Database with { Check = Database.Check! with { Type = ServerCheckType.Http, Port = 8008 } });
        Wait.Until(() => Down() == "7101", Down);

        first.Start();
        Wait.Until(() => Backend?.Servers[0] is { IsReplica: true, Check.Code: 503 } && Down() == "", Down);
        Connect("second");

        primary.Dispose();
        Wait.Until(() => Down() == "7101 7102", Down);
    }

    [Fact]
    public void UnresolvedName_IsADownServer_AndNewNameServersCauseAReload()
    {
        Load(Database with { Servers = [new() { Address = "db.example.test:5432" }, Database.Servers[1]] });
        WaitUntilFirstIs(HaproxyServerState.Down);
        Assert.Equal((HaproxyServerAdmin.Ready, HaproxyServerCheck.Unresolved),
            (Backend!.Servers[0].Admin, Backend.Servers[0].Check?.Result));
        var (worker, round) = (bench.FindWorker(), 0);

        // The agent compares with the first content that it has read, whenever that was.
        Wait.Until(() =>
        {
            File.WriteAllText(bench.File("resolv.conf"), $"nameserver 127.0.0.{2 + (round++ % 200)}\n");
            return bench.Posted.OfType<ShellReported>().Any(static reported =>
                reported.Message == HaproxyFileMessages.HaproxyReloadedForNameServers(HaproxyBench.Id, "s1"));
        }, "a reload", 60);

        Assert.NotEqual(worker, bench.FindWorker());
    }

    private static string Ask(Socket connection)
    {
        try
        {
            var buffer = new byte[100];
            connection.Send("?"u8);
            return connection.Receive(buffer) is > 0 and var size ? Encoding.ASCII.GetString(buffer, 0, size) : Closed;
        }
        catch (SocketException)
        {
            return Closed;
        }
    }

    private static void WaitUntilClosed(Socket connection) =>
        Wait.Until(() => Ask(connection) == Closed, "the end of the connection", 30);

    private void WaitUntilFirstIs(HaproxyServerState state) =>
        Wait.Until(() => Backend?.Servers[0].State == state, $"the first server to be {state}", 30);

    private Socket Connect(string expected)
    {
        var connection = bench.Host.Run(static () => new TcpClient("127.0.0.1", 5432) { ReceiveTimeout = 30_000 });
        open.Add(connection);
        Assert.Equal(expected, Ask(connection.Client));
        return connection.Client;
    }

    private void Load(ServiceDefinition service)
    {
        var layout = bench.Settings.Generated;
        Directory.CreateDirectory(layout.Directory);
        File.WriteAllText(layout.ServicesFile, ServiceRenderer
            .Render([service], new(layout.Directory, layout.Certificate, layout.ServerStateFile)).ToText());
        if (bench.Processes.IsEmpty)
        {
            // The agent has already checked the files without the generated one.
            bench.RestartAgent();
            var started = bench.Run(OperationKind.Start);
            Assert.True(started.Outcome == OperationOutcome.Succeeded, started.Output);
            return;
        }

        Assert.Null(bench.Reload());
    }
}
