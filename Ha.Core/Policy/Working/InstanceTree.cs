using Ha.Core.Policy.Rules;

namespace Ha.Core.Policy.Working;

/// <summary>Expands configured resources into instances, with clone instances and inherited meta attributes.</summary>
internal static class InstanceTree
{
    private const int MaxInstances = 1024;

    public static Instance Build(WorkingCluster cluster, ResourceModel model) =>
        Build(cluster, model, model.Id, null, []);

    /// <summary>A resource that nodes report but that is not configured.</summary>
    public static Instance Orphan(WorkingCluster cluster, string id, AgentName agent)
    {
        var model = new ResourceModel { Id = id, Kind = ResourceKind.Primitive, Agent = agent };
        var instance = new Instance(model, id, null, cluster.Nodes.Length) { Orphan = true };
        Configure(cluster, instance, Meta(cluster, model, []));
        if (cluster.Options.StopOrphanResources) instance.NextRole = Role.Stopped;
        else instance.Managed = false;
        return instance;
    }

    private static Instance Build(WorkingCluster cluster, ResourceModel model, string id, Instance? parent,
        ImmutableArray<AttributeSet> inherited)
    {
        var instance = new Instance(model, id, parent, cluster.Nodes.Length);
        ImmutableArray<AttributeSet> sets = [.. ByScore(model.Meta), .. inherited];
        var meta = Meta(cluster, model, sets);
        Configure(cluster, instance, meta);
        switch (model.Kind)
        {
            case ResourceKind.Primitive:
                break;
            case ResourceKind.Group:
                var suffix = id[model.Id.Length..];
                foreach (var member in model.Members)
                    instance.Members.Add(Build(cluster, member, member.Id + suffix, instance, sets));
                break;
            case ResourceKind.Clone:
                AddInstances(cluster, instance, meta, sets);
                break;
        }

        if (instance.OfClone is { Clone.Unique: false }) instance.ReportedName = model.Id;
        return instance;
    }

    private static void AddInstances(WorkingCluster cluster, Instance clone, SortedDictionary<string, string> meta,
        ImmutableArray<AttributeSet> sets)
    {
        var unique = Flag(meta, "globally-unique", false);
        var nodeMax = (int)Math.Clamp(Number(meta, "clone-node-max", 1), 0, MaxInstances);
        var max = (int)Math.Clamp(Number(meta, "clone-max", Math.Max(1, cluster.Nodes.Length)), 0, MaxInstances);
        if (!unique) nodeMax = Math.Min(nodeMax, 1);
        var min = (int)Math.Clamp(Number(meta, "clone-min", 0), 0, MaxInstances);
        // A default stickiness keeps clone instances from being shuffled needlessly.
        ImmutableArray<AttributeSet> inherited =
        [
            .. sets, .. ByScore(cluster.Model.ResourceDefaults),
            AttributeSet.Of(KeyValuePair.Create("resource-stickiness", "1")),
        ];
        clone.Clone = new CloneSettings(max, nodeMax, unique, Flag(meta, "interleave", false), min,
            Flag(meta, "promotable", false), inherited);
        if (clone.Model.Members is not [var repeated, ..]) return;
        for (var number = 0; number < max; number++)
            clone.Members.Add(Build(cluster, repeated, $"{repeated.Id}:{number}", clone, inherited));
        // Reports must be matched to an instance even if the clone has none.
        if (max == 0) Surplus(cluster, clone, null);
    }

    /// <summary>Adds an extra instance that a node reports, and returns its primitive with that id, or any.</summary>
    public static Instance Surplus(WorkingCluster cluster, Instance clone, string? primitive)
    {
        var repeated = clone.Model.Members[0];
        var copy = Build(cluster, repeated, $"{repeated.Id}:{clone.Members.Count}", clone, clone.Clone!.Inherited);
        clone.Members.Add(copy);
        copy.Orphan = true;
        foreach (var one in copy.Primitives)
        {
            one.Orphan = true;
            if (cluster.Options.StopOrphanResources) one.NextRole = Role.Stopped;
        }

        return copy.Primitives.First(instance => primitive is null || instance.Model.Id == primitive);
    }

    // Scores rank only the sets of one element; its own sets override inherited ones.
    private static IEnumerable<AttributeSet> ByScore(ImmutableArray<AttributeSet> sets) =>
        sets.OrderByDescending(set => set.Score).Select(set => set with { Score = 0 });

    private static SortedDictionary<string, string> Meta(
        WorkingCluster cluster, ResourceModel model, ImmutableArray<AttributeSet> sets) =>
        AttributeSets.Resolve([.. sets, .. ByScore(cluster.Model.ResourceDefaults)],
            cluster.Context(model.Kind == ResourceKind.Primitive ? model.Agent : null));

    private static void Configure(WorkingCluster cluster, Instance instance, SortedDictionary<string, string> meta)
    {
        var timeout = Values.Duration(meta.GetValueOrDefault("failure-timeout") ?? "0") ?? 0;
        var role = meta.GetValueOrDefault("target-role");
        instance.Settings = new ResourceSettings(timeout)
        {
            Priority = ScoreOf(meta, "priority", 0),
            Stickiness = ScoreOf(meta, "resource-stickiness", 0),
            MigrationThreshold = ScoreOf(meta, "migration-threshold", Score.Infinity),
            Critical = Flag(meta, "critical", true),
            RestartsWithFirst = meta.GetValueOrDefault("restart-type") == "restart",
            InMaintenance = cluster.Options.MaintenanceMode || Flag(meta, "maintenance", false),
            WantedStopped = "Stopped".Equals(role, StringComparison.OrdinalIgnoreCase),
            MultipleActive = meta.GetValueOrDefault("multiple-active") switch
            {
                "stop_only" => MultipleActive.StopOnly,
                "block" => MultipleActive.Block,
                "stop_unexpected" => MultipleActive.StopUnexpected,
                _ => MultipleActive.StopStart,
            },
            Requires = Requires(cluster, instance, meta),
        };
        instance.Managed = Flag(meta, "is-managed", true) && !instance.Settings.InMaintenance;
        if (instance.Settings.WantedStopped) instance.NextRole = Role.Stopped;
    }

    private static Requirement Requires(
        WorkingCluster cluster, Instance instance, SortedDictionary<string, string> meta)
    {
        var options = cluster.Options;
        var preset = instance.IsFenceDevice ? Requirement.Quorum
            : options.FencingEnabled ? (cluster.HaveUnfencing ? Requirement.Unfencing : Requirement.Fencing)
            : options.NoQuorumPolicy == NoQuorumPolicy.Ignore ? Requirement.Nothing
            : Requirement.Quorum;
        var wanted = meta.GetValueOrDefault("requires") switch
        {
            "nothing" => Requirement.Nothing,
            "quorum" => Requirement.Quorum,
            "fencing" => Requirement.Fencing,
            "unfencing" => Requirement.Unfencing,
            _ => preset,
        };
        // Fencing cannot be required while it is disabled.
        return wanted >= Requirement.Fencing && !options.FencingEnabled ? Requirement.Quorum : wanted;
    }

    private static int ScoreOf(SortedDictionary<string, string> meta, string name, int preset) =>
        meta.TryGetValue(name, out var text) ? Score.Read(text) : preset;

    private static long Number(SortedDictionary<string, string> meta, string name, int preset) =>
        meta.TryGetValue(name, out var text) ? Values.LeadingNumber(text) : preset;

    private static bool Flag(SortedDictionary<string, string> meta, string name, bool preset) =>
        meta.TryGetValue(name, out var text) ? Values.Boolean(text) ?? false : preset;
}
