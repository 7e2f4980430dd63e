using static Ha.Core.Configuration.Reading.CommonShapes;

namespace Ha.Core.Configuration.Reading;

/// <summary>The role hooks and the VRRP bridge.</summary>
internal static class RoleShapes
{
    public const int MaxHooks = 512;

    public static readonly MemberShape Command =
        new("command", Texts.Argument, "Executable and arguments on one line", Required: true);

    public static readonly MemberShape User =
        new("user", Texts.User, "User that runs the command, or `USER:GROUP`", "`root`");

    public static readonly MemberShape Nodes =
        new("nodes", new ListShape(Texts.NodeName, 1, MembershipView.MaxNodes), "Nodes that it applies to",
            "all nodes");

    private static readonly ObjectShape Instance = new("vrrpInstance", "One node's settings of a virtual router",
    [
        new("id", Texts.Id, "Unique ID", Required: true),
        new("node", Texts.NodeName, "Node that uses these settings", Required: true),
        new("group", Texts.Id, "Group that the master runs", Required: true),
        new("interface", Texts.Argument, "Interface for advertisements", Required: true),
        new("routerId", new NumberShape(1, 255), "Virtual router ID", Required: true),
        new("version", new NumberShape(2, 3), "VRRP version", Required: true),
        new("priority", new NumberShape(1, 255), "Priority while all health checks pass", Required: true),
        new("interval", Between(TimeSpan.FromMilliseconds(10), TimeSpan.FromSeconds(255)),
            "Time between advertisements", Required: true),
        new("addresses", new ListShape(Texts.Argument, 1, 255), "Advertised virtual IPs", Required: true),
        new("preempt", Flag, "Take over from a master with a lower priority", "`true`"),
        new("preemptDelay", Between(TimeSpan.Zero, TimeSpan.FromHours(1)), "Wait before preempting", "`0s`"),
        new("password", Texts.Argument, "Clear-text password of version 2. Its first 8 bytes count"),
        new("source", Texts.Argument, "Source address of advertisements", "the interface's own"),
        new("unicastPeer", Texts.Argument, "Address of the other node", "multicast"),
        new("multicastGroup", Texts.Argument, "Multicast address", "`224.0.0.18` or `ff02::12`"),
        new("checksum", EnumShape.Of<VrrpChecksum>(),
            "Checksum of version 3 over IPv4, until the peer has advertised with another", "`pseudoHeader`"),
    ]);

    public static ObjectShape Hook { get; } = new("roleHook", "A command that runs on the node whose role has changed",
    [
        new("id", Texts.Id, "Unique ID", Required: true),
        new("group", Texts.Id, "Group or ungrouped resource", Required: true),
        new("on", EnumShape.Of<NodeRole>(), "New role", "every role, with keepalived's four arguments"),
        Command,
        User,
        new("name", Texts.Argument, "Name in those arguments", "the group's ID"),
        new("syncGroup", Flag, "Pass `GROUP` and priority 0 instead of `INSTANCE` and the node's score", "`false`"),
        new("timeout", Between(TimeSpan.FromMilliseconds(100), TimeSpan.FromHours(1)), "Time limit", "`5min`"),
        Nodes,
    ]);

    public static ObjectShape Vrrp { get; } = new("vrrp", "The bridge to a peer that runs keepalived",
    [
        new("enabled", Flag, "Speak VRRP. The cluster turns this off when both nodes are members", "`false`"),
        new("instances", new ListShape(Instance, 0, 512), "Virtual routers, once for each node"),
    ]);
}
