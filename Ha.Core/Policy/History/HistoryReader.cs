using Ha.Core.Policy.Rules;
using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.History;

/// <summary>Derives resource locations and failures from the nodes' reports.</summary>
internal sealed class HistoryReader(WorkingCluster cluster)
{
    // The instances of anonymous clones, by the id that nodes report them under.
    private ILookup<string, Instance>? cloned;

    public static void Read(WorkingCluster cluster)
    {
        var reader = new HistoryReader(cluster);
        foreach (var history in cluster.Model.History)
        {
            if (cluster.NodeById(history.NodeId) is not { } node) continue;
            // Without fencing, the resources of an offline node count as stopped, unless it has left them running.
            if (!node.Online && !cluster.Options.FencingEnabled
                && node is not { Maintenance: true, Model.ShuttingDown: true }) continue;
            if (history.Operations.Length > 0) reader.Read(history, node);
        }
    }

    private void Read(ResourceHistory history, NodeView node)
    {
        var any = Candidate(history, node);
        var copies = any.OfClone?.Members.Count;
        var instance = any.OfClone is { Clone.Unique: false } ? InstanceOn(any, node) : any;
        var observation = new Observation(cluster, instance, node, history);
        observation.Read();
        if (observation.Role <= Role.Stopped && any.OfClone is { } clone && clone.Members.Count > copies)
        {
            // An inactive resource needs no instance.
            clone.Members.RemoveAt(clone.Members.Count - 1);
            instance = any;
        }

        if (history.Agent != AgentName.None && history.Agent != instance.Model.Agent && !instance.Orphan)
            instance.Reports.OtherAgentOn.Add(node);
        Name(instance, history.Resource, observation.Role > Role.Stopped);
        Apply(observation, instance, node);
    }

    private Instance Candidate(ResourceHistory history, NodeView node)
    {
        if (cluster.FindPrimitive(history.Resource) is { } exact) return exact;
        cloned ??= cluster.Primitives.Where(static primitive => primitive.OfClone is { Clone.Unique: false })
            .ToLookup(static primitive => primitive.Model.Id, StringComparer.Ordinal);
        if (cloned[PlainName(history.Resource)].FirstOrDefault() is { } first) return first;
        var orphan = InstanceTree.Orphan(cluster, history.Resource, history.Agent);
        cluster.Add(orphan);
        cluster.Remarks.Add($"{history.Resource} is not configured, but {node.Name} reports it");
        return orphan;
    }

    private static IEnumerable<Instance> Copies(Instance any) =>
        any.OfClone!.Primitives.Where(instance => instance.Model.Id == any.Model.Id);

    // The instance of a cloned group that already has a member on the node, else the first inactive one. A resource
    // that needs no fencing does not use up an instance that could start elsewhere.
    private Instance InstanceOn(Instance any, NodeView node)
    {
        var clone = any.OfClone!;
        Instance? found = null;
        foreach (var copy in clone.Members)
        {
            var member = copy.Primitives.First(instance => instance.Model.Id == any.Model.Id);
            if (copy.Primitives.Any(
                instance => instance.RunningOn.Contains(node) || instance.Reports.PendingOn == node))
            {
                // A node that reports the same resource twice runs a surplus instance.
                found = member.RunningOn.Count == 0 ? member : null;
                break;
            }

            if (!copy.IsActive && !copy.Primitives.Any(
                instance => instance.Blocked || instance.Reports.PendingOn is not null))
                found ??= member;
        }

        var isLost = found is { Settings.Requires: < Requirement.Fencing } && (!node.Online || node.Unclean)
            && clone.Clone!.Max != cluster.Nodes.Length;
        return found is null || isLost ? InstanceTree.Surplus(cluster, clone, any.Model.Id) : found;
    }

    // Older nodes number anonymous instances; an instance reported without a number gets none.
    private static void Name(Instance instance, string reported, bool active)
    {
        if (instance.OfClone is not { Clone.Unique: false }) return;
        if (active) instance.StepName = reported;
        if (reported != instance.ReportedName) return;
        foreach (var copy in Copies(instance))
        {
            if (copy.StepName == copy.Id) copy.StepName = reported;
        }
    }

