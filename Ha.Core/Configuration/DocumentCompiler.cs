using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Model.Safety;

namespace Ha.Core.Configuration;

/// <summary>
/// Resolves the references and fills in the defaults of a configuration. May throw unless it was validated.
/// </summary>
public static class DocumentCompiler
{
    /// <param name="nodes">Nodes of ha.cf, in its order.</param>
    public static ActiveConfiguration Compile(ConfigurationDocument document, ImmutableArray<string> nodes)
    {
        var index = new DocumentIndex(document);
        var units = Units(index);
        var definitions = document.Resources.ToDictionary(resource => resource.Id,
            resource => ResourceCompiler.DefineIn(document, resource), StringComparer.Ordinal);
        var options = document.Options ?? new ConfiguredOptions();
        var onNodes = document.Locations.Where(static location => location.Node is not null)
            .ToLookup(static location => location.Resource, StringComparer.Ordinal);
        var active = new ActiveConfiguration
        {
            Version = document.Version,
            Hash = ConfigurationText.Hash(document),
            Model = new ClusterModel
            {
                Now = default,
                Options = Options(options, document.Fencing),
                Nodes = [.. nodes.Select(name => Node(name, document.Nodes))],
                Resources = [.. units.Select(unit => unit.Model)],
                Locations = ConstraintCompiler.Locations(document.Locations),
                Colocations = ConstraintCompiler.Colocations(document.Colocations),
                Orders = ConstraintCompiler.Orders(document.Orders),
                ResourceDefaults = ResourceDefaults(options, document.ResourceDefaults),
                OperationDefaults = ResourceCompiler.OperationDefaults(document.OperationDefaults),
            },
            Groups = [.. units.Select(unit => WithPreemption(Group(index, unit, definitions, nodes.Length),
                [.. unit.Primitives.Append(unit.Model.Id).SelectMany(id => onNodes[id])]))],
            Safety = FencingCompiler.Compile(document.Fencing, nodes.Length),
            Checks = CheckCompiler.Compile(document),
            Services = document.Services.IsEmpty ? [] : new ServiceTopology(document).Summarize(),
            Forwarded = ForwardedService.In(document),
            VirtualServers = document.VirtualServers,
            RoleHooks = document.RoleHooks,
            Vrrp = document.Vrrp is { Enabled: true } bridge ? bridge.Instances : [],
            Bgp = document.Bgp,
            Votes = document.Nodes.Any(node => node.Votes is not null)
                ? [.. nodes.Select(name => document.Nodes.FirstOrDefault(other => other.Name == name)?.Votes ?? 1)]
                : [],
            NodesInMaintenance = [.. document.Nodes.Where(node => node.Maintenance == true).Select(node => node.Name)],
            NodesInStandby = [.. document.Nodes.Where(node => node.Standby == true).Select(node => node.Name)],
            BatchLimit = options.BatchLimit ?? 30,
            RecheckInterval = options.RecheckInterval ?? TimeSpan.FromMinutes(15),
        };
        return active with
        {
            StallTolerance = StallTolerance.Of(options.StallTolerance, active.Protection,
                hasVrrpBridge: !active.Vrrp.IsEmpty,
                isRouted: definitions.Values.Any(static resource => resource.Vip is { IsRouted: true })),
            EarlyTakeover = EarlyTakeoverScope.Of(options.EarlyTakeover, active),
        };
    }

    private static ResourceGroup WithPreemption(ResourceGroup group, List<ConfiguredLocation> locations) => group with
    {
        NonPreempting = [.. from location in locations where location.Preempt == false select location.Node!],
        NodeFailbackDelays = [.. from location in locations where location.FailbackDelay is not null
            select (location.Node!, location.FailbackDelay!.Value)],
    };

    private static ResourceGroup Group(
        DocumentIndex index, Unit unit, Dictionary<string, ResourceDefinition> definitions, int nodes)
    {
        var clone = unit.Copies is not { } configured ? null
            : new CloneNumbers(configured.CloneMax ?? nodes, configured.CloneNodeMax ?? 1,
                configured.GloballyUnique == true, configured.Interleave == true);
        var meta = new EffectiveMeta(index, unit.Primitives[0]);
        return new ResourceGroup
        {
            Id = unit.Model.Id,
            PreferredNode = index.PreferredNode(unit.Model.Id, unit.Primitives[0]),
            Resources =
            [
                .. unit.Primitives.Select(id =>
                    new EffectiveMeta(index, id).Complete(definitions[id]) with { CloneOf = clone }),
            ],
            Stickiness = meta.Stickiness,
            FailbackDelay = meta.FailbackDelay,
            KeepsOne = meta.KeepsOne,
            IsDisabled = unit.Primitives.Any(id => new EffectiveMeta(index, id).IsDisabled),
            IsClone = unit.Model.Kind == ResourceKind.Clone,
        };
    }

