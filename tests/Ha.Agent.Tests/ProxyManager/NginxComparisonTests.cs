using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Ha.Agent.Linux.Sockets;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.LoadBalancer;
using Ha.Core.Appliance;
using Ha.Core.Compatibility.ProxyManager;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Tests;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.ProxyManager;

/// <summary>
/// Generated hosts run in nginx, configured as Nginx Proxy Manager does, and after their import in HAProxy. Both must
/// give the same responses, except that HAProxy denies more where the report says so.
/// </summary>
public sealed class NginxComparisonTests : HaproxyScenario
{
    private const string Nginx = "127.0.0.101";
    private const int RequestsPerHost = 12;

    private static readonly string[] Networks =
        ["all", "127.0.1.0/24", "127.0.1.10", "127.0.1.8/29", "127.0.2.7/16", "127.0.2.0/24", "::/0"];

    private static readonly string[] Clients = ["127.0.1.10", "127.0.1.11", "127.0.1.200", "127.0.2.1", "127.1.0.1"];

    private static readonly string[] Paths =
        ["/", "/a/b?c=d", "/api/x?y=1", "/api/v2/x", "/admin/x", "/admin.php", "/.well-known/caldav"];

    private static readonly string?[] Credentials = [null, null, "anna:pässword 1", "anna:wrong"];

    private readonly StringBuilder servers = new();
    private readonly Dictionary<int, string> lists = [];
    private readonly Dictionary<string, string> subjects = [];

    [Fact]
    [Trait("Category", Rounds.Category)]
    public void GeneratedHosts_RespondAsInNginx()
    {
        using var npm = new NpmCopy();
        npm.Add("certificate", new { provider = "letsencrypt", domain_names = new[] { "*.x.test" } });
        npm.Issue(1, 1, "*.x.test");
        lists[0] = "";
        var random = new Random(Rounds.Seeds(1).First());
        for (var number = 0; number < 8; number++) AddList(npm, random);
        for (var number = 0; number < Math.Min(Rounds.Of(40), 400); number++)
            AddHost(npm, random, $"h{number}.x.test");
        var import = Start(npm);

        var outcomes = import.Lines.ToLookup(static line => line.Outcome, static line => line.Subject);
        var closed = outcomes[NpmOutcome.Closed].ToHashSet();
        HashSet<string> seen = [], differences = [];
        foreach (var (host, subject) in subjects.SelectMany(static site => Enumerable.Repeat(site, RequestsPerHost)))
        {
            var request = new Request(host, One(random, Paths), One(random, Clients), One(random, Credentials),
                UsesTls: random.Next(2) == 0 && !import.Document.Services!.Value
                    .First(service => service.Hosts.Contains(host)).Certificates.IsEmpty);
            var (expected, actual) = (Ask(Nginx, request), Ask(Vip, request));
            // Force SSL has another status, and precedes every rule.
            var isForced = expected.StartsWith($"301 https://{host}/", StringComparison.Ordinal);
            var agrees = isForced ? actual == $"308{expected[3..]}"
                : closed.Contains(subject) ? actual[..3] == "403"
                // It lies within the location /admin, but not within that path rule.
                : request.Path == "/admin.php" ? actual[..3] != "200" || expected[..3] == "200"
                : actual == expected || (actual[..3] == "403" && outcomes[NpmOutcome.Changed].Contains(subject));
            if (!agrees) differences.AddRange([$"{request}: nginx: {expected}; HAProxy: {actual}", BlockOf(host)]);
            if (!closed.Contains(subject)) seen.Add(expected[..3]);
        }

        Assert.True(differences.Count == 0, string.Join('\n', differences));
        Assert.Superset(new HashSet<string> { "200", "301", "401", "403" }, seen);
        Assert.InRange(closed.Count, 0, subjects.Count / 2);
    }

    [Fact]
    public void StreamsAndTheDefaultSite_AreServed()
    {
        using var npm = new NpmCopy();
        npm.Add("stream",
            new { incoming_port = 2222, forwarding_host = "app", forwarding_port = 9002, tcp_forwarding = true });
        npm.Add("setting", new { id = "default-site", value = "redirect", meta = new { redirect = "https://a.test" } });
        npm.Add("dead_host", new { domain_names = new[] { "gone.test" } });
        npm.Add("proxy_host", new { domain_names = new[] { "off.test" }, enabled = false });
        Start(npm);

        Assert.Equal("9002", Haproxy.Get("http://any.test:2222/").Header("port"));
        Assert.Equal("https://a.test", Haproxy.Get("http://any.test/x").Header("location"));
        Assert.Equal((404, 503), (Haproxy.Get("http://gone.test/").Status, Haproxy.Get("http://off.test/").Status));
        Assert.Equal(404, Cluster.Test("http://gone.test/").Single().Status);
    }

