using static Ha.Core.Configuration.Reading.CommonShapes;

namespace Ha.Core.Configuration.Reading;

internal static class VirtualServerShapes
{
    public const int MaxVirtualServers = 256;

    /// <summary>Of all virtual servers together. Each snapshot lists them.</summary>
    public const int MaxRealServers = 1024;

    public static readonly ImmutableArray<string> Schedulers =
        ["rr", "wrr", "lc", "wlc", "lblc", "lblcr", "sh", "mh", "dh", "fo", "ovf", "sed", "nq", "twos"];

    private static readonly NumberShape Port = new(0, 65535);

    private static readonly ListShape Checks = new(new ObjectShape("realServerCheck", "A health check of a real server",
    [
        new("type", new EnumShape(["tcp", "http", "dns", "ping", "file", "exec", "udp"]), "Type of probe",
            Required: true),
        new("parameters", new MapShape(Texts.ParameterName, Texts.Value, 0, 20),
            "Parameters of the type. `url` may be a path", "the server's address and port"),
        CheckShapes.Check.Find("interval")! with { Default = "`5s`" },
        CheckShapes.Check.Find("timeout")!,
        CheckShapes.Check.Find("rise")! with { Default = "`2`" },
        CheckShapes.Check.Find("fall")! with { Default = "`3`" },
    ]), 0, 8);

    private static readonly ListShape Hooks = new(new ObjectShape("serverHook",
        "A command that runs on each node that sees a change",
    [
        new("on", EnumShape.Of<ServerTransition>(), "New state", Required: true), RoleShapes.Command, RoleShapes.User,
    ]), 0, 8);

    private static readonly ObjectShape Server = new("realServer", "A backend server of a virtual server",
    [
        new("address", Texts.Argument, "IP address", Required: true),
        new("port", Port, "Port. Only `nat` can change it", "the virtual server's"),
        new("weight", new NumberShape(0, 65535), "Share of the traffic. With `0`, it gets no new clients", "`1`"),
        new("backup", Flag, "Use the server only while the others have no quorum", "`false`"),
        new("forwarding", EnumShape.Of<ForwardingMethod>(), "Forwarding method", "the virtual server's"),
        new("checks", Checks, "Health checks, which must all pass", "the virtual server's, except for a backup"),
        new("hooks", Hooks, "Commands for a change of the server's health"),
    ]);

    public static ObjectShape VirtualServer { get; } = new("virtualServer",
        "A layer-4 service that IPVS balances. It needs either `address` and `port`, or `firewallMark`",
    [
        new("id", Texts.Id, "Unique ID", Required: true),
        new("address", Texts.Argument, "Virtual IP"),
        new("port", Port, "Port. `0` means all ports, and requires `persistence`"),
        new("firewallMark", new NumberShape(1, int.MaxValue), "Mark of the packets to balance"),
        new("protocol", EnumShape.Of<TransportProtocol>(), "Transport protocol", "`tcp`"),
        new("scheduler", new EnumShape(Schedulers), "IPVS scheduler; see ipvsadm(8)", "`wlc`"),
        new("forwarding", EnumShape.Of<ForwardingMethod>(), "Forwarding method", "`nat`"),
        new("persistence", Between(TimeSpan.FromSeconds(1), TimeSpan.FromDays(31)),
            "Time for which a client address stays with its server"),
        new("onePacket", Flag, "Balance each UDP datagram separately", "`false`"),
        new("quiesce", Flag, "Keep a failed server in the table with weight 0, so that its connections stay",
            "`false`"),
        new("quorum", new NumberShape(1, int.MaxValue),
            "Total weight of healthy servers below which backup servers replace them", "`1`"),
        new("checks", Checks, "Health checks of each server, which must all pass", "none"),
        new("hooks", Hooks, "Commands for a change of the quorum"),
        new("servers", new ListShape(Server, 1, MaxRealServers), "Real servers", Required: true),
        RoleShapes.Nodes,
    ]);
}
