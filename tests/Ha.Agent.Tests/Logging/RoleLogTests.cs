using System.Net.Sockets;
using Ha.Agent.Node.Logging;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using static Ha.Core.Contracts.ResourceState;

namespace Ha.Agent.Tests.Logging;

public sealed class RoleLogTests
{
    private const string Active = "Role change: node s1 is now ACTIVE for group web";
    private const string Standby = "Role change: node s1 is now STANDBY for group web";

    private readonly List<string> lines = [];
    private readonly RoleLog roles;
    private long version;

    public RoleLogTests() => roles = new RoleLog("s1", lines.Add);

    [Fact]
    public void GroupStartsAndStops_OneLineForEachChange()
    {
        Observe([Unknown, Unknown], [Stopped, Stopped], [Starting, Stopped], [Started, Stopped], [Started, Starting]);
        Assert.Empty(lines);
        Observe([Started, Started], [Started, Started], [Started, Stopping], [Started, Stopped]);
        Assert.Equal([Active], lines);
        Observe([Stopped, Stopped], [Stopped, Stopped]);
        Assert.Equal([Active, Standby], lines);
    }

    [Fact]
    public void AgentRestartAndRecoveryOfOneResource_AreNoChange()
    {
        Observe([Unknown, Unknown], [Started, Unknown], [Started, Started]);
        Observe([Started, Failed], [Started, Stopped], [Started, Started]);
        Assert.Empty(lines);
    }

    [Fact]
    public void ProbeAndStartBetweenTwoSnapshots_IsAChange()
    {
        Observe([[Unknown]]);
        roles.Observe(Events.Of(1, kind: EventKind.OperationDone, subject: "r0", data: ("operation", "start")));
        Observe([[Started]]);
        Assert.Equal([Active], lines);
    }

    [Fact]
    public void GroupWithADisabledMember_IsActiveWhereItIsPlaced()
    {
        Observe([[Stopped, Stopped]]);
        var cluster = Cluster([Started, Stopped]);
        roles.Observe(cluster with { Groups = [cluster.Groups[0] with { PlacedOn = "s1" }] });
        Assert.Equal([Active], lines);
    }

    [Fact]
    public void GroupIsAddedAndRemoved_BothAreChanges()
    {
        roles.Observe(Cluster([]) with { Groups = [] });
        Observe([[Started]]);
        roles.Observe(Cluster([]) with { Groups = [] });
        Assert.Equal([Active, Standby], lines);
    }

    [Fact]
    public void AgentStartsAGroupAndShutsDown_ItsLogHasBothLines()
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);
        node.WaitForEvent(EventKind.ViewInstalled);
        StartWebOn(node);

        Assert.Equal(0, LonelyNode.Terminate(agent));

        Assert.Equal(["node one is now ACTIVE for group web", "node one is now STANDBY for group web"],
            RoleChanges(node));
    }

    [Fact]
    public void NodeReleasesItsGroupWithoutACoordinator_ItLogsStandby()
    {
        using var hosts = new HostPair();
        using LonelyNode one = new(), two = new("two");
        one.WriteHaCf("bcast eth0", 694);
        two.WriteHaCf("bcast eth0", 694);
        var agent = hosts.One.Run(() => one.Start());
        hosts.Two.Run(() => two.Start());
        Wait.Until(() => one.WaitUntilItAnswers(agent).View?.Members.Length == 2, "both nodes have joined");
        StartWebOn(one);

        // Node one still receives the heartbeats of two, sees its takeover, and leaves the membership.
        hosts.Two.Execute("nft", "add table ip f; add chain ip f in { type filter hook input priority 0; }; "
            + "add rule ip f in ip saddr 10.77.0.1 ip daddr != 10.77.0.2 drop");
        // No node yields to a peer that receives nothing at all, so two gets other traffic.
        using var other = hosts.One.Run(static () => new UdpClient("10.77.0.2", 694));
        Wait.Until(() => other.Send("traffic"u8) > 0 && RoleChanges(one).Skip(1).Any(), "node one changes its role");

        Assert.Null(one.WaitUntilItAnswers(agent).View);
        Assert.Equal(["node one is now ACTIVE for group web", "node one is now STANDBY for group web"],
            RoleChanges(one));
        two.WaitForLog("Role change: node two is now ACTIVE for group web");
    }

    private static void StartWebOn(LonelyNode node)
    {
        var (script, file) = (Path.Combine(node.Root, "web"), Path.Combine(node.Root, "new.json"));
        File.WriteAllText(script, "#!/bin/sh\non=$0.$HA_CURHOST\ncase $1 in start) touch $on ;; stop) rm -f $on ;; "
            + "monitor) [ -e $on ] || exit 7 ;; esac\n");
        File.SetUnixFileMode(script, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        File.WriteAllText(file, $$"""
            {
              "options": { "noQuorumPolicy": "ignore" },
              "resources": [ { "id": "web", "type": "exec:{{script}}" } ],
              "locations": [ { "id": "web-one", "resource": "web", "node": "one", "score": 100 } ]
            }
            """);
        Assert.Equal(0, node.Ask("config", "set", file, "--expect", "1.0", "--wait").Code);
        node.WaitForLog("is now ACTIVE");
    }

    private static IEnumerable<string> RoleChanges(LonelyNode node) =>
        File.ReadLines(Path.Combine(node.Root, "ha-log")).SelectMany(line => line.Split("Role change: ")[1..]);

    private void Observe(params ResourceState[][] steps)
    {
        foreach (var states in steps) roles.Observe(Cluster(states));
    }

    private ClusterSnapshot Cluster(ResourceState[] states)
    {
        var cluster = ExampleCluster.Snapshot();
        var resources = states.Select((state, index) => cluster.Groups[0].Resources[1] with
        {
            Id = $"r{index}", Nodes = [new("s2", Started, ""), new("s1", state, "")],
        });
        return cluster with
        {
            Version = ++version,
            Groups = [cluster.Groups[0] with { Id = "web", PlacedOn = null, Resources = [.. resources] }],
        };
    }
}
