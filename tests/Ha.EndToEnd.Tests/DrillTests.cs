using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.EndToEnd.Tests;

/// <summary>Takeovers that an operator tries on the running cluster, and what is left of them.</summary>
public sealed class DrillTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Fact]
    public void EachIsTried_ItReportsWhatClientsNoticed_AndAllIsAsBefore()
    {
        BuildAndServe(Quick, haproxy: ReferenceHaproxy.Warm);
        WaitUntil(() => S2.Node.Processes("haproxy").Count > 0, "HAProxy does not run on the standby");

        Try("move", S1);
        Try("kill-haproxy", S2);
        Try("cut", S2);
        WaitUntil(() => S1.Node.Try("nft", "list", "tables").Output.Trim().Length == 0,
            "the cut leaves its table behind");
        // Whoever kills it starts it again: here that is the test, and not systemd.
        var agent = S1.Node.Processes(HaNode.AgentProcess).Single();
        var again = new Thread(() =>
        {
            WaitUntil(() => !S1.Node.Processes(HaNode.AgentProcess).Contains(agent), "the agent is not killed");
            S1.StartAgent();
        });
        again.Start();
        Try("kill-agent", S2);
        again.Join();

        WaitUntil(() => Cluster.Nodes.All(node => node.Node.Try("nft", "list", "tables").Output.Trim().Length == 0),
            "rules of the packet filter are left");
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void OtherNodeCouldNotTakeOver_NothingIsDone()
    {
        BuildAndServe(Quick, haproxy: ReferenceHaproxy.Warm);
        Assert.Equal(0, S2.Cli("standby", "--wait").ExitCode);
        var from = LabClock.Now;

        var refused = S1.Cli("drill", "move");

        Assert.Equal(4, refused.ExitCode);
        Assert.Contains("s2 is in standby", refused.Error, StringComparison.Ordinal);
        AssertNoChangeOfOwner(from);
    }

    private void Try(string kind, HaNode request)
    {
        var done = request.Cli("drill", kind, "--force", "--json", "--reason", "each month");
        Print(done.Output + done.Error);
        Assert.True(done.ExitCode == 0, $"{kind}: {done.Output}{done.Error}");
        var report = JsonSerializer.Deserialize(done.Output, HaJson.Default.DrillReport)!;
        Assert.Equal(("s1", "s2", "s1", $"{Laboratory.VirtualAddress}:80"),
            (report.On, report.From, report.ServedBy, report.Address));
        Assert.True(report.Tried > 100, $"{report.Tried} clients came");
        Probe.WaitUntilServedBy(S1.Node, Soon);
    }
}
