using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.EndToEnd.Tests;

/// <summary>The node that applies a document loses power between its steps.</summary>
public sealed class InterruptedApplyTests(ITestOutputHelper output) : IDisposable
{
    private const string Document = $$"""
        { "services": [{ "id": "www", "listen": ["{{Laboratory.VirtualAddress}}:80"],
            "servers": [{ "address": "192.168.1.11:8000" }] }],
          "fileSets": [
            { "name": "a", "directories": ["/etc/a"], "validate": ["true"], "reload": ["sleep", "2"] },
            { "name": "b", "directories": ["/etc/b"], "validate": ["true"], "reload": ["true"] }],
          "files": [{ "path": "/etc/a/file", "content": "a" }, { "path": "/etc/b/file", "content": "b" }],
          "users": [{ "name": "anna", "role": "viewer", "password": "a long passphrase" }],
          "receivers": [{ "name": "hook", "url": "https://192.168.1.11/hook", "enabled": false }] }
        """;

    private readonly LoadBalancerCluster cluster = new(ClusterScenario.Calm);

    [Fact]
    public void ConfigurationIsAdopted_TheOtherNodeCompletesTheRest()
    {
        var (s1, s2) = (cluster.Cluster.Nodes[0], cluster.Cluster.Nodes[1]);
        var before = s2.Snapshot!.ConfigurationVersion;
        s1.KeepApi();
        s2.KeepApi();
        s1.Node.Write("/run/appliance.json", Document);

        using var apply = s1.Node.Start("ha-agent", "apply", "/run/appliance.json");
        LabClock.WaitUntil(() => apply.HasExited || s2.Snapshot?.ConfigurationVersion != before,
            LoadBalancerClient.Timeout, static () => "the configuration is not adopted");
        if (apply.HasExited) Assert.Fail(apply.StandardError.ReadToEnd());
        s1.Node.Die();
        Assert.Equal("", s2.Node.Read("/etc/b/file"));
        AwaitDocument(s2);

        s1.Node.Boot();
        s1.StartAgent();
        s1.KeepApi();
        AwaitDocument(s1);
    }

    public void Dispose()
    {
        output.WriteLine(cluster.Describe());
        cluster.Dispose();
    }

    private static void AwaitDocument(HaNode node)
    {
        node.Node.Write("/run/appliance.json", Document);
        CommandResult DryRun() => node.Cli("apply", "/run/appliance.json", "--dry-run", "--exit-code");
        LabClock.WaitUntil(() => node.Node.Read("/etc/b/file") == "b" && DryRun().ExitCode == 0,
            TimeSpan.FromMinutes(1), () => DryRun().Output);
    }
}
