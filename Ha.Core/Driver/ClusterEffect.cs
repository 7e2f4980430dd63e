using Ha.Core.Configuration;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Model.Safety;

namespace Ha.Core.Driver;

/// <summary>A request from an engine step to its driver. Effects are executed in order.</summary>
public closed class ClusterEffect;

/// <summary>
/// Send these bytes over media. The instance and its buffer belong to the <see cref="EffectList"/> and are valid until
/// the list is cleared: steady-state heartbeats allocate nothing.
/// </summary>
public sealed class SendDatagram : ClusterEffect
{
    /// <summary>Bit i set: send over medium i. Heartbeat sends every message over all media.</summary>
    public ulong MediaMask { get; internal set; }

    public ReadOnlyMemory<byte> Datagram { get; internal set; }
}

/// <summary>
/// Run an operation on a local resource and reply with <see cref="OperationCompleted"/>. At most one per resource is in
/// progress.
/// </summary>
/// <param name="Number">An increasing id, local to this node.</param>
/// <param name="Timeout">After this its process group is killed and the outcome is TimedOut.</param>
/// <param name="Urgent">True on the takeover path: a virtual IP is claimed at once, without an address-conflict probe
/// before.</param>
/// <param name="Depth"><c>OCF_CHECK_LEVEL</c> for a monitor; otherwise 0.</param>
public sealed class RunOperation(
    long Number, ResourceDefinition Resource, OperationKind Kind, TimeSpan Timeout, bool Urgent, int Depth = 0)
    : ClusterEffect
{
    public int Depth { get; } = Depth;

    public long Number { get; } = Number;

    public ResourceDefinition Resource { get; } = Resource;

    public OperationKind Kind { get; } = Kind;

    public TimeSpan Timeout { get; } = Timeout;

    public bool Urgent { get; } = Urgent;

    /// <summary>
    /// For a probe: a previous id under which the resource may be running, or empty. A running resource continues under
    /// the new id, and the previous one is no longer managed.
    /// </summary>
    public string FormerId { get; init; } = "";

    /// <summary>
    /// For a moving VIP: the new owner in a stop, and the draining node in a start. Null without connection draining.
    /// </summary>
    public string? Counterpart { get; init; }

    /// <summary>
    /// For a start: the counterpart is silent, and may still serve. The start fails unless its connections are
    /// forwarded.
    /// </summary>
    public bool IsEarly { get; init; }

    /// <summary>For a stop: no one has requested the move, so its drain has no deadline.</summary>
    public bool IsUnplanned { get; init; }
}

/// <summary>Run one probe and reply with <see cref="CheckCompleted"/>. At most one per check is in progress.</summary>
public sealed class RunCheck : ClusterEffect
{
    /// <summary>An increasing id, local to this node.</summary>
    public required long Number { get; init; }

    public required CheckDefinition Check { get; init; }
}

/// <summary>
/// Call a fence device and reply with <see cref="FenceCompleted"/>. The driver runs it independently of resource
/// operations, and reports success only if the device does.
/// </summary>
public sealed class FenceNode : ClusterEffect
{
    /// <summary>An increasing id, local to this node.</summary>
    public required long Number { get; init; }

    /// <summary>The node to be fenced; this node itself only for <see cref="FenceAction.Monitor"/>.</summary>
    public required string Target { get; init; }

    public required FenceDevice Device { get; init; }

    public required FenceAction Action { get; init; }

    /// <summary>For <see cref="FenceAction.Off"/>: whether a device that cannot do it may reset the node.</summary>
    public bool MayReset { get; init; }

    /// <summary>A call that times out counts as failed.</summary>
    public required TimeSpan Timeout { get; init; }
}

/// <summary>
/// Query the arbiter and reply with <see cref="ArbiterResponded"/>. The arbiter must not execute a node's requests out
/// of order (generation, then number): a stale release would end the current grant, and both nodes would hold it.
/// </summary>
public sealed class QueryArbiter : ClusterEffect
{
    /// <summary>An increasing id within this generation of the node.</summary>
    public required long Number { get; init; }

    /// <summary>True acquires or renews the grant; false releases it.</summary>
    public required bool Want { get; init; }

    /// <summary>A holder whose uplink is lost offers the grant, and a node whose uplink works claims it.</summary>
    public Uplink Uplink { get; init; }

    /// <summary>After this time the result is Unknown.</summary>
    public required TimeSpan Timeout { get; init; }
}

