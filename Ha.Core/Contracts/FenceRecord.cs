namespace Ha.Core.Contracts;

/// <summary>Why a node is fenced.</summary>
public enum FenceReason
{
    /// <summary>The node is unreachable, and the split-brain rules allow fencing.</summary>
    Silent = 0,

    /// <summary>The node was never seen, and the configuration requires fencing of such nodes.</summary>
    NeverSeen = 1,

    /// <summary>The node has been joining for longer than allowed.</summary>
    Pending = 2,

    /// <summary>A stop failed on the node, and the resource's failure policy is fencing.</summary>
    StopFailed = 3,

    /// <summary>An operator requested it.</summary>
    Operator = 4,
}

/// <summary>The result of a request to fence a node.</summary>
public enum FenceResponse
{
    /// <summary>It will be fenced.</summary>
    Accepted = 0,

    /// <summary>Fencing is already in progress.</summary>
    UnderWay = 1,

    /// <summary>This generation of the node is already confirmed off.</summary>
    AlreadyFenced = 2,

    /// <summary>The node is a healthy member again, in this or a later generation.</summary>
    NotNeeded = 3,

    /// <summary>No device can fence it.</summary>
    NoDevice = 4,

    /// <summary>A device reported false success. Automatic fencing is suspended until an operator clears it.</summary>
    Frozen = 5,

    /// <summary>It is this node, or no node of the cluster.</summary>
    NotAPeer = 6,
}

/// <summary>The progress of fencing a node.</summary>
public enum FencePhase
{
    /// <summary>Fencing is not requested.</summary>
    Idle = 0,

    /// <summary>Fencing is delayed so that two nodes do not fence each other.</summary>
    Delayed = 1,

    /// <summary>A device has been called.</summary>
    Firing = 2,

    /// <summary>Every level failed; the next attempt is due later.</summary>
    Retrying = 3,

    /// <summary>The node is confirmed off, and is being powered on again.</summary>
    PoweringOn = 4,

    /// <summary>The node is confirmed off.</summary>
    Fenced = 5,
}

/// <summary>The local state of a peer, read immediately before a device is called.</summary>
/// <param name="Generation">The last seen generation; 0 if the peer was never seen.</param>
/// <param name="IsReachable">Whether heartbeats of that generation are arriving.</param>
/// <param name="IsHealthyMember">Whether the peer also receives this node's heartbeats and is a member.</param>
public readonly record struct PeerLiveness(uint Generation, bool IsReachable, bool IsHealthyMember);

/// <summary>An entry of the append-only fencing history: a fence device call or a manual confirmation.</summary>
public sealed record FenceRecord
{
    /// <summary><c>requester/generation/number</c>, unique in the cluster.</summary>
    public required string Id { get; init; }

    /// <summary>The node that called the device or received the operator's confirmation.</summary>
    public required string Requester { get; init; }

    /// <summary>The node to be fenced.</summary>
    public required string Target { get; init; }

    /// <summary>The generation of the target that this entry applies to.</summary>
    public required uint TargetGeneration { get; init; }

    /// <summary>The reason for fencing.</summary>
    public required FenceReason Reason { get; init; }

    /// <summary>The fencing level; 0 for a manual confirmation.</summary>
    public required int Level { get; init; }

    /// <summary>The device id; empty for a manual confirmation.</summary>
    public required string Device { get; init; }

    /// <summary>The requested action.</summary>
    public required FenceAction Action { get; init; }

    /// <summary>When the call started, in Unix milliseconds.</summary>
    public required long StartedUnixMs { get; init; }

    /// <summary>When the call ended, in Unix milliseconds.</summary>
    public required long EndedUnixMs { get; init; }

    /// <summary>The result of the call.</summary>
    public required FenceOutcome Outcome { get; init; }

    /// <summary>Whether the response arrived after the call had been abandoned.</summary>
    public bool IsLate { get; init; }

    /// <summary>Whether this entry confirms that the target's generation has stopped.</summary>
    public bool Confirms { get; init; }

    /// <summary>The confirming user or the device's output; at most 256 characters.</summary>
    public string Detail { get; init => field = value ?? ""; } = "";
}

/// <summary>What a note of the fencer is about.</summary>
public enum FenceNoteKind
{
    /// <summary>Fencing begins, or a device is called.</summary>
    Progress = 0,

    /// <summary>A device or an attempt failed.</summary>
    Failure = 1,

    /// <summary>The node is fenced.</summary>
    Fenced = 2,

    /// <summary>It was called off.</summary>
    CalledOff = 3,

    /// <summary>A device lied.</summary>
    DeviceLied = 4,

    /// <summary>It was fenced too often and is held off.</summary>
    Quarantined = 5,

    /// <summary>An operator acknowledged by hand, or cleared.</summary>
    Operator = 6,

    /// <summary>A manual acknowledgement was untrue.</summary>
    AcknowledgementVoid = 7,
}

/// <summary>The fencing state of one node.</summary>
/// <param name="Target">The node.</param>
/// <param name="Phase">The progress of fencing.</param>
/// <param name="Generation">The generation that is being or was last fenced; 0 if none.</param>
/// <param name="Reason">The reason for fencing.</param>
/// <param name="Attempts">Attempts on all levels since fencing was requested.</param>
/// <param name="Devices">Devices of the current level, or of the level that succeeded; may be empty.</param>
/// <param name="IsQuarantined">The node was fenced too often, and stays off until an operator clears it.</param>
/// <param name="IsFrozen">
/// A fence device reported false success. Automatic action is suspended until an operator clears it.
/// </param>
/// <param name="Sentence">The state as a message for operators; may be empty.</param>
public sealed record FenceTargetState(string Target, FencePhase Phase, uint Generation, FenceReason Reason,
    int Attempts, string Devices, bool IsQuarantined, bool IsFrozen, string Sentence);
