using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Configuration.Reading.CommonShapes;

namespace Ha.Core.Configuration.Reading;

/// <summary>The types, bounds and descriptions of all fields. Rules that span fields are checked later.</summary>
internal static class DocumentShapes
{
    public const int MaxResources = 2000;
    public const int MaxConstraints = 2000;

    private static readonly ScoreShape UnsignedScore = new(CanBeNegative: false);
    private static readonly DurationShape Timeout = Between(TimeSpan.FromMilliseconds(100), TimeSpan.FromDays(1));

    private static readonly ObjectShape Version = new("version", "The version of the configuration, `epoch.update`",
    [
        new("epoch", new NumberShape(0, 1L << 52), "Counter of changes made by operators", Required: true),
        new("update", new NumberShape(0, 1L << 52), "Counter of changes made by the cluster", Required: true),
    ]);

    private static readonly ObjectShape Copy = new("backupCopy", "The encryption and the copies of scheduled backups",
    [
        new("passphrase", Texts.Argument, "Passphrase of the archives, at least 12 characters", Required: true),
        new("command", Texts.Argument,
            "Executable and arguments that each node runs for each archive. `{file}` stands for its path", "no copy"),
    ]);

    private static readonly ObjectShape Acknowledgement = new("acknowledgement",
        "A finding of `ha-agent doctor` that is intended",
    [
        new("id", Texts.Id, "ID of the finding", Required: true),
        new("reason", Texts.Value, "Why it is intended"),
    ]);

