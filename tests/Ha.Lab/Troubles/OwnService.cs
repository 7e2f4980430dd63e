using Ha.Lab.Clusters;
using Ha.Lab.Topologies;
using static Ha.Lab.LoadBalancing.LoadBalancerClient;

namespace Ha.Lab.Troubles;

/// <summary>The service as an operator brings it: a program of his own, and a document that names it.</summary>
internal static class OwnService
{
    private const string Script = """
        #!/bin/sh
        # /run/mood-VERB says how it behaves: busy takes its time, hangs does not end, fails fails.
        pid=/run/own.pid
        runs() { [ -s $pid ] && kill -0 "$(cat $pid)" 2>/dev/null; }
        mood=/run/mood-$1
        case "$(cat $mood 2>/dev/null)" in
        busy) sleep 1.5 ;;
        hangs) while [ -e $mood ]; do sleep 0.2; done ;;
        fails) echo "this script fails to $1"; exit 1 ;;
        esac
        case "$1" in
        start) runs || exec haproxy -D -f /etc/haproxy/haproxy.cfg -p $pid ;;
        stop)
            runs && kill -KILL "$(cat $pid)"
            while runs; do sleep 0.01; done
            rm -f $pid ;;
        monitor) runs || exit 7 ;;
        esac

        """;

    private const string Document = """
        {
          "options": { "noQuorumPolicy": "ignore", "failback": true },
          "resources": [
            { "id": "address", "type": "builtin:vip",
              "parameters": { "address": "192.168.1.100", "prefix": "24", "interface": "eth0", "label": "eth0:0" },
              "operations": [ { "name": "monitor", "interval": "1s", "timeout": "5s" } ] },
            { "id": "own", "type": "exec:/etc/own.sh",
              "operations": [ { "name": "monitor", "interval": "1s", "timeout": "3s" },
                { "name": "start", "timeout": "5s" }, { "name": "stop", "timeout": "5s" } ] }
          ],
          "groups": [ { "id": "web", "members": ["address", "own"] } ],
          "locations": [ { "id": "web-prefers-s1", "resource": "web", "node": "s1", "score": 100 } ]
        }

        """;

    /// <summary>The file that says how the script behaves when it is called with a verb.</summary>
    internal static string Mood(string verb) => "/run/mood-" + verb;

    /// <summary>Puts script and document onto a node, before its agent's first start.</summary>
    internal static void Install(HaNode node)
    {
        node.Node.Write("/etc/own.sh", Script, (UnixFileMode)0b111_101_101);
        node.Node.Write("/var/lib/ha-appliance/cluster.json", Document, ClusterFiles.SecretMode);
        TopologyFiles.AdaptClusterConfiguration(node.Node);
        // As docker-proxy does. Without a listener on the host, the agent knows no port of this service to probe.
        if (node.Node.Lab.Topology.HasContainer)
            node.Node.Write(HaproxyFile, node.Node.Read(HaproxyFile) + "\nfrontend published\n    bind *:80\n");
    }
}