    // Units are ordered by their first resource.
    private static List<Unit> Units(DocumentIndex index)
    {
        var document = index.Document;
        var models = document.Resources.ToDictionary(
            resource => resource.Id, resource => ResourceCompiler.Model(resource), StringComparer.Ordinal);
        var units = new List<Unit>();
        foreach (var resource in document.Resources)
        {
            var group = index.GroupOf(resource.Id);
            if (group is not null && group.Members[0] != resource.Id) continue;
            var unit = group is null ? new Unit(models[resource.Id], [resource.Id], null) : new Unit(new ResourceModel
            {
                Id = group.Id, Kind = ResourceKind.Group, Meta = ResourceCompiler.Meta(group.Meta),
                Members = [.. group.Members.Select(member => models[member])],
            }, group.Members, null);
            units.Add(index.CloneOf(unit.Model.Id) is not { } clone ? unit : new Unit(new ResourceModel
            {
                Id = clone.Id, Kind = ResourceKind.Clone, Meta = ResourceCompiler.Meta(clone), Members = [unit.Model],
            }, unit.Primitives, clone));
        }

        return units;
    }

    private static NodeModel Node(string name, ImmutableArray<ConfiguredNode> nodes)
    {
        if (nodes.FirstOrDefault(other => other.Name == name) is not { } node)
            return new NodeModel { Id = name, Name = name };
        var values = node.Attributes.ToList();
        if (node.Standby is { } standby) values.Add(KeyValuePair.Create("standby", standby ? "on" : "off"));
        if (node.Maintenance is { } maintenance)
            values.Add(KeyValuePair.Create("maintenance", maintenance ? "true" : "false"));
        return new NodeModel
        {
            Id = name, Name = name, Attributes = values.Count == 0 ? [] : [new AttributeSet("", 0, null, [.. values])],
        };
    }

    private static ClusterOptions Options(ConfiguredOptions options, ConfiguredFencing? fencing)
    {
        var preset = new ClusterOptions();
        return new ClusterOptions
        {
            NoQuorumPolicy = options.NoQuorumPolicy ?? preset.NoQuorumPolicy,
            SymmetricCluster = options.SymmetricCluster ?? preset.SymmetricCluster,
            FencingEnabled = FencingCompiler.IsEnabled(fencing),
            FencingAction = fencing?.Action is FencingGoal.Off ? "off" : "reboot",
            StartupFencing = fencing?.StartupFencing ?? preset.StartupFencing,
            HaveFenceDevices = FencingCompiler.IsEnabled(fencing) && !fencing!.Devices.IsEmpty,
            HaveWatchdog = fencing?.Watchdog is not null,
            MaintenanceMode = options.MaintenanceMode ?? preset.MaintenanceMode,
            StopAllResources = options.StopAllResources ?? preset.StopAllResources,
            StopOrphanResources = options.StopOrphanResources ?? preset.StopOrphanResources,
            StopOrphanActions = options.StopOrphanActions ?? preset.StopOrphanActions,
            StartFailureIsFatal = options.StartFailureIsFatal ?? preset.StartFailureIsFatal,
            StartupProbes = options.StartupProbes ?? preset.StartupProbes,
        };
    }

    // Stickiness is 1 even with failback: it never beats a preference, but keeps a resource without one in place when a
    // node joins.
    private static ImmutableArray<AttributeSet> ResourceDefaults(ConfiguredOptions options, ResourceMeta? defaults) =>
        ResourceCompiler.Meta(options.Failback is not { } failback ? defaults
            : (defaults ?? new ResourceMeta()) with { Stickiness = failback ? Score.Stay : Score.Infinity });

    /// <summary>A top-level resource with the ids of its primitives, and its clone settings if any.</summary>
    private sealed record Unit(ResourceModel Model, ImmutableArray<string> Primitives, ConfiguredClone? Copies);
}
