using System.Globalization;
using System.Security.Cryptography;
using Ha.Lab.Topologies;
using Ha.Lab.Watching;

namespace Ha.Lab.Hosts;

/// <summary>
/// A network of hosts on this machine, made of namespaces: a switch, a client, a gateway with the hello server behind
/// HAProxy, and nodes s1 and s2, or more. Every name in it begins with <see cref="Id"/>, so that several labs run side
/// by side.
/// </summary>
public sealed class Laboratory : IDisposable
{
    /// <summary>
    /// Folder of all labs of this machine: outside /etc and /var, which the nodes overlay, and not /tmp.
    /// </summary>
    public const string Root = "/root/.cache/ha-lab";

    /// <summary>The virtual address of the reference cluster.</summary>
    public const string VirtualAddress = "192.168.1.100";

    private const string OwnerFile = "owner";
    private readonly Daemon backend;

    /// <summary>Builds the network; nodes are switched on by <see cref="LabNode.Boot"/>.</summary>
    /// <param name="programs">Folders of this machine that each node shows as <c>/run/lab/NAME</c>.</param>
    /// <param name="nodes">How many nodes: 2 to 4.</param>
    /// <param name="diskMegabytes">Size of a file system of its own for each node, which can be full or hang without
    /// harm to this machine; null: the nodes' files lie on the machine's.</param>
    /// <param name="topology">The network around the nodes; null: the plain one.</param>
    public Laboratory(IReadOnlyDictionary<string, string> programs, int nodes = 2, int? diskMegabytes = null,
        Topology? topology = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, 2);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(nodes, 4);
        if (!Environment.IsPrivilegedProcess)
            throw new UnauthorizedAccessException("The lab creates network namespaces, so it must run as root.");
        Programs = programs;
        Topology = topology ?? Topology.Plain;
        DiskMegabytes = diskMegabytes;
        Id = "hl" + RandomNumberGenerator.GetHexString(6, lowercase: true);
        Folder = Path.Combine(Root, Id);
        RemoveLeftOvers();
        Directory.CreateDirectory(Folder);
        var owner = Environment.ProcessId;
        // A lab that starts at the same moment would take an empty file for that of a dead owner.
        var unfinished = Path.Combine(Folder, OwnerFile + ".new");
        File.WriteAllText(unfinished, $"{owner} {StartTime(owner)}");
        File.Move(unfinished, Path.Combine(Folder, OwnerFile));
        Switch = new NetworkSwitch(Id);
        Client = new LabHost(this, "cl", Topology.HasRouter ? TopologyNetwork.RemoteClient : Topology.AddressOf(10));
        Router = Topology.HasRouter ? new LabHost(this, "rt", Topology.AddressOf(1)) : null;
        Gateway = new LabHost(this, "gw", Topology.AddressOf(2));
        Nodes = [.. Enumerable.Range(1, nodes).Select(n => new LabNode(this, $"s{n}", Topology.AddressOf(201 + n)))];
        Switch.Create();
        Vip = new VipWatch(VirtualAddress, Switch.Namespace);
        TopologyNetwork.ConnectClient(this);
        Gateway.PlugIn();
        backend = StartBackend();
    }

    /// <summary>Beginning of every name that belongs to this lab.</summary>
    public string Id { get; }

    /// <summary>Folder with the disks of the nodes and the output of their daemons.</summary>
    public string Folder { get; }

    /// <summary>Folders shown to the nodes as <c>/run/lab/NAME</c>.</summary>
    public IReadOnlyDictionary<string, string> Programs { get; }

    /// <summary>Size of each node's own file system; null: none.</summary>
    internal int? DiskMegabytes { get; }

    /// <summary>The network.</summary>
    public NetworkSwitch Switch { get; }

    /// <summary>The network around the nodes. The addresses named here are those of the plain topology.</summary>
    public Topology Topology { get; }

    /// <summary>192.168.1.1: the router in front of the client; null if the topology has none.</summary>
    internal LabHost? Router { get; }

    /// <summary>192.168.1.10: where the probe asks from.</summary>
    public LabHost Client { get; }

    /// <summary>The state of the gateway's web server. Its failure looks like a failure of the cluster.</summary>
    public string BackendState => (backend.HasEnded ? $"exited with {backend.ExitCode}\n"
        : Gateway.Try("ss", "-Hltn", "sport = :80").Output)
        + string.Join('\n', backend.Output.Split('\n').TakeLast(10));

    /// <summary>192.168.1.2: answers ping, and HTTP with a hello.</summary>
    public LabHost Gateway { get; }

    /// <summary>192.168.1.202, the preferred node.</summary>
    public LabNode S1 => Nodes[0];

    /// <summary>192.168.1.203.</summary>
    public LabNode S2 => Nodes[1];

    /// <summary>All nodes: s1, s2 and so on, at 192.168.1.202 and the addresses after it.</summary>
    public IReadOnlyList<LabNode> Nodes { get; }

    /// <summary>Who has held the virtual address when.</summary>
    public VipWatch Vip { get; }

    /// <summary>The other of two nodes.</summary>
    public LabNode Other(LabNode node) => node == S1 ? S2 : S1;

    /// <summary>Takes the whole lab away: every process, namespace and file of it.</summary>
    public void Dispose()
    {
        foreach (var node in Nodes)
        {
            if (node.IsRunning)
            {
                node.Die();
            }
            else
            {
                node.Unplug(); // it may have failed to boot half way
            }
        }
        ControlGroup.RemoveAll(Id);
        backend.Dispose();
        Vip.Dispose();
        Client.Unplug();
        Router?.Unplug();
        Gateway.Unplug();
        Switch.Remove();
        Directory.Delete(Folder, recursive: true);
    }

    /// <summary>Removes what labs whose process is gone have left behind: namespaces and folders.</summary>
    public static void RemoveLeftOvers()
    {
        if (!Directory.Exists(Root))
        {
            Directory.CreateDirectory(Root, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }
        using var turn = TakeTurn();
        if (turn is null)
        {
            return; // another lab starts at this moment and is at it
        }
        foreach (var folder in Directory.EnumerateDirectories(Root).Where(IsAbandoned).ToList())
        {
            var id = Path.GetFileName(folder);
            foreach (var name in Directory.Exists("/run/netns") ? Directory.GetFiles("/run/netns", id + "-*") : [])
            {
                Command.Try(["ip", "netns", "del", Path.GetFileName(name)]);
            }
            ControlGroup.RemoveAll(id);
            Remove(folder);
        }
    }

    /// <summary>Only one lab removes at a time: two would trip over each other's deletions.</summary>
    private static FileStream? TakeTurn()
    {
        try
        {
            return new FileStream(
                Path.Combine(Root, "left-overs.lock"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException)
        {
            return null;
        }
    }

    private static void Remove(string folder)
    {
        try
        {
            Directory.Delete(folder, recursive: true);
        }
        catch (DirectoryNotFoundException)
        {
            // A lab that ended at this very moment removed its own: nothing is left to do.
        }
    }

    private static bool IsAbandoned(string folder)
    {
        var file = Path.Combine(folder, OwnerFile);
        if (!File.Exists(file))
        {
            // Being made right now, or made by a lab that was killed before it could write the file.
            return DateTime.UtcNow - Directory.GetCreationTimeUtc(folder) > TimeSpan.FromMinutes(1);
        }
        try
        {
            var words = File.ReadAllText(file).Split(' ');
            return words.Length != 2 || StartTime(int.Parse(words[0], CultureInfo.InvariantCulture)) != words[1];
        }
        catch (IOException)
        {
            return false; // its lab removes it right now
        }
    }

    /// <summary>When a process was started, in clock ticks since boot; empty when there is no such process.</summary>
    private static string StartTime(int pid)
    {
        try
        {
            var stat = File.ReadAllText($"/proc/{pid}/stat");
            return stat[(stat.LastIndexOf(')') + 2)..].Split(' ')[19];
        }
        catch (IOException)
        {
            return "";
        }
    }

    private Daemon StartBackend()
    {
        Directory.CreateDirectory(Path.Combine(Folder, "logs"));
        var process = Gateway.Start(Command.Self("hello-server", Topology.IsIpv6 ? "::" : "0.0.0.0"));
        if (process.StandardOutput.ReadLine() != "ready")
        {
            throw new InvalidOperationException("the backend did not start: " + process.StandardError.ReadToEnd());
        }
        return new Daemon(process, Path.Combine(Folder, "logs", "hello-server.log"), keepInput: true);
    }
}
