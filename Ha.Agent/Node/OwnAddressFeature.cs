using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Node;

/// <summary>Stores the addresses at which peers reach this node, and waits for them if the host lacks them.</summary>
internal sealed class OwnAddressFeature : Feature
{
    // A peer's heartbeat ends the wait at once, so this matters only while all peers are off.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly AgentContext agent;
    private readonly OwnAddressFile file;
    private readonly ImmutableArray<IPAddress> missing;
    private Timer? search;

    public OwnAddressFeature(AgentContext agent)
    {
        this.agent = agent;
        file = new(agent.Paths.StateDirectory, agent.Settings.Media);
        var present = ListAddresses();
        // A virtual IP was started in this boot, so this is a restart on an owner that has lost its own address.
        var isOwner = agent.Configuration.Groups.SelectMany(static group => group.Resources)
            .Any(resource => IPAddress.TryParse(resource.Vip?.Address, out var vip) && present.Contains(vip));
        missing = isOwner || agent.Settings.Nodes.Length == 1 ? [] : file.FindMissing(present);
    }

    public ImmutableArray<string> Missing => [.. missing.Select(static address => address.ToString())];

    public void Remember(RememberOwnAddress own)
    {
        if (file.Remember(own.Medium, IPAddress.Parse(own.Address)) is { } content)
            agent.Files.Write(OwnAddressFile.Name, content);
    }

    public override void Start()
    {
        if (missing.IsEmpty) return;
        agent.Reports.Warn($"{agent.Node} {SnapshotMessages.SnapshotNodeLacksAddress(Missing).Text}");
        search = new Timer(_ => Search(), null, Pause, Pause);
    }

    public override void Observe(ClusterSnapshot snapshot)
    {
        if (search is not null && !snapshot.Nodes.Any(static node => node.IsRejected)) Dispose();
    }

    // The file is read again, because the loop owns the other instance.
    public override IEnumerable<ServiceFinding> FindProblems()
    {
        if (agent.Cluster is not { View: not null } cluster
            || cluster.Nodes.All(static node => node.State is NodeState.Online or NodeState.Left)
            || ListAddresses() is not [_, ..] present
            || new OwnAddressFile(agent.Paths.StateDirectory, agent.Settings.Media).FindMissing(present)
                is not [_, ..] lost) yield break;
        yield return new(agent.Node, agent.Node, ServiceFinding.HeartbeatInterface,
            DuplicateNodeMessages.HealthAddressLost(agent.Node, [.. lost.Select(static one => $"{one}")]).Text,
            DuplicateNodeMessages.RemedyRestoreAddress(agent.Node).Text);
    }

    public override void Dispose()
    {
        search?.Dispose();
        search = null;
    }

    private void Search()
    {
        if (ListAddresses().Exists(missing.Contains)) agent.Inputs.TryPost(new OwnAddressFound());
    }

    private static List<IPAddress> ListAddresses()
    {
        try
        {
            using var routes = new RouteSocket();
            return routes.ListAddresses().ConvertAll(static assigned => assigned.Address);
        }
        catch (NetlinkException)
        {
            return []; // the search is repeated
        }
    }
}
