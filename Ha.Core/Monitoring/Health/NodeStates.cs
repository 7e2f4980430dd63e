namespace Ha.Core.Monitoring.Health;

/// <summary>The one name of each node state in <c>ha-agent status</c>, the dashboard and cluster health.</summary>
public static class NodeStates
{
    /// <summary>Whether the node is confirmed off.</summary>
    public static bool IsFenced(NodeSnapshot node) =>
        node is { State: NodeState.Dead, MayStillServe: false, Loss: NodeLoss.Dead };

    /// <summary>The name of the node's state, in lower case.</summary>
    public static string Name(NodeSnapshot node) => node.State switch
    {
        NodeState.Unknown => "unknown",
        NodeState.Joining => "joining",
        NodeState.Online => "online",
        NodeState.Leaving => "leaving",
        NodeState.Left => "left",
        NodeState.Dead => IsFenced(node) ? "fenced" : "unreachable",
        NodeState.HalfConnected => "one-way",
    };
}
