using System.Net;
using Ha.Core.Compatibility.Keepalived;
using Ha.Core.Configuration.Documents;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.EndToEnd.Tests.GeneratedPairs;

/// <summary>
/// Two hosts that each run keepalived and the agent side by side, so that one fault strikes both at the same moment.
/// </summary>
internal sealed class PairHosts : IDisposable
{
    /// <summary>The router id of each product, which is also the end of its virtual IP.</summary>
    public const int OfKeepalived = 101, OfAgent = 100;

    private const string Keepalived = "keepalived";

    private readonly GeneratedPair pair;
    private readonly ReferenceCluster cluster;
    private readonly HashSet<GeneratedNode> unplugged = [];

    public PairHosts(GeneratedPair pair)
    {
        this.pair = pair;
        Import = KeepalivedImport.Of(["s1", "s2"],
            [.. pair.Nodes.Select(node => new KeepalivedFile($"/etc/{node.Name}.conf", pair.File(node, OfAgent)))],
            static _ => new());
        var deadtime = (int)Import.Timers!.Deadtime.TotalMilliseconds;
        cluster =
            new(new("imported", $"{deadtime / 5}ms", $"{deadtime}ms", $"{deadtime * 3 / 4}ms", $"{2 * deadtime}ms"));
    }

    public KeepalivedImport Import { get; }

    public string Transcript => cluster.Transcript
        + string.Concat(Directory.GetFiles(cluster.S1.Node.Logs, "*keepalived*").Select(File.ReadAllText));

    private Laboratory Lab => cluster.Lab;

    public void Install()
    {
        if (pair.HasVrrpNetwork) OnSwitch("link add br1 up type bridge forward_delay 0 mcast_snooping 0");
        if (pair.IsV6) EnableIpv6(Lab.Client, "eth0");
        var document = ConfigurationText.Write(Import.Document with { Version = new(1, 0) });
        foreach (var node in pair.Nodes)
        {
            var (host, peer) = (HostOf(node), pair.Nodes[1 - node.Index]);
            host.Write("/etc/keepalived.conf", pair.File(node, OfKeepalived));
            host.Write("/var/lib/ha-appliance/cluster.json", System.Text.Encoding.UTF8.GetString(document),
                ClusterFiles.SecretMode);
            host.Write("/etc/ha.d/haresources", "");
            ClusterFiles.Set(host, "ping", null);
            ClusterFiles.Set(host, "respawn", null);
            // The links that setup writes, and broadcast where keepalived disrupts them.
            ClusterFiles.UseMedia(host, $"ucast {pair.VrrpInterface(node)} {pair.VrrpAddress(peer)}",
                pair.HasVrrpNetwork || pair.DisruptsUnicast ? $"bcast {pair.ClientInterface(node)}" : "");
            ConfigureNetwork(node);
        }
    }

    public void StartDaemons(GeneratedNode node)
    {
        cluster.Nodes[node.Index].StartAgent();
        StartKeepalived(node);
    }

    public void StopDaemons(GeneratedNode node)
    {
        HostOf(node).Terminate(HaNode.AgentProcess);
        StopKeepalived(node);
        AwaitEnd(node, HaNode.AgentProcess);
    }

    public void StartKeepalived(GeneratedNode node) =>
        HostOf(node).StartDaemon(Keepalived, Keepalived, "-n", "-l", "-P", "-f", "/etc/keepalived.conf");

    public void StopKeepalived(GeneratedNode node)
    {
        HostOf(node).Terminate(Keepalived);
        AwaitEnd(node, Keepalived);
    }

    public bool HasJoined(GeneratedNode node) => cluster.Nodes[node.Index].Snapshot?.View is not null;

    public bool SwitchOver(GeneratedNode to) =>
        cluster.Nodes[to.Index].Cli("switchover", "--to", to.Name).ExitCode == 0;

    public void SetCheck(GeneratedNode node, string check, bool fails)
    {
        if (check == pair.Checks[^1]) HostOf(node).Run("ip", "link", "set", "far", fails ? "down" : "up");
        else if (fails) HostOf(node).Write(GeneratedPair.FailureFile(check), "");
        else File.Delete(HostOf(node).PathOf(GeneratedPair.FailureFile(check)));
    }

    public void SetClientCable(GeneratedNode node, bool isIn)
    {
        OnSwitch($"link set {HostOf(node).Port} {(isIn ? "up" : "down")}");
        _ = isIn ? unplugged.Remove(node) : unplugged.Add(node);
    }

    public void SetVrrpCable(GeneratedNode node, bool isIn) =>
        OnSwitch($"link set v-{node.Name} {(isIn ? "up" : "down")}");

    public void PowerOff(GeneratedNode node)
    {
        if (pair.HasVrrpNetwork) OnSwitch($"link del v-{node.Name}");
        HostOf(node).Die();
    }

    public void Boot(GeneratedNode node)
    {
        HostOf(node).Boot();
        ConfigureNetwork(node);
    }

    /// <summary>The nodes that have a product's address on a link to the client.</summary>
    public string Holders(int router)
    {
        var address = IPAddress.Parse(pair.Address(router));
        var (table, entry) = pair.IsV6
            ? ("if_inet6", Convert.ToHexStringLower(address.GetAddressBytes())) : ("fib_trie", $"-- {address}\n");
        return string.Join(' ', pair.Nodes.Where(node => HostOf(node).IsRunning && !unplugged.Contains(node)
            && File.ReadAllText($"/proc/{HostOf(node).InitPid}/net/{table}").Contains(entry, StringComparison.Ordinal))
            .Select(static node => node.Name));
    }

    public bool ClientReaches(int router) =>
        Lab.Client.Try("ping", "-c", "1", "-W", "1", pair.Address(router)).ExitCode == 0;

    public void Dispose() => cluster.Dispose();

    private static void EnableIpv6(LabHost host, string link) => host.Run("sh", "-c",
        "sysctl -q net.ipv6.conf.default.accept_dad=0 net.ipv6.conf.$0.accept_dad=0 net.ipv6.conf.all.disable_ipv6=0; "
        + $"ip address add fd00:5::{host.Address.Split('.')[3]}/64 dev $0 nodad", link);

    private LabNode HostOf(GeneratedNode node) => Lab.Nodes[node.Index];

    private void OnSwitch(string commands) => Command.Run(["ip", "-n", Lab.Switch.Namespace, "-batch", "-"], commands);

    private void AwaitEnd(GeneratedNode node, string process) => LabClock.WaitUntil(
        () => HostOf(node).Processes(process).Count == 0, Command.DefaultLimit, () => $"{process} does not stop");

    private void ConfigureNetwork(GeneratedNode node)
    {
        var (host, client, vrrp) = (HostOf(node), pair.ClientInterface(node), pair.VrrpInterface(node));
        Command.Run(["ip", "-n", host.Namespace, "-batch", "-"], $"""
            link set eth0 down
            link set eth0 name {client} up
            link add {GeneratedPair.Uplink} up type veth peer name far
            link set far up
            """);
        if (pair.IsV6) EnableIpv6(host, client);
        if (!pair.HasVrrpNetwork) return;
        OnSwitch($"link add v-{node.Name} master br1 up type veth peer name {vrrp} netns {host.Namespace}");
        host.Run("sh", "-c", $"ip address add {pair.VrrpAddress(node)}/24 dev {vrrp}; ip link set {vrrp} up");
    }
}
