using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Probing;
using static Ha.Lab.LoadBalancing.LoadBalancerClient;

namespace Ha.Packages.Tests;

/// <summary>Files, services, certificates and the ACME account outlive the hosts that they were created on.</summary>
public sealed class LoadBalancerRecoveryTests(ITestOutputHelper output) : PackageScenario
{
    private const string Name = "shop.example.test";
    private const string Archive = "/var/cluster.tar.gz";
    private const string DnsFile = "/etc/dnsmasq.d/shop.conf";
    private const string DnsRecord = $"host-record={Name},192.168.1.100\n";

    [Fact]
    public void FirstService_CutsNoConnection_AndEverythingReturnsAfterARestoreAndANodeReplacement()
    {
        using var servers = new WebServers(Lab);
        using var authority = new AcmeAuthority(Lab);
        var (first, second) = (new LoadBalancerClient(Lab.S1), new LoadBalancerClient(Lab.S2));
        try
        {
            BootCluster();
            first.WaitUntilCurrent();
            AssertFirstServiceCutsNothing();
            AddFilesAndAnHttpsService(authority);
            var (fingerprint, files) = (first.WaitUntilIssued("shop"), first.Set()!);

            RestoreBothHosts();
            // The TLS ticket keys are new.
            files = files with { Files = files.Files.RemoveAll(static file => file.Path.EndsWith(
                "/ticket-keys", StringComparison.Ordinal)) };
            Assert.All(Both, server => AssertHasEverything(server, files));
            WaitUntilServed(fingerprint, authority);
            (fingerprint, files) = (first.Renew("shop"), first.Set()!);

            ReplaceS2();
            AssertHasEverything(S2, files);
            S1.Host.Die();
            WaitUntilServed(fingerprint, authority);
            WaitUntilServed(second.Renew("shop"), authority);
            Assert.Equal(1, authority.Accounts);
        }
        catch
        {
            output.WriteLine($"{S1.Diagnostics()}\n{S2.Diagnostics()}\n{authority.Log}");
            throw;
        }
    }

    private void AssertFirstServiceCutsNothing()
    {
        const int Connections = 20;
        using var probe = new Probe(Lab, TimeSpan.FromMilliseconds(10));
        using var open = new OpenConnections(Lab);
        Assert.Equal(Connections, open.Open(talking: 0, waiting: Connections, Soon));
        var (from, server) = (LabClock.Now, WebServers.Address(3));

        string[] Masters() =>
            [.. Both.Select(static node => node.Run("systemctl", "show", "--value", "-p", "MainPID", "haproxy"))];
        var masters = Masters();

        Run(S1, $"ha-agent service add blog --listen 192.168.1.100:8081 --server {server} --wait");
        open.Finish(Soon);

        Assert.Equal("web3", SiteResponse.Get(Lab, "http://192.168.1.100:8081/").Body);
        Assert.All(open.All, static connection => Assert.Equal(ConnectionState.Finished, connection.State));
        Assert.Empty(probe.Recording.Broken(from));
        Assert.Equal(masters, Masters());
        Assert.DoesNotContain(S1.Snapshot()!.Operations, static one => one.Kind == CommandKind.Standby);
    }

    private void AddFilesAndAnHttpsService(AcmeAuthority authority)
    {
        S1.Host.Write(DnsFile, DnsRecord);
        Run(S1, $"ha-agent files add {DnsFile} --set dns --directory /etc/dnsmasq.d "
            + $"--validate '/usr/sbin/dnsmasq --test -C {DnsFile}' --reload /bin/true --wait");
        Run(S1, $"ha-agent files add {HaproxyFile} --wait");
        // HTTP-01 needs port 80.
        Run(S2, $"sed 's/bind \\*:80/bind *:81/' {HaproxyFile} "
            + $"| ha-agent files put {HaproxyFile} - --reason port --wait");
        S2.Host.Write("/etc/pebble.crt", authority.DirectoryCa);
        Run(S2, $"ha-agent certificate add shop --acme --domain {Name} --email {AcmeAuthority.Email} --accept-terms "
            + $"--acme-url {AcmeAuthority.DirectoryUrl} --acme-ca /etc/pebble.crt --wait");
        Run(S1, "ha-agent service add shop --listen 192.168.1.100:443 --certificate shop "
            + $"--server {WebServers.Address(1)} --wait");
    }

    private void RestoreBothHosts()
    {
        Run(S2, $"ha-agent backup {Archive}");
        var archive = File.ReadAllBytes(S2.Host.PathOf(Archive));
        foreach (var server in Both) server.Host.Die();
        Parallel.ForEach(Both, server =>
        {
            BootBlank(server);
            File.WriteAllBytes(server.Host.PathOf(Archive), archive);
        });
        Parallel.ForEach(Both, server => Run(server, $"ha-agent restore {Archive}"));
        // The command returns only after the restart with which HAProxy loads the services.
        Assert.All(Both, static server =>
            Assert.Equal(0, server.Try("pgrep", "-f", "^/usr/sbin/haproxy .*/ha-appliance").ExitCode));
    }

    private void ReplaceS2()
    {
        S2.Host.Die();
        BootBlank(S2);
        Eventually(() => S1.Snapshot()?.Nodes[1].State == NodeState.Dead, S1.StatusText);
        Run(S1, $"ha-agent node replace s2 {S2.Host.Address}");
        using var invitation = S1.Start("ha-agent", "setup", "--invite");
        output.WriteLine(S2.Join(invitation));
    }

    private void AssertHasEverything(Server server, FileSet files)
    {
        var client = new LoadBalancerClient(server.Host);
        client.WaitUntilCurrent();
        Assert.Empty(InstalledFiles.Check(server.Host, files));
        Assert.Equal(["blog", "shop"], client.Services.Select(static status => status.Service.Id).Order());
        Assert.Contains(client.History, static version => version.Reason == "port");
        Assert.Equal("hello", SiteResponse.Get(Lab, $"http://{server.Host.Address}:81/").Body);
        Eventually(() => server.Host.Read(DnsFile) == DnsRecord, () => $"{server.Host.Name} lacks {DnsFile}");
    }

    private void WaitUntilServed(string fingerprint, AcmeAuthority authority) => SiteResponse.WaitFor(
        Lab, $"https://{Name}/", response => response.Fingerprint == fingerprint, "--cacert", authority.RootFile);

    private void Run(Server server, string line) =>
        output.WriteLine($"{server.Host.Name}# {line}\n{server.Shell(line)}");
}
