using System.Collections.Immutable;
using System.Text;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Tests;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>
/// Each directory of real servers has a marked file. A client without credentials may get only the marks to which the
/// definitions give it a plain URL, however it spells its requests.
/// </summary>
public sealed class PathLeakTests : HaproxyScenario
{
    private const int Nginx = 9601, Apache = 9602, Express = 9603, Servlet = 9604, Chained = 9605;
    private const int AtOnce = 20, Spellings = 200, FirstPort = 8000;

    // Three case-insensitive applications: with Node's URL parser, with path parameters, and behind a decoding proxy.
    private const string Applications = """
        const fs = require('fs'), path = require('path'), { unescape: decode } = require('querystring');
        const bare = url => url.replace(/^http:\/\/[^/?]*/, '').split('?')[0], cut = url => url.replace(/;[^/]*/g, '');
        [url => decode(new URL(url, 'http://h').pathname), url => decode(cut(bare(url))),
          url => decode(cut(decode(bare(url)))).replace(/\\/g, '/').replace(/([^/.])[. ]+\//g, '$1/')]
          .forEach((read, n) => require('http').createServer((request, response) => {
            try {
              const name = path.resolve('/', read(request.headers['x-original-url'] ?? request.url));
              response.end(fs.readFileSync(`${process.argv[1]}/${9603 + n}${name.toUpperCase().toLowerCase()}`));
            } catch { response.statusCode = 404; response.end(); }
          }).listen(9603 + n, '127.0.0.1'));
        """;

    private static readonly string[] Directories =
        ["", "/admin", "/admin/help", "/admin/help/keys", "/app", "/app/admin", "/keys", "/%C3%BCber"];

    private static readonly string[] Hosts = ["a.x.test", "b.x.test", "y.test"];

    private static readonly string[] Separators =
    [
        "//", "/./", "/%2e/", "%2f", "%2F/", "\\", "%5c", "%252f", ";x/", "/;x/", ";x%2fy/", "/;x%2f", "%3bx/", "./",
        "%20/", "/x/../", "/x/%2e%2e/", "/x/..;/", "/x%2f..%2f", "/x/.%252e/", "/x\\..\\", "//h/", "/\\h/", "/%/../",
        "%00/", "%3f/", "#/",
    ];

    private readonly string root = Directory.CreateTempSubdirectory("ha-marks-").FullName;

    [Fact]
    [Trait("Category", Rounds.Category)]
    public void GeneratedServices_LeakNoMark()
    {
        try
        {
            StartServers();
            foreach (var seeds in Rounds.Seeds(AtOnce).Chunk(AtOnce))
            {
                Cluster.Adopt(Cluster.Document with { Services = [] });
                var sets = Array.ConvertAll(seeds, Generate);
                Cluster.Adopt(Cluster.Document with { Services = [.. sets.SelectMany(static set => set)] });
                Haproxy.Start();
                foreach (var (seed, set) in seeds.Zip(sets)) Examine(seed, set);
            }
        }
        finally
        {
            Directory.Delete(root, recursive: true);
        }
    }

    private static T One<T>(Random random, params T[] items) => items[random.Next(items.Length)];

    private static bool IsWithin(string path, string prefix) => $"{path}/".StartsWith($"{prefix.TrimEnd('/')}/");

    private static string Spell(Random random, string directory)
    {
        var from = One(random, Directories);
        var text = new StringBuilder(One(random, "", "", from, from + string.Concat(
            Enumerable.Repeat(One(random, "/..", "/%2e%2e", "/..;", "%2f..", "/%252e."), from.Count('/')))));
        foreach (var letter in Uri.UnescapeDataString(directory + "/m"))
        {
            var plain = Uri.EscapeDataString($"{letter}");
            text.Append(letter == '/' ? random.Next(3) == 0 ? One(random, Separators) : "/"
                : random.Next(14) > 0 ? plain : One(random, $"%{(int)letter:x2}", $"%25{(int)letter:X2}",
                    Uri.EscapeDataString($"{char.ToUpperInvariant(letter)}"), plain.ToLowerInvariant(),
                    letter switch { 'k' => "%E2%84%AA", 's' => "%C5%BF", 'i' => "%C4%B1", _ => plain }));
        }

        return text.ToString();
    }

