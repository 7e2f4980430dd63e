using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.EndToEnd.Tests;

/// <summary>HAProxy runs on both nodes and clients are connected: a planned move cuts nobody off.</summary>
public sealed class GentleMoveTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const int Count = 20;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void AddressMovesThereAndBack_WhoIsConnectedStays_WhoComesReachesTheNewNode()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Warm);
        WaitUntil(() => S2.Node.Processes("haproxy").Count > 0, "HAProxy does not run on the standby");
        // As when a bond changes its active port.
        const string hardware = "02:00:00:cc:cc:01";
        S2.Node.Run("ip", "link", "set", "eth0", "address", hardware);
        S1.Node.Run("ip", "neighbour", "flush", "all");
        WaitUntil(() => S1.Snapshot!.Nodes.Any(static node => node.Hardware.Contains(hardware)),
            "s1 does not learn the new MAC address");
        var begun = LabClock.Now;
        CommandResult? download = null;
        var downloading = new Thread(() => download = Cluster.Lab.Client.Try(
            Soon, "curl", "-sN", "--local-port", "9000", $"http://{Laboratory.VirtualAddress}/download"));
        downloading.Start();
        WaitUntil(() => Cluster.Lab.Client.Try("ss", "-Htn", "state", "established", "sport = :9000").Output.Length > 0,
            "the download does not begin");
        using (var clients = new ConnectedClients(Cluster.Lab, Count))
        {
            MoveTo(S2);
            WaitUntil(() => ClientsLeftOn(S1) == Count + 1, "nobody tells of the clients of s1");
            // As systemd-networkd does when it reconfigures the interface.
            S1.Node.Run("ip", "addr", "del", $"{Laboratory.VirtualAddress}/24", "dev", "eth0");
            GoesOn(clients, S1);
            // Those of the first node stay through a second move, and so do those of the second.
            using var later = new ConnectedClients(Cluster.Lab, Count);
            MoveTo(S1);
            GoesOn(clients, S1);
            GoesOn(later, S2);
            MoveTo(S2);
            GoesOn(clients, S1);
            GoesOn(later, S2);
        }

        downloading.Join();
        Assert.Equal((0, 300),
            (download!.ExitCode, download.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length));
        WaitUntil(() => ClientsLeftOn(S1) is null && ClientsLeftOn(S2) is null,
            "the clients are gone, and nobody sees it");
        WaitUntil(() => Cluster.Nodes.All(node => node.Node.Try("nft", "list", "tables").Output.Trim().Length == 0),
            "rules of the packet filter are left");
        AssertNeverTwoOwners(begun);
        OutageMs(begun);
    }

    [Fact]
    public void AddressMovesOnToAThirdNode_ClientsOfTheFirstStay_AndProgramsOnEveryNodeReachTheThird()
    {
        BuildAndServe(Calm, nodes: 3, haproxy: ReferenceHaproxy.Warm);
        WaitUntil(() => Cluster.Nodes.All(node => node.Node.Processes("haproxy").Count > 0), "HAProxy does not run");
        using (var clients = new ConnectedClients(Cluster.Lab, Count))
        {
            MoveTo(S2);
            MoveTo(S3);

            // Longer than a drain without clients lasts.
            Last(3);
            GoesOn(clients, S1);
            Assert.All(Cluster.Nodes, node => Assert.Equal(S3.Node.Name, node.Node.Try("curl", "-s", "-m", "30",
                "-o", "/dev/null", "-w", "%header{x-served-by}", $"http://{Laboratory.VirtualAddress}/").Output));
        }

        WaitUntil(() => Cluster.Nodes.All(node => node.Node.Try("nft", "list", "tables").Output.Trim().Length == 0),
            "rules of the packet filter are left");
    }

    [Fact]
    public void GroupOfAHundredAddressesMoves_ItsClientsStay_AndTheAgentsStaySmall()
    {
        const string Document = "/var/lib/ha-appliance/cluster.json", Last = "10.8.0.100";
        Build(Calm, haproxy: ReferenceHaproxy.Warm);
        foreach (var (host, index) in ((LabHost[])[Cluster.Lab.Client, .. Cluster.Lab.Nodes]).Select((h, i) => (h, i)))
            host.Run("ip", "addr", "add", $"10.8.0.{250 + index}/24", "dev", "eth0");
        var document = JsonNode.Parse(S1.Node.Read(Document))!;
        var members = new JsonArray();
        for (var number = 1; number <= 100; number++)
        {
            members.Add($"a{number}");
            document["resources"]!.AsArray().Add(JsonNode.Parse($$"""
                { "id": "a{{number}}", "type": "builtin:vip", "parameters": { "address": "10.8.0.{{number}}" } }
                """));
        }

        document["groups"] = new JsonArray(new JsonObject { ["id"] = "many", ["members"] = members });
        Copy(document, "locations", "resource", "many");
        Copy(document, "colocations", "resource", "many");
        Copy(document, "orders", "then", "many");
        foreach (var node in Cluster.Lab.Nodes) node.Write(Document, document.ToJsonString());
        Cluster.StartAndServe();
        WaitUntil(() => Cluster.Nodes.All(node => node.Snapshot is { Transition: null } now
            && now.Groups.All(group => group.State == GroupState.Active)), "not everything runs");
        using var clients = new ConnectedClients(Cluster.Lab, Count, address: Last);
        var begun = LabClock.Now;

        var moved = S1.Cli("move", "many", "--to", "s2", "--wait");

        Assert.True(moved.ExitCode == 0, moved.Output + moved.Error);
        GoesOn(clients, S1);
        using var later = new ConnectedClients(Cluster.Lab, Count, address: Last);
        GoesOn(later, S2);
        AssertServedAllTheTime(begun);
        foreach (var agent in Cluster.Lab.Nodes.SelectMany(node => node.Processes(HaNode.AgentProcess)))
        {
            using var process = System.Diagnostics.Process.GetProcessById(agent);
            Print($"agent: {process.PeakWorkingSet64 >> 20} MiB at most");
            Assert.InRange(process.PeakWorkingSet64 >> 20, 1, 300);
        }
    }

    [Theory]
    [InlineData("health check")]
    [InlineData("service that follows the address")]
    public void FormerNodeCanNoLongerServe_ItsClientsAreReset(string cause)
    {
        const string Document = "/var/lib/ha-appliance/cluster.json";
        Build(Calm, haproxy: ReferenceHaproxy.Warm);
        var document = JsonNode.Parse(S1.Node.Read(Document))!;
        if (cause == "health check")
        {
            document["checks"] = JsonNode.Parse("""
                [ { "id": "primary", "type": "file", "parameters": { "path": "/run/primary" }, "fall": 1,
                    "interval": "5s", "timeout": "5s", "effect": { "group": "address" } } ]
                """);
        }
        else
        {
            document["resources"]!.AsArray().Add(JsonNode.Parse("""
                { "id": "app", "type": "ocf:heartbeat:Dummy", "parameters": { "state": "/run/app.state" } }
                """));
            Copy(document, "colocations", "resource", "app")["with"] = "address";
            Copy(document, "orders", "then", "app")["first"] = "address";
        }

        foreach (var node in Cluster.Lab.Nodes)
        {
            node.Write(Document, document.ToJsonString());
            node.Write("/run/primary", "");
        }

        Cluster.StartAndServe();
        WaitUntil(() => Cluster.Nodes.All(node => node.Snapshot is { Transition: null } now
            && now.Groups.All(group => group.State == GroupState.Active)), "not everything runs");
        using var clients = new ConnectedClients(Cluster.Lab, Count);

        var moved = S1.Cli("move", "address", "--to", "s2", "--wait");
        Assert.True(moved.ExitCode == 0, moved.Output + moved.Error);
        if (cause == "health check")
        {
            GoesOn(clients, S1);
            S1.Node.Run("rm", "/run/primary");
        }

        // Shorter than the drain, whose end would reset them too.
        WaitUntil(() => clients.Cut == Count, "the clients stay on a node that cannot serve them");
        Probe.WaitUntilServedBy(S2.Node, Soon);
    }

    [Fact]
    public void AddressesOfBothFamiliesMoveTogether_ClientsOfIpv6StayToo()
    {
        const string Six = "fd00:1::100";
        Build(Calm, haproxy: ReferenceHaproxy.Warm);
        foreach (var host in (LabHost[])[Cluster.Lab.Client, .. Cluster.Lab.Nodes])
        {
            host.Run("sysctl", "-q", "net.ipv6.conf.all.disable_ipv6=0");
            host.Run("ip", "addr", "add", $"fd00:1::{host.Address.Split('.')[3]}/64", "dev", "eth0", "nodad");
        }

        foreach (var node in Cluster.Lab.Nodes) AddAddress(node, Six);
        Cluster.StartAndServe();
        WaitUntil(() => Cluster.Nodes.All(node => node.Snapshot is { Transition: null } now
            && now.Groups.All(group => group.State == GroupState.Active)), "not everything runs");
        using var four = new ConnectedClients(Cluster.Lab, Count);
        using var six = new ConnectedClients(Cluster.Lab, Count, address: Six);

        MoveTo(S2);

        GoesOn(four, S1);
        GoesOn(six, S1);
        using var later = new ConnectedClients(Cluster.Lab, Count, address: Six);
        GoesOn(later, S2);
        MoveTo(S1);
        GoesOn(six, S1);
        GoesOn(later, S2);
    }

    [Fact]
    public void NodeIsStandingByForAReboot_TheCommandEndsWithTheLastClient()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Warm);
        WaitUntil(() => S2.Node.Processes("haproxy").Count > 0, "HAProxy does not run on the standby");
        var clients = new ConnectedClients(Cluster.Lab, Count);
        CommandResult? done = null;
        var standby = new Thread(() => done = S1.Cli("standby", "--wait"));
        standby.Start();
        Probe.WaitUntilServedBy(S2.Node, Soon);
        GoesOn(clients, S1);
        Assert.True(standby.IsAlive);

        clients.Dispose();

        WaitUntil(() => !standby.IsAlive, "the standby does not end");
        Assert.True(done!.ExitCode == 0, done.Output + done.Error);
        Assert.Equal(0, clients.Cut);
        Assert.Empty(S1.Node.Processes("haproxy"));
    }

    [Fact]
    public void AgentIsStopped_ItEndsAfterItsClients()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Warm);
        WaitUntil(() => S2.Node.Processes("haproxy").Count > 0, "HAProxy does not run on the standby");
        var clients = new ConnectedClients(Cluster.Lab, Count);
        S1.StopAgent();
        Probe.WaitUntilServedBy(S2.Node, Soon);
        GoesOn(clients, S1);
        Assert.NotEmpty(S1.Node.Processes(HaNode.AgentProcess));

        clients.Dispose();

        WaitUntil(() => S1.Node.Processes(HaNode.AgentProcess).Count == 0, "the agent does not end");
        Assert.Equal(0, clients.Cut);
    }

    [Fact]
    public void FormerNodeDiesWhileItServesItsClients_TheyAreNotified()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Warm);
        WaitUntil(() => S2.Node.Processes("haproxy").Count > 0, "HAProxy does not run on the standby");
        using var clients = new ConnectedClients(Cluster.Lab, Count);
        MoveTo(S2);
        GoesOn(clients, S1);

        S1.Node.Die();

        WaitUntil(() => clients.Cut == Count, "clients of a dead node wait in vain");
    }

    // The warm example with a second address in a group with the first.
    private static void AddAddress(LabNode node, string address)
    {
        const string Document = "/var/lib/ha-appliance/cluster.json", Configuration = "/etc/haproxy/haproxy.cfg";
        node.Write(Configuration,
            node.Read(Configuration).Replace("bind *:80", "bind :::80 v4v6", StringComparison.Ordinal));
        var document = JsonNode.Parse(node.Read(Document))!;
        document["resources"]!.AsArray().Add(JsonNode.Parse($$"""
            { "id": "six", "type": "builtin:vip", "parameters": { "address": "{{address}}" } }
            """));
        document["groups"] = JsonNode.Parse("""[ { "id": "both", "members": [ "address", "six" ] } ]""");
        document["locations"]![0]!["resource"] = "both";
        document["colocations"]![0]!["resource"] = "both";
        document["orders"]![0]!["then"] = "both";
        node.Write(Document, document.ToJsonString());
    }

    // Adds a copy of the example's first constraint of a kind, for another resource.
    private static JsonNode Copy(JsonNode document, string constraints, string member, string resource)
    {
        var copy = document[constraints]![0]!.DeepClone();
        (copy["id"], copy[member]) = ($"{constraints}-of-{resource}", resource);
        document[constraints]!.AsArray().Add(copy);
        return copy;
    }

    private void MoveTo(HaNode node)
    {
        var moved = node.Cli("takeover", "--wait");
        Assert.True(moved.ExitCode == 0, moved.Output + moved.Error);
        Probe.WaitUntilServedBy(node.Node, Soon);
    }

    private void GoesOn(ConnectedClients clients, HaNode on)
    {
        var responses = clients.Answers;
        WaitUntil(() => clients.Cut > 0 || clients.Answers > responses + 20, "connected clients get no answer");
        Assert.True(clients.Cut == 0, $"{clients.Cut} connections were cut: {clients.Problem}");
        Assert.Equal([on.Node.Name], clients.Nodes);
    }

    private int? ClientsLeftOn(HaNode node) => S2.Snapshot?.Groups.SelectMany(group => group.Resources)
        .Single(one => one.Type == "builtin:vip").Nodes.Single(one => one.Node == node.Node.Name).Drain?.Connections;
}
