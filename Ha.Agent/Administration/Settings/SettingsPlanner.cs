using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Administration.Validation;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Settings;

/// <summary>Turns a request into steps, in an order in which the nodes stay one cluster throughout.</summary>
/// <param name="renewKey">Creates a key; null if authkeys is full.</param>
internal sealed class SettingsPlanner(
    ClusterSnapshot cluster, ClusterSettings settings, SettingsChangeRequest request, Func<AuthKeysText?> renewKey)
{
    // Nodes without clients go first, so that a bad value fails there.
    private readonly List<NodeSettings> staying =
    [
        .. settings.Nodes.Where(node => node.Node != request.Node)
            .OrderBy(node => cluster.Groups.Count(group => group.ActiveOn.Contains(node.Node))),
    ];

    private readonly bool isRunning = cluster.Nodes.Any(node => node.Name == request.Node
        && node.State is not (NodeState.Unknown or NodeState.Left or NodeState.Dead));

    /// <summary>Whether the present key is crc, with which the messages of a change are clear text.</summary>
    public bool UsesCrc { get; init; }

    public string Title => request.Kind switch
    {
        SettingsChangeKind.Rename => $"Rename the cluster to {request.Name}",
        SettingsChangeKind.Timers => $"Set {TextOf(request.Timers!)}",
        SettingsChangeKind.RenewKey => "Renew the cluster key",
        SettingsChangeKind.AddNode => $"Add the node {request.Node}",
        SettingsChangeKind.ReplaceNode => $"Replace the node {request.Node}",
        SettingsChangeKind.RemoveNode => $"Remove the node {request.Node}",
    };

    /// <exception cref="RejectedException">The cluster cannot make the change in its present state.</exception>
    public ImmutableArray<SettingsStep> Steps()
    {
        if (FindObstacle() is { } obstacle) throw new RejectedException(ChangeRejectionKind.Conflict, obstacle);
        List<SettingsStep> steps = request.Kind switch
        {
            SettingsChangeKind.Rename => Apply("Set the name", node => node.Cluster != request.Name),
            SettingsChangeKind.Timers => SetTimers(request.Timers!),
            SettingsChangeKind.RenewKey => RenewKey(),
            // A listed node counts for the majority, so nothing changes until its host is ready.
            SettingsChangeKind.AddNode =>
                [AwaitHost(), .. Checks(), .. Apply($"Add {request.Node}", node => !Lists(node)), Invite()],
            SettingsChangeKind.ReplaceNode =>
                [.. Leave(), .. Apply($"Set the address of {request.Node}", Lists), Invite()],
            SettingsChangeKind.RemoveNode => [.. Leave(), .. Apply($"Remove {request.Node}", Lists)],
        };
        return steps.Count == 0 ? [] : [.. Checks(), .. steps];
    }

    public IEnumerable<string> Warnings()
    {
        yield return "If the active node fails during the change, the failover can take the whole deadtime.";
        if (request.Timers is { } timers ? IsShort(timers) : staying.Exists(static node => IsShort(node.Timers)))
            yield return "With a deadtime below 2 s, each restart of an agent switches its services over.";
        if (request.Timers is { } wanted && IsShort(wanted))
            yield return "A stall beyond the deadtime resets connections, and two nodes may briefly hold an address.";
        if (request.Kind == SettingsChangeKind.RenewKey)
            yield return "Earlier backups have the old key, so they cannot restore a blank host beside running nodes.";
        if (request.Kind == SettingsChangeKind.AddNode && staying.Count == 2)
        {
            yield return "With three nodes, the services run only while two are online, so no failover is possible "
                + "until the new host has joined. Early takeover and the stall tolerance apply only to a pair.";
            if (cluster.Arbiter is { } arbiter)
            {
                yield return $"The {(arbiter.Witness is null ? "arbiter" : "witness")} becomes unused, because the "
                    + "majority decides. It stays configured, and is used again if the cluster returns to two nodes.";
            }
        }

        if (request.Kind == SettingsChangeKind.RemoveNode && staying.Count == 2 && cluster.UnusedWitness is { } witness)
            yield return $"The pair depends on the witness {witness} again. Check that it runs, or remove it first.";

        if (request.Kind is not (SettingsChangeKind.RemoveNode or SettingsChangeKind.ReplaceNode)) yield break;
        yield return isRunning ? $"The dashboard and the API of {request.Node} stop too. Use those of another node."
            : $"The old host of {request.Node} cannot be told. Keep it off or erase it: if its agent runs again, it "
                + "may take the virtual IPs.";
        if (isRunning && staying.Count == 2 && request.Kind == SettingsChangeKind.ReplaceNode)
            yield return $"{request.Node} stops at once. Until its new host joins, one failure stops the services.";
        if (staying is [var last]) yield return $"Without {request.Node}, no node can take over from {last.Node}.";
        if (staying.Count == 2 && request.Kind == SettingsChangeKind.RemoveNode)
            yield return "Two nodes have no majority, so only a witness or fencing prevents split-brain.";
        yield return "The old host still knows the cluster key. Renew the key if you no longer trust that host.";
    }

    private static bool IsShort(HeartbeatTimers timers) => timers.DeadtimeMs < Reload.MinDeadtime.TotalMilliseconds;

    private string TextOf(HeartbeatTimers timers)
    {
        (string Name, Func<HeartbeatTimers, long> Ms)[] all =
        [
            ("keepalive to", static of => of.KeepaliveMs), ("deadtime to", static of => of.DeadtimeMs),
            ("the wait at startup to", static of => of.InitdeadMs),
        ];
        var changed = all.Where(timer => staying.Exists(node => timer.Ms(node.Timers) != timer.Ms(timers))).ToArray();
        return string.Join(" and ",
            (changed.Length > 0 ? changed : all).Select(timer => $"{timer.Name} {timer.Ms(timers)} ms"));
    }

    private bool Lists(NodeSettings node) => node.Members.Contains(request.Node!);

    private string? FindObstacle()
    {
        if (settings.Changes.FirstOrDefault(static change => change.State == CommandState.Running) is { } running)
            return $"Another change is in progress ({running.Title}). Retry when it has ended.";
        if (cluster.Nodes.FirstOrDefault(static node => node.Product == NodeProduct.Heartbeat) is { } old
            && old.Name != request.Node)
            return $"Node {old.Name} runs Heartbeat. Finish the migration first, or edit the files of each node.";
        if (UsesCrc && request.Kind != SettingsChangeKind.RenewKey && settings.Nodes.Length > 1)
            return "The cluster key uses crc, which cannot encrypt. Renew the key first.";
        foreach (var name in settings.Nodes.SelectMany(static node => node.Members).Distinct())
        {
            if (name == request.Node && !isRunning) continue;
            if (!cluster.Nodes.Any(node => node.Name == name && node.State == NodeState.Online))
            {
                // Its removal would be blocked by the other absent node in turn.
                var remedy = cluster.Nodes.Count(static node => node.State != NodeState.Online) > 1
                    ? "let a new host with its name and address join through 'ha-agent setup --invite'"
                    : "remove it first";
                return $"Node {name} is not online, so it would miss the change. Start it, or {remedy}.";
            }

            if (settings.MissingNodes.Contains(name))
                return $"Node {name} does not respond. Retry if it is restarting. Otherwise upgrade it.";
        }

        if (cluster.Groups.SelectMany(static group => group.Resources).Select(static resource => resource.Vip?.Address)
            .Intersect(request.Addresses).FirstOrDefault() is { } shared)
            return $"{shared} is a virtual IP. Enter the new host's own address.";

        return request.Node is null ? null : FindObstacleForNode(request.Node);
    }

    private string? FindObstacleForNode(string node) => request.Kind switch
    {
        SettingsChangeKind.AddNode when isRunning || staying.TrueForAll(Lists) =>
            $"The cluster already has a node {node}. Replace it, or choose another name.",
        _ when staying.Count == 0 => $"Node {node} is the only node. Add another one first.",
        not SettingsChangeKind.AddNode when !staying.Exists(Lists) => $"The cluster has no node {node}.",
        SettingsChangeKind.ReplaceNode when !staying.TrueForAll(Lists) =>
            $"Only some nodes list {node}. Add it instead.",
        _ when staying.Exists(static other => IsShort(other.Timers)) => "With a deadtime below 2 s, the restarts for "
            + "this change could stop the services. Set the deadtime to 2000 ms first.",
        _ => null,
    };

    private List<SettingsStep> Apply(string what, Func<NodeSettings, bool> isDue) =>
    [
        .. from node in staying
           where isDue(node)
           select new SettingsStep(node.Node, StepAction.Apply, request, $"{what} on {node.Node}"),
    ];

    // One node's deadtime may be too short for another's keepalive. All then pass through timers that suit both.
    private List<SettingsStep> SetTimers(HeartbeatTimers wanted)
    {
        List<HeartbeatTimers> all = [wanted, .. staying.Select(static node => node.Timers)];
        var tolerant = new HeartbeatTimers(all.Min(static timers => timers.KeepaliveMs),
            all.Max(static timers => timers.DeadtimeMs), all.Max(static timers => timers.InitdeadMs));
        var isDirect = tolerant == wanted || all.Min(static timers => timers.DeadtimeMs)
            >= SettingsRules.MinHeartbeats * all.Max(static timers => timers.KeepaliveMs);
        return isDirect ? Phase(0, wanted) : [.. Phase(0, tolerant), .. Phase(1, wanted)];

        List<SettingsStep> Phase(int phase, HeartbeatTimers timers) =>
            Apply($"Set {TextOf(timers)}", node => phase > 0 || node.Timers != timers)
                .ConvertAll(step => step with { Phase = phase, Request = request with { Timers = timers } });
    }

    private List<SettingsStep> RenewKey()
    {
        var texts = renewKey() ?? throw new RejectedException(
            ChangeRejectionKind.Conflict, "authkeys is full (15 keys). Remove the keys that no node signs with.");
        var signing = Phase(1, "Sign with it", texts.Used);
        // A node that signs with a secret rejects crc, so all must switch together: the others follow this one.
        if (UsesCrc)
        {
            signing = [.. from step in signing
                let isOwn = step.Node == cluster.Node
                orderby isOwn
                select isOwn ? step : step with { Follows = cluster.Node }];
        }

        return [.. Phase(0, "Accept the new key", texts.Known), .. signing,
            .. Phase(2, "Remove the old key", texts.Alone)];

        List<SettingsStep> Phase(int phase, string what, string text) =>
            Apply(what, static _ => true).ConvertAll(step => step with { Phase = phase, AuthKeys = text });
    }

    private List<SettingsStep> Leave() => !isRunning ? []
        : [new(request.Node!, StepAction.Leave, request, $"Move the services off {request.Node}, and stop it")];

    private IEnumerable<SettingsStep> Checks() => settings.Nodes.Select(node =>
        new SettingsStep(node.Node, StepAction.Check, request, $"Check the change on {node.Node}"));

    private SettingsStep AwaitHost() =>
        new(cluster.Node, StepAction.AwaitHost, request, $"Wait for the join command on {request.Node}");

    private SettingsStep Invite() =>
        new(cluster.Node, StepAction.Invite, request, $"Wait for the new host {request.Node} to join");
}
