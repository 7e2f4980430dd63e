using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.Forwarding.Mirroring;

/// <summary>What decides how this node treats a forwarded connection.</summary>
/// <param name="Owned">The virtual IPs of forwarded services whose packets arrive here.</param>
/// <param name="HostAddresses">All addresses of this host.</param>
/// <param name="Services">The service of each server id.</param>
internal sealed record LocalFlows(
    HashSet<UInt128> Owned, HashSet<UInt128> HostAddresses, Dictionary<uint, ForwardedService> Services)
{
    /// <summary>Whether this node can forward clients to the right servers.</summary>
    public bool IsReady { get; init; }

    /// <summary>The servers in use, each with the virtual IP whose owner chooses it.</summary>
    public ImmutableArray<(uint Id, UInt128 Address)> InUse { get; init; } = [];
}
