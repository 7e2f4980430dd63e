using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;
using Ha.Lab.Topologies;

namespace Ha.Lab.Troubles;

/// <summary>A node that gets a trouble, and what makes a machine sick.</summary>
/// <param name="Cluster">Its cluster.</param>
/// <param name="Sick">The node.</param>
internal sealed partial record Patient(ReferenceCluster Cluster, HaNode Sick)
{
    internal LabNode Node => Sick.Node;

    internal NetworkSwitch Switch => Cluster.Lab.Switch;

    internal string Port => Node.Port;

    /// <summary>Nothing to undo: the cluster mends it, or it was over in a moment.</summary>
    internal static void Over()
    {
    }

    /// <summary>On top of another trouble the agent dies.</summary>
    /// <param name="end">Ends the other one.</param>
    internal Action AgentKilled(Action end)
    {
        Node.Kill(HaNode.AgentProcess);
        return end;
    }

    /// <summary>On top of another trouble HAProxy dies.</summary>
    /// <param name="end">Ends the other one.</param>
    internal Action HaproxyKilled(Action end)
    {
        Node.Kill("haproxy");
        return end;
    }

    /// <summary>Somebody looks at every system call of these processes.</summary>
    internal Action Traced(string process)
    {
        var ids = Node.Processes(process).SelectMany(id => new[] { "-p", id.ToString(CultureInfo.InvariantCulture) });
        // From outside the node: the numbers are those of this machine.
        var trace = Process.Start(new ProcessStartInfo("strace", ["-f", "-tt", "-o", "/dev/null", .. ids])
        {
            UseShellExecute = false, RedirectStandardError = true,
        }) ?? throw new InvalidOperationException("strace could not be started");
        return () =>
        {
            _ = Libc.Kill(trace.Id, Libc.SigTerm); // it lets them go on; killed, it would leave them standing
            trace.WaitForExit();
            trace.Dispose();
        };
    }

    /// <summary>A folder can be read and not written; what is open already can be written all the same.</summary>
    internal Action ReadOnly(string folder)
    {
        Node.Run("mount", "--bind", folder, folder);
        Node.Run("mount", "-o", "remount,bind,ro", folder);
        return () => Node.Run("umount", "-l", folder);
    }

    /// <summary>Nothing is free on the disk that holds the node's /etc and /var.</summary>
    internal Action FullDisk()
    {
        var filler = Path.Combine(Node.Disk, "filler");
        // What one call cannot take because it is in pieces, the writer takes.
        Node.Run("sh", "-c", $"fallocate -l $(df --output=avail -B1 {Node.Disk} | tail -n 1) {filler}; "
            + $"cat /dev/zero >>{filler}.rest 2>/dev/null; true");
        return () => Node.Run("rm", "-f", filler, filler + ".rest");
    }

    /// <summary>The disk answers nothing for 800 ms, works for 50 ms, and so on.</summary>
    internal Action SlowDisk()
    {
        var ended = false;
        // In the node's files but not among its processes: a disk that is left hanging could not be taken away.
        string[] hang = ["nsenter", "-t", Node.InitPid.ToString(CultureInfo.InvariantCulture), "-m", "--", "sh", "-c",
            $"fsfreeze -f {Node.Disk} && sleep 0.8; fsfreeze -u {Node.Disk}"];
        var hangs = new Thread(() =>
        {
            while (!Volatile.Read(ref ended))
            {
                Command.Try(hang);
                LabClock.Pause(TimeSpan.FromMilliseconds(50));
            }
        }) { Name = "slow disk", IsBackground = true };
        hangs.Start();
        return () =>
        {
            Volatile.Write(ref ended, true);
            hangs.Join();
        };
    }

    /// <summary>Every process of the machine stops at the same instant, its first one too.</summary>
    internal Action FrozenMachine()
    {
        var group = new ControlGroup("freezer", [Node.InitPid, .. Node.AllProcesses]);
        group.Set("freezer.state", "FROZEN");
        return () =>
        {
            group.Set("freezer.state", "THAWED");
            group.Dispose();
        };
    }

    /// <summary>These processes, and whatever they start, can make no further process or thread.</summary>
    internal static Action NoNewProcess(IEnumerable<int> processes)
    {
        var group = new ControlGroup("pids", processes);
        group.Set("pids.max", "1");
        return () =>
        {
            group.Set("pids.max", "max");
            group.Dispose();
        };
    }

    /// <summary>The agent has as many open files as it may have.</summary>
    internal Action NoFreeDescriptor()
    {
        foreach (var agent in Agents) Limit(agent, Directory.GetFileSystemEntries($"/proc/{agent}/fd").Length);
        return () =>
        {
            foreach (var agent in Agents) Limit(agent, 20_000);
        };
    }

    internal IReadOnlyList<int> Agents => Node.Processes(HaNode.AgentProcess);

    private static void Limit(int process, int files) =>
        Command.Try(["prlimit", "--pid", process.ToString(CultureInfo.InvariantCulture), $"--nofile={files}:20000"]);

    /// <summary>The machine is off, and comes back as machines do: with its disk, without its memory.</summary>
    internal Action Off()
    {
        Node.Die();
        return Boot;
    }

    /// <summary>Boots a machine that is powered off.</summary>
    internal void Boot()
    {
        Node.Boot();
        StartServices();
    }

    private void StartServices()
    {
        Sick.KeepAgent();
        Sick.KeepApi();
    }

