using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Administration.Validation;
using Ha.Agent.Commands.Setup;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands.Nodes;

/// <summary>
/// <c>node add</c>, <c>remove</c> and <c>replace</c>: edits, validates and applies this node's ha.cf without
/// interrupting services, then prints the commands to run on the other nodes.
/// </summary>
/// <param name="isForced">Whether the restart of the agent may stop the service.</param>
internal sealed class NodeCommand(AgentPaths paths, TextWriter output, bool isForced)
{
    private readonly NodeFiles files = new(paths);

    /// <summary>Whether a command only validates its change. The node to remove may then still run.</summary>
    public bool IsDryRun { get; init; }

    public static int Run(Func<int> verb)
    {
        try
        {
            return verb();
        }
        catch (Exception e) when (e is SetupException or StateException)
        {
            Console.Error.WriteLine($"ha-agent: {e.Message}");
            return ExitCode.Failed;
        }
    }

    /// <param name="addresses">One address for each network between the nodes.</param>
    public int Add(string name, string addresses)
    {
        var (cluster, snapshot) = ReadCluster();
        var node = name.ToLowerInvariant();
        var ways = Ways(addresses);
        if (cluster.Nodes.Contains(node)) output.WriteLine($"{node} is already in this node's ha.cf");
        else Apply(HaCfText.Add(files.Read("ha.cf"), node, ways), snapshot,
            nodes => ConfigurationOfNodes.LetMajorityDecide(paths, nodes, output));
        UpdateDashboard([], ways[0].Address);
        PrintNextSteps(cluster, node, $"ha-agent node add {node} {addresses}", joins: true);
        return ExitCode.Done;
    }

    public int Remove(string name)
    {
        var (cluster, snapshot) = ReadCluster();
        var node = Known(cluster, name);
        MustBeGone(snapshot, node);
        var former = AddressesOf(cluster, snapshot, node);
        Apply(HaCfText.Remove(files.Read("ha.cf"), node, former), snapshot,
            _ => ConfigurationOfNodes.Forget(paths, node, output));
        UpdateDashboard(former, added: null);
        PrintNextSteps(cluster, node, $"ha-agent node remove {node}", joins: false);
        return ExitCode.Done;
    }

    /// <summary>Replaces a node with another machine of the same name.</summary>
    public int Replace(string name, string addresses)
    {
        var (cluster, snapshot) = ReadCluster();
        var node = Known(cluster, name);
        MustBeGone(snapshot, node);
        var (ways, former) = (Ways(addresses), AddressesOf(cluster, snapshot, node));
        if (ways.All(way => former.Contains(way.Address)))
            output.WriteLine($"{node} already has this address in ha.cf");
        else
            Apply(HaCfText.Move(files.Read("ha.cf"), former, ways), snapshot, static _ => { });
        UpdateDashboard(former.Where(address => address != ways[0].Address), ways[0].Address);
        PrintNextSteps(cluster, node, $"ha-agent node replace {node} {addresses}", joins: true);
        return ExitCode.Done;
    }

    private (HaCf Cluster, ClusterSnapshot Snapshot) ReadCluster()
    {
        if (BootstrapFiles.Read(paths.ConfigDirectory, paths.Node).Configuration is not { } configuration)
            throw new SetupException("this node's configuration already has errors; see `ha-agent check-config`");
        return (configuration.HaCf, ControlClient.ReadSnapshot(paths));
    }

    private string Known(HaCf cluster, string name)
    {
        var node = name.ToLowerInvariant();
        if (!cluster.Nodes.Contains(node))
        {
            throw new SetupException(
                $"there is no node {node} in ha.cf here; the nodes are {string.Join(", ", cluster.Nodes)}");
        }

        return node != files.Node ? node : throw new SetupException(
            $"{node} is this node. Run the command on the other nodes, after `systemctl disable --now ha-agent` here");
    }