    private void Apply(Observation observation, Instance instance, NodeView node)
    {
        if (observation.LastFailure is { } failure) instance.Failures.Operations.Add((node, failure));
        instance.Reports.From[node.Index] = true;
        if (observation.HasPending) instance.Reports.PendingOn ??= node;
        if (observation.Known) instance.Reports.Known[node.Index] = true;
        if (observation.FailureIgnored) instance.Failures.Ignored = true;
        if (observation.FailuresCleared) instance.Failures.ForgottenOn.Add(node);
        if (observation.BanReason is { } ban) Whole(instance).Ban(observation.BanEverywhere ? null : node, ban);
        if (observation.StopFailure is { } why) instance.Ban(node, why);
        if (observation.StopsForGood)
        {
            instance.NextRole = Role.Stopped;
            Whole(instance).Scores.BanEverywhere(
                new NodeReason(NodeReasonKind.StoppedOnFailure) { Evidence = WithOnFail(observation, "stop") });
        }

        if (observation.Blocks)
            Block(instance, NodeReasonMessages.PlacementFailureOnNode(observation.Failure, node.Name));
        foreach (var record in observation.Monitors) instance.Reports.Monitors.Add((node, record));
        if (observation.Role <= Role.Stopped)
        {
            // A successful stop does not undo the failure's effect on the node.
            if (!node.Unclean) ApplyOnFailToNode(observation, node);
            return;
        }

        if (observation.Role > instance.Role) instance.Role = observation.Role;
        if (observation.StartPending) instance.Reports.StartPending = true;
        foreach (var record in observation.Expired) instance.Reports.Expired.Add((node, record));
        foreach (var record in observation.SinceStart) instance.Reports.SinceStart.Add((node, record));
        if (!node.Online && !node.Maintenance && instance.Managed && cluster.Options.FencingEnabled)
            node.MarkUnclean(NodeReasonMessages.PlacementUncleanResource(instance.Id));
        // A node that is being fenced needs no other recovery.
        if (!node.Unclean) Fail(observation, instance, node);
        AddRunning(instance, node);
    }

    private static void Fail(Observation observation, Instance instance, NodeView node)
    {
        if (observation.OnFail is OnFail.Ignore) return;
        instance.Failures.Unanswered = true;
        if (observation.OnFail != OnFail.Block) instance.Failures.NeedsStop = true;
        switch (observation.OnFail)
        {
            case OnFail.Ignore:
                break;
            case OnFail.Restart:
                instance.Failures.RestartOn.Add(node);
                break;
            case OnFail.Ban:
                instance.Ban(node, new NodeReason(NodeReasonKind.OperationFailed, instance.Id)
                {
                    Evidence = WithOnFail(observation, "ban"),
                });
                break;
            case OnFail.Block:
                Block(instance, NodeReasonMessages.PlacementFailureOnNode(observation.Failure, node.Name));
                break;
            case OnFail.Stop:
                instance.NextRole = Role.Stopped;
                break;
            case OnFail.Standby or OnFail.Fence:
                ApplyOnFailToNode(observation, node);
                break;
        }
    }

    private static void ApplyOnFailToNode(Observation observation, NodeView node)
    {
        if (observation.OnFail == OnFail.Standby) node.Standby = true;
        if (observation.OnFail == OnFail.Fence) node.MarkUnclean(WithOnFail(observation, "fence"));
    }

    private static Message WithOnFail(Observation observation, string onFail) =>
        NodeReasonMessages.PlacementOnFail(observation.Failure, onFail);

    private static void AddRunning(Instance instance, NodeView node)
    {
        if (!instance.RunningOn.Contains(node)) instance.RunningOn.Add(node);
        if (node.Maintenance) instance.Managed = false;
        if (!instance.Managed)
        {
            instance.Scores.Add(node.Index, Score.Infinity, new NodeReason(NodeReasonKind.RunningUnmanaged));
            return;
        }

        if (!instance.RunsOnSeveral) return;
        if (instance.Settings.MultipleActive == MultipleActive.StopOnly) BanEverywhereNow(instance);
        if (instance.Settings.MultipleActive != MultipleActive.Block) return;
        // If one member of a group is blocked, all are.
        var whole = instance.Parent is { Kind: ResourceKind.Group, Settings.MultipleActive: MultipleActive.Block } group
            ? group : instance;
        var failure = NodeReasonMessages.PlacementMultipleActive(
            instance.Id, [.. instance.RunningOn.Select(static active => active.Name)]);
        foreach (var primitive in whole.Primitives) Block(primitive, failure);
    }

    private static void BanEverywhereNow(Instance instance)
    {
        for (var node = 0; node < instance.Scores.Count; node++)
        {
            if (instance.Scores[node] > -Score.Infinity)
                instance.Scores.Add(node, -Score.Infinity, new NodeReason(NodeReasonKind.MultipleActive));
        }
    }

    private static void Block(Instance instance, Message why)
    {
        if (!instance.Blocked) instance.BlockedBy = why;
        instance.Managed = false;
    }

    // The failure of one anonymous instance applies to the whole clone.
    private static Instance Whole(Instance instance) =>
        instance.OfClone is { Clone.Unique: false } clone ? clone : instance;

    /// <summary>The name without the instance number.</summary>
    public static string PlainName(string name)
    {
        var colon = name.LastIndexOf(':');
        return colon > 0 && name.AsSpan(colon + 1).IndexOfAnyExceptInRange('0', '9') < 0 && colon + 1 < name.Length
            ? name[..colon] : name;
    }
}
