namespace Ha.Core.Catalog;

public static class QuorumMessages
{
    public static Message QuorumPresent(Message state) => Message.Of($"The cluster has quorum: {state}.");

    public static Message QuorumAbsent(Message state) => Message.Of($"The cluster has no quorum: {state}.");

    public static Message QuorumNoMembership() => Message.Of($"the node has not joined a membership yet");

    public static Message QuorumWaitsForAll(IReadOnlyList<string> missing) =>
        Message.Of($"waiting for {missing:and}, not seen since boot (waitForAll)");

    public static Message QuorumOneOfTwo(IReadOnlyList<string> missing) =>
        Message.Of($"one of two nodes is present, and split-brain protection decides on a failover from {missing}");

    public static Message QuorumMajority(int votes, int expected) => Message.Of($"{votes} of {expected} votes");

    public static Message QuorumOverridden(int votes, int expected) =>
        Message.Of($"{votes} of {expected} votes, which an operator has accepted with start-alone");

    public static Message QuorumTie(int votes, int expected, int needed, IReadOnlyList<string> missing) =>
        Message.Of($"{votes} of {expected} votes is a tie ({needed} needed; missing: {missing})");

    public static Message QuorumMinority(int votes, int expected, int needed, IReadOnlyList<string> missing) =>
        Message.Of($"{votes} of {expected} votes ({needed} needed; missing: {missing})");

    public static Message QuorumStartsWithPeerOff(string node, string peer) =>
        Message.Of($"Node {node} starts without {peer}, which it has not seen since boot but which is confirmed off.");

    public static Message QuorumStartsAlone(string node, IReadOnlyList<string> missing, string actor, string? reason) =>
        Message.Of($"Node {node} starts without {missing:and}. Requested by "
            + $"{actor}{InParentheses(reason)}.");

    private static string InParentheses(string? text) => string.IsNullOrEmpty(text) ? "" : $" ({text})";
}