/// <summary>
/// Extends this node's authority. The driver feeds the watchdog and renews VIP leases only until it ends. The engine
/// reuses one instance.
/// </summary>
public sealed class RenewAuthority : ClusterEffect
{
    /// <summary>End of the authority, on this node's monotonic clock.</summary>
    public MonotonicTime Until { get; internal set; }
}

/// <summary>
/// This node has been in a view of all nodes. Store that until the next boot, and pass it to the agent's next
/// generation (<see cref="EngineOptions.SeenFullView"/>).
/// </summary>
public sealed class RememberFullView : ClusterEffect
{
    public static readonly RememberFullView Instance = new();

    private RememberFullView()
    {
    }
}

/// <summary>
/// All server overrides of an HAProxy; a server that is no longer listed reverts to haproxy.cfg. Emitted on change,
/// after each local start, and when the resource is found running. The driver keeps them for the next start. Never
/// awaited.
/// </summary>
/// <param name="Resource">Id of the <c>builtin:haproxy</c>.</param>
/// <param name="Intents">By backend and server; empty if there are no overrides.</param>
public sealed class ApplyServerIntents(string Resource, ImmutableArray<ServerIntent> Intents) : ClusterEffect
{
    public string Resource { get; } = Resource;

    public ImmutableArray<ServerIntent> Intents { get; } = Intents;
}

/// <summary>
/// The VIP resources to remove if they appear on this node without a start. Others (unmanaged, in maintenance or no
/// longer configured) are left alone. Emitted in the first step and on change.
/// </summary>
public sealed class GuardAddresses(ImmutableArray<string> Resources) : ClusterEffect
{
    public ImmutableArray<string> Resources { get; } = Resources;
}

/// <summary>Append an event to this node's journal and logs. Never waited for.</summary>
public sealed class AppendEvent(ClusterEvent Event) : ClusterEffect
{
    public ClusterEvent Event { get; } = Event;
}

/// <summary>The response to the <see cref="OperatorCommanded"/> with the same ticket.</summary>
public sealed class RespondToCommand(long Ticket, CommandAnswer Answer) : ClusterEffect
{
    public long Ticket { get; } = Ticket;

    public CommandAnswer Answer { get; } = Answer;
}

/// <summary>
/// Validate a received or stored configuration, and reply with the result of <see cref="Read"/>. The driver uses
/// another thread, so that heartbeats are not delayed.
/// </summary>
public sealed class ReadDocument : ClusterEffect
{
    /// <summary>An increasing id within this generation of the node.</summary>
    public required long Number { get; init; }

    /// <summary>JSON, UTF-8; never changed afterwards.</summary>
    public required ReadOnlyMemory<byte> Text { get; init; }

    public required ClusterFacts Facts { get; init; }

    /// <summary>The active configuration; null if it is irrelevant.</summary>
    public ConfigurationDocument? Present { get; init; }

    /// <summary>Whether it is an earlier version, whose conflicts are replaced by the present ones.</summary>
    public bool IsRollback { get; init; }

    /// <summary>The engine must receive exactly one result for each effect.</summary>
    public DocumentRead Read() => new(Number, IsRollback
        ? ProposedConfiguration.ReadEdit(Text, Facts, Present) : ProposedConfiguration.Read(Text, Facts, Present));
}

/// <summary>
/// Persist the configuration for the next generation. Never awaited: a write failure raises an event.
/// </summary>
/// <param name="History">The last record is the active configuration.</param>
public sealed class StoreConfiguration(ConfigurationHistory History) : ClusterEffect
{
    public ConfigurationHistory History { get; } = History;

    /// <summary>The compiled form of the last record, or of the other side's configuration.</summary>
    public required ActiveConfiguration Active { get; init; }

    /// <summary>Set while this node runs another node's configuration instead of its own.</summary>
    public ConfigurationSides? Sides { get; init; }
}

/// <summary>Persist the operators' intents for the next generation. Never awaited.</summary>
public sealed class StoreIntents(ClusterIntents Intents) : ClusterEffect
{
    public ClusterIntents Intents { get; } = Intents;
}

/// <summary>This node has left the cluster, so the driver exits. Always the last effect.</summary>
/// <param name="Clean">False when resources could not be stopped and may still run.</param>
/// <param name="Detail">One sentence on the remaining resources; empty if clean.</param>
public sealed class Halt(bool Clean, string Detail) : ClusterEffect
{
    public bool Clean { get; } = Clean;

    public string Detail { get; } = Detail;

    /// <summary>Whether a peer's release is the cause, which a restart does not change.</summary>
    public bool IsForOlderPeer { get; init; }
}
