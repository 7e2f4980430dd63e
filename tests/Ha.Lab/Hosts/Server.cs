using System.Diagnostics;
using Ha.Lab.Clusters;

namespace Ha.Lab.Hosts;

/// <summary>
/// A server as an operator has it: systemd is its first process, and packages are installed with apt. It stands inside
/// a host of the lab, whose network, disk and death it shares.
/// </summary>
public sealed class Server(LabNode node)
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);
    private int init;
    private Daemon? systemd;

    /// <summary>The host it stands in.</summary>
    public LabNode Host => node;

    /// <summary>Folders that servers need below /run/lab: the packages, and the script that starts systemd.</summary>
    public static IReadOnlyDictionary<string, string> Folders => field ??= new SortedDictionary<string, string>
    {
        ["packages"] = Programs.RequireCurrent(
            "packages/*.deb", "./package.sh", "Ha.Core", "Ha.Agent", "Ha.Api", "Ha.Web", "packaging"),
        ["boot"] = Path.Combine(Programs.RepositoryRoot, "tests", "Ha.Lab", "boot"),
    };

    /// <summary>Whether systemd runs on it.</summary>
    public bool HasSystemd => node.Processes("unshare").Count > 0;

    /// <summary>Switches it on, and waits until systemd has started everything.</summary>
    public void Boot()
    {
        node.Boot();
        StartSystemd();
    }

    /// <summary>Starts systemd on a host that is switched on, and waits until it has started everything.</summary>
    public void StartSystemd()
    {
        systemd = node.StartDaemon(
            "systemd", "unshare", "--pid", "--fork", "--kill-child", "--mount", "--mount-proc",
            "bash", "/run/lab/boot/systemd", node.Disk, $"{node.Lab.Id}-{node.Name}-{LabClock.Now}");
        LabClock.WaitUntil(() => FindInit() && IsUp(), Limit, () => $"{node.Name} did not boot: "
            + File.ReadAllText(Path.Combine(node.Logs, node.Name + "-systemd.log")));
    }

    /// <summary>An operator restarts the machine: systemd stops everything in its order, then it boots again.</summary>
    public void Reboot()
    {
        ShutDown("reboot");
        Boot();
    }

    /// <summary>systemd stops everything in its order, and the machine is switched off.</summary>
    public void ShutDown(string command = "poweroff")
    {
        Try("systemctl", command);
        if (!systemd!.WaitForEnd(Limit)) throw new TimeoutException($"{node.Name} did not shut down");
        node.Die();
    }

    /// <summary>Runs a program on it to its end; a non-zero exit is an error.</summary>
    public string Run(params string[] arguments)
    {
        var result = Try(arguments);
        return result.ExitCode == 0 ? result.Output : throw new InvalidOperationException(
            $"{node.Name}: {string.Join(' ', arguments)}: exit code {result.ExitCode}: {result.Error}{result.Output}");
    }

    /// <summary>Runs a program on it, however it ends.</summary>
    public CommandResult Try(params string[] arguments) => Command.Try([.. Enter, .. arguments], limit: Limit);

    /// <summary>Starts a program whose output is read while it runs.</summary>
    public Process Start(params string[] arguments) => Command.Start([.. Enter, .. arguments]);

    /// <summary>Installs the package of this repository, as an operator does.</summary>
    public string Install() => Shell("apt-get install -y --reinstall /run/lab/packages/ha-appliance_*.deb 2>&1");

    /// <summary>Runs a line as an operator types it; a non-zero exit is an error.</summary>
    public string Shell(string line) => Run("bash", "-c", line);

    /// <summary>Reads a running <c>ha-agent setup</c> of another server, and runs the command that it prints.</summary>
    /// <returns>The output of that setup.</returns>
    public string Join(Process setup)
    {
        var output = new List<string>();
        while (setup.StandardOutput.ReadLine() is { } line)
        {
            output.Add(line);
            if (line.Trim() is var command && command.StartsWith("ha-agent setup --join ", StringComparison.Ordinal))
                Run(command.Split(' '));
        }

        setup.WaitForExit();
        var all = string.Join('\n', output);
        return setup.ExitCode == 0 ? all : throw new InvalidOperationException(all + setup.StandardError.ReadToEnd());
    }

    /// <summary>The ids, on this machine, of the server's processes with that name.</summary>
    public IReadOnlyList<int> Processes(string name) => LabNode.Processes(name, LabNode.PidNamespaceOf(init));

    private bool IsUp() => Try("systemctl", "is-system-running", "--wait").Output is "running\n" or "degraded\n";

    /// <summary>The prefix of a command line that runs it on this server.</summary>
    public string[] Enter => ["nsenter", "-t", init.ToString(), "-a", "env", "-i", "HOME=/root", "LANG=C.UTF-8",
        "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"];

    // Its namespace is one of its own below that of the host: it is the child of the program that made it.
    private bool FindInit()
    {
        if (node.Processes("unshare") is not [var maker, ..]) return false;
        var children = File.ReadAllText($"/proc/{maker}/task/{maker}/children").Split(' ');
        return int.TryParse(children[0], out init) && File.ReadAllText($"/proc/{init}/comm") == "systemd\n";
    }
}
