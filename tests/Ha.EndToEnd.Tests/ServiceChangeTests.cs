using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.LoadBalancing;

namespace Ha.EndToEnd.Tests;

/// <summary>Changes of services that compete, fail, or create a virtual IP.</summary>
public sealed class ServiceChangeTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Fact]
    public void ConcurrentChanges_AllApply_AndAFailedOneIsUndone()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Failback);
        new LoadBalancerClient(S1.Node).WaitUntilCurrent();
        var from = LabClock.Now;
        string[] ports = ["192.168.1.100:8081", "192.168.1.101:8081", "192.168.1.100:8082", "192.168.1.100:8083"];

        Parallel.For(0, ports.Length, index =>
        {
            var added = (index % 2 == 0 ? S1 : S2).Cli("service", "add", $"site{index}", "--listen", ports[index],
                "--server", "192.168.1.2:80", "--persistence", "source", "--wait");
            Assert.True(added.ExitCode == 0, added.ToString());
        });
        AssertServed(ports);

        S2.Node.Write("/run/broken.json", """
            { "id": "broken", "listen": ["192.168.1.102:8081"], "backendLines": ["no-such-keyword"] }
            """);
        var broken = S2.Cli("service", "add", "broken", "--file", "/run/broken.json", "--wait");
        Assert.True(broken.ExitCode == 6, broken.ToString());
        var next = S2.Cli("service", "set", "site0", "--balance", "first", "--wait");
        Assert.True(next.ExitCode == 0, next.ToString());
        Assert.DoesNotContain("192.168.1.102", S2.Cli("config", "show").Output, StringComparison.Ordinal);
        AssertServedAllTheTime(from);

        S1.Node.Die();
        Probe.WaitUntilServedBy(S2.Node, Soon);
        AssertServed(ports);
    }

    [Fact]
    public void Mistakes_AreRejected_AlsoByADryRunAndWithoutAStandby_UnlessTheyAreForced()
    {
        const string Site = "192.168.1.100:8081", Typo = "service set site --server 192.168.1.2:8009";
        const string Other = "service add other --file /run/other.json --server 192.168.1.2:80";
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Failback);
        new LoadBalancerClient(S1.Node).WaitUntilCurrent();
        S1.Node.Write("/run/other.json", $$"""
            { "id": "other", "listen": ["{{Site}}"], "hosts": ["other.test"],
              "frontendLines": ["http-request deny unless { req.hdr(x-ha-probe) -m found }"] }
            """);
        Expect(0, $"service add site --listen {Site} --server 192.168.1.2:80");
        Expect(0, "service set site --compression on --dry-run");
        Expect(0, "service set site --compression on");
        var workers = S1.Node.Processes("haproxy");

        foreach (var line in (string[])[Typo, $"{Typo} --dry-run", Other, $"{Other} --dry-run"]) Expect(4, line);
        Assert.Empty(S1.Node.Processes("haproxy").Except(workers));

        S2.Node.Die();
        LabClock.WaitUntil(
            () => S1.Snapshot is { View.Members.Length: 1, Transition: null }, Soon, static () => "s2 is a member");
        foreach (var line in (string[])[Typo, Other]) Expect(4, line);
        AssertServed([Site]);
        Expect(0, $"{Typo} --force");
        Expect(0, "service set site --server 192.168.1.2:80");
        AssertServed([Site]);

        void Expect(int code, string line)
        {
            var result = S1.Cli(line.Split(' '));
            Print($"# {line}\n{result}");
            Assert.Equal(code, result.ExitCode);
        }
    }

    private void AssertServed(string[] ports) =>
        Assert.All(ports, port => Assert.Equal("hello", SiteResponse.Get(Cluster.Lab, $"http://{port}/").Body));
}
