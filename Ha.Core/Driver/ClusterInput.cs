using Ha.Core.Configuration.Reading;
using Ha.Core.Model.Safety;

namespace Ha.Core.Driver;

/// <summary>
/// Everything that can happen to a node. The driver hands one at a time to <c>ClusterEngine.Step</c>.
/// </summary>
public closed class ClusterInput;

/// <summary>An input that concerns only this node's resources and health checks.</summary>
public closed class ResourceInput : ClusterInput;

/// <summary>An input that concerns only fencing, the arbiter or the evidence of a partition.</summary>
public closed class FencingInput : ClusterInput;

/// <summary>
/// A datagram came in. One instance is meant to be reused by the driver for every packet: the engine keeps no reference
/// to it or to its bytes after the step.
/// </summary>
public sealed class PacketReceived : ClusterInput
{
    /// <summary>Index of the medium, as in <see cref="EngineOptions.Media"/>.</summary>
    public int Medium { get; set; }

    /// <summary>The payload; not authenticated, not parsed, any length.</summary>
    public ReadOnlyMemory<byte> Datagram { get; set; }

    /// <summary>
    /// The source address, with IPv4 mapped to IPv6; 0 if unknown. Distinguishes a restarted node from another machine
    /// with its name.
    /// </summary>
    public UInt128 Source { get; set; }

    /// <summary>The medium is a unicast line that names another address than <see cref="Source"/>.</summary>
    public bool IsMediumGuessed { get; set; }

    /// <summary>The medium is a unicast line that names <see cref="Source"/>.</summary>
    public bool IsFromConfiguredAddress { get; set; }

    /// <summary>Whether it was sent to this host alone, by unicast or over a serial line.</summary>
    public bool IsDirect { get; set; }

    /// <summary>The local address that received it, in the form of <see cref="Source"/>; 0 if unknown.</summary>
    public UInt128 Destination { get; set; }
}

/// <summary>
/// Time passed: <c>ClusterEngine.NextDeadline</c> has come, or the driver woke for another reason.
/// </summary>
public sealed class TimeAdvanced : ClusterInput
{
    public static readonly TimeAdvanced Instance = new();

    private TimeAdvanced()
    {
    }
}

/// <summary>
/// The driver's loop was stopped, starved or suspended. Delivered before the packets that queued up meanwhile, so that
/// the stall is not blamed on the peers (S12 of docs/internals/simulation-testing.md).
/// </summary>
public sealed class LoopStalled(TimeSpan gap) : ClusterInput
{
    /// <summary>How long beyond the planned wake-up.</summary>
    public TimeSpan Gap { get; } = gap;
}

/// <summary>
/// Follows each <see cref="LoopStalled"/> once all queued packets are delivered. Only then may the engine evaluate
/// missing heartbeats and its own authority.
/// </summary>
public sealed class StallDrained : ClusterInput
{
    public static readonly StallDrained Instance = new();

    private StallDrained()
    {
    }
}

/// <summary>
/// A medium of this node stopped or resumed working: it cannot send, or its interface has no carrier.
/// </summary>
/// <param name="detail">The send error; empty for a carrier change, which the driver reports itself.</param>
public sealed class MediumChanged(int medium, bool works, string detail) : ClusterInput
{
    public int Medium { get; } = medium;

    public bool Works { get; } = works;

    public string Detail { get; } = detail;
}

/// <summary>Exactly one follows each <see cref="Driver.FenceNode"/>.</summary>
public sealed class FenceCompleted : FencingInput
{
    /// <summary><see cref="Driver.FenceNode.Number"/> of the effect.</summary>
    public required long Number { get; init; }

    public required FenceOutcome Outcome { get; init; }

    /// <summary>For a success: how the result differs from the request.</summary>
    public FenceEffect Effect { get; init; }

    /// <summary>The fence agent's output without secrets, at most 2 KiB; may be empty.</summary>
    public required string Output { get; init; }

    public required TimeSpan Duration { get; init; }
}

/// <summary>Exactly one follows each <see cref="Driver.QueryArbiter"/>.</summary>
public sealed class ArbiterResponded : FencingInput
{
    /// <summary><see cref="Driver.QueryArbiter.Number"/> of the effect.</summary>
    public required long Number { get; init; }

    public required ArbiterGrant Grant { get; init; }

    /// <summary>Measured from when the request was sent; zero unless this node has the grant.</summary>
    public TimeSpan Lease { get; init; }

    /// <summary>Increases when the arbiter's store is rebuilt. An older epoch is rejected.</summary>
    public long Epoch { get; init; }

    /// <summary>Revision of the grant within the epoch: grows with each change of holder.</summary>
    public long Revision { get; init; }

    /// <summary>Null if the grant is free or its holder is unknown.</summary>
    public string? Holder { get; init; }

    /// <summary>Whether the peer has claimed the grant that this node offers.</summary>
    public bool IsClaimed { get; init; }

    /// <summary>Why the arbiter did not respond, in one line; null if it did.</summary>
    public string? Problem { get; init; }
}

/// <summary>
/// An operator's command arrived on the control socket. Answered in the same step by
/// <see cref="Driver.RespondToCommand"/>.
/// </summary>
/// <param name="ticket">Chosen by the driver, and returned in the response.</param>
public sealed class OperatorCommanded(OperatorCommand command, long ticket) : ClusterInput
{
    public OperatorCommand Command { get; } = command;

    public long Ticket { get; } = ticket;

    /// <summary>Whether to respond only with the rejection that <see cref="Proposed"/> would get.</summary>
    public bool IsCheck { get; init; }

    /// <summary>
    /// The command's configuration, already parsed. If null, the engine parses it, which is acceptable only for a
    /// driver that cannot miss heartbeats.
    /// </summary>
    public ProposedConfiguration? Proposed { get; init; }
}

/// <summary>The result of a <see cref="Driver.ReadDocument"/> effect.</summary>
public sealed class DocumentRead(long number, ProposedConfiguration proposed) : ClusterInput
{
    /// <summary><see cref="Driver.ReadDocument.Number"/> of the effect.</summary>
    public long Number { get; } = number;

    public ProposedConfiguration Proposed { get; } = proposed;
}

/// <summary>
/// The agent was asked to stop (SIGTERM): hand over, then leave. Ends with a <see cref="Driver.Halt"/> effect.
/// </summary>
public sealed class ShutdownRequested : ClusterInput
{
    public static readonly ShutdownRequested Instance = new();

    public static readonly ShutdownRequested OfAgentOnly = new() { HostStaysUp = true };

    private ShutdownRequested()
    {
    }

    /// <summary>Whether the host is known to keep running, and with it the resources that are not stopped.</summary>
    public bool HostStaysUp { get; private init; }
}

/// <summary>The load average was read (Heartbeat's informational <c>ld</c> field).</summary>
/// <param name="loadAverage">Text of /proc/loadavg without its line end, at most 64 bytes of ASCII.</param>
public sealed class LoadSampled(ReadOnlyMemory<byte> loadAverage) : ClusterInput
{
    public ReadOnlyMemory<byte> LoadAverage { get; } = loadAverage;
}

/// <summary>An event from outside the engine, such as a disk, log or watchdog problem.</summary>
public sealed class ShellReported : ClusterInput
{
    public required EventKind Kind { get; init; }

    public required EventSeverity Severity { get; init; }

    public required string Subject { get; init; }

    public required Message Message { get; init; }

    /// <summary>Further facts in machine form (<see cref="ClusterEvent.Data"/>); null: none.</summary>
    public ImmutableSortedDictionary<string, string>? Data { get; init; }
}
