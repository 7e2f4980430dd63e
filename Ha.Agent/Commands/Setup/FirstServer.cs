using System.Net.NetworkInformation;
using Ha.Agent.Provisioning;
using Ha.Core.Configuration.Versions;

namespace Ha.Agent.Commands.Setup;

/// <summary>Sets the first server of a cluster up, and invites the second.</summary>
internal sealed class FirstServer(AgentPaths paths, NodeFiles files)
{
    private static readonly TimeSpan AnswerLimit = TimeSpan.FromMilliseconds(500);

    /// <summary>Checks everything, then writes and starts.</summary>
    public int Run(SetupRequest request)
    {
        var peers = request.Peers.Select(Peer).ToList();
        var addresses = request.Addresses.Select(VirtualAddress).ToList();
        var layout = new RequestedLayout(paths, Console.Out).Of(request);
        var ways = peers.SelectMany(static peer => peer.Addresses)
            .Select(static address => (Address: address, Way: HostNetwork.RouteTo(address))).ToList();
        var cluster = new NewCluster
        {
            Node = files.Node,
            Peers = [.. peers.Select(static peer => peer.Name)],
            Paths = [.. ways.Select(static one => new PeerPath(one.Address.ToString(), one.Way.Interface))],
            Fast = request.Fast,
        };
        var document = layout.NewDocument(files.Node, peers.Count + 1);
        var reading = files.Write(ClusterTexts.HaCf(cluster), ClusterTexts.AuthKeys(), ClusterTexts.HaResources,
            ConfigurationHistory.Empty.Adopt(document, "setup", DateTimeOffset.UtcNow, "written by ha-agent setup"));
        Console.Out.WriteLine($"Wrote and validated ha.cf and authkeys in {paths.ConfigDirectory}, and the cluster "
            + "configuration (`ha-agent config show`)");
        foreach (var port in layout.CheckPorts) Console.Out.WriteLine($"Health check: TCP port {port}");
        foreach (var warning in reading.Findings) Console.Out.WriteLine($"  {warning}");

        var own = ways[0].Way.Own.ToString();
        ImmutableArray<string> hosts = [own, .. peers.Select(static peer => peer.Addresses[0].ToString())];
        if (HostServices.Exists("ha-api.service"))
        {
            var names = hosts.Concat(addresses.Select(static address => address.ToString()))
                .Append(files.Node).Concat(cluster.Peers);
            new DashboardFiles().Write(DashboardFiles.New(names, hosts), own);
        }

        NodeStart.HandOver(reading, paths, runsOn: true);
        if (NodeStart.Start(paths))
        {
            var served = string.Join(", ", addresses);
            Console.Out.WriteLine($"Started. {files.Node} serves {served} in about "
                + $"{ValueText.Duration(reading.Configuration!.HaCf.Initdead)} (initdead). It waits that long in case "
                + "another node is already active.");
        }

        NodeStart.NameNextStep(document);
        return new Inviting(paths, files).Run(request.Port);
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

    private static IPAddress VirtualAddress(string text)
    {
        if (!IPAddress.TryParse(text.Split('/', 2)[0], out var address))
            throw new SetupException($"--address {text}: not an IP address; use the form 192.168.1.100/24");
        if (HostNetwork.IsOwn(address))
            throw new SetupException($"--address {text}: already assigned to this host; choose an unused address");
        if (!HostNetwork.IsOnLink(address))
            throw new SetupException($"--address {text}: this host has no interface in that subnet");
        if (Answers(address))
        {
            throw new SetupException($"--address {text}: another host already uses it. Choose an unused address, "
                + "or stop the cluster that owns it");
        }

        return address;
    }

    private static bool Answers(IPAddress address)
    {
        try
        {
            using var ping = new Ping();
            return ping.Send(address, (int)AnswerLimit.TotalMilliseconds).Status == IPStatus.Success;
        }
        catch (PingException)
        {
            return false; // the agent checks again, by ARP, before it takes the address
        }
    }
}