    /// <summary>After a power cut the machine boots faster than the switch.</summary>
    internal Action BootsWithoutNetwork()
    {
        Node.Die();
        Node.Boot();
        Switch.PortDown(Node);
        StartServices();
        return () => Switch.PortUp(Node);
    }

    /// <summary>After a power cut the machine boots faster than the one with the name server.</summary>
    internal Action BootsWithoutNames()
    {
        Node.Die();
        Node.Boot();
        var names = Node.Read("/etc/hosts");
        Node.Write("/etc/hosts", "127.0.0.1 localhost\n");
        StartServices();
        return () => Node.Write("/etc/hosts", names);
    }

    /// <summary>A virtual machine is set back to a snapshot of some lives ago.</summary>
    internal Action SetBack()
    {
        const string State = "/var/lib/ha-appliance";
        Node.Run("sh", "-c", $"rm -rf /var/snapshot; cp -a {State} /var/snapshot");
        for (var incarnation = 0; incarnation < 2; incarnation++)
        {
            Node.Kill(HaNode.AgentProcess);
            LabClock.Holds(() => Sick.Snapshot?.View is not null, TimeSpan.FromSeconds(10));
        }
        Node.Die();
        return () =>
        {
            Node.Boot();
            Node.Run("sh", "-c", $"rm -rf {State}; mv /var/snapshot {State}");
            StartServices();
        };
    }

    /// <summary>API and dashboard are killed; what they keep on the disk is rubbish then, when asked for.</summary>
    internal Action FrontEndsKilled(bool databasesBroken)
    {
        Sick.KeepWeb();
        LabClock.WaitUntil(() => Sick.FrontEndsAnswer, TimeSpan.FromSeconds(60),
            () => $"the API and dashboard on {Node.Name} are not responding:\n{Sick.Api?.Output}\n{Sick.Web?.Output}");
        if (databasesBroken)
        {
            // The lock beside each database belongs to whoever runs.
            foreach (var file in Directory.EnumerateFiles(Node.PathOf("/var/lib/ha-appliance/api"), "*.db*")
                .Where(file => !file.EndsWith(".lock", StringComparison.Ordinal)))
                File.WriteAllText(file, "this is no database");
        }
        Node.Kill("ha-api");
        Node.Kill("ha-web");
        return Over;
    }

    /// <summary>What <c>ifdown eth0; ifup eth0</c> does, with a pause.</summary>
    internal Action NetworkRestart()
    {
        Node.Run("ip", "addr", "flush", "dev", "eth0");
        Node.Run("ip", "link", "set", "eth0", "down");
        return () =>
        {
            Node.AddOwnAddress();
            Node.Run("ip", "link", "set", "eth0", "up");
            TopologyNetwork.AddDefaultRoute(Node);
        };
    }

    /// <summary>The node's own address goes and comes, and with it every other one of its network.</summary>
    internal Action OwnAddressGone()
    {
        Node.Run("ip", "addr", "del", $"{Node.Address}/{Cluster.Lab.Topology.Prefix}", "dev", "eth0");
        TopologyNetwork.AddDefaultRoute(Node);
        return () =>
        {
            Node.AddOwnAddress();
            // The kernel drops the route if a released virtual IP was the last address.
            TopologyNetwork.AddDefaultRoute(Node);
        };
    }

    /// <summary>The host's firewall is reloaded, which removes the tables of all other programs.</summary>
    internal Action FirewallReloaded()
    {
        Node.LoadFirewall(Cluster.Lab.Topology.NodeRules);
        return Over;
    }

    /// <summary>The node cannot connect to the backend server.</summary>
    internal Action BackendUnreachable() =>
        Switch.Disturb($"iifname \"{Port}\" oifname \"{Cluster.Lab.Gateway.Port}\" tcp dport 80 drop");

    /// <summary>The node's firewall rejects connections to the service from other hosts.</summary>
    internal Action ListenerRefused()
    {
        const string Reject = "priority -10; iifname eth0 tcp dport 80 reject with tcp reset;";
        // A port that is published for a container passes the forward hook.
        Node.Run("nft", $"table inet fault {{ chain input {{ type filter hook input {Reject} }}; "
            + $"chain forward {{ type filter hook forward {Reject} }}; }}");
        return () => Node.Run("nft", "delete table inet fault");
    }

    /// <summary>HAProxy restarts with a configuration in which the service has another port.</summary>
    internal Action PortMissing()
    {
        var restore = Rewritten("/etc/haproxy/haproxy.cfg", text => ServiceBind().Replace(text, "${bind}:81"));
        return () =>
        {
            restore();
            Node.Kill("haproxy");
        };
    }

    [GeneratedRegex(@"(?<bind>bind \S+):80\b", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex ServiceBind();

    /// <summary>A file says something else for a while, and HAProxy, or what stands for it, dies.</summary>
    internal Action Rewritten(string file, Func<string, string> change)
    {
        var before = Node.Read(file);
        Node.Write(file, change(before));
        Node.Kill("haproxy");
        return () => Node.Write(file, before);
    }

    /// <summary>The operator's own script (<see cref="OwnService"/>) behaves badly at a verb.</summary>
    internal Action ScriptIs(string how, string verb)
    {
        Node.Write(OwnService.Mood(verb), how);
        // Nobody starts or stops anything as long as all is well.
        if (verb != "monitor") Node.Kill("haproxy");
        return () => Node.Run("rm", "-f", OwnService.Mood(verb));
    }
}
