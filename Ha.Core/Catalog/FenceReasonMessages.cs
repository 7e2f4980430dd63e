namespace Ha.Core.Catalog;

/// <summary>Clauses that say why fencing begins, fails or is canceled.</summary>
public static class FenceReasonMessages
{
    public static Message FenceTargetUnreachable() => Message.Of($"it is unreachable");

    public static Message FenceTargetNeverSeen() => Message.Of($"it has never been seen");

    public static Message FenceTargetStuckJoining() => Message.Of($"it has been joining for too long");

    public static Message FenceTargetStopFailed() => Message.Of($"a resource failed to stop on it");

    public static Message FenceByOperator() => Message.Of($"an operator requested it");

    public static Message FenceOutcomeError() => Message.Of($"the request failed or was rejected");

    public static Message FenceOutcomeTimeout() => Message.Of($"the request timed out, and its result is unknown");

    public static Message FenceOutcomeNoAgent() => Message.Of($"the fence agent is not installed");

    public static Message FenceNotRequired() => Message.Of($"it is no longer required or permitted");

    /// <summary>Canceled: a command tries each level only once.</summary>
    public static Message FenceManualAttemptFailed() => Message.Of($"the manual attempt failed");

    public static Message FenceTargetHealthy() => Message.Of($"the node is a healthy member again");

    public static Message FenceTargetRejoined(uint generation) =>
        Message.Of($"the node has rejoined as generation {generation}");

    public static Message FenceTargetReachable() => Message.Of($"the node is sending heartbeats again");

    public static Message FenceTargetIsolated() => Message.Of($"the node is already isolated");

    public static Message FenceDeviceUntrusted() => Message.Of($"a fence device reported false success");

    public static Message FenceConfirmedLate(string device) =>
        Message.Of($"device {device} confirmed an earlier attempt");

    public static Message FenceTargetConfirmedOff(string actor) =>
        Message.Of($"{actor} confirmed that the node is off");

    public static Message FenceDoneByPeer(string peer) => Message.Of($"{peer} has already fenced the node");

    /// <summary>The evidence with which a fenced member is removed from the membership.</summary>
    public static Message FenceEvidence(bool isOnlyIsolated) => isOnlyIsolated
        ? Message.Of($"a fence device has isolated it, and it may still be running")
        : Message.Of($"a fence device has confirmed that it is off");
}
