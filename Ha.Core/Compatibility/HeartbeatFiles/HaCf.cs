using Ha.Core.Configuration;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>ha.cf as this product acts on it (docs/configuration.md). Defaults are Heartbeat's.</summary>
public sealed record HaCf
{
    /// <summary>Time between two heartbeats. Greater than 0; default 1 s.</summary>
    public TimeSpan Keepalive { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Silence after which a node is dead. Greater than 2 x keepalive; default 30 s.</summary>
    public TimeSpan Deadtime { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Gap worth a warning. Default deadtime / 2.</summary>
    public TimeSpan Warntime { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Replaces deadtime until communication is up. At least deadtime; default depends on it.</summary>
    public TimeSpan Initdead { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Nodes in the order of the file, lower case.</summary>
    public required ImmutableArray<string> Nodes { get; init; }

    /// <summary>Media in the order of the file, ping media not among them. At least one.</summary>
    public required ImmutableArray<MediumDefinition> Media { get; init; }

    /// <summary>Whether groups return to the node they prefer. Default legacy.</summary>
    public AutoFailback AutoFailback { get; init; } = AutoFailback.Legacy;

    /// <summary>Where messages go.</summary>
    public LogSettings Log { get; init; } = new();

    /// <summary>Whether to run with real-time priority and locked memory. Default true.</summary>
    public bool Realtime { get; init; } = true;

    /// <summary>SCHED_RR priority. Default 1.</summary>
    public int RealtimePriority { get; init; } = 1;

    /// <summary>How packets are made.</summary>
    public PacketSettings Packets { get; init; } = new();

    /// <summary>True with <c>hbgenmethod time</c>: the generation is the start time, not a file.</summary>
    public bool GenerationFromTime { get; init; }

    /// <summary>True with <c>uuidfrom nodename</c>: the UUID is derived from the node name.</summary>
    public bool UuidFromNodeName { get; init; }

    /// <summary>The watchdog device of this node (<c>watchdog</c>); null: none.</summary>
    public string? Watchdog { get; init; }

    /// <summary>Programs that run while this node is a member (<c>respawn</c>, <c>failfast</c>), in the order of the
    /// file.</summary>
    public ImmutableArray<ChildProgram> Programs { get; init; } = [];

    /// <summary>NAME=VALUE entries that programs of this node get as HA_NAME (<c>env</c>).</summary>
    public ImmutableArray<string> Variables { get; init; } = [];

    /// <summary>Fence devices (<c>stonith</c>, <c>stonith_host</c>), in the order of the file.</summary>
    public ImmutableArray<StonithLine> Stonith { get; init; } = [];

    /// <summary>Ping nodes (<c>ping</c>, <c>ping6</c>, <c>ping_group</c>), in the order of the file.</summary>
    public ImmutableArray<PingNode> PingNodes { get; init; } = [];

    /// <summary>
    /// The names in those lines, also of what does not count because it belongs to the cluster: what a node knows of
    /// that differs from node to node, and with the name server.
    /// </summary>
    public ImmutableArray<string> PingNames { get; init; } = [];

    /// <summary>How long a ping node may be silent (<c>deadping</c>). Default deadtime, at least 2 s.</summary>
    public TimeSpan Deadping { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Whether a node that sees fewer ping nodes gives its groups to one that sees more (<c>respawn ... ipfail</c>).
    /// </summary>
    public bool MovesByConnectivity { get; init; }

    /// <summary>Cluster name. Default <c>linux-ha</c>.</summary>
    public string ClusterName { get; init; } = "linux-ha";
}
