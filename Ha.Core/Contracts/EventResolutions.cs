using System.Collections.Frozen;
using static Ha.Core.Contracts.EventKind;

namespace Ha.Core.Contracts;

/// <summary>When a warning or an error no longer applies. The first condition that is met ends it.</summary>
/// <param name="Events">Later events about the same subject that end it.</param>
public sealed record EventResolution(params ImmutableArray<EventKind> Events)
{
    /// <summary>Whether any node can report the end; otherwise only the node that reported the problem can.</summary>
    public bool IsClusterWide { get; init; }

    /// <summary>How long it is listed at most; null: until another condition ends it.</summary>
    public TimeSpan? Lifetime { get; init; }

    /// <summary>Whether the state of the cluster still shows the problem; null: the state does not show it.</summary>
    public Func<ClusterSnapshot, ClusterEvent, bool>? Persists { get; init; }
}

/// <summary>The end of each kind of event. A test checks that no kind is missing.</summary>
public static class EventResolutions
{
    // Not a state: it happened once, or it is reported again while it goes on.
    private static readonly EventResolution Momentary = new() { Lifetime = TimeSpan.FromMinutes(1) };

    // Progress, or the end of another problem: never open, whatever its severity.
    private static readonly EventResolution Immediate = new() { Lifetime = TimeSpan.Zero };

    private static readonly TimeSpan FailureLifetime = TimeSpan.FromMinutes(5);

    /// <summary>All kinds with their ends.</summary>
    public static FrozenDictionary<EventKind, EventResolution> All { get; } = Table()
        .SelectMany(static row => row.Kinds, static (row, kind) => KeyValuePair.Create(kind, row.End))
        .ToDictionary().ToFrozenDictionary();

    /// <summary>The end of a kind; a kind from a newer node counts as momentary.</summary>
    public static EventResolution Of(EventKind kind) => All.GetValueOrDefault(kind, Momentary);

    private static (EventKind[] Kinds, EventResolution End)[] Table() =>
    [
        ([NodeDead, NodePartitioned], new(NodeHeard, NodeRestarted, PartitionHealed, NodeFenced)
        {
            IsClusterWide = true, Persists = static (cluster, problem) => StateOf(cluster, problem) == NodeState.Dead,
        }),
        ([LinkOneWay], new(NodeHeard, NodeRestarted, PartitionHealed, NodeDead) { Persists = LacksNode }),
        ([JoinRefused], new(NodeRestarted) { Persists = LacksNode }),
        ([AuthorityDecided], new(AuthorityDecided) { Persists = LacksNode }),
        ([FencingFailed], new(NodeFenced, EventKind.Fencing) { Persists = HasFencingProblem }),
        ([FencingNeedsAttention, EventKind.Fencing], new(NodeFenced) { Persists = HasFencingProblem }),
        ([LinkDead], new(LinkUp)),
        ([MediumFailed], new(MediumRecovered)),
        ([PingNodeDead], new(PingNodeAnswers)),
        ([NodeIsolated], new(IsolationEnded)),
        ([PeerUnanswered], new(PeerAnswers, NodeRestarted, NodeDead, NodeLeft)),
        ([QuorumLost], new(QuorumRegained)),
        ([ArbiterSilent], new(ArbiterAnswers)),
        ([StorageFailed], new(StorageRecovered)),
        ([ShortageBegan], new(ShortageEnded)),
        ([InterfaceLost, InterfaceFlapping], new(InterfaceRecovered)),
        ([ConfigurationWarning], new(ConfigurationMended)
        {
            // What a node lacks for a submitted configuration is checked only once.
            Persists = static (cluster, problem) => problem.Data.ContainsKey(ServiceFinding.EventKey)
                ? HasResource(cluster, problem)
                : problem.Subject != "configuration" || cluster.TakenAt - problem.At < FailureLifetime,
        }),
        ([ConfigurationRefused], new(ConfigurationAdopted) { Lifetime = FailureLifetime }),
        ([ConfigurationConflict], new(ConfigurationAgreed) { IsClusterWide = true }),
        ([FilesDiffer], new(FilesAgree) { IsClusterWide = true }),
        ([ServiceConfigurationBroken], new(ServiceConfigurationRepaired) { Persists = HasResource }),
        ([ConditionAwaited], new(ConditionMet) { Persists = HasResource }),
        ([ConfigurationDrift], new(ConfigurationDriftEnded, ConfigurationDrift)
        {
            IsClusterWide = true,
            Persists = static (cluster, problem) => ResourceOf(cluster, problem)?.ConfigurationDrift is not null,
        }),
        ([GroupStopped, GroupFailed, GroupConflict, GroupBlocked, GroupTriedAgain], new(GroupActive)
        {
            IsClusterWide = true,
            Persists = static (cluster, problem) => cluster.Groups.Any(group =>
                group.Id == problem.Subject && group is not { State: GroupState.Active, NextTry: null }),
        }),
        ([OperationFailed, ResourceDisturbed, AddressLost], new(AddressRestored)
        {
            Lifetime = FailureLifetime,
            Persists = static (cluster, problem) =>
                StateOnReporter(cluster, problem) is not (null or ResourceState.Started),
        }),
        ([AddressUnconfirmed], new(AddressConfirmed)
        {
            Persists = static (cluster, problem) => StateOnReporter(cluster, problem) == ResourceState.Started,
        }),
        ([CheckFailed, CheckFlapping], new(CheckRecovered)
        {
            Persists = static (cluster, problem) => cluster.Checks.Any(check => check.Id == problem.Subject),
        }),
        ([AddressConflict], Momentary with { Persists = HasDuplicate }),
        ([CheckOverruled], new(CheckOverruled) { IsClusterWide = true, Persists = RunsWithFailedCheck }),
        ([
            LoopStalled, LinkLate, NodeLate, NodeStatus, DuplicateNode, AuthenticationFailed, ReplayRejected,
            PacketsLost, MalformedPacket, AuthorityLost, CommandFailed, CommandRefused, HookFailed, VrrpChanged,
            HooksLeftOut, EarlyTakeover, EarlyTakeoverSuspended,
            ProgramEnded, AddressStray, AddressRestored, NetworkChanged, ClientsTold, ClientsDrained,
            ArbiterDistrusted, ServerIntentFailed, AgentStopped, DrillEnded,
        ], Momentary),
        ([
            EarlyTakeoverEnded,
            AgentStarted, AgentStopping, ConfigurationMended, LinkUp, MediumRecovered, PingNodeAnswers, NodeHeard,
            NodeLeft, NodeRestarted, PartitionHealed, IsolationEnded, PeerAnswers, ViewInstalled, TransitionStarted,
            TransitionCompleted, TransitionAborted, GroupActive, OperationDone, ResourceProbed, CommandReceived,
            CommandSucceeded, StorageRecovered, ShortageEnded, HooksDone, InterfaceRecovered, AddressConfirmed,
            QuorumRegained, ArbiterAnswers, NodeFenced, ConfigurationAdopted, ConfigurationAgreed, FilesAgree,
            ServiceConfigurationRepaired, ConfigurationDriftEnded, ServerIntentEnded, MaintenanceEnded, StandbyEnded,
            ServiceReloaded, ConditionMet, CheckRecovered, DrillBegan,
        ], Immediate),
    ];

