using System.Net;
using System.Net.Sockets;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;

namespace Ha.Lab.Probing;

/// <summary>Many idle connections to the virtual IP. Each port has its own process, because descriptors are limited.
/// </summary>
internal sealed class IdleCrowd : IDisposable
{
    private readonly Laboratory lab;
    private readonly string filter;
    private readonly List<Daemon> clients;

    public IdleCrowd(Laboratory lab, int firstPort, int ports, int perPort)
    {
        (this.lab, filter) = (lab, $"dport >= {firstPort} and dport < {firstPort + ports}");
        clients = [.. Enumerable.Range(firstPort, ports).Select(port => lab.Client.StartServer($"crowd-{port}", "bash",
            "-c", $"ulimit -n hard; for _ in $(seq {perPort}); do "
            + $"exec {{next}}<>/dev/tcp/{Laboratory.VirtualAddress}/{port}; done; exec sleep 3600"))];
        if (!Reaches(ports * perPort, TimeSpan.FromMinutes(2)))
            throw new TimeoutException($"only {Open} clients have connected: {clients[0].Output}");
    }

    /// <summary>The connections that their clients consider open.</summary>
    public int Open => lab.Client.Run("ss", "-Htn", "state", "established", filter).AsSpan().Count('\n');

    /// <summary>A server whose connections stay in the kernel's queue, where they need no descriptor.</summary>
    public static Socket Listen(LabHost host, int port) => NetworkNamespace.Run(host.Namespace, () =>
    {
        File.WriteAllText("/proc/sys/net/core/somaxconn", "65535");
        var listener = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        listener.Bind(new IPEndPoint(IPAddress.Any, port));
        listener.Listen();
        return listener;
    });

    public bool Reaches(int open, TimeSpan limit) =>
        LabClock.Holds(() => Open == open, limit, TimeSpan.FromMilliseconds(500));

    public void Dispose() => clients.ForEach(static client => client.Dispose());
}
