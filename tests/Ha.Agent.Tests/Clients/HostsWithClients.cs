using System.Net;
using System.Net.Sockets;
using Ha.Agent.Addresses.Clients;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Clients;

/// <summary>
/// Two nodes, s1 and s2, and clients on a host of their own that is also the switch between them: 10.78.0.0/24 and
/// fd78::/64.
/// </summary>
public sealed class HostsWithClients : IDisposable
{
    private readonly TestHost clients = new();
    private readonly List<Socket> sockets = [];

    public HostsWithClients()
    {
        clients.Execute("ip", "link", "add", "eth0", "type", "bridge");
        Plug(clients, 10);
        S1 = Node("s1", 1);
        S2 = Node("s2", 2);
        (S1.Other, S2.Other) = (S2, S1);
    }

    internal ServingNode S1 { get; }

    internal ServingNode S2 { get; }

    /// <summary>Clients that have connected and wait for an answer.</summary>
    internal List<Socket> Connect(int count, string address, int port = 80, int? fromPort = null)
    {
        var connected = clients.Run(() =>
        {
            var made = new List<Socket>();
            for (var i = 0; i < count; i++)
            {
                var to = new IPEndPoint(IPAddress.Parse(address), port);
                var socket = new Socket(to.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
                if (fromPort is { } first) socket.Bind(new IPEndPoint(IPAddress.Any, first + i));
                socket.Connect(to);
                made.Add(socket);
            }

            return made;
        });
        sockets.AddRange(connected);
        return connected;
    }

    /// <summary>Sends a SYN from a fixed port. The result is whether the connection was accepted in time.</summary>
    internal bool TryConnect(string address, int fromPort, TimeSpan limit) => clients.Run(() =>
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Any, fromPort));
        socket.Blocking = false;
        try
        {
            socket.Connect(IPAddress.Parse(address), 80);
        }
        catch (SocketException error) when (error.SocketErrorCode == SocketError.WouldBlock)
        {
            // The handshake goes on in the kernel.
        }

        return socket.Poll(limit, SelectMode.SelectWrite)
            && socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error) is 0;
    });

    /// <summary>The clients send the packets for an address to this node, whether it has the address or not.</summary>
    internal void RouteTo(string address, string node) => clients.Execute("ip", "route", "add", address, "via", node);

    /// <summary>Nothing reaches the node any more, and nothing comes from it.</summary>
    internal void CutOff(string node) => clients.Execute("ip", "link", "set", node, "down");

    /// <summary>Waits until each of the clients has learnt that its connection is over.</summary>
    internal static void WaitUntilReset(IEnumerable<Socket> clients)
    {
        var waiting = clients.ToList();
        Wait.Until(
            () => waiting.RemoveAll(IsOver) >= 0 && waiting.Count == 0, () => $"{waiting.Count} clients still wait");
    }

    /// <summary>Whether a client still waits for its answer.</summary>
    internal static bool Waits(Socket client) => !client.Poll(0, SelectMode.SelectRead);

    private static bool IsOver(Socket client)
    {
        if (Waits(client)) return false;
        var refused = Assert.Throws<SocketException>(() => client.Receive(new byte[1]));
        Assert.Equal(SocketError.ConnectionReset, refused.SocketErrorCode);
        return true;
    }

    public void Dispose()
    {
        sockets.ForEach(static socket => socket.Dispose());
        S1.Dispose();
        S2.Dispose();
        clients.Dispose();
    }

    private ServingNode Node(string name, int number)
    {
        var node = new ServingNode(name);
        clients.Execute(
            "ip", "link", "add", name, "type", "veth", "peer", "name", "eth0", "netns", $"{node.Host.ThreadId}");
        clients.Execute("ip", "link", "set", name, "master", "eth0", "up");
        Plug(node.Host, number);
        return node;
    }

    private static void Plug(TestHost host, int number)
    {
        host.Run(() => File.WriteAllText("/proc/sys/net/ipv6/conf/eth0/accept_dad", "0"));
        host.Execute("ip", "addr", "add", $"10.78.0.{number}/24", "dev", "eth0");
        host.Execute("ip", "addr", "add", $"fd78::{number}/64", "dev", "eth0", "nodad");
        host.Execute("ip", "link", "set", "eth0", "up");
    }
}

/// <summary>
/// A node whose loop does nothing but carry what is told. It serves whatever its service is asked: with silence.
/// </summary>
internal sealed class ServingNode : IDisposable
{
    private readonly string name;
    private readonly Publication publication = new();
    private readonly ArpAnnouncer announcer;
    private readonly List<Socket> services = [];
    private readonly ClientWatch watch;
    private ManagedAddress[] addresses = [];
    private volatile bool isCutOff;
    private int cutCount;

