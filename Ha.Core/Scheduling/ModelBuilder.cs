using Ha.Core.Configuration;
using Ha.Core.Driver;
using Ha.Core.Policy.Rules;

namespace Ha.Core.Scheduling;

/// <summary>Builds the policy engine's input from the configuration, the nodes' reports, standby and pins.</summary>
internal static class ModelBuilder
{
    private const string Standby = "standby";
    private const string Stickiness = "resource-stickiness";

    /// <param name="stopped">Resources whose stop is in progress and counts as done.</param>
    /// <param name="bans">Temporary bans, and the failures to ignore.</param>
    public static ClusterModel Build(ActiveConfiguration configuration, ClusterState state,
        HashSet<(string Node, string Resource)> stopped, NodeBans bans)
    {
        var model = state.HaveQuorum ? configuration.Model : ExemptFromQuorum(configuration);
        var pins = Pins(configuration, state).ToList();
        var keepers = SplitOwners.Find(configuration, state).ToList();
        var former = FormerOwners.Find(configuration, state).ToList();
        // Both owners of a split-brain have the same infinite stickiness, to which no score can add.
        var loose = MovingTogether(configuration, [.. pins.Concat(keepers)
            .Where(static choice => choice.Score >= Score.Infinity).Select(static choice => choice.Resource)]);
        return model with
        {
            Options = model.Options with
            {
                HaveQuorum = state.HaveQuorum,
                HaveFenceDevices = !configuration.Safety.Devices.IsEmpty,
                MaintenanceMode = model.Options.MaintenanceMode || state.Intents.Maintenance,
            },
            Nodes = [.. state.Nodes.Select(node => DescribeNode(configuration, node, state.Intents))],
            Resources =
                [.. model.Resources.Select(resource => loose.Contains(resource.Id) ? Loosen(resource) : resource)],
            Locations =
            [
                .. model.Locations, .. pins, .. keepers,
                .. bans.Constraints, .. HeldElsewhere(state), .. former,
            ],
            Orders = bans.Orders,
            Settled = state.Settled.Where(placement => placement.Node is not null)
                .ToImmutableSortedDictionary(other => other.Group, other => other.Node!, StringComparer.Ordinal)
                .SetItems(FormerOwners.Decisive(former)),
            // A node that is powered off runs nothing.
            History = [.. state.Nodes.Where(node => node.Presence != NodePresence.Off)
                .SelectMany(node => Histories(configuration, node, state.At, stopped, bans))],
            FailCounts = [.. state.Nodes.SelectMany(node => FailCounts(node, state.At, bans))],
            Now = state.At,
        };
    }

    // A configured requirement comes first, and so prevails.
    private static ClusterModel ExemptFromQuorum(ActiveConfiguration configuration) => configuration.Model with
    {
        Resources = [.. configuration.Model.Resources.Select(resource =>
            configuration.GroupNamed(resource.Id)?.Resources.Any(configuration.NeedsAuthority) != false ? resource
            : resource with { Meta = resource.Meta.Add(AttributeSet.Of(KeyValuePair.Create("requires", "nothing"))) })],
    };

    private static NodeModel DescribeNode(
        ActiveConfiguration configuration, NodeSituation node, ClusterIntents intents)
    {
        var configured = configuration.Model.Nodes.FirstOrDefault(model => model.Name == node.Name)
            ?? new NodeModel { Id = node.Name, Name = node.Name };
        var member = node.Presence == NodePresence.Member;
        return configured with
        {
            Seen = node.Presence != NodePresence.NeverSeen,
            InMembership = member,
            AgentOnline = member,
            Join = member ? NodeJoin.Member : NodeJoin.Down,
            Expected = node.Presence is NodePresence.Member or NodePresence.Lost,
            WhyAbsent = node.WhyAbsent.Length > 0 ? node.WhyAbsent : null,
            ShuttingDown = node.Leaving,
            IsCoordinator = node.IsCoordinator,
            Attributes = intents.Standby.Contains(node.Name)
                ? [.. configured.Attributes, AttributeSet.Of(KeyValuePair.Create(Standby, "true"))]
                : configured.Attributes,
            TransientAttributes = member ? HealthBans.Attributes(configuration, node) : [],
        };
    }

