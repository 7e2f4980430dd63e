using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>What the installed package promises to many clients.</summary>
public sealed class LoadedNodeTests : PackageScenario
{
    private const string Vip = Laboratory.VirtualAddress;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void ServersChangeWithoutAReload_AndAfterAPowerLoss_AllClientsAreResetAndTlsResumes()
    {
        using var servers = new WebServers(Lab);
        BootCluster();
        WaitUntilReadyForFailover(S2);
        S1.Shell($"sed 's/ no-tls-tickets//' {LoadBalancerClient.HaproxyFile} "
            + $"| ha-agent files put {LoadBalancerClient.HaproxyFile} - --wait");
        var (client, site) = (new LoadBalancerClient(Lab.S1), WebServers.Service("site", 443, servers: 1));
        client.AddCertificate("site", new() { Source = CertificateSource.SelfSigned, Names = ["site.test"] });
        client.Put(site = site with { Certificates = ["site"] });
        var active = ServedBy() == "s1" ? S1 : S2;
        using var listener = IdleCrowd.Listen(active.Host, 7001);
        using var crowd = new IdleCrowd(Lab, 7001, ports: 1, perPort: 9500);
        var (workers, before) = (active.Processes("haproxy"), Request("web1"));

        ServiceServer[] serving = [site.Servers[0] with { Weight = 0 }, new() { Address = WebServers.Address(2) }];
        client.Put(site with { Servers = [.. serving] });
        S1.Run("ha-agent", "certificate", "renew", "site", "--wait");

        Assert.NotEqual(before.Fingerprint, Request("web2").Fingerprint);
        Assert.Empty(active.Processes("haproxy").Except(workers));
        client.Put(site with { Servers = [.. serving, new() { Address = "192.168.1.77:80" }] }, force: true);
        Assert.Contains("192.168.1.77", active.Host.Read("/etc/haproxy/ha-appliance/server-state"));
        Handshake("-sess_out");
        LabClock.Pause(TimeSpan.FromSeconds(5)); // the standby's copy of the connections is not observable
        active.Host.Die();
        Assert.True(crowd.Reaches(0, Soon), $"{crowd.Open} clients were not reset");
        Assert.Contains("Reused,", Handshake("-sess_in"), StringComparison.Ordinal);
    }

    private SiteResponse Request(string server) =>
        SiteResponse.WaitFor(Lab, $"https://{Vip}/", response => response.Body == server, "--insecure");

    private string Handshake(string option) => Lab.Client.Try("bash", "-c", @"printf 'GET / HTTP/1.0\r\n\r\n' | "
        + $"openssl s_client -ign_eof -connect {Vip}:443 {option} {Lab.Folder}/session").Output;
}