    public ServingNode(string name)
    {
        this.name = name;
        watch = new ClientWatch(publication, Post);
        announcer = Host.Run(() => new ArpAnnouncer());
        Host.Run(() => watch.Start(() => addresses));
        See(view: "1.s1", "s1", "s2");
    }

    public TestHost Host { get; } = new();

    public ServingNode? Other { get; set; }

    /// <summary>Connections that the other node was told of.</summary>
    public HashSet<ClientConnection> Told { get; } = [];

    /// <summary>The number of connections that this node has reported as cut off.</summary>
    public int CutCount => Volatile.Read(ref cutCount);

    public List<ShellReported> Reports { get; } = [];

    public void Hold(string address, int tickles = 3) => Host.Run(() =>
    {
        var parsed = IPAddress.Parse(address);
        using var routes = new RouteSocket();
        var link = routes.FindInterface("eth0")!;
        var isSix = parsed.AddressFamily == AddressFamily.InterNetworkV6;
        Assert.Equal([0], routes.AddAddresses([new VipClaim(link.Index, parsed, isSix ? 64 : 24, null, null)]));
        announcer.AnnounceNow(link, parsed, new AnnouncementSchedule(3, TimeSpan.FromMilliseconds(100), TimeSpan.Zero));
        var vip = new ManagedAddress(address, new VirtualIpSettings { Address = parsed, TickleCount = tickles })
        {
            Phase = AddressPhase.Held, Link = link, IsNewlyAdded = true,
        };
        Volatile.Write(ref addresses, [.. addresses.Where(known => known.Resource != address), vip]);
        watch.Changed();
    });

    public void GiveBack(string address) => Host.Run(() =>
    {
        var vip = addresses.Single(one => one.Resource == address);
        using var routes = new RouteSocket();
        routes.RemoveAddresses(routes.ListAddresses().FindAll(one => one.Address.Equals(vip.Settings.Address)));
        vip.Phase = AddressPhase.Absent;
        watch.Changed();
    });

    /// <summary>A service of the host that accepts and never answers.</summary>
    public Socket Serve(int port = 80) => Host.Run(() =>
    {
        var service = new Socket(AddressFamily.InterNetworkV6, SocketType.Stream, ProtocolType.Tcp) { DualMode = true };
        service.Bind(new IPEndPoint(IPAddress.IPv6Any, port));
        service.Listen(500);
        services.Add(service);
        return service;
    });

    /// <summary>What the node knows of the cluster.</summary>
    public void See(string view, params string[] members)
    {
        var cluster = ExampleCluster.Snapshot();
        publication.Publish(cluster with
        {
            Node = name,
            View = new ViewSnapshot(view, members[0], [.. members]),
            Nodes =
            [
                .. cluster.Nodes.Select(node => node with
                {
                    IsLocal = node.Name == name,
                    Links = node.Name == name ? [] : cluster.Nodes[1].Links,
                    State = members.Contains(node.Name) ? NodeState.Online : NodeState.Dead,
                }),
            ],
        });
    }

    public void CutOff() => isCutOff = true;

    public void WaitUntilReported(int connections) => Wait.Until(() =>
    {
        lock (Told) return Told.Count == connections;
    }, () => $"{name} has told of {Told.Count} connections, not of {connections}");

    public ShellReported WaitForReport()
    {
        ShellReported? report = null;
        Wait.Until(() =>
        {
            lock (Reports) report = Reports.LastOrDefault();
            return report is not null;
        }, $"{name} reports nothing");
        return report!;
    }

    public void Dispose()
    {
        watch.Dispose();
        announcer.Dispose();
        services.ForEach(static service => service.Dispose());
        publication.Dispose();
        Host.Dispose();
    }

    private bool Post(ClusterInput input)
    {
        if (input is ShellReported report)
        {
            lock (Reports) Reports.Add(report);
        }

        if (input is not SendSideMessage reported || isCutOff) return true;
        Other?.watch.Receive(new SideMessageReceived(name, reported.Topic, reported.Text));
        if (ConnectionUpdate.Read(reported.Text) is not { } updates) return true;
        if (updates.Change == ClientChange.Cut) Interlocked.Add(ref cutCount, updates.Connections.Count);
        lock (Told)
        {
            if (updates.Change == ClientChange.Opened) Told.AddRange(updates.Connections);
            else Told.ExceptWith(updates.Connections);
        }

        return true;
    }
}
