using Ha.Core.Policy.Model;

namespace Ha.Core.Policy.Working;

/// <summary>What a resource is, or shall be, on a node.</summary>
internal enum Role
{
    /// <summary>Not known, or not decided.</summary>
    Unknown,

    /// <summary>Not running.</summary>
    Stopped,

    /// <summary>Running.</summary>
    Started,

    /// <summary>Running, after it was demoted.</summary>
    Unpromoted,

    /// <summary>Running, and promoted above its copies.</summary>
    Promoted,
}

/// <summary>How far the search for a node has come.</summary>
internal enum Assignment
{
    /// <summary>Not begun, or taken back.</summary>
    Open,

    /// <summary>What it follows is being placed, or it itself.</summary>
    UnderWay,

    /// <summary>It has its node, or has none for good.</summary>
    Done,
}

/// <summary>
/// One thing that is placed: a primitive, a group, a clone, or a copy of what a clone repeats. It is filled in the
/// order of a plan: <see cref="InstanceTree"/> sets what is configured, the history reader what runs and what failed,
/// the allocator <see cref="Target"/> and <see cref="NextRole"/>; then its <see cref="Actions"/> are listed.
/// </summary>
internal sealed class Instance(ResourceModel model, string id, Instance? parent, int nodes)
{
    public ResourceModel Model { get; } = model;

    /// <summary>Its id; copies of a clone have a number (<c>web:0</c>).</summary>
    public string Id { get; } = id;

    /// <summary>The name nodes report it by.</summary>
    public string ReportedName { get; set; } = id;

    /// <summary>The name in steps: copies that do not differ share the plain name, unless nodes number them.</summary>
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

    /// <summary>What blocks it, for people; empty when nothing does.</summary>
    public Message? BlockedBy { get; set; }

    public bool Blocked => BlockedBy is not null;

    /// <summary>The node where it counts as running; null when it runs nowhere.</summary>
    public NodeView? Current
    {
        get
        {
            if (RunningOn.Count < 2 || Settings.Requires >= Requirement.Fencing)
                return RunningOn.Count == 0 ? null : RunningOn[0];
            return RunningOn.Find(node => node.Online && !node.Unclean) ?? RunningOn[0];
        }
    }

    /// <summary>Whether it counts as running on more than one node: what does not need fencing does not where the node
    /// is lost.</summary>
    public bool RunsOnSeveral => RunningOn.Count > 1
        && (Settings.Requires >= Requirement.Fencing || RunningOn.Count(node => node.Online && !node.Unclean) > 1);

    /// <summary>What may have to be done with it, in the order in which it was thought of.</summary>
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

    /// <summary>The outermost resource it belongs to.</summary>
    public Instance Outermost => Parent?.Outermost ?? this;

    /// <summary>The clone that it is a copy, or part of a copy, of; null when none.</summary>
    public Instance? OfClone => Parent is null ? null : Parent.Kind == ResourceKind.Clone ? Parent : Parent.OfClone;

    /// <summary>Whether it is part of another.</summary>
    public bool IsIn(Instance whole) => Parent == whole || (Parent?.IsIn(whole) ?? false);

    /// <summary>Keeps it, and all in it, away from a node, or from every node.</summary>
    public void Ban(NodeView? node, NodeReason reason)
    {
        if (node is null) Scores.BanEverywhere(reason);
        else Scores.Add(node.Index, -Score.Infinity, reason);
        foreach (var member in Members) member.Ban(node, reason);
    }

    public bool IsActive => Kind == ResourceKind.Primitive
        ? RunningOn.Count > 0
        : Members.Exists(member => member.IsActive);

    /// <summary>All primitives in it, in order.</summary>
    public IEnumerable<Instance> Primitives =>
        Kind == ResourceKind.Primitive ? [this] : Members.SelectMany(member => member.Primitives);

    /// <summary>The node it is put on: for a group its first member's.</summary>
    public NodeView? Place => Kind == ResourceKind.Group ? Members.FirstOrDefault()?.Target : Target;

    /// <summary>The one node that all of it which is put anywhere is put on; null when there are several, or none.
    /// </summary>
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

/// <summary>How a clone is repeated.</summary>
/// <param name="Max">How many copies.</param>
/// <param name="NodeMax">How many on one node.</param>
/// <param name="Unique">Whether copies differ from each other.</param>
/// <param name="Interleave">Whether orders hold between copies of one node only.</param>
/// <param name="Least">How many copies must be up for what is ordered after it; 0: as the order says.</param>
/// <param name="Promotable">Whether a copy may be promoted above the others.</param>
/// <param name="Inherited">What its copies inherit.</param>
internal sealed record CloneSettings(int Max, int NodeMax, bool Unique, bool Interleave, int Least, bool Promotable,
    ImmutableArray<AttributeSet> Inherited);

/// <summary>A dependent placed relative to a primary.</summary>
internal sealed record Colocation(
    string Id, Instance Dependent, Instance Primary, int Score, string NodeAttribute, bool Influence)
{
    /// <summary>The configured dependent: the group, where its first member follows for it.</summary>
    public Instance Whole { get; } = Dependent;

    /// <summary>Whether the dependent's wishes count: what does not run yet goes where they are best met in any
    /// case.</summary>
    public bool HasInfluence => Influence || !Primary.IsActive;
}
