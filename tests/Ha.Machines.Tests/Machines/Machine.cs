using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Ha.Lab;

namespace Ha.Machines.Tests;

/// <summary>
/// A whole emulated machine: Debian's kernel and systemd, two network cards, a serial port, a watchdog on the board,
/// a disk of its own and one that both machines reach.
/// </summary>
/// <param name="rack">Where it stands.</param>
/// <param name="number">Its number: s1 has 1. The third is a client, without shared disk and serial cable.</param>
internal sealed class Machine(Rack rack, int number) : IDisposable
{
    /// <summary>When an emulated machine on a busy host has certainly done what it was told.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    private readonly Lock gate = new();
    private Process? emulator;
    private MachineMonitor? monitor;

    /// <summary>Its name.</summary>
    public string Name { get; } = $"s{number}";

    /// <summary>Its address on the network of the clients.</summary>
    public string Address { get; } = $"192.168.1.{201 + number}";

    /// <summary>Its address on the network between the machines.</summary>
    public string HeartbeatAddress { get; } = $"192.168.2.{201 + number}";

    /// <summary>Address of its board controller, on the network of the clients.</summary>
    public string BoardAddress { get; } = $"192.168.1.{211 + number}";

    /// <summary>Hardware address of its card on the network of the clients.</summary>
    public string HardwareAddress => Card(0);

    /// <summary>File of its own disk.</summary>
    public string Disk => In("disk");

    /// <summary>Whether it has power.</summary>
    public bool HasPower => monitor is not null;

    /// <summary>When it last lost its power, <see cref="LabClock"/>; null: never.</summary>
    public long? OffAt { get; private set; }

    /// <summary>What happened to it since it was switched on.</summary>
    public IReadOnlyList<MachineEvent> Events => Monitor.Events;

    private MachineMonitor Monitor => monitor ?? throw new InvalidOperationException($"{Name} has no power");

    private GuestAgent Guest => new(In("guest"));

    /// <summary>Gives it power. Returns at once; it boots.</summary>
    /// <param name="saved">File with the state that it goes on from; null: it boots.</param>
    public void PowerOn(string? saved = null)
    {
        lock (gate)
        {
            if (emulator is not null) return;
            foreach (var socket in (string[])["monitor", "guest"]) File.Delete(In(socket));
            emulator = Command.Start([.. rack.Enter, .. Emulator(),
                .. saved is null ? (string[])[] : ["-incoming", $"exec:cat {saved}"]]);
            _ = emulator.StandardOutput.ReadToEndAsync();
            var output = emulator.StandardError.ReadToEndAsync();
            LabClock.WaitUntil(() => File.Exists(In("guest")) || emulator.HasExited, Limit, () => "no emulator");
            if (emulator.HasExited) throw new InvalidOperationException($"{Name} cannot be started: {output.Result}");
            monitor = new MachineMonitor(In("monitor"));
        }
    }

