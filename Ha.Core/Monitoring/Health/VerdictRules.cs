using static Ha.Core.Catalog.ClusterHealthMessages;
using static Ha.Core.Catalog.RemedyMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>
/// Computes cluster health from a snapshot. <c>ha-agent status</c>, the REST API and the dashboard all use this pure
/// function, so they agree.
/// </summary>
public static class VerdictRules
{
    public static readonly TimeSpan Stale = TimeSpan.FromSeconds(3);

    /// <param name="now">The current time, by the clock of the snapshot's node.</param>
    public static ClusterVerdict Of(ClusterSnapshot cluster, DateTimeOffset now)
    {
        var problems = new List<VerdictProblem>();
        Freshness(problems, cluster, now - cluster.TakenAt);
        Maintenance(problems, cluster);
        problems.AddRange(ClientProblems.Duplicates(cluster));
        var conditions = cluster.Groups
            .Where(group => cluster.ServiceProbes.Any(probe => probe.Group == group.Id))
            .Select(group => (Group: group, Condition: ServiceCondition.Of(cluster, group))).ToList();
        // A node that drops new connections also finds its healthy servers down.
        var hostFaults = conditions.Where(static of => of.Condition.IsOfHost).Select(static of => of.Condition.Fault!)
            .DistinctBy(static fault => fault.Id).ToList();
        var backends = new BackendProblems(cluster);
        bool IsGenuine(VerdictProblem? backend) => !hostFaults.Exists(fault => fault.Node == backend?.Node);
        problems.AddRange(cluster.Groups.Select(group => Service(cluster, group))
            .Append(ClientProblems.Isolation(cluster)).Concat(hostFaults)
            .Concat(backends.Empty().Where(IsGenuine))
            .Concat(cluster.Checks.Select(check => ClientProblems.Check(cluster, check))).OfType<VerdictProblem>());
        foreach (var (group, condition) in conditions) Probes(problems, cluster, group, condition);
        problems.AddRange(MissingRoutes.OfOwners(cluster));
        Configuration(problems, cluster);
        problems.AddRange(FindingProblems.Of(cluster)
            .Where(found => !hostFaults.Exists(fault => fault.Id == found.Id)));
        foreach (var outage in cluster.View is null ? [] : cluster.Outages) Outage(problems, cluster, outage);
        foreach (var group in cluster.Groups) Restart(problems, group);
        problems.AddRange(cluster.Nodes.Where(static node => node.Product == NodeProduct.Keepalived).Select(Bridge));
        AbsentNodes(problems, cluster, reported: Redundancy.Check(problems, cluster));
        problems.AddRange(backends.DownServers().Where(IsGenuine));
        problems.AddRange(cluster.Nodes.Where(static node =>
            node is { State: NodeState.Online, ClockOffsetSeconds: not null }).Select(node => Clock(cluster, node)));
        problems.AddRange(cluster.Nodes.Where(static node =>
            node is { State: NodeState.Online, HostRespondedAt: not null, SilentSince: null }).Select(Stall));
        problems.AddRange(cluster.Nodes.Where(static node =>
            node is { State: NodeState.Online, SilentSince: not null }).Select(Silence));
        problems.AddRange(CopyProblems.OfOtherMachines(cluster));
        Devices(problems, cluster);
        if (cluster.Arbiter is { UnreachableFrom.IsEmpty: false } arbiter) problems.Add(Arbiter(cluster, arbiter));
        problems.AddRange(AlertProblems.Of(cluster));
        Standstill.Revise(problems, cluster);
        // First, because it explains the problems of the missing peer.
        problems.InsertRange(0, OtherKeys(cluster));
        if (cluster.Groups.IsEmpty && problems.Count == 0)
        {
            problems.Add(
                Problems.Warning("cluster", HealthNoResources(), RemedyAddResource()) with { Topic = "resources" });
        }

        var starts = cluster.ProblemStarts.ToLookup(static start => start.Id);
        ImmutableArray<VerdictProblem> sorted =
        [
            .. problems.Distinct().OrderByDescending(Rank).Select(problem =>
                starts[problem.Id!].FirstOrDefault() is not { } start ? problem : problem with
                {
                    Since = start.Since, Incident = start.Incident, IsPlanned = problem.IsPlanned || start.IsPlanned,
                }),
        ];
        return new(sorted.IsEmpty ? VerdictLevel.Well : sorted[0].Level, Summary(cluster, sorted), sorted)
        {
            Services = ServiceStates.Of(
                cluster, isStale: now - cluster.TakenAt > Stale || Standstill.IsMinority(cluster)),
        };
    }

