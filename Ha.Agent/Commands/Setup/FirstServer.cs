using System.Net.NetworkInformation;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Sockets;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Configuration;
using Ha.Core.Compatibility.Keepalived;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Setup;
using Ha.Core.Configuration.Versions;
using Ha.Core.Model;

namespace Ha.Agent.Commands.Setup;

/// <summary>Sets the first server of a cluster up, and invites the second.</summary>
internal sealed class FirstServer(AgentPaths paths, NodeFiles files)
{
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromMilliseconds(500);

    public int Run(SetupRequest request)
    {
        Create(request);
        var code = new Inviting(paths, files).Run(request.Port);
        NodeStart.Verify();
        return code;
    }

    /// <summary>Checks everything, then writes and starts.</summary>
    public void Create(SetupRequest request)
    {
        var peers = request.Peers.Select(Peer).ToList();
        var addresses = request.Addresses.Select(text => VirtualAddress(text, request)).ToList();
        var layout = new RequestedLayout(paths, Console.Out).Of(request);
        var document = layout.NewDocument(files.Node, peers.Count + 1, request.Fast);
        ImmutableArray<string> nodes = [files.Node, .. peers.Select(static peer => peer.Name)];
        BgpSetup.Verify(document, nodes);
        CloudSetup.Verify(document, nodes);
        Inspect(document, request);
        using var host = new HostChange();
        host.KeepOwnFiles(paths);
        var reading = Write(document, peers, request);
        foreach (var port in layout.CheckPorts) Console.Out.WriteLine($"Health check: TCP port {port}");
        NodeStart.StartDashboard(host);
        TlsTickets.Enable(host, document);
        NodeStart.HandOver(host, reading, paths, runsOn: true);
        BgpSetup.PrepareHost(host, NodeStart.Configuration(reading, paths), files.Node);
        NodeStart.MarkAsNew(paths);
        var isStarted = NodeStart.StartAgent(host, paths);
        host.Commit();
        if (isStarted)
        {
            var served = string.Join(", ", addresses);
            Console.Out.WriteLine($"Started. {files.Node} serves {served} in about "
                + $"{ValueText.Duration(reading.Configuration!.HaCf.Initdead)}. It waits that long in case "
                + "another node is already active.");
        }

        NodeStart.NameNextStep(document);
    }

    /// <summary>The same for the first node of a keepalived pair.</summary>
    public int Migrate(SetupRequest request)
    {
        var plan = new KeepalivedPlan(paths, files.Node, request.Force);
        var peer = Peer(KeepalivedPeer(request.Peers, plan.PeerAddress));
        Console.Out.WriteLine(
            $"The other node is {peer.Name} ({peer.Addresses[0]}). `uname -n` must print that name there.");
        var document = plan.MergeInto(KeepalivedImport.For([files.Node, peer.Name])) with { Version = new(1, 0) };
        peer = peer with { Addresses = [.. peer.Addresses, .. plan.FindClientLink(peer.Name, peer.Addresses)] };
        plan.Compare(request.Fast, peer.Addresses);
        Inspect(document, request);
        if (!plan.Confirm(request.DryRun)) return ExitCode.Done;
        using var host = new HostChange();
        host.KeepOwnFiles(paths);
        Write(document, [peer], request, plan);
        // The switch has its own way back.
        host.Commit();
        new KeepalivedSwitch(paths, files).TakeOver(document, plan.Mail);
        if (plan.Mail is { } mail && new DashboardFiles().Read() is { } keys) MailReceivers.Create(mail, keys);
        return new Inviting(paths, files).Run(request.Port);
    }

    private static void Inspect(ConfigurationDocument document, SetupRequest request)
    {
        if (Listeners.All().Any(listener => listener.EndPoint.Port == request.Port
            && BindProbe.IsWildcard(listener.EndPoint.Address)))
        {
            throw new SetupException($"nothing was changed: another process uses port {request.Port}, which the join "
                + "needs. Choose a free port with --port N");
        }

        var (haproxies, ports) = (HostInspection.Haproxies(document).ToList(), request.Ports);
        if (HostInspection.FindTakenPort(ports, haproxies.SelectMany(static haproxy => haproxy.Binds())) is { } taken)
        {
            throw new SetupException(
                $"nothing was changed: {taken}. Choose a free port with --api-port N or --dashboard-port N");
        }

        HostInspection.WarnOfOldHaproxy(document);
        List<string> addresses = [.. new ServiceTopology(document).VirtualIps.Keys];
        foreach (var warning in haproxies.SelectMany(haproxy => HostInspection.Warnings(haproxy, addresses)))
            Console.Out.WriteLine($"Warning: {warning}");
    }

