namespace Ha.Core.Catalog;

/// <summary>Why a node could not take over a group. Each clause names the node.</summary>
public static class FailoverCandidateMessages
{
    public static Message CandidateInStandby(string node) => Message.Of($"{node} is in standby");

    public static Message CandidateDisabled(string node, string setting) =>
        Message.Of($"the cluster configuration keeps {node} in {setting}");

    public static Message CandidateUnreachable(string node) =>
        Message.Of($"{node} is unreachable and may still be running resources");

    public static Message CandidateFenced(string node) => Message.Of($"{node} is fenced");

    public static Message CandidateOneWay(string node) =>
        Message.Of($"{node} has one-way connectivity (it sends heartbeats but receives none)");

    public static Message CandidateLeft(string node) => Message.Of($"{node} has left the cluster");

    public static Message CandidateLeaving(string node) => Message.Of($"{node} is leaving the cluster");

    public static Message CandidateJoining(string node) => Message.Of($"{node} is still joining the cluster");

    /// <summary>No heartbeat has arrived since the agent started.</summary>
    public static Message CandidateNeverSeen(string node) => Message.Of($"no heartbeat from {node} has arrived yet");

    public static Message CandidateConfigurationInvalid(string node, string resource, string error) =>
        Message.Of($"{node} cannot run {resource}: {error:text}");

    public static Message CandidateWaiting(string node, string condition) =>
        Message.Of($"{node} is waiting for {condition:text}");

    public static Message CandidateResourceFailed(string node, string resource, string detail) =>
        Message.Of($"{resource} failed on {node}{(detail.Length > 0 ? $": {detail}" : "")}");

    /// <summary>A clone that the group needs has no running instance on the node.</summary>
    public static Message CandidateInstanceStopped(string node, string resource) =>
        Message.Of($"{resource} is not running on {node}");

    public static Message CandidateConfigurationDiffers(string node, string resource, string peer) =>
        Message.Of($"the configuration of {resource} on {node} differs from that on {peer}");

    public static Message CandidateBackendEmpty(string node, string resource, string backend, string? service = null) =>
        service is null ? Message.Of($"backend {backend} of {resource} has no server available on {node}")
            : Message.Of($"service {service} has no server available on {node}");

    public static Message CandidatePortFailing(string node, IReadOnlyList<string> port, string detail) =>
        Message.Of($"{node} would not serve port{(port.Count == 1 ? "" : "s")} {port:and}: {detail:text}");

    public static Message CandidateClosed(string node, string address) =>
        Message.Of($"clients could not connect to {address} on {node}, which a firewall may block");

    public static Message CandidateCheckFailing(string node, string check) =>
        Message.Of($"health check {check} is failing on {node}");
}
