namespace Ha.Core.Contracts;

/// <summary>The relation of a node to the current membership.</summary>
public enum NodePresence
{
    /// <summary>Not seen since the cluster started.</summary>
    NeverSeen = 0,

    /// <summary>A member: it executes actions.</summary>
    Member = 1,

    /// <summary>Unreachable: it may still be running resources.</summary>
    Lost = 2,

    /// <summary>Known to run no resources: it has left or is fenced.</summary>
    Off = 3,
}

/// <summary>One node as the coordinator knows it.</summary>
public sealed record NodeSituation
{
    /// <summary>Name.</summary>
    public required string Name { get; init; }

    /// <summary>The node's relation to the membership.</summary>
    public required NodePresence Presence { get; init; }

    /// <summary>Why the node is not a member, completing "s1 ..."; empty for a member.</summary>
    public string WhyAbsent { get; init => field = value ?? ""; } = "";

    /// <summary>Whether the node is shutting down gracefully.</summary>
    public bool Leaving { get; init; }

    /// <summary>Whether the node is a member, but has not responded since an early takeover.</summary>
    public bool IsSilent { get; init; }

    /// <summary>Whether the node is the coordinator.</summary>
    public bool IsCoordinator { get; init; }

    /// <summary>Its resources as it reported them last.</summary>
    public ImmutableArray<ResourceReport> Resources { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Its health checks as it reported them last.</summary>
    public ImmutableArray<CheckReport> Checks { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The reachability of its ping nodes; null if it has none.</summary>
    public ConnectivityReport? Connectivity { get; init; }

    /// <summary>Whether the connectivity has been stable for long enough to move groups.</summary>
    public bool IsConnectivitySteady { get; init; }

    /// <summary>The groups for whose services another member has newer managed files; null if none.</summary>
    public ImmutableArray<string>? OutdatedGroups { get; init; }

    /// <summary>The virtual IPs that it has lost with its authority, and no node has run since; null if none.</summary>
    public ImmutableArray<string>? ReleasedAddresses { get; init; }

    /// <summary>What it sees of the nodes as a client; null while no member sees a failure.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<NodeSighting>? Sightings { get; init; }

    /// <summary>Whether it needs the arbiter's grant to serve without its peer, and cannot get it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool CannotGetGrant { get; init; }

    /// <summary>The source addresses of its default routes; null if they are unknown.</summary>
    public ImmutableArray<string>? DefaultRouteSources { get; init; }

    /// <summary>The smallest MTU of the interfaces of its virtual IPs; null if it is unknown.</summary>
    public int? Mtu { get; init; }

    /// <summary>How long ago that report was made, ms.</summary>
    public long ReportAgeMs { get; init; }
}

/// <summary>
/// Everything that decisions depend on besides the configuration: what the coordinator sees at one moment. Equal
/// states and configurations give equal plans; a what-if changes a copy.
/// </summary>
public sealed record ClusterState
{
    /// <summary>All nodes, in the order of ha.cf.</summary>
    public required ImmutableArray<NodeSituation> Nodes { get; init; }

    /// <summary>Whether this partition has quorum.</summary>
    public required bool HaveQuorum { get; init; }

    /// <summary>The state that operators have requested.</summary>
    public required ClusterIntents Intents { get; init; }

    /// <summary>The moment; decides rules with dates and whether failures have expired.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>Groups that keep an earlier placement while they can run there; usually empty.</summary>
    public ImmutableArray<GroupPlacement> Settled { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Groups that a Heartbeat peer runs or will take over; usually empty.</summary>
    public ImmutableArray<string> HeldByHeartbeat { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Groups whose VRRP election this node has not won; usually empty.</summary>
    public ImmutableArray<string> CededByVrrp { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Groups that a peer may still serve, because this node seems to be cut off; usually empty.</summary>
    public ImmutableArray<string> LeftToLostPeer { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Groups that a node outside the membership is seen to serve; usually empty.</summary>
    public ImmutableArray<string> ServedByLostPeer { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Services whose loaded configuration differs between members; usually empty.</summary>
    public ImmutableArray<string> Drifting { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>What one node reported of a resource; null when it did not.</summary>
    public ResourceReport? Find(string node, string resource)
    {
        foreach (var one in Nodes)
        {
            if (one.Name != node) continue;
            foreach (var report in one.Resources)
            {
                if (report.Id == resource) return report;
            }
        }

        return null;
    }

    /// <summary>The same state with another report of one resource on one node.</summary>
    public ClusterState Replace(string node, ResourceReport report) => this with
    {
        Nodes = [.. Nodes.Select(situation => situation.Name != node ? situation : situation with
        {
            Resources = situation.Resources.Any(known => known.Id == report.Id)
                ? [.. situation.Resources.Select(known => known.Id == report.Id ? report : known)]
                : situation.Resources.Add(report),
        })],
    };
}
