using Ha.Core.Contracts;

namespace Ha.Agent.Addresses.Vips;

/// <summary>What the keeper of the virtual IPs reads from the latest snapshot about the nodes.</summary>
internal sealed class AddressPeers(Func<ClusterSnapshot?> cluster)
{
    /// <summary>Null before the first snapshot.</summary>
    public ClusterSnapshot? Cluster() => cluster();

    /// <summary>The other node with a MAC address; null for any other host.</summary>
    public string? NodeOf(string hardware) =>
        cluster()?.Nodes.FirstOrDefault(node => !node.IsLocal && node.Hardware.Contains(hardware))?.Name;

    /// <summary>Whether a peer has reported its MAC addresses. The first release never does.</summary>
    public bool KnowsHardware() =>
        cluster()?.Nodes.Any(static node => node is { IsLocal: false, Hardware.IsEmpty: false }) == true;

    /// <summary>The MAC addresses of a node; empty if they are unknown.</summary>
    public ImmutableArray<string> HardwareOf(string node) => Find(node)?.Hardware ?? [];

    /// <summary>What each other node reports of a virtual IP.</summary>
    public IEnumerable<ResourceOnNode> StatesOf(string resource) => cluster() is not { } now ? [] : now.Groups
        .SelectMany(static group => group.Resources).Where(other => other.Id == resource)
        .SelectMany(static other => other.Nodes).Where(on => on.Node != now.Node);

    /// <summary>Another member that has started a virtual IP; null if none has.</summary>
    public string? OwnerOf(string resource) =>
        StatesOf(resource).FirstOrDefault(on => on.State == ResourceState.Started && IsOnline(on.Node))?.Node;

    /// <summary>Whether another member has started a virtual IP.</summary>
    public bool RunsElsewhere(string resource) => OwnerOf(resource) is not null;

    /// <summary>
    /// Whether this node's probe of a service on another node fails. A failover would not repair failed backend
    /// servers, and a port that was never reached may be behind a firewall.
    /// </summary>
    public bool HasFailedService() => cluster() is { } now && now.ServiceProbes.Any(probe =>
        probe is { Problem: not null, IsStandby: false, IsNeverReached: false, IsGatewayError: false, On: { } holder }
        && probe.From == now.Node && holder != now.Node);

    public bool IsOnline(string node) => Find(node) is { State: NodeState.Online };

    public bool IsGone(string node) => Find(node) is { State: NodeState.Dead or NodeState.Left };

    public long? GenerationOf(string node) => Find(node)?.Generation;

    /// <summary>Whether a node receives no packets at all.</summary>
    public bool IsDeaf(string node) => Find(node) is { IsDeaf: true };

    public bool IsAnySilent() =>
        cluster()?.Nodes.Any(static node => node is { State: NodeState.Dead } or { SilentSince: not null }) == true;

    /// <summary>Whether an operator has put this node in standby.</summary>
    public bool IsInStandby() =>
        cluster()?.Nodes.Any(static node => node is { IsLocal: true, Mode: NodeMode.Standby }) == true;

    /// <summary>Whether this node is shutting down.</summary>
    public bool IsLeaving() => cluster()?.Nodes.Any(static node => node is { IsLocal: true, State: NodeState.Leaving })
        == true;

    private NodeSnapshot? Find(string name) => cluster()?.Nodes.FirstOrDefault(node => node.Name == name);
}
