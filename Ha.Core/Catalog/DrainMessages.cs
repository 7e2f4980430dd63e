namespace Ha.Core.Catalog;

public static class DrainMessages
{
    public static Message DrainStarted(string address, string peer, int connections, TimeSpan timeout) =>
        Message.Of($"Virtual IP {address} is moving to {peer}. "
            + $"Draining {connections} {Noun(connections)} on this node for up to {timeout:s}.");

    public static Message DrainStartedWithoutTimeout(string address, string peer, int connections) =>
        Message.Of($"Virtual IP {address} is moving to {peer}. "
            + $"This node serves its {connections} open {Noun(connections)} without a timeout.");

    public static Message DrainCompleted(string address, TimeSpan duration) =>
        Message.Of($"Draining of {address} completed after {duration:s}: all connections have closed.");

    public static Message DrainReverted(string address, int connections) =>
        Message.Of($"Virtual IP {address} returned to this node while draining, "
            + $"and kept {connections} {Noun(connections)}.");

    public static Message DrainExpired(string address, TimeSpan duration, int connections) =>
        Message.Of($"Draining of {address} ended after {duration:s}, "
            + $"dropping {connections} open {Noun(connections)}.");

    public static Message DrainAborted(string address, TimeSpan duration, int connections, Message cause) =>
        Message.Of($"Draining of {address} was aborted after {duration:s}, "
            + $"resetting {connections} {Noun(connections)}. Cause: {cause}.");

    public static Message DrainUnavailable(string address, string peer, int connections, Message cause) =>
        Message.Of($"Virtual IP {address} is moving to {peer} without draining, "
            + $"dropping {connections} {Noun(connections)}. Cause: {cause}.");

    public static Message DrainForwardingFailed(string address, string peer, Message cause) =>
        Message.Of($"Connections to {address} on {peer} cannot be drained and are dropped. Cause: {cause}.");

    /// <summary>Processes on the old owner keep connecting to its instance of the service.</summary>
    public static Message DrainLocalRedirectFailed(string address, string peer, string error) =>
        Message.Of($"Local connections to {address} cannot be redirected to {peer}, "
            + $"and reach the service on this node until draining ends. Cause: {error:text}.");

    public static Message DrainRulesRestored(string address, Message repeats) =>
        Message.Of($"The nftables rules for draining {address} were removed, probably by a firewall reload, and have "
            + $"been restored. To prevent this, replace 'flush ruleset' in the firewall script with commands that "
            + $"delete only the firewall's own tables.{repeats}");

    public static Message DrainInterrupted(string address) =>
        Message.Of($"Draining connections to {address} were reset if they sent data while the nftables rules were "
            + $"missing.");

    public static Message DrainFilterFailed(string error) => Message.Of($"{error:text}");

    public static Message DrainRulesLost(Message problem) =>
        Message.Of($"the nftables rules were removed and cannot be restored: {problem}");

    public static Message DrainAddressAmbiguous() => Message.Of($"the address is configured on several interfaces");

    public static Message DrainPeerCannotForward(string peer) =>
        Message.Of($"node {peer} cannot forward packets to this node");

    public static Message DrainCheckFailing(string check) =>
        Message.Of($"health check {check} is failing on this node");

    public static Message DrainServiceStopped(string service) => Message.Of($"{service} is not running on this node");

    public static Message DrainPeerInterfaceUnknown(string peer) =>
        Message.Of($"the interface that has the address on {peer} is unknown");

    public static Message DrainInterfaceNameUnsupported(string interfaceName) =>
        Message.Of($"the interface name {interfaceName} cannot be used in nftables rules");

    public static Message DrainTooManyConnections(int limit) =>
        Message.Of($"this node already has more than {limit} {Noun(limit)}");

    private static string Noun(int connections) => connections == 1 ? "connection" : "connections";
}
