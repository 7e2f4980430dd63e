using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using Ha.Lab;
using Ha.Lab.Hosts;

namespace Ha.Machines.Tests;

/// <summary>
/// Two machines, s1 and s2, with all that is between them: the clients' network, a network and a serial cable of their
/// own, a disk that both reach, and a board controller each. They have booted, and nothing of this product is on them.
/// </summary>
/// <remarks>
/// Everything in it lives in namespaces whose first process ends with this one, however that ends. There is one rack at
/// a time: two would share the host's processors, and be too slow for their own heartbeats.
/// </remarks>
internal sealed class Rack : IDisposable
{
    /// <summary>Where clients ask from.</summary>
    public const string ClientAddress = "192.168.1.10";

    // The ARP requests of the watch carry a made-up hardware address, which must not replace that of the client.
    private const string WatchAddress = "192.168.1.9";

    private const string SharedSize = "64M";

    private readonly FileStream turn;
    private readonly Process first;

    /// <summary>Both are up when it returns: from the state that the first rack of an image has saved.</summary>
    public Rack()
    {
        Directory.CreateDirectory(MachineImage.Home);
        turn = new FileStream(Path.Combine(MachineImage.Home, "lock"), FileMode.OpenOrCreate, FileAccess.ReadWrite,
            FileShare.None);
        Image = MachineImage.Get();
        Folder = Path.Combine(MachineImage.Home, "rack");
        if (Directory.Exists(Folder)) Directory.Delete(Folder, recursive: true);
        Directory.CreateDirectory(Folder);
        first = Command.Start(["unshare", "--net", "--pid", "--fork", "--kill-child", "--", "cat"]);
        var init = "";
        LabClock.WaitUntil(() => (init = File.ReadAllText($"/proc/{first.Id}/task/{first.Id}/children").Trim()) != "",
            TimeSpan.FromSeconds(60), () => "no namespaces");
        Network = $"/proc/{init}/ns/net";
        Enter = ["nsenter", "--target", init, "--net", "--pid", "--"];
        S1 = new Machine(this, 1);
        S2 = new Machine(this, 2);
        Client = new Machine(this, 3);
        try
        {
            Command.Run([.. Enter, "ip", "-batch", "-"], Cables());
            var saved = Saved();
            if (!Directory.Exists(saved)) Save(saved);
            NewSharedDisk();
            Resume(S1, S2);
            Boards = [Board(S1), Board(S2)];
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public Machine S1 { get; }

    public Machine S2 { get; }

    /// <summary>A third machine, so that a hard NFS mount cannot hang the host. Off by default.</summary>
    public Machine Client { get; }

    /// <summary>The board controllers of s1 and s2.</summary>
    public IReadOnlyList<BoardController> Boards { get; private set; } = [];

    /// <summary>What the machines boot.</summary>
    internal MachineImage Image { get; }

    /// <summary>Files of the running machines.</summary>
    internal string Folder { get; }

    /// <summary>Prefix of a command line that runs it where the clients are.</summary>
    internal string[] Enter { get; }

    /// <summary>Path of the network namespace of the clients, which holds the bridges lan and hb.</summary>
    internal string Network { get; }

    /// <summary>The disk that both reach.</summary>
    internal string SharedDisk => Path.Combine(Folder, "shared");

    /// <summary>The serial cable.</summary>
    internal string Cable => Path.Combine(Folder, "cable");

    /// <summary>Folder of the published agent, which the machines can mount.</summary>
    internal string Program { get; } = Path.Combine(Lab.Clusters.Programs.RequireCurrent(
        "programs/ha-agent.hash", "./test.sh machines", "Ha.Core", "Ha.Agent"), "ha-agent");

    /// <summary>Asks from now on who has an address.</summary>
    public AddressClaims Watch(string address) => new(Network, "lan", WatchAddress, address);

    /// <summary>Starts <see cref="Client"/>, and waits until it is up.</summary>
    public void StartClient() => Resume(Client);

    /// <summary>Cuts both networks between s1 and s2. The carriers stay, and clients still reach both.</summary>
    public void Partition() => Command.Run([.. Enter, "bridge", "-batch", "-"], """
        link set dev lan1 isolated on
        link set dev lan2 isolated on
        link set dev hb1 isolated on
        link set dev hb2 isolated on

        """);

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var board in Boards) board.Dispose();
        S1.Dispose();
        S2.Dispose();
        Client.Dispose();
        first.StandardInput.Close();
        first.WaitForExit();
        first.Dispose();
        Directory.Delete(Folder, recursive: true);
        turn.Dispose();
    }

    // The bridge lan is promiscuous, because replies to the watch go to its made-up hardware address.
    private string Cables() => $"""
        link set lo up
        link add lan type bridge forward_delay 0 stp_state 0 mcast_snooping 0
        link add hb type bridge forward_delay 0 stp_state 0 mcast_snooping 0
        tuntap add lan1 mode tap
        tuntap add lan2 mode tap
        tuntap add lan3 mode tap
        tuntap add hb1 mode tap
        tuntap add hb2 mode tap
        tuntap add hb3 mode tap
        link set lan1 master lan up
        link set lan2 master lan up
        link set lan3 master lan up
        link set hb1 master hb up
        link set hb2 master hb up
        link set lan up promisc on
        link set hb up
        address add {ClientAddress}/24 dev lan
        address add {S1.BoardAddress}/24 dev lan
        address add {S2.BoardAddress}/24 dev lan

        """;

    private BoardController Board(Machine machine) => new(Path.Combine(Folder, machine.Name + ".board"),
        machine.BoardAddress, Network, Enter, () => machine.HasPower, on =>
        {
            if (on) machine.PowerOn();
            else machine.PowerOff();
        });

    // A state fits the machine that it was saved from.
    private string Saved() => Path.Combine(Image.Folder, "saved-" + Convert.ToHexStringLower(SHA256.HashData(
        Encoding.UTF8.GetBytes(string.Join(' ', [.. S1.Emulator(), .. S2.Emulator(), .. Client.Emulator()])
            + Command.Run(["qemu-system-x86_64", "--version"]))))[..12]);

    private void Save(string folder)
    {
        var making = Directory.CreateDirectory(Path.Combine(Image.Folder, "saving")).FullName;
        Machine[] machines = [S1, S2, Client];
        NewSharedDisk();
        foreach (var machine in machines)
        {
            MachineImage.Run("qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b", Image.Disk, machine.Disk);
            machine.PowerOn();
        }

        foreach (var machine in machines)
        {
            machine.WaitUntilUp();
            machine.Try("systemctl", "is-system-running", "--wait");
            machine.Shell("sync; echo 3 >/proc/sys/vm/drop_caches");
        }

        foreach (var machine in machines)
        {
            machine.Save(Path.Combine(making, machine.Name));
            File.Move(machine.Disk, Path.Combine(making, machine.Name + ".disk"));
        }

        Directory.Move(making, folder);
    }

    private void Resume(params Machine[] machines)
    {
        var saved = Saved();
        foreach (var machine in machines)
        {
            File.Copy(Path.Combine(saved, machine.Name + ".disk"), machine.Disk);
            machine.PowerOn(Path.Combine(saved, machine.Name));
        }

        foreach (var machine in machines) machine.GoOn();
    }

    // It has a file system on it, as a disk that both have used before.
    private void NewSharedDisk()
    {
        File.Delete(SharedDisk);
        MachineImage.Run("mke2fs", "-q", "-t", "ext4", SharedDisk, SharedSize);
    }
}
