using System.Runtime.InteropServices;
using System.Text;
using Ha.Lab.Interop;

namespace Ha.Lab.Hosts;

/// <summary>The bridge that all hosts hang on, and what can go wrong with a network.</summary>
public sealed class NetworkSwitch
{
    private readonly List<string> rules = [];
    private readonly Lock gate = new();
    private int control = -1;

    internal NetworkSwitch(string id) => Namespace = id + "-sw";

    /// <summary>Network namespace of the switch; its ports are <see cref="LabHost.Port"/>.</summary>
    public string Namespace { get; }

    internal void Create()
    {
        Command.Run(["ip", "netns", "add", Namespace]);
        NetworkNamespace.Run(Namespace, () =>
        {
            File.WriteAllText("/proc/sys/net/ipv6/conf/all/disable_ipv6", "1");
            return 0;
        });
        Command.Run(["ip", "-n", Namespace, "-batch", "-"], """
            link add name br0 type bridge stp_state 0 forward_delay 0 mcast_snooping 0
            link set lo up
            link set br0 up
            """);
        control = NetworkNamespace.Run(Namespace,
            () => Libc.Socket(Libc.AfInet, Libc.SockDgram | Libc.SockCloexec, 0));
    }

    internal void Connect(string port) =>
        Command.Run(["ip", "-n", Namespace, "link", "set", port, "master", "br0", "up"]);

    /// <summary>Takes a port down: the host behind it loses its carrier.</summary>
    public void PortDown(LabHost host) => SetUp(host.Port, up: false);

    /// <summary>Takes a port up again.</summary>
    public void PortUp(LabHost host) => SetUp(host.Port, up: true);

    /// <summary>
    /// Cuts a host off in both directions at the same instant; its carrier stays. Undone by <see cref="Heal"/>.
    /// </summary>
    public void Cut(LabHost host) => Add($"iifname \"{host.Port}\" drop", $"oifname \"{host.Port}\" drop");

    /// <summary>Cuts two hosts from each other, while each still reaches all others.</summary>
    /// <param name="one">A host.</param>
    /// <param name="other">The other host.</param>
    /// <param name="keepsDiscovery">Lets ARP and ICMP pass, by which each host finds a duplicate address.</param>
    /// <returns>Ends it.</returns>
    internal Action Partition(LabHost one, LabHost other, bool keepsDiscovery = false)
    {
        var drop = keepsDiscovery ? "meta l4proto { tcp, udp } drop" : "drop";
        return Disturb($"iifname \"{one.Port}\" oifname \"{other.Port}\" {drop}",
            $"iifname \"{other.Port}\" oifname \"{one.Port}\" {drop}");
    }

    /// <summary>Nothing arrives at the host.</summary>
    public void CutReceiving(LabHost host) => Add($"oifname \"{host.Port}\" drop");

    /// <summary>No ping of the host is answered; all else passes.</summary>
    public void CutPing(LabHost host) => Add($"iifname \"{host.Port}\" ip protocol icmp drop");

    /// <summary>Answers ARP requests for a host's address from a cache, as an EVPN switch does.</summary>
    internal void SuppressArp(LabHost host, string address)
    {
        Command.Run(["bridge", "-n", Namespace, "link", "set", "dev", host.Port, "neigh_suppress", "on"]);
        Command.Run(["ip", "-n", Namespace, "neigh", "replace", address, "lladdr", host.HardwareAddress, "dev", "br0",
            "nud", "stale"]);
    }

    /// <summary>Drops each packet from and to the host with this probability, in per cent.</summary>
    public void Lose(LabHost host, int percent)
    {
        Add($"iifname \"{host.Port}\" numgen random mod 100 < {percent} drop",
            $"oifname \"{host.Port}\" numgen random mod 100 < {percent} drop");
    }

    /// <summary>Drops each UDP packet between hosts with this probability, in per cent; all else passes.</summary>
    public void LoseHeartbeats(int percent) => Add($"ip protocol udp numgen random mod 100 < {percent} drop");

    /// <summary>
    /// Adds rules of nftables to what passes the switch, for example <c>ip length > 1400 drop</c>.
    /// </summary>
    /// <returns>Takes just these away again.</returns>
    internal Action Disturb(params string[] rules)
    {
        Add(rules);
        return () =>
        {
            lock (gate)
            {
                foreach (var rule in rules) this.rules.Remove(rule);
                Apply();
            }
        };
    }

    /// <summary>Each packet from a host to the others of these arrives there twice.</summary>
    /// <returns>Ends it.</returns>
    internal Action Duplicate(LabHost from, IEnumerable<LabHost> to)
    {
        var table = "twice-" + from.Name;
        var family = from.Lab.Topology.IsIpv6 ? "ip6" : "ip";
        var copies = to.Where(host => host != from)
            .Select(host => $"{family} daddr {host.Address} dup to \"{host.Port}\"");
        Command.Run(["ip", "netns", "exec", Namespace, "nft", "-f", "-"], $$"""
            table netdev {{table}} {
                chain in {
                    type filter hook ingress device "{{from.Port}}" priority 0; policy accept;
                    {{string.Join("\n        ", copies)}}
                }
            }
            """);
        return () => Command.Run(["ip", "netns", "exec", Namespace, "nft", "delete", "table", "netdev", table]);
    }

    /// <summary>Ends every cut and loss.</summary>
    public void Heal()
    {
        lock (gate)
        {
            rules.Clear();
            Apply();
        }
    }

    private void Add(params string[] rules)
    {
        lock (gate)
        {
            this.rules.AddRange(rules);
            Apply();
        }
    }

    private void Apply() => Command.Run(["ip", "netns", "exec", Namespace, "nft", "-f", "-"], $$"""
        table bridge faults { }
        delete table bridge faults
        table bridge faults {
            chain forward {
                type filter hook forward priority 0; policy accept;
                {{string.Join("\n        ", rules)}}
            }
        }
        """);

    /// <summary>By ioctl on a socket of the switch: takes microseconds, where a program takes milliseconds.</summary>
    private unsafe void SetUp(string port, bool up)
    {
        Span<byte> request = stackalloc byte[40];
        request.Clear();
        Encoding.ASCII.GetBytes(port, request);
        fixed (byte* at = request)
        {
            var got = Libc.Ioctl(control, Libc.SiocGIfFlags, at);
            if (got != 0)
            {
                throw Libc.Fail("flags of " + port);
            }
            ref var flags = ref MemoryMarshal.AsRef<short>(request[16..]);
            flags = (short)(up ? flags | 1 : flags & ~1);
            var set = Libc.Ioctl(control, Libc.SiocSIfFlags, at);
            if (set != 0)
            {
                throw Libc.Fail((up ? "up " : "down ") + port);
            }
        }
    }

    internal void Remove()
    {
        if (control >= 0)
        {
            _ = Libc.Close(control);
            control = -1;
        }
        Command.Try(["ip", "netns", "del", Namespace]);
    }
}
