namespace Ha.Core.Driver;

/// <summary>
/// Ask once which host has a virtual IP, with a request that a kernel answers without its agent. Reply with
/// <see cref="HostResponded"/> if the peer's host does. Never awaited.
/// </summary>
public sealed class ProbeHost(string resource, bool asksNeighbour) : ClusterEffect
{
    public string Resource { get; } = resource;

    /// <summary>Also ask a third host on that link, and reply with <see cref="NeighbourResponded"/>.</summary>
    public bool AsksNeighbour { get; } = asksNeighbour;
}

/// <summary>The peer's host has answered a <see cref="ProbeHost"/>.</summary>
/// <param name="hasFailedService">Whether this node's probes find that a service on the peer fails.</param>
public sealed class HostResponded(bool hasFailedService) : ClusterInput
{
    public bool HasFailedService { get; } = hasFailedService;
}

/// <summary>A host outside the cluster has answered a <see cref="ProbeHost"/>, so this node's network works.</summary>
public sealed class NeighbourResponded : ClusterInput
{
    public static NeighbourResponded Instance { get; } = new();
}
