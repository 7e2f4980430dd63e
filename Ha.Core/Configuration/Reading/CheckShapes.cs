namespace Ha.Core.Configuration.Reading;

internal static class CheckShapes
{
    /// <summary>Maximum number of checks in a cluster. Every node's report carries all of them.</summary>
    public const int MaxChecks = 64;

    private static readonly ObjectShape Effect = new("effect",
        "The effect of a health check on placement. It needs either `attribute` or `group`",
    [
        new("attribute", Texts.AttributeName, "Node attribute that the check sets"),
        new("healthy", Texts.Value, "Value of the attribute while the check is healthy", "`\"1\"`"),
        new("unhealthy", Texts.Value, "Value of the attribute while the check is unhealthy", "`\"0\"`"),
        new("group", Texts.Id, "Group to move off nodes where the check is unhealthy"),
    ]);

    public static ObjectShape Check { get; } = new("check", "A health check",
    [
        new("id", Texts.Id, "Unique health check ID", Required: true),
        new("type", EnumShape.Of<CheckKind>(), "Type of probe", Required: true),
        new("parameters", new MapShape(Texts.ParameterName, Texts.Value, 0, 20),
            "Parameters, which depend on the type"),
        new("arguments", new ListShape(Texts.Argument, 0, 50), "Arguments of the executable of an `exec` check"),
        new("interval", new DurationShape(TimeSpan.FromMilliseconds(200), TimeSpan.FromDays(1)),
            "Time from the start of one probe to the start of the next", "`5s`; `1s` for type `service`"),
        new("timeout", new DurationShape(TimeSpan.FromMilliseconds(50), TimeSpan.FromMinutes(10)),
            "Time limit of a probe. No probe starts while another runs", "`2s`, or `interval` if shorter"),
        new("rise", new NumberShape(1, 100), "Consecutive successes until the check is healthy again",
            "`2`; `5` for type `service`"),
        new("fall", new NumberShape(1, 100), "Consecutive failures until the check is unhealthy",
            "`3`; `15` for type `service`"),
        new("startAs", EnumShape.Of<CheckStart>(), "State before the first probe", "`unknown`"),
        new("holdDown", new DurationShape(TimeSpan.Zero, TimeSpan.FromHours(1)),
            "Minimum time for which a flapping check stays unhealthy. It doubles with each flap",
            "`30s`; `1min` for type `service`"),
        new("nodes", new ListShape(Texts.NodeName, 1, MembershipView.MaxNodes), "Nodes that run the check",
            "all nodes"),
        new("where", EnumShape.Of<CheckPlace>(),
            "Scope within `nodes`. `active` probes only where the group of `effect` runs", "`everywhere`"),
        new("effect", Effect, "Effect on placement", "events only"),
    ]);
}
