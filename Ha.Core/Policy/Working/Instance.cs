namespace Ha.Core.Policy.Working;

/// <summary>The current or intended role of a resource on a node.</summary>
internal enum Role
{
    /// <summary>Not known, or not decided.</summary>
    Unknown,

    Stopped,

    Started,

    /// <summary>Running, after it was demoted.</summary>
    Unpromoted,

    Promoted,
}

internal enum Assignment
{
    /// <summary>Not started, or undone.</summary>
    Open,

    /// <summary>The resource or its primaries are being placed.</summary>
    UnderWay,

    /// <summary>Final, with or without a node.</summary>
    Done,
}

/// <summary>
/// A primitive, group, clone or clone instance during planning. It is filled in stages: configuration by <see
/// cref="InstanceTree"/>, state and failures by the history reader, <see cref="Target"/> and <see cref="NextRole"/> by
/// the allocator, and then its <see cref="Actions"/>.
/// </summary>
internal sealed class Instance(ResourceModel model, string id, Instance? parent, int nodes)
{
    public ResourceModel Model { get; } = model;

    /// <summary>Clone instances are numbered (<c>web:0</c>).</summary>
    public string Id { get; } = id;

    public string ReportedName { get; set; } = id;

    /// <summary>Anonymous clone instances share the plain name, unless nodes number them.</summary>
    public string StepName { get; set; } = id;

    public Instance? Parent { get; } = parent;

    public List<Instance> Members { get; } = [];

    public ResourceKind Kind => Model.Kind;

    public bool IsFenceDevice => Model.Agent.IsFenceDevice;

    public ResourceSettings Settings { get; set; } = new(failureTimeoutMs: 0);

    public bool Managed { get; set; } = true;

    public CloneSettings? Clone { get; set; }

    public ResourceReports Reports { get; } = new(nodes);

    public ResourceFailures Failures { get; } = new();

    public Role Role { get; set; } = Role.Unknown;

    public List<NodeView> RunningOn { get; } = [];

    public bool Orphan { get; set; }

    /// <summary>The failure that blocks the resource, for display.</summary>
    public Message? BlockedBy { get; set; }

    public bool Blocked => BlockedBy is not null;

    public NodeView? Current
    {
        get
        {
            if (RunningOn.Count < 2 || Settings.Requires >= Requirement.Fencing)
                return RunningOn.Count == 0 ? null : RunningOn[0];
            return RunningOn.Find(node => node.Online && !node.Unclean) ?? RunningOn[0];
        }
    }

    /// <summary>For a resource that does not require fencing, lost nodes do not count.</summary>
    public bool RunsOnSeveral => RunningOn.Count > 1
        && (Settings.Requires >= Requirement.Fencing || RunningOn.Count(node => node.Online && !node.Unclean) > 1);

    /// <summary>Candidate actions, in creation order.</summary>
    public List<PlannedAction> Actions { get; } = [];

    public NodeScores Scores { get; set; } = new(nodes, enabled: true);

    public Role NextRole { get; set; } = Role.Unknown;

    public Assignment Assignment { get; set; }

    public NodeView? Target { get; set; }

    /// <summary>Why it must be stopped; null when it may run.</summary>
    public PlacementKind? StoppedBecause { get; set; }

    public ProbeScope ProbeScope { get; } = new(nodes);

    public List<Colocation> ThisWith { get; } = [];

    public List<Colocation> WithThis { get; } = [];

    public Instance Outermost => Parent?.Outermost ?? this;

    /// <summary>The enclosing clone, at any depth.</summary>
    public Instance? OfClone => Parent is null ? null : Parent.Kind == ResourceKind.Clone ? Parent : Parent.OfClone;

    public bool IsIn(Instance whole) => Parent == whole || (Parent?.IsIn(whole) ?? false);

    /// <summary>Bans the resource and its members from a node, or from all nodes if that is null.</summary>
    public void Ban(NodeView? node, NodeReason reason)
    {
        if (node is null) Scores.BanEverywhere(reason);
        else Scores.Add(node.Index, -Score.Infinity, reason);
        foreach (var member in Members) member.Ban(node, reason);
    }

    public bool IsActive => Kind == ResourceKind.Primitive
        ? RunningOn.Count > 0
        : Members.Exists(member => member.IsActive);

    public IEnumerable<Instance> Primitives =>
        Kind == ResourceKind.Primitive ? [this] : Members.SelectMany(member => member.Primitives);

    /// <summary>The assigned node; for a group, that of its first member.</summary>
    public NodeView? Place => Kind == ResourceKind.Group ? Members.FirstOrDefault()?.Target : Target;

    /// <summary>The node shared by all assigned primitives; null if there are several or none.</summary>
    public NodeView? Location
    {
        get
        {
            NodeView? only = null;
            foreach (var primitive in Primitives)
            {
                if (primitive.Target is not { } node) continue;
                if (only is not null && only != node) return null;
                only = node;
            }

            return only;
        }
    }

    public override string ToString() => Id;
}

/// <param name="Unique">Whether instances differ from each other.</param>
/// <param name="Interleave">Whether orderings apply only between instances on the same node.</param>
/// <param name="Min">Instances that must run before successors start; 0 leaves it to the constraint.</param>
internal sealed record CloneSettings(int Max, int NodeMax, bool Unique, bool Interleave, int Min, bool Promotable,
    ImmutableArray<AttributeSet> Inherited);

/// <summary>A dependent placed relative to a primary.</summary>
internal sealed record Colocation(
    string Id, Instance Dependent, Instance Primary, int Score, string NodeAttribute, bool Influence)
{
    /// <summary>The configured dependent: the group, if its first member represents it.</summary>
    public Instance Whole { get; } = Dependent;

    /// <summary>An inactive primary always takes its dependent's preferences into account.</summary>
    public bool HasInfluence => Influence || !Primary.IsActive;
}
