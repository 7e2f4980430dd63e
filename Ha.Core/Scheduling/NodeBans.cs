using Ha.Core.Configuration;
using Ha.Core.Policy.Plan;

namespace Ha.Core.Scheduling;

/// <summary>A retry on a node where the group has failed, because no other node is left.</summary>
/// <param name="WaitMs">Time until the retry; 0 if it is due.</param>
public sealed record ScheduledRetry(string Group, string Node, long WaitMs);

/// <summary>
/// The bans beyond the configured constraints: health checks, unmet preconditions, connectivity, HAProxy restarts and
/// failures. They apply only while another node is left; this class decides which to lift, and in what order.
/// </summary>
/// <remarks>
/// Plan with <see cref="Constraints"/>, <see cref="Orders"/> and <see cref="Forgives"/>, and repeat while <see
/// cref="Lift"/> returns true. Call <see cref="Tries"/> with the final plan.
/// </remarks>
internal sealed class NodeBans
{
    /// <summary>If two nodes' retry times are this close, the node that has already started continues.</summary>
    private const long SameTurnMs = 1_000;

    private readonly ActiveConfiguration configuration;
    private readonly ClusterState state;
    private readonly ImmutableArray<HealthBan> allHealth;
    private readonly ImmutableArray<FailureBan> failures;
    private readonly HashSet<(string Group, string Node)> retried = [];
    private readonly HashSet<(string Node, string Resource)> forgiven = [];
    private readonly HashSet<(string Group, string Node)> failed;
    private readonly HashSet<string> clones;
    private HashSet<(string Group, string Node)> waiting;
    private ImmutableArray<ConditionBan> conditions;
    private ImmutableArray<ConnectivityBan> connectivity;
    private ImmutableArray<ConnectivityBan> unreached;
    private ImmutableArray<Detour> detours;
    private ImmutableArray<RestartTurn> turns;

    public NodeBans(ActiveConfiguration configuration, ClusterState state)
    {
        (this.configuration, this.state) = (configuration, state);
        allHealth = HealthBans.Find(configuration, state);
        conditions = ConditionBans.Find(configuration, state);
        failures = FailureBans.Find(configuration, state);
        var reach = ReachBans.Of(configuration, state);
        connectivity = ConnectivityBans.Find(configuration, state).AddRange(reach?.FindPartlyClosed() ?? []);
        unreached = reach?.FindUnreached() ?? [];
        turns = RestartTurns.Find(configuration, state);
        detours =
        [
            .. Detours.Find(configuration, state), .. EarlyOwners.Find(configuration, state),
            .. NetworkBans.Find(configuration, state),
            .. turns.SelectMany(static turn => turn.Detours),
        ];
        failed = [.. failures.Select(static ban => (ban.Group, ban.Node))];
        waiting = [.. conditions.Select(static ban => (ban.Group, ban.Node))];
        clones = [.. configuration.Groups.Where(static group => group.IsClone).Select(static group => group.Id)];
        foreach (var ban in failures)
        {
            if (IsFreeAtOnce(ban)) Forgive(ban);
        }
    }

    /// <summary>Health bans that are lifted because their groups would run nowhere.</summary>
    public ImmutableArray<HealthBan> Overruled { get; private set; } = [];

    public ImmutableArray<HealthBan> Health => allHealth.RemoveRange(Overruled);

    public IEnumerable<LocationConstraint> Constraints => Health.Select(ban => ban.ToConstraint())
        .Concat(conditions.Select(ban => ban.ToConstraint()))
        .Concat(connectivity.Concat(unreached).Select(ban => ban.ToConstraint()))
        .Concat(failures.Where(ban => ban.Resources.IsEmpty && !retried.Contains((ban.Group, ban.Node)))
            .Select(ban => new LocationConstraint
            {
                Id = $"failures-{ban.Group}", Resource = ban.Group, Node = ban.Node, Score = -Score.Infinity,
                Why = ban.Why,
            }))
        .Concat(detours.SelectMany(static detour => detour.Bans).Where(ban => !IsCoveredByFailure(ban)));

