using Ha.Core.Policy.Rules;

namespace Ha.Core.Policy.Working;

/// <summary>The working state of one planning run: the model expanded into nodes and instances.</summary>
internal sealed class WorkingCluster
{
    private readonly Dictionary<string, Instance> instances = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Instance> primitives = new(StringComparer.Ordinal);
    private readonly Dictionary<string, NodeView> nodesById = new(StringComparer.Ordinal);
    private readonly Dictionary<string, NodeView> nodesByName = new(StringComparer.OrdinalIgnoreCase);

    public WorkingCluster(ClusterModel model)
    {
        Model = model;
        Nodes = [.. model.Nodes.Select((node, index) => new NodeView(node, index, model.Now))];
        foreach (var node in Nodes)
        {
            nodesById.TryAdd(node.Model.Id, node);
            nodesByName.TryAdd(node.Name, node);
        }

        HaveUnfencing = Flatten(model.Resources).Any(Unfences);
        foreach (var resource in model.Resources) Add(InstanceTree.Build(this, resource));
    }

    public ClusterModel Model { get; }

    public ClusterOptions Options => Model.Options;

    public ImmutableArray<NodeView> Nodes { get; }

    /// <summary>Outermost resources: by priority, then as configured.</summary>
    public List<Instance> Resources { get; } = [];

    /// <summary>Warnings about the input, for the operator.</summary>
    public List<string> Remarks { get; } = [];

    /// <summary>A device that is no longer configured still counts.</summary>
    public bool HaveFenceDevice { get; private set; }

    /// <summary>Whether nodes need unfencing before they use shared devices.</summary>
    public bool HaveUnfencing { get; }

    public IEnumerable<Instance> Primitives => Resources.SelectMany(resource => resource.Primitives);

    public int PrimitiveCount => primitives.Count;

    /// <summary>The model's fail counts by resource name, without the instance number of a clone.</summary>
    public ILookup<string, FailCount>? FailCountsByName { get; set; }

    public NodeView? NodeById(string id) => nodesById.GetValueOrDefault(id);

    public NodeView? NodeByName(string name) => nodesByName.GetValueOrDefault(name);

    /// <summary>If a group has the same id as its first member, returns the group.</summary>
    public Instance? Find(string id) => instances.GetValueOrDefault(id);

    public Instance? FindPrimitive(string id) => primitives.GetValueOrDefault(id);

    public void Add(Instance resource)
    {
        Resources.Add(resource);
        Register(resource);
    }

    public void SortByPriority()
    {
        var sorted = Resources.OrderByDescending(resource => resource.Settings.Priority).ToList();
        Resources.Clear();
        Resources.AddRange(sorted);
    }

    /// <summary>Whether fencing is enabled but unavailable, so that nothing is started, moved or stopped.</summary>
    public bool LacksFencing =>
        Options.FencingEnabled && !HaveFenceDevice && !Options.HaveFenceDevices && !Options.HaveWatchdog;

    public bool CanFence(NodeView node) =>
        Options.FencingEnabled && !LacksFencing
        && (Options.HaveQuorum || Options.NoQuorumPolicy == NoQuorumPolicy.Ignore || node.Online);

    public bool Unfences(ResourceModel resource) =>
        resource.Agent.IsFenceDevice
        && AttributeSets.Find(resource.Meta, "provides", Context(resource.Agent)) == "unfencing";

    public RuleContext Context(AgentName? agent = null) => new() { Now = Model.Now, Agent = agent };

    public RuleContext Context(NodeView node) => new() { Now = Model.Now, Attribute = node.Attribute };

    private static IEnumerable<ResourceModel> Flatten(IEnumerable<ResourceModel> resources) =>
        resources.SelectMany(resource => Flatten(resource.Members).Prepend(resource));

    private void Register(Instance instance)
    {
        instances.TryAdd(instance.Id, instance);
        if (instance.Kind == ResourceKind.Primitive) primitives.TryAdd(instance.Id, instance);
        HaveFenceDevice |= instance.IsFenceDevice;
        foreach (var member in instance.Members)
        {
            Register(member);
            // A constraint that names a clone's child refers to the clone.
            if (member.OfClone is { } clone) instances.TryAdd(member.Model.Id, clone);
        }
    }
}
