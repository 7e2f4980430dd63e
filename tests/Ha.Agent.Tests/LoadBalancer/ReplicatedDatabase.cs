using System.Diagnostics;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>A primary and a read-only replica of Debian's PostgreSQL, MariaDB or Redis, on a test host.</summary>
internal sealed class ReplicatedDatabase(TestHost host, ServerCheckType type, string? password) : IDisposable
{
    public const int Primary = 7101, Replica = 7102;

    public const string CheckUser = "monitor";

    private static readonly string[] AsPostgres = ["setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups"];

    private readonly TemporaryFolder folder = new();
    private readonly Dictionary<int, Process> servers = [];

    private static string Postgresql => Directory.GetDirectories("/usr/lib/postgresql").Max() + "/bin";

    public void Create()
    {
        if (type == ServerCheckType.Postgresql) CreatePostgresql();
        if (type == ServerCheckType.Mysql) CreateMariaDb();
        if (type == ServerCheckType.Redis) Start(Primary);
        Start(Replica);
    }

    public void Start(int port)
    {
        string[] command = type switch
        {
            ServerCheckType.Postgresql =>
                [.. AsPostgres, $"{Postgresql}/postgres", "-F", "-D", Data(port), "-p", $"{port}", "-k", folder.Path],
            ServerCheckType.Mysql =>
            [
                "/usr/sbin/mariadbd", "--no-defaults", "--user=root", $"--datadir={Data(port)}", $"--port={port}",
                $"--tmpdir={Data(port)}", $"--socket={Data(port)}/socket", $"--init-file={folder.File("users.sql")}",
                "--skip-name-resolve", $"--read-only={(port == Replica ? 1 : 0)}",
            ],
            _ =>
            [
                "redis-server", "--port", $"{port}", "--dir", folder.Path, "--save", "",
                .. port == Replica ? ["--replicaof", "127.0.0.1", $"{Primary}"] : Array.Empty<string>(),
                .. password is null ? Array.Empty<string>() : ["--requirepass", password, "--masterauth", password],
            ],
        };
        servers[port] = host.Run(() =>
            Process.Start("sh", ["-c", "exec \"$@\" >>\"$0\" 2>&1", $"{Data(port)}.log", .. command]));
        Wait.Until(() => Send(port, type == ServerCheckType.Redis ? "PING" : "SELECT 1"),
            () => File.ReadAllText($"{Data(port)}.log"), 60);
    }

    public void Stop(int port)
    {
        Assert.True(servers.Remove(port, out var server));
        using (server)
        {
            host.Execute("kill", $"{server.Id}");
            if (!server.WaitForExit(TimeSpan.FromSeconds(30))) server.Kill(entireProcessTree: true);
        }
    }

    public bool Write(int port) => Send(port, type switch
    {
        ServerCheckType.Postgresql => "CREATE TEMPORARY TABLE t ()",
        ServerCheckType.Mysql => "CREATE OR REPLACE TABLE app.t (n INT)",
        _ => "SET t 1",
    });

    public void PromoteReplica() => Assert.True(type switch
    {
        ServerCheckType.Postgresql => Send(Replica, "SELECT pg_promote()"),
        ServerCheckType.Mysql =>
            Run("mariadb", "--no-defaults", $"--socket={Data(Replica)}/socket", "-e", "SET GLOBAL read_only = 0"),
        _ => Send(Replica, "REPLICAOF NO ONE"),
    });

    public void Dispose()
    {
        foreach (var port in servers.Keys.ToList()) Stop(port);
        folder.Dispose();
    }

    private string Data(int port) => folder.File($"{port}");

    private void CreatePostgresql()
    {
        host.Execute("chown", "postgres", folder.Path);
        Assert.True(Run([.. AsPostgres, $"{Postgresql}/initdb", "--no-sync", "--no-locale", Data(Primary)]));
        File.WriteAllText($"{Data(Primary)}/pg_hba.conf", $"""
            host postgres {CheckUser} all {(password is null ? "trust" : "password")}
            host all,replication postgres all trust

            """);
        Start(Primary);
        Assert.True(Send(Primary, $"CREATE USER {CheckUser} PASSWORD $${password}$$"));
        Assert.True(Run([.. AsPostgres, $"{Postgresql}/pg_basebackup", "-h", "127.0.0.1", "-p", $"{Primary}", "-RN",
            "-c", "fast", "-D", Data(Replica)]));
    }

    private void CreateMariaDb()
    {
        File.WriteAllLines(folder.File("users.sql"),
            [$"CREATE USER IF NOT EXISTS {CheckUser}, app;", "CREATE DATABASE IF NOT EXISTS app;",
                "GRANT ALL ON app.* TO app;"]);
        Assert.True(Run("mariadb-install-db", "--no-defaults", $"--datadir={Data(Primary)}", "--skip-test-db",
            $"--tmpdir={folder.Path}", "--innodb-log-file-size=4M"));
        host.Execute("cp", "-r", Data(Primary), Data(Replica));
        Start(Primary);
    }

    private bool Send(int port, string statement) => Run(type switch
    {
        ServerCheckType.Postgresql => ["psql", "-X", $"host=127.0.0.1 port={port} user=postgres", "-c", statement],
        ServerCheckType.Mysql =>
            ["mariadb", "--no-defaults", "--host=127.0.0.1", $"--port={port}", "--user=app", "-e", statement],
        _ =>
        [
            "redis-cli", "-e", "-p", $"{port}", .. password is null ? Array.Empty<string>() : ["-a", password],
            .. statement.Split(' '),
        ],
    });

    private bool Run(params string[] command) => host.Run(() =>
    {
        using var process = Process.Start(
            "sh", ["-c", "cd /; exec timeout 60 \"$@\" >>\"$0\" 2>&1", folder.File("clients.log"), .. command]);
        process.WaitForExit();
        return process.ExitCode == 0;
    });
}
