using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Checks that constraints have valid references and can all be satisfied.</summary>
internal sealed class ConstraintChecks
{
    /// <summary>Maximum number of constraints of one kind after sets are expanded.</summary>
    private const long MaxExpanded = 50_000;

    private readonly Dictionary<string, string> ids = new(StringComparer.Ordinal);
    private readonly DocumentNames names;

    private ConstraintChecks(DocumentNames names) => this.names = names;

    public static void Run(ConfigurationDocument document, DocumentNames names)
    {
        var checks = new ConstraintChecks(names);
        for (var i = 0; i < document.Locations.Length; i++)
            checks.Location(Pointer.To("/locations", i), document.Locations[i]);
        for (var i = 0; i < document.Colocations.Length; i++)
            checks.Colocation(Pointer.To("/colocations", i), document.Colocations[i]);
        for (var i = 0; i < document.Orders.Length; i++)
            checks.Order(Pointer.To("/orders", i), document.Orders[i]);
        if (checks.IsBounded("/colocations", document.Colocations.Sum(Size)))
            ColocationConflicts.Check(document, names);
        if (checks.IsBounded("/orders", document.Orders.Sum(Size)))
            OrderCycles.Check(document, names);
    }

    private void Location(string at, ConfiguredLocation location)
    {
        IdIsFree(at, location.Id);
        names.MustExist(at + "/resource", location.Resource);
        if (location.Node is { } node) names.MustBeNode(at + "/node", node);
        if (location.Rule is { } rule) RuleChecks.Run(at + "/rule", rule, names.Findings);
        if (location.Node is null && location.Rule is null)
            names.Findings.Missing(at, "the location has neither a node nor a rule", "add `node` or `rule`");
        else if (location.Node is not null && location.Rule is not null)
            names.Findings.Error(at, "the location has both a node and a rule", "remove `node` or `rule`");

        if (location.ScoreAttribute is not null && location.Rule is null)
        {
            names.Findings.Error(at + "/scoreAttribute", "`scoreAttribute` requires a rule",
                "use `score`, or replace `node` with `rule`");
        }
        else if (location.Score is not null && location.ScoreAttribute is not null)
        {
            names.Findings.Error(at, "the location has both `score` and `scoreAttribute`", "remove one of the two");
        }
        else if (location.Score is null && location.ScoreAttribute is null)
        {
            names.Findings.Missing(at, "the location has no score",
                "set `score` to `100` to prefer the node, `\"INFINITY\"` to require it or `\"-INFINITY\"` to ban it");
        }

        if (location.Discovery is not (null or ResourceDiscovery.Always) && location.Node is null)
        {
            names.Findings.Error(at + "/discovery", "`discovery` applies only to a location with `node`",
                "remove it, or specify `node`");
        }
    }

    private void Colocation(string at, ConfiguredColocation colocation)
    {
        IdIsFree(at, colocation.Id);
        var isPair = colocation.Resource is not null || colocation.With is not null;
        if (isPair == !colocation.Sets.IsEmpty || (isPair && (colocation.Resource is null || colocation.With is null)))
        {
            names.Findings.Missing(at, "the constraint needs either two resources or resource sets",
                "specify `resource` and `with`, or `sets`, but not both");
            return;
        }

        if (colocation is { Resource: { } resource, With: { } with })
        {
            names.MustExist(at + "/resource", resource);
            names.MustExist(at + "/with", with);
            if (resource.Length > 0 && names.Exists(resource) && Overlap(resource, with))
            {
                names.Findings.Error(at, resource == with ? $"{Quote(resource)} is colocated with itself"
                    : $"{Quote(resource)} and {Quote(with)} overlap: they are the same, or one contains the other",
                    "specify two different resources (group members are already colocated)");
            }
        }

        Sets(at + "/sets", [.. colocation.Sets.Select(set => set.Resources)]);
    }

    private void Order(string at, ConfiguredOrder order)
    {
        IdIsFree(at, order.Id);
        var isPair = order.First is not null || order.Then is not null;
        if (isPair == !order.Sets.IsEmpty || (isPair && (order.First is null || order.Then is null)))
        {
            names.Findings.Missing(at, "the constraint needs either two resources or resource sets",
                "specify `first` and `then`, or `sets`, but not both");
            return;
        }

        if (!isPair && (order.FirstAction is not null || order.ThenAction is not null || order.RequireAll is not null))
        {
            names.Findings.Error(at, "`firstAction`, `thenAction` and `requireAll` cannot be combined with `sets`",
                "specify `action` and `requireAll` in each set");
        }

        if (order is { Kind: OrderKind.Serialize, Symmetrical: true })
        {
            names.Findings.Error(at + "/symmetrical", "an order of kind `serialize` cannot be symmetrical",
                "remove `symmetrical`");
        }

        if (order is { First: { } first, Then: { } then })
        {
            names.MustExist(at + "/first", first);
            names.MustExist(at + "/then", then);
            if (first.Length > 0 && first == then)
                names.Findings.Error(at, $"{Quote(first)} is ordered after itself", "specify two different resources");
        }

        Sets(at + "/sets", [.. order.Sets.Select(set => set.Resources)]);
    }

    private void Sets(string at, ImmutableArray<ImmutableArray<string>> sets)
    {
        var first = new Dictionary<string, string>(StringComparer.Ordinal);
        for (var i = 0; i < sets.Length; i++)
        {
            for (var j = 0; j < sets[i].Length; j++)
            {
                var here = Pointer.To(Pointer.To(at, i) + "/resources", j);
                var id = sets[i][j];
                names.MustExist(here, id);
                if (id.Length > 0 && !first.TryAdd(id, here))
                {
                    names.Findings.Error(here, $"{Quote(id)} is already listed at {first[id]}",
                        "list each resource only once across the sets of a constraint");
                }
            }
        }

        if (sets.Length == 1 && sets[0].Length == 1)
            names.Findings.Missing(at, "a single set with one resource has no effect", "add a resource or a set");
    }

    private bool Overlap(string one, string other) =>
        one == other || names.Primitives(one).Intersect(names.Primitives(other)).Any();

    private void IdIsFree(string at, string id)
    {
        if (id.Length == 0 || ids.TryAdd(id, at)) return;
        names.Findings.Error(at + "/id", $"ID {Quote(id)} is already used at {ids[id]}",
            "give each constraint a unique ID");
    }

    private bool IsBounded(string at, long single)
    {
        if (single <= MaxExpanded) return true;
        names.Findings.Error(at, $"the sets expand to {single} constraints, which exceeds the limit of {MaxExpanded}",
            "use smaller sets, or groups");
        return false;
    }

    private static long Size(ConfiguredColocation colocation)
    {
        long size = 1;
        for (var i = 0; i < colocation.Sets.Length; i++)
        {
            var set = colocation.Sets[i];
            long count = set.Resources.Length;
            size += set.Sequential == false ? 0 : (set.Score ?? colocation.Score) < 0 ? count * count / 2 : count;
            if (i > 0) size += Ends(colocation.Sets[i - 1].Resources, colocation.Sets[i - 1].Sequential)
                * Ends(set.Resources, set.Sequential);
        }

        return size;
    }

    private static long Size(ConfiguredOrder order)
    {
        long size = 1;
        for (var i = 0; i < order.Sets.Length; i++)
        {
            var set = order.Sets[i];
            if (set.Sequential != false) size += set.Resources.Length;
            if (i > 0) size += (long)order.Sets[i - 1].Resources.Length * set.Resources.Length;
        }

        return size;
    }

    private static long Ends(ImmutableArray<string> resources, bool? sequential) =>
        sequential == false ? resources.Length : 1;
}
