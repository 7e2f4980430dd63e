namespace Ha.Core.Contracts;

/// <summary>A layer-4 service in one node's IPVS table. Every node checks the real servers itself.</summary>
public sealed record VirtualServerStatus
{
    /// <summary>The id in the section <c>virtualServers</c> of the cluster configuration.</summary>
    public required string Id { get; init; }

    /// <summary>The reporting node.</summary>
    public required string Node { get; init; }

    /// <summary>The address with its port, or <c>fwmark</c> and a firewall mark.</summary>
    public required string Address { get; init; }

    /// <summary>The transport protocol.</summary>
    public required TransportProtocol Protocol { get; init; }

    /// <summary>The IPVS scheduler, for example <c>wlc</c>.</summary>
    public required string Scheduler { get; init; }

    /// <summary>Whether this node holds the virtual IP, and so receives the clients.</summary>
    public bool IsActive { get; init; }

    /// <summary>Why the kernel's table differs from the configuration; null if it does not.</summary>
    public string? Problem { get; init; }

    /// <summary>The real servers, in configuration order.</summary>
    public required ImmutableArray<RealServerStatus> Servers { get; init; }
}

/// <summary>A real server of a layer-4 service.</summary>
public sealed record RealServerStatus
{
    /// <summary>The address with its port.</summary>
    public required string Address { get; init; }

    /// <summary>How packets reach the server.</summary>
    public required ForwardingMethod Forwarding { get; init; }

    /// <summary>Whether all its health checks pass. True for a server without checks.</summary>
    public required bool IsUp { get; init; }

    /// <summary>Whether it is used only while the other servers have no quorum.</summary>
    public bool IsBackup { get; init; }

    /// <summary>Its weight in the kernel's table; 0 if it gets no new connections.</summary>
    public int Weight { get; init; }

    /// <summary>Established TCP connections.</summary>
    public int ActiveConnections { get; init; }

    /// <summary>UDP flows, and TCP connections that are opening or closing.</summary>
    public int InactiveConnections { get; init; }

    /// <summary>The result of the failed health check; null while the server is up.</summary>
    public string? Detail { get; init; }
}

/// <summary>The protocol of a layer-4 service.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<TransportProtocol>))]
public enum TransportProtocol
{
    /// <summary>TCP.</summary>
    Tcp = 0,

    /// <summary>UDP.</summary>
    Udp = 1,
}

/// <summary>How IPVS passes packets to a real server.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<ForwardingMethod>))]
public enum ForwardingMethod
{
    /// <summary>Destination NAT. Responses must return through the active node.</summary>
    Nat = 0,

    /// <summary>Direct routing. The server responds to the client itself.</summary>
    Direct = 1,

    /// <summary>An IP-in-IP tunnel. The server responds to the client itself.</summary>
    Tunnel = 2,
}
