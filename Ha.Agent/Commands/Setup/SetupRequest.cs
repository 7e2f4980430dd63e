namespace Ha.Agent.Commands.Setup;

internal sealed record SetupRequest
{
    /// <summary>Virtual addresses, with prefix length.</summary>
    public ImmutableArray<string> Addresses { get; init; } = [];

    public ImmutableArray<string> Services { get; init; } = [];

    /// <summary>The routers that learn the addresses: <c>ADDRESS</c> or <c>NODE=ADDRESS</c>.</summary>
    public ImmutableArray<string> BgpNeighbors { get; init; } = [];

    public uint BgpAs { get; init; }

    public uint BgpNeighborAs { get; init; }

    /// <summary>The file with the parameters of the cloud addresses; null if no provider moves them.</summary>
    public string? CloudFile { get; init; }

    /// <summary>Whether the addresses are routed to their owner, and so need no subnet of the nodes.</summary>
    public bool IsRouted => !BgpNeighbors.IsEmpty || CloudFile is not null;

    /// <summary>Whether the services run on all nodes or on one at a time; null: not specified.</summary>
    public bool? OnAllNodes { get; init; }

    /// <summary>TCP port of the health check; 0: no check; null: the port of each running service.</summary>
    public int? CheckPort { get; init; }

    /// <summary>Whether the cluster configuration is only printed.</summary>
    public bool Print { get; init; }

    public bool Convert { get; init; }

    /// <summary>Whether the conversion is only checked and printed.</summary>
    public bool DryRun { get; init; }

    /// <summary>Whether a joining server keeps its own HAProxy files.</summary>
    public bool KeepFiles { get; init; }

    /// <summary>The other servers: <c>NAME</c> or <c>NAME=ADDRESS[,ADDRESS]</c>.</summary>
    public ImmutableArray<string> Peers { get; init; } = [];

    /// <summary>Whether a dead node is noticed after 20 ms.</summary>
    public bool Fast { get; init; }

    /// <summary>The server to join; null: this is the first, or it invites.</summary>
    public string? Join { get; init; }

    /// <summary>The join code; null to prompt for it.</summary>
    public string? Code { get; init; }

    /// <summary>Whether this configured server invites another.</summary>
    public bool Invite { get; init; }

    public int Port { get; init; } = Invitation.Port;

    public DashboardPorts Ports { get; init; } = new();

    public bool FromKeepalived { get; init; }

    public bool ToKeepalived { get; init; }

    public bool Force { get; init; }

    /// <summary>The cluster's name; null for the default.</summary>
    public string? Name { get; init; }

    /// <summary>Makes the setup unattended. <see cref="Peers"/> then includes this node.</summary>
    public string? SecretFile { get; init; }

    /// <summary><c>HOST</c> or <c>NAME=HOST</c>.</summary>
    public string? Witness { get; init; }

    /// <summary>How long an unattended setup waits for other hosts; null: only in the background.</summary>
    public TimeSpan? Timeout { get; init; }

    public bool Resume { get; init; }

    public bool Json { get; init; }
}
