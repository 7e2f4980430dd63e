using System.Text.Json;
using Ha.Agent.Commands;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.LoadBalancer;
using Ha.Core.Compatibility.ProxyManager;
using SQLitePCL;

namespace Ha.Agent.Tests.ProxyManager;

/// <summary>The folders of a running Nginx Proxy Manager. Its rows are still in the write-ahead log.</summary>
internal sealed class NpmCopy : IDisposable
{
    private const string Common = "id integer primary key, is_deleted default 0, owner_user_id default 1, meta";

    private const string Site = $"{Common}, enabled default 1, domain_names, certificate_id default 0, ssl_forced, "
        + "hsts_enabled, hsts_subdomains, advanced_config default ''";

    private readonly TemporaryFolder folder = new();
    private readonly sqlite3 database;

    public NpmCopy()
    {
        raw.SetProvider(new SQLite3Provider_e_sqlite3());
        raw.sqlite3_open(Write("data/database.sqlite", ""), out database);
        Execute($"""
            pragma journal_mode = wal; pragma synchronous = off; pragma wal_autocheckpoint = 0;
            create table proxy_host ({Site}, forward_scheme default 'http', forward_host default 'app',
                forward_port default 9001, access_list_id default 0, locations, block_exploits, caching_enabled);
            create table redirection_host ({Site}, forward_scheme, forward_domain_name, forward_http_code,
                preserve_path);
            create table dead_host ({Site});
            create table stream ({Common}, enabled default 1, incoming_port, forwarding_host, forwarding_port,
                tcp_forwarding, udp_forwarding, certificate_id default 0);
            create table access_list ({Common}, name, satisfy_any, pass_auth);
            create table access_list_auth (id integer primary key, access_list_id, username, password);
            create table access_list_client (id integer primary key, access_list_id, address, directive);
            create table certificate ({Common}, provider, domain_names);
            create table setting (id, value, meta);
            create table user (id integer primary key, email);
            insert into user values (1, 'owner@example.test');
            """);
    }

    public string Root => folder.File("npm");

    public static string Json(object value) => JsonSerializer.Serialize(value);

    public string Write(string path, string text)
    {
        var file = Path.Join(Root, path);
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        File.WriteAllText(file, text);
        return file;
    }

    public void Execute(string sql) => Assert.True(
        raw.sqlite3_exec(database, sql) == raw.SQLITE_OK, raw.sqlite3_errmsg(database).utf8_to_string());

    /// <summary>Adds a row with the properties of an object, and returns its id. A list or object becomes JSON.
    /// </summary>
    public int Add(string table, object row)
    {
        var columns = row.GetType().GetProperties();
        var values = columns.Select(column => column.GetValue(row) switch
        {
            bool flag => flag ? "1" : "0",
            int number => $"{number}",
            var value => $"'{(value as string ?? Json(value!)).Replace("'", "''")}'",
        });
        Execute($"insert into {table} ({string.Join(',', columns.Select(static column => column.Name))}) "
            + $"values ({string.Join(',', values)})");
        return (int)raw.sqlite3_last_insert_rowid(database);
    }

    /// <summary>Writes a renewal as certbot does, and returns the certificate with its key.</summary>
    public string Issue(int id, int renewal, string name, int ageDays = 0)
    {
        var pem = SelfSignedCertificate.CreateFile([name], DateTimeOffset.UtcNow.AddDays(-ageDays), false)
            .Replace(CertificateFacts.SelfSignedMark, "");
        var key = pem.IndexOf("-----BEGIN PRIVATE", StringComparison.Ordinal);
        foreach (var (kind, text) in new[] { ("fullchain", pem[..key]), ("privkey", pem[key..]) })
        {
            Write($"letsencrypt/archive/npm-{id}/{kind}{renewal}.pem", text);
            var link = $"{Directory.CreateDirectory($"{Root}/letsencrypt/live/npm-{id}").FullName}/{kind}.pem";
            File.Delete(link);
            File.CreateSymbolicLink(link, $"../../archive/npm-{id}/{kind}{renewal}.pem");
        }

        return pem;
    }

    public NpmImport Import(string path = "") =>
        ImportNpm.Convert(NpmFolder.Read(Path.Join(Root, path)), [ServiceCluster.Vip], "app=127.0.0.1");

    public void Dispose()
    {
        database.Dispose();
        folder.Dispose();
    }
}
