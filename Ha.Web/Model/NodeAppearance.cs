using Ha.Core.Monitoring.Health;

namespace Ha.Web.Model;

public static class NodeAppearance
{
    public static Appearance Of(NodeSnapshot node) => node.State switch
    {
        NodeState.Unknown when node.Product == NodeProduct.Keepalived =>
            new(Tone.Unknown, Shape.Diamond, "keepalived",
                "A keepalived backup sends nothing, so its state is unknown."),
        NodeState.Unknown => new(Tone.Unknown, Shape.Diamond, "Unknown", "No heartbeat since the agent started."),
        NodeState.Joining => new(Tone.Busy, Shape.Half, "Joining", "The node is reachable and probing its resources."),
        NodeState.Online => OfOnline(node),
        NodeState.Left => new(Tone.Neutral, Shape.Ring, "Left", "The node released its resources and left."),
        NodeState.Dead when NodeStates.IsFenced(node) =>
            new(Tone.Bad, Shape.Square, "Fenced", "The node is confirmed off and runs no resources."),
        NodeState.Dead => new(Tone.Bad, Shape.Square, "Unreachable",
            "No heartbeat within deadtime. The node may still be running resources."),
        NodeState.Leaving => new(Tone.Busy, Shape.Half, "Leaving", "The node is handing over its resources."),
        NodeState.HalfConnected => new(Tone.Bad, Shape.Square, "One-way",
            "The node sends heartbeats but receives none from this one. It is treated as unreachable."),
    };

    /// <summary>The same, except that a node without heartbeats is running if it responds for an address.</summary>
    public static Appearance Of(ClusterSnapshot cluster, NodeSnapshot node) =>
        node.State != NodeState.Online && cluster.Duplicates.Any(duplicate => duplicate.OtherNode == node.Name)
            ? new(Tone.Bad, Shape.Cross, "Split-brain", "The node is out of contact, but still holds a virtual IP.")
            : Of(node);

    public static Appearance Of(LinkState state) => state switch
    {
        LinkState.Unknown => new(Tone.Unknown, Shape.Diamond, "Unknown", "No heartbeat on this link yet."),
        LinkState.Up => new(Tone.Good, Shape.Disc, "Up", "Heartbeats arrive on time."),
        LinkState.Late => new(Tone.Warning, Shape.Triangle, "Late", "The last heartbeat is older than warntime."),
        LinkState.Dead => new(Tone.Bad, Shape.Square, "Down", "No heartbeat within deadtime."),
        LinkState.OneWay => new(Tone.Warning, Shape.Triangle, "One-way", "The peer receives nothing on this link."),
    };

    public static Appearance Of(ArbiterSnapshot arbiter) => arbiter switch
    {
        { UnreachableFrom: [_, ..] nodes } =>
            new(Tone.Warning, Shape.Triangle, "Unreachable", $"Not responding to {FormText.Join(nodes)}"),
        { Problem: not null } or { AnsweredAt: null } =>
            new(Tone.Unknown, Shape.Diamond, "Unknown", "Waiting for a response"),
        _ => new(Tone.Good, Shape.Disc, "Online", $"{arbiter.Holder ?? "No node"} holds the grant"),
    };

    public static string Product(NodeProduct product) => product switch
    {
        NodeProduct.Unknown => "unknown",
        NodeProduct.HaAppliance => "HaAppliance",
        NodeProduct.Heartbeat => "Linux-HA Heartbeat",
        NodeProduct.Keepalived => "keepalived",
    };

    private static Appearance OfOnline(NodeSnapshot node) => node switch
    {
        { Mode: NodeMode.Standby } => new(Tone.Neutral, Shape.Ring, "Standby", "The node is up but runs no resources."),
        { Links: var links } when links.Any(link => link.State is not (LinkState.Up or LinkState.Unknown)) =>
            new(Tone.Warning, Shape.Triangle, "Degraded", "The node is online, but a link to it is faulty."),
        _ => new(Tone.Good, Shape.Disc, "Online", "The node is a cluster member and can run resources."),
    };
}