    public ImmutableArray<OrderConstraint> Orders => detours.IsEmpty ? configuration.Model.Orders
        : configuration.Model.Orders
            .RemoveAll(detours.SelectMany(static detour => detour.Skipped).ToHashSet().Contains);

    /// <summary>Whether earlier failures of a resource on a node are ignored.</summary>
    public bool Forgives(string node, string resource) => forgiven.Count > 0 && forgiven.Contains((node, resource));

    /// <summary>Whether a resource keeps its earlier parameters on a node for now.</summary>
    public bool Postpones(string node, string resource) => turns.Any(turn =>
        turn.Resource == resource && turn.Serving.ContainsKey(node)
        && (turn.IsUnproved || turn.Draining.Contains(node) || IsBeingEmptied(turn, node)));

    /// <summary>Lifts bans of groups that have no node: one cause at a time, the best node first.</summary>
    /// <returns>False if nothing was lifted, so the plan is final.</returns>
    public bool Lift(ClusterPlan plan)
    {
        if (LiftTurns(plan)) return true;
        if (allHealth.IsEmpty && failures.IsEmpty && conditions.IsEmpty && connectivity.IsEmpty && detours.IsEmpty
            && unreached.IsEmpty) return false;
        var nowhere = FindUnplaced(plan);
        if (LiftDetours(nowhere) || LiftConnectivity(ref connectivity, nowhere)) return true;
        if (HealthBans.Lift(configuration, state, Health, nowhere) is { IsEmpty: false } lifted)
        {
            Overruled = [.. Overruled, .. lifted];
            return true;
        }

        // Any node that clients reach is better than one that they do not.
        return LiftFailures(nowhere) || LiftConditions(nowhere) || LiftConnectivity(ref unreached, nowhere);
    }

    /// <summary>The current and upcoming retries under the final plan.</summary>
    public ImmutableArray<ScheduledRetry> Tries(ClusterPlan plan)
    {
        if (failures.IsEmpty) return [];
        var tries = ImmutableArray.CreateBuilder<ScheduledRetry>();
        var (nowhere, placements) = (FindUnplaced(plan), PlacementsByGroup(plan));
        foreach (var own in failures.Where(ban => !ban.Works).GroupBy(ban => ban.Group))
        {
            if (clones.Contains(own.Key))
            {
                tries.AddRange(
                    own.Where(IsEligible).Select(ban => new ScheduledRetry(ban.Group, ban.Node, ban.WaitMs)));
            }
            else if (nowhere.ContainsKey(own.Key))
            {
                if (own.Where(IsEligible).Where(ban => ban.WaitMs > 0).MinBy(ban => ban.WaitMs) is { } next)
                    tries.Add(new ScheduledRetry(next.Group, next.Node, next.WaitMs));
            }
            else if (own.FirstOrDefault(ban => retried.Contains((ban.Group, ban.Node))
                && placements[own.Key].Any(placement => placement.Node == ban.Node)) is { } now)
            {
                tries.Add(new ScheduledRetry(now.Group, now.Node, 0));
            }
        }

        return tries.ToImmutable();
    }

    // The groups that a plan leaves without a node, wholly or in part.
    private Dictionary<string, ResourceGroup> FindUnplaced(ClusterPlan plan)
    {
        var placements = PlacementsByGroup(plan);
        return configuration.Groups
            .Where(group => group.IsClone ? placements[group.Id].All(static placement => placement.Node is null)
                : placements[group.Id].Any(static placement => placement is { Node: null, Blocked: false }))
            .ToDictionary(static group => group.Id, StringComparer.Ordinal);
    }

    private ILookup<string?, Placement> PlacementsByGroup(ClusterPlan plan) =>
        plan.Placements.ToLookup(placement => GroupPlacements.GroupOf(configuration, placement)?.Id);

