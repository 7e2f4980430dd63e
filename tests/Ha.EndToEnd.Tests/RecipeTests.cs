using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// The recipes of docs/operating/routine-tasks.md on a cluster that runs from Heartbeat's files, while a client sends
/// requests. The package suite runs them on the cluster that setup builds.
/// </summary>
public sealed class RecipeTests(ITestOutputHelper output) : ClusterScenario(output)
{
    // A node that goes on with new files is started anew: on a busy machine that takes a while.
    private static readonly TimerProfile Unhurried = new("unhurried", "300ms", "15000ms", "10000ms", "15000ms");

    private static readonly string[] Files = ["ha.cf", "authkeys", "haresources"];

    // This cluster names its group after the address, and its nodes run no systemd.
    private static readonly string Manual = Recipe.Manual
        .Replace("move vip", "move 192.168.1.100/24/eth0:0", StringComparison.Ordinal)
        .Replace("\"vips\", \"members\": [ \"vip\"", "\"vip\", \"members\": [ \"…\"", StringComparison.Ordinal)
        .Replace("\"vip\"", "\"192.168.1.100/24/eth0:0\"", StringComparison.Ordinal)
        .Replace("ha-agent ha-api ha-web", "ha-agent", StringComparison.Ordinal)
        .Replace("\ns1# journalctl -u ha-agent --since yesterday", "", StringComparison.Ordinal)
        .Replace("systemd:report", "ocf:heartbeat:Dummy", StringComparison.Ordinal);

    [Fact]
    public void ServingClusterIsChanged_NoClientNotices()
    {
        BuildPair(machines: 3);

        Undisturbed("Apply ha.cf");
        Undisturbed("Add a service");
        WaitUntil(() => S1.Cli("resources").Output.Contains("report", StringComparison.Ordinal),
            "there is no new service");
        Undisturbed("Change an address");
        WaitUntil(() => Cluster.Lab.Client.Try("curl", "-s", "-m", "5", "http://192.168.1.110/").ExitCode == 0,
            "nobody answers on the new address");
        Undisturbed("Change the key");
        Assert.DoesNotContain("md5", S1.Node.Read("/etc/ha.d/authkeys"), StringComparison.Ordinal);
        Assert.Equal(S1.Node.Read("/etc/ha.d/authkeys"), S2.Node.Read("/etc/ha.d/authkeys"));
        // The agent looks for ha-api only where a package installs it. This mount is private to the node.
        foreach (var node in (HaNode[])[S1, S2])
        {
            node.Node.Run("mount", "-t", "tmpfs", "tmpfs", "/usr/local/sbin");
            node.Node.Run("ln", "-s", "/run/lab/ha-api/ha-api", "/usr/local/sbin");
        }

        Undisturbed("Renew the API token");
        Undisturbed("Investigate an incident");

        Undisturbed("Add a node");
        WaitUntil(() => Cluster.Nodes.All(static node => node.Snapshot?.View?.Members.Length == 3), "s3 does not join");
        Assert.Contains("\"noQuorumPolicy\": \"stop\"", S3.Cli("config", "show").Output, StringComparison.Ordinal);
        Undisturbed("Remove a node");
        Assert.Equal(["s1", "s2"], S2.Snapshot!.Nodes.Select(static node => node.Name));
        Assert.DoesNotContain("s3", S1.Node.Read("/etc/ha.d/ha.cf"), StringComparison.Ordinal);
        foreach (var node in new[] { S1, S2 })
            Assert.DoesNotContain(node.Events, static one => one.Kind == EventKind.AuthenticationFailed
                || one is { Kind: EventKind.NodeDead, Subject: "s1" or "s2" });
    }

    [Fact]
    public void ServiceMoves_AndComesHome_ThenItsOtherNodeIsRecreated_WhichNoClientNotices()
    {
        BuildPair(machines: 2);

        ThereAndBack("Move a service");
        ThereAndBack("Update a kernel");
        Undisturbed("Back up");
        var backup = File.ReadAllBytes(S2.Node.PathOf("/root/backup.tar.gz"));

        Recreate(S2);
        Undisturbed("Replace a node");
        WaitUntil(() => S1.View("s2") is { State: NodeState.Online }, "the other machine does not join");

        Recreate(S2);
        File.WriteAllBytes(S2.Node.PathOf("/root/backup.tar.gz"), backup);
        Undisturbed("Restore a node");
        WaitUntil(() => S1.View("s2") is { State: NodeState.Online }, "the restored machine does not join");

        Disagree();
        Undisturbed("Resolve a configuration conflict");
        Assert.Contains("\"7min\"", S1.Cli("config", "show").Output, StringComparison.Ordinal);
    }

