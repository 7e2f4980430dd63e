namespace Ha.Core.Model;

/// <summary>What directs the clients of a virtual IP to its owner.</summary>
public enum AddressKind
{
    /// <summary>ARP or neighbour discovery.</summary>
    Link,

    Bgp,

    /// <summary>A provider's API, through a <c>builtin:cloud-ip</c> with the same address.</summary>
    Cloud,

    /// <summary>Something that the cluster does not control, such as a load balancer that probes the nodes.</summary>
    External,
}
