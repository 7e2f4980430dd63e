using System.Net;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.Lab.Running;

/// <summary>
/// <c>./run.sh</c>: the reference cluster on this machine until Ctrl-C, for a person to look at and to break.
/// </summary>
internal sealed class ReferenceRun : IDisposable
{
    internal const int DashboardPort = 8080;
    internal const int ServicePort = 8088;
    internal const int FirstApiPort = 8443;
    private const string TokenFile = "/etc/ha.d/api-token";
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);

    private readonly ReferenceCluster cluster;
    private readonly List<PortForward> forwards = [];
    private readonly ManualResetEventSlim end = new();
    private readonly Lock gate = new();
    private readonly string token = "ha_" + RandomNumberGenerator.GetHexString(40, lowercase: true);

    private readonly bool warm;

    private ReferenceRun(TimerProfile? timers, bool warm, int nodes)
    {
        this.warm = warm;
        cluster = new ReferenceCluster(timers, nodes, warm ? ReferenceHaproxy.Setup : ReferenceHaproxy.Script);
    }

    /// <summary>Runs the scenario to its end.</summary>
    /// <returns>Exit code.</returns>
    internal static int Run(bool quick, bool warm, int nodes)
    {
        if (RunControl.RunningFolder is not null)
        {
            Console.Error.WriteLine("the demo cluster is already running; stop it with ./run.sh stop");
            return 1;
        }
        using var run = new ReferenceRun(quick ? TimerProfile.Fast : warm ? TimerProfile.Setup : null, warm, nodes);
        using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, run.EndOn);
        using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, run.EndOn);
        using var hungUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, run.EndOn);
        return run.Live();
    }

    public void Dispose()
    {
        foreach (var forward in forwards)
        {
            forward.Dispose();
        }
        cluster.Dispose();
        end.Dispose();
    }

    private void EndOn(PosixSignalContext signal)
    {
        signal.Cancel = true;
        end.Set();
    }

    private int Live()
    {
        var lab = cluster.Lab;
        Console.WriteLine($"Lab {lab.Id}: {lab.Nodes.Count} nodes, a client and a gateway on an isolated network. "
            + $"Timers: keepalive {cluster.Timers.Keepalive}, deadtime {cluster.Timers.Deadtime}.");
        if (warm)
        {
            Console.WriteLine("""
                This is the cluster that 'ha-agent setup --service haproxy' builds: HAProxy runs on every node, and only
                the virtual IP moves. Try './run.sh exec s1 ha-agent haproxy', or kill HAProxy with
                './run.sh exec s1 pkill -KILL haproxy'. Three example services receive generated traffic.
                """);
            foreach (var node in lab.Nodes)
            {
                DemoService.Configure(node);
            }
        }
        using var servers = warm ? new DemoServers(lab) : null;
        if (!StartAgents())
        {
            return 1;
        }
        foreach (var node in cluster.Nodes)
        {
            StartFrontEnds(node);
        }
        OpenPorts();
        if (!WaitForDashboard())
        {
            return 1;
        }
        using var traffic = warm ? new DemoTraffic(lab) : null;
        using var control = new RunControl(lab.Folder, Execute);
        Console.WriteLine(Manual());
        using var stop = new CancellationTokenSource();
        var narrator = new Thread(() => new Narrator(lab).Report(stop.Token)) { Name = "narrator" };
        narrator.Start();
        end.Wait();
        Console.WriteLine("Removing the demo cluster.");
        stop.Cancel();
        narrator.Join();
        return 0;
    }

    private bool StartAgents()
    {
        var from = LabClock.Now;
        cluster.StartAgents();
        using var probe = new Probe(cluster.Lab);
        if (!LabClock.Holds(() => end.IsSet || probe.LastAnswer > 0, WaitTimeout) || end.IsSet)
        {
            Console.Error.WriteLine(end.IsSet ? "stopped" : "the service did not start:\n" + cluster.Transcript);
            return false;
        }
        var seconds = LabClock.Milliseconds(from, probe.LastAnswer) / 1000;
        Console.WriteLine($"Agents started. The service came up in {seconds:0.0} s on {probe.LastNode}.");
        return true;
    }

    private void StartFrontEnds(HaNode node)
    {
        node.Node.Write(TokenFile, token + "\n", ClusterFiles.SecretMode);
        node.StartApi(TokenFile);
        if (node != cluster.S1)
        {
            // The dashboards share their cookie keys: who is signed in on one is signed in on the other.
            var keys = cluster.S1.Node.PathOf("/var/lib/ha-appliance/web/keys");
            LabClock.Holds(() => Directory.Exists(keys) && Directory.EnumerateFiles(keys, "*.xml").Any(), WaitTimeout);
            node.Node.CopyFolderFrom(cluster.S1.Node, "/var/lib/ha-appliance/web/keys");
        }
        node.StartWeb();
    }

    private void OpenPorts()
    {
        var lab = cluster.Lab;
        IPEndPoint At(string address, int port) => new(IPAddress.Parse(address), port);
        forwards.Add(new PortForward(DashboardPort, lab.Client.Namespace,
            [.. lab.Nodes.Select(node => At(node.Address, HaNode.WebPort))]));
        for (var i = 0; i < lab.Nodes.Count; i++)
        {
            forwards.Add(new PortForward(FirstApiPort + i, lab.Client.Namespace,
                At(lab.Nodes[i].Address, HaNode.ApiPort)));
        }
        forwards.Add(new PortForward(ServicePort, lab.Client.Namespace, At(Laboratory.VirtualAddress, 80)));
    }

    private bool WaitForDashboard()
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(5) };
        bool Answers()
        {
            try
            {
                using var request = new HttpRequestMessage(HttpMethod.Get, $"http://127.0.0.1:{DashboardPort}/");
                using var response = http.Send(request);
                return (int)response.StatusCode < 500;
            }
            catch (Exception e) when (e is HttpRequestException or TaskCanceledException)
            {
                return false; // not listening yet
            }
        }
        var up = LabClock.Holds(() => end.IsSet || Answers(), WaitTimeout);
        if (!up)
        {
            Console.Error.WriteLine("the dashboard is not responding; output of the dashboard and the API:\n"
                + $"{cluster.S1.Web?.Output}\n{cluster.S1.Api?.Output}");
        }
        return up && !end.IsSet;
    }

    private string Execute(string command)
    {
        lock (gate)
        {
            switch (command.Split(' '))
            {
                case ["ping"]:
                    return "here";
                case ["stop"]:
                    end.Set();
                    return "Stopping and removing the demo cluster.";
                case ["pid", var name] when Find(name) is { Node.IsRunning: true } node:
                    return node.Node.InitPid.ToString();
                case ["kill", var name] when Find(name) is { Node.IsRunning: true } node:
                    node.Node.Die();
                    return $"Node {name} is powered off: its link is down and all its processes were killed.";
                case ["start", var name] when Find(name) is { Node.IsRunning: false } node:
                    node.Node.Boot();
                    node.StartAgent();
                    node.StartApi(TokenFile);
                    node.StartWeb();
                    return $"Node {name} is booting: starting ha-agent, ha-api and ha-web.";
                case ["cut", var name] when Find(name) is { } node:
                    cluster.Lab.Switch.Cut(node.Node);
                    return $"Node {name} is disconnected from the network. Reconnect it with ./run.sh heal.";
                case ["heal"]:
                    cluster.Lab.Switch.Heal();
                    return "All network links are restored.";
                case ["kill" or "pid", var name] when Find(name) is not null:
                    return $"{RunControl.ErrorPrefix}{name} is powered off; boot it with ./run.sh start {name}";
                case ["start", var name] when Find(name) is not null:
                    return $"{RunControl.ErrorPrefix}{name} is already running";
                default:
                    return $"{RunControl.ErrorPrefix}unknown command or node in '{command}'; the nodes are "
                        + string.Join(", ", cluster.Nodes.Select(n => n.Node.Name));
            }
        }
    }

    private HaNode? Find(string name) => cluster.Nodes.SingleOrDefault(n => n.Node.Name == name);

    private string Manual() => $"""

        Dashboard    http://127.0.0.1:{DashboardPort}/
        REST         https://127.0.0.1:{FirstApiPort}/swagger (s1) or :{FirstApiPort + 1} (s2); self-signed certificates
        Token        {token}   (sign in to the dashboard and authorize REST calls with it)
        Service      http://127.0.0.1:{ServicePort}/   HAProxy behind the virtual IP {Laboratory.VirtualAddress}

        In another terminal:
          ./run.sh exec s1 ha-agent status       show the status; exec runs any command on any node
          ./run.sh exec s2 ha-agent events --follow
          ./run.sh kill s1                       power s1 off; s2 takes over
          ./run.sh start s1                      boot s1; {(warm ? "it rejoins as passive" : "the service fails back")}
          ./run.sh cut s1 ; ./run.sh heal        partition the network, and restore it
          ./run.sh stop                          stop and remove the cluster, like Ctrl-C

        Events, as seen by a client that sends 100 requests a second:
        """;
}