    // Stale state puts every other problem in doubt, but one group's unknown state must not hide another's outage.
    private static int Rank(VerdictProblem problem) => problem.Level switch
    {
        VerdictLevel.Unknown when problem.Group is null => 3,
        VerdictLevel.Down => 2,
        VerdictLevel.Unknown => 1,
        VerdictLevel.Warning or VerdictLevel.Well => 0,
    };

    private static VerdictProblem Bridge(NodeSnapshot peer) => Problems.Warning(
        peer.Name, VrrpMessages.HealthVrrpBridge(peer.Name), VrrpMessages.RemedyFinishMigration(peer.Name))
        with { IsPlanned = true, Topic = "vrrp" };

    private static VerdictProblem Stall(NodeSnapshot peer) =>
        Problems.Warning(peer.Name, HealthAgentSilent(peer.Name), RemedyInspectSilentAgent(peer.Name));

    private static VerdictProblem Silence(NodeSnapshot peer) =>
        Problems.Warning(peer.Name, EarlyTakeoverMessages.HealthTakenOverEarly(peer.Name)).On(peer.Name);

    // Anyone can send such packets, so they count only while a peer is missing.
    private static IEnumerable<VerdictProblem> OtherKeys(ClusterSnapshot cluster) =>
        from node in cluster.Nodes
        where node.OtherKeyAddress is not null && cluster.Nodes.Any(static peer => peer.State != NodeState.Online)
        select Problems.Warning(node.Name, PacketMessages.HealthKeysDiffer(node.Name, node.OtherKeyAddress!),
            PacketMessages.RemedyCopyKeys()).On(node.Name);

    private static VerdictProblem Arbiter(ClusterSnapshot cluster, ArbiterSnapshot arbiter) => Problems.Warning(
        "arbiter", ArbiterMessages.HealthArbiterUnreachable(
            arbiter.Witness is null ? "arbiter" : "witness", arbiter.UnreachableFrom, cluster.Fencing is not null),
        arbiter.Witness is { } host ? ArbiterMessages.RemedyCheckWitness(host) : ArbiterMessages.RemedyCheckEtcd())
        with { Topic = "arbiter" };

    // Both nodes have the same problem id, because neither knows which clock is wrong.
    private static VerdictProblem Clock(ClusterSnapshot cluster, NodeSnapshot peer) => Problems.Warning("cluster",
        HealthClocksDiffer(peer.Name, cluster.Node, TimeSpan.FromSeconds(peer.ClockOffsetSeconds!.Value)),
        RemedySynchronizeClocks())
            .About(string.Join('/', new[] { peer.Name, cluster.Node }.Order(StringComparer.Ordinal)))
        with { Topic = "clocks" };

    private static void Configuration(List<VerdictProblem> problems, ClusterSnapshot cluster)
    {
        // A finding names the objects, and has a better remedy.
        if (cluster.HasConfigurationConflict
            && !cluster.ServiceFindings.Any(static finding => finding.Kind == ServiceFinding.ConfigurationConflict))
            Add(HealthConfigurationConflict(), RemedyChooseConfiguration());
        if (cluster.HasDifferingFiles) Add(HealthFilesDiffer(), RemedyAlignClusterFiles());

        void Add(Message message, Message remedy) =>
            problems.Add(Problems.Warning("cluster", message, remedy) with { Topic = "configuration" });
    }

