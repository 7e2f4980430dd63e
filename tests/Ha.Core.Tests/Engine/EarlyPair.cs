using System.Text;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>The pair that setup builds: a virtual IP in front of a clone, with early takeover.</summary>
internal static class EarlyPair
{
    public static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(300), Deadtime = TimeSpan.FromSeconds(2);

    public static ConfigurationDocument Document { get; } = ConfigurationText.Read(Encoding.UTF8.GetBytes($$"""
        {
          "version": { "epoch": 1, "update": 0 },
          "options": {
            "noQuorumPolicy": "ignore", "failback": false, "earlyTakeover": "300ms", "stallTolerance": "10s"
          },
          "resources": [
            { "id": "{{Proxy}}", "type": "heartbeat:haproxy" },
            {
              "id": "{{Group}}", "type": "builtin:vip", "parameters": { "address": "192.168.1.100" },
              "meta": { "multipleActive": "stopUnexpected" }
            }
          ],
          "clones": [ { "id": "proxies", "resource": "{{Proxy}}" } ],
          "locations": [ { "id": "preferred", "resource": "{{Group}}", "node": "s1", "score": 100 } ],
          "colocations": [ { "id": "with-proxy", "resource": "{{Group}}", "with": "proxies" } ],
          "orders": [ { "id": "after-proxy", "first": "proxies", "then": "{{Group}}", "kind": "optional" } ]
        }
        """));

    /// <summary>The cluster before its start.</summary>
    public static ScenarioCluster New(ConfigurationDocument? document = null, params string[] names)
    {
        var cluster = new ScenarioCluster(names: names) { Keepalive = Deadtime / 4 };
        foreach (var name in cluster.Names)
            cluster[name].History = ConfigurationHistory.Empty.Adopt(document ?? Document, "setup", default, "");
        return cluster;
    }

    /// <summary>One node serves ten clients. s1 is the coordinator; an operator has moved the address to s2.</summary>
    public static ScenarioCluster Serving(string owner = "s1", ConfigurationDocument? document = null)
    {
        var cluster = New(document);
        cluster.StartAll();
        cluster.Run(5 * Deadtime);
        if (owner != "s1") cluster[owner].Ask(ConfiguredCluster.Ask(CommandKind.Takeover) with { Node = owner });
        cluster.Run(Deadtime);
        Assert.Equal([owner], cluster.HoldersOf(Group));
        foreach (var node in cluster.Names.Select(name => cluster[name]))
        {
            node.Clients = 10;
            node.Events.Clear();
            node.Counterparts.Clear();
        }

        return cluster;
    }

    /// <summary>The machine stands still, and the packets to it are lost.</summary>
    public static void Pause(ScenarioCluster cluster, string node)
    {
        cluster[node].Pause();
        cluster[node].AnswersProbes = false;
        cluster.CutBoth("s1", "s2");
    }

    public static void Resume(ScenarioCluster cluster, string node)
    {
        cluster.HealAll();
        cluster[node].AnswersProbes = true;
        cluster[node].Resume();
    }
}
