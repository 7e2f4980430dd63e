using Ha.Core.Configuration;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>The effective settings of ha.cf (docs/reference/node-configuration.md). Defaults are Heartbeat's.</summary>
public sealed record HaCf
{
    /// <summary>Time between two heartbeats. Greater than 0; default 1 s.</summary>
    public TimeSpan Keepalive { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Silence after which a node is dead. Greater than 2 x keepalive; default 30 s.</summary>
    public TimeSpan Deadtime { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>A longer gap between heartbeats causes a warning. Default deadtime / 2.</summary>
    public TimeSpan Warntime { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Replaces deadtime until communication is up. At least deadtime; default depends on it.</summary>
    public TimeSpan Initdead { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Nodes in the order of the file, lower case.</summary>
    public required ImmutableArray<string> Nodes { get; init; }

    /// <summary>In file order, without ping media. At least one.</summary>
    public required ImmutableArray<MediumDefinition> Media { get; init; }

    public AutoFailback AutoFailback { get; init; } = AutoFailback.Legacy;

    public LogSettings Log { get; init; } = new();

    /// <summary>Whether to run with real-time priority and locked memory. Default true.</summary>
    public bool Realtime { get; init; } = true;

    /// <summary>SCHED_RR priority. Default 1.</summary>
    public int RealtimePriority { get; init; } = 1;

    /// <summary>The most ARP frames per second; null: it grows with the virtual IPs.</summary>
    public int? ArpRate { get; init; }

    public PacketSettings Packets { get; init; } = new();

    /// <summary>True with <c>hbgenmethod time</c>: the generation is the start time, not a file.</summary>
    public bool GenerationFromTime { get; init; }

    /// <summary>True with <c>uuidfrom nodename</c>: the UUID is derived from the node name.</summary>
    public bool UuidFromNodeName { get; init; }

    public string? Watchdog { get; init; }

    /// <summary>The <c>respawn</c> and <c>failfast</c> lines, in file order.</summary>
    public ImmutableArray<ChildProgram> Programs { get; init; } = [];

    /// <summary>The NAME=VALUE entries of <c>env</c>, which child processes receive as HA_NAME.</summary>
    public ImmutableArray<string> Variables { get; init; } = [];

    /// <summary>Fence devices (<c>stonith</c>, <c>stonith_host</c>), in the order of the file.</summary>
    public ImmutableArray<StonithLine> Stonith { get; init; } = [];

    /// <summary>Ping nodes (<c>ping</c>, <c>ping6</c>, <c>ping_group</c>), in the order of the file.</summary>
    public ImmutableArray<PingNode> PingNodes { get; init; } = [];

    /// <summary>
    /// All configured ping names, including those ignored as cluster nodes: which ones a node ignores depends on the
    /// node and on DNS.
    /// </summary>
    public ImmutableArray<string> PingNames { get; init; } = [];

    /// <summary>How long a ping node may be silent (<c>deadping</c>). Default deadtime, at least 2 s.</summary>
    public TimeSpan Deadping { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Whether groups move to the node that reaches more ping nodes (<c>respawn ... ipfail</c>).</summary>
    public bool MovesByConnectivity { get; init; }

    public string ClusterName { get; init; } = "linux-ha";
}
