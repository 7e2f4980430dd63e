namespace Ha.Core.Catalog;

public static class DuplicateNodeMessages
{
    /// <summary>A second machine sends a newer generation under the name of a reachable member.</summary>
    public static Message DuplicateNodeRejected(string node, string machine, string? memberAddress) => Message.Of(
        $"Duplicate node name: another machine ({machine}) claims to be {node}. It is rejected while the existing "
        + $"member{(memberAddress is null ? "" : " at ")}{memberAddress} is reachable. "
        + $"Power it off, or rename it in ha.cf and nodeinfo.");

    /// <summary>A second machine sends the same name and generation as a peer.</summary>
    public static Message DuplicateNodeIgnored(string node, string machine, Message repeated) => Message.Of(
        $"Duplicate node name: two machines claim to be {node}, and packets from the second ({machine}) are ignored. "
        + $"Rename one of them.{repeated}");

    public static Message DuplicateNodeGone(string node, string machine) =>
        Message.Of($"The other machine that claimed to be {node} ({machine}) has stopped sending heartbeats.");

    public static Message DuplicateNodeUsesLocalName(string node, string machine) => Message.Of(
        $"Duplicate node name: another machine ({machine}) also claims to be {node}. "
        + $"Power it off, or rename it in ha.cf and nodeinfo.");

    public static Message DuplicateNodeCannotJoin(string node, uint generation) => Message.Of(
        $"This machine cannot join the cluster: another machine is already active as {node} (generation "
        + $"{generation}). No resources run here until that machine is gone. "
        + $"Rename this machine in ha.cf and nodeinfo.");

    /// <summary>Why the duplicate releases its resources.</summary>
    public static Message DuplicateNodeIsMember(string node) =>
        Message.Of($"another machine named {node} is already a cluster member");
}
