using Ha.Lab.Hosts;

namespace Ha.Packages.Tests.Reachability;

/// <summary>What a fault does to the heartbeats of its host.</summary>
internal enum Heartbeats { Pass, MayFail, Blocked }

/// <summary>A firewall, or a change of the network, that an administrator applies to one host.</summary>
/// <param name="SparesClients">Whether an owner with this fault still serves all clients.</param>
internal sealed record HostFault(
    string Name, bool SparesClients, Heartbeats Heartbeats, Action<Server> Apply, Action<Server> Undo)
{
    internal const int ServicePort = 8081, ForwardedPort = 8082;

    private const string Restore = "ip address replace $own brd + dev eth0; ip link set eth0 up; "
        + "ip route replace default via $gateway dev eth0";

    private static readonly string[] Directions = ["inbound", "outbound", "both ways"];

    internal static HostFault Ufw { get; } = new("ufw enable", SparesClients: false, Heartbeats.Blocked,
        static on => on.Shell("ufw allow 22/tcp && ufw --force enable"), static on => on.Run("ufw", "disable"));

    internal static HostFault WrongGateway { get; } =
        Change("wrong gateway", "ip route replace default via ${gateway%.*}.77", Restore)
            with { Heartbeats = Heartbeats.Pass };

    internal static HostFault OnePort { get; } = Wall("one of two ports blocked", $"tcp dport {ServicePort} drop", 6);

    internal static HostFault OnePortEverywhere { get; } = OnePort with
    {
        Name = "one of two ports blocked, also on loopback",
        Apply = static on => on.Run("nft", Table("inet", "inbound", $"tcp dport {ServicePort} drop", "")),
    };

    internal static HostFault LargePackets { get; } = Wall("large packets dropped", "meta length > 1400 drop", 27);

    internal static HostFault ForwardChain { get; } = Wall("forward chain drops new clients", "", 12) with
    {
        Port = ForwardedPort,
        Apply = static on => on.Run("nft",
            "table inet wall { chain passing { type filter hook forward priority 0; ct state new drop; }; }"),
    };

    /// <summary>The port of the clients. The forwarded service exists only during the faults that name its port.
    /// </summary>
    internal int Port { get; init; } = ServicePort;

    /// <summary>How much longer than the failure of a host this may take to move the address.</summary>
    internal double ExtraSeconds { get; init; }

    internal static IReadOnlyList<HostFault> Firewalls { get; } =
    [
        Ufw, OnePort, OnePortEverywhere, LargePackets, ForwardChain, .. Directions.Select(Arp),
        .. from direction in Directions
           from tracks in (bool[])[false, true]
           from fault in Filters(direction, tracks)
           select fault,
    ];

    internal static IReadOnlyList<HostFault> Changes { get; } =
    [
        Change("link down", "ip link set eth0 down", Restore),
        Change("link renamed",
            "ip link set eth0 down; ip link set eth0 name lan0 up; ip route replace default via $gateway dev lan0",
            $"ip link set lan0 down; ip link set lan0 name eth0; {Restore}"),
        Change("link missing", "ip netns add away; ip link set eth0 netns away",
            $"ip -n away link set eth0 netns 1; ip netns delete away; {Restore}"),
        Change("link in a bridge",
            "ip link add br0 up type bridge; ip link set eth0 master br0; ip address flush dev eth0; "
            + "ip address add $own brd + dev br0; ip route replace default via $gateway dev br0",
            $"ip link delete br0; {Restore}"),
        Change("own address deleted", "ip address delete $own dev eth0", Restore),
        Change("default route deleted", "ip route delete default", Restore) with { Heartbeats = Heartbeats.Pass },
        WrongGateway,
        Harmless("MTU 1280", "ip link set eth0 mtu 1280", "ip link set eth0 mtu 1500"),
        Harmless("host name changed", "echo other >/etc/hostname; hostname other",
            "echo $name >/etc/hostname; hostname $name"),
    ];

    private static IEnumerable<HostFault> Filters(string direction, bool tracks)
    {
        var ports = $"{{ 80, {ServicePort} }}";
        var state = tracks ? "ct state established,related accept;" : "";
        return
        [
            Filter("heartbeats", sparesClients: true, Heartbeats.Blocked, "udp dport 694 drop", "udp dport 694 drop"),
            // With connection tracking, responses pass an outbound filter.
            Filter("service ports", tracks && direction == "outbound", Heartbeats.Pass,
                $"tcp dport {ports} drop", $"tcp sport {ports} drop"),
            Filter("ICMP", sparesClients: true, Heartbeats.Pass, "meta l4proto icmp drop", "meta l4proto icmp drop"),
            Filter("all but SSH", sparesClients: false, Heartbeats.Blocked,
                "tcp dport 22 accept; drop", "tcp sport 22 accept; drop"),
        ];

        HostFault Filter(string what, bool sparesClients, Heartbeats heartbeats, string input, string output) => new(
            $"{what} blocked {direction}, {(tracks ? "stateful" : "stateless")}", sparesClients, heartbeats,
            on => on.Run("nft",
                Table("inet", direction, $"iif lo accept; {state} {input}", $"oif lo accept; {state} {output}")),
            static on => on.Run("nft", "delete table inet wall"));
    }

    private static HostFault Wall(string name, string rule, double extraSeconds) =>
        new(name, SparesClients: false, Heartbeats.Pass,
            on => on.Run("nft", Table("inet", "inbound", $"iif lo accept; udp dport 694 accept; {rule}", "")),
            static on => on.Run("nft", "delete table inet wall")) { ExtraSeconds = extraSeconds };

    internal static HostFault Arp(string direction) =>
        new($"ARP blocked {direction}", SparesClients: false, Heartbeats.MayFail, on =>
        {
            on.Run("nft", Table("arp", direction, "drop", "drop"));
            // Otherwise the fault shows only when the cached entries expire.
            var lab = on.Host.Lab;
            foreach (var host in (LabHost[])[lab.Client, lab.Gateway, .. lab.Nodes.Where(static one => one.IsRunning)])
                host.Run("ip", "neighbour", "flush", "dev", "eth0");
        }, static on => on.Run("nft", "delete table arp wall"));

    private static string Table(string family, string direction, string input, string output)
    {
        return $"table {family} wall {{ {(direction == "outbound" ? "" : Chain("input", input))} "
            + $"{(direction == "inbound" ? "" : Chain("output", output))} }}";

        static string Chain(string hook, string rules) =>
            $"chain on_{hook} {{ type filter hook {hook} priority 0; {rules}; }};";
    }

    private static HostFault Harmless(string name, string apply, string undo) =>
        Change(name, apply, undo) with { SparesClients = true, Heartbeats = Heartbeats.Pass };

    private static HostFault Change(string name, string apply, string undo) =>
        new(name, SparesClients: false, Heartbeats.MayFail, on => Type(on.Host, apply), on => Type(on.Host, undo));

    // Outside systemd, so that a change can precede the boot.
    private static void Type(LabNode on, string script) =>
        on.Run("sh", "-ec", $"name={on.Name} own={on.Address}/24 gateway={on.Lab.Gateway.Address}; {script}");
}