    [Fact]
    public void CrcKeyIsReplaced_ASecondRenewalIsRejected_AndNoClientNotices()
    {
        BuildPair(machines: 2, keys: "auth 1\n1 crc\n");
        var began = LabClock.Now;

        using var first = S2.Node.Start("ha-agent", "key", "renew");
        WaitUntil(() => S1.Node.Read("/etc/ha.d/authkeys") != S2.Node.Read("/etc/ha.d/authkeys"), "nothing begins");
        Assert.NotEqual(0, S1.Cli("key", "renew").ExitCode);
        Assert.True(first.WaitForExit(TimeSpan.FromMinutes(3)));

        Assert.True(first.ExitCode == 0, first.StandardOutput.ReadToEnd() + first.StandardError.ReadToEnd());
        Assert.Matches("^auth 2\n2 sha256 [0-9a-f]{64}\n$", S1.Node.Read("/etc/ha.d/authkeys"));
        Assert.Equal(S1.Node.Read("/etc/ha.d/authkeys"), S2.Node.Read("/etc/ha.d/authkeys"));
        AssertServedAllTheTime(began);
        Assert.DoesNotContain(S1.Events.Concat(S2.Events), static one => one.Kind == EventKind.NodeDead);
    }

    // Each was changed while it did not hear the other.
    private void Disagree()
    {
        S2.Node.Run("systemctl", "stop", "ha-agent");
        S1.Node.Write("/run/own.json", WithRecheck("5min").ToJsonString());
        Assert.Equal(0, S1.Cli("config", "set", "/run/own.json", "--wait").ExitCode);
        var other = WithRecheck("7min");
        S2.Node.Write("/var/lib/ha-appliance/cluster.json", other.ToJsonString(), ClusterFiles.SecretMode);
        S2.Node.Run("systemctl", "start", "ha-agent");
        WaitUntil(() => S1.Saw(EventKind.ConfigurationAgreed), "they do not merge their versions");
    }

    private JsonNode WithRecheck(string interval)
    {
        var document = JsonNode.Parse(S1.Cli("config", "show").Output)!;
        document["options"]!["recheckInterval"] = interval;
        return document;
    }

    // Two of the machines are a cluster with the reference files, the third has nothing but its programs.
    private void BuildPair(int machines, string? keys = null)
    {
        Build(Unhurried, machines);
        foreach (var node in Cluster.Nodes)
        {
            ServiceControl.Install(node.Node);
            if (keys is not null) node.Node.Write("/etc/ha.d/authkeys", keys, ClusterFiles.SecretMode);
            // As Debian's resource-agents has it made at each boot.
            node.Node.Run("mkdir", "-p", "/run/resource-agents");
        }

        if (machines > 2)
        {
            foreach (var node in new[] { S1, S2 })
            {
                node.Node.Write("/etc/ha.d/ha.cf", string.Join('\n', node.Node.Read("/etc/ha.d/ha.cf").Split('\n')
                    .Where(line => line != "node s3" && line != $"ucast eth0 {S3.Node.Address}")));
            }

            foreach (var file in Files) S3.Node.Run("rm", "/etc/ha.d/" + file);
        }

        foreach (var node in new[] { S1, S2 }) node.Node.Run("systemctl", "start", "ha-agent");
        Probe.WaitUntilServedBy(S1.Node, Soon);
        WaitUntil(() => S2.Snapshot is { Transition: null, View.Members.Length: 2 }, "the nodes do not meet");
    }

    private void Undisturbed(string title)
    {
        var began = LabClock.Now;
        Follow(title);
        AssertServedAllTheTime(began);
    }

    // One planned move there, and one back. What moves cold is refused for a moment: HAProxy starts after the address.
    private void ThereAndBack(string title)
    {
        var began = LabClock.Now;
        Follow(title);
        Probe.WaitUntilServedBy(S1.Node, Soon);
        Assert.Equal(["s2", "s1"], Cluster.Lab.Vip.Ownership.Changes
            .Where(change => change.At >= began && change.Holds).Select(static change => change.Node));
        OutageMs(began);
    }

    private void Follow(string title)
    {
        Print($"== {title}");
        var runner = new RecipeRunner(
            (node, line) => Node(node).Node.Start("bash", "-c", line),
            node => Reboot(Node(node)), Print);
        runner.Run(Recipe.Read(Manual, title));
    }

    private HaNode Node(string name) => Cluster.Nodes.Single(node => node.Node.Name == name);

    private void Reboot(HaNode node)
    {
        node.Node.Run("systemctl", "stop", "ha-agent");
        node.Node.Die();
        node.Node.Boot();
        ServiceControl.Install(node.Node);
        node.Node.Run("systemctl", "start", "ha-agent");
        WaitUntil(() => node.Snapshot is { Transition: null, View.Members.Length: 2 },
            $"{node.Node.Name} does not come back");
    }

    // The machine is gone, and another one stands in its place.
    private void Recreate(HaNode node)
    {
        node.Node.Die();
        Directory.Delete(node.Node.Disk, recursive: true);
        node.Node.Boot();
        ClusterFiles.Install(node.Node, Unhurried);
        ServiceControl.Install(node.Node);
        foreach (var file in Files) node.Node.Run("rm", "/etc/ha.d/" + file);
        WaitUntil(() => S1.View(node.Node.Name) is { State: NodeState.Dead },
            "nobody notices that the machine is gone");
    }
}
