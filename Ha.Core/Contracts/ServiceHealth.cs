namespace Ha.Core.Contracts;

/// <summary>A load-balanced service of the configuration in use, as far as its health depends on that.</summary>
/// <param name="Id">The name.</param>
/// <param name="Resource">The id of its HAProxy resource.</param>
/// <param name="Listen">The ports that lead or redirect to it.</param>
/// <param name="Servers">The number of its servers.</param>
public sealed record ServiceSnapshot(string Id, string Resource, ImmutableArray<ServiceEndpoint> Listen, int Servers)
{
    /// <summary>Whether its clients get the maintenance page, or are rejected on purpose.</summary>
    public bool IsInMaintenance { get; init; }

    /// <summary>What its request log keeps; null means on.</summary>
    public RequestLogMode? RequestLog { get; init; }

    /// <summary>For a forwarded service, whether its connections are mirrored; otherwise null.</summary>
    public bool? IsMirrored { get; init; }

    /// <summary>The transport protocols; null means TCP.</summary>
    public ForwardedProtocol? Protocol { get; init; }

    /// <summary>The virtual IPs of <see cref="Listen"/>.</summary>
    public IEnumerable<string> Addresses() => Listen.Select(static port => port.Address).Distinct();

    /// <summary>The ports of <see cref="Listen"/> that accept TCP connections.</summary>
    public ImmutableArray<ServiceEndpoint> TcpPorts() => Protocol == ForwardedProtocol.Udp ? [] : Listen;

    /// <summary>Whether a probe has tested one of its ports.</summary>
    public bool IsTargetOf(ServiceProbe probe) => TcpPorts().Any(probe.HasTested);
}

/// <summary>A TCP port of a virtual IP.</summary>
/// <param name="Address">The virtual IP.</param>
/// <param name="Port">The port.</param>
/// <param name="Resource">The id of the virtual IP's resource.</param>
public sealed record ServiceEndpoint(string Address, int Port, string Resource);

/// <summary>The state of one load-balanced service, as its clients experience it.</summary>
/// <param name="Id">The name of the service.</param>
/// <param name="State">The state.</param>
public sealed record ServiceHealth(string Id, ServiceState State)
{
    /// <summary>The node that receives its clients; null if none does.</summary>
    public string? Node { get; init; }

    /// <summary>Why it is not online, without a final period; null if it is, or is in maintenance.</summary>
    public string? Cause { get; init; }

    /// <summary>The number of its servers that are down on that node.</summary>
    public int ServersDown { get; init; }

    /// <summary>Whether its connections would survive a failover; null unless they are mirrored and served.</summary>
    public MirrorState? Mirroring { get; init; }
}

/// <summary>Whether the other nodes have the connections that a node forwards. Values may be added.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<MirrorState>))]
public enum MirrorState
{
    /// <summary>Every online node has them.</summary>
    InSync = 0,

    /// <summary>A node is still copying them, or has fallen behind.</summary>
    Lagging = 1,

    /// <summary>No other node is online.</summary>
    NoStandby = 2,
}

/// <summary>One node's copy of the connections that another node forwards.</summary>
/// <param name="Node">The node that forwards them.</param>
/// <param name="Standby">The node with the copy.</param>
/// <param name="IsInSync">Whether the copy is current.</param>
public sealed record MirrorStatus(string Node, string Standby, bool IsInSync);

/// <summary>The state of a load-balanced service. Values may be added.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<ServiceState>))]
public enum ServiceState
{
    /// <summary>The queried node has no current state of the service.</summary>
    Unknown = 0,

    /// <summary>Clients are served, and no server is down.</summary>
    Online = 1,

    /// <summary>Clients are served, but a server is down.</summary>
    Degraded = 2,

    /// <summary>Its virtual IP, a port, all servers or its certificate fails.</summary>
    Down = 3,

    /// <summary>An operator has put the service into maintenance.</summary>
    Maintenance = 4,
}
