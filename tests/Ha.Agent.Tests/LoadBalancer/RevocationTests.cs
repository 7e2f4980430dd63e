using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Tests.Certificates;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Clients that lose their access.</summary>
public sealed class RevocationTests : HaproxyScenario
{
    private const string Blocked = "127.0.1.1", Other = "127.0.2.1";

    [Theory]
    [InlineData(ServiceMode.Http)]
    [InlineData(ServiceMode.Tcp)]
    public void NewlyDeniedClient_LosesItsConnection_AndNoOtherDoes(ServiceMode mode)
    {
        var site = Site("site") with { Mode = mode };
        Start(site, Site("far", 81));
        var clients = new BlockedClients(Cluster.Document, Assert.Fail);
        using TcpClient blocked = Open(Blocked, 80), other = Open(Other, 80), far = Open(Blocked, 81);
        Assert.Equal([true, true, true], [IsServed(blocked), IsServed(other), IsServed(far)]);

        Cluster.Put(site with { Deny = [Blocked] });
        Haproxy.Reload();
        Haproxy.Host.Run(() => clients.Poll(Cluster.Document));

        Assert.Equal([false, true, true], [IsServed(blocked), IsServed(other), IsServed(far)]);
    }

    [Fact]
    public void AllowList_SparesProxies_PublicPaths_AndUnnamedClientsOfASharedPort()
    {
        var (open, neighbour) = (Site("site"), Site("neighbour") with { Hosts = ["b.test"] });
        var closed = open with { Allow = [Other] };
        bool Blocks(ServiceDefinition before, params ServiceDefinition[] after) =>
            new NewBlocks([before, neighbour], [.. after]).Includes(new(Vip, 80), IPAddress.Parse(Blocked));

        Assert.True(Blocks(open, closed));
        Assert.True(Blocks(open with { Allow = [Blocked, Other] }, closed, neighbour));
        Assert.True(Blocks(open, open with { Deny = [Blocked] }, neighbour));
        Assert.False(Blocks(open, closed, neighbour));
        Assert.False(Blocks(open, closed with { PathRules = [new() { Path = "/hook", Public = true }] }));
        Assert.False(Blocks(open, closed with { TrustedProxies = new() { Networks = [Blocked] } }));
        Assert.False(Blocks(open, closed with { AcceptProxy = true }));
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
        Assert.NotNull(ServiceTopology.FindLatestSetting(Cluster.Document));
        Assert.All([files["root.crt"] + list, $"{chain}-----BEGIN X509 CRL-----\nAAAA\n-----END X509 CRL-----\n",
            chain + list[..^40]], pem => Assert.Equal("/clientAuthorities",
            Cluster.TryPut(site with { ClientAuthorities = pem })?.Errors.Single().Pointer));
    }

    private static bool IsServed(TcpClient client)
    {
        try
        {
            client.GetStream().Write(Encoding.ASCII.GetBytes("HEAD / HTTP/1.1\r\nHost: a\r\n\r\n"));
            using var reader = new StreamReader(client.GetStream(), leaveOpen: true);
            var status = reader.ReadLine();
            while (reader.ReadLine() is { Length: > 0 }) continue;
            return status is not null;
        }
        catch (IOException)
        {
            return false;
        }
    }

    private TcpClient Open(string client, int port) => Haproxy.Host.Run(() =>
    {
        var connection = new TcpClient(new IPEndPoint(IPAddress.Parse(client), 0)) { ReceiveTimeout = 60_000 };
        connection.Connect(IPAddress.Parse(Vip), port);
        return connection;
    });
}
