namespace Ha.Core.Driver;

/// <summary>What must respond to a <see cref="ProbeHost"/>.</summary>
public enum ProbeAim
{
    /// <summary>The peer's kernel, on the virtual IP.</summary>
    Host,

    /// <summary>A process behind the peer's virtual IP. Its kernel's response is reported too.</summary>
    Service,

    /// <summary>A host outside the cluster, on the link of the virtual IP.</summary>
    Neighbour,
}

/// <summary>Send one probe that needs no agent, and reply with <see cref="ProbeAnswered"/>. Never awaited.</summary>
public sealed class ProbeHost(string resource, ProbeAim aim) : ClusterEffect
{
    public string Resource { get; } = resource;

    public ProbeAim Aim { get; } = aim;
}

/// <summary>A response to a <see cref="ProbeHost"/>, which nothing else could have given.</summary>
public sealed class ProbeAnswered(ProbeAim by) : ClusterInput
{
    public ProbeAim By { get; } = by;
}

/// <summary>The ARP rate limit has dropped a probe of the peer's host, and no earlier probe is unanswered.</summary>
public sealed class ProbeWithheld : ClusterInput;

/// <summary>
/// Probe each virtual IP now that this node does not hold, and reply with <see cref="AddressServed"/> for each that
/// another host serves. Never awaited.
/// </summary>
public sealed class ProbeAddresses : ClusterEffect;

/// <summary>Another host has accepted a connection that <see cref="ProbeAddresses"/> asked for.</summary>
public sealed class AddressServed(string resource, string? node) : ClusterInput
{
    public string Resource { get; } = resource;

    /// <summary>Null if no peer has reported that host's MAC address.</summary>
    public string? Node { get; } = node;

    /// <summary>It counts at least this long. Only ARP needs that, which is too rare for the engine's pace.</summary>
    public TimeSpan Validity { get; init; }
}

/// <summary>The prober's results, whenever one of them has changed. What is not listed is blind.</summary>
public sealed class SightingsChanged(ImmutableArray<NodeSighting> sightings) : ClusterInput
{
    public ImmutableArray<NodeSighting> Sightings { get; } = sightings;
}

/// <summary>
/// The sites fail through a virtual IP whose owner sends no heartbeats, and work through this node's own HAProxy.
/// </summary>
public sealed class RequestsFailed(string resource) : ClusterInput
{
    public string Resource { get; } = resource;
}