    /// <summary>Takes its power away: nothing of it runs any more when this returns.</summary>
    public void PowerOff()
    {
        lock (gate)
        {
            if (emulator is null) return;
            emulator.Kill(entireProcessTree: true);
            emulator.WaitForExit();
            emulator.Dispose();
            emulator = null;
            monitor?.Dispose();
            monitor = null;
            OffAt = LabClock.Now;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => PowerOff();

    /// <summary>Whether it has booted so far that programs can be started.</summary>
    public bool IsUp => HasPower && Guest.Answers();

    /// <summary>Waits for that.</summary>
    public void WaitUntilUp() => LabClock.WaitUntil(() => IsUp, Limit, () => $"{Name} does not boot: {Console}");

    /// <summary>What its kernel wrote to the console.</summary>
    public string Console => File.Exists(In("console")) ? File.ReadAllText(In("console")) : "";

    /// <summary>Runs a program on it, however it ends.</summary>
    public CommandResult Try(params string[] command) => Guest.Try(command, input: null, Limit);

    /// <summary>Runs a program on it; a non-zero exit is an error.</summary>
    public string Run(params string[] command) => Good(command, Try(command));

    /// <summary>Runs a line as an operator types it; a non-zero exit is an error.</summary>
    public string Shell(string line) => Run("sh", "-ec", line);

    /// <summary>Writes a file on it.</summary>
    public void Write(string path, string text, string mode = "644")
    {
        string[] command = ["install", "-D", "-m", mode, "/dev/stdin", path];
        Good(command, Guest.Try(command, text, Limit));
    }

    /// <summary>Plugs the cable of a card in, or out: 0 the clients' network, 1 the one between the machines.</summary>
    public void Plug(int card, bool isIn) =>
        Monitor.Do("set_link", new JsonObject { ["name"] = $"card{card}", ["up"] = isIn });

    /// <summary>Nothing of it runs until <see cref="Resume"/>, its clocks and its watchdog neither: what happens to a
    /// virtual machine that is moved, saved or starved.</summary>
    public void Pause() => Monitor.Do("stop");

    /// <summary>It goes on where it was.</summary>
    public void Resume() => Monitor.Do("cont");

    /// <summary>It hangs with interrupts off; its clocks and its watchdog run on.</summary>
    public void Hang() => HardHang.Of(Monitor, In("debugger"));

    /// <summary>Writes its whole state into a file, and switches it off.</summary>
    public void Save(string file)
    {
        Pause();
        Monitor.Do("migrate-set-parameters", new JsonObject { ["max-bandwidth"] = 1L << 34 });
        Monitor.Do("migrate", new JsonObject { ["uri"] = $"exec:cat >{file}" });
        LabClock.WaitUntil(() => Migration() is "completed" or "failed", Limit, () => $"{Name} is not saved");
        if (Migration() == "failed") throw new IOException($"{Name} cannot be saved to {file}");
        PowerOff();

        string? Migration() => Monitor.Do("query-migrate")?["status"]?.GetValue<string>();
    }

    /// <summary>Lets a machine that was started from a file go on, with the clock of today.</summary>
    public void GoOn()
    {
        LabClock.WaitUntil(() => Monitor.Do("query-status")!["status"]!.GetValue<string>() != "inmigrate", Limit,
            () => $"{Name} does not go on");
        Resume();
        WaitUntilUp();
        Shell(string.Create(CultureInfo.InvariantCulture,
            $"date -s @{DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() / 1000.0:0.000}; busybox hwclock -w -u"));
    }

    private string Good(string[] command, CommandResult result) => result.ExitCode == 0
        ? result.Output : throw new InvalidOperationException(
            $"{Name}: {string.Join(' ', command)}: exit code {result.ExitCode}: {result.Error}{result.Output}");

    private string In(string file) => Path.Combine(rack.Folder, $"{Name}.{file}");

    private string Card(int card) => $"52:54:00:4c:{card:x2}:{number:x2}";

    /// <summary>The command line that makes it.</summary>
    internal string[] Emulator() =>
    [
        "qemu-system-x86_64", "-name", Name, "-nodefaults", "-no-user-config", "-display", "none", "-machine", "pc",
        // Never KVM: where a host has it inside a container, it need not be one that runs Debian's kernel.
        "-accel", "tcg,thread=multi,tb-size=192", "-cpu", "max", "-smp", "1", "-m", "512",
        "-kernel", rack.Image.Kernel, "-initrd", rack.Image.InitialRamdisk, "-append", "root=/dev/vda rw console=ttyS0 "
            + "quiet net.ifnames=0 mitigations=off nokaslr no_timer_check tsc=reliable audit=0 apparmor=0 panic=0 "
            + "random.trust_cpu=on cryptomgr.notests raid=noautodetect systemd.show_status=0 "
            + $"systemd.hostname={Name} lab.eth0={Address}/24 lab.eth1={HeartbeatAddress}/24",
        "-drive", $"file={Disk},format=qcow2,if=none,id=disk", "-device", "virtio-blk-pci,drive=disk",
        "-virtfs", $"local,path={rack.Program},mount_tag=program,security_model=none,readonly=on",
        "-chardev", $"file,id=console,path={In("console")},append=on", "-device", "isa-serial,chardev=console",
        .. number <= 2 ? SharedDevices() : [],
        "-netdev", $"tap,id=net0,ifname=lan{number},script=no,downscript=no",
        "-device", $"virtio-net-pci,netdev=net0,id=card0,mac={Card(0)},romfile=",
        "-netdev", $"tap,id=net1,ifname=hb{number},script=no,downscript=no",
        "-device", $"virtio-net-pci,netdev=net1,id=card1,mac={Card(1)},romfile=",
        "-device", "i6300esb", "-action", "watchdog=reset",
        "-qmp", $"unix:{In("monitor")},server=on,wait=off",
        "-device", "virtio-serial-pci", "-chardev", $"socket,id=guest,path={In("guest")},server=on,wait=off",
        "-device", "virtserialport,chardev=guest,name=org.qemu.guest_agent.0",
    ];

    private string[] SharedDevices() =>
    [
        "-drive", $"file={rack.SharedDisk},format=raw,if=none,id=shared,file.locking=off",
        "-device", "virtio-blk-pci,drive=shared,share-rw=on",
        "-chardev", $"socket,id=cable,path={rack.Cable}," + (number == 1 ? "server=on,wait=off" : "reconnect=1"),
        "-device", "isa-serial,chardev=cable",
    ];
}