    private static T One<T>(Random random, params T[] items) => items[random.Next(items.Length)];

    private static List<(string Directive, string Address)> Rules(Random random, int most) =>
        [.. random.GetItems(Networks, random.Next(most + 1)).Select(one => (One(random, "allow", "deny"), one))];

    private static string Text(List<(string Directive, string Address)> rules) =>
        string.Concat(rules.Select(static rule => $"{rule.Directive} {rule.Address}; "));

    private static string Custom(Random random) => random.Next(4) > 0 ? "" : Text(Rules(random, 3));

    private string BlockOf(string host) =>
        servers.ToString().Split('\n').First(line => line.Contains($" {host};", StringComparison.Ordinal));

    private void AddList(NpmCopy npm, Random random)
    {
        var (isAny, rules) = (random.Next(2) == 0, Rules(random, 4));
        var id = npm.Add("access_list", new { name = "Staff & guests", satisfy_any = isAny });
        foreach (var (directive, address) in rules)
            npm.Add("access_list_client", new { access_list_id = id, directive, address });
        lists[id] = $"{Text(rules)}{(rules.Count > 0 ? "deny all;" : "")} satisfy {(isAny ? "any" : "all")};";
        if (rules.Count > 0 && random.Next(2) == 0) return;
        npm.Add("access_list_auth", new { access_list_id = id, username = "anna", password = "pässword 1" });
        var file = npm.Write($"data/access/{id}", "anna:{PLAIN}pässword 1");
        lists[id] += $" auth_basic on; auth_basic_user_file {file};";
    }

    private void AddHost(NpmCopy npm, Random random, string host)
    {
        var (hasTls, isForced, hasHsts) = (random.Next(3) > 0, random.Next(3) == 0, random.Next(2) == 0);
        var (table, id, body) = random.Next(8) switch
        {
            0 => ("dead_host", npm.Add("dead_host", new { meta = "{}" }), "location / { return 404; }"),
            1 or 2 => AddRedirect(npm, random),
            _ => AddProxy(npm, random),
        };
        npm.Execute($"update {table} set domain_names = '[\"{host}\"]', certificate_id = {hasTls}, "
            + $"ssl_forced = {isForced}, hsts_enabled = {hasHsts} where id = {id}");
        subjects[host] = $"{table.Replace('_', ' ')} {id}";
        servers.AppendLine($"server {{ listen {Nginx}:80; server_name {host}; "
            + (hasTls ? $"listen {Nginx}:443 ssl; " : "")
            + (hasTls && isForced ? "if ($scheme = http) { return 301 https://$host$request_uri; } " : "")
            + (hasTls && isForced && hasHsts ? "add_header Strict-Transport-Security $https always; " : "")
            + $"{body} }}");
    }

    private static (string, int, string) AddRedirect(NpmCopy npm, Random random)
    {
        var row = new
        {
            forward_scheme = One(random, "auto", "http", "https"), forward_http_code = One(random, 301, 302, 303, 308),
            forward_domain_name = One(random, "to.test", "to.test:8080/new"), preserve_path = random.Next(2) == 0,
        };
        return ("redirection_host", npm.Add("redirection_host", row),
            $"location / {{ return {row.forward_http_code} {row.forward_scheme.Replace("auto", "$scheme")}://"
            + $"{row.forward_domain_name}{(row.preserve_path ? "$request_uri" : "")}; }}");
    }

