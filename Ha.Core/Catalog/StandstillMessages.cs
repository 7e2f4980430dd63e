namespace Ha.Core.Catalog;

/// <summary>Nodes that split-brain protection keeps from serving, and planned steps that would cause that.</summary>
public static class StandstillMessages
{
    public static Message HealthNodeInMinority(string node, IReadOnlyList<string> absent, Message cause) =>
        Message.Of($"{node} is isolated from {absent:and}, which may be serving, and stays passive: {cause}");

    public static Message StandstillWithoutQuorum() => Message.Of($"it has no quorum");

    public static Message StandstillWithoutNetwork() => Message.Of($"no other host responds to it either");

    public static Message StandstillWithoutGrant(string arbiter) => Message.Of($"it gets no grant from the {arbiter}");

    public static Message StandstillPeerHoldsGrant(string peer, string arbiter) =>
        Message.Of($"{peer} holds the grant of the {arbiter}");

    public static Message HealthPeerServesWithoutHeartbeats(string node, IReadOnlyList<string> absent) =>
        Message.Of($"no heartbeats pass between {node} and {absent:and}; clients are still served, so {node} stays "
            + $"passive");

    public static Message RemedyAdmitHeartbeats(string node, IReadOnlyList<string> absent) =>
        Message.Of($"check that the agent runs on {absent:and}, and that the firewalls there and on {node} admit the "
            + $"heartbeats (UDP port 694 by default)");

    public static Message HealthVoteMissing(Message cause) =>
        Message.Of($"no failover is possible, because the remaining nodes would have no quorum: {cause}");

    public static Message HealthProtectionOverridden(string node, IReadOnlyList<string> absent) =>
        Message.Of($"{node} was started without {absent:and}, so split-brain protection is suspended");

    public static Message RemedyRestoreContact(string node, IReadOnlyList<string> absent) =>
        Message.Of($"restore the contact between {node} and {absent:and}");

    public static Message RemedyStartAlone(string node, IReadOnlyList<string> absent) =>
        Message.Of($"bring {absent:or} back, or verify that nothing runs there and run 'ha-agent start-alone --reason "
            + $"TEXT' on {node}; if another node is serving, that causes a split-brain");

    public static Message RemedyConfirmOff(string peer) =>
        Message.Of($"repair the fence device, or verify that {peer} is off and run 'ha-agent confirm-off {peer}'; if "
            + $"it is running, that causes a split-brain");

    public static Message StandstillWithoutNode(string node, bool hasArbiter) => hasArbiter
        ? Message.Of($"the service stops without the agent of {node}, because the witness or arbiter is not "
            + $"responding; restore it first")
        : Message.Of($"the service stops without the agent of {node}, because the other nodes have no quorum; bring "
            + $"the absent nodes back first");

    public static Message StandstillCanBeForced(Message problem) => Message.Of($"{problem}, or use --force");
}
