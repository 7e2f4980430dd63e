namespace Ha.Core.Policy.Working;

/// <summary>The nodes on which a resource may be probed. Location constraints narrow it before placement.</summary>
internal sealed class ProbeScope(int nodes)
{
    // Null in the common case that a resource may be probed everywhere.
    private ResourceDiscovery[]? narrowed;

    /// <summary>Whether the resource is probed, and may run, only on the nodes of exclusive constraints.</summary>
    public bool IsExclusive { get; set; }

    public ResourceDiscovery this[int node] => narrowed?[node] ?? ResourceDiscovery.Always;

    /// <summary>Keeps an existing narrower setting.</summary>
    public void Narrow(int node, ResourceDiscovery discovery)
    {
        if (discovery == ResourceDiscovery.Always) return;
        narrowed ??= new ResourceDiscovery[nodes];
        if (narrowed[node] < discovery) narrowed[node] = discovery;
    }
}