    private static void Freshness(List<VerdictProblem> problems, ClusterSnapshot cluster, TimeSpan age)
    {
        if (age > Stale)
        {
            problems.Add(
                Problems.Unknown(cluster.Node, HealthStateStale(cluster.Node, age), RemedyCheckAgent(cluster.Node)));
        }
        else if (cluster.View is null)
        {
            problems.Add(
                CopyProblems.OfLocalMachine(cluster) ?? Problems.Unknown(cluster.Node, HealthNotJoined(cluster.Node)));
        }
    }

    private static VerdictProblem? Service(ClusterSnapshot cluster, GroupSnapshot group)
    {
        if (cluster.View is null) return null;
        // A failed clone instance on a node without clients affects only redundancy.
        if (group.State is GroupState.Failed or GroupState.Partial or GroupState.Moving
            && Redundancy.ServesFollowers(cluster, group)) return null;
        var name = ServiceName.Of(group);
        // In maintenance mode, an agent that stops leaves its resources running.
        if (Deliberate.MayRunUnmanaged(cluster, group) && group.State is GroupState.Stopped or GroupState.Partial
            && ServiceCondition.Of(cluster, group) is { Fault: null } condition
            && condition.Probes.Exists(static probe => probe.Problem is null))
        {
            return Problems.Warning(group.Id, HealthGroupUnmanaged(name), RemedyStartAgents())
                with { Group = group.Id, IsPlanned = true };
        }

        if (group.ActiveOn.IsEmpty && cluster.ServedElsewhere.FirstOrDefault(served =>
            ServiceName.AddressesOf(group).Contains(served.Address)) is { Node: var server })
            return Standstill.PeerServes(cluster, [server]);
        var problem = group.State switch
        {
            GroupState.Active => null,
            GroupState.Moving => Problems.Warning(group.Id,
                group.PlacedOn is { } target ? HealthGroupMoving(name, target) : HealthGroupStopping(name)),
            GroupState.Unknown => Problems.Unknown(group.Id, HealthGroupUnknown(name)),
            GroupState.Stopped or GroupState.Failed => Problems.Down(group.Id, HealthGroupDown(name, group.Reason)),
            GroupState.Blocked =>
                Problems.Down(group.Id, HealthGroupBlocked(name, group.Reason), RemedyStopManually(group.Id))
                    with { Action = VerdictAction.TryAgain, Target = group.Id },
            GroupState.Conflict => Problems.Down(
                group.Id, HealthGroupConflict(name, group.ActiveOn, group.Reason), RemedyStopExtraInstances(group.Id)),
            GroupState.Partial => Problems.Down(group.Id, HealthGroupPartial(name, group.ActiveOn, Missing(group))),
        };
        if (problem is null) return null;
        var isMissed = group.State is GroupState.Stopped or GroupState.Failed or GroupState.Partial;
        return (isMissed ? Remedied(problem, cluster, group) : problem)
            with { Group = group.Id, IsPlanned = Deliberate.IsStopped(cluster, group) };
    }

    // Health is critical whenever the timeline has an outage. A problem that names its cause says more.
    private static void Outage(List<VerdictProblem> problems, ClusterSnapshot cluster, ServiceOutage outage)
    {
        if (cluster.Groups.FirstOrDefault(one => one.Id == outage.Group) is not { } group
            || problems.Exists(known => known is { Level: VerdictLevel.Down, Service: null }
                && ((known.Group ?? group.Id) == group.Id || group.Needs.Contains(known.Group!)))) return;
        var name = outage.Addresses.IsEmpty ? ServiceName.Of(group) : string.Join(", ", outage.Addresses);
        var problem = group.State == GroupState.Moving
            ? Problems.Down(group.Id, HealthGroupInterrupted(name), RemedyFindPendingOperation())
            : Problems.Down(group.Id, IncidentMessages.HealthOutage(name, outage.Cause),
                group.ActiveOn.IsEmpty ? RemedyFindPlacement() : RemedyCheckService(group.ActiveOn));
        problems.Add(problem with { Group = group.Id, IsPlanned = outage.IsPlanned, Since = outage.From });
    }

