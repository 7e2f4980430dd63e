using static Ha.Core.Configuration.Reading.CommonShapes;

namespace Ha.Core.Configuration.Reading;

internal static class BgpShapes
{
    private static readonly NumberShape AsNumber = new(1, uint.MaxValue - 1);

    // TCP-MD5 takes 80 bytes. BIRD's strings have no escapes, and FRR's no spaces.
    private static readonly TextShape Password = new("a valid BGP password",
        "use up to 80 ASCII characters other than spaces, `\"` and `\\`", @"^[!#-\[\]-~]+$", 80,
        static text => text.Length > 0 && text.All(static c => c is > ' ' and <= '~' and not '"' and not '\\'));

    private static readonly ObjectShape Neighbor = new("bgpNeighbor", "A router that learns the routed virtual IPs",
    [
        new("address", Texts.Argument, "Its IPv4 or IPv6 address", Required: true),
        new("as", AsNumber, "Its AS number", Required: true),
        RoleShapes.Nodes with { Meaning = "Nodes that have a session with it" },
        new("multihop", new NumberShape(1, 255), "Maximum number of hops to it. Such a session has no BFD",
            "directly connected"),
        new("password", Password, "TCP-MD5 password"),
    ]);

    public static ObjectShape Bgp { get; } = new("bgp", "The BGP sessions that announce the virtual IPs on `lo`",
    [
        new("localAs", AsNumber, "The AS number of the nodes", Required: true),
        new("neighbors", new ListShape(Neighbor, 1, 64), "Routers", Required: true),
        new("bfd", Flag, "Offer BFD. A router without it still gets a session", "`true`"),
        new("bfdInterval", Between(TimeSpan.FromMilliseconds(10), TimeSpan.FromSeconds(10)),
            "Time between BFD packets. Three missing ones end the session", "`100ms`"),
        new("holdTime", Between(TimeSpan.FromSeconds(3), TimeSpan.FromHours(1)), "BGP hold time", "`9s`"),
    ]);
}
