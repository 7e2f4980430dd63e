using Ha.Core.Catalog;
using static Ha.Core.Catalog.GuaranteeMessages;
using static Ha.Core.Catalog.NodeMessages;
using static Ha.Core.Catalog.PlacementMessages;
using static Ha.Core.Catalog.TransitionMessages;

namespace Ha.Web.Tests;

/// <summary>The reference cluster as its nodes would describe it.</summary>
internal static class SampleCluster
{
    public const string StandbyTitle = "put s1 in standby";

    public static readonly DateTimeOffset Then = new(2026, 11, 22, 12, 0, 0, TimeSpan.Zero);

    public static readonly Message NodeBack = NodeBackAfterRestart("s1", 7);

    public static readonly Message NodeLost =
        NodeUnreachable("s1", NodeDeadtimeExpired(["eth0"], TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(30)));

    public static readonly Message StartFailure = CommandResultMessages.CommandResultTargetFailed(
        "s2", "haproxy", "start of haproxy failed: haproxy start exited with 1");

    /// <summary>What a placement reason says about a node.</summary>
    public static Message Reason(NodeReasonKind kind) =>
        NodeReasonMessages.PlacementNodeReason(kind, "", "", 0, 0, null);

    public static ClusterSnapshot AtRest(string writtenBy = "s1", DateTimeOffset? takenAt = null)
    {
        var now = takenAt ?? Then;
        return new ClusterSnapshot
        {
            Version = 42,
            Node = writtenBy,
            Generation = 7,
            Cluster = "web-cluster",
            TakenAt = now,
            View = new ViewSnapshot("3.s1", "s1", ["s1", "s2"]),
            Promise = Guarantee(GuaranteeUnprotected(), [GuaranteeLimitSplitBrain()]).Text,
            Nodes = [Node("s1", writtenBy, now), Node("s2", writtenBy, now)],
            Groups = [Group("s1", now)],
            Operations = [],
            Warnings = ["authkeys: md5 with a short key can be guessed; use 'sha256' with 32 characters or more."],
        };
    }

    public static NodeSnapshot Node(string name, string writtenBy, DateTimeOffset now)
    {
        var isLocal = name == writtenBy;
        return new NodeSnapshot
        {
            Name = name,
            State = NodeState.Online,
            Mode = NodeMode.Active,
            IsLocal = isLocal,
            IsCoordinator = name == "s1",
            Product = NodeProduct.HaAppliance,
            HeartbeatStatus = "active",
            Generation = 7,
            DeadtimeMs = 30_000,
            LastHeardAt = isLocal ? null : now.AddSeconds(-1),
            Reason = "",
            Links = isLocal ? [] : [Link($"ucast eth0 192.168.1.{(name == "s1" ? 202 : 203)}", LinkState.Up, now)],
        };
    }

    public static LinkSnapshot Link(string medium, LinkState state, DateTimeOffset now) =>
        new() { Medium = medium, State = state, LastHeardAt = now.AddSeconds(-1), PacketsReceived = 1234 };

    public static GroupSnapshot Group(string holder, DateTimeOffset now) => new()
    {
        Id = "192.168.1.100/24/eth0:0",
        PreferredNode = "s1",
        State = GroupState.Active,
        ActiveOn = [holder],
        PlacedOn = holder,
        Since = now.AddHours(-76),
        Reason = holder == "s1"
            ? PlacementFavored("s1", [Reason(NodeReasonKind.Preferred)]).Text
            : PlacementOnlyEligibleNode("s2", [PlacementExcluded("s1", [Reason(NodeReasonKind.Standby)])]).Text,
        Resources =
        [
            new ResourceSnapshot
            {
                Id = "192.168.1.100/24/eth0:0",
                Type = "builtin:vip",
                Vip = new VipSnapshot("192.168.1.100", 24, "eth0", "eth0:0"),
                Nodes = On(holder),
            },
            new ResourceSnapshot { Id = "haproxy", Type = "heartbeat:haproxy", Nodes = On(holder) },
        ],
    };

