using Ha.Agent.Tests.Certificates;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Clients that lose their access.</summary>
public sealed class RevocationTests : HaproxyScenario
{
    private const string Everyone = "0.0.0.0/0 ::/0";

    private static readonly ServiceDefinition Open = Site("site");
    private static readonly ServiceDefinition Neighbour = Site("other") with { Hosts = ["b.test"] };

    [Fact]
    public void NarrowerRules_RevokeOnlyTheAddressesThatTheyAffect()
    {
        var (both, one) = (Open with { BasicAuth = Users("a", "b") }, Open with { BasicAuth = Users("a") });
        var office = both with { Allow = ["128.0.0.0/1", "::/0"], Satisfy = SatisfyMode.Any };
        var proxied = Open with { Deny = ["10.0.0.1"], TrustedProxies = new() { Networks = ["10.9.0.0/16"] } };

        Assert.Equal("10.0.0.1/32 fd00::/8", Lost(Open, Open with { Deny = ["10.0.0.1", "fd00::/8"] }));
        Assert.Equal("10.0.1.0/24", Lost(Open with { Allow = ["10.0.0.0/23"] }, Open with { Allow = ["10.0.0.0/24"] }));
        Assert.Equal("10.0.0.1/32",
            Lost(Open, Open with { PathRules = [new() { Path = "/a", Access = new() { Deny = ["10.0.0.1"] } }] }));
        Assert.Equal("0.0.0.0/1", Lost(office, office with { BasicAuth = one.BasicAuth }));
        Assert.Equal("10.9.0.0/16", Lost(proxied with { TrustedProxies = null }, proxied));
        Assert.All([Lost(both, one), Lost(Open, one), Lost(Open), Lost(proxied, proxied with { TrustedProxies = null }),
            Lost(Open, Open, one with { Id = "admin", Paths = ["/admin"] })],
            static lost => Assert.Equal(Everyone, lost));
    }

    [Fact]
    public void RemovedService_LosesItsClients_AlsoIfAServiceWithoutHostsGetsItsName()
    {
        var named = Open with { Hosts = ["a.test"] };

        Assert.Equal(Everyone, Lost([named, Site("rest")], [Site("rest")]));
        Assert.Equal("", Lost([named, Site("rest")], [named with { Id = "renamed" }, Site("rest")]));
    }

    [Fact]
    public void ChangesThatNarrowNothing_RevokeNothing()
    {
        var closed = Open with { BasicAuth = Users("a"), Allow = ["10.0.0.0/24"], Deny = ["10.0.0.1"] };
        ServiceDefinition[] wider =
        [
            Open, closed with { BasicAuth = Users("b", "a") }, closed with { Allow = ["10.0.0.0/16"] },
            closed with { Deny = ["10.0.0.1", "10.7.0.1"] }, closed with { Satisfy = SatisfyMode.Any },
            closed with { Id = "renamed" }, closed with { Listen = [$"{Vip}:81"] }, closed with { Hosts = ["a.test"] },
            closed with { PathRules = [new() { Path = "/hook", Public = true }] },
        ];

        Assert.All(wider, next => Assert.Equal("", Lost(closed, next)));
    }

    [Fact]
    public void RevocationList_LocksOutItsCertificates_AndNoOtherOfTheSameSerial()
    {
        using var files = new UploadTests.OpenSsl();
        const string Key = "ec -pkeyopt ec_paramgen_curve:P-256 -set_serial 0x80FF";
        files.Create("lost", $"{Key} -CA middle.crt -CAkey middle.key");
        files.Create("twin", $"{Key} -CA root.crt -CAkey root.key");
        string Revoke(string name, string issuer)
        {
            File.WriteAllText(files.PathOf("index"), "");
            File.WriteAllText(files.PathOf("ca.cnf"), "[ca]\ndefault_ca=own\n[own]\ndatabase=index\ndefault_md=sha256");
            var authority = $"ca -config ca.cnf -cert {issuer}.crt -keyfile {issuer}.key";
            files.Run($"{authority} -revoke {name}.crt");
            files.Run($"{authority} -gencrl -crl_lastupdate 200101000000Z -crl_nextupdate 200201000000Z -out list.crl");
            return files["list.crl"];
        }

        var (chain, list) = (files["root.crt"] + files["middle.crt"], Revoke("lost", "middle"));
        var site = Site("site", 443) with { Certificates = ["server.test"], ClientAuthorities = chain + list };
        Start(site, site with
        {
            Id = "far", Listen = [$"{Vip}:444"], ClientAuthorities = chain + Revoke("middle", "root"),
        });
        int StatusOf(string user, int port) => Haproxy.Get($"https://a.test:{port}/",
            "-k", "--cert", files.PathOf($"{user}.crt"), "--key", files.PathOf($"{user}.key")).Status;

        Assert.Equal([403, 200, 200], [StatusOf("lost", 443), StatusOf("ec", 443), StatusOf("twin", 443)]);
        Assert.Equal([403, 200], [StatusOf("ec", 444), StatusOf("twin", 444)]);
        var earlier = site with { ClientAuthorities = files["middle.crt"] + files["root.crt"] };
        Assert.Equal([Everyone, "", Everyone], [Lost(earlier, site), Lost(site, earlier),
            Lost(earlier, site with { ClientAuthorities = files["root.crt"] })]);
        Assert.All([files["root.crt"] + list, $"{chain}-----BEGIN X509 CRL-----\nAAAA\n-----END X509 CRL-----\n",
            chain + list[..^40]], pem => Assert.Equal("/clientAuthorities",
            Cluster.TryPut(site with { ClientAuthorities = pem })?.Errors.Single().Pointer));
    }

    private static BasicAuthentication Users(params string[] names) => new()
    {
        Users = [.. names.Select(static name => new ServiceUser { Name = name, PasswordHash = $"$5${name}" })],
    };

    // The addresses that lose the first service. Its neighbour on the port must lose none.
    private static string Lost(ServiceDefinition before, params ServiceDefinition[] after) => Lost([before], after);

    private static string Lost(ServiceDefinition[] before, ServiceDefinition[] after)
    {
        static string Record(ServiceDefinition[] services) => ServiceRenderer
            .Render([Neighbour, .. services], new("/ha", static name => name, "/state")).Files[$"/ha/{Gates.FileName}"];
        var revocations = Revocations.Between(Record(before), Record(after));
        Assert.All(revocations, one => Assert.Equal(ProxyNames.Backend(before[0]), one.Backend));
        return string.Join(' ', revocations.SelectMany(static one => one.Clients));
    }
}
