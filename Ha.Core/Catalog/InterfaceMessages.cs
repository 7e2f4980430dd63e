namespace Ha.Core.Catalog;

public static class InterfaceMessages
{
    public static Message InterfaceUp(string interfaceName) => Message.Of($"Interface {interfaceName} is up.");

    public static Message InterfaceDown(string interfaceName, Message? impact) =>
        Message.Of($"Interface {interfaceName} is administratively down.{impact}");

    public static Message InterfaceIsPort(string interfaceName, Message? impact) => Message.Of(
        $"Interface {interfaceName} has joined a bridge or bond, and receives no packets itself. Name that interface "
        + $"instead in ha.cf and in the virtual IPs.{impact}");

    public static Message InterfaceCarrierLost(string interfaceName, Message? impact) =>
        Message.Of($"Interface {interfaceName} has lost carrier.{impact}");

    public static Message InterfaceRemoved(string interfaceName, Message? impact) =>
        Message.Of($"Interface {interfaceName} was removed or renamed.{impact}");

    public static Message InterfaceImpact(int virtualIps) =>
        Message.Of($" This affects {virtualIps} virtual {(virtualIps == 1 ? "IP" : "IPs")}.");

    public static Message InterfaceFlapping(string interfaceName, int changes, TimeSpan window) =>
        Message.Of($"Interface {interfaceName} is flapping: {changes} state changes within {window:s}. "
            + $"Further changes are not reported until it has been stable for {window:s}.");

    public static Message InterfaceAddressChanged(
        string address, int prefix, string interfaceName, bool isAdded, Message repeats) =>
        Message.Of($"Address {address}/{prefix} was {(isAdded ? "added to" : "removed from")} {interfaceName}."
            + $"{repeats}");

    public static Message InterfaceDefaultRouteChanged(
        string? gateway, string interfaceName, bool isAdded, Message repeats) =>
        Message.Of($"The default route {(gateway is null ? "" : "via ")}{gateway}{(gateway is null ? "" : " ")}on "
            + $"{interfaceName} was {(isAdded ? "added" : "removed")}.{repeats}");

    public static Message InterfaceLacksHeartbeats(string node, Message condition) =>
        Message.Of($"{node} receives no heartbeats on an interface: it is waiting for {condition}");

    public static Message InterfaceRestore(string node) =>
        Message.Of($"restore that interface on {node}, or name the one that has replaced it in ha.cf");

    public static Message InterfaceTablesUnreadable(string error, Message repeats) =>
        Message.Of($"The kernel's network tables could not be read: {error:text}. The agent will retry.{repeats}");
}
