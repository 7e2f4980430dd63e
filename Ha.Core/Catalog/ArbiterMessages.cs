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
            + $"etcd lost its data or was restored from a backup.{repeats}");
}
