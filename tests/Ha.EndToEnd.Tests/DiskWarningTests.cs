using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

public sealed class DiskWarningTests
{
    [Fact]
    public void FrozenOrFullDisk_IsAWarningOnTheOtherNode_UntilItWorksAgain()
    {
        using var cluster = new ReferenceCluster(ClusterScenario.Calm, diskMegabytes: 64);
        var (s1, s2) = (cluster.Nodes[0], cluster.Lab.S2);
        void WaitFor(string? kind) => LabClock.WaitUntil(() => s1.Snapshot is { View.Members.Length: 2 } snapshot
                && snapshot.ServiceFindings.FirstOrDefault(static finding => finding.Node == "s2")?.Kind == kind,
            TimeSpan.FromSeconds(60), () => s1.Cli("status").Output);
        // Only in the node's mount namespace is that path a file system of its own.
        void Freeze(string option) => Command.Run(["nsenter", "-t", $"{s2.InitPid}", "-m", "--", "sh", "-c",
            "mountpoint -q \"$1\" && fsfreeze \"$0\" \"$1\"", option, s2.Disk]);
        cluster.StartAgents();
        WaitFor(null);

        s2.Try("dd", "if=/dev/zero", "of=/var/large", "bs=64k", "conv=fsync");
        WaitFor(ServiceFinding.DiskFull);
        AssertChangeIsNotConfirmed(cluster.Nodes[1]);
        s2.Run("rm", "/var/large");
        WaitFor(null);

        Freeze("--freeze");
        try
        {
            WaitFor(ServiceFinding.DiskStalled);
        }
        finally
        {
            Freeze("--unfreeze");
        }

        WaitFor(null);
    }

    // REST and the dashboard report the operation of the snapshot.
    private static void AssertChangeIsNotConfirmed(HaNode node)
    {
        var document = JsonNode.Parse(node.Cli("config", "show").Output)!;
        document["locations"] = JsonNode.Parse("[]");
        node.Node.Write("/run/new.json", document.ToJsonString());

        Assert.Equal(1, node.Cli("config", "set", "/run/new.json", "--force", "--wait").ExitCode);

        Assert.Equal(CommandState.Failed,
            node.Snapshot!.Operations.Single(static operation => operation.Kind == CommandKind.Configure).State);
    }
}
