using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;

namespace Ha.Lab.Benchmarks;

/// <summary>Cluster software on hosts that run systemd, with HAProxy under Debian's own unit.</summary>
internal abstract class InstalledSoftware : IClusterSoftware
{
    private readonly Dictionary<LabNode, Server> servers = [];

    public abstract string Name { get; }

    /// <summary>The name of the daemon, and of its unit.</summary>
    public abstract string Process { get; }

    public string HaproxyFile { get; init; } = ClusterFiles.Reference("node/etc/haproxy/haproxy.cfg");

    public IReadOnlyDictionary<string, string> Folders { get; init; } = Server.Folders;

    /// <summary>The software has its own default times, so <paramref name="timers"/> is not used.</summary>
    public void Install(LabNode node, TimerProfile timers)
    {
        var server = servers[node] = new Server(node);
        server.StartSystemd();
        node.Write("/etc/haproxy/haproxy.cfg", HaproxyFile);
        server.Run("systemctl", "enable", "--quiet", "haproxy");
        server.Run("systemctl", "restart", "haproxy");
        Install(server);
    }

    public void Start(LabNode node)
    {
        if (On(node).HasSystemd) On(node).Run("systemctl", "start", Process);
        else On(node).StartSystemd();
    }

    public void Stop(LabNode node) => On(node).Run("systemctl", "stop", Process);

    public bool HasStopped(LabNode node) => On(node).Processes(Process).Count == 0;

    public void KillHaproxy(LabNode node)
    {
        foreach (var pid in On(node).Processes("haproxy")) LabNode.Signal(pid, Libc.SigKill);
    }

    /// <returns>Lets the daemon continue.</returns>
    public Action Stall(LabNode node)
    {
        var processes = On(node).Processes(Process);
        foreach (var pid in processes) LabNode.Signal(pid, Libc.SigStop);
        return () =>
        {
            foreach (var pid in processes) LabNode.Signal(pid, Libc.SigCont);
        };
    }

    public abstract void Standby(LabNode node);

    public abstract void Return(LabNode node);

    public abstract void RepairHaproxy(LabNode node);

    public abstract void FailBack(Laboratory lab);

    public abstract bool IsSettled(Laboratory lab);

    internal Server On(LabNode node) => servers[node];

    /// <summary>Installs and enables the software. It is called for s1 first.</summary>
    protected abstract void Install(Server server);
}
