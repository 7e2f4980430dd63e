using Ha.Agent.Linux.Netlink;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Contracts;

namespace Ha.Agent.Addresses.Vips;

/// <summary>What on this host explains why no heartbeat arrives. Pure, and so the same after a boot.</summary>
internal static class HeartbeatLinks
{
    /// <summary>An interface without an address may work, so only a peer's silence makes these a problem.</summary>
    public static IEnumerable<ServiceFinding> FindProblems(
        IEnumerable<MediumDefinition> media, HostState host, ClusterSnapshot cluster)
    {
        if (cluster.Nodes.All(static node => node.IsLocal || node.State is NodeState.Online or NodeState.Left))
            return [];
        return media.Where(static medium => medium is not SerialMedium).Select(medium => ConditionOf(medium, host))
            .Where(static condition => !condition.IsNone).Take(1).Select(condition => new ServiceFinding(
                cluster.Node, cluster.Node, ServiceFinding.HeartbeatInterface,
                InterfaceMessages.InterfaceLacksHeartbeats(cluster.Node, condition.Description).Text,
                InterfaceMessages.InterfaceRestore(cluster.Node).Text));
    }

    public static WaitCondition ConditionOf(MediumDefinition medium, HostState host)
    {
        var peer = (medium as UnicastMedium)?.Peer ?? (medium as MulticastMedium)?.Group;
        var family = IPAddress.TryParse(peer, out var address) ? address.AddressFamily : AddressFamily.InterNetwork;
        return host.LinkNamed(medium.Interface) switch
        {
            null => WaitMessages.WaitForInterface(medium.Interface),
            { IsUp: false } => WaitMessages.WaitForInterfaceUp(medium.Interface),
            { HasCarrier: false } => WaitMessages.WaitForCarrier(medium.Interface),
            { IsPort: true } => WaitMessages.WaitForPortRelease(medium.Interface),
            var link => host.Addresses.Any(own => own.InterfaceIndex == link.Index && !own.IsMarked
                && own.Address.AddressFamily == family)
                ? WaitCondition.None : WaitMessages.WaitForHostAddress(medium.Interface),
        };
    }
}
