namespace Ha.Core.Catalog;

public static class LifecycleMessages
{
    public static Message AgentStarted(string node, uint generation, int nodeCount, int groupCount, string guarantee) =>
        Message.Of($"Agent started on {node} (generation {generation}, {nodeCount} node{Plural(nodeCount)}, "
            + $"{groupCount} group{Plural(groupCount)}). Guarantee: {guarantee.TrimEnd('.')}.");

    public static Message AgentStartupWarning(string warning) =>
        Message.Of($"Configuration warning: {warning.TrimEnd('.')}.");

    public static Message AgentStopping(string node) =>
        Message.Of($"Node {node} is shutting down and handing over its resources.");

    public static TransitionCause AgentStoppingCause(string node) =>
        new(CauseKind.NodeStopping, node, Message.Of($"node {node} is shutting down"));

    public static Message AgentStopped(string node, Message? note) => Message.Of($"Agent stopped on {node}.{note}");

    public static Message AgentStoppedUncleanly(string node, IReadOnlyList<string> resources, Message? note) =>
        Message.Of($"Agent stopped on {node} but could not stop {resources:and}, which may still be running.{note}");

    public static Message AgentLeftResourcesRunning(IReadOnlyList<string> unmanaged) =>
        Message.Of($" Left running (in maintenance or unmanaged): {unmanaged}.");

    public static Message AgentStalled(string node, TimeSpan stall) => Message.Of(
        $"The heartbeat loop on {node} stalled for {stall}. This time does not count toward the deadtime of its "
        + $"peers.");

    public static Message AgentAwaitsPeerAfterStall(string node, string peer) =>
        Message.Of($"{node} stalled and starts no resources until it receives a new heartbeat from {peer}");

    public static Message AgentAwaitsPeerThatLeft(string node, string peer, TimeSpan deadtime) => Message.Of(
        $"{peer} left while {node} was stalled and may have restarted; no resources start until {deadtime} have "
        + $"passed without a heartbeat from it");

    /// <summary>Why nothing starts: this node had no working medium, so missing heartbeats prove nothing.</summary>
    public static Message AgentAwaitsPeerAfterOutage(string node, string peer, TimeSpan deadtime) => Message.Of(
        $"{node} has just regained its network and starts no resources until a heartbeat arrives from {peer} or "
        + $"{deadtime} have passed without one");

    private static string Plural(int count) => count == 1 ? "" : "s";
}
