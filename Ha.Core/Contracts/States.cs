namespace Ha.Core.Contracts;

// Values are written to disk and sent between versions: they are append-only and keep their numbers.

/// <summary>Membership state of a node.</summary>
public enum NodeState
{
    /// <summary>No heartbeat since this agent started, and initdead has not passed.</summary>
    Unknown = 0,

    /// <summary>Reachable but not a member yet: the node is starting or probing its resources.</summary>
    Joining = 1,

    /// <summary>A member of the cluster.</summary>
    Online = 2,

    /// <summary>The node released its resources and shut down gracefully.</summary>
    Left = 3,

    /// <summary>No heartbeat within deadtime. The node is unreachable, or fenced once it is confirmed off.</summary>
    Dead = 4,

    /// <summary>The node is handing over its resources before a graceful shutdown.</summary>
    Leaving = 5,

    /// <summary>
    /// The node's heartbeats arrive, but it receives none on any link. Both sides treat the other as unreachable.
    /// </summary>
    HalfConnected = 6,
}

/// <summary>Whether a node may run resources or is in standby.</summary>
public enum NodeMode
{
    /// <summary>The node may run resources.</summary>
    Active = 0,

    /// <summary>An operator has put the node in standby. It runs no resources.</summary>
    Standby = 1,
}

/// <summary>The cluster software that a node runs.</summary>
public enum NodeProduct
{
    /// <summary>No heartbeat has arrived yet.</summary>
    Unknown = 0,

    /// <summary>HaAppliance.</summary>
    HaAppliance = 1,

    /// <summary>Linux-HA Heartbeat.</summary>
    Heartbeat = 2,

    /// <summary>keepalived, behind the VRRP bridge. It is online only while it advertises as the master.</summary>
    Keepalived = 3,
}

/// <summary>State of one link to one peer.</summary>
public enum LinkState
{
    /// <summary>No heartbeat yet, and deadtime has not passed.</summary>
    Unknown = 0,

    /// <summary>Heartbeats arrive on time.</summary>
    Up = 1,

    /// <summary>The last packet is older than warntime.</summary>
    Late = 2,

    /// <summary>The link is down: no heartbeat within deadtime.</summary>
    Dead = 3,

    /// <summary>Heartbeats arrive, but the peer reports that it receives none on this link.</summary>
    OneWay = 4,
}

/// <summary>The state of a group as a whole.</summary>
public enum GroupState
{
    /// <summary>Not known yet: probes or reports are missing.</summary>
    Unknown = 0,

    /// <summary>All resources are running: on one node or, for a clone, on each of its nodes.</summary>
    Active = 1,

    /// <summary>No resource is running on any node.</summary>
    Stopped = 2,

    /// <summary>Being started, stopped or moved.</summary>
    Moving = 3,

    /// <summary>The group should be running, but no node can run it.</summary>
    Failed = 4,

    /// <summary>Split-brain: the group is not a clone but runs on several nodes. This is being resolved.</summary>
    Conflict = 5,

    /// <summary>A stop failed. The group does not start on another node until an operator cleans up.</summary>
    Blocked = 6,

    /// <summary>Only some of the resources are running.</summary>
    Partial = 7,
}

/// <summary>The last known state of a resource on one node.</summary>
public enum ResourceState
{
    /// <summary>The resource was never probed, the probe failed, or the node is unreachable.</summary>
    Unknown = 0,

    /// <summary>Not running.</summary>
    Stopped = 1,

    /// <summary>Being started.</summary>
    Starting = 2,

    /// <summary>Running.</summary>
    Started = 3,

    /// <summary>Being stopped.</summary>
    Stopping = 4,

    /// <summary>The last operation failed. The resource may still be running.</summary>
    Failed = 5,
}

/// <summary>The kind of a resource operation.</summary>
public enum OperationKind
{
    /// <summary>Determines whether the resource is running, without changing anything.</summary>
    Probe = 0,

    /// <summary>Starts the resource; succeeds if it is already running.</summary>
    Start = 1,

    /// <summary>Stops the resource; succeeds if it is already stopped.</summary>
    Stop = 2,

    /// <summary>Announces a virtual IP again by gratuitous ARP or unsolicited neighbor advertisement.</summary>
    Announce = 3,

    /// <summary>Checks periodically that a started resource is healthy.</summary>
    Monitor = 4,

