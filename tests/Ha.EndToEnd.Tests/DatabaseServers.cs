using Ha.Lab;
using Ha.Lab.Hosts;

namespace Ha.EndToEnd.Tests;

/// <summary>Debian's database servers on the gateway of a lab. Server N has the address 192.168.1.1N.</summary>
internal sealed class DatabaseServers(Laboratory lab) : IDisposable
{
    private const string Etcd = "127.0.0.1:2379";

    private readonly string folder = Directory.CreateTempSubdirectory("ha-databases-").FullName;
    private readonly Dictionary<string, Daemon> daemons = [];

    public static string Host(int number) => $"192.168.1.1{number}";

    public string Describe() => string.Join('\n', daemons.Select(static entry =>
        $"{entry.Key}:\n{string.Join('\n', entry.Value.Output.Split('\n').TakeLast(15))}"));

    public void StartPatroni(int number)
    {
        if (daemons.Count == 0)
        {
            Start("etcd", "etcd", "--enable-v2", "--data-dir", $"{folder}/etcd",
                "--listen-client-urls", $"http://{Etcd}", "--advertise-client-urls", $"http://{Etcd}");
        }

        File.WriteAllText($"{folder}/db{number}.yml", $$"""
            scope: test
            name: db{{number}}
            etcd: { host: "{{Etcd}}" }
            restapi: { listen: "{{Host(number)}}:8008", connect_address: "{{Host(number)}}:8008" }
            bootstrap:
              dcs: { ttl: 20, loop_wait: 2, retry_timeout: 5 }
              initdb: [ no-sync, { auth: trust } ]
            postgresql:
              listen: "{{Host(number)}}:5432"
              connect_address: "{{Host(number)}}:5432"
              data_dir: {{folder}}/db{{number}}
              pgpass: {{folder}}/pgpass{{number}}
              bin_dir: {{Directory.GetDirectories("/usr/lib/postgresql").Max()}}/bin
              parameters: { unix_socket_directories: "", fsync: "off" }
              pg_hba: [ host all all all trust, host replication all all trust ]
              authentication: { superuser: { username: postgres }, replication: { username: replicator } }
            """);
        Command.Run(["chown", "postgres", folder]);
        // Patroni needs a /proc of its process namespace, and an init that reaps the postmaster.
        Start($"db{number}", "unshare", "--pid", "--fork", "--mount-proc", "bash", "-c", "\"$@\"; exit", "init",
            "setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups",
            "env", $"--chdir={folder}", "patroni", $"db{number}.yml");
    }

    /// <summary>Whether Patroni reports a role, such as <c>primary</c> or <c>replica</c>.</summary>
    public bool HasRole(int number, string role) =>
        lab.Gateway.Try("curl", "-fs", "-m", "5", $"http://{Host(number)}:8008/{role}").ExitCode == 0;

    public void Switchover(int from, int to) => lab.Gateway.Run("patronictl", "-c", $"{folder}/db{from}.yml",
        "switchover", "--master", $"db{from}", "--candidate", $"db{to}", "--force");

    /// <summary>Ends Patroni and PostgreSQL at once, as a power loss does.</summary>
    public void Kill(int number)
    {
        daemons[$"db{number}"].Dispose();
        daemons.Remove($"db{number}");
    }

    /// <summary>With the default settings. It knows the nodes' names, because it counts errors only then.</summary>
    public void StartMariaDb(int number)
    {
        var data = $"{folder}/maria{number}";
        File.WriteAllLines($"{folder}/hosts", lab.Nodes.Select(static node => $"{node.Address} {node.Name}"));
        File.WriteAllText($"{folder}/users.sql", "CREATE USER haproxy;\nCREATE USER app;\n");
        // A starting server deletes the temporary tables of others in its directory.
        var temporary = $"--tmpdir={Directory.CreateDirectory($"{data}.tmp").FullName}";
        Command.Run(["mariadb-install-db", "--no-defaults", $"--datadir={data}", temporary, "--skip-test-db"]);
        Start($"maria{number}", "unshare", "--mount", "sh", "-c", "mount --bind \"$0\" /etc/hosts && exec \"$@\"",
            $"{folder}/hosts", "mariadbd", "--no-defaults", "--user=root", $"--datadir={data}", temporary,
            $"--socket={data}/socket", $"--bind-address={Host(number)}", $"--init-file={folder}/users.sql");
    }

    public void Dispose()
    {
        foreach (var daemon in daemons.Values) daemon.Dispose();
        LabClock.Holds(() => Command.Try(["rm", "-rf", folder]).ExitCode == 0, TimeSpan.FromSeconds(10));
    }

    private void Start(string name, params string[] arguments) =>
        daemons.Add(name, lab.Gateway.StartServer(name, arguments));
}
