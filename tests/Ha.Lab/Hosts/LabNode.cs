using System.Diagnostics;
using Ha.Lab.Interop;
using Ha.Lab.Topologies;

namespace Ha.Lab.Hosts;

/// <summary>
/// A machine of the lab: own network, processes, host name, /etc, /var (kept over a reboot), /run and /tmp (not kept).
/// </summary>
public sealed class LabNode : LabHost
{
    /// <summary>Added to <see cref="Disk"/>: the file that holds the node's own file system, when it has one.</summary>
    internal const string DiskImage = ".img";

    private readonly List<Daemon> daemons = [];
    private Process? init;
    private int initPid;
    private string pidNamespace = "";

    internal LabNode(Laboratory lab, string name, string address) : base(lab, name, address)
    {
        Disk = Path.Combine(lab.Folder, name);
    }

    /// <summary>Folder on this machine that holds the node's /etc and /var.</summary>
    public string Disk { get; }

    /// <summary>Folder on this machine where output of the node's daemons is kept.</summary>
    public string Logs => Path.Combine(Lab.Folder, "logs");

    /// <summary>True between <see cref="Boot"/> and <see cref="Die"/>.</summary>
    public bool IsRunning { get; private set; }

    /// <summary>Process id, on this machine, of the node's first process.</summary>
    public int InitPid => initPid;

    /// <inheritdoc/>
    protected override string[] Enter => ["nsenter", "-t", initPid.ToString(), "-n", "-m", "-u", "-i", "-p", "--"];

    // A cable would give the namespace a number by itself, and no event of ours could be told by it.
    private protected override void BeforeFirstCable() => Lab.Vip.Watch(this);

    /// <summary>Switches the machine on.</summary>
    public void Boot()
    {
        Directory.CreateDirectory(Disk);
        if (Lab.DiskMegabytes is { } size && !File.Exists(Disk + DiskImage)) MakeDisk(size);
        PlugIn();
        var binds = Lab.Programs.Select(program => $"{program.Value}=/run/lab/{program.Key}");
        string[] booting = Command.Self(["host-init", Name, Disk, .. binds]);
        init = Command.Start(["nsenter", "--net=/run/netns/" + Namespace, "--", "unshare", "--mount", "--uts", "--ipc",
            "--pid", "--fork", "--kill-child", "--", .. booting]);
        if (init.StandardOutput.ReadLine() != "ready")
        {
            throw new InvalidOperationException($"{Name} did not boot: {init.StandardError.ReadToEnd()}");
        }
        initPid = int.Parse(File.ReadAllText($"/proc/{init.Id}/task/{init.Id}/children").Split(' ')[0]);
        pidNamespace = PidNamespaceOf(initPid);
        IsRunning = true;
        TopologyNetwork.Configure(this);
    }

    private void MakeDisk(int megabytes)
    {
        using (var image = File.Create(Disk + DiskImage)) image.SetLength(megabytes * 1024L * 1024);
        Command.Run(["mkfs.ext4", "-q", "-F", "-m", "0", Disk + DiskImage]);
    }

    /// <summary>
    /// The machine dies: first its switch port, so that nothing of its processes' end can be heard, then everything
    /// on it.
    /// </summary>
    /// <returns>The instant of death.</returns>
    public long Die()
    {
        var at = LabClock.Now;
        Lab.Switch.PortDown(this);
        Signal(initPid, Libc.SigKill);
        Lab.Vip.Forget(this, at);
        IsRunning = false;
        daemons.ForEach(daemon => daemon.Wake()); // or it would never collect its dead child, and the node never end
        init!.WaitForExit();
        init.Dispose();
        foreach (var daemon in daemons)
        {
            daemon.Dispose();
        }
        daemons.Clear();
        Unplug();
        return at;
    }

    /// <summary>Starts a daemon that stays in the foreground; its output goes to <c>Logs/NODE-LOG.log</c>.</summary>
    public Daemon StartDaemon(string log, params string[] arguments)
    {
        Directory.CreateDirectory(Logs);
        var daemon = new Daemon(Start(arguments), Path.Combine(Logs, $"{Name}-{log}.log"));
        daemons.Add(daemon);
        return daemon;
    }

    /// <summary>Where a file of the node is seen from this machine. Only while the node runs.</summary>
    public string PathOf(string file) => $"/proc/{initPid}/root{file}";

