using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.Lab.Routed;

/// <summary>
/// Two systemd hosts with the package and HAProxy, in subnets of their own: 10.N.0.2 and 2001:db8:N::2 for sN. They
/// reach each other and the client only through the lab's gateway, which has the first address of both subnets.
/// </summary>
internal sealed class RoutedPair : IDisposable
{
    public const string Address = "203.0.113.10", Address6 = "2001:db8:ffff::10";

    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    public RoutedPair()
    {
        (S1, S2) = (new(Lab.S1), new(Lab.S2));
        Shell(Lab.Gateway, """
            sysctl -q net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1
            sysctl -q net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.eth0.send_redirects=0
            for n in 1 2; do ip addr add 10.$n.0.1/24 dev eth0; done
            for n in 1 2 c; do ip addr add 2001:db8:$n::1/64 dev eth0 nodad; done
            """);
        // All hosts share one switch, so a redirect would let the client bypass the router.
        Shell(Lab.Client, $"""
            sysctl -q net.ipv6.conf.eth0.accept_redirects=0
            ip addr add 2001:db8:c::2/64 dev eth0 nodad
            ip route add default via {Lab.Gateway.Address}
            ip route add default via 2001:db8:c::1
            """);
        var haproxy = ClusterFiles.Reference("node/etc/haproxy/haproxy.cfg")
            .Replace("bind *:80", "bind :::80 v4v6", StringComparison.Ordinal);
        Parallel.ForEach(Both, server =>
        {
            Boot(server);
            server.Host.Write("/etc/haproxy/haproxy.cfg", haproxy);
            server.Shell("systemctl enable --quiet haproxy && systemctl restart haproxy");
            server.Install();
        });
    }

    public Laboratory Lab { get; } = new(Server.Folders);

    public Server S1 { get; }

    public Server S2 { get; }

    public Server[] Both => [S1, S2];

    /// <summary>Receives each command of a recipe, and its output.</summary>
    public Action<string> Log { get; set; } = static _ => { };

    public static string Page(string name) =>
        File.ReadAllText(Path.Combine(Programs.RepositoryRoot, "docs/operating", name));

    public static ClusterSnapshot? Snapshot(Server server) => ControlClient.Snapshot(server.Host);

    public void Boot(Server server)
    {
        var (host, n) = (server.Host, server.Host.Name[^1]);
        host.Boot();
        Command.Run(["bridge", "-n", Lab.Switch.Namespace, "link", "set", "dev", host.Port, "isolated", "on"]);
        Shell(host, $"""
            ip -4 addr flush dev eth0
            ip addr add 10.{n}.0.2/24 dev eth0
            ip addr add 2001:db8:{n}::2/64 dev eth0 nodad
            ip route replace default via 10.{n}.0.1
            ip route add default via 2001:db8:{n}::1
            """);
        server.StartSystemd();
    }

    public Server Other(Server server) => server == S1 ? S2 : S1;

    /// <summary>Runs the commands below a heading of a manual page.</summary>
    public string Follow(string page, string title) => Run(Recipe.Read(page, title));

    /// <summary>Edits the cluster configuration, in the notation of the manual.</summary>
    public void Edit(string json) =>
        Run([new("s1", "ha-agent config edit --wait", false) { Edit = JsonNode.Parse(json)!.AsObject() }]);

    /// <summary>Gives the pair a witness on the gateway, and waits until the owner holds its grant.</summary>
    public LabWitness AddWitness()
    {
        var witness = new LabWitness(Lab);
        witness.AddTo(arguments => S1.Start(["ha-agent", .. arguments]));
        Await(() => Array.TrueForAll(Both, static server => Snapshot(server)?.Arbiter?.Holder is not null));
        return witness;
    }

    public Probe Probe(string address = Address) => new(Lab, address: address);

    /// <summary>Waits until a node serves the client, and the other is ready for a failover.</summary>
    public void AwaitHealthy(Server owner)
    {
        Await(() => owner.Try("ha-agent", "status") is { ExitCode: 0 } status
            && status.Output.Contains($"{Other(owner).Host.Name} is ready for failover", StringComparison.Ordinal)
            && Other(owner).Host.LifetimeOf(Address) is null);
        AwaitServedBy(owner);
    }

    public void AwaitServedBy(Server server, string address = Address) => Await(() => Lab.Client.Try(
        "curl", "-s", "-m", "1", "-o", "/dev/null", "-w", "%header{x-served-by}",
        address.Contains(':', StringComparison.Ordinal) ? $"http://[{address}]/" : $"http://{address}/")
        .Output == server.Host.Name);

    /// <summary>Waits until a node reports a problem of its own.</summary>
    public void AwaitFinding(Server server, string kind) => Await(() => Snapshot(server)?.ServiceFindings
        .Any(finding => finding.Node == server.Host.Name && finding.Kind == kind) == true);

    public void Await(Func<bool> condition) => LabClock.WaitUntil(() =>
    {
        if (condition()) return true;
        LabClock.Pause(TimeSpan.FromMilliseconds(100));
        return false;
    }, Timeout, Diagnostics);

    public string Diagnostics() => Lab.Gateway.Try("sh", "-c", "ip route; ip -6 route").Output + string.Concat(
        Both.Where(static server => server.Host.IsRunning).Select(static server => server.Try("sh", "-c",
            "exec 2>&1; ha-agent status; ha-agent bgp; journalctl -o cat -n 25 -p info -u ha-agent -u bird -u frr")
            .Output));

    public void Dispose() => Lab.Dispose();

    private string Run(IEnumerable<RecipeStep> steps) => new RecipeRunner(
        (node, line) => Both.Single(server => server.Host.Name == node).Start("bash", "-c", line),
        static _ => throw new InvalidOperationException("no reboot is needed"), Log).Run(steps);

    private static void Shell(LabHost host, string script) =>
        host.Run("sh", "-ec", "sysctl -q net.ipv6.conf.all.disable_ipv6=0\n" + script);
}
