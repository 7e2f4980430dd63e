using Ha.Core.ClusterConfiguration;
using Ha.Core.Contracts;
using Ha.Core.Policy.Model;
using Ha.Core.Policy.Plan;
using Ha.Core.Resources;

namespace Ha.Core.Transitions;

/// <summary>A node that tries again what has failed there, because no other one is left.</summary>
/// <param name="Group">Id of the group.</param>
/// <param name="Node">The node.</param>
/// <param name="WaitMs">How long it is until then, ms; 0: it tries now.</param>
public sealed record NextTry(string Group, string Node, long WaitMs);

/// <summary>
/// What keeps groups from nodes besides the constraints of the configuration: health checks, what is missing and comes
/// by itself, a network that works better elsewhere, an HAProxy that is being started again, and failures. All of that
/// holds only as long as another node is left; what is given up then, and in which order, is decided here.
/// </summary>
/// <remarks>
/// Callers plan with <see cref="Constraints"/>, <see cref="Orders"/> and <see cref="Forgives"/>, then ask
/// <see cref="Lift"/>, and plan again as long as that lifts anything; <see cref="Tries"/> belongs to the last plan.
/// </remarks>
internal sealed class NodeBans
{
    /// <summary>Of nodes whose turns are that close, the one goes on that has begun.</summary>
    private const long SameTurnMs = 1_000;

    private readonly ActiveConfiguration configuration;
    private readonly ClusterState state;
    private readonly ImmutableArray<HealthBan> allHealth;
    private readonly ImmutableArray<FailureBan> failures;
    private readonly HashSet<(string Group, string Node)> retried = [];
    private readonly HashSet<(string Node, string Resource)> forgiven = [];
    private ImmutableArray<ConditionBan> conditions;
    private ImmutableArray<ConnectivityBan> connectivity;
    private ImmutableArray<Detour> detours;

    public NodeBans(ActiveConfiguration configuration, ClusterState state)
    {
        (this.configuration, this.state) = (configuration, state);
        allHealth = HealthBans.Find(configuration, state);
        conditions = ConditionBans.Find(configuration, state);
        failures = FailureBans.Find(configuration, state);
        connectivity = ConnectivityBans.Find(configuration, state);
        detours = Detours.Find(configuration, state);
        foreach (var ban in failures)
        {
            if (IsFreeAtOnce(ban)) Forgive(ban);
        }
    }

    /// <summary>Bans by health checks that do not hold, because their groups would run nowhere.</summary>
    public ImmutableArray<HealthBan> Overruled { get; private set; } = [];

    /// <summary>Bans by health checks that hold.</summary>
    public ImmutableArray<HealthBan> Health => allHealth.RemoveRange(Overruled);

    /// <summary>The bans as the policy engine knows them.</summary>
    public IEnumerable<LocationConstraint> Constraints => Health.Select(ban => ban.ToConstraint())
        .Concat(conditions.Select(ban => ban.ToConstraint()))
        .Concat(connectivity.Select(ban => ban.ToConstraint()))
        .Concat(failures.Where(ban => ban.Resources.IsEmpty && !retried.Contains((ban.Group, ban.Node)))
            .Select(ban => new LocationConstraint
            {
                Id = $"failures-{ban.Group}", Resource = ban.Group, Node = ban.Node, Score = -Score.Infinity,
                Why = ban.Why,
            }))
        .Concat(detours.SelectMany(static detour => detour.Bans).Where(ban => !IsToldByOthers(ban)));

    /// <summary>The orders of the configuration that hold.</summary>
    public ImmutableArray<OrderConstraint> Orders => detours.IsEmpty ? configuration.Model.Orders
        : configuration.Model.Orders.RemoveRange(detours.SelectMany(static detour => detour.Skipped));

    /// <summary>Whether what failed before with a resource on a node is passed over.</summary>
    public bool Forgives(string node, string resource) => forgiven.Count > 0 && forgiven.Contains((node, resource));

    /// <summary>Lifts bans of groups that a plan leaves nowhere: one reason after the other, the best node first.
    /// </summary>
    /// <returns>False when nothing is left to lift, and the plan stands.</returns>
    public bool Lift(ClusterPlan plan)
    {
        if (LiftDetours(plan) || LiftConnectivity(plan)) return true;
        if (HealthBans.Lift(configuration, state, Health, plan) is { IsEmpty: false } lifted)
        {
            Overruled = [.. Overruled, .. lifted];
            return true;
        }

        return LiftFailures(plan) || LiftConditions(plan);
    }

