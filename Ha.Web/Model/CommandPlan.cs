using Ha.Core.Monitoring.Health;

namespace Ha.Web.Model;

/// <summary>An action offered to the user: its labels, its effects and the request that it sends.</summary>
/// <param name="Confirm">The label of the confirm button, which names the effect.</param>
/// <param name="Effects">One sentence per effect.</param>
/// <param name="Done">The message on success.</param>
/// <param name="Request">Builds the request from the reason and the optional end time.</param>
public sealed record CommandPlan(
    string Title, string Confirm, ImmutableArray<string> Effects, string Done,
    Func<string, DateTimeOffset?, ClusterCommand> Request)
{
    /// <summary>False if a reason would not be shown anywhere.</summary>
    public bool TakesReason { get; init; } = true;

    /// <summary>True if the API rejects the request without a reason.</summary>
    public bool RequiresReason { get; init; }

    /// <summary>True if the action can cause an outage or a split-brain. Its buttons are red.</summary>
    public bool IsDisruptive { get; init; }

    /// <summary>Who gains access to what. The button that sends the request confirms it.</summary>
    public RiskReview? Review { get; init; }

    /// <summary>The control of the form behind the dialog that shows its own errors.</summary>
    public CheckedInput? Input { get; init; }

    /// <summary>The settings that change; null if the dialog shows none.</summary>
    public ImmutableArray<ConfigurationDifference>? Settings { get; init; }

    /// <summary>What the dialog offers after the cluster's state has prevented the action.</summary>
    public CommandPlan? Forced { get; init; }

    /// <summary>The scenario whose planned actions the dialog shows; null: none.</summary>
    public SimulationRequest? Scenario { get; init; }

    /// <summary>Requests that must succeed, one after the other, before <see cref="Request"/> is sent.</summary>
    public ImmutableArray<Func<string, DateTimeOffset?, ClusterCommand>> Preceding { get; init; } = [];

    /// <summary>Extracts an error from an otherwise successful response; null if there is none.</summary>
    public Func<JsonElement, string?>? Failure { get; init; }

    /// <summary>The name of a response field that is shown only once.</summary>
    public string? Secret { get; init; }

    /// <summary>The groups whose service is interrupted. The dialog shows the estimated duration.</summary>
    public ImmutableArray<GroupSnapshot> Interrupts { get; init; } = [];

    /// <summary>How to find the outcome after a failover, if the API's response was lost; null if nothing shows it.
    /// </summary>
    public Evidence? Evidence { get; init; }

    /// <summary>True if the action accepts an end time.</summary>
    public bool CanEnd { get; init; }

    /// <summary>The durations that it offers. The first is preselected.</summary>
    public ImmutableArray<(int Minutes, string Text)> Durations { get; init; } = Spans;

    /// <summary>The durations on offer; 0 means no end time.</summary>
    public static readonly ImmutableArray<(int Minutes, string Text)> Spans =
        [(0, "indefinite"), (30, "30 minutes"), (60, "1 hour"), (240, "4 hours"), (1440, "1 day")];

    /// <summary>The plan that the dialog shows after a rejection.</summary>
    public CommandPlan After(ApiFault fault) => fault.Review is { } review ? this with { Review = review }
        : fault.Status == HttpStatusCode.Conflict && Forced is { } forced ? forced with { Review = Review } : this;

    public static CommandPlan Move(ClusterSnapshot cluster, GroupSnapshot group, string to)
    {
        var names = GroupAppearance.Names(group);
        var from = group.ActiveOn.Length == 1 ? group.ActiveOn[0] : null;
        return new CommandPlan(
            $"Switch over {GroupAppearance.Heading(group)} to {to}?",
            "Switch over",
            [
                $"Move {names} from {from ?? "its current node"} to {to}.",
                .. SwitchoverImpact.Describe(cluster, [group]),
            ],
            $"{names} moved to {to}.",
            (reason, _) => ClusterCommand.Move(group.Id, from, to, reason)) { Interrupts = [group] };
    }

    /// <summary>A switchover to a node whose service files differ or are invalid.</summary>
    public static CommandPlan ForcedMove(ClusterSnapshot cluster, GroupSnapshot group, FailoverCandidate target)
    {
        var plan = Move(cluster, group, target.Node);
        var from = group.ActiveOn is [var only] ? only : null;
        return plan with
        {
            Title = $"Force the switchover of {GroupAppearance.Heading(group)} to {target.Node}?",
            Confirm = "Force switchover",
            Effects = [Overridden(target), .. plan.Effects],
            Request = (reason, _) => ClusterCommand.Move(group.Id, from, target.Node, reason, force: true),
            IsDisruptive = true,
        };
    }

    public static CommandPlan Standby(ClusterSnapshot cluster, NodeSnapshot node)
    {
        var held = cluster.Groups.Where(group => group.ActiveOn.Contains(node.Name)).ToList();
        var candidates = held.SelectMany(group => FailoverCandidates.Of(cluster, group)).ToList();
        var ready = candidates.FindAll(candidate => candidate.Against is null);
        var forced = ready.Count > 0 ? [] : candidates.FindAll(candidate => candidate.CanBeForced);
        var others = string.Join(" or ", ready.Concat(forced).Select(candidate => candidate.Node).Distinct());
        List<string> effects = [.. forced.Select(Overridden).Distinct()];
        var goesOn = held.Where(group => group.ActiveOn.Length > 1).ToList();
        held.RemoveAll(goesOn.Contains);
        effects.AddRange(goesOn.Select(group => $"Stop {GroupAppearance.Names(group)} on {node.Name}. It keeps "
            + $"running on {ListText.And(group.ActiveOn.Where(other => other != node.Name))}."));
        effects.AddRange(held.Select(group => others.Length > 0
            ? $"Move {GroupAppearance.Names(group)} from {node.Name} to {others}."
            : $"Stop {GroupAppearance.Names(group)}: no other node is available."));
        effects.AddRange(held.Count == 0 ? ["Clients are not affected."]
            : others.Length > 0 ? SwitchoverImpact.Describe(cluster, held)
            : ["The service is down until a node is online again."]);
        effects.Add($"In standby, {node.Name} runs no resources and is not available for failover.");
        return new CommandPlan(
            $"Put {node.Name} in standby?",
            forced.Count > 0 ? $"Force {node.Name} into standby" : $"Put {node.Name} in standby",
            [.. effects],
            $"{node.Name} is in standby.",
            (reason, until) => ClusterCommand.SetMode(node.Name, NodeMode.Standby, reason, until, forced.Count > 0))
        {
            CanEnd = true, Interrupts = others.Length > 0 ? [.. held] : [], Scenario = new() { Standby = [node.Name] },
            IsDisruptive = held.Count > 0 && ready.Count == 0,
        };
    }

    public static CommandPlan Online(ClusterSnapshot cluster, NodeSnapshot node)
    {
        var returning = cluster.Groups
            .Where(group => group.PreferredNode == node.Name && !group.ActiveOn.Contains(node.Name)).ToList();
        List<string> effects = [$"{node.Name} can run resources again."];
        effects.AddRange(returning.Select(group =>
            $"{GroupAppearance.Heading(group)} prefers {node.Name} and moves back if failback is enabled."));
        effects.AddRange(SwitchoverImpact.Describe(cluster, returning).Select(impact => $"On failback: {impact}"));
        return new CommandPlan(
            $"Bring {node.Name} online?",
            $"Bring {node.Name} online",
            [.. effects],
            $"{node.Name} is online.",
            (reason, _) => ClusterCommand.SetMode(node.Name, NodeMode.Active, reason))
        {
            Interrupts = [.. returning], Scenario = new() { Online = [node.Name] },
        };
    }

    public static CommandPlan TakeOver(ClusterSnapshot cluster, NodeSnapshot node)
    {
        var moved = cluster.Groups.Where(group => !group.ActiveOn.Contains(node.Name)).ToList();
        List<string> effects =
        [
            .. moved.Select(group => group.ActiveOn.Length == 0
                ? $"Start {GroupAppearance.Names(group)} on {node.Name}."
                : $"Move {GroupAppearance.Names(group)} from {ListText.And(group.ActiveOn)} to {node.Name}."),
        ];
        effects.AddRange(SwitchoverImpact.Describe(cluster, moved));
        return new CommandPlan(
            $"Switch over all groups to {node.Name}?",
            "Switch over",
            [.. effects],
            $"Switchover to {node.Name} completed.",
            (reason, _) => ClusterCommand.TakeOver(node.Name, reason))
        {
            Interrupts = [.. moved.Where(group => group.ActiveOn.Length > 0)],
        };
    }

    public static CommandPlan BeginMaintenance() => new(
        "Start maintenance?",
        "Start maintenance",
        [
            "Running resources stay on their current nodes.",
            "Monitoring and failover are suspended. No resource is started or stopped, even after a failure.",
        ],
        "Maintenance started.",
        (reason, until) => ClusterCommand.SetMaintenance(enabled: true, reason, until)) { CanEnd = true };

    public static CommandPlan EndMaintenance(ClusterSnapshot cluster) => new(
        "End maintenance?",
        "End maintenance",
        [
            "The cluster probes all resources, resumes monitoring and starts any that should be running.",
            $"Failover is enabled again for {string.Join(", ", cluster.Nodes.Select(node => node.Name))}.",
        ],
        "Maintenance ended.",
        (reason, _) => ClusterCommand.SetMaintenance(enabled: false, reason));

    public static CommandPlan TryAgain(GroupSnapshot group) => new(
        $"Clear failures of {GroupAppearance.Heading(group)}?",
        "Clear failures",
        [
            $"Reset the failures of {GroupAppearance.Names(group)} and recheck which nodes can run the group.",
            "Healthy resources are not restarted. A resource will fail again if the cause has not been fixed.",
        ],
        $"Failures of {GroupAppearance.Heading(group)} cleared.",
        (reason, _) => ClusterCommand.CleanUp(group.Id, reason));

    public static CommandPlan Reload(string resource, string node, string api) => new(
        $"Reload {resource} on {node}?",
        "Reload",
        [
            $"The configuration on {node} is validated first. If it has an error, HAProxy is not reloaded.",
            "Open connections are not dropped. They finish in the old process.",
        ],
        $"Reloaded {resource} on {node}.",
        (_, _) => ClusterCommand.ReloadHaproxy(resource, api)) { TakesReason = false };

    /// <summary>The action that resolves a problem; null if the dashboard offers none.</summary>
    public static CommandPlan? Against(ClusterSnapshot cluster, VerdictProblem problem) => problem.Action switch
    {
        VerdictAction.EndMaintenance => EndMaintenance(cluster),
        VerdictAction.TryAgain => cluster.Groups.FirstOrDefault(other => other.Id == problem.Target) is { } group
            ? TryAgain(group) : null,
        VerdictAction.SetOnline => cluster.Nodes.FirstOrDefault(peer => peer.Name == problem.Target) is { } node
            ? Online(cluster, node) : null,
        null => null,
    };

    private static string Overridden(FailoverCandidate target) =>
        $"Clients may get errors, because {target.Node} is not ready: {target.Against}.";
}
