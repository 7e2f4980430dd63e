using System.Text.Json.Nodes;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.EndToEnd.Tests;

/// <summary>Two nodes with HAProxy and a keepalived.conf each, which Debian's keepalived or its import runs.</summary>
public abstract class KeepalivedScenario(ITestOutputHelper output) : ClusterScenario(output)
{
    protected const string FailureFile = "/run/unhealthy";
    protected const string NotifyLog = "/var/notified";
    protected const string OneAddress = "virtual_ipaddress {\n 192.168.1.100/24\n}";

    private static readonly TimerProfile Timers = new("pair", "300ms", "2000ms", "1500ms", "4000ms");

    private string products = "";
    private bool isV6;

    /// <summary>The node that a client reaches through the virtual IP; empty if none.</summary>
    protected string Owner => Cluster.Lab.Client.Try("curl", "-sg", "-m", "0.5", "-o", "/dev/null", "-w",
        "%header{x-served-by}", $"http://{(isV6 ? $"[{Address}]" : Address)}/").Output;

    protected string Address => isV6 ? "fd00:5::100" : Laboratory.VirtualAddress;

    protected static int PriorityOf(HaNode node) => node.Node.Name == "s1" ? 101 : 100;

    protected static string[] Notifications(HaNode node) =>
        File.ReadAllLines(node.Node.PathOf(NotifyLog));

    /// <param name="pair">For s1 and s2: K for keepalived, or H for HaAppliance.</param>
    /// <param name="settings">Lines of the instance, in which OWN and PEER stand for the nodes' numbers.</param>
    protected void Prepare(string pair, string settings, int weight = 0)
    {
        (products, isV6) = (pair, settings.Contains("fd00", StringComparison.Ordinal));
        Build(Timers);
        if (isV6) EnableIpv6(Cluster.Lab.Client);
        foreach (var node in Cluster.Nodes)
        {
            var host = node.Node;
            foreach (var of in Cluster.Nodes)
                host.Write($"/etc/{of.Node.Name}.conf", Configuration(of, settings, weight));
            host.Write("/etc/notify", $"#!/bin/sh\necho \"$(id -un) $*\" >>{NotifyLog}\n", (UnixFileMode)0b111_101_101);
            host.Write(NotifyLog, "", (UnixFileMode)0b110_110_110);
            host.Write("/etc/web.cfg", "defaults\n mode http\n timeout client 5s\nfrontend www\n bind "
                + $"{(isV6 ? ":::80" : ":80")}\n http-request return status 200 content-type text/plain string hello "
                + "hdr X-Served-By %[hostname]\n");
            if (!RunsKeepalived(node)) Import(node);
        }
    }

    /// <summary>Starts what a boot starts.</summary>
    protected void Start(HaNode node)
    {
        if (isV6) EnableIpv6(node.Node);
        node.Node.Run("sh", "-c", "ip link add uplink up type veth peer name far; ip link set far up");
        node.Node.StartDaemon("haproxy", "haproxy", "-f", "/etc/web.cfg");
        StartProduct(node);
    }

    protected void StartProduct(HaNode node)
    {
        if (!RunsKeepalived(node)) node.StartAgent();
        else node.Node.StartDaemon("keepalived", "keepalived", "-n", "-l", "-P", "-f", $"/etc/{node.Node.Name}.conf");
    }

    protected void StopProduct(HaNode node)
    {
        var process = RunsKeepalived(node) ? "keepalived" : HaNode.AgentProcess;
        node.Node.Terminate(process);
        WaitUntil(() => node.Node.Processes(process).Count == 0, $"{process} does not stop");
    }

    protected HaNode PeerOf(HaNode node) => node == S1 ? S2 : S1;

    protected bool Holds(HaNode node) =>
        node.Node.Run("ip", "-o", "address").Contains($" {Address}/", StringComparison.Ordinal);

    protected void WaitForOnlyOwner(HaNode node) =>
        Await(() => Owner == node.Node.Name && !Holds(PeerOf(node)), () => $"{node.Node.Name} is not the only owner");

    protected void WaitUntilJoined(HaNode node) => Await(
        () => RunsKeepalived(node) ? Notifications(node).Length > 0 : node.Snapshot?.View is not null,
        () => "no start");

    protected void Await(Func<bool> condition, Func<string> otherwise) => LabClock.WaitUntil(() =>
    {
        Last(0.1);
        return condition();
    }, TimeSpan.FromSeconds(60), () => $"{otherwise()}; the client reaches '{Owner}'\n{Cluster.Transcript}\n"
        + string.Concat(Directory.GetFiles(S1.Node.Logs, "*keepalived*").Select(File.ReadAllText)));

    private static void EnableIpv6(LabHost host) => host.Run("sh", "-c",
        "sysctl -q net.ipv6.conf.eth0.accept_dad=0 net.ipv6.conf.all.disable_ipv6=0; "
        + $"ip address replace fd00:5::{host.Address.Split('.')[3]}/64 dev eth0 nodad");

    private bool RunsKeepalived(HaNode node) => products[node == S1 ? 0 : 1] == 'K';

    private string Configuration(HaNode node, string settings, int weight) => $$"""
        global_defs {
          enable_script_security
          script_user nobody
        }
        vrrp_script service {
          script "/usr/bin/test ! -e {{FailureFile}}"
          weight {{weight}}
          fall 2
        }
        vrrp_instance web {
          interface eth0
          virtual_router_id 51
          priority {{PriorityOf(node)}}
          {{settings.Replace("PEER", PeerOf(node).Node.Address[^3..]).Replace("OWN", node.Node.Address[^3..])}}
          track_script {
            service
          }
          track_interface {
            uplink
          }
          notify "/etc/notify own"
        }

        """;

    private void Import(HaNode node)
    {
        var import =
            node.Cli("import", "--keepalived", "/etc/s1.conf", "--keepalived", "/etc/s2.conf", "--nodes", "s1,s2");
        Assert.True(import.ExitCode == 0, import.Error);
        var document = JsonNode.Parse(import.Output)!;
        document["vrrp"]!["enabled"] = products != "HH";
        document["version"] = new JsonObject { ["epoch"] = 1, ["update"] = 0 };
        node.Node.Write("/var/lib/ha-appliance/cluster.json", document.ToJsonString(), ClusterFiles.SecretMode);
        node.Node.Write("/etc/ha.d/haresources", "");
        ClusterFiles.Set(node.Node, "ping", null);
        ClusterFiles.Set(node.Node, "respawn", null);
    }
}
