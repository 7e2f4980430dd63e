namespace Ha.Core.Catalog;

public static class DuplicateNodeMessages
{
    public static Message DuplicateNodeRejected(string node, string machine) => Message.Of(
        $"Duplicate node name: the machine at {machine} claims to be {node}, and is rejected. If it is a copy, power "
        + $"it off. If {node} has moved to that address, run 'ha-agent node replace {node} {machine}'.");

    public static Message DuplicateNodeGone(string node, string machine) =>
        Message.Of($"The machine at {machine} is no longer a duplicate of {node}.");

    public static Message DuplicateNodeCannotJoin(string node, uint generation) => Message.Of(
        $"This machine cannot join the cluster: another machine is already active as {node} (generation "
        + $"{generation}). No resources run here until that machine is gone. "
        + $"Rename this machine in ha.cf and nodeinfo.");

    /// <summary>Why the duplicate releases its resources.</summary>
    public static Message DuplicateNodeIsMember(string node) =>
        Message.Of($"another machine named {node} is already a cluster member");

    /// <summary>The same for a machine without the node's address.</summary>
    public static Message DuplicateNodeLacksAddress() =>
        Message.Of($"this machine lacks the address at which its peers expect the node");

    public static Message HealthAddressLost(string node, IReadOnlyList<string> addresses) =>
        Message.Of($"{node} no longer has the address at which its peers expect it ({addresses:or})");

    public static Message RemedyRestoreAddress(string node) =>
        Message.Of($"restore that address, or run 'ha-agent node replace {node} NEW-ADDRESS' on another node");

    public static Message HealthNodeCopy(string node, string machine) =>
        Message.Of($"the machine at {machine} uses the name of node {node}, and is rejected");

    public static Message RemedyRemoveCopy(string node, string machine) => Message.Of(
        $"if it is a copy of {node}, power it off; if {node} has moved to that address, run "
        + $"'ha-agent node replace {node} {machine}' on the other nodes");

    /// <param name="reason">A predicate that follows the node's name.</param>
    public static Message HealthNodeRejected(string node, string reason) => Message.Of($"{node} {reason:text}");

    public static Message RemedyRejectedNode(string node) => Message.Of(
        $"if this machine is a copy, run 'systemctl disable --now ha-agent ha-api ha-web' on it; if it is {node}, "
        + $"restore its address, or run 'ha-agent node replace {node} NEW-ADDRESS' on the other nodes");
}