    // The manual's rules for a plain URL: the mark that it leads to, and whether a client needs a right.
    private static (string? Mark, bool IsClosed) Model(
        ImmutableArray<ServiceDefinition> services, string host, string path)
    {
        var service = (from candidate in services
            from name in candidate.Hosts.DefaultIfEmpty("")
            where name.Length == 0 || name == host || name == $"*{host[1..]}"
            from prefix in candidate.Paths.DefaultIfEmpty("").Concat(candidate.PathRules.Select(rule => rule.Path))
            where IsWithin(path, prefix)
            orderby name == host, name.Length, prefix.Length
            select candidate).LastOrDefault();
        if (service is null) return (null, false);
        var rules = service.PathRules.Where(rule => IsWithin(path, rule.Path)).OrderBy(rule => rule.Path.Length);
        var isClosed = rules.Aggregate(service.BasicAuth is not null || !service.Allow.IsEmpty,
            static (inherited, rule) => rule.Access is not null || (inherited && rule.Public != true));
        var target = rules.LastOrDefault(static rule => !rule.Servers.IsEmpty);
        var directory = target is { StripPath: true } ? path[target.Path.Length..] : service.AddPath + path[
            (service.StripPath == true ? service.Paths.Where(own => IsWithin(path, own)).Max(own => own.Length) : 0)..];
        var server = (target?.Servers ?? service.Servers)[0].Address.Split(':')[1];
        return (Directories.Contains(directory) ? server + directory : null, isClosed);
    }

    private ImmutableArray<ServiceDefinition> Generate(int seed)
    {
        var (random, document) = (new Random(seed), Cluster.Document);
        int[] servers = [Nginx + (seed % 5), Nginx + (seed % 5), random.Next(Nginx, Chained + 1)];
        for (var number = 0; document.Services.Length <= seed % 4; number++)
        {
            var paths = random.GetItems(Directories[1..], One(random, 0, 0, 1, 1, 2)).Distinct().ToList();
            var service = Site($"s{seed}-{number}", FirstPort + (seed % AtOnce), One(random, servers))
                .With(random.Next(paths.Count == 0 ? 4 : 2) == 0 ? Guard() : new()) with
            {
                Hosts = One<ImmutableArray<string>>(random,
                    [], [Hosts[0]], [Hosts[0]], ["*.x.test"], [.. Hosts[..2]], ["*.x.test", Hosts[1]]),
                Paths = [.. paths], StripPath = paths.Count > 0 && random.Next(4) == 0,
                AddPath = random.Next(8) == 0 ? "/app" : null, Check = new() { Type = ServerCheckType.None },
                PathRules = [.. Directories[1..].Where(path => random.Next(4) == 0
                    && paths.DefaultIfEmpty("").Any(prefix => IsWithin(path, prefix))).Select(Rule)],
            };
            document = Cluster.Planner.Plan(new() { Action = ServiceAction.Add, Service = service }, document)
                .Document ?? document;
        }

        return document.Services;

        AccessRule Guard() => One<AccessRule>(random, new() { Allow = ["10.0.0.0/8"] }, new() { BasicAuth = User("a") },
            new() { Allow = ["10.0.0.0/8"], BasicAuth = User("a"), Satisfy = SatisfyMode.Any, AllowPreflight = true });

        PathRule Rule(string path) => random.Next(5) switch
        {
            0 => new() { Path = path, Public = true },
            1 => new() { Path = path, Servers = Site("", 1, servers[2]).Servers, StripPath = random.Next(3) == 0 },
            _ => new() { Path = path, Access = Guard() },
        };
    }