    private static readonly ObjectShape Options = new("options", "Settings that apply to the whole cluster",
    [
        new("noQuorumPolicy", EnumShape.Of<NoQuorumPolicy>(),
            "Action of a partition without quorum. `stop` stops all resources, and `freeze` starts none", "`stop`"),
        new("symmetricCluster", Flag, "Allow resources on nodes that no location constraint names", "`true`"),
        new("maintenanceMode", Flag, "Suspend starts, stops and monitoring on all nodes", "`false`"),
        new("stopAllResources", Flag, "Stop every resource", "`false`"),
        new("startFailureIsFatal", Flag, "Ban a resource from a node after one failed start", "`true`"),
        new("stopOrphanResources", Flag, "Stop resources that are no longer configured", "`true`"),
        new("stopOrphanActions", Flag, "Cancel monitors that are no longer configured", "`true`"),
        new("startupProbes", Flag, "Probe a joining node for running resources", "`true`"),
        new("failback", Flag, "Move resources back to their preferred node. With `false`, they stay where they are. "
            + "Cannot be combined with `resourceDefaults.stickiness`", "`stickiness` decides"),
        new("recheckInterval", Between(TimeSpan.FromSeconds(1), TimeSpan.FromDays(1)),
            "Maximum time between evaluations of date rules and failure expiry", "`15min`"),
        new("batchLimit", new NumberShape(1, 1000), "Maximum number of concurrent actions in the cluster", "`30`"),
        new(SyslogTarget.Option, new TextShape("a syslog server", SyslogTarget.Advice, "^(tcp|udp)://[!-~]+$", 270,
                static text => SyslogTarget.TryParse(text) is not null),
            "Syslog server to which each node forwards its request log as JSON: `tcp://HOST[:PORT]` or "
            + "`udp://HOST[:PORT]`", "off"),
        new("backupInterval", Between(TimeSpan.FromMinutes(1), TimeSpan.FromDays(30)),
            "Time between the backups that each node writes to its own disk", "off"),
        new("backupRetention", new NumberShape(1, 1000), "Number of these backups that each node keeps", "`7`"),
        new("backupCopy", Copy, "Encrypt these backups, and copy them elsewhere", "off"),
        new("stallTolerance", Between(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1)),
            "Time for which a node with a silent agent keeps its resources while its host and services respond. It "
            + "applies to two nodes without fencing, a watchdog or an arbiter", "off"),
        new("earlyTakeover", Between(TimeSpan.FromMilliseconds(10), TimeSpan.FromSeconds(10)),
            "Silence of a node's host and agent after which its peer takes the virtual IPs for new connections. It "
            + "does not apply with fencing, a watchdog or etcd. With a witness or a third node, it is at least 300ms",
            "off"),
    ]);

    private static readonly ObjectShape Node = new("node",
        "The settings of one node. An unlisted node has the defaults and no attributes",
    [
        new("name", Texts.NodeName, "Name of the node in ha.cf", Required: true),
        new("attributes", new MapShape(Texts.AttributeName, Texts.Value, 0, 200),
            "Node attributes for use in rules and scores"),
        new("standby", Flag, "Run no resources on this node", "`false`"),
        new("maintenance", Flag, "Suspend starts, stops and monitoring on this node", "`false`"),
        new("votes", new NumberShape(0, Quorum.MaxVotes), "Number of quorum votes", "`1`"),
    ]);

    private static readonly ObjectShape Meta = new("meta",
        "Meta attributes, which control how the cluster manages a resource. A resource inherits omitted fields from "
            + "its group, then its clone, then `resourceDefaults`",
    [
        new("priority", SignedScore, "Priority. If not all resources can run, lower priorities yield", "`0`"),
        new("stickiness", UnsignedScore, "Score for staying on the current node", "`0`; `1` for clone instances"),
        new("failbackDelay", Between(TimeSpan.Zero, TimeSpan.FromDays(1)),
            "Time for which another node must have the higher score before the resource leaves a node that can still "
            + "run it"),
        new("migrationThreshold", UnsignedScore,
            "Number of failures that bans the resource from a node. `0` means never", "`INFINITY`"),
        new("failureTimeout", Between(TimeSpan.Zero, DurationText.Max),
            "Time until failures expire. It should exceed the longest operation timeout. `0s` means never", "`0s`"),
        new("whenNoNodeIsLeft", EnumShape.Of<LastResort>(),
            "Action after the resource has failed on every remaining node: retry, or wait as Pacemaker does",
            "`tryAgain`"),
        new("targetRole", EnumShape.Of<ResourceTarget>(), "Desired state of the resource", "`started`"),
        new("isManaged", Flag, "Let the cluster start and stop the resource. With `false`, it is only monitored",
            "`true`"),
        new("maintenance", Flag, "Suspend starts, stops and monitoring of the resource", "`false`"),
        new("multipleActive", EnumShape.Of<MultipleActivePolicy>(),
            "Action if the resource is active on several nodes. `stopStart` stops it everywhere and starts it on one "
                + "node, `stopOnly` leaves it stopped, `block` waits for an operator, and `stopUnexpected` keeps it "
                + "running only on the expected node", "`stopStart`"),
        new("critical", Flag, "Allow a failure of this resource to move colocated resources", "`true`"),
        new("requires", EnumShape.Of<ResourceRequirement>(), "Precondition for starting the resource",
            "`fencing` if enabled, otherwise `quorum`"),
    ]);

    private static readonly ObjectShape OperationDefaults = new("operationDefaults",
        "Settings for operations that do not specify their own",
    [
        new("timeout", Timeout, "Time limit of an operation"),
        new("onFail", EnumShape.Of<FailurePolicy>(), "Action if an operation fails"),
    ]);

    private static readonly ObjectShape Operation = new("operation",
        "The settings of one resource operation. `interval`, `enabled`, `role` and `depth` apply only to monitors",
    [
        new("name", EnumShape.Of<OperationName>(), "Name of the operation", Required: true),
        new("interval", Between(TimeSpan.FromMilliseconds(100), TimeSpan.FromDays(1)),
            "Time from the end of one monitor to the start of the next", "`10s`"),
        new("timeout", Timeout, "Time limit of the operation",
            "`60s` for start and stop, `20s` for probe, the probe's timeout for monitor"),
        new("onFail", EnumShape.Of<FailurePolicy>(),
            "Action if the operation fails. With `standby`, the node runs no resources until the failure is cleared. "
                + "A stop allows only `fence`, `block` and `ignore`",
            "`restart`; for stop, `fence` if fencing is enabled, otherwise `block`"),
        new("enabled", Flag, "Run this monitor", "`true`"),
        new("role", EnumShape.Of<ResourceTarget>(),
            "Nodes to monitor: those where the resource runs (`started`) or must not run (`stopped`)", "`started`"),
        new("depth", new NumberShape(0, 1000), "Check level, passed to the agent as `OCF_CHECK_LEVEL`", "`0`"),
    ]);

    private static readonly ObjectShape Resource = new("resource",
        "A service, virtual IP or other resource that the cluster starts, stops and monitors",
    [
        new("id", Texts.Id, "Unique resource ID", Required: true),
        new("type", Texts.Agent, "Resource agent, for example `builtin:vip` or `ocf:heartbeat:Filesystem`",
            Required: true),
        new("parameters", Parameters, "Parameters, as defined by the resource agent"),
        new("arguments", new ListShape(Texts.Argument, 0, 50),
            "Arguments passed to a `heartbeat` or `exec` script before the action"),
        new("meta", Meta, "Meta attributes of the resource"),
        new("operations", new ListShape(Operation, 0, 50),
            "Operations with non-default settings. To disable monitoring, add a monitor with `\"enabled\": false`",
            "a monitor every 10 s"),
        new("safeWithoutFencing", Flag,
            "State that this storage needs no fencing, for example because each node has its own disk", "`false`"),
    ]);

    private static readonly ObjectShape Group = new("group",
        "Resources that run on one node, start in order and stop in reverse order",
    [
        new("id", Texts.Id, "Unique ID, or the ID of the first member, which then refers to the group",
            Required: true),
        new("members", new ListShape(Texts.Id, 1, 200), "Resource IDs in start order", Required: true),
        new("meta", Meta, "Meta attributes of the group, inherited by its members"),
    ]);

    private static readonly ObjectShape Clone = new("clone", "Instances of a resource or group on several nodes",
    [
        new("id", Texts.Id, "Unique ID", Required: true),
        new("resource", Texts.Id, "Resource or group to clone", Required: true),
        new("cloneMax", new NumberShape(1, 1024), "Number of instances in the cluster", "the number of nodes"),
        new("cloneNodeMax", new NumberShape(1, 1024),
            "Maximum number of instances on one node. More than one requires `globallyUnique`", "`1`"),
        new("globallyUnique", Flag, "Treat instances as distinct rather than interchangeable", "`false`"),
        new("interleave", Flag, "Apply order constraints only to the instance on the same node", "`false`"),
        new("meta", Meta, "Meta attributes of the clone"),
    ]);

    public static ObjectShape Document { get; } = new("document",
        "The cluster configuration. Every section is optional",
    [
        new("version", Version, "Version of the configuration, set by the cluster"),
        new("options", Options, "Cluster-wide options"),
        new("nodes", new ListShape(Node, 0, MembershipView.MaxNodes), "Node attributes and states"),
        new("resourceDefaults", Meta, "Default meta attributes for all resources"),
        new("operationDefaults", OperationDefaults, "Default settings for all operations"),
        new("resources", new ListShape(Resource, 0, MaxResources),
            "Resources. In a placement tie, the resource listed first is placed first"),
        new("groups", new ListShape(Group, 0, MaxResources), "Groups. A resource belongs to at most one"),
        new("clones", new ListShape(Clone, 0, MaxResources), "Clones. A resource belongs to at most one"),
        new("locations", new ListShape(ConstraintShapes.Location, 0, MaxConstraints), "Location constraints"),
        new("colocations", new ListShape(ConstraintShapes.Colocation, 0, MaxConstraints), "Colocation constraints"),
        new("orders", new ListShape(ConstraintShapes.Order, 0, MaxConstraints), "Order constraints"),
        new("fencing", FencingShapes.Fencing, "Fencing and other split-brain protection"),
        new("checks", new ListShape(CheckShapes.Check, 0, CheckShapes.MaxChecks), "Health checks"),
        new("services", new ListShape(ServiceShapes.Service, 0, ServiceShapes.MaxServices), "Load-balanced services"),
        new("accessLists", new ListShape(ServiceShapes.AccessList, 0, 100), "Access lists that services share"),
        new("virtualServers",
            new ListShape(VirtualServerShapes.VirtualServer, 0, VirtualServerShapes.MaxVirtualServers),
            "Layer-4 services"),
        new("roleHooks", new ListShape(RoleShapes.Hook, 0, RoleShapes.MaxHooks),
            "Role hooks, in the order of execution"),
        new("vrrp", RoleShapes.Vrrp, "VRRP bridge, written by `ha-agent setup --from-keepalived`"),
        new("bgp", BgpShapes.Bgp, "BGP sessions for routed virtual IPs"),
        new("acknowledgements", new ListShape(Acknowledgement, 0, AcknowledgedFinding.MaxCount),
            "Findings and configuration warnings that are intended"),
    ]);

    /// <summary>The document with the section that only the cluster writes, and that the schema omits.</summary>
    public static ObjectShape Stored { get; } = Document with
    {
        Members = Document.Members.Add(new("conflicts", new ListShape(
            new ObjectShape("conflict", "A version of an object that a merge could not put into use",
            [
                new("name", Texts.Argument, "Name of the object", Required: true),
                new("node", Texts.Id, "Node that had this version", Required: true),
                new("inUse", Texts.Id, "Node whose version is in use", Required: true),
                new("value", Texts.Argument with { MaxLength = ConfigurationReader.MaxBytes }, "The object as JSON"),
            ]), 0, MaxResources), "Open conflicts")),
    };
}
