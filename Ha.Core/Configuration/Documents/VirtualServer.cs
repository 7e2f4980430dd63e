namespace Ha.Core.Configuration.Documents;

/// <summary>A layer-4 service that the kernel's IPVS balances (docs/concepts/ipvs.md).</summary>
public sealed record VirtualServer
{
    public const string DefaultScheduler = "wlc";

    public required string Id { get; init; }

    public string? Address { get; init; }

    public int? Port { get; init; }

    public int? FirewallMark { get; init; }

    public TransportProtocol? Protocol { get; init; }

    public string? Scheduler { get; init; }

    public ForwardingMethod? Forwarding { get; init; }

    public TimeSpan? Persistence { get; init; }

    public bool? OnePacket { get; init; }

    public bool? Quiesce { get; init; }

    public int? Quorum { get; init; }

    public ImmutableArray<RealServerCheck> Checks { get; init => field = value.IsDefault ? [] : value; } = [];

    public ImmutableArray<ServerHook> Hooks { get; init => field = value.IsDefault ? [] : value; } = [];

    public required ImmutableArray<RealServer> Servers { get; init; }

    public ImmutableArray<string> Nodes { get; init => field = value.IsDefault ? [] : value; } = [];
}

public sealed record RealServer
{
    public required string Address { get; init; }

    public int? Port { get; init; }

    public int? Weight { get; init; }

    public bool? Backup { get; init; }

    public ForwardingMethod? Forwarding { get; init; }

    public ImmutableArray<RealServerCheck> Checks { get; init => field = value.IsDefault ? [] : value; } = [];

    public ImmutableArray<ServerHook> Hooks { get; init => field = value.IsDefault ? [] : value; } = [];
}

public sealed record RealServerCheck
{
    public required CheckKind Type { get; init; }

    public ImmutableSortedDictionary<string, string> Parameters { get; init => field = value ?? SortedText.Empty; }
        = SortedText.Empty;

    public TimeSpan? Interval { get; init; }

    public TimeSpan? Timeout { get; init; }

    public int? Rise { get; init; }

    public int? Fall { get; init; }
}

/// <summary>A command that runs when a real server, or the quorum of a virtual server, changes.</summary>
public sealed record ServerHook
{
    public required ServerTransition On { get; init; }

    public required string Command { get; init; }

    public string? User { get; init; }
}

public enum ServerTransition
{
    Up,
    Down,
}