    // The pinned groups, what they need and what follows them. Mandatory colocations pass stickiness on, and without
    // failback it is as infinite as the pin.
    private static HashSet<string> MovingTogether(ActiveConfiguration configuration, List<string> pinned)
    {
        if (pinned.Count == 0) return [];
        var ties = configuration.Model.Colocations.Where(static tie => tie.Score >= Score.Infinity)
            .Select(tie => (Dependent: TopOf(tie.Dependent), Primary: TopOf(tie.Primary))).ToList();
        var needed = Reach(ties.ToLookup(static tie => tie.Dependent, static tie => tie.Primary));
        needed.AddRange(Reach(ties.ToLookup(static tie => tie.Primary, static tie => tie.Dependent)));
        return needed;

        string TopOf(string id) => configuration.GroupNamed(id)?.Id ?? id;

        HashSet<string> Reach(ILookup<string, string> next)
        {
            var (reached, open) = (pinned.ToHashSet(StringComparer.Ordinal), new Queue<string>(pinned));
            while (open.TryDequeue(out var id))
            {
                foreach (var other in next[id].Where(reached.Add)) open.Enqueue(other);
            }

            return reached;
        }
    }

    // An operator's pin overrides stickiness, or a sticky resource could never be moved.
    private static ResourceModel Loosen(ResourceModel resource) => resource with
    {
        Meta = [new AttributeSet("", Score.Infinity, null, [KeyValuePair.Create(Stickiness, "1")]), .. resource.Meta],
        Members = [.. resource.Members.Select(Loosen)],
    };

    private static IEnumerable<LocationConstraint> HeldElsewhere(ClusterState state) =>
        from @group in state.HeldByHeartbeat.Concat(state.CededByVrrp).Concat(state.LeftToLostPeer)
            .Concat(state.ServedByLostPeer)
        from node in state.Nodes
        where node.Presence == NodePresence.Member
        select new LocationConstraint
        {
            Id = $"heartbeat-{@group}", Resource = @group, Node = node.Name, Score = -Score.Infinity,
            Why = new NodeReason(state.ServedByLostPeer.Contains(@group) ? NodeReasonKind.ServedElsewhere
                : state.LeftToLostPeer.Contains(@group) ? NodeReasonKind.CutOff
                : state.CededByVrrp.Contains(@group) ? NodeReasonKind.VrrpBackup : NodeReasonKind.HeldByHeartbeat),
        };

    private static IEnumerable<LocationConstraint> Pins(ActiveConfiguration configuration, ClusterState state) =>
        configuration.Groups.Where(group => IsPinned(group, state) && !IsOutweighed(configuration, group, state))
            .Select(group => new LocationConstraint
            {
                Id = $"pin-{group.Id}", Resource = group.Id, Node = state.Intents.Pins[group.Id],
                Score = Score.Infinity, Why = new NodeReason(NodeReasonKind.Pinned),
            });

    // An infinite pin would disable the weights on which the failover of such a group depends.
    private static bool IsOutweighed(ActiveConfiguration configuration, ResourceGroup group, ClusterState state)
    {
        if (group.FailbackDelay is null) return false;
        var penalties = state.Nodes.Where(static node => node.Presence == NodePresence.Member)
            .ToDictionary(static node => node.Name, node => NodeStanding.Of(configuration, group.Id, node).Penalty);
        return penalties.TryGetValue(state.Intents.Pins[group.Id], out var own) && own > penalties.Values.Min();
    }

    // A takeover pins all groups, but a clone on every node cannot move. If pinned, its instances would swap places
    // after a failure, and its dependents could not be moved away.
    private static bool IsPinned(ResourceGroup group, ClusterState state) => state.Intents.Pins.ContainsKey(group.Id)
        && !(group.Resources[0].CloneOf?.Max >= state.Nodes.Length);

    private static IEnumerable<ResourceHistory> Histories(ActiveConfiguration configuration, NodeSituation node,
        DateTimeOffset at, HashSet<(string Node, string Resource)> stopped, NodeBans bans)
    {
        foreach (var report in node.Resources)
        {
            var definition = configuration.Find(report.Id);
            var digest = definition?.Digest ?? "";
            var shown = bans.Postpones(node.Name, report.Id) ? RestartTurns.AsCurrent(report, digest) : report;
            var operations = stopped.Contains((node.Name, report.Id))
                ? [Stopped(at)]
                : Operations(bans.Forgives(node.Name, report.Id) ? WithoutFailures(shown) : shown, digest, node, at);
            if (operations.IsEmpty) continue;
            yield return new ResourceHistory
            {
                NodeId = node.Name,
                Resource = report.Id,
                Agent = definition is null
                    ? AgentName.None : new AgentName(definition.Class, definition.Provider, definition.Type),
                Operations = operations,
            };
        }
    }

