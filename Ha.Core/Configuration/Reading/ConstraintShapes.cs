using Ha.Core.Policy.Rules;
using static Ha.Core.Configuration.Reading.CommonShapes;

namespace Ha.Core.Configuration.Reading;

internal static class ConstraintShapes
{
    private static readonly ListShape Ids = new(Texts.Id, 1, DocumentShapes.MaxResources);

    private static readonly ObjectShape Calendar = new("calendar",
        "A recurring period in UTC. Each field is `N`, `N-M` or `N-`, and an omitted field matches any value",
    [
        new("seconds", Texts.CalendarRange, "Second, 0 to 59"),
        new("minutes", Texts.CalendarRange, "Minute, 0 to 59"),
        new("hours", Texts.CalendarRange, "Hour, 0 to 23"),
        new("monthDays", Texts.CalendarRange, "Day of the month, 1 to 31"),
        new("weekDays", Texts.CalendarRange, "Day of the week, 1 (Monday) to 7"),
        new("yearDays", Texts.CalendarRange, "Day of the year, 1 to 366"),
        new("months", Texts.CalendarRange, "Month, 1 to 12"),
        new("weeks", Texts.CalendarRange, "ISO week, 1 to 53"),
        new("years", Texts.CalendarRange, "Year"),
        new("weekYears", Texts.CalendarRange, "Year of the ISO week"),
    ]);

    private static readonly ObjectShape Rule = new("rule",
        "A condition in exactly one of five forms: `all`, `any`, `attribute`, `from` and `to`, or `calendar`",
    [
        new("all", new ListShape(new ReferenceShape("rule", static () => Rule!), 1, 100), "Rules that must all match"),
        new("any", new ListShape(new ReferenceShape("rule", static () => Rule!), 1, 100),
            "Rules of which at least one must match"),
        new("attribute", Texts.AttributeName, "Node attribute to compare. `#uname` is the node name"),
        new("comparison", EnumShape.Of<Comparison>(), "Comparison operator", "`equal`"),
        new("value", Texts.Value, "Value to compare with. Omit it for `defined` and `notDefined`"),
        new("valueKind", EnumShape.Of<ValueKind>(), "Data type of the comparison", "`automatic`"),
        new("from", new TimestampShape(), "Start of the time range, inclusive, in ISO 8601 with a UTC offset"),
        new("to", new TimestampShape(), "End of the time range, inclusive, in ISO 8601 with a UTC offset"),
        new("calendar", Calendar, "Recurring period in which the rule matches"),
    ]);

    private static readonly ObjectShape ColocationSet = new("colocationSet",
        "A resource set in a colocation constraint",
    [
        new("resources", Ids, "Resource, group or clone IDs", Required: true),
        new("sequential", Flag, "Colocate each member with the previous one", "`true`"),
        new("score", SignedScore, "Score between the members", "the constraint's score"),
    ]);

    private static readonly ObjectShape OrderSet = new("orderSet", "A resource set in an order constraint",
    [
        new("resources", Ids, "Resource, group or clone IDs", Required: true),
        new("action", EnumShape.Of<OrderedAction>(), "Action to order", "`start`"),
        new("sequential", Flag, "Order each member after the previous one", "`true`"),
        new("requireAll", Flag, "Make the next set wait for all members instead of any one", "`true`"),
    ]);

    public static ObjectShape Location { get; } = new("location",
        "A constraint that scores nodes for a resource. It needs either `node` or `rule`, and either `score` or "
            + "`scoreAttribute`",
    [
        new("id", Texts.Id, "Unique constraint ID", Required: true),
        new("resource", Texts.Id, "Resource, group or clone to place", Required: true),
        new("node", Texts.NodeName, "Node that gets the score"),
        new("rule", Rule, "Rule that selects the nodes and times to which the score applies"),
        new("score", SignedScore, "Preference for the node. A positive score prefers it and a negative score avoids "
            + "it. `INFINITY` requires it and `-INFINITY` bans it"),
        new("scoreAttribute", Texts.AttributeName, "Node attribute that contains the score. Requires `rule`"),
        new("preempt", Flag, "Let the node take the resource from a node with a lower score that can still run it. "
            + "Applies only with `node`", "`true`"),
        new("failbackDelay", Between(TimeSpan.Zero, TimeSpan.FromDays(1)),
            "Time for which the node must have the higher score before it takes the resource. Applies only with `node`",
            "the resource's `failbackDelay`"),
        new("discovery", EnumShape.Of<ResourceDiscovery>(),
            "Where the resource is probed. `never` skips this node, and `exclusive` probes only the nodes that have "
                + "this setting. Both require `node`", "`always`"),
    ]);

    public static ObjectShape Colocation { get; } = new("colocation",
        "A constraint that keeps resources together or apart. It needs either `resource` and `with`, or `sets`",
    [
        new("id", Texts.Id, "Unique constraint ID", Required: true),
        new("resource", Texts.Id, "Dependent resource, placed relative to `with`"),
        new("with", Texts.Id, "Primary resource"),
        new("sets", new ListShape(ColocationSet, 1, 50), "Resource sets. Each set is placed with the next one"),
        new("score", SignedScore, "A positive score keeps the resources together, and a negative score apart",
            "`INFINITY`"),
        new("nodeAttribute", Texts.AttributeName,
            "Node attribute that defines a location: nodes with the same value count as one", "the node name"),
        new("influence", Flag, "Let the dependent resource influence the placement of the primary", "`true`"),
    ]);

    public static ObjectShape Order { get; } = new("order",
        "A constraint on the order of starts and stops. It needs either `first` and `then`, or `sets`",
    [
        new("id", Texts.Id, "Unique constraint ID", Required: true),
        new("first", Texts.Id, "Resource whose action comes first"),
        new("firstAction", EnumShape.Of<OrderedAction>(), "Action of `first`", "`start`"),
        new("then", Texts.Id, "Resource whose action comes second"),
        new("thenAction", EnumShape.Of<OrderedAction>(), "Action of `then`", "same as `firstAction`"),
        new("sets", new ListShape(OrderSet, 1, 50), "Resource sets. Each set comes after the previous one"),
        new("kind", EnumShape.Of<OrderKind>(),
            "Enforcement. `mandatory` makes `then` depend on `first`, `optional` applies only if both actions are in "
                + "the same transition, and `serialize` only prevents them from overlapping", "`mandatory`"),
        new("symmetrical", Flag, "Run the opposite actions in reverse order. Not allowed with `serialize`", "`true`"),
        new("requireAll", Flag, "If `first` is a clone, wait for all its instances instead of any one", "`true`"),
    ]);
}
