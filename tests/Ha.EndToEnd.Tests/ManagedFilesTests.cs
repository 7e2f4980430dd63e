using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Troubles;
using static Ha.Lab.LoadBalancing.LoadBalancerClient;

namespace Ha.EndToEnd.Tests;

/// <summary>File sets on a real cluster, checked on the disks and by the client.</summary>
public sealed class ManagedFilesTests(ITestOutputHelper output) : IDisposable
{
    private const string NginxFile = "/etc/nginx/nginx.conf";

    private readonly LoadBalancerCluster cluster = new(ClusterScenario.Calm);

    private Laboratory Lab => cluster.Lab;

    [Fact]
    public void Drift_IsOverwrittenOrAdopted_AndAReturningNodeCatchesUpBeforeItServes()
    {
        const string Unmanaged = "/etc/haproxy/notes.txt";
        Lab.S2.Write(Unmanaged, "only on s2");
        Lab.S1.Run("ha-agent", "files", "add", HaproxyFile, "--wait");
        Put(Lab.S1, HaproxyFile, Haproxy("one"));

        EditOnS2("mistake");
        Lab.S1.Run("ha-agent", "files", "overwrite", "--wait");
        AssertOnBothNodes(HaproxyFile, Haproxy, "one");

        EditOnS2("two");
        Lab.S1.Run("ha-agent", "files", "adopt", "--from", "s2", "--wait");
        AssertOnBothNodes(HaproxyFile, Haproxy, "two");

        AssertReturningNodeCatchesUpFirst();
        Assert.Equal(("", "only on s2"), (Lab.S1.Read(Unmanaged), Lab.S2.Read(Unmanaged)));
    }

    [Fact]
    public void NginxFiles_AreValidatedReloadedAndRolledBack_ByTheirOwnCommands()
    {
        foreach (var node in Lab.Nodes)
        {
            node.Write(NginxFile, Nginx("one"));
            node.Run("nginx");
        }
        Lab.S1.Run("ha-agent", "files", "add", NginxFile, "--set", "nginx", "--directory", "/etc/nginx",
            "--validate", "/usr/sbin/nginx -t", "--reload", "/usr/sbin/nginx -s reload", "--wait");
        AssertOnBothNodes(NginxFile, Nginx, "one");

        Put(Lab.S2, NginxFile, Nginx("two"));
        AssertOnBothNodes(NginxFile, Nginx, "two");

        var invalid = Put(Lab.S1, NginxFile, "\nno_such_directive;\n" + Nginx("three"), exitCode: 6);
        Assert.Contains($"{NginxFile}:2:", invalid.Error, StringComparison.Ordinal);
        AssertOnBothNodes(NginxFile, Nginx, "two");

        Lab.S2.Run("ha-agent", "files", "rollback", "--set", "nginx", "--wait");
        AssertOnBothNodes(NginxFile, Nginx, "one");
    }

    public void Dispose()
    {
        output.WriteLine(cluster.Describe());
        cluster.Dispose();
    }

    private void EditOnS2(string release)
    {
        cluster.WaitUntilStable();
        Lab.S2.Write(HaproxyFile, Haproxy(release));
        WaitForNode(cluster.S1, node => node is { Node: "s2", State: FileSetState.Drifted, Drifted: [HaproxyFile] });
        Assert.Contains(release, Lab.S1.Try("ha-agent", "files", "diff", "--drift", "s2", "--secrets").Output,
            StringComparison.Ordinal);
    }

    private void AssertReturningNodeCatchesUpFirst()
    {
        Lab.S1.Die();
        cluster.S2.WaitUntilCurrent(nodes: 1);
        Put(Lab.S2, HaproxyFile, Haproxy("three"));
        using var client = new ReleaseWatch(Lab.Client, Laboratory.VirtualAddress, 80);
        var from = LabClock.Now;

        // The read-only directory keeps s1 behind for long enough that a premature failback would happen.
        Lab.S1.Boot();
        var makeWritable = new Patient(cluster.Cluster, cluster.Cluster.S1).ReadOnly("/etc/haproxy");
        cluster.Cluster.S1.StartAgent();
        WaitForNode(cluster.S2, node => node is { Node: "s1", State: FileSetState.Failed });
        LabClock.Pause(TimeSpan.FromSeconds(2));
        Assert.Equal("", Lab.Vip.Ownership.Since(from));

        makeWritable();
        cluster.WaitUntilStable();
        AssertOnBothNodes(HaproxyFile, Haproxy, "three");
        Assert.Equal("three", Assert.Single(client.Seen));
    }

    private void AssertOnBothNodes(string path, Func<string, string> content, string release) =>
        Assert.All(Lab.Nodes, node =>
        {
            Assert.Equal(content(release), node.Read(path));
            SiteResponse.WaitFor(Lab, $"http://{node.Address}/", response => response.Release == release);
        });

    private static void WaitForNode(LoadBalancerClient client, Func<FileSetNode, bool> condition) => Assert.True(
        LabClock.Holds(() => client.Set()?.Nodes.Any(condition) == true, LoadBalancerClient.Timeout,
            TimeSpan.FromMilliseconds(100)), client.Describe());

    private static CommandResult Put(LabNode node, string path, string content, int exitCode = 0)
    {
        node.Write("/run/new", content);
        var result = node.Try("ha-agent", "files", "put", path, "/run/new", "--wait");
        Assert.True(result.ExitCode == exitCode, result.ToString());
        return result;
    }

    private static string Haproxy(string release) => LoadBalancerCluster.GlobalSection + $"""
        frontend site
            mode http
            timeout client 5s
            bind *:80
            http-request return content-type text/plain string hello hdr {SiteResponse.ReleaseHeader} {release}

        """;

    private static string Nginx(string release) => $$"""
        pid /run/nginx.pid;
        error_log /run/nginx.log;
        events {}
        http {
            access_log off;
            server { listen 80; add_header {{SiteResponse.ReleaseHeader}} {{release}}; return 200; }
        }

        """;
}
