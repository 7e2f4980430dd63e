using Ha.Core.Model.Safety;

namespace Ha.Core.Configuration;

/// <summary>
/// The groups that the standby may take over before the deadtime (docs/concepts/virtual-ips.md#early-takeover). Both
/// nodes hold such a group for a moment, so it must consist of addresses whose connections can drain.
/// </summary>
/// <param name="Delay">The silence after which the standby takes over; zero if the option is off.</param>
/// <param name="Obstacle">What excludes all groups.</param>
/// <param name="Groups">Each group with a virtual IP, and what excludes it.</param>
/// <param name="Addresses">The virtual IPs of the groups that nothing excludes.</param>
public sealed record EarlyTakeoverScope(TimeSpan Delay, EarlyObstacle Obstacle,
    ImmutableArray<(string Id, EarlyObstacle Obstacle)> Groups, ImmutableArray<string> Addresses)
{
    /// <summary>Each address costs a run of nft, and a failover must not queue behind them.</summary>
    public const int MaxAddresses = 16;

    public static EarlyTakeoverScope Off { get; } = new(TimeSpan.Zero, EarlyObstacle.Off, [], []);

    /// <summary>The timers of the lease by majority; null in an unprotected pair, and without addresses.</summary>
    public LeaseTimes? Lease { get; private init; }

    /// <summary>What nodes must agree on to share a lease: the voters, the timers and the addresses.</summary>
    public string Terms { get; private init; } = "";

    /// <param name="bits">One for each of <see cref="Addresses"/>.</param>
    public IEnumerable<string> Select(ushort bits) => Addresses.Where((_, index) => ((bits >> index) & 1) != 0);

    public static EarlyTakeoverScope Of(TimeSpan? configured, ActiveConfiguration active)
    {
        if (configured is not { } delay) return Off;
        if (!HasVoters(active)) return Of(delay, active, active.Protection == ProtectionMode.Unprotected);
        var scope = Of(delay > LeaseTimes.MinDelay ? delay : LeaseTimes.MinDelay, active, isPermitted: true);
        return scope.Addresses.IsEmpty ? scope : scope with
        {
            Lease = new(scope.Delay),
            Terms = $"{active.Model.Nodes.Length} {scope.Delay} "
                + string.Join(' ', scope.Addresses.Select(id => active.Find(id)!.Vip!.Address)),
        };
    }

    // Where a node without a majority may serve, or is fenced, the lease would contradict that.
    private static bool HasVoters(ActiveConfiguration active) =>
        active is { Safety.Watchdog: null, Votes.IsEmpty: true, Model.Options.FencingEnabled: false }
        && active is { Protection: ProtectionMode.Arbiter, Safety.Witness: not null }
            or { Protection: ProtectionMode.Quorum, Model.Options.NoQuorumPolicy: NoQuorumPolicy.Stop };

    private static EarlyTakeoverScope Of(TimeSpan delay, ActiveConfiguration active, bool isPermitted)
    {
        var obstacle = active.Protection == ProtectionMode.SingleNode ? EarlyObstacle.SingleNode
            : !isPermitted ? EarlyObstacle.Protection
            : !active.Vrrp.IsEmpty ? EarlyObstacle.VrrpBridge
            : !active.VirtualServers.IsEmpty ? EarlyObstacle.VirtualServers : EarlyObstacle.None;
        if (obstacle != EarlyObstacle.None) return new(delay, obstacle, [], []);

        var groups = active.Groups
            .Where(static group => !group.IsClone && group.Resources.Any(static resource => resource.IsVip)).ToList();
        if (groups.Sum(static group => group.Resources.Count(static resource => resource.IsVip)) > MaxAddresses)
            return new(delay, EarlyObstacle.TooManyAddresses, [], []);

        var verdicts = groups.ToDictionary(static group => group.Id, group => ObstacleOf(group, active));
        ExcludeTied(verdicts, active);
        return new(delay, EarlyObstacle.None, [.. groups.Select(group => (group.Id, verdicts[group.Id]))],
            [.. groups.Where(group => verdicts[group.Id] == EarlyObstacle.None)
                .SelectMany(static group => group.Resources).Select(static resource => resource.Id)]);
    }

    private static EarlyObstacle ObstacleOf(ResourceGroup group, ActiveConfiguration active) =>
        !group.Resources.All(static resource => resource.IsVip) ? EarlyObstacle.OtherResources
        : active.RoleHooks.Any(hook => active.GroupNamed(hook.Group)?.Id == group.Id) ? EarlyObstacle.RoleHooks
        : group.Resources.Any(vip => vip.DrainSeconds == 0 || IsRepeated(vip, active))
            ? EarlyObstacle.NoDrain : EarlyObstacle.None;

    // A link-local address may be configured once per interface, and is then not drained.
    private static bool IsRepeated(ResourceDefinition vip, ActiveConfiguration active) => active.Groups
        .SelectMany(static group => group.Resources)
        .Any(other => other.Id != vip.Id && other.Vip?.Address == vip.Vip?.Address);

    // A group may follow a service on all nodes, and be tied to another group that is taken over early.
    private static void ExcludeTied(Dictionary<string, EarlyObstacle> verdicts, ActiveConfiguration active)
    {
        var ties = active.Model.Colocations.Select(static tie => (Follower: tie.Dependent, Leader: tie.Primary))
            .Concat(active.Model.Orders.SelectMany(static order =>
                order.First.Select(first => (Follower: order.Then, Leader: first))))
            .Select(tie => (Follower: active.GroupNamed(tie.Follower), Leader: active.GroupNamed(tie.Leader)))
            .Where(tie => !(tie.Leader?.Resources[0].CloneOf?.Max >= active.Model.Nodes.Length)).ToList();
        bool IsTaken(ResourceGroup? group) =>
            verdicts.GetValueOrDefault(group?.Id ?? "", EarlyObstacle.OtherResources) == EarlyObstacle.None;
        while (ties.FindIndex(tie => IsTaken(tie.Follower) != IsTaken(tie.Leader)) is >= 0 and var index)
        {
            var (follower, leader) = ties[index];
            verdicts[(IsTaken(follower) ? follower : leader)!.Id] = EarlyObstacle.TiedToGroup;
        }
    }
}
