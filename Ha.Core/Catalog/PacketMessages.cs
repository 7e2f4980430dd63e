namespace Ha.Core.Catalog;

public static class PacketMessages
{
    public static Message PacketFromUnknownNode(string? source, string medium, Message repeated) => Message.Of(
        $"Rejected packets{From(source)}{source} on {medium}: they are signed with the cluster's key, but the sender "
        + $"is not listed in ha.cf. Add a node line for it, or keep that host off this port.{repeated}");

    /// <summary>A packet has failed authentication or decoding. A serial line has no source address.</summary>
    public static Message PacketRejected(string? source, string medium, Message cause, Message repeated) =>
        Message.Of($"Rejected packets{From(source)}{source} on {medium}: {cause}.{repeated}");

    public static Message HealthKeysDiffer(string node, string source) =>
        Message.Of($"{node} rejects the heartbeats of {source}, because the two have different cluster keys");

    public static Message RemedyCopyKeys() => Message.Of(
        $"copy /etc/ha.d/authkeys from the active node to the other one, and run 'ha-agent reload' there");

    public static Message PacketKeyUnknown() => Message.Of($"they are signed with a key that is not in authkeys");

    public static Message PacketKeyWeak() => Message.Of($"they are signed with a weaker method than the active key");

    public static Message PacketSignatureInvalid(bool isSerial) => isSerial
        ? Message.Of($"invalid signature (line noise, or authkeys differs between the nodes)")
        : Message.Of($"invalid signature (a node with different authkeys, another cluster on the same udpport, "
            + $"or forged packets)");

    public static Message PacketMalformed(string decodeResult) =>
        Message.Of($"they are not valid Heartbeat messages ({decodeResult})");

    public static Message PacketReplayed(string node, uint generation, uint currentGeneration, Message repeated) =>
        Message.Of($"Rejected a packet from node {node} with outdated generation {generation} (current: "
            + $"{currentGeneration}). Likely cause: a replay, or a cloned machine.{repeated}");

    public static Message PacketsLost(string node, long count, Message repeated) => Message.Of(
        $"Lost {count} {(count == 1 ? "packet" : "packets")} from node {node}; requesting retransmission.{repeated}");

    public static Message PacketUndecryptable(string node, Message repeated) => Message.Of(
        $"Dropped an authenticated message from node {node} that could not be decrypted. "
        + $"Check that both nodes run compatible versions.{repeated}");

    /// <summary>The body of an authentic message cannot be parsed. The sender of an event is not known.</summary>
    public static Message PacketUnparsable(string? node, string messageType, Message repeated) => Message.Of(
        $"Dropped an authenticated {messageType} message from {(node is null ? "a peer" : "node ")}{node} that could "
        + $"not be parsed. Cause: the two nodes run different versions of HaAppliance.{repeated}");

    /// <summary>A peer repeatedly requests the retransmission of large packets.</summary>
    public static Message PacketsTooLarge(string node, string localNode, int bytes) => Message.Of(
        $"Packets of {bytes} bytes from {localNode} do not reach node {node}, but smaller ones do. Likely cause: a "
        + $"low MTU, or a firewall that drops fragments. Switching to smaller packets.");

    public static Message PacketsWithReportsMissing(string node) => Message.Of(
        $"Heartbeats from node {node} are arriving, but its state reports are not; still retrying. Likely cause: "
        + $"large packets are lost (a low MTU, or a firewall that drops fragments), or the nodes run incompatible "
        + $"versions.");

    /// <summary>Every node signs with a key as strong as the active one.</summary>
    public static Message AuthkeysUpgradeComplete(int keyId, string method) => Message.Of(
        $"All nodes now sign with key {keyId} ({method}). Weaker keys are no longer accepted and can be removed from "
        + $"authkeys.");

    private static string From(string? source) => source is null ? "" : " from ";
}
