using Ha.Core.Model.Safety;
using static Ha.Core.Configuration.Reading.CommonShapes;

namespace Ha.Core.Configuration.Reading;

internal static class FencingShapes
{
    private static readonly ObjectShape Device = new("device", "A fence device",
    [
        new("id", Texts.Id, "Unique device ID", Required: true),
        new("agent", Texts.FenceAgent, "Name of the fence agent, for example `fence_ipmilan`", Required: true),
        new("parameters", Parameters, "Parameters, as defined by the fence agent"),
        new("plugs", new MapShape(Texts.NodeName, Texts.Argument, 1, MembershipView.MaxNodes),
            "Nodes that the device can fence, each mapped to its own plug name or number", Required: true),
        new("timeout", Between(TimeSpan.FromSeconds(1), TimeSpan.FromHours(1)),
            "Time limit of one call of the fence agent", "`60s`"),
        new("delay", Between(TimeSpan.Zero, TimeSpan.FromMinutes(10)),
            "Delay before fencing. If two nodes lose contact, the one whose device has the longer delay survives",
            "`0s`"),
    ]);

    private static readonly ObjectShape Level = new("level", "A fencing level: devices that fence a node together",
    [
        new("node", Texts.NodeName, "Node to fence", Required: true),
        new("index", new NumberShape(1, 9), "Level number (the lowest is tried first)", Required: true),
        new("devices", new ListShape(Texts.Id, 1, 20), "Device IDs, all of which must succeed", Required: true),
    ]);

    private static readonly ObjectShape Watchdog = new("watchdog",
        "The watchdog for self-fencing. Each node must also enable it in ha.cf",
    [
        new("timeout", Between(TimeSpan.FromSeconds(1), TimeSpan.FromHours(1)),
            "Time from the last feed until the watchdog resets the node", Required: true),
        new("resetLatency", Between(TimeSpan.Zero, TimeSpan.FromMinutes(1)),
            "Maximum time for the reset to take effect", "`1s`"),
    ]);

    private static readonly ObjectShape Arbiter = new("arbiter",
        "An etcd service that acts as a tie-breaker. It is used only in two-node clusters",
    [
        new("endpoints", new ListShape(Texts.Endpoint, 1, 9), "Client URLs of etcd, tried in turn", Required: true),
        new("lease", Between(TimeSpan.FromSeconds(1), TimeSpan.FromHours(1)), "Lifetime of a grant", "`10s`"),
        new("ca", Texts.File, "Absolute path, on each node, of the CA certificates that verify etcd",
            "the system CAs"),
        new("certificate", Texts.File, "Absolute path, on each node, of the client certificate. Requires `key`"),
        new("key", Texts.File, "Absolute path, on each node, of the client certificate's private key"),
        new("timeout", Between(TimeSpan.FromMilliseconds(50), TimeSpan.FromMinutes(1)),
            "Time to wait for an endpoint before trying the next one", "derived from `lease`"),
        new("name", Texts.ArbiterName, "Name of this cluster in etcd", "the node names, as in `s1+s2`"),
    ]);

    private static readonly ObjectShape Witness = new("witness",
        "A third machine that acts as a tie-breaker, as `ha-agent witness add` writes it. It is used only in two-node "
            + "clusters",
    [
        new("address", Texts.WitnessAddress, $"Host of the witness, with its UDP port unless it is {WitnessSetup.Port}",
            Required: true),
        new("sharedKey", Texts.WitnessKey, "Secret that authenticates this cluster and the witness to each other",
            Required: true),
        new("lease", Between(TimeSpan.FromSeconds(1), TimeSpan.FromHours(1)), "Lifetime of a grant",
            "`2s`, plus the times of `watchdog`"),
    ]);

    public static ObjectShape Fencing { get; } = new("fencing",
        "Split-brain protection. If fencing is enabled without a watchdog, every node needs a plug on a device",
    [
        new("enabled", Flag, "Enable fencing", "`true` if there are devices"),
        new("action", EnumShape.Of<FencingGoal>(), "Fencing action", "`reboot`"),
        new("startupFencing", Flag, "Fence nodes that have never been seen before starting their resources",
            "`true`"),
        new("devices", new ListShape(Device, 0, 100), "Fence devices"),
        new("levels", new ListShape(Level, 0, 9 * MembershipView.MaxNodes),
            "Fencing levels, which set the order in which devices are tried"),
        new("watchdog", Watchdog, "Watchdog timing, the same for all nodes"),
        new("arbiter", Arbiter, "etcd as the tie-breaker for two nodes"),
        new("witness", Witness, "A witness as the tie-breaker for two nodes. Excludes `arbiter`"),
        new("authorityValidity", Between(TimeSpan.FromMilliseconds(100), TimeSpan.FromMinutes(10)),
            "Time for which a node may act on its last proof of authority, such as its peer's acknowledgment", "`1s`"),
        new("takeoverDelay", Between(TimeSpan.FromMilliseconds(100), TimeSpan.FromHours(1)),
            "Time from the last packet of an unreachable node until it counts as self-fenced. Requires `watchdog`, "
                + "and is validated against `authorityValidity`", "deadtime"),
        new("waitForAll", Flag, "After booting, wait until every node has been seen once",
            "`true` for two nodes with fencing"),
        new("unprotectedTakeover", EnumShape.Of<UnprotectedTakeover>(),
            "Failover policy without fencing or an arbiter. `classic` takes over after deadtime, and `veto` also "
                + "requires a reachable ping node", "`classic`"),
    ]);
}
