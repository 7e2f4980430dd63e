using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.EndToEnd.Tests;

/// <summary>What clients get after a move is what the HAProxy there has loaded, not what lies on its disk.</summary>
public sealed class LoadedConfigurationTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const string Config = "/etc/haproxy/haproxy.cfg";

    // One lab for several facts: it takes longer to build than each of them.
    [Fact]
    public void NewFilesAreLoadedWhereTheServiceIs_AfterAMoveTheyHoldToo_AndARenewedLinkIsNoticed()
    {
        BuildAndServe(TimerProfile.Fast, haproxy: ReferenceHaproxy.Warm);
        WaitUntil(() => S1.Node.Processes("haproxy").Count > 0 && S2.Node.Processes("haproxy").Count > 0,
            "HAProxy does not run on both");

        Release("two", S1, S2);
        Assert.Equal(0, S1.Cli("haproxy", "reload").ExitCode);
        Assert.Equal("two", Answered());
        // Refused as long as s2 has not read them.
        WaitUntil(() => S1.Cli("standby", "s1", "--wait").ExitCode == 0, "the address may not move");
        Probe.WaitUntilServedBy(S2.Node, Soon);
        Assert.Equal("two", Answered());
        WaitUntil(() => S2.Cli("online", "s1", "--wait").ExitCode == 0, "the address may not come back");
        Probe.WaitUntilServedBy(S1.Node, Soon);

        LinkOnTheWayIsReset();
        NodeDiesRightAfterItWasReloaded();
    }

    private void LinkOnTheWayIsReset()
    {
        S2.Node.Run("sh", "-c", "mkdir -p /etc/site/one /etc/site/two; mv /etc/haproxy/haproxy.cfg /etc/site/one/; "
            + "ln -s one /etc/site/current; ln -s ../site/current/haproxy.cfg /etc/haproxy/haproxy.cfg; "
            + "sed s/two/other/ /etc/site/one/haproxy.cfg >/etc/site/two/haproxy.cfg");
        S2.Node.Run("ln", "-sfn", "two", "/etc/site/current");
        WaitUntil(() => S1.Saw(EventKind.ConfigurationDrift) && Drifts(), "nobody notices the other release");
        var refused = S1.Cli("standby", "s1", "--wait");
        Assert.Equal(4, refused.ExitCode);
        Assert.Contains("configurationDrift", refused.Error, StringComparison.Ordinal);

        S2.Node.Run("ln", "-sfn", "one", "/etc/site/current");
        WaitUntil(() => !Drifts(), "nobody notices that it is the same again");
    }

    private void NodeDiesRightAfterItWasReloaded()
    {
        Release("three", S1, S2);
        Assert.Equal(0, S1.Cli("haproxy", "reload").ExitCode);
        S1.Node.Die();
        Probe.WaitUntilServedBy(S2.Node, Soon);
        WaitUntil(() => Answered() == "three", "s2 goes on with what it has read before");
    }

    private static void Release(string name, params HaNode[] nodes)
    {
        foreach (var node in nodes)
        {
            var lines = node.Node.Read(Config).Split('\n')
                .Where(static one => !one.Contains("X-Release", StringComparison.Ordinal)).ToList();
            lines.Insert(lines.IndexOf("frontend service") + 1, $"    http-response set-header X-Release {name}");
            node.Node.Write(Config, string.Join('\n', lines));
        }
    }

    private string Answered() => Cluster.Lab.Client.Try("curl", "-s", "-m", "5", "-o", "/dev/null", "-w",
        "%header{x-release}", $"http://{Laboratory.VirtualAddress}/").Output.Trim();

    private bool Drifts() => S1.Snapshot?.Groups.SelectMany(static group => group.Resources)
        .Any(static one => one.ConfigurationDrift is not null) ?? false;
}