    /// <summary>Who tries again, or will, after the last plan.</summary>
    public ImmutableArray<NextTry> Tries(ClusterPlan plan)
    {
        if (failures.IsEmpty) return [];
        var tries = ImmutableArray.CreateBuilder<NextTry>();
        foreach (var own in failures.Where(ban => !ban.Works).GroupBy(ban => ban.Group))
        {
            var group = configuration.Groups.First(one => one.Id == own.Key);
            if (group.IsClone)
            {
                tries.AddRange(own.Where(IsEligible).Select(ban => new NextTry(ban.Group, ban.Node, ban.WaitMs)));
            }
            else if (IsNowhere(configuration, group, plan))
            {
                if (own.Where(IsEligible).Where(ban => ban.WaitMs > 0).MinBy(ban => ban.WaitMs) is { } next)
                    tries.Add(new NextTry(next.Group, next.Node, next.WaitMs));
            }
            else if (own.FirstOrDefault(ban => retried.Contains((ban.Group, ban.Node)) && plan.Placements.Any(one =>
                one.Node == ban.Node && GroupPlacements.GroupOf(configuration, one) == group)) is { } now)
            {
                tries.Add(new NextTry(now.Group, now.Node, 0));
            }
        }

        return tries.ToImmutable();
    }

    /// <summary>Whether a plan leaves a group, or a part of it, without a node.</summary>
    public static bool IsNowhere(ActiveConfiguration configuration, ResourceGroup group, ClusterPlan plan)
    {
        var own = plan.Placements.Where(one => GroupPlacements.GroupOf(configuration, one) == group).ToList();
        return group.IsClone ? own.TrueForAll(one => one.Node is null)
            : own.Exists(one => one.Node is null && !one.Blocked);
    }

    // What works is left where it is. A copy of a clone does not compete with the others: it has its own turn.
    private bool IsFreeAtOnce(FailureBan ban) => ban.Resources.IsEmpty ? ban is { Works: true, RunsThere: true }
        : ban.Works || (ban.WaitMs == 0 && configuration.Groups.First(one => one.Id == ban.Group).IsClone);

    private bool LiftFailures(ClusterPlan plan)
    {
        var any = false;
        foreach (var own in failures.Where(ban => !retried.Contains((ban.Group, ban.Node)) && ban.WaitMs == 0)
            .GroupBy(ban => ban.Group).ToList())
        {
            var group = configuration.Groups.First(one => one.Id == own.Key);
            if (group.IsClone || !IsNowhere(configuration, group, plan)) continue;
            if (own.Where(IsEligible).MinBy(ban => ban.PauseMs - ban.AgeMs - (HasBegun(ban, group) ? SameTurnMs : 0))
                is not { } next) continue;
            foreach (var ban in own.Where(one => one.Node == next.Node)) Forgive(ban);
            any = true;
        }

        return any;
    }

    // Whatever else speaks against the other nodes weighs more than a short wait.
    private bool LiftDetours(ClusterPlan plan)
    {
        var before = detours.Length;
        detours = detours.RemoveAll(detour => IsNowhere(configuration, configuration.GroupNamed(detour.Group)!, plan));
        return detours.Length < before;
    }

    // The failures that bar the node say more.
    private bool IsToldByOthers(LocationConstraint ban) => !retried.Contains((ban.Resource, ban.Node!))
        && failures.Any(failure => failure.Group == ban.Resource && failure.Node == ban.Node);

    // A better network is a reason to move, never one not to run.
    private bool LiftConnectivity(ClusterPlan plan)
    {
        if (connectivity.IsEmpty) return false;
        var left = connectivity.RemoveAll(ban =>
            IsNowhere(configuration, configuration.Groups.First(one => one.Id == ban.Group), plan));
        var any = left.Length < connectivity.Length;
        connectivity = left;
        return any;
    }

    // It stays where it is although it is not well there: nobody else can do better.
    private bool LiftConditions(ClusterPlan plan)
    {
        var lifted = conditions.RemoveAll(ban => !ban.RunsThere
            || !IsNowhere(configuration, configuration.Groups.First(one => one.Id == ban.Group), plan));
        conditions = conditions.RemoveRange(lifted);
        return !lifted.IsEmpty;
    }

    private void Forgive(FailureBan ban)
    {
        retried.Add((ban.Group, ban.Node));
        foreach (var resource in ban.Resources) forgiven.Add((ban.Node, resource));
    }

    private bool IsEligible(FailureBan ban) => !state.Intents.Standby.Contains(ban.Node)
        && !state.Nodes.Any(node => node.Name == ban.Node && node.Leaving)
        && !conditions.Any(one => one.Node == ban.Node && one.Group == ban.Group);

    private bool HasBegun(FailureBan ban, ResourceGroup group) => group.Resources.Any(resource =>
        state.Find(ban.Node, resource.Id) is { State: ResourceState.Started or ResourceState.Starting });
}
