using Ha.Core.Policy.Model;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Compares the groups that ran before a standby, takeover or move with those that run after it, and rolls the command
/// back when it stops a group because the other nodes fail to run that group, or are lost.
/// </summary>
/// <remarks>
/// Only the coordinator that began a command knows the state before it. A successor reports an outage, but rolls
/// nothing back.
/// </remarks>
internal sealed class Switchovers(NodeTable nodes, RunningConfiguration running, IntentStore intents,
    KnownCluster cluster)
{
    private readonly Dictionary<string, Switchover> begun = new(StringComparer.Ordinal);

    private IEnumerable<int> Nodes => nodes.Peers.Select(static peer => peer.Index).Append(nodes.LocalIndex).Order();

    /// <summary>Records what runs before a command changes the intents.</summary>
    public void Begin(string id, Command command)
    {
        // It stops nothing, but the failback that it causes can fail.
        if (command is Command.Online) begun[id] = new Switchover(command, intents.Current, [], []);
        if (!IsSwitchover(command)) return;
        begun[id] = new Switchover(command, intents.Current, [.. running.Active.Groups
            .Where(group => command is Command.Standby standby
                ? cluster.IsComplete(group.Id, standby.Node) : RunsOn(group).Any())
            .Select(static group => group.Id)], [.. nodes.Peers.Where(nodes.IsMember).Select(static one => one.Name)]);
    }

    /// <summary>Forgets the commands that have ended, here or on another coordinator.</summary>
    public void Forget(Func<string, bool> hasEnded)
    {
        foreach (var id in begun.Keys.Where(hasEnded).ToList()) begun.Remove(id);
    }

    public bool IsRolledBack(string id) => begun.GetValueOrDefault(id)?.Failure is not null;

    /// <summary>Records that a command has failed although its groups run.</summary>
    /// <returns>The intents without the command.</returns>
    public ClusterIntents Fail(string id, string group, Message cause)
    {
        if (!begun.TryGetValue(id, out var switchover)) return intents.Current;
        switchover.Failure = (group, cause);
        return FailedIntents.RollBack(switchover.Command, intents.Current, switchover.Before, running.Active.Groups);
    }

    /// <summary>Rolls back the commands that would leave a group without a node in this plan.</summary>
    /// <returns>True if the intents have changed, so that the plan is void.</returns>
    public bool RollBackBefore(ImmutableArray<GroupPlacement> plan) => begun.Count > 0 && RollBack(plan,
        static (group, placement) => placement.Node is null || (!group.IsClone && placement.NextTryAt is not null));

    /// <summary>Rolls back the commands after which a group does not run, when nothing is left to do.</summary>
    /// <returns>True if the intents have changed.</returns>
    public bool RollBackAfter(ImmutableArray<GroupPlacement> plan) =>
        begun.Count > 0 && RollBack(plan, (group, _) => !RunsOn(group).Any());

    /// <summary>Why a command has failed as a switchover; null if it was not rolled back and stopped nothing.</summary>
    public Message? FindFailure(string id, Command command, ImmutableArray<GroupPlacement> placements)
    {
        if (!IsSwitchover(command) && !IsRolledBack(id)) return null;
        var known = begun.GetValueOrDefault(id);
        var down = placements.FirstOrDefault(placement => !placement.Blocked
            && (known?.Ran.Contains(placement.Group) ?? placement.NextTryOn is not null)
            && running.Active.GroupNamed(placement.Group) is { } group && !RunsOn(group).Any());
        if (known?.Failure is { } failure)
        {
            var owners = running.Active.GroupNamed(failure.Group) is { } group ? RunsOn(group).ToList() : [];
            return down is null && owners.Count > 0
                ? CommandResultMessages.CommandResultRolledBack(failure.Cause, failure.Group, owners)
                : CommandResultMessages.CommandResultRolledBackButDown(failure.Cause, down?.Group ?? failure.Group);
        }

        if (down is null) return null;
        return CommandResultMessages.CommandResultGroupDown(down.Group, down.Reason,
            command is Command.Standby { Set: GroupSet.All } standby ? standby.Node : null);
    }

    private static bool IsSwitchover(Command command) =>
        command is Command.Standby or Command.Takeover or Command.Move;

    public IEnumerable<string> RunsOn(ResourceGroup group) =>
        Nodes.Select(nodes.NameOf).Where(node => cluster.IsComplete(group.Id, node));

    private bool RollBack(ImmutableArray<GroupPlacement> plan, Func<ResourceGroup, GroupPlacement, bool> isLost)
    {
        var wanted = intents.Current;
        foreach (var switchover in begun.Values)
        {
            // An operator must be able to empty a node, whatever state the others are in.
            if (switchover.Failure is not null || switchover.Command is Command.Standby { Force: true })
                continue;
            foreach (var placement in plan)
            {
                if (placement.Blocked || !switchover.Ran.Contains(placement.Group)
                    || running.Active.GroupNamed(placement.Group) is not { } group || !isLost(group, placement)
                    || (FindCause(group) ?? FindLost(switchover)) is not { } cause) continue;
                var undone =
                    FailedIntents.RollBack(switchover.Command, wanted, switchover.Before, running.Active.Groups);
                if (!undone.SameAs(wanted)) (switchover.Failure, wanted) = ((group.Id, cause), undone);
                break;
            }
        }

        if (wanted.SameAs(intents.Current)) return false;
        intents.Change(wanted);
        return true;
    }

    // A group that the configuration allows on no other node has no such cause: it stops as the operator asked.
    public Message? FindCause(ResourceGroup group)
    {
        var needed = DrainObstacle.Needed(running.Active, group);
        return (from node in Nodes
                where cluster.MayRunOn(node) && !IsBanned(needed, nodes.NameOf(node))
                from resource in needed.SelectMany(static other => other.Resources)
                let problem = ProblemOf(cluster.ReportOf(node, resource.Id))
                where problem is not null
                select CommandResultMessages.CommandResultTargetFailed(nodes.NameOf(node), resource.Id, problem))
            .FirstOrDefault();
    }

    // A node that has failed just before the command counts as its target until the deadtime has passed.
    private Message? FindLost(Switchover switchover) => nodes.Peers
        .Where(peer => !nodes.IsMember(peer) && switchover.Peers.Contains(peer.Name))
        .Select(static peer => IncidentMessages.OutageNodeUnreachable(peer.Name)).FirstOrDefault();

    private bool IsBanned(List<ResourceGroup> groups, string node) => running.Active.Model.Locations.Any(location =>
        location.Score <= -Score.Infinity && location.Node == node
        && running.Active.GroupNamed(location.Resource) is { } group && groups.Contains(group));

    private static string? ProblemOf(ResourceReport? report)
    {
        if (report is null or { State: ResourceState.Started }) return null;
        if (report.Failures.MinBy(static failure => failure.AgeMs) is { } latest) return latest.Detail;
        return report.History.Any(static operation => OperationText.IsFailure(operation.Kind, operation.Outcome))
            ? report.Detail : null;
    }

    /// <param name="Peers">The other members when it began.</param>
    private sealed record Switchover(
        Command Command, ClusterIntents Before, ImmutableHashSet<string> Ran, ImmutableArray<string> Peers)
    {
        /// <summary>The group for which it was rolled back, and why; null while it was not.</summary>
        public (string Group, Message Cause)? Failure { get; set; }
    }
}
