namespace Ha.Core.Catalog;

public static class WaitMessages
{
    public static Message WaitStarted(string node, string resource, Message condition) =>
        Message.Of($"Node {node} cannot start {resource}: it is waiting for {condition}.");

    public static Message WaitEnded(string node, Message condition) =>
        Message.Of($"Node {node} is no longer waiting for {condition}.");

    /// <summary>A resource has begun to wait. A peer reports the condition as text.</summary>
    public static TransitionCause WaitStartedCause(string node, string resource, string condition) =>
        new(CauseKind.ConditionMissing, resource, Message.Of($"node {node} is waiting for {condition:text}"));

    public static TransitionCause WaitEndedCause(string node, string resource) =>
        new(CauseKind.ConditionMet, resource, Message.Of($"node {node} now meets the prerequisites of {resource}"));

    /// <summary>The detail of the start failure that represents a condition in a report.</summary>
    public static Message WaitAsFailure(WaitCondition condition) =>
        Message.Of($"it is waiting for {condition.Description}");

    public static WaitCondition WaitForInterface(string interfaceName) =>
        new(WaitKind.Interface, interfaceName, Message.Of($"interface {interfaceName} to appear"));

    public static WaitCondition WaitForInterfaceUp(string interfaceName) =>
        new(WaitKind.Interface, interfaceName, Message.Of($"interface {interfaceName} to come up"));

    public static WaitCondition WaitForCarrier(string interfaceName) =>
        new(WaitKind.Interface, interfaceName, Message.Of($"carrier on {interfaceName}"));

    public static WaitCondition WaitForPortRelease(string interfaceName) =>
        new(WaitKind.Interface, interfaceName, Message.Of($"interface {interfaceName} to leave its bridge or bond"));

    public static WaitCondition WaitForMtu(string interfaceName, int mtu) =>
        new(WaitKind.Interface, interfaceName, Message.Of($"an MTU of at least {mtu} on {interfaceName}"));

    public static WaitCondition WaitForPeersMtu(int mtu, string peer) =>
        new(WaitKind.Interface, "", Message.Of($"an MTU of {mtu}, as on {peer}"));

    public static WaitCondition WaitForDefaultRoute(string family) =>
        new(WaitKind.Network, family, Message.Of($"an {family} default route"));

    public static WaitCondition WaitForSysctl(string name) =>
        new(WaitKind.Network, name, Message.Of($"the sysctl {name} to be 0"));

    public static WaitCondition WaitForOtherAddress(string address) =>
        new(WaitKind.Network, address, Message.Of($"a virtual IP other than {address}, which is its own address"));

    public static WaitCondition WaitForHostAddress(string interfaceName) =>
        new(WaitKind.Network, interfaceName, Message.Of($"its own IP address on {interfaceName}"));

    public static WaitCondition WaitForSubnet(string address) =>
        new(WaitKind.Network, "", Message.Of($"its own IP address in the subnet of {address}"));

    /// <summary>Another host uses the virtual IP. The peer is null if that host is not a cluster node.</summary>
    public static WaitCondition WaitForAddressRelease(string address, string hardware, string? peer) =>
        new(WaitKind.AddressInUse, hardware, peer is null
            ? Message.Of($"the host with MAC address {hardware} to release {address}")
            : Message.Of($"node {peer} (MAC address {hardware}) to release {address}"));

    public static WaitCondition WaitForBgpSession(IReadOnlyList<string> neighbors) =>
        new(WaitKind.Network, "bgp", neighbors.Count == 0 ? Message.Of($"a BGP neighbor in the cluster configuration")
            : Message.Of($"a BGP session with {neighbors:or}"));

    public static WaitCondition WaitForRoutingDaemon(string daemon) =>
        new(WaitKind.Service, daemon, Message.Of($"the routing daemon {daemon} to run and respond"));

    public static WaitCondition WaitForNetlink() =>
        new(WaitKind.Service, "netlink", Message.Of($"the kernel to respond to netlink requests"));

    public static WaitCondition WaitForKernelMemory() =>
        new(WaitKind.SystemResource, "", Message.Of($"free kernel memory"));

    public static WaitCondition WaitForSystemResource(SystemResource exhausted) =>
        new(WaitKind.SystemResource, "", Message.Of($"free {ExhaustionMessages.PrefixOf(exhausted)}{exhausted}"));

    public static WaitCondition WaitForDevice(string device) =>
        new(WaitKind.File, device, Message.Of($"device {device:text} to appear"));

    public static WaitCondition WaitForSafePermissions(string path) =>
        new(WaitKind.File, path, Message.Of($"{path} to be owned and writable only by root"));

    public static WaitCondition WaitForFileWrite(string path) =>
        new(WaitKind.File, path, Message.Of($"another process to finish writing {path}"));

    public static WaitCondition WaitForDisk(string path) =>
        new(WaitKind.File, path, Message.Of($"the disk that stores {path} to recover from I/O errors"));
}
