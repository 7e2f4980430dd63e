namespace Ha.Core.Catalog;

/// <summary>Addresses that a cloud provider's API moves.</summary>
public static class CloudMessages
{
    /// <param name="peer">The node with that id; null for any other instance.</param>
    public static Message CloudHolder(string instance, string? peer) => instance.Length == 0
        ? Message.Of($"no instance") : peer is null ? Message.Of($"instance {instance}") : Message.Of($"node {peer}");

    public static Message CloudApiFailed(string node, string address, string error) =>
        Message.Of($"{node} cannot use the provider's API for {address}: {error:text}");

    public static Message CloudAddressMisdirected(string node, string address, Message holder) =>
        Message.Of($"{address} should be on {node}, but the provider has assigned it to {holder}");

    public static Message CloudAddressUnconfirmed(string node, string address) =>
        Message.Of($"{address} should be on {node}, but the provider has not confirmed that it sends clients there");

    public static Message CloudAddressContested(string node, string address, string peer) =>
        Message.Of($"the provider has assigned {address} to {peer}. {node} leaves it there, because {peer} is "
            + $"unreachable and may be serving");

    public static Message CloudAddressReclaimed(string node, string address, Message holder) =>
        Message.Of($"Node {node} has reclaimed {address}, which the provider had assigned to {holder}.");

    public static Message CloudStartFailed(string address, string peer, string error) =>
        Message.Of($"{address} stays with {peer}, because the provider has not moved it: {error:text}");

    public static Message CloudInstanceMissing(string node) => Message.Of($"the parameter instance.{node} is missing");

    public static Message CloudHolderInvalid(string path) =>
        Message.Of($"{path} read printed more than one word; it must print an instance, or nothing");

    public static Message CloudAssignmentUnconfirmed() => Message.Of($"the start timed out");

    public static Message CandidateWithoutCloudApi(string node, string resource) =>
        Message.Of($"{node} cannot assign {resource} to itself");

    public static Message RemedyCheckCloudApi(string node) =>
        Message.Of($"check the credentials and the provider's status; 'ha-agent cloud' on {node} tests them");

    public static Message RemedyReachEc2(string node) =>
        Message.Of($"run 'ha-agent cloud' on {node}. Without the Elastic IP it may have no public address, and then "
            + $"needs a VPC endpoint for EC2");

    public static Message CloudPublicAddressReleased(string address) =>
        Message.Of($"AWS releases a node's public address when it gets {address}, which ends SSH sessions to that "
            + $"address. A standby without a public address needs a VPC endpoint for EC2, or it cannot take over");

    public static WaitCondition WaitForCloudApi(string address) =>
        new(WaitKind.Service, address, Message.Of($"the provider's API to accept its calls for {address}"));

    public static Message RemedyReclaimCloudAddress(string peer) =>
        Message.Of($"if {peer} is off, assign the address in the provider's console. A witness makes that automatic");
}