    /// <summary>Cancels a recurring monitor.</summary>
    Cancel = 5,

    /// <summary>Fences the node; not specific to a resource.</summary>
    Fence = 6,
}

/// <summary>The outcome of a resource operation, based on the exit codes of the OCF resource agent API 1.1.</summary>
public enum OperationOutcome
{
    /// <summary>Success (OCF_SUCCESS). For a probe, the resource is running.</summary>
    Succeeded = 0,

    /// <summary>Failed (OCF_ERR_GENERIC, or an undocumented code).</summary>
    Failed = 1,

    /// <summary>The parameters are invalid on this node (OCF_ERR_ARGS).</summary>
    InvalidParameters = 2,

    /// <summary>The resource agent does not implement the operation (OCF_ERR_UNIMPLEMENTED).</summary>
    NotImplemented = 3,

    /// <summary>The resource agent lacks a permission (OCF_ERR_PERM).</summary>
    NotPermitted = 4,

    /// <summary>The parameters are invalid on every node (OCF_ERR_CONFIGURED).</summary>
    NotConfigured = 6,

    /// <summary>The resource is not running (OCF_NOT_RUNNING).</summary>
    NotRunning = 7,

    /// <summary>The operation timed out, and its process group was killed.</summary>
    TimedOut = 100,

    /// <summary>The agent or script does not exist or cannot be executed (OCF_ERR_INSTALLED).</summary>
    NotInstalled = 5,

    /// <summary>The operation was canceled before it ran.</summary>
    Cancelled = 101,
}

/// <summary>The action of a fence device.</summary>
public enum FenceAction
{
    /// <summary>Powers the node off and on again.</summary>
    Reboot = 0,

    /// <summary>Powers the node off.</summary>
    Off = 1,

    /// <summary>Powers the node on.</summary>
    On = 2,

    /// <summary>Checks the device without affecting any node.</summary>
    Monitor = 3,
}

/// <summary>The result of a fence device call. Unless it succeeded, the node may still be running.</summary>
public enum FenceOutcome
{
    /// <summary>The device confirmed the effect.</summary>
    Succeeded = 0,

    /// <summary>The device rejected the request or failed.</summary>
    Failed = 1,

    /// <summary>The device did not respond in time. The effect is unknown.</summary>
    TimedOut = 2,

    /// <summary>The fence agent does not exist or cannot be executed.</summary>
    NotInstalled = 3,
}

/// <summary>Which partition the arbiter allows to act.</summary>
public enum ArbiterGrant
{
    /// <summary>The arbiter is unreachable or undecided. No node has the grant.</summary>
    Unknown = 0,

    /// <summary>This node's partition has the grant.</summary>
    Mine = 1,

    /// <summary>Another partition has the grant.</summary>
    Others = 2,
}

/// <summary>State of a health check on one node.</summary>
public enum CheckState
{
    /// <summary>Too few probes so far, or the check does not run on this node. It has no effect.</summary>
    Unknown = 0,

    /// <summary>The check is passing.</summary>
    Healthy = 1,

    /// <summary>Probes are failing, but fewer in a row than <c>fall</c>. Counts as healthy.</summary>
    Failing = 2,

    /// <summary>At least <c>fall</c> consecutive probes have failed.</summary>
    Unhealthy = 3,

    /// <summary>Probes are passing again, but not yet for long enough. Counts as unhealthy.</summary>
    Recovering = 4,

    /// <summary>The state changes too often. Counts as unhealthy regardless of the probes.</summary>
    Flapping = 5,
}

/// <summary>The progress of an operator's command.</summary>
public enum CommandState
{
    /// <summary>Accepted, and being forwarded to the coordinator.</summary>
    Queued = 0,

    /// <summary>The coordinator is executing the command.</summary>
    Running = 1,

    /// <summary>The requested state was reached.</summary>
    Succeeded = 2,

    /// <summary>The requested state cannot be reached. The detail gives the cause.</summary>
    Failed = 3,
}

/// <summary>The progress of a step or an action.</summary>
public enum StepState
{
    /// <summary>Waiting for other steps.</summary>
    Pending = 0,

    /// <summary>In progress.</summary>
    Running = 1,

    /// <summary>Succeeded.</summary>
    Succeeded = 2,

    /// <summary>Failed.</summary>
    Failed = 3,

    /// <summary>Canceled.</summary>
    Cancelled = 4,
}