    // A recovered resource stays where it is. Clone instances retry independently of each other.
    private bool IsFreeAtOnce(FailureBan ban) => ban.Resources.IsEmpty ? ban is { Works: true, RunsThere: true }
        : ban.Works || (ban.WaitMs == 0 && clones.Contains(ban.Group));

    private bool LiftFailures(Dictionary<string, ResourceGroup> nowhere)
    {
        var any = false;
        foreach (var own in failures.Where(ban => !retried.Contains((ban.Group, ban.Node)) && ban.WaitMs == 0)
            .GroupBy(ban => ban.Group).ToList())
        {
            if (!nowhere.TryGetValue(own.Key, out var group) || group.IsClone) continue;
            if (own.Where(IsEligible).MinBy(ban => ban.PauseMs - ban.AgeMs - (HasBegun(ban, group) ? SameTurnMs : 0))
                is not { } next) continue;
            foreach (var ban in own.Where(other => other.Node == next.Node)) Forgive(ban);
            any = true;
        }

        return any;
    }

    // No other node can go first.
    private bool LiftTurns(ClusterPlan plan)
    {
        var before = turns.Length;
        turns = turns.RemoveAll(turn => turn is { IsUnproved: true, HasFailed: false, Draining.IsEmpty: true }
            && !turn.Serving.Keys.Any(node => IsBeingEmptied(turn, node)) && PlacementsByGroup(plan)[turn.Group]
                .All(placement => placement.Node is null || turn.Serving.ContainsKey(placement.Node)));
        return turns.Length < before;
    }

    private bool IsBeingEmptied(RestartTurn turn, string node) => turn.Detours.Intersect(detours)
        .Any(detour => turn.Serving[node].Contains(detour.Group) && detour.Bans.Any(ban => ban.Node == node));

    // Any other ban outweighs a short wait.
    private bool LiftDetours(Dictionary<string, ResourceGroup> nowhere)
    {
        var before = detours.Length;
        detours = detours.RemoveAll(detour => nowhere.ContainsKey(detour.Group));
        return detours.Length < before;
    }

    // A failure ban on the same node is more informative.
    private bool IsCoveredByFailure(LocationConstraint ban) =>
        !retried.Contains((ban.Resource, ban.Node!)) && failed.Contains((ban.Resource, ban.Node!));

    // A better network is a reason to move, never one not to run.
    private static bool LiftConnectivity(
        ref ImmutableArray<ConnectivityBan> bans, Dictionary<string, ResourceGroup> nowhere)
    {
        var before = bans.Length;
        bans = bans.RemoveAll(ban => nowhere.ContainsKey(ban.Group));
        return bans.Length < before;
    }

    // The group stays despite the unmet precondition, because no other node is better.
    private bool LiftConditions(Dictionary<string, ResourceGroup> nowhere)
    {
        var before = conditions.Length;
        conditions = conditions.RemoveAll(ban => ban.IsLiftable && nowhere.ContainsKey(ban.Group));
        waiting = [.. conditions.Select(static ban => (ban.Group, ban.Node))];
        return conditions.Length < before;
    }

    private void Forgive(FailureBan ban)
    {
        retried.Add((ban.Group, ban.Node));
        foreach (var resource in ban.Resources) forgiven.Add((ban.Node, resource));
    }

    private bool IsEligible(FailureBan ban) => !state.Intents.Standby.Contains(ban.Node)
        && !state.Nodes.Any(node => node.Name == ban.Node && node.Leaving)
        && !waiting.Contains((ban.Group, ban.Node));

    private bool HasBegun(FailureBan ban, ResourceGroup group) => state.Nodes.Any(node => node.Name == ban.Node
        && group.Resources.Any(resource => configuration.ReportOf(resource.Id, node.Resources)
            is { State: ResourceState.Started or ResourceState.Starting }));
}