    // Like a cleanup, except that a resource that may still be running must be stopped first.
    private static ResourceReport WithoutFailures(ResourceReport report)
    {
        if (report.State is not (ResourceState.Stopped or ResourceState.Starting or ResourceState.Started))
            return report;
        ImmutableArray<OperationReport> left = [.. report.History
            .Where(other => !other.IsLastFailure && !OperationText.IsFailure(other.Kind, other.Outcome))];
        return report with
        {
            History = !left.IsEmpty || report.State != ResourceState.Stopped ? left
                : [new OperationReport(OperationKind.Stop, 0, OperationOutcome.Succeeded, 0, "", IsLastFailure: false)],
        };
    }

    private static ImmutableArray<OperationRecord> Operations(
        ResourceReport report, string digest, NodeSituation node, DateTimeOffset at)
    {
        var records = ImmutableArray.CreateBuilder<OperationRecord>(report.History.Length + 1);
        foreach (var operation in report.History)
            records.Add(Record(operation, records.Count + 1, node.ReportAgeMs, at));
        if (report.Busy == OperationKind.Start)
        {
            records.Add(new OperationRecord
            {
                Name = "start", IntervalMs = 0, Status = ExecutionStatus.Pending, ExitCode = 0, CallId = -1,
                Digest = digest,
            });
        }

        return records.ToImmutable();
    }

    private static OperationRecord Record(OperationReport operation, int call, long reportAgeMs, DateTimeOffset at) =>
        new()
        {
            Name = operation.Kind switch
            {
                OperationKind.Start => "start",
                OperationKind.Stop => "stop",
                OperationKind.Probe or OperationKind.Monitor => "monitor",
                OperationKind.Announce or OperationKind.Cancel or OperationKind.Fence =>
                    throw new System.Diagnostics.UnreachableException($"{operation.Kind} has no history"),
            },
            IntervalMs = operation.IntervalMs,
            Status = StatusOf(operation.Outcome),
            ExitCode = (int)operation.Outcome < (int)OperationOutcome.TimedOut ? (int)operation.Outcome : 1,
            ExpectedExitCode = operation.Kind == OperationKind.Probe ? (int)OperationOutcome.NotRunning : 0,
            CallId = call,
            IsLastFailure = operation.IsLastFailure,
            LastChange = at - TimeSpan.FromMilliseconds(operation.AgeMs + reportAgeMs),
            Digest = operation.Digest,
        };

    private static ExecutionStatus StatusOf(OperationOutcome outcome) => outcome switch
    {
        OperationOutcome.TimedOut => ExecutionStatus.TimedOut,
        OperationOutcome.Cancelled => ExecutionStatus.Cancelled,
        OperationOutcome.NotInstalled => ExecutionStatus.NotInstalled,
        OperationOutcome.Succeeded or OperationOutcome.NotRunning or OperationOutcome.Failed
            or OperationOutcome.InvalidParameters or OperationOutcome.NotImplemented or OperationOutcome.NotPermitted
            or OperationOutcome.NotConfigured => ExecutionStatus.Done,
    };

    private static OperationRecord Stopped(DateTimeOffset at) => new()
    {
        Name = "stop", IntervalMs = 0, Status = ExecutionStatus.Done, ExitCode = 0, ExpectedExitCode = 0, CallId = 1,
        LastChange = at,
    };

    private static IEnumerable<FailCount> FailCounts(NodeSituation node, DateTimeOffset at, NodeBans bans) =>
        from report in node.Resources
        where !report.Failures.IsEmpty && !bans.Forgives(node.Name, report.Id)
        from failure in report.Failures
        where !failure.IsCondition
        select new FailCount(node.Name, report.Id, failure.Operation, failure.Count,
            at - TimeSpan.FromMilliseconds(failure.AgeMs + node.ReportAgeMs)) { Detail = failure.Detail };
}