    private (string, int, string) AddProxy(NpmCopy npm, Random random)
    {
        int List() => random.Next(2) == 0 ? 0 : random.Next(lists.Count);
        var locations = (from path in (string[])["/", "/api/", "/api/v2/", "/admin"]
            where random.Next(4) == 0
            select new
            {
                path, forward_scheme = "http", forward_port = random.Next(9002, 9006),
                forward_host = "app" + (path[^1] == '/' ? One(random, "", "/", "/to/") : One(random, "", "/to")),
                advanced_config = Custom(random), access_list_id = random.Next(3) == 0 ? List() : 0,
            }).ToList();
        var (list, isTls, custom) = (List(), random.Next(4) == 0, Custom(random));
        // A redirect of nginx precedes its access rules.
        if (list == 0 && custom.Length == 0 && locations.Count == 0)
            custom = "client_max_body_size 0; location = /.well-known/caldav { return 301 /dav; }";
        var row = new
        {
            forward_scheme = isTls ? "https" : "http", forward_port = isTls ? 9441 : 9001, access_list_id = list,
            advanced_config = custom, locations,
        };
        return ("proxy_host", npm.Add("proxy_host", row), custom + string.Concat(locations.Select(one =>
                $"location {one.path} {{ {one.advanced_config} proxy_pass http://127.0.0.1:{one.forward_port}"
                + $"{one.forward_host[3..]}; {lists[one.access_list_id > 0 ? one.access_list_id : list]} }}"))
            + (locations.Exists(static one => one.path == "/") ? ""
                : $"location / {{ {lists[list]} proxy_pass {row.forward_scheme}://127.0.0.1:{row.forward_port}; }}"));
    }

    private NpmImport Start(NpmCopy npm)
    {
        var import = npm.Import();
        var text = ApplianceText.Write(ApplianceText.ToTree(import.Document));
        var file = new ApplianceFile(Encoding.UTF8.GetBytes(text));
        var document = file.Validate();
        Assert.Empty(file.Errors);
        foreach (var certificate in document!.Certificates!.Value)
            Cluster.AddFile(Cluster.Layout.Certificate(certificate.Name), certificate.Pem!);
        var reading = ConfigurationReader.Read(ConfigurationText.Write(Cluster.Document with
        {
            Services = document.Services!.Value, AccessLists = document.AccessLists!.Value,
        }), Facts);
        Assert.True(reading.Document is not null, string.Join('\n', reading.Findings));
        Cluster.Adopt(reading.Document);
        Haproxy.Start();
        if (servers.Length == 0) return import;
        var live = $"{npm.Root}/letsencrypt/live/npm-1";
        Haproxy.StartServer(443, "/usr/sbin/nginx", "-e", "stderr", "-c", npm.Write("nginx.conf", $$"""
            daemon off; master_process off; pid {{npm.Root}}/nginx.pid; error_log /dev/null; events {}
            http {
                access_log off; absolute_redirect off; proxy_http_version 1.1; proxy_set_header Host $host;
                ssl_certificate {{live}}/fullchain.pem; ssl_certificate_key {{live}}/privkey.pem;
                {{servers}}
            }
            """));
        Wait.Until(() => Haproxy.Host.Run(Listener.ReadAll)
            .Exists(static listener => $"{listener.EndPoint}" == $"{Nginx}:443"), "nginx listens");
        return import;
    }

    // The status, the redirect, the server, the path that it got, and whether there is HSTS.
    private string Ask(string address, Request request) => Haproxy.Host.Run(() =>
    {
        using var client = new TcpClient(new IPEndPoint(IPAddress.Parse(request.Client), 0)) { NoDelay = true };
        client.ReceiveTimeout = 60_000;
        client.Connect(IPAddress.Parse(address), request.UsesTls ? 443 : 80);
        using var stream = request.UsesTls ? new SslStream(client.GetStream()) : (Stream)client.GetStream();
        (stream as SslStream)?.AuthenticateAsClient(new SslClientAuthenticationOptions
        {
            TargetHost = request.Host,
            CertificateChainPolicy = new() { TrustMode = X509ChainTrustMode.CustomRootTrust },
            RemoteCertificateValidationCallback = static (_, own, _, _) => own!.Subject.Contains("x.test"),
        });
        stream.Write(Encoding.UTF8.GetBytes($"GET {request.Path} HTTP/1.1\r\nHost: {request.Host}\r\n"
            + (request.Credentials is null ? ""
                : $"Authorization: Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes(request.Credentials))}\r\n")
            + "Connection: close\r\n\r\n"));
        using var reader = new StreamReader(stream);
        var response = Response.Parse(reader.ReadToEnd().ToLowerInvariant());
        return $"{response.Status} {response.Header("location")} {response.Header("port")} {response.Header("target")} "
            + (response.Header("strict-transport-security") is not null);
    });

    private sealed record Request(string Host, string Path, string Client, string? Credentials, bool UsesTls);
}