    // A running node would declare the peers dead that stop sending to it.
    private void MustBeGone(ClusterSnapshot snapshot, string node)
    {
        var state = snapshot.Nodes.FirstOrDefault(peer => peer.Name == node)?.State ?? NodeState.Unknown;
        if (IsDryRun || state is NodeState.Unknown or NodeState.Left or NodeState.Dead) return;
        throw new SetupException($"{node} is still running. On {node}, run `systemctl disable --now ha-agent`, which "
            + "first moves its services to another node. Then retry");
    }

    private static ImmutableArray<PeerLine> Ways(string addresses) => [.. addresses.Split(',').Select(static text =>
    {
        if (!IPAddress.TryParse(text.Trim(), out var address))
            throw new SetupException($"'{text}' is not an IP address");
        return new PeerLine(HostNetwork.RouteTo(address).Interface, address.ToString());
    })];

    // All addresses that belong to no other node.
    private static ImmutableArray<string> AddressesOf(HaCf cluster, ClusterSnapshot snapshot, string node)
    {
        var others = snapshot.Nodes.Where(peer => peer.Name != node).SelectMany(static peer => peer.Links)
            .Where(static link => link.PacketsReceived > 0).Select(static link => link.Medium).ToList();
        if (others.Count == 0 && cluster.Nodes.Length > 2)
        {
            throw new SetupException(
                "cannot match addresses to nodes, because no other node is reachable. Start them first");
        }

        return [node, .. cluster.Media.OfType<UnicastMedium>().Where(medium => !others.Contains(medium.ToString()))
            .Select(static medium => medium.Peer).Distinct()];
    }

    // The cluster configuration changes first, while both versions are valid with every ha.cf.
    private void Apply(string text, ClusterSnapshot snapshot, Action<int> prepare)
    {
        var before = files.Read("ha.cf");
        var change = new FileChange(paths, files.Node, "ha.cf", text);
        var reading = change.Check();
        if (reading.Configuration is null) throw NodeFiles.Refusal(reading.Findings);
        if (!isForced && RestartCommand.IsPossible && RestartCommand.FindStandstill(paths) is { } problem)
        {
            throw new SetupException(
                $"the change needs a restart, but {StandstillMessages.StandstillCanBeForced(problem).Text}");
        }

        if (IsDryRun) return;
        prepare(reading.Configuration.HaCf.Nodes.Length);
        change.Write();
        var (old, now) = (before.Split('\n'), text.Split('\n'));
        foreach (var line in old.Except(now)) output.WriteLine($"  - {line}");
        foreach (var line in now.Except(old)) output.WriteLine($"  + {line}");
        if (!RestartCommand.IsPossible)
        {
            output.WriteLine(
                $"ha.cf is written; the agent of {snapshot.Node} is not run by systemd: restart it to apply this");
        }
        else if (RestartCommand.Run(paths) != ExitCode.Done)
        {
            throw new SetupException("ha.cf is written, but the agent has not loaded it. Fix the cause, then run: "
                + "ha-agent reload");
        }
    }

    public void UpdateDashboard(IEnumerable<string> removed, string? added)
    {
        if (IsDryRun || !new DashboardFiles().ChangeApis(removed, added)) return;
        if (HostServices.IsActive("ha-web.service")) HostServices.Control("restart", "ha-web.service");
        output.WriteLine("The dashboard's list of APIs is updated on this node");
    }

    private void PrintNextSteps(HaCf cluster, string node, string line, bool joins)
    {
        var others = cluster.Nodes.Where(one => one != files.Node && one != node).ToList();
        if (others.Count > 0)
        {
            output.WriteLine();
            output.WriteLine(
                $"Run this once on {ListText.And(others)}, one node at a time, unless already done:");
            output.WriteLine($"    {line}");
        }

        if (!joins) return;
        output.WriteLine();
        output.WriteLine($"Then run this on one existing node; it prints the join command for {node}:");
        output.WriteLine("    ha-agent setup --invite");
    }
}
