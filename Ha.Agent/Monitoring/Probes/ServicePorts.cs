namespace Ha.Agent.Monitoring.Probes;

/// <summary>The values of <see cref="Core.Contracts.ServiceProbe.Protocol"/>.</summary>
internal static class ProbeProtocol
{
    public const string Tcp = "tcp";
    public const string Tls = "tls";
    public const string Http = "http";
}

/// <summary>The reason why a port counts as a part of the service.</summary>
[JsonUnion(TypeClassifier = typeof(JsonUnionTypeStructuralClassifier))]
internal union PortOrigin(ResourceOrigin, ProgramOrigin, CheckOrigin);

/// <param name="Resource">The id of the resource that serves the port.</param>
internal sealed record ResourceOrigin(string Resource);

/// <param name="Program">The name of an unmanaged program that listens on the virtual IP.</param>
internal sealed record ProgramOrigin(string Program);

/// <param name="Check">The id of the health check that names the port.</param>
internal sealed record CheckOrigin(string Check);

/// <summary>A TCP port that clients of a virtual IP use.</summary>
/// <param name="Protocol">A <see cref="ProbeProtocol"/>.</param>
internal sealed record ServicePort(int Number, string Protocol, PortOrigin Origin)
{
    /// <summary>The ports from here on need no privilege.</summary>
    public const int FirstHigh = 1024;

    /// <summary>The kernel assigns the ports from here on, so they change with each start.</summary>
    public const int FirstEphemeral = 32_768;

    /// <summary>A high port that closes sooner may have served one session, as a passive FTP port does.</summary>
    public static readonly TimeSpan LongLived = TimeSpan.FromMinutes(5);

    /// <summary>Whether the holder has a listener now.</summary>
    public bool IsListening { get; init; }

    /// <summary>Whether a holder has had a listener. Not so for a container's port, or before a reload.</summary>
    public bool HasListened { get; init; }

    /// <summary>Whether HAProxy routes by rules only, and so may return 503 for an unknown host.</summary>
    public bool HasNoDefaultRoute { get; init; }

    /// <summary>Whether load-balanced services use the port.</summary>
    public bool IsGenerated { get; init; }

    /// <summary>Whether the holder has lost its listener.</summary>
    public bool IsGone() => HasListened && !IsListening;
}

/// <summary>The ports of one virtual IP, as its holder announces them.</summary>
/// <param name="Node">The holder.</param>
/// <param name="Ports">The ports, in ascending order.</param>
internal sealed record ServicePorts(string Node, string Address, ImmutableArray<ServicePort> Ports)
{
    public const int MaxPorts = 256;

    /// <summary>Whether a peer's announcement can be used.</summary>
    public bool IsValid() => Ports is { IsDefault: false, Length: <= MaxPorts } && Ports.All(static port => port is
    {
        Number: > 0 and <= ushort.MaxValue, Origin: not null,
        Protocol: ProbeProtocol.Tcp or ProbeProtocol.Tls or ProbeProtocol.Http,
    });

    public bool Equals(ServicePorts? other) =>
        other is not null && (Node, Address) == (other.Node, other.Address) && Ports.SequenceEqual(other.Ports);

    public override int GetHashCode() => HashCode.Combine(Node, Address);
}