    /// <summary>Everything at once: a one-way peer, two owners, an operation and a transition under way.</summary>
    public static ClusterSnapshot Troubled(DateTimeOffset now)
    {
        var cluster = AtRest("s1", now);
        var peer = cluster.Nodes[1] with
        {
            State = NodeState.HalfConnected,
            Reason = NodeOneWayReason("s1", NodeNetworkOneWay()).Text,
            Links =
            [
                Link("ucast eth0 192.168.1.203", LinkState.OneWay, now),
                Link("bcast eth1", LinkState.Dead, now),
            ],
        };
        var conflict = cluster.Groups[0] with
        {
            State = GroupState.Conflict, ActiveOn = ["s1", "s2"],
        };
        return cluster with
        {
            Nodes = [cluster.Nodes[0], peer],
            Groups = [conflict],
            Operations = [Operation("op-9", CommandState.Running, now)],
            Transition = new TransitionSnapshot(
                "3.s1/13", MembershipMessages.MembershipGrewCause(["s2"]).Description.Text,
                [new("s2", "haproxy", OperationKind.Stop, StepState.Running)]),
        };
    }

    /// <summary>s1 receives no heartbeats from s2, which also responds for the virtual IP.</summary>
    public static ClusterSnapshot SplitBrain(DateTimeOffset now)
    {
        var cluster = AtRest("s1", now);
        return cluster with
        {
            Nodes = [cluster.Nodes[0], cluster.Nodes[1] with { State = NodeState.Dead, MayStillServe = true }],
            Duplicates = [new("s1", cluster.Groups[0].Resources[0].Id, "192.168.1.100", "02:00:00:00:00:02", "s2")],
        };
    }

    /// <summary>Clients of the address have stayed connected to a node that it has left.</summary>
    public static ClusterSnapshot WithClientsLeft(this ClusterSnapshot cluster, string node, ClientDrain left) =>
        cluster with
        {
            Groups = [.. cluster.Groups.Select(group => group with
            {
                Resources = [.. group.Resources.Select(resource => resource.Vip is null ? resource : resource with
                {
                    Nodes = [.. resource.Nodes.Select(on => on.Node == node ? on with { Drain = left } : on)],
                })],
            })],
        };

    private static ImmutableArray<ResourceOnNode> On(string holder) =>
    [
        .. new[] { "s1", "s2" }.Select(node =>
            new ResourceOnNode(node, node == holder ? ResourceState.Started : ResourceState.Stopped, "")),
    ];

    /// <summary>The picture after <paramref name="node"/> went to standby.</summary>
    public static ClusterSnapshot WithStandby(this ClusterSnapshot cluster, string node, string takenOverBy) =>
        cluster with
    {
        Version = cluster.Version + 10,
        Nodes = [.. cluster.Nodes.Select(one => one.Name == node ? one with { Mode = NodeMode.Standby } : one)],
        Groups = [Group(takenOverBy, cluster.TakenAt) with { Since = cluster.TakenAt }],
    };

    /// <summary>Two hours ago somebody began to work on it, and nobody has ended it since.</summary>
    public static ClusterSnapshot InMaintenance(DateTimeOffset now) => AtRest("s1", now) with
    {
        Maintenance = true,
        Operations =
        [
            Operation("op-1", CommandState.Succeeded, now.AddMinutes(-124.5), "start maintenance mode",
                "new disks") with
            {
                Kind = CommandKind.Maintenance,
                Actor = "alice",
                Command = new OperatorCommand
                {
                    Id = "op-1", Kind = CommandKind.Maintenance, Enabled = true, Actor = "alice",
                },
            },
        ],
    };

    /// <summary>What a node says of the configuration of its HAProxy.</summary>
    public static ClusterSnapshot WithHaproxy(
        this ClusterSnapshot cluster, string node, ServiceConfiguration configuration) => cluster with
    {
        Groups =
        [
            .. cluster.Groups.Select(group => group with
            {
                Resources =
                [
                    .. group.Resources.Select(one => one.Id != "haproxy" ? one : one with
                    {
                        Type = "builtin:haproxy",
                        Nodes = [.. one.Nodes.Select(on =>
                            on.Node == node ? on with { Configuration = configuration } : on)],
                    }),
                ],
            }),
        ],
    };

