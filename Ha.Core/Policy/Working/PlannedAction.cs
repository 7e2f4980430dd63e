namespace Ha.Core.Policy.Working;

public enum ActionKind
{
    /// <summary>Check whether the resource is running.</summary>
    Probe,

    Start,

    Stop,

    Monitor,

    Cancel,

    /// <summary>Apply changed parameters without a restart.</summary>
    Reload,

    /// <summary>Clear the history of a resource that is not configured.</summary>
    Delete,

    Fence,

    /// <summary>Restore a fenced node's access to shared devices.</summary>
    Unfence,

    /// <summary>A pseudo-action, reached when enough of its prerequisites have succeeded.</summary>
    Milestone,
}

/// <summary>
/// A candidate action of a plan. Groups and clones have points (pseudo-actions) instead, which mark the beginning and
/// the end (<see cref="IsEnd"/>) of a start or stop.
/// </summary>
internal sealed class PlannedAction(int number, ActionKind kind, Instance? resource, NodeView? node, long intervalMs)
{
    public int Number { get; } = number;

    public ActionKind Kind { get; } = kind;

    public Instance? Resource { get; } = resource;

    public NodeView? Node { get; } = node;

    public long IntervalMs { get; } = intervalMs;

    /// <summary>For a group or clone: the point when all of it has started or stopped.</summary>
    public bool IsEnd { get; init; }

    /// <summary>Executed only if another action requires it.</summary>
    public bool Optional { get; set; } = true;

    /// <summary>Included in the plan even if optional.</summary>
    public bool Shown { get; set; }

    /// <summary>Already in progress, or a point that follows such an action; successors wait for it.</summary>
    public bool UnderWay { get; set; }

    public bool Runnable { get; set; } = true;

    /// <summary>Completes with its prerequisites: a stop on a node that is fenced.</summary>
    public bool Implied { get; set; }

    /// <summary>For a milestone: the minimum number of runnable prerequisites.</summary>
    public int Min { get; init; }

    /// <summary>Both lists of orderings are in creation order.</summary>
    public List<Ordering> Before { get; } = [];

    public List<Ordering> After { get; } = [];

    public bool IsQueued { get; set; }

    /// <summary>Whether this is a pseudo-action, which executes nothing.</summary>
    public bool IsPoint => Kind == ActionKind.Milestone || Resource is { Kind: not ResourceKind.Primitive };

    public bool IsWanted => Runnable && (!Optional || Shown) && (Resource is null or { Managed: true }
        || Kind is ActionKind.Probe or ActionKind.Monitor or ActionKind.Cancel);

    public override string ToString() => $"{Kind}{(IsEnd ? " end" : "")} {Resource?.Id} {Node?.Name}";
}

/// <summary>The effects of an ordering between a first and a second action.</summary>
[Flags]
internal enum OrderEffect
{
    /// <summary>The ordering is disabled.</summary>
    None = 0,

    /// <summary>Only the order, if both are in the plan.</summary>
    Order = 1,

    /// <summary>If the first is done, the second must be done (again).</summary>
    RequiresThen = 2,

    /// <summary>If the first is required, the second waits for it, even if it can never run.</summary>
    WaitsForFirst = 4,

    /// <summary>If the first cannot be done, the second cannot either.</summary>
    NeedsFirst = 8,

    /// <summary>If the second is done (again), the first must be, and must be possible.</summary>
    Restart = 16,

    /// <summary>Applies only while the second is still to be done.</summary>
    Asymmetrical = 32,

    /// <summary>A minimum number of such first actions must be runnable.</summary>
    OneOfSeveral = 64,

    /// <summary>Applies on the same node only: the first resource stops before the second starts.</summary>
    Apart = 128,

    /// <summary>Like <see cref="NeedsFirst"/>, unless the resource runs already.</summary>
    NeedsFirstToStart = 256,

    /// <summary>If the second is in the plan, so is the first, where that is a mere point.</summary>
    ShowsFirst = 512,

    /// <summary>If the first is in the plan, so is the second, where that is a mere point.</summary>
    ShowsThen = 1024,

    /// <summary>If the second is done, the first is not: it is part of the second.</summary>
    CancelsFirst = 2048,

    /// <summary>Never at the same time.</summary>
    Serialize = 4096,
}

internal sealed class Ordering(PlannedAction first, PlannedAction then, OrderEffect effect)
{
    private const OrderEffect Weak = OrderEffect.Order | OrderEffect.ShowsFirst | OrderEffect.ShowsThen;

    public PlannedAction First { get; } = first;

    public PlannedAction Then { get; } = then;

    public OrderEffect Effect { get; set; } = effect;

    /// <summary>Whether the ordering does more than sequence actions that run anyway.</summary>
    public bool IsStrong => (Effect & ~Weak) != OrderEffect.None;

    public bool Has(OrderEffect effect) => (Effect & effect) != OrderEffect.None;
}
