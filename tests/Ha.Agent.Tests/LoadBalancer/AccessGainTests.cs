using System.Collections.Immutable;
using System.Net;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Compares the risks of random changes with a model that tries each client on each URL.</summary>
public sealed class AccessGainTests
{
    private static readonly string[] Networks =
        ["10.0.0.0/8", "10.1.0.0/16", "10.0.0.0/9", "10.128.0.0/9", "10.1.0.7", "0.0.0.0/0", "fd00::/8"];

    private static readonly IPAddress[] Addresses =
        [.. "10.0.0.1 10.1.0.1 10.1.0.7 10.200.0.1 192.0.2.1 fd00::1 2001:db8::1".Split(' ').Select(IPAddress.Parse)];

    private static readonly string[] Credentials = ["", "anna", "bert", "http://a.test/auth", "http://b.test/auth"];
    private static readonly string[] Hosts = ["www.a.test", "other.a.test", "b.test"];
    private static readonly string[] Paths = ["/", "/a/", "/a/b/", "/a/b/c/", "/b/", "/b/c/", "/a/b/b/", "/a/b/b/c/"];

    private static readonly (string Host, string Path)[] Routes =
        [("", ""), ("", "/a"), ("*.a.test", ""), ("www.a.test", "/a/b"), ("www.a.test", "")];

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void Change_NeedsConfirmation_ExactlyIfAClientGainsAnExistingUrl()
    {
        var verdicts = new List<bool>();
        for (var seed = 0; seed < 1500; seed++)
        {
            var random = new Random(Rounds.Seed(seed));
            var before = Routes.Select((_, index) => random.Next(3) == 0 ? null : Service(random, index)).ToArray();
            var (after, changed) = (before.ToArray(), random.Next(Routes.Length));
            after[changed] = Mutate(random, before[changed], changed);
            List<ServiceDefinition> old = [.. before.OfType<ServiceDefinition>()];
            List<ServiceDefinition> next = [.. after.OfType<ServiceDefinition>()];

            var gains = (from host in Hosts
                from path in Paths
                from address in Addresses
                from credential in Credentials
                select Admits(old, host, path, address, credential) == false
                    && Admits(next, host, path, address, credential) == true).Contains(true);
            var risks = new AccessGains(new(old), new(next), ImmutableHashSet<string>.Empty).Find().ToList();

            Assert.True(gains == risks.Exists(static risk => risk.NeedsConfirmation) && gains == (risks.Count > 0),
                $"seed {seed}: {gains}, {string.Join(' ', risks)}");
            verdicts.Add(gains);
        }

        Assert.InRange(verdicts.Count(static gains => gains), 300, 1200);
    }

    [Fact]
    public void RewriteThatLeadsAroundAProtectedPath_NeedsConfirmation_ButProtectingThatPathDoesNot()
    {
        var admin = new PathRule { Path = "/admin", Access = new() { Allow = ["10.0.0.1"] } };
        var site = Site("site", 443, 9000) with { Certificates = ["a"], PathRules = [admin] };
        var stripped = new PathRule { Path = "/pub", Servers = site.Servers, StripPath = true };

        Assert.Equal([RiskKind.ExposedServers], Risks(site, site with { PathRules = [admin, stripped] }));
        Assert.Equal([RiskKind.ExposedServers], Risks(site, site with { AddPath = "/admin" }));
        Assert.Empty(Risks(site, site with { AddPath = "/app" }));
        Assert.Empty(Risks(site with { PathRules = [stripped] }, site with { PathRules = [admin, stripped] }));

        static IEnumerable<RiskKind> Risks(ServiceDefinition old, ServiceDefinition next) =>
            new AccessGains(new([old]), new([next]), ImmutableHashSet<string>.Empty).Find()
                .Where(static risk => risk.NeedsConfirmation).Select(static risk => risk.Kind);
    }

    // Null if no service has the URL.
    private static bool? Admits(
        List<ServiceDefinition> services, string host, string path, IPAddress client, string credential)
    {
        var names = new[] { host, $"*{host[host.IndexOf('.', StringComparison.Ordinal)..]}", "" };
        var service = names.SelectMany(name => services
            .Where(one => one.Hosts.FirstOrDefault("") == name && Covers(one.Paths.FirstOrDefault("")))
            .OrderByDescending(one => one.PathRules.Select(static rule => rule.Path).Concat(one.Paths).Where(Covers)
                .Max(static prefix => (int?)prefix.Length))).FirstOrDefault();
        if (service is null) return null;

        var (allow, deny, proof, suffices) = (service.Allow, service.Deny, AccessRules.Of(service), service.Satisfy);
        foreach (var rule in service.PathRules.Where(rule => Covers(rule.Path)))
        {
            if (rule.Public == true) (allow, proof, suffices) = ([], new(), null);
            if (rule.Access is not { } own) continue;
            deny = deny.AddRange(own.Deny);
            if (!own.Allow.IsEmpty) (allow, suffices) = (own.Allow, own.Satisfy);
            if (own.HasCredentials()) (proof, suffices) = (own, own.Satisfy);
        }

        var isKnown = proof.ForwardAuth?.Url == credential
            || proof.BasicAuth?.Users.Any(user => user.Name == credential) == true;
        return !Lists(deny) && (suffices == SatisfyMode.Any ? Lists(allow) || isKnown
            : (allow.IsEmpty || Lists(allow)) && (isKnown || !proof.HasCredentials()));

        bool Covers(string prefix) => path.StartsWith($"{prefix}/", StringComparison.Ordinal);

        bool Lists(ImmutableArray<string> networks) => networks.Any(network =>
            IPNetwork.TryParse(network, out var parsed) ? parsed.Contains(client) : network == $"{client}");
    }

    private static ServiceDefinition? Mutate(Random random, ServiceDefinition? service, int index) =>
        service is null ? Service(random, index) : random.Next(6) switch
        {
            0 => null,
            1 => service with { Deny = Some(random) },
            2 => service with { Allow = Some(random) },
            3 => service.With(Access(random)),
            _ => service with { PathRules = Service(random, index).PathRules },
        };

    // Each has its own server, so that no route exposes another's content.
    private static ServiceDefinition Service(Random random, int index)
    {
        var (host, path) = Routes[index];
        return Site($"s{index}", 443, 9000 + index).With(Access(random)) with
        {
            Hosts = host is "" ? [] : [host], Paths = path is "" ? [] : [path], Certificates = ["a"],
            PathRules = [.. new[] { $"{path}/b", $"{path}/b/c" }.Where(_ => random.Next(2) == 0).Select(prefix =>
                random.Next(3) == 0 ? new PathRule { Path = prefix, Public = true }
                    : new() { Path = prefix, Access = Access(random) })],
        };
    }

    private static AccessRule Access(Random random)
    {
        var access = new AccessRule { Allow = Some(random), Deny = random.Next(2) == 0 ? [] : Some(random) };
        var users = Credentials[random.Next(1, 3)..3].Take(random.Next(1, 3))
            .Select(static name => new ServiceUser { Name = name, PasswordHash = name });
        var satisfy = random.Next(3) == 0 ? SatisfyMode.Any : (SatisfyMode?)null;
        return random.Next(4) switch
        {
            0 => access with { BasicAuth = new() { Users = [.. users] }, Satisfy = satisfy },
            1 => access with { ForwardAuth = new() { Url = Credentials[random.Next(3, 5)] }, Satisfy = satisfy },
            _ => access,
        };
    }

    private static ImmutableArray<string> Some(Random random) => [.. random.GetItems(Networks, random.Next(3))];
}