    // A keepalived backup is silent, so the master's node may not know it.
    private string KeepalivedPeer(ImmutableArray<string> given, IPAddress? address) => given switch
    {
        [var name] => address is null || name.Contains('=', StringComparison.Ordinal) ? name : $"{name}={address}",
        [] when address is not null && HostNetwork.NameOf(address) is { } name =>
            $"{(files.Node.Contains('.', StringComparison.Ordinal) ? name : name.Split('.')[0])}={address}",
        [] when !Console.IsInputRedirected => SetupQuestions.Peer(),
        _ => throw new SetupException("name the one other node of the pair with --peer NAME or --peer NAME=ADDRESS"),
    };

    private BootstrapReading Write(ConfigurationDocument document,
        List<(string Name, ImmutableArray<IPAddress> Addresses)> peers, SetupRequest request,
        KeepalivedPlan? plan = null)
    {
        var ways = peers.SelectMany(static peer => peer.Addresses)
            .Select(static address => (Address: address, Way: HostNetwork.RouteTo(address))).ToList();
        var cluster = new NewCluster
        {
            Node = files.Node, Name = request.Name,
            Peers = [.. peers.Select(static peer => peer.Name)],
            Paths = [.. ways.Select(static one => new PeerPath(one.Address.ToString(), one.Way.Interface))],
            Fast = request.Fast, Timers = plan?.Timers, Broadcasts = plan?.FindBroadcasts(peers[0].Addresses) ?? [],
            TakesOverFast = document.Options?.EarlyTakeover == EarlyTakeoverDefaults.FastDelay,
            Failback = document.Options?.Failback != false,
        };
        var reading = files.Write(ClusterTexts.HaCf(cluster), ClusterTexts.AuthKeys(), ClusterTexts.HaResources,
            ConfigurationHistory.Empty.Adopt(document, "setup", DateTimeOffset.UtcNow, "written by ha-agent setup"));
        HostInspection.RequireHeartbeatPorts(reading.Configuration!.HaCf);
        Console.Out.WriteLine($"Wrote and validated ha.cf and authkeys in {paths.ConfigDirectory}, and the cluster "
            + "configuration (`ha-agent config show`)");
        foreach (var warning in reading.Findings) Console.Out.WriteLine($"  {warning}");

        var own = ways[0].Way.Own.ToString();
        ImmutableArray<string> hosts = [own, .. peers.Select(static peer => peer.Addresses[0].ToString())];
        if (HostServices.Exists("ha-api.service"))
        {
            var names = hosts.Concat(new ServiceTopology(document).VirtualIps.Keys)
                .Append(files.Node).Concat(cluster.Peers);
            var dashboard = new DashboardFiles();
            dashboard.Write(DashboardFiles.New(names, hosts, request.Ports), own);
            dashboard.MarkNewCluster();
        }

        return reading;
    }

    private (string Name, ImmutableArray<IPAddress> Addresses) Peer(string text)
    {
        var parts = text.Split('=', 2);
        var name = parts[0].Trim().ToLowerInvariant();
        if (name == files.Node) throw new SetupException($"{name} is this node; --peer must name another node");
        if (parts.Length == 1)
        {
            return HostNetwork.Resolve(name) is { } known ? (name, [known])
                : throw new SetupException($"the name {name} does not resolve; use --peer {name}=ADDRESS");
        }

        return (name, [.. parts[1].Split(',').Select(one => IPAddress.TryParse(one.Trim(), out var address)
            ? address : throw new SetupException($"--peer {text}: '{one}' is not an IP address"))]);
    }

    private static IPAddress VirtualAddress(string text, SetupRequest request)
    {
        if (!IPAddress.TryParse(text.Split('/', 2)[0], out var address))
            throw new SetupException($"--address {text}: not an IP address; use the form 192.168.1.100/24");
        if (HostNetwork.IsOwn(address))
            throw new SetupException($"--address {text}: already assigned to this host; choose an unused address");
        // Behind a provider's load balancer, nothing announces the address, and the load balancer may respond.
        if (text.EndsWith($"/{VirtualIp.Loopback}", StringComparison.Ordinal)) return address;
        if (!request.IsRouted && !HostNetwork.IsOnLink(address))
        {
            throw new SetupException($"--address {text}: this host has no interface in that subnet. For a routed "
                + "address, add --bgp-neighbor or --cloud");
        }

        // A cloud address may be assigned to one of the nodes already.
        if (request.CloudFile is null && Responds(address))
        {
            throw new SetupException($"--address {text}: another host already uses it. Choose an unused address, "
                + "or stop the cluster that owns it");
        }

        return address;
    }

    private static bool Responds(IPAddress address)
    {
        try
        {
            using var ping = new Ping();
            return ping.Send(address, (int)ResponseTimeout.TotalMilliseconds).Status == IPStatus.Success;
        }
        catch (PingException)
        {
            return false; // the agent checks again, by ARP, before it takes the address
        }
    }
}
