using Ha.Core.Contracts;

namespace Ha.Agent.Monitoring.Probes;

internal enum ProbeRoute
{
    /// <summary>Through the virtual IP.</summary>
    Service,

    /// <summary>On this standby, through loopback.</summary>
    Standby,

    /// <summary>On this standby, whose listener is bound to the absent virtual IP and cannot be connected to.</summary>
    StandbyBound,

    /// <summary>On this standby, which has no listener for the virtual IP although the holder has one.</summary>
    StandbyMissing,

    /// <summary>On another node, through that node's own address, so that its firewall applies.</summary>
    Peer,
}

internal sealed record ProbeTarget(string Group, string Resource, IPAddress Address, ServicePort Port, ProbeRoute Route)
{
    /// <summary>The maximum number of targets of one node. Their results fit into one side message.</summary>
    public const int Max = 512;

    /// <summary>Whether this is the group's main HTTP port, which gets a request in every round.</summary>
    public bool IsMain { get; init; }

    /// <summary>The node of <see cref="ProbeRoute.Peer"/>; null for other routes.</summary>
    public string? Peer { get; init; }

    /// <summary>
    /// For a TLS port that rarely gets a request, the hash of the files that the holder has loaded; otherwise null.
    /// </summary>
    public string? QuietRevision { get; init; }

    /// <summary>Whether the target is a listener that is tested without the virtual IP.</summary>
    public bool IsStandby => Route != ProbeRoute.Service;

    /// <summary>The holder of each virtual IP, by resource id. Of two holders, the local node is chosen.</summary>
    public static Dictionary<string, string> HoldersIn(ClusterSnapshot cluster)
    {
        var holders = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var resource in cluster.Groups.SelectMany(static group => group.Resources))
        {
            if (resource.Vip is null) continue;
            var holder = resource.Nodes
                .Where(static node => node.State is not (ResourceState.Stopped or ResourceState.Unknown))
                .MinBy(node => (node.State != ResourceState.Started, node.Node != cluster.Node));
            if (holder is not null) holders[resource.Id] = holder.Node;
        }

        return holders;
    }
}