    public static CommandSnapshot Operation(
        string id, CommandState state, DateTimeOffset now, string title = StandbyTitle,
        string reason = "patching") => new()
    {
        Id = id,
        Kind = CommandKind.Standby,
        Title = title,
        State = state,
        Actor = "operator",
        Reason = reason,
        RequestedAt = now,
        FinishedAt = state is CommandState.Succeeded or CommandState.Failed ? now.AddMilliseconds(120) : null,
        Detail = state == CommandState.Failed ? StartFailure.Text : "",
        Steps =
        [
            new CommandStep("stop haproxy on s1", StepState.Succeeded, now, now.AddMilliseconds(40), ""),
            new CommandStep("stop 192.168.1.100 on s1", StepState.Running, now.AddMilliseconds(40), null, ""),
            new CommandStep("start 192.168.1.100 on s2", StepState.Pending, now, null, ""),
        ],
    };

    public static ClusterEvent Event(
        int number, string text, EventSeverity severity = EventSeverity.Info, DateTimeOffset? at = null,
        EventKind kind = EventKind.GroupActive, string node = "s1", string subject = "192.168.1.100/24/eth0:0") => new()
    {
        Id = $"{node}/7/{number}",
        Node = node,
        At = at ?? Then.AddSeconds(number),
        MonotonicMicroseconds = number,
        Kind = kind,
        Severity = severity,
        Subject = subject,
        Sentence = text,
    };

    /// <summary>An event of a current node, with the code and the facts of its message.</summary>
    public static ClusterEvent Event(
        int number, Message message, EventSeverity severity = EventSeverity.Info, DateTimeOffset? at = null,
        EventKind kind = EventKind.GroupActive, string node = "s1", string subject = "192.168.1.100/24/eth0:0") =>
        Event(number, message.Text, severity, at, kind, node, subject) with { Data = message.ToEventData(null) };

    /// <summary>The event of a group that has become active on a node.</summary>
    public static ClusterEvent GroupActive(
        int number, string node, DateTimeOffset? at = null, string group = "192.168.1.100/24/eth0:0") =>
        Event(number, GroupStateMessages.GroupActive(group, [node]), at: at, node: node, subject: group);

    /// <summary>An event that the event list hides by default.</summary>
    public static ClusterEvent Routine(int number) =>
        Event(number, TransitionCompleted(TimeSpan.FromMilliseconds(120), 4), kind: EventKind.TransitionCompleted);

    public static ImmutableArray<ClusterEvent> SampleEvents(DateTimeOffset now) =>
    [
        GroupActive(9, "s1", now.AddMinutes(-2)),
        Event(8,
            TransitionStarted(MoveKind.Failback, [TransitionMoves(["192.168.1.100/24/eth0:0"], ["s2"], ["s1"])],
                Message.None),
            EventSeverity.Info, now.AddMinutes(-2).AddMilliseconds(-120), EventKind.TransitionStarted),
        Event(7, NodeBack, EventSeverity.Info, now.AddMinutes(-3), EventKind.NodeRestarted, "s2", "s1"),
        GroupActive(6, "s2", now.AddMinutes(-4).AddMilliseconds(360)),
        Event(5, NodeLost, EventSeverity.Error, now.AddMinutes(-4).AddMilliseconds(-40), EventKind.NodeDead, "s2",
            "s1"),
        Event(4, NodeHeartbeatLate("s1", TimeSpan.FromSeconds(10.1), TimeSpan.FromSeconds(10)), EventSeverity.Warning,
            now.AddMinutes(-5), EventKind.NodeLate, "s2", "s1"),
        Event(3, MembershipMessages.MembershipChanged(["s1", "s2"], "s1"), EventSeverity.Info, now.AddHours(-3),
            EventKind.ViewInstalled),
        Event(2, LifecycleMessages.AgentStarted("s1", 7, 2, 1, GuaranteeUnprotected().Text), EventSeverity.Info,
            now.AddHours(-3), EventKind.AgentStarted, "s1", "s1"),
    ];
}