    // A known fault of the service is more specific than a failed probe, and replaces it.
    private static void Probes(
        List<VerdictProblem> problems, ClusterSnapshot cluster, GroupSnapshot group, ServiceCondition condition)
    {
        if (!problems.Exists(known => known.Level == VerdictLevel.Down && (known.Group == group.Id
            || group.Needs.Contains(known.Group!) || (known.Topic is null && group.ActiveOn.Contains(known.Node!)
                && (known.Is(nameof(HealthBackendEmpty)) || condition.IsOfHost)))))
            problems.AddRange(ClientProblems.Probes(cluster, group, condition));
    }

    /// <summary>
    /// The command that started maintenance mode; null if it is off or the command is no longer listed.
    /// </summary>
    public static CommandSnapshot? MaintenanceOf(ClusterSnapshot cluster) => !cluster.Maintenance ? null
        : cluster.Operations.FirstOrDefault(static command =>
            command is { Kind: CommandKind.Maintenance, Command.Enabled: not false, State: CommandState.Succeeded });

    private static void Maintenance(List<VerdictProblem> problems, ClusterSnapshot cluster)
    {
        if (!cluster.Maintenance) return;
        var command = MaintenanceOf(cluster);
        var message = HealthMaintenance(cluster.MaintenanceUntil, command?.Actor, command?.Reason ?? "");
        problems.Add(Problems.Warning("cluster", message, RemedyEndMaintenance())
            with { Action = VerdictAction.EndMaintenance, IsPlanned = true });
    }

    // A running service does not notice that its files have become invalid, so warn before the next restart.
    private static void Restart(List<VerdictProblem> problems, GroupSnapshot group)
    {
        foreach (var resource in group.Resources)
        {
            foreach (var there in resource.Nodes.Where(state => group.ActiveOn.Contains(state.Node)))
            {
                if (there is not { State: ResourceState.Started, Configuration: { Problem.Length: > 0 } broken })
                    continue;
                var service = FailoverCandidates.Service(resource);
                problems.Add(Problems.Warning(resource.Id,
                    HealthRestartWouldFail(service, there.Node, BrokenFile.Of(broken.Problem)),
                    RemedyFixService(service, there.Node)).On(there.Node)
                    with { Title = HealthRestartWouldFail(service, there.Node, error: "").Text });
            }
        }
    }

    // With a third node a failover is still possible, but the absent node needs attention.
    private static void AbsentNodes(List<VerdictProblem> problems, ClusterSnapshot cluster, HashSet<string> reported)
    {
        foreach (var node in cluster.Nodes)
        {
            if (node.State is not (NodeState.Dead or NodeState.HalfConnected) || reported.Contains(node.Name)) continue;
            if (FailoverCandidates.Membership(node) is { Obstacle: { } obstacle } absent)
                problems.Add(Problems.Warning(node.Name, obstacle, absent.Remedy).On(node.Name));
        }
    }

    private static void Devices(List<VerdictProblem> problems, ClusterSnapshot cluster)
    {
        foreach (var target in cluster.Fencing?.Nodes ?? [])
        {
            if (!target.IsFrozen && !target.IsQuarantined) continue;
            problems.Add(
                Problems.Warning(target.Target, HealthFencingNeedsOperator(target.Sentence), RemedyReviewFencing())
                    .On(target.Target));
        }

        var failed = (cluster.Fencing?.Devices ?? []).Where(static other => !other.Answers);
        foreach (var device in failed.GroupBy(static other => other.Device))
        {
            var first = device.First();
            problems.Add(Problems.Warning(device.Key,
                HealthFenceDeviceFailed(device.Key, first.By, FailoverCandidates.OneLine(first.Detail)),
                RemedyQueryFenceDevice(first.Target))
                with { Title = HealthFenceDeviceFailed(device.Key, first.By, detail: "").Text });
        }
    }

