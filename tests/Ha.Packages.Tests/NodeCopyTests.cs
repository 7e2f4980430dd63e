using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using static System.StringComparison;

namespace Ha.Packages.Tests;

/// <summary>A third host boots a copy of the disk of s1.</summary>
public sealed class NodeCopyTests() : PackageScenario(nodes: 3)
{
    [Fact]
    public void Copy_NeverServesOrAlerts_AndTheRealNodesNameItUntilItIsOff()
    {
        BootCluster();
        WaitForDashboards();
        using var receiver = new WebhookReceiver(Lab.Client);
        Assert.Equal(201, S1.Rest("POST", "webhooks", "--json",
            $$"""{"url":"{{receiver.Url}}","content":"incidents","minimumSeverity":"warning"}""").Status);
        var copy = new Server(Lab.Nodes[2]);
        S1.ShutDown();
        if (Directory.Exists(copy.Host.Disk)) Directory.Delete(copy.Host.Disk, recursive: true);
        Command.Run(["cp", "--archive", S1.Host.Disk, copy.Host.Disk]);
        S1.Boot();

        copy.Boot();

        foreach (var server in Both)
            Eventually(() => server.StatusText().Contains(copy.Host.Address, Ordinal), server.StatusText);
        Eventually(() => Alerts("ha.incident.opened") > 0, S2.Diagnostics);
        Assert.Contains(S1.Host.Address, copy.Try("ha-agent", "status").Output.Split('\n')[0], Ordinal);
        foreach (var server in Both)
        {
            server.Reboot();
            Eventually(() => Array.TrueForAll(Both, IsMemberOfPair), server.StatusText);
            Eventually(() => ServedBy() is "s1" or "s2", server.StatusText);
        }

        Eventually(() => Alerts("ha.incident.opened") > Alerts("ha.incident.resolved"), S2.Diagnostics);
        copy.Host.Die();
        Eventually(() => Alerts("ha.incident.opened") == Alerts("ha.incident.resolved"), S2.Diagnostics);
        Assert.All(Both, server => Assert.DoesNotContain(copy.Host.Address,
            server.Try("ha-agent", "status").Output.Split('\n')[0], Ordinal));

        Parallel.ForEach(Both, static server => server.Host.Die());
        copy.Boot();
        // Longer than initdead, after which a node would serve alone.
        LabClock.Pause(TimeSpan.FromSeconds(20));
        Assert.Equal("", ServedBy());
        Assert.True(copy.Snapshot() is { View: null, Nodes: [{ IsRejected: true }, _] }, copy.StatusText());
        Assert.All(receiver.Messages, static message => Assert.True(message.Sender is "s1" or "s2", message.Body));

        int Alerts(string type) => receiver.Messages
            .Where(alert => alert.Body.Contains(type, Ordinal) && alert.Body.Contains(copy.Host.Address, Ordinal))
            .DistinctBy(static alert => alert.Headers["webhook-id"]).Count();
    }

    private static bool IsMemberOfPair(Server server) =>
        server.Snapshot() is { Nodes: [{ State: NodeState.Online }, { State: NodeState.Online }] };
}
