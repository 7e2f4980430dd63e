using Ha.Core.Configuration.Versions;
using Ha.Core.Model.Safety;

namespace Ha.Core.Protocol;

/// <summary>
/// A node's state (<c>t=ha_report</c>), sent to its peers on every change. The coordinator decides from all members'
/// reports; its own carries its decisions, so that a successor can continue.
/// </summary>
/// <remarks>Keep it flat: nodes of other versions expect each property where it is.</remarks>
internal sealed record NodeReport
{
    /// <summary>Increases within a generation. Every status announces it, so peers can request a lost report.</summary>
    public required long Version { get; init; }

    /// <summary>The view the node is in, as <c>epoch.proposer</c>; <c>0.0</c> when in none.</summary>
    public required string View { get; init; }

    /// <summary>True when it wants to leave: resources must be moved away.</summary>
    public required bool Leaving { get; init; }

    /// <summary>Whether only the agent of this node in maintenance stops, so that its resources keep running.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool KeepsResources { get; init; }

    /// <summary>
    /// The newest transition of this view that sent the node actions; it starts none of an older one.
    /// </summary>
    public long NewestTransition { get; init; }

    /// <summary>
    /// Times in this generation that the node released its resources unprompted. It ignores actions issued before that.
    /// </summary>
    public long Releases { get; init; }

    /// <summary>
    /// Monitor failures in this generation. The node ignores starts issued before a failure was known.
    /// </summary>
    public long Setbacks { get; init; }

    public required ImmutableArray<ResourceReport> Resources { get; init; }

    public ImmutableArray<CheckReport> Checks { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Null without ping nodes, which means unknown rather than unreachable.</summary>
    public ConnectivityReport? Connectivity { get; init; }

    /// <summary>Whether the wait for all nodes is over; set only if wait-for-all is enabled.</summary>
    public bool HasMetAll { get; init; }

    /// <summary>The nodes of its ha.cf, in that order.</summary>
    public ImmutableArray<string> Nodes { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The machines that send to it under a node's name, and are not that node; null if none.</summary>
    public ImmutableArray<NodeCopy>? Copies { get; init; }

    /// <summary>Other ha.cf directives that should match on all nodes.</summary>
    public ImmutableArray<string> Directives { get; init => field = value.IsDefault ? [] : value; } = [];

    public required ClusterIntents Intents { get; init; }

    /// <summary>The self-fencing times; null without a watchdog.</summary>
    public SafetyTimes? Safety { get; init; }

    /// <summary>Its latest calls of fence devices and operators' acknowledgements.</summary>
    public ImmutableArray<FenceRecord> Fencings { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Check results for the fence devices that this node would use.</summary>
    public ImmutableArray<FenceDeviceState> FenceDevices { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Why the arbiter does not respond; null if it does or there is none.</summary>
    public string? ArbiterProblem { get; init; }

    /// <summary>Whether the node cedes the arbiter's grant when it leaves, and accepts a ceded one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SupportsCession { get; init; }

    /// <summary>Whether an operator has let this node and its members serve without quorum.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool OverridesQuorum { get; init; }

    /// <summary>As <see cref="NodeSituation.ReleasedAddresses"/>.</summary>
    public ImmutableArray<string>? ReleasedAddresses { get; init; }

    /// <summary>As <see cref="NodeSituation.Sightings"/>.</summary>
    public ImmutableArray<NodeSighting>? Sightings { get; init; }

    /// <summary>What on this node prevents an early takeover.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public EarlyObstacle EarlyObstacle { get; init; }

    /// <summary>The active cluster configuration; null if the node has none to offer.</summary>
    public ConfigurationOffer? Configuration { get; init; }

    /// <summary>The node's own configuration while a conflict makes it run another member's; otherwise null.</summary>
    public ConfigurationOffer? Own { get; init; }

    /// <summary>Describes that conflict for operators.</summary>
    public string? Differs { get; init; }

    /// <summary>Coordinator only: the configuration that is active during a conflict.</summary>
    public HeldContent? Holds { get; init; }

    public ConfigurationOrigin? Origin { get; init; }

    /// <summary>The newer configuration that it cannot run; null when there is none.</summary>
    public ConfigurationRefusal? Refused { get; init; }

    /// <summary>The installed versions of managed files; null if there are none.</summary>
    public ImmutableArray<InstalledFileSet>? FileSets { get; init; }

    /// <summary>The configurations of services as this node has them, by resource.</summary>
    public ImmutableArray<ServiceConfiguration> ServiceConfigurations
    {
        get;
        init => field = value.IsDefault ? [] : value;
    } = [];

    /// <summary>MAC addresses, by which peers identify this node on the link.</summary>
    public ImmutableArray<string> Hardware { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The source addresses of the default routes; null if they are unknown.</summary>
    public ImmutableArray<string>? DefaultRouteSources { get; init; }

    /// <summary>The smallest MTU of the interfaces of its virtual IPs; null if it is unknown.</summary>
    public int? Mtu { get; init; }

    /// <summary>The observed owner of each virtual IP, by resource; only for links that this node sees.</summary>
    public ImmutableArray<AddressMapping> Mappings { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Coordinator only: where each group belongs and why.</summary>
    public ImmutableArray<GroupPlacement>? Placements { get; init; }

    /// <summary>The coordinator's operations, or the unfinished ones of a member that it lacks.</summary>
    public ImmutableArray<CommandSnapshot>? Operations { get; init; }

    /// <summary>Coordinator only: the transition in progress.</summary>
    public TransitionSnapshot? Transition { get; init; }

    public bool Runs(string resource)
    {
        foreach (var one in Resources)
        {
            if (one.Id == resource) return one.State == ResourceState.Started;
        }

        return false;
    }

    /// <summary>Like <see cref="Runs"/>, but an early claim or a start in progress counts too.</summary>
    public bool MayServe(string resource)
    {
        foreach (var one in Resources)
        {
            if (one.Id == resource)
                return one.IsTakenEarly || one.State is ResourceState.Started or ResourceState.Starting;
        }

        return false;
    }
}

/// <summary>The configuration that is active during a conflict, and the node that has it.</summary>
internal sealed record HeldContent(string Node, ConfigurationOffer Offer);

internal sealed record NodeCopy(string Node, string Address);

internal sealed record ConfigurationOrigin(string Actor, DateTimeOffset At, string Reason);

internal sealed record ConfigurationRefusal(ConfigurationVersion Version, string Hash, string Why);