    // The summary always includes the first problem, so the dashboard repeats it only to add a tool's output.
    private static string Summary(ClusterSnapshot cluster, ImmutableArray<VerdictProblem> problems)
    {
        if (!problems.IsEmpty && problems[0].Level != VerdictLevel.Warning)
        {
            return problems.Length == 1
                ? Headline(problems[0]) : HealthSeveralProblems(Headline(problems[0]), problems.Length - 1).Text;
        }

        // In maintenance mode nothing is monitored, so the summary does not claim that a service is active.
        var moving = cluster.Groups.Any(static group => group.State == GroupState.Moving);
        if (!problems.IsEmpty && (moving || cluster.Maintenance || cluster.Groups.IsEmpty
            || Standstill.IsMinority(cluster)
            || cluster.Groups.Any(group => Deliberate.MayRunUnmanaged(cluster, group))))
            return Headline(problems[0]);
        var placement = Placement(cluster);
        return problems.IsEmpty
            ? HealthOk(placement, ReadyNodes(cluster)).Text : HealthWarning(placement, Headline(problems[0])).Text;
    }

    /// <summary>Whether the summary has only a problem's title, because the output of its tool fills several lines.
    /// </summary>
    public static bool IsShortened(VerdictProblem problem) =>
        problem.Title is not null && problem.Is(nameof(HealthServiceFinding));

    private static string Headline(VerdictProblem problem) => IsShortened(problem) ? problem.Brief() : problem.Sentence;

    private static Message Placement(ClusterSnapshot cluster)
    {
        var groups = Redundancy.Movable(cluster);
        if (groups.Count == 0) return HealthClonesActive();
        var nodes = groups.SelectMany(static group => group.ActiveOn).Distinct().ToList();
        if (groups.Count > 1) return HealthGroupsActive(groups.Count, nodes);
        var isProbed = ProbeResults.OfService(cluster, groups[0]).Exists(static probe => probe.Problem is null);
        return HealthServiceActive(ServiceName.Of(groups[0]), nodes, isProbed);
    }

    private static List<string> ReadyNodes(ClusterSnapshot cluster) =>
    [
        .. Redundancy.Movable(cluster).SelectMany(group => FailoverCandidates.Of(cluster, group))
            .Where(static candidate => candidate.Obstacle is null)
            .Select(static candidate => candidate.Node).Distinct(),
    ];

    private static VerdictProblem Remedied(VerdictProblem problem, ClusterSnapshot cluster, GroupSnapshot group) =>
        Standstill.Remedy(cluster) is { } command ? problem.WithRemedy(command)
        : cluster.Maintenance && cluster.Nodes.Any(static node => node.State == NodeState.Left)
            ? problem.WithRemedy(RemedyStartAgents())
        : cluster.Maintenance
            ? problem.WithRemedy(RemedyEndMaintenance()) with { Action = VerdictAction.EndMaintenance }
        : group.NextTry is not null ? problem.WithRemedy(RemedyFixBeforeRetry())
        : group.LeftOn is { } keeper ? problem.WithRemedy(RemedyEndNodeMaintenance(keeper))
        : cluster.Nodes.FirstOrDefault(static node => node is { State: NodeState.Online, Mode: NodeMode.Standby })
            is { } idle && FailoverCandidates.Membership(idle) is { Remedy: { } remedy } standby
            ? problem.WithRemedy(remedy) with
            {
                Action = standby.Action, Target = standby.Action is null ? null : idle.Name,
            }
            : OnlyWaits(group) ? problem.WithRemedy(RemedyMeetCondition())
            : problem.WithRemedy(RemedyCleanUpAfterStatus(group.Id)) with
            {
                Action = VerdictAction.TryAgain, Target = group.Id,
            };

    private static bool OnlyWaits(GroupSnapshot group)
    {
        var places = group.Resources.SelectMany(static resource => resource.Nodes).ToList();
        return places.Exists(static state => state.WaitsFor is not null)
            && !places.Exists(static state => state.State == ResourceState.Failed);
    }

    private static List<string> Missing(GroupSnapshot group) =>
    [
        .. group.Resources.Where(static resource => resource.Nodes.All(static on => on.State != ResourceState.Started))
            .Select(static resource => resource.Id),
    ];
}
