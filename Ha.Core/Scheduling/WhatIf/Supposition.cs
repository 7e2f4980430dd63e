using Ha.Core.Configuration;
using Ha.Core.Driver;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>The state after a simulated change, or the reason why it cannot be simulated.</summary>
/// <param name="State">Null if the change cannot be simulated.</param>
/// <param name="Text">The simulated change as a clause, or the reason why it cannot be simulated.</param>
public sealed record Supposition(ClusterState? State, string Text)
{
    /// <summary>A node fails without a graceful shutdown.</summary>
    public static Supposition NodeFails(ActiveConfiguration configuration, ClusterState state, string node)
    {
        if (UnknownNode(state, node) is { } unknown) return unknown;
        var failing = state.Nodes.First(one => one.Name == node);
        if (failing.Presence != NodePresence.Member)
            return Reject($"{node} is already out of the cluster: it {failing.WhyAbsent}");
        if (state.Nodes.Count(one => one.Presence == NodePresence.Member) == 1)
            return Reject($"{node} is the only member, so no node would be left to take over");
        ImmutableArray<NodeSituation> nodes = [.. state.Nodes.Select(one => one.Name != node ? one
            : one with
            {
                Presence = NodePresence.Lost, WhyAbsent = Describe(NodeReasonKind.Unreachable), Leaving = false,
            })];
        var changed = state with
        {
            Nodes = Coordinated(nodes),
            HaveQuorum = HaveQuorum(configuration, nodes),
        };
        return new Supposition(changed, $"{node} fails");
    }

    /// <summary>A monitor finds that a resource has stopped.</summary>
    /// <param name="node">Null selects the node that runs the resource.</param>
    public static Supposition ResourceFails(
        ActiveConfiguration configuration, ClusterState state, string resource, string? node)
    {
        if (configuration.Find(resource) is not { } definition)
        {
            var known = configuration.Groups.SelectMany(group => group.Resources).Select(one => one.Id);
            return Reject($"unknown resource {resource}; configured resources: {string.Join(", ", known)}");
        }

        if (node is not null && UnknownNode(state, node) is { } unknown) return unknown;
        ImmutableArray<string> runsOn = [.. state.Nodes
            .Where(one => one.Presence == NodePresence.Member && IsThere(state.Find(one.Name, resource)))
            .Select(one => one.Name)];
        if (node is not null && !runsOn.Contains(node))
            return Reject($"{resource} is not running on {node}: it {Place(runsOn)}");
        if (runsOn.Length != 1 && node is null)
        {
            return Reject(runsOn.IsEmpty ? $"{resource} is not running, so it cannot fail"
                : $"{resource} {Place(runsOn)}: specify {resource}@NODE");
        }

        if (definition.Monitors.IsEmpty)
            return Reject($"{resource} has no monitor, so a failure would not be detected");
        var where = node ?? runsOn[0];
        return new Supposition(state.Replace(where, Failed(definition, state.Find(where, resource)!)),
            $"{resource} fails on {where}");
    }

    public static Supposition NodeInStandby(ClusterState state, string node)
    {
        if (UnknownNode(state, node) is { } unknown) return unknown;
        if (state.Intents.Standby.Contains(node)) return Reject($"{node} is already in standby");
        var nodes = state.Nodes.Select(one => one.Name == node && one.Presence == NodePresence.Member
            ? one with { WhyAbsent = Describe(NodeReasonKind.Standby) } : one);
        return new Supposition(state with
        {
            Nodes = [.. nodes],
            Intents = state.Intents with
            {
                Standby = state.Intents.Standby.Add(node),
                Pins = state.Intents.Pins.RemoveRange(
                    state.Intents.Pins.Where(pin => pin.Value == node).Select(pin => pin.Key)),
            },
        }, $"{node} is put in standby");
    }

    public static Supposition NodeOnline(ActiveConfiguration configuration, ClusterState state, string node)
    {
        if (UnknownNode(state, node) is { } unknown) return unknown;
        if (!state.Intents.Standby.Contains(node)) return Reject($"{node} is not in standby");
        var nodes = state.Nodes.Select(one => one.Name == node && one.Presence == NodePresence.Member
            ? one with { WhyAbsent = "" } : one);
        return new Supposition(state with
        {
            Nodes = [.. nodes],
            Intents = state.Intents with
            {
                Standby = state.Intents.Standby.Remove(node),
                Pins = state.Intents.Pins.RemoveRange(configuration.Groups
                    .Where(group => group.PreferredNode == node).Select(group => group.Id)),
            },
        }, $"{node} is brought online");
    }

    private static string Describe(NodeReasonKind absence) => new NodeReason(absence).Describe().Text;

    private static Supposition Reject(string why) => new(null, why);

    private static Supposition? UnknownNode(ClusterState state, string node) =>
        state.Nodes.Any(one => one.Name == node) ? null
            : Reject($"unknown node {node}; configured nodes: "
                + string.Join(", ", state.Nodes.Select(one => one.Name)));

    private static bool IsThere(ResourceReport? report) =>
        report is { State: ResourceState.Started or ResourceState.Failed };

    private static string Place(ImmutableArray<string> nodes) =>
        nodes.IsEmpty ? "is stopped" : $"runs on {string.Join(" and ", nodes)}";

    // The first remaining member becomes the coordinator.
    private static ImmutableArray<NodeSituation> Coordinated(ImmutableArray<NodeSituation> nodes)
    {
        var first = nodes.FirstOrDefault(one => one.Presence == NodePresence.Member)?.Name;
        return [.. nodes.Select(one => one with { IsCoordinator = one.Name == first })];
    }

    private static bool HaveQuorum(ActiveConfiguration configuration, ImmutableArray<NodeSituation> nodes)
    {
        var quorum = new Quorum(
            [.. nodes.Select(one => one.Name)], configuration.Votes, waitForAll: false, seenFullView: true);
        quorum.Update(new MembershipView(default, [.. nodes.Select((one, index) => (one, index))
            .Where(pair => pair.one.Presence == NodePresence.Member)
            .Select(pair => new Member(pair.index, 0))]), new MonotonicTime(0));
        return quorum.HaveQuorum;
    }

    private static ResourceReport Failed(ResourceDefinition definition, ResourceReport report)
    {
        var interval = (long)definition.Monitors[0].Interval.TotalMilliseconds;
        var operation = $"monitor_{interval}";
        var detail = OperationText.Describe(OperationKind.Monitor, definition.Id, new OperationCompleted
        {
            Number = 0, Outcome = OperationOutcome.NotRunning, Output = "", Duration = TimeSpan.Zero,
        });
        var before = report.Failures.FirstOrDefault(one => one.Operation == operation)?.Count ?? 0;
        return report with
        {
            State = ResourceState.Failed,
            Detail = detail,
            History =
            [
                .. report.History.Where(one => !one.IsLastFailure
                    && (one.Kind != OperationKind.Monitor || one.IntervalMs != interval)),
                new OperationReport(OperationKind.Monitor, interval, OperationOutcome.NotRunning, 0,
                    definition.Digest, IsLastFailure: false),
            ],
            Failures =
            [
                .. report.Failures.Where(one => one.Operation != operation),
                new FailureReport(operation, before + 1, 0, detail),
            ],
        };
    }
}
