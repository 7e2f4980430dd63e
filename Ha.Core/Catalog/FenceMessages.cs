namespace Ha.Core.Catalog;

public static class FenceMessages
{
    public static Message FenceRequested(string node, uint generation, Message reason) =>
        Message.Of($"Node {node} (generation {generation}{NeverSeen(generation)}) will be fenced: {reason}.");

    public static Message FenceScheduled(string node, uint generation, TimeSpan delay, Message reason) =>
        Message.Of($"Node {node} (generation {generation}{NeverSeen(generation)}) will be fenced in {delay:exact}: "
            + $"{reason}.");

    public static Message FenceCallStarted(
        string node, uint generation, FenceAction action, string device, int level, int attempt) =>
        Message.Of($"Fencing node {node} (generation {generation}{NeverSeen(generation)}): sending `{action}` to "
            + $"{device} (level {level}, attempt {attempt}).");

    public static Message FenceCallFailed(string device, string node, Message outcome, string? detail) =>
        Message.Of($"Fence device {device} did not fence node {node}: {outcome}.{Error(detail)}");

    /// <summary>Every level has failed.</summary>
    public static Message FenceAttemptFailed(string node, uint generation, int attempt, TimeSpan retry) =>
        Message.Of($"Fencing of node {node} (generation {generation}{NeverSeen(generation)}) failed on all devices "
            + $"(attempt {attempt}); retrying in {retry:exact}. Its resources cannot be recovered until it is fenced. "
            + $"If the node is off, run `ha-agent confirm-off`.");

    /// <summary>All devices of a level have succeeded. The note begins with a space, or is none.</summary>
    public static Message FenceConfirmed(string node, uint generation, IReadOnlyList<string> devices, Message note) =>
        Message.Of($"Node {node} (generation {generation}) is fenced, confirmed by {devices:and}.{note}");

    public static Message FenceResetInstead(string device) =>
        Message.Of($" Device {device} could not power it off and reset it instead.");

    /// <summary>Note: the level only isolates the node.</summary>
    public static Message FenceOnlyIsolated(IReadOnlyList<string> isolating) =>
        Message.Of($" It is isolated and may still be running: reboot it, then restore its connection at "
            + $"{isolating:and}.");

    /// <summary>Note: a device of the level has disabled a port.</summary>
    public static Message FenceNeedsReconnect(IReadOnlyList<string> isolating) =>
        Message.Of($" Restore its connection at {isolating:and} manually.");

    /// <summary>Note: the device cannot power the node on. The other note is about its connection, or none.</summary>
    public static Message FenceNeedsPowerOn(string device, Message connection) =>
        Message.Of($"{connection} Device {device} cannot restart it: power it on manually if it does not return.");

    public static Message FenceCanceled(string node, Message reason) =>
        Message.Of($"Fencing of node {node} was canceled: {reason}.");

    public static Message FenceQuarantined(string node, int count) =>
        Message.Of($"Node {node} was fenced {count} times within an hour and now stays powered off. Fix the cause, "
            + $"then run `ha-agent fence` once to clear the quarantine.");

    public static Message FencePowerOnFailed(string device, string node, Message outcome) =>
        Message.Of($"Fence device {device} did not power node {node} back on: {outcome}. Power it on manually.");

    /// <summary>The second half of a reboot has failed.</summary>
    public static Message FenceRebootIncomplete(string device, string node, string? detail) =>
        Message.Of($"Node {node} is fenced, but device {device} did not power it back on. Power it on "
            + $"manually.{Error(detail)}");

    public static Message FenceCannotBeUndone(string device, string node) =>
        Message.Of($"Fence device {device} has already fenced node {node} and cannot undo that. Reboot the node, then "
            + $"turn the device on manually.");

    public static Message FenceConfirmedManually(string node, uint generation, string actor) =>
        Message.Of($"Node {node} (generation {generation}) was confirmed off by {actor}. If it can still access its "
            + $"resources, this causes split-brain.");

    public static Message FenceConfirmationRevoked(string node, uint generation, string actor) =>
        Message.Of($"Node {node} (generation {generation}) is sending heartbeats although {actor} confirmed it off. "
            + $"The confirmation is revoked. Split-brain may have occurred.");

    public static Message FenceStateCleared(string node, string actor) =>
        Message.Of($"The fencing state of node {node} was cleared by {actor}. The node may join, and its fence devices "
            + $"are trusted again.");

    public static Message FenceIsolatedNodeRuns(string node, uint generation, IReadOnlyList<string> devices) =>
        Message.Of($"Node {node} (generation {generation}) is still running after {devices:and} isolated it. Reboot "
            + $"it, then restore its connection. Until then it is not fenced automatically.");

    public static Message FenceFalseSuccess(string node, uint generation, IReadOnlyList<string> devices) =>
        Message.Of($"Node {node} (generation {generation}) is sending heartbeats although {devices:and} reported it "
            + $"fenced; split-brain may have occurred. Automatic actions on the node are suspended. Repair the device, "
            + $"then run `ha-agent fence` once.");

    /// <summary>A status query has succeeded. The state is the device's result, such as "on".</summary>
    public static Message FenceDeviceResponds(string device, string node, string peer, string state) =>
        Message.Of($"Fence device {device} responds to {node}: node {peer} is {state:text}.");

    public static Message FenceDeviceCheckFailed(string device, string node, string peer, string? detail) =>
        Message.Of($"Fence device {device} failed its status check on {node}, so {node} probably cannot fence "
            + $"{peer}.{Error(detail)}");

    private static string NeverSeen(uint generation) => generation == 0 ? ", never seen" : "";

    // Last in its message: the API masks quoted output up to the end of the text.
    private static string Error(string? detail) => string.IsNullOrEmpty(detail) ? "" : $" Error: {detail}";
}