    private void Examine(int seed, ImmutableArray<ServiceDefinition> services)
    {
        var (random, review) = (new Random(seed), new AccessReview(services));
        var urls = Directories.SelectMany(static _ => Directories, static (one, two) => one + two)
            .SelectMany(static url => new[] { url, url + "/help", url + "/help/keys" }).Distinct().ToList();
        foreach (var host in Hosts)
        {
            var plain = urls.Select(url => (Url: url, To: Model(services, host, url)))
                .Where(static entry => entry.To.Mark is not null).ToList();
            var marks = plain.ToLookup(static entry => entry.To.IsClosed, static entry => entry.To.Mark);
            foreach (var (url, to) in plain)
                Check(Fetch($"GET {url}/m", host) == (to.IsClosed ? null : to.Mark), $"{host}{url} differs from {to}");
            Check(!marks[true].Intersect(marks[false]).Any()
                || services.Any(service => review.Exposures(service.Id, includesOtherHosts: true).Any()),
                $"nothing warns that {host} exposes {marks[true].Intersect(marks[false]).FirstOrDefault()}");
            for (var round = 0; plain.Count > 0 && round < (host == Hosts[0] ? Spellings : Spellings / 5); round++)
            {
                var path = Spell(random, random.Next(2) == 0 ? One(random, [.. plain]).Url : One(random, Directories));
                var (line, headers) = random.Next(20) switch
                {
                    0 => ($"GET http://{host}{path}", ""),
                    1 => ($"OPTIONS {path}", "\r\nOrigin: http://z.test\r\nAccess-Control-Request-Method: GET"),
                    2 => ($"GET {One(random, Directories)}/m", $"\r\nX-Original-URL: {path}"),
                    _ => ($"GET {path}", ""),
                };
                Check(Fetch(line, host + headers) is not { } mark || marks[false].Contains(mark)
                    || IsUnguarded(mark, host), $"{line} leaks on {host}{headers}");
            }
        }

        // A path that only goes to other servers has no guard to pass, as long as it stays within the prefix.
        bool IsUnguarded(string mark, string host) => urls.Exists(url => !Model(services, host, url).IsClosed
            && services.Any(service => Enumerable.Range(0, url.Length + 1).Any(length => Model([service with
            {
                Paths = [.. service.Paths.Where(own => own.Length <= length).DefaultIfEmpty(
                    service.Paths.FirstOrDefault(""))],
                PathRules = service.PathRules.RemoveAll(rule => rule.Path.Length > length),
            }], host, url) == (mark, false))));

        string? Fetch(string line, string host) =>
            Receive(Send(FirstPort + (seed % AtOnce), $"{line} HTTP/1.1\r\nHost: {host}"))
                .Text.Split("MARK").ElementAtOrDefault(1);

        void Check(bool holds, string failure)
        {
            if (holds) return;
            var text = Encoding.UTF8.GetString(ConfigurationText.Write(new() { Services = services }));
            Assert.Fail($"Seed {seed}: {failure}\n{string.Concat(text.Split(' ', '\n'))}");
        }
    }

    private void StartServers()
    {
        // Apache does not run as root.
        File.SetUnixFileMode(root, File.GetUnixFileMode(root) | UnixFileMode.OtherExecute);
        foreach (var server in (int[])[Nginx, Apache, Express, Servlet, Chained])
        {
            foreach (var name in Directories.Select(directory => $"{server}{directory}"))
            {
                var directory = Directory.CreateDirectory(Path.Join(root, Uri.UnescapeDataString(name))).FullName;
                File.WriteAllText(Path.Join(directory, "m"), $"MARK{name}MARK");
            }
        }

        StartNginx(Nginx, $"root {root}/{Nginx};");
        File.WriteAllText(Path.Join(root, "apache.conf"), $"""
            LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so
            LoadModule authz_core_module /usr/lib/apache2/modules/mod_authz_core.so
            ServerName apache.test
            Listen 127.0.0.1:{Apache}
            User nobody
            Group nogroup
            PidFile apache.pid
            ErrorLog /dev/null
            AllowEncodedSlashes On
            DocumentRoot {root}/{Apache}
            """);
        Haproxy.StartServer(Apache, "/usr/sbin/apache2", "-X", "-d", root, "-f", "apache.conf");
        Haproxy.StartServer(Chained, "node", "-e", Applications, root);
    }
}
