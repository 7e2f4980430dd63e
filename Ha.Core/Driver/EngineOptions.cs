using Ha.Core.Configuration;
using Ha.Core.Configuration.Versions;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Driver;

/// <summary>
/// What an engine must know before its first step. Everything is validated before: an engine trusts it.
/// </summary>
public sealed record EngineOptions
{
    /// <summary>Name of this node, lower case; one of <see cref="Nodes"/>.</summary>
    public required string LocalNode { get; init; }

    /// <summary>UUID of this node, created once and kept.</summary>
    public required Guid Uuid { get; init; }

    /// <summary>Heartbeat generation of this life: persisted, and greater than that of every life before.</summary>
    public required uint Generation { get; init; }

    /// <summary>All nodes, in the order of ha.cf. At most <see cref="Model.MembershipView.MaxNodes"/>.</summary>
    public required ImmutableArray<string> Nodes { get; init; }

    /// <summary>Media in the order of ha.cf, as text for events and snapshots. At most 64.</summary>
    public required ImmutableArray<string> Media { get; init; }

    /// <summary>Hardware addresses of this node, as <c>02:00:00:00:00:01</c>: the others know it by them.</summary>
    public ImmutableArray<string> Hardware { get; init; } = [];

    /// <summary>Keys of authkeys.</summary>
    public required AuthenticationKeys Keys { get; init; }

    /// <summary>The cluster configuration this life begins with.</summary>
    public required ActiveConfiguration Configuration { get; init; }

    /// <summary>
    /// The documents that this node has adopted; the last one is what <see cref="Configuration"/> was made from. Empty
    /// when there are none: then this node can follow the others, but has nothing to give them.
    /// </summary>
    public ConfigurationHistory History { get; init; } = ConfigurationHistory.Empty;

    /// <summary>What operators wanted when this node stopped last, from its disk.</summary>
    public ClusterIntents Intents { get; init; } = ClusterIntents.None;

    /// <summary>Whether an earlier life of the agent has met all nodes since the machine booted.</summary>
    public bool SeenFullView { get; init; }

    /// <summary>Whether the driver pets a watchdog by <see cref="Driver.RenewAuthority"/>; without, no
    /// configuration that counts on one is adopted.</summary>
    public bool HasWatchdog { get; init; } = true;

    /// <summary>Time between two heartbeats (<c>keepalive</c>).</summary>
    public required TimeSpan Keepalive { get; init; }

    /// <summary>
    /// Silence after which peers shall declare this node dead (<c>deadtime</c>); announced in every status.
    /// </summary>
    public required TimeSpan Deadtime { get; init; }

    /// <summary>Gap between two heartbeats that is worth a warning (<c>warntime</c>).</summary>
    public required TimeSpan Warntime { get; init; }

    /// <summary>How long to wait for peers at start before going on alone (<c>initdead</c>).</summary>
    public required TimeSpan Initdead { get; init; }

    /// <summary>How packets are made.</summary>
    public PacketSettings Packets { get; init; } = new();

    /// <summary>Whom the driver asks whether the network is there, and what follows from the answers.</summary>
    public PingSettings Ping { get; init; } = new();

    /// <summary>
    /// How a real Heartbeat beside this node speaks of groups (<c>auto_failback</c>): with legacy by name.
    /// </summary>
    public AutoFailback AutoFailback { get; init; } = AutoFailback.On;

    /// <summary>Cluster name (<c>cluster</c>).</summary>
    public string ClusterName { get; init; } = "linux-ha";

    /// <summary>Warnings of the configuration, for snapshot and events.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>What ha.cf says that should be the same on all nodes (<see cref="Compatibility.HeartbeatFiles.CommonDirectives"/>).
    /// </summary>
    public ImmutableArray<string> Directives { get; init; } = [];

    /// <summary>Seed of the delays that must differ between nodes.</summary>
    public ulong Seed { get; init; }

    /// <summary>
    /// Plans and reports are rationed as if there were at least so many resources: the simulator tries the ways of
    /// large clusters on small ones, of which it can run thousands.
    /// </summary>
    public int MinResources { get; init; }

    /// <summary>The interval at which an unanswered message is sent again.</summary>
    internal TimeSpan RepeatPause => new(Math.Min(Keepalive.Ticks, TimeSpan.TicksPerSecond / 2));

    /// <summary>The silence after which heartbeats are sent more often.</summary>
    internal TimeSpan ToleranceOf(TimeSpan deadtime)
    {
        var (one, part) = (Keepalive * 5 / 4, deadtime * 3 / 8);
        return one > part ? one : part;
    }
}
