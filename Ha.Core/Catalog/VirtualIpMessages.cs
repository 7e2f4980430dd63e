using static Ha.Core.Catalog.Clauses;

namespace Ha.Core.Catalog;

public static class VirtualIpMessages
{
    /// <summary>No peer on the same link resolves the virtual IP to its owner.</summary>
    public static Message VipUnconfirmed(
        string resource, string node, string hardware, IReadOnlyList<Message> sightings) =>
        Message.Of($"Virtual IP {resource} is on {node} (MAC address {hardware}), but no peer sees it there: "
            + $"{string.Join(", ", sightings.Select(static sighting => sighting.Text))}. It was announced again. "
            + $"Clients may be unable to reach it: check for a duplicate address and for filtering on the switch.");

    public static Message VipSighting(string peer, string hardware) => Message.Of($"{peer} sees it at {hardware}");

    public static Message VipNoSighting(string peer) => Message.Of($"{peer} gets no response");

    public static Message VipConfirmed(string resource, string node, IReadOnlyList<string> peers) =>
        Message.Of($"Virtual IP {resource} on {node} is visible to {peers:and} again.");

    public static Message VipConflictWithPeer(
        string address, string peer, string hardware, string interfaceName, Message repeats) =>
        Message.Of($"Virtual IP {address} is also active on node {peer} (MAC address {hardware}, seen on "
            + $"{interfaceName}). Cause: split-brain after a network partition. "
            + $"One node will release it as soon as heartbeats resume.{repeats}");

    public static Message VipConflictWithHost(string address, string hardware, string interfaceName, Message repeats) =>
        Message.Of($"Virtual IP {address} is also in use by the host with MAC address {hardware} on {interfaceName}. "
            + $"Remove the address from that host.{repeats}");

    public static Message VipLeaseRenewalFailed(string address, string error, TimeSpan lease, Message repeats) =>
        Message.Of($"The lease of virtual IP {address} cannot be renewed: {error:text}. "
            + $"It expires within {lease:s}.{repeats}");

    public static Message VipRestoredAfterExpiry(string address, TimeSpan lease, Message repeats) =>
        Message.Of($"Virtual IP {address} was restored after its lease of {lease:s} had expired. "
            + $"Cause: the agent was stalled, or the node had no authority to run resources.{repeats}");

    public static Message VipRestoredAfterReconfiguration(string address, string interfaceName, Message repeats) =>
        Message.Of($"Virtual IP {address} was restored after a reconfiguration of {interfaceName} had removed it."
            + $"{repeats}");

    public static Message VipRestoredAfterRemoval(string address, string interfaceName, Message repeats) =>
        Message.Of($"Virtual IP {address} was restored after another process had removed it from {interfaceName}. "
            + $"If systemd-networkd was restarted, set KeepConfiguration=yes for this interface.{repeats}");

    public static Message VipsAnnouncedAfterAbsence(string node, TimeSpan absence) =>
        Message.Of($"Node {node} has announced its virtual IPs again. It lost contact with a peer {absence} ago, "
            + $"and that peer may have drawn their clients.");

    public static Message VipRemoved(string address, string interfaceName) =>
        Message.Of($"another process removed {address} from {interfaceName}");

    public static Message VipNotRestored(string address, string error) =>
        Message.Of($"{address} could not be restored: {WithoutPeriod(error)}");

    public static Message VipStrayFound(string address, string interfaceName, Message repeats) =>
        Message.Of($"Another process has added virtual IP {address} to {interfaceName}, but the cluster does not run "
            + $"it on this node. Remove it, because it can take clients from the owner.{repeats}");

    public static Message VipStrayRemoved(string address, string interfaceName, Message repeats) =>
        Message.Of($"Virtual IP {address} was removed from {interfaceName}: the cluster does not run it on this "
            + $"node.{repeats}");

    public static Message VipStrayNotRemoved(string address, string interfaceName, string error, Message repeats) =>
        Message.Of($"Virtual IP {address} does not belong on this node, and removing it from {interfaceName} failed: "
            + $"{error:text}{PeriodAfter(error)}{repeats}");
}
