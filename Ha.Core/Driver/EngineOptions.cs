using Ha.Core.Configuration;
using Ha.Core.Configuration.Versions;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Driver;

/// <summary>The engine's startup settings. The caller validates them; the engine does not.</summary>
public sealed record EngineOptions
{
    /// <summary>Name of this node, lower case; one of <see cref="Nodes"/>.</summary>
    public required string LocalNode { get; init; }

    /// <summary>UUID of this node, created once and kept.</summary>
    public required Guid Uuid { get; init; }

    /// <summary>Persisted, and greater than that of every earlier run of the agent.</summary>
    public required uint Generation { get; init; }

    /// <summary>All nodes, in the order of ha.cf. At most <see cref="Model.MembershipView.MaxNodes"/>.</summary>
    public required ImmutableArray<string> Nodes { get; init; }

    /// <summary>Media in the order of ha.cf, as text for events and snapshots. At most 64.</summary>
    public required ImmutableArray<string> Media { get; init; }

    /// <summary>The <see cref="LinkSnapshot.Destination"/> of each of the <see cref="Media"/>.</summary>
    public ImmutableArray<string?> Destinations { get; init; } = [];

    /// <summary>The MAC addresses by which peers recognize this node, as <c>02:00:00:00:00:01</c>.</summary>
    public ImmutableArray<string> Hardware { get; init; } = [];

    public required AuthenticationKeys Keys { get; init; }

    /// <summary>The key of this generation, from which the session keys are derived.</summary>
    public required EphemeralKey EphemeralKey { get; init; }

    /// <summary>The initial cluster configuration.</summary>
    public required ActiveConfiguration Configuration { get; init; }

    /// <summary>
    /// The last record is the source of <see cref="Configuration"/>. If empty, this node can adopt a peer's
    /// configuration, but offers none.
    /// </summary>
    public ConfigurationHistory History { get; init; } = ConfigurationHistory.Empty;

    /// <summary>The intents that the previous run stored.</summary>
    public ClusterIntents Intents { get; init; } = ClusterIntents.None;

    /// <summary>Whether an earlier run of the agent has seen all nodes since boot.</summary>
    public bool SeenFullView { get; init; }

    /// <summary>The addresses of <see cref="RememberOwnAddress"/>, if this host has none of them.</summary>
    public ImmutableArray<string> MissingAddresses { get; init; } = [];

    /// <summary>The last value of <see cref="StoreCession"/>, also of an earlier boot.</summary>
    public bool HasCededGrant { get; init; }

    /// <summary>
    /// Whether <see cref="Driver.RenewAuthority"/> feeds a watchdog. If not, configurations that rely on one are
    /// rejected.
    /// </summary>
    public bool HasWatchdog { get; init; } = true;

    /// <summary>Whether the driver can drain connections, which early takeover requires.</summary>
    public bool CanDrain { get; init; } = true;

    /// <summary>Whether the driver carries out <see cref="VerifyMove"/>.</summary>
    public bool VerifiesMoves { get; init; }

    /// <summary>Whether the driver ends commands for servers with <see cref="ServerChangeObserved"/>.</summary>
    public bool ObservesServers { get; init; }

    /// <summary>Whether the driver carries out <see cref="TryConfiguration"/>.</summary>
    public bool TriesConfigurations { get; init; }

    /// <summary>Time between two heartbeats (<c>keepalive</c>).</summary>
    public required TimeSpan Keepalive { get; init; }

    /// <summary>The silence after which peers declare this node dead; announced in every status.</summary>
    public required TimeSpan Deadtime { get; init; }

    /// <summary>A longer gap between heartbeats causes a warning.</summary>
    public required TimeSpan Warntime { get; init; }

    /// <summary>How long to wait for peers at start before going on alone (<c>initdead</c>).</summary>
    public required TimeSpan Initdead { get; init; }

    public PacketSettings Packets { get; init; } = new();

    public PingSettings Ping { get; init; } = new();

    /// <summary>Selects the protocol for a Heartbeat peer: with legacy, groups are requested by name.</summary>
    public AutoFailback AutoFailback { get; init; } = AutoFailback.On;

    public string ClusterName { get; init; } = "linux-ha";

    /// <summary>Warnings of the configuration, for snapshot and events.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>The ha.cf lines that should match on all nodes; see <c>CommonDirectives</c>.</summary>
    public ImmutableArray<string> Directives { get; init; } = [];

    /// <summary>Seed of the delays that must differ between nodes.</summary>
    public ulong Seed { get; init; }

    /// <summary>
    /// Throttles plans and reports as if there were at least this many resources, so that the simulator can test
    /// large-cluster behavior on thousands of small clusters.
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
