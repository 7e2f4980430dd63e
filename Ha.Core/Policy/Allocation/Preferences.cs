using Ha.Core.Policy.Actions;
using Ha.Core.Policy.History;
using Ha.Core.Policy.Rules;
using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Allocation;

/// <summary>Computes node scores before colocations are applied.</summary>
internal static class Preferences
{
    private static readonly NodeReason NotExclusive = new(NodeReasonKind.NotExclusive);
    private static readonly NodeReason Running = new(NodeReasonKind.Running);
    private static readonly NodeReason PossiblyRunning = new(NodeReasonKind.PossiblyRunning);

    public static void Apply(WorkingCluster cluster)
    {
        if (!cluster.Options.SymmetricCluster) RequireEnabling(cluster);
        foreach (var location in cluster.Model.Locations) Apply(cluster, location);
        foreach (var resource in cluster.Resources.Where(instance => instance.ProbeScope.IsExclusive))
            Exclude(cluster, resource);
        foreach (var primitive in cluster.Primitives) Apply(cluster, primitive);
    }

    // Scores from the history are kept; all others start as "not allowed".
    private static void RequireEnabling(WorkingCluster cluster)
    {
        foreach (var instance in cluster.Resources.SelectMany(AllIn)) instance.Scores.RequireEnabling();
    }

    private static IEnumerable<Instance> AllIn(Instance instance) =>
        instance.Members.SelectMany(AllIn).Prepend(instance);

    private static void Apply(WorkingCluster cluster, LocationConstraint location)
    {
        if (cluster.Find(location.Resource) is not { } resource) return;
        var node = location.Node is { } name ? cluster.NodeByName(name) : null;
        // A constraint on an unknown node is ignored.
        if (location.Node is not null && node is null) return;
        if (location.Discovery == ResourceDiscovery.Exclusive) resource.ProbeScope.IsExclusive = true;
        if (node is not null)
        {
            Prefer(resource, node, location.Score, location);
            return;
        }

        foreach (var one in cluster.Nodes)
        {
            var context = cluster.Context(one) with { Agent = resource.Model.Agent };
            if (location.Rule is not { } rule || !RuleEvaluation.Holds(rule, context)) continue;
            var score = location.ScoreAttribute is not { } attribute ? location.Score
                : one.Attribute(attribute) is { } text ? Score.Read(text) : -Score.Infinity;
            Prefer(resource, one, score, location);
        }
    }

    // A finite score counts once, on a group's first member; an infinite one applies to every member.
    private static void Prefer(Instance resource, NodeView node, int score, LocationConstraint location)
    {
        if (location.Discovery != ResourceDiscovery.Always)
        {
            foreach (var one in AllIn(resource)) one.ProbeScope.Narrow(node.Index, location.Discovery);
        }

        Prefer(resource, node, score, location.Why ?? new NodeReason(KindOf(score), location.Id),
            showsScore: location.Why is null);
    }

    private static void Exclude(WorkingCluster cluster, Instance resource)
    {
        foreach (var one in AllIn(resource))
        {
            foreach (var node in cluster.Nodes)
            {
                if (one.ProbeScope[node.Index] != ResourceDiscovery.Exclusive)
                    one.Scores.Add(node.Index, -Score.Infinity, NotExclusive);
            }
        }
    }

    private static NodeReasonKind KindOf(int score) => score switch
    {
        <= -Score.Infinity => NodeReasonKind.LocationBans,
        < 0 => NodeReasonKind.LocationAvoids,
        >= Score.Infinity => NodeReasonKind.LocationRequires,
        _ => NodeReasonKind.LocationPrefers,
    };

    private static void Prefer(Instance resource, NodeView node, int score, NodeReason reason, bool showsScore)
    {
        resource.Scores.Prefer(node.Index, score, reason, showsScore);
        var first = true;
        foreach (var member in resource.Members)
        {
            var repeats = resource.Kind == ResourceKind.Clone || first;
            Prefer(member, node, repeats ? score : 0, reason, showsScore);
            first = false;
        }
    }

    private static void Apply(WorkingCluster cluster, Instance primitive)
    {
        if (primitive.Managed && primitive.RunningOn is [var current] && primitive.Settings.Stickiness > 0)
            primitive.Scores.Add(current.Index, primitive.Settings.Stickiness, Presence(primitive, current));
        else foreach (var node in primitive.RunningOn) primitive.Scores.Note(node.Index, Presence(primitive, node));

        foreach (var node in cluster.Nodes)
        {
            if (primitive.Settings.MigrationThreshold == 0 || primitive.Failures.Ignored
                || primitive.Failures.ForgottenOn.Contains(node)) continue;
            var failures = FailureTimeouts.Count(cluster, primitive, node);
            if (failures > 0 && failures >= primitive.Settings.MigrationThreshold
                && !ParameterDigests.HaveFailuresEnded(cluster, primitive, node))
            {
                // A ban applies to all instances of an anonymous clone.
                var banned = primitive.OfClone is { Clone.Unique: false } clone ? clone : primitive;
                banned.Ban(node, WhyBanned(cluster, primitive, node, failures));
            }
        }
    }

    private static NodeReason Presence(Instance primitive, NodeView node) =>
        primitive.Failures.Operations.Exists(one => one.Node == node && one.Record.Name == "start")
            ? PossiblyRunning : Running;

    // A failed start bans at once; other failures ban at the migration threshold.
    private static NodeReason WhyBanned(WorkingCluster cluster, Instance primitive, NodeView node, int failures)
    {
        if (failures < Score.Infinity)
        {
            return new NodeReason(NodeReasonKind.FailCount, primitive.Id)
            {
                Count = failures, Limit = primitive.Settings.MigrationThreshold,
            };
        }

        var failure = FailureTimeouts.Of(cluster, primitive, node)
            .FirstOrDefault(count => count.Count >= Score.Infinity);
        var reason = new NodeReason(NodeReasonKind.OperationFailed, primitive.Id, failure?.Detail ?? "");
        if (reason.Detail.Length > 0 || failure?.Operation.Split('_')[0] is not { Length: > 0 } operation)
            return reason;
        var (_, record) = primitive.Failures.Operations.Find(one => one.Node == node && one.Record.Name == operation);
        return reason with
        {
            Evidence = record is not null ? Observation.Describe(record, primitive.Id)
                : NodeReasonMessages.PlacementOperationFailed(operation, primitive.Id, RecordedFailure.Unknown, 0),
        };
    }
}