    /// <summary>Writes a file on the node, folders included.</summary>
    public void Write(string file, string text, UnixFileMode mode = UnixFileMode.UserRead | UnixFileMode.UserWrite |
        UnixFileMode.GroupRead | UnixFileMode.OtherRead)
    {
        var path = PathOf(file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        File.SetUnixFileMode(path, mode);
    }

    /// <summary>Copies a folder of files, with their modes, from another node.</summary>
    public void CopyFolderFrom(LabNode other, string folder)
    {
        Directory.CreateDirectory(PathOf(folder));
        foreach (var source in Directory.EnumerateFiles(other.PathOf(folder)))
        {
            File.Copy(source, Path.Combine(PathOf(folder), Path.GetFileName(source)), overwrite: true);
        }
    }

    /// <summary>Reads a file of the node; empty when it does not exist.</summary>
    public string Read(string file) => File.Exists(PathOf(file)) ? File.ReadAllText(PathOf(file)) : "";

    /// <summary>
    /// Process ids, on this machine, of the node's processes with that name (as in <c>ps -o comm</c>).
    /// </summary>
    public IReadOnlyList<int> Processes(string name) =>
        [.. Processes(name, pidNamespace).Where(pid => pid != initPid)];

    internal static IReadOnlyList<int> Processes(string name, string pidNamespace)
    {
        var found = new List<int>();
        foreach (var folder in Directory.EnumerateDirectories("/proc"))
        {
            if (int.TryParse(Path.GetFileName(folder), out var pid) && IsIn(pidNamespace, pid, name))
            {
                found.Add(pid);
            }
        }
        found.Sort();
        return found;
    }

    internal static string PidNamespaceOf(int pid) => File.ResolveLinkTarget($"/proc/{pid}/ns/pid", false)!.Name;

    /// <summary>
    /// Process ids, on this machine, of all processes of the node but its first, dead ones that nobody has collected
    /// too.
    /// </summary>
    public IReadOnlyList<int> AllProcesses => [.. ProcessIds.Where(pid => pid != initPid && IsOnThisNode(pid)).Order()];

    private static IEnumerable<int> ProcessIds => Directory.EnumerateDirectories("/proc")
        .Select(static folder => int.TryParse(Path.GetFileName(folder), out var pid) ? pid : 0)
        .Where(static pid => pid > 0);

    /// <summary>Sends a signal to each of the node's processes with that name.</summary>
    /// <returns>How many there were.</returns>
    public int SignalAll(string name, int signal)
    {
        var pids = Processes(name);
        foreach (var pid in pids)
        {
            Signal(pid, signal);
        }
        return pids.Count;
    }

    /// <summary>kill -9.</summary>
    public int Kill(string name) => SignalAll(name, Libc.SigKill);

    /// <summary>kill -STOP: the process hangs.</summary>
    public int Freeze(string name) => SignalAll(name, Libc.SigStop);

    /// <summary>
    /// Pauses the machine as a hypervisor does: no process runs, and its kernel answers nothing. Its clocks go on.
    /// </summary>
    /// <returns>Resumes it.</returns>
    public Action Pause() => Suspend($"iifname \"{Port}\" drop", $"oifname \"{Port}\" drop");

    /// <summary>Freezes all processes, and leaves the kernel responding. Returns what resumes them.</summary>
    public Action Hang() => Suspend();

    private Action Suspend(params string[] switchRules)
    {
        // A systemd host has a process namespace of its own.
        var network = NamespaceOf(initPid, "net");
        var group = new ControlGroup("freezer",
            ProcessIds.Where(pid => IsOnThisNode(pid) || NamespaceOf(pid, "net") == network));
        var reconnect = switchRules is [] ? null : Lab.Switch.Disturb(switchRules);
        group.Set("freezer.state", "FROZEN");
        return () =>
        {
            reconnect?.Invoke();
            group.Set("freezer.state", "THAWED");
            group.Dispose();
        };
    }

    /// <summary>kill -CONT.</summary>
    public int Thaw(string name)
    {
        daemons.ForEach(daemon => daemon.Wake());
        return SignalAll(name, Libc.SigCont);
    }

    /// <summary>kill -TERM.</summary>
    public int Terminate(string name) => SignalAll(name, Libc.SigTerm);

    private static bool IsIn(string pidNamespace, int pid, string name)
    {
        try
        {
            return File.ReadAllText($"/proc/{pid}/comm").AsSpan().TrimEnd().SequenceEqual(name)
                && File.ResolveLinkTarget($"/proc/{pid}/ns/pid", false)?.Name == pidNamespace
                && !IsZombie(pid);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false; // it ended while we looked
        }
    }

    private bool IsOnThisNode(int pid) => NamespaceOf(pid, "pid") == pidNamespace;

    private static string? NamespaceOf(int pid, string kind)
    {
        try
        {
            return File.ResolveLinkTarget($"/proc/{pid}/ns/{kind}", false)?.Name;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null; // it ended while we looked
        }
    }

    private static bool IsZombie(int pid)
    {
        var stat = File.ReadAllText($"/proc/{pid}/stat");
        return stat[stat.LastIndexOf(')') + 2] == 'Z';
    }

    internal static void Signal(int pid, int signal)
    {
        const int NoSuchProcess = 3;
        var sent = Libc.Kill(pid, signal);
        if (sent != 0)
        {
            var failure = Libc.Fail($"kill -{signal} {pid}");
            if (failure.NativeErrorCode != NoSuchProcess)
            {
                throw failure;
            }
        }
    }
}