    private static NodeState? StateOf(ClusterSnapshot cluster, ClusterEvent problem) =>
        cluster.Nodes.FirstOrDefault(node => node.Name == problem.Subject)?.State;

    private static bool LacksNode(ClusterSnapshot cluster, ClusterEvent problem) =>
        cluster.Nodes.Any(static node => node.State != NodeState.Online);

    private static bool HasFencingProblem(ClusterSnapshot cluster, ClusterEvent problem) => LacksNode(cluster, problem)
        || (cluster.Fencing is { } fencing && (fencing.Devices.Any(static device => !device.Answers)
            || fencing.Nodes.Any(static node => node.IsFrozen || node.IsQuarantined)));

    private static ResourceSnapshot? ResourceOf(ClusterSnapshot cluster, ClusterEvent problem) => cluster.Groups
        .SelectMany(static group => group.Resources).FirstOrDefault(resource => resource.Id == problem.Subject);

    private static bool HasResource(ClusterSnapshot cluster, ClusterEvent problem) =>
        ResourceOf(cluster, problem) is not null;

    private static ResourceState? StateOnReporter(ClusterSnapshot cluster, ClusterEvent problem) =>
        ResourceOf(cluster, problem)?.Nodes.FirstOrDefault(there => there.Node == problem.Node)?.State;

    // The duplicate is confirmed a few seconds after the event.
    private static bool HasDuplicate(ClusterSnapshot cluster, ClusterEvent problem) =>
        cluster.TakenAt - problem.At < TimeSpan.FromSeconds(3)
        || cluster.Duplicates.Any(duplicate => duplicate.Resource == problem.Subject);

    private static bool RunsWithFailedCheck(ClusterSnapshot cluster, ClusterEvent problem) =>
        cluster.Groups.FirstOrDefault(group => group.Id == problem.Subject) is { } overruled
        && cluster.Checks.Any(check => check.Nodes.Any(there => overruled.ActiveOn.Contains(there.Node)
            && there.State is CheckState.Unhealthy or CheckState.Recovering or CheckState.Flapping));
}
