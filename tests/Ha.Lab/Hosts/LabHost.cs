using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Ha.Lab.Interop;

namespace Ha.Lab.Hosts;

/// <summary>
/// A host that is only an address on the network (client, gateway): programs run in the machine's own files.
/// </summary>
public class LabHost
{
    internal LabHost(Laboratory lab, string name, string address)
    {
        Lab = lab;
        Name = name;
        Address = address;
    }

    /// <summary>The lab it stands in.</summary>
    public Laboratory Lab { get; }

    /// <summary>Host name, for example <c>s1</c>.</summary>
    public string Name { get; }

    /// <summary>Its address: IPv4 in a /24, or IPv6 in a /64 if the lab's topology is IPv6 only.</summary>
    public string Address { get; }

    /// <summary>Its address as a URL writes it.</summary>
    public string UrlHost => Lab.Topology.IsIpv6 ? $"[{Address}]" : Address;

    /// <summary>Name of its network namespace.</summary>
    public string Namespace => $"{Lab.Id}-{Name}";

    /// <summary>Name of the switch port it hangs on.</summary>
    public string Port => "p-" + Name;

    /// <summary>Hardware address of its eth0, made from the last four bytes of its address.</summary>
    public string HardwareAddress => "02:68:"
        + string.Join(':', IPAddress.Parse(Address).GetAddressBytes()[^4..].Select(part => part.ToString("x2")));

    /// <summary>Prefix of a command line that runs it on this host.</summary>
    protected virtual string[] Enter => ["nsenter", "--net=/run/netns/" + Namespace, "--"];

    /// <summary>Runs a program on this host to its end; a non-zero exit is an error.</summary>
    public string Run(params string[] arguments) => Command.Run([.. Enter, .. arguments]);

    /// <summary>Runs a program on this host, however it ends.</summary>
    public CommandResult Try(params string[] arguments) => Command.Try([.. Enter, .. arguments]);

    /// <summary>Runs a program on this host, however it ends, for at most <paramref name="limit"/>.</summary>
    public CommandResult Try(TimeSpan limit, params string[] arguments) =>
        Command.Try([.. Enter, .. arguments], limit: limit);

    /// <summary>Starts a program on this host, streams redirected.</summary>
    /// <remarks>
    /// Linux divides the CPU between sessions first (autogroup), and priorities count only within one. In the test's
    /// session, all labs together would get the share of a single HAProxy or browser.
    /// </remarks>
    internal Process Start(params string[] arguments) => Command.Start(["setsid", .. Enter, .. arguments]);

    /// <summary>Starts a server that ends when it is disposed of, or when this process is killed.</summary>
    internal Daemon StartServer(string log, params string[] arguments) => new(
        Start(["unshare", "--pid", "--fork", "--kill-child", "sh", "-c", "\"$@\" & read -r _", log, .. arguments]),
        Path.Combine(Lab.Folder, "logs", $"{Name}-{log}.log"), keepInput: true);

    /// <summary>The seconds for which the kernel keeps an address of this host; null if it lacks the address.</summary>
    public long? LifetimeOf(string address) => JsonNode.Parse(Run("ip", "-json", "address"))!.AsArray()
        .SelectMany(static link => link!["addr_info"]!.AsArray()).Where(found => (string?)found!["local"] == address)
        .Max(static found => (long?)found!["valid_life_time"]);

    /// <summary>Sends one UDP datagram from this host.</summary>
    public void SendDatagram(string address, int port, ReadOnlySpan<byte> payload)
    {
        using var socket = NetworkNamespace.Run(Namespace,
            () => new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp));
        socket.SendTo(payload, new IPEndPoint(IPAddress.Parse(address), port));
    }

    /// <summary>Replaces all nftables rules of this host in one step, as Debian's nftables.conf does.</summary>
    internal void LoadFirewall(string rules) => Command.Run([.. Enter, "nft", "-f", "-"], "flush ruleset\n" + rules);

    /// <summary>Puts the host's own address on eth0.</summary>
    internal void AddOwnAddress() => Command.Run(["ip", "-n", Namespace, "-batch", "-"], OwnAddressCommand + "\n");

    private string OwnAddressCommand =>
        $"addr add {Address}/{Lab.Topology.Prefix} dev eth0 {(Lab.Topology.IsIpv6 ? "nodad" : "brd +")}";

    /// <summary>The network namespace is there, and still empty.</summary>
    private protected virtual void BeforeFirstCable()
    {
    }

    internal void PlugIn()
    {
        PlugInto(Lab.Switch.Namespace);
        Lab.Switch.Connect(Port);
    }

    /// <summary>Creates the host, with the other end of its cable in that namespace.</summary>
    internal void PlugInto(string peerNamespace)
    {
        Command.Run(["ip", "netns", "add", Namespace]);
        BeforeFirstCable();
        Command.Run(["ip", "link", "add", "name", "eth0", "netns", Namespace, "address", HardwareAddress,
            "type", "veth", "peer", "name", Port, "netns", peerNamespace]);
        NetworkNamespace.Run(Namespace, () =>
        {
            // Inherited as 1 from a machine that forwards: an ex-owner would pass on packets for the virtual address.
            File.WriteAllText("/proc/sys/net/ipv4/ip_forward", "0");
            File.WriteAllText("/proc/sys/net/ipv6/conf/all/disable_ipv6", Lab.Topology.IsIpv6 ? "0" : "1");
            // Above the ports of HAProxy's peers and of the ACME authority, which start listening late.
            File.WriteAllText("/proc/sys/net/ipv4/ip_local_port_range", "16000 65000");
            return 0;
        });
        Command.Run(["ip", "-n", Namespace, "-batch", "-"], $"""
            {OwnAddressCommand}
            link set lo up
            link set eth0 up
            """);
    }

    internal void Unplug()
    {
        // The port by name first: the kernel takes a namespace apart later, and the port with it.
        Command.Try(["ip", "-n", Lab.Switch.Namespace, "link", "del", Port]);
        Command.Try(["ip", "netns", "del", Namespace]);
    }
}
