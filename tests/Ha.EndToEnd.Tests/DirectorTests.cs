using System.Text.Json.Nodes;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// Debian's ldirectord under the cluster (docs/concepts/ipvs.md). Where the kernel has no IPVS, a stand-in for ipvsadm
/// keeps the table: everything but the forwarding of packets is the real thing.
/// </summary>
public sealed class DirectorTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const string Settings = """
        checktimeout=20
        checkinterval=1
        quiescent=no
        virtual=192.168.1.100:8080
        	real=192.168.1.202:8081 masq
        	real=192.168.1.203:8081 masq
        	service=http
        	scheduler=rr
        	protocol=tcp
        	checktype=negotiate
        	request="health"
        	receive="fine"

        """;

    private const string Document = """
        {
          "resources": [
            { "id": "address", "type": "builtin:vip", "parameters": { "address": "192.168.1.100", "prefix": "24" } },
            {
              "id": "director", "type": "ocf:heartbeat:ldirectord",
              "parameters": { "configfile": "/etc/ha.d/web.cf" }
            }
          ],
          "groups": [ { "id": "web", "members": ["address", "director"] } ],
          "locations": [ { "id": "web-prefers-s1", "resource": "web", "node": "s1", "score": 100 } ]
        }
        """;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void LineOfHaresources_FailedServerLeavesTheTable_AndReturns_AndTheTableMovesWithTheAddress()
    {
        Build(Calm);
        foreach (var node in Cluster.Nodes)
        {
            Prepare(node.Node);
            node.Node.Write("/etc/ha.d/haresources", "s1 192.168.1.100/24/eth0:0 ldirectord::web.cf\n");
        }

        Cluster.StartAgents();
        Balances(S1, 2);
        Stop(S2.Node);
        Balances(S1, 1);
        Serve(S2.Node);
        Balances(S1, 2);

        Assert.Equal(0, S1.Cli("standby", "s1", "--wait").ExitCode);
        Balances(S2, 2);
        // ldirectord's stop only signals the daemon, which clears the table afterwards.
        Balances(S1, 0);
    }

    [Fact]
    public void OcfAgent_StartsAndStopsIt()
    {
        Build(Calm);
        foreach (var node in Cluster.Nodes)
        {
            Prepare(node.Node);
            node.Node.Write("/etc/ha.d/haresources", "s1 192.168.1.100/24/eth0:0\n");
        }

        Cluster.StartAgents();
        WaitUntil(() => Cluster.Lab.Vip.IsOnlyOn(S1.Node), "s1 does not take the address");
        var document = JsonNode.Parse(S1.Cli("config", "show").Output)!;
        foreach (var (name, value) in JsonNode.Parse(Document)!.AsObject()) document[name] = value!.DeepClone();
        S1.Node.Write("/run/new.json", document.ToJsonString());
        var set = S1.Cli("config", "set", "/run/new.json", "--wait");
        Assert.True(set.ExitCode == 0, set.Output + set.Error);

        Balances(S1, 2);
        Assert.Equal(0, S1.Cli("standby", "s1", "--wait").ExitCode);
        Balances(S2, 2);
        // ldirectord's stop only signals the daemon, which clears the table afterwards.
        Balances(S1, 0);
    }

    private static void Prepare(LabNode node)
    {
        node.Write("/etc/ha.d/web.cf", Settings);
        node.Write("/run/www/health", "fine\n");
        node.Write("/run/ipvsadm", File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "ipvsadm.pl")),
            (UnixFileMode)0b111_101_101);
        node.Run("mount", "--bind", "/run/ipvsadm", "/sbin/ipvsadm");
        Serve(node);
    }

    private static void Serve(LabNode node) =>
        node.StartDaemon("www", "python3", "-m", "http.server", "8081", "--directory", "/run/www");

    private static void Stop(LabNode node) => Assert.Equal(1, node.Kill("python3"));

    private static int Servers(LabNode node) => node.Run("ipvsadm", "-L", "-n").Split("Masq").Length - 1;

    private void Balances(HaNode node, int servers) => WaitUntil(() => Servers(node.Node) == servers,
        $"the table of {node.Node.Name} does not come to {servers} servers:\n{node.Node.Read("/run/ipvs.calls")}\n"
            + $"{node.Node.Read("/var/log/ldirectord.log")}\n{node.Transcript}");
}
