using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Tests;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>
/// Generated sets of services get the same HAProxy configuration from their release and from the upgraded state, and
/// their clients and servers see the same traffic.
/// </summary>
[Trait(Category.Name, Category.Extended)]
public sealed class UpgradedRenderingTests
{
    private const int Sets = 500, AtOnce = 4;

    private static readonly string[] Certificates = ["a.x.test", "b.x.test", "wild"];

    [Theory]
    [InlineData("0ed38202")]
    [InlineData("ec1721ea")]
    public async Task StoredServices_BehaveAsInTheirRelease(string commit)
    {
        var release = new ReleasedRenderer(commit);
        // The sets mostly wait for HAProxy, and the servers need the thread pool.
        await Task.WhenAll(Enumerable.Range(1, Sets).Chunk(Sets / AtOnce).Select(seeds => Task.Factory.StartNew(
            () => Compare(commit, release, seeds), default, TaskCreationOptions.LongRunning, TaskScheduler.Default)));
    }

    private static void Compare(string commit, ReleasedRenderer release, int[] seeds)
    {
        using var cluster = new ServiceCluster();
        using var traffic = new ObservedTraffic(cluster);
        var served = 0;
        foreach (var name in Certificates) cluster.AddCertificate(name, [name == "wild" ? "*.x.test" : name]);
        foreach (var seed in seeds)
        {
            var random = new SplitMix64((ulong)seed);
            cluster.Adopt(cluster.Document with { Services = [] });
            cluster.Generate();
            var document = cluster.Document;
            for (var number = 0; document.Services.Length < 1 + (seed % 6); number++)
            {
                var request = new ServiceRequest { Action = ServiceAction.Add, Service = Any(random, $"s{number}") };
                if (cluster.Planner.Plan(request, document).Proposed?.Reading.Document is { } next
                    && (commit != "0ed38202" || ServiceTopology.FindLaterSetting(next.Services) is null))
                    document = next;
            }

            cluster.Adopt(document);
            var (text, files) = release.Render(cluster.Document.Services, cluster.Context);
            cluster.AddFile(cluster.Layout.ServicesFile, text, FileOrigin.Services);
            foreach (var (path, content) in files) cluster.AddFile(path, content, FileOrigin.Services);
            var before = traffic.Observe(document.Services);

            // The second time stands for a renewal: the release's own file is gone.
            for (var round = 0; round < 2; round++)
            {
                Assert.Empty(cluster.Generate().Errors);
                var upgraded = cluster.TextOf(cluster.Layout.ServicesFile);
                Assert.Equal(text, WithoutKnownChanges(upgraded, cluster, commit == "0ed38202"));
                Assert.All(files, file => Assert.Equal(file.Value, cluster.TextOf(file.Key)));
            }

            var after = traffic.Observe(document.Services);
            Assert.True(before.SequenceEqual(after), $"Seed {seed}, before:\n{string.Join('\n', before.Except(after))}"
                + $"\nafter:\n{string.Join('\n', after.Except(before))}\n{text}");
            served += after.Count(static seen => seen.Contains("200 OK"));
        }

        Assert.True(served >= seeds.Length, $"only {served} requests reached a server");
    }

    // Security fixes, the cluster's own probes, the level of its own log, and three other spellings.
    private static string WithoutKnownChanges(string text, ServiceCluster cluster, bool is02)
    {
        const string AddedBy03 = @"\nbackend \S+:probes\n(    .*\n)+|    use_backend \S+:probes .*\n"
            + @"|    http-request (set|del)-header Cookie .*\n| if TRUE";
        const string AddedBy04 = @"(?m)^    (maxconn|backlog|timeout server-fin|.*(ha_plain_url|ha_decoded|ha_read"
            + @"|ha_guarded|Connection close if"
            + @"|X-Client-Subject|fhdr_cnt\(host|original\|rewrite|sub h2c|set-var\(txn\.ha_mark)).*\n";
        text = Pattern(AddedBy04).Replace(text, "").Replace("if !ha_allowed", "unless ha_allowed")
            .Replace(" rfc5424 local0 info", " rfc5424 local0").Replace(" mark=\"%[var(txn.ha_mark)]\"", "");
        return !is02 ? text : Pattern("crt-list '(?<list>[^']+)'").Replace(Pattern(AddedBy03).Replace(text, ""),
            match => string.Join(' ', cluster.TextOf(match.Groups["list"].Value).TrimEnd().Split('\n')
                .Select(static path => $"crt '{path}'")));

        static Regex Pattern(string pattern) => new(pattern, RegexOptions.None, TimeSpan.FromSeconds(10));
    }

    // Every field of release 0.2.0 that the renderer interprets. The planner rejects the invalid combinations.
    private static ServiceDefinition Any(SplitMix64 random, string id)
    {
        T Pick<T>(params T[] values) => values[random.Next(0, values.Length)];
        T? Maybe<T>(T value) where T : struct => random.Chance(1, 3) ? value : null;
        T? Either<T>() where T : struct, Enum => random.Chance(2, 3) ? Pick(Enum.GetValues<T>()) : null;
        ImmutableArray<T> Some<T>(params T[] values) => [.. values.Where(_ => random.Chance(1, 3))];

        var mode = Either<ServiceMode>();
        var isHttp = mode is null or ServiceMode.Http;
        var certificates = mode == ServiceMode.Passthrough ? [] : Some(Certificates);
        var balance = Either<BalanceMethod>();
        // Two runs would choose different servers.
        var others = balance == BalanceMethod.Random ? [] : Some("127.0.0.12", "app.x.test");
        return Site(id, Pick(443, 443, 8080, random.Next(1000, 2000))) with
        {
            Mode = mode, Certificates = certificates, Balance = balance,
            Hosts = mode == ServiceMode.Tcp && certificates.IsEmpty ? [] : Some("a.x.test", "c.x.test", "*.x.test"),
            Paths = isHttp ? Some("/api", "/files/") : [], Persistence = Either<SessionPersistence>(),
            RedirectToHttps = isHttp && !certificates.IsEmpty ? Maybe(true) : null,
            AcceptProxy = Maybe(true), SendProxy = Maybe(ProxyProtocol.V2), Maintenance = Maybe(random.Chance(1, 3)),
            Allow = Some("10.0.0.0/8"), Deny = Some("fd00::/64"), BackendLines = Some("retries 0"),
            RateLimit = random.Chance(1, 3) ? new() { Limit = 5 } : null,
            RequestHeaders = isHttp ? Some(new ServiceHeader { Name = "Host", Value = "inner.test" }) : [],
            Check = Pick<ServerCheck?>(null,
                new() { Type = Pick(Enum.GetValues<ServerCheckType>()[..(int)ServerCheckType.Udp]) },
                new() { Type = Pick(ServerCheckType.Mysql, ServerCheckType.Postgresql), User = "check" },
                new()
                {
                    Type = ServerCheckType.Http, Host = Pick(null, null, "check.test", "check.test:81"),
                    Port = Maybe(ObservedTraffic.CheckPort), Tls = Maybe(true), Interval = Pick(null, "3s"),
                    Status = Pick(null, "200"),
                }),
            Servers = [.. others.Add("127.0.0.11").Select(Server)],
        };

        ServiceServer Server(string address)
        {
            var tls = mode == ServiceMode.Passthrough ? null : Either<ServerTls>();
            return new()
            {
                Address = $"{address}:{ObservedTraffic.ServerPort}", Backup = Maybe(true), Weight = Maybe(7), Tls = tls,
                TlsName = tls == ServerTls.Verified ? "server.test" : null,
            };
        }
    }
}
