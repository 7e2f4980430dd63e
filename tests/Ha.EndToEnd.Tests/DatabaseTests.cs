using System.Net.Sockets;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;
using Ha.Lab.LoadBalancing;
using static Ha.EndToEnd.Tests.DatabaseServers;

namespace Ha.EndToEnd.Tests;

/// <summary>The recipes of docs/operating/databases.md, with Debian's Patroni, PostgreSQL and MariaDB.</summary>
public sealed class DatabaseTests : IDisposable
{
    private const string Vip = Laboratory.VirtualAddress;

    private readonly LoadBalancerCluster cluster = new(ClusterScenario.Calm);
    private readonly ITestOutputHelper output;
    private readonly DatabaseServers databases;

    public DatabaseTests(ITestOutputHelper output) => (this.output, databases) = (output, new(Lab));

    private Laboratory Lab => cluster.Lab;

    [Fact]
    public void Patroni_ClientsFollowASwitchoverAndAFailover_AndTheReplicaIsNoProblem()
    {
        databases.StartPatroni(1);
        WaitUntil(() => databases.HasRole(1, "primary"), "db1 is not the primary");
        databases.StartPatroni(2);
        WaitUntil(() => databases.HasRole(2, "replica"), "db2 is not a replica");
        Lab.S1.Run("ha-agent", "service", "add", "db", "--template", "database", "--listen", $"{Vip}:5432",
            "--server", $"{Host(1)}:5432", "--server", $"{Host(2)}:5432",
            "--check", "http", "--check-port", "8008", "--check-path", "/primary", "--check-status", "200", "--wait");
        WaitUntilWritable(1);
        WaitUntilDown("");

        databases.Switchover(from: 1, to: 2);
        WaitUntilWritable(2);
        WaitUntil(() => databases.HasRole(1, "replica"), "db1 has not rejoined");
        WaitUntilDown("");

        using var pooled = Connect(5432);
        cluster.S1.Put(WebServers.Service("other", 80));
        Assert.False(IsClosed(pooled));
        // The packets of a server without power are lost, so only the cluster can end the old worker's connection.
        Lab.Gateway.LoadFirewall($"table ip cut {{ chain o {{ type filter hook output priority 0; "
            + $"ip saddr {Host(2)} oifname eth0 drop; }}; }}");
        databases.Kill(2);
        WaitUntil(() => IsClosed(pooled), "the connection to the failed primary is still open", seconds: 30);
        WaitUntilWritable(1);
        WaitUntilDown($"{Host(2)}:5432");
    }

    [Fact]
    public void ServerInUse_IsKeptByReloadsAndAFailover_AlthoughTheFirstServerHasReturned()
    {
        var service = WebServers.Service("db", 5432) with
        {
            Mode = ServiceMode.Tcp, Balance = BalanceMethod.First, Writes = WritableServers.All,
        };
        string Server() => Lab.Client.Try("curl", "-s", "-m", "3", $"http://{Vip}:5432/").Output.Trim();
        cluster.S1.Put(service);
        Lab.S1.Run("ha-agent", "haproxy", "maint", $"ha.db/{WebServers.Address(1)}");
        WaitUntil(() => Server() == "web2", "the second server is not in use");
        Lab.S1.Run("ha-agent", "haproxy", "ready", $"ha.db/{WebServers.Address(1)}");
        // HAProxy 2.6 passes its tables on only after its first synchronization.
        LabClock.Pause(TimeSpan.FromSeconds(12));

        var changes = Task.Run(() =>
        {
            for (var port = 81; port < 86; port++) cluster.S1.Put(WebServers.Service("other", port));
        });
        List<string> servers = [];
        WaitUntil(() =>
        {
            servers.Add(Server());
            return changes.IsCompleted;
        }, "the changes have not ended");
        Assert.Null(changes.Exception);
        Assert.Equal(["web2"], servers.Distinct());

        Lab.S1.Die();
        var server = "";
        WaitUntil(() => (server = Server()) != "", "s2 does not serve");
        Assert.Equal("web2", server);
    }

    [Fact]
    public void MariaDb_BlocksNoNodeInTenMinutesOfChecksWithoutClients()
    {
        // The third is the control: it shows that such a server does block a node that abandons handshakes.
        ServiceDefinition[] services =
        [
            Maria(1), Maria(2) with { Check = new() { Type = ServerCheckType.Mysql, User = "haproxy" } },
            Maria(3) with { BackendLines = ["option mysql-check"] },
            Maria(4) with { Check = new() { Type = ServerCheckType.Mysql } },
            Maria(5) with { Check = new() { Type = ServerCheckType.Http, Port = 8000 } },
        ];
        bool Works(int number) => Lab.Client.Try("mariadb", "--no-defaults", $"--host={Vip}", $"--port={3300 + number}",
            "--user=app", "--connect-timeout=5", "--execute=SELECT 1").ExitCode == 0;
        int[] numbers = [1, 2, 3, 4, 5];
        foreach (var number in numbers) databases.StartMariaDb(number);
        foreach (var service in services) cluster.S1.Put(service);
        WaitUntil(() => numbers.All(Works), "the databases do not respond");

        LabClock.Pause(TimeSpan.FromMinutes(10));

        Assert.Equal([1, 2, 4, 5], numbers.Where(Works));
        Lab.S1.Die();
        WaitUntil(() => Works(1), "s2 does not reach the database", seconds: 30);
        Assert.Equal([1, 2, 4, 5], numbers.Where(Works));
    }

    public void Dispose()
    {
        output.WriteLine($"{databases.Describe()}\n{cluster.Describe()}");
        databases.Dispose();
        cluster.Dispose();
    }

    private static ServiceDefinition Maria(int number) =>
        ServiceTemplates.All.Single(static template => template.Name == "database").Service with
        {
            Id = $"maria{number}", Listen = [$"{Vip}:{3300 + number}"],
            Servers = [new() { Address = $"{Host(number)}:3306" }],
        };

    private static bool IsClosed(Socket connection) => connection.Poll(0, SelectMode.SelectRead);

    private static void WaitUntil(Func<bool> condition, string otherwise, int seconds = 120) =>
        Assert.True(LabClock.Holds(condition, TimeSpan.FromSeconds(seconds), TimeSpan.FromMilliseconds(20)), otherwise);

    private Socket Connect(int port) => NetworkNamespace.Run(Lab.Client.Namespace, () =>
    {
        var connection = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        connection.Connect(Vip, port);
        return connection;
    });

    private void WaitUntilWritable(int number) => WaitUntil(() => Lab.Client.Try("psql", "-XAtq",
            $"host={Vip} user=postgres connect_timeout=3", "-c", "CREATE TEMPORARY TABLE t ()",
            "-c", "SELECT host(inet_server_addr())") is { ExitCode: 0 } result && result.Output.Trim() == Host(number),
        $"clients cannot write to db{number}");

    private void WaitUntilDown(string server) => WaitUntil(() =>
        cluster.Cluster.Nodes[0] is var node && node.Cli("haproxy").Output.Contains(server == "" ? "REPLICA" : "DOWN")
        && node.Snapshot is { EmptyBackends.IsEmpty: true } snapshot
        && string.Concat(snapshot.DownServers.Where(static down => down.Backend == "ha.db")
            .Select(static down => down.Server).Distinct()) == server,
        $"the down servers are not '{server}'");
}
