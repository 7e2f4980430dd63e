namespace Ha.Core.Catalog;

public static class ArbiterMessages
{
    /// <summary>The arbiter has not responded for one lease.</summary>
    public static Message ArbiterUnreachable(string node, bool hasFencing, string detail) => hasFencing
        ? Message.Of($"The arbiter is not responding to {node}. Until it does, fencing alone decides. Error: "
            + $"{detail:text}")
        : Message.Of($"The arbiter is not responding to {node}. Until it does, {node} cannot take over, and releases "
            + $"its resources if its peer becomes unreachable. Error: {detail:text}");

    public static Message ArbiterReachable(string node) => Message.Of($"The arbiter is responding to {node} again.");

    public static Message ArbiterStaleResponse(long epoch, long revision, Message repeats) =>
        Message.Of($"Ignored a stale response from the arbiter (epoch {epoch}, revision {revision}). Likely cause: "
            + $"it lost its data or was restored from a backup.{repeats}");

    /// <summary>The cluster still serves, but cannot fail over unless it has fence devices.</summary>
    public static Message HealthArbiterUnreachable(string arbiter, IReadOnlyList<string> nodes, bool hasFencing) =>
        hasFencing ? Message.Of($"the {arbiter} is not responding to {nodes:and}")
            : Message.Of($"the {arbiter} is not responding to {nodes:and}, so a node failure can stop the service");

    public static Message RemedyCheckWitness(string address) =>
        Message.Of($"check that ha-witness is running at {address}, and that no firewall blocks this UDP port");

    public static Message RemedyCheckEtcd() => Message.Of($"check etcd; 'ha-agent status --verbose' shows the error");

    public static Message ArbiterGrantInherited(string node, string peer) =>
        Message.Of($"Node {node} serves without the arbiter: {peer} has left, and stays passive until it rejoins.");
}
