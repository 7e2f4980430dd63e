using Ha.Core.Configuration;
using Ha.Core.Driver;
using Ha.Core.Model.Safety;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>The state after a simulated change, or the reason why it cannot be simulated.</summary>
/// <param name="State">Null if the change cannot be simulated.</param>
/// <param name="Text">The simulated change as a clause, or the reason why it cannot be simulated.</param>
public sealed record Assumption(ClusterState? State, string Text)
{
    /// <summary>A node fails without a graceful shutdown.</summary>
    public static Assumption NodeFails(ActiveConfiguration configuration, ClusterState state, string node)
    {
        if (UnknownNode(state, node) is { } unknown) return unknown;
        var failing = state.Nodes.First(situation => situation.Name == node);
        if (failing.Presence != NodePresence.Member)
            return Reject($"{node} is already out of the cluster: it {failing.WhyAbsent}");
        if (state.Nodes.Count(situation => situation.Presence == NodePresence.Member) == 1)
            return Reject($"{node} is the only member, so no node would be left to take over");
        ImmutableArray<NodeSituation> nodes = [.. state.Nodes.Select(situation => situation.Name != node ? situation
            : situation with
            {
                Presence = NodePresence.Lost, WhyAbsent = Describe(NodeReasonKind.Unreachable), Leaving = false,
            })];
        var changed = state with
        {
            Nodes = Coordinated(nodes),
            HaveQuorum = HaveQuorum(configuration, nodes),
        };
        return new Assumption(changed, $"{node} fails");
    }

    public static Assumption WitnessFails(ActiveConfiguration configuration, ClusterState state) =>
        !configuration.Safety.HasArbiter ? Reject("the cluster uses no witness") : new(
            state with { Nodes = [.. state.Nodes.Select(static node => node with { CannotGetGrant = true })] },
            "the witness fails");

    /// <summary>The serving node of a pair loses its peer, which clients and the witness still reach.</summary>
    public static Assumption LinkFails(ActiveConfiguration configuration, ClusterState state)
    {
        if (state.Nodes is not [{ Presence: NodePresence.Member }, { Presence: NodePresence.Member }])
            return Reject("a failure of the link can be simulated only for a pair whose nodes are both online");
        var moving = configuration.Groups.Where(static group => !group.IsClone).ToList();
        if (moving.SelectMany(group => SimulatedWalk.Serving(state, group)).Distinct().ToList() is not [var owner])
            return Reject("a failure of the link can be simulated only while one node runs all groups");
        // Without protection, only the probes of a virtual IP keep the standby from starting a group.
        if (configuration.Protection is not (ProtectionMode.Arbiter or ProtectionMode.Fencing)
            && moving.Find(group => !configuration.ObservedAddresses.Contains(group.Resources[0].Id)) is { } twice)
            return Reject($"without the link, both nodes may run {twice.Id}; a witness or fencing prevents that");
        var standby = state.Nodes.First(node => node.Name != owner).Name;
        return NodeFails(configuration, state, standby) with { Text = $"the link from {owner} to {standby} fails" };
    }

    /// <summary>A monitor finds that a resource has stopped.</summary>
    /// <param name="node">Null selects the node that runs the resource.</param>
    public static Assumption ResourceFails(
        ActiveConfiguration configuration, ClusterState state, string resource, string? node)
    {
        if (configuration.Find(resource) is not { } definition)
        {
            var known = configuration.Groups.SelectMany(group => group.Resources).Select(other => other.Id);
            return Reject($"unknown resource {resource}; configured resources: {string.Join(", ", known)}");
        }

        if (node is not null && UnknownNode(state, node) is { } unknown) return unknown;
        ImmutableArray<string> runsOn = [.. state.Nodes
            .Where(peer => peer.Presence == NodePresence.Member && IsThere(state.Find(peer.Name, resource)))
            .Select(peer => peer.Name)];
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
        return new Assumption(state.Replace(where, Failed(definition, state.Find(where, resource)!)),
            $"{resource} fails on {where}");
    }

    public static Assumption NodeInStandby(ClusterState state, string node)
    {
        if (UnknownNode(state, node) is { } unknown) return unknown;
        if (state.Intents.Standby.Contains(node)) return Reject($"{node} is already in standby");
        var nodes = state.Nodes.Select(situation => situation.Name == node && situation.Presence == NodePresence.Member
            ? situation with { WhyAbsent = Describe(NodeReasonKind.Standby) } : situation);
        return new Assumption(state with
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

    public static Assumption NodeOnline(ActiveConfiguration configuration, ClusterState state, string node)
    {
        if (UnknownNode(state, node) is { } unknown) return unknown;
        if (!state.Intents.Standby.Contains(node)) return Reject($"{node} is not in standby");
        var nodes = state.Nodes.Select(situation => situation.Name == node && situation.Presence == NodePresence.Member
            ? situation with { WhyAbsent = "" } : situation);
        return new Assumption(state with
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

    private static Assumption Reject(string why) => new(null, why);

    private static Assumption? UnknownNode(ClusterState state, string node) =>
        state.Nodes.Any(situation => situation.Name == node) ? null
            : Reject($"unknown node {node}; configured nodes: "
                + string.Join(", ", state.Nodes.Select(situation => situation.Name)));

    private static bool IsThere(ResourceReport? report) =>
        report is { State: ResourceState.Started or ResourceState.Failed };

    private static string Place(ImmutableArray<string> nodes) =>
        nodes.IsEmpty ? "is stopped" : $"runs on {ListText.And(nodes)}";

    // The first remaining member becomes the coordinator.
    private static ImmutableArray<NodeSituation> Coordinated(ImmutableArray<NodeSituation> nodes)
    {
        var first = nodes.FirstOrDefault(node => node.Presence == NodePresence.Member)?.Name;
        return [.. nodes.Select(node => node with { IsCoordinator = node.Name == first })];
    }

    private static bool HaveQuorum(ActiveConfiguration configuration, ImmutableArray<NodeSituation> nodes)
    {
        var quorum = new Quorum(
            [.. nodes.Select(node => node.Name)], configuration.Votes, waitForAll: false, seenFullView: true);
        quorum.Update(new MembershipView(default, [.. nodes.Select((node, index) => (node, index))
            .Where(pair => pair.node.Presence == NodePresence.Member)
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
        var before = report.Failures.FirstOrDefault(other => other.Operation == operation)?.Count ?? 0;
        return report with
        {
            State = ResourceState.Failed,
            Detail = detail,
            History =
            [
                .. report.History.Where(other => !other.IsLastFailure
                    && (other.Kind != OperationKind.Monitor || other.IntervalMs != interval)),
                new OperationReport(OperationKind.Monitor, interval, OperationOutcome.NotRunning, 0,
                    definition.Digest, IsLastFailure: false),
            ],
            Failures =
            [
                .. report.Failures.Where(other => other.Operation != operation),
                new FailureReport(operation, before + 1, 0, detail),
            ],
        };
    }
}
