using Ha.Core.Configuration.Reading;
using Ha.Core.Model.Safety;

namespace Ha.Core.Driver;

/// <summary>
/// Everything that can happen to a node. The driver hands one at a time to <c>ClusterEngine.Step</c>.
/// </summary>
public abstract class ClusterInput
{
    private protected ClusterInput()
    {
    }
}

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
    /// The address it was sent from, IPv4 mapped into IPv6; 0 when the driver does not know. Tells a restart of a node
    /// from another machine of its name.
    /// </summary>
    public UInt128 Source { get; set; }

    /// <summary>The medium is a unicast line that names another address than <see cref="Source"/>.</summary>
    public bool IsMediumGuessed { get; set; }
}

/// <summary>
/// Time passed: <c>ClusterEngine.NextDeadline</c> has come, or the driver woke for another reason.
/// </summary>
public sealed class TimeAdvanced : ClusterInput
{
    /// <summary>The one instance.</summary>
    public static readonly TimeAdvanced Instance = new();

    private TimeAdvanced()
    {
    }
}

/// <summary>
/// The driver's own loop did not run for a while: stopped, starved, or the machine slept. It is given before the
/// packets that waited meanwhile (which the driver drains next), so that the pause is not blamed on the peers
/// (S12 of docs/simulation.md).
/// </summary>
/// <param name="gap">How long beyond the planned wake-up.</param>
public sealed class LoopStalled(TimeSpan gap) : ClusterInput
{
    /// <summary>How long beyond the planned wake-up.</summary>
    public TimeSpan Gap { get; } = gap;
}

/// <summary>
/// The driver has handed over every packet that waited while its loop was stalled: only now may the engine judge
/// silence and its own authority. Follows each <see cref="LoopStalled"/>.
/// </summary>
public sealed class StallDrained : ClusterInput
{
    /// <summary>The one instance.</summary>
    public static readonly StallDrained Instance = new();

    private StallDrained()
    {
    }
}

/// <summary>
/// A medium of this node stopped or resumed working: it cannot send, or its interface has no carrier.
/// </summary>
/// <param name="medium">Index of the medium.</param>
/// <param name="works">True when it works again.</param>
/// <param name="detail">
/// What the system said when it could not send, for the event; empty for a carrier, which the driver tells of itself.
/// </param>
public sealed class MediumChanged(int medium, bool works, string detail) : ClusterInput
{
    /// <summary>Index of the medium.</summary>
    public int Medium { get; } = medium;

    /// <summary>True when it works again.</summary>
    public bool Works { get; } = works;

    /// <summary>What the system said.</summary>
    public string Detail { get; } = detail;
}

/// <summary>The end of a call of a fence device that a <see cref="Driver.FenceNode"/> asked for. Exactly one follows
/// each.</summary>
public sealed class FenceCompleted : ClusterInput
{
    /// <summary><see cref="Driver.FenceNode.Number"/> of the effect.</summary>
    public required long Number { get; init; }

    /// <summary>How it ended.</summary>
    public required FenceOutcome Outcome { get; init; }

    /// <summary>For a success: how the result differs from the request.</summary>
    public FenceEffect Effect { get; init; }

    /// <summary>What the agent printed, capped by the driver to 2 KiB, without secrets; may be empty.</summary>
    public required string Output { get; init; }

    /// <summary>How long it took.</summary>
    public required TimeSpan Duration { get; init; }
}

/// <summary>The answer to an <see cref="Driver.AskArbiter"/>. Exactly one follows each.</summary>
public sealed class ArbiterAnswered : ClusterInput
{
    /// <summary><see cref="Driver.AskArbiter.Number"/> of the effect.</summary>
    public required long Number { get; init; }

    /// <summary>Who may act.</summary>
    public required ArbiterGrant Grant { get; init; }

    /// <summary>For how long the grant holds, counted from when the question was sent; zero unless it is
    /// ours.</summary>
    public TimeSpan Lease { get; init; }

    /// <summary>Epoch of the arbiter's store: grows when it was rebuilt. An older one is refused.</summary>
    public long Epoch { get; init; }

    /// <summary>Revision of the grant within the epoch: grows with each change of holder.</summary>
    public long Revision { get; init; }

    /// <summary>The node that holds the grant; null: nobody, or it is not known.</summary>
    public string? Holder { get; init; }

    /// <summary>Why the arbiter has not answered, in one line; null: it has.</summary>
    public string? Problem { get; init; }
}

/// <summary>
/// An operator's command arrived on the control socket. Answered in the same step by
/// <see cref="Driver.AnswerCommand"/>.
/// </summary>
/// <param name="command">The command.</param>
/// <param name="ticket">The driver's own number, returned in the answer.</param>
public sealed class OperatorCommanded(OperatorCommand command, long ticket) : ClusterInput
{
    /// <summary>The command.</summary>
    public OperatorCommand Command { get; } = command;

    /// <summary>The driver's own number.</summary>
    public long Ticket { get; } = ticket;

    /// <summary>
    /// The document of the command, read before; null: the engine reads it, which only a driver may ask for that has no
    /// heartbeats to miss.
    /// </summary>
    public ProposedConfiguration? Proposed { get; init; }
}

/// <summary>What reading a document gave that a <see cref="Driver.ReadDocument"/> effect named.</summary>
/// <param name="number"><see cref="Driver.ReadDocument.Number"/> of the effect.</param>
/// <param name="proposed">The document, judged.</param>
public sealed class DocumentRead(long number, ProposedConfiguration proposed) : ClusterInput
{
    /// <summary><see cref="Driver.ReadDocument.Number"/> of the effect.</summary>
    public long Number { get; } = number;

    /// <summary>The document, judged.</summary>
    public ProposedConfiguration Proposed { get; } = proposed;
}

/// <summary>
/// The agent was asked to stop (SIGTERM): hand over, then leave. Ends with a <see cref="Driver.Halt"/> effect.
/// </summary>
public sealed class ShutdownRequested : ClusterInput
{
    /// <summary>The one instance.</summary>
    public static readonly ShutdownRequested Instance = new();

    private ShutdownRequested()
    {
    }
}

/// <summary>The load average was read (Heartbeat's informational <c>ld</c> field).</summary>
/// <param name="loadAverage">Text of /proc/loadavg without its line end, at most 64 bytes of ASCII.</param>
public sealed class LoadSampled(ReadOnlyMemory<byte> loadAverage) : ClusterInput
{
    /// <summary>Text of /proc/loadavg.</summary>
    public ReadOnlyMemory<byte> LoadAverage { get; } = loadAverage;
}

/// <summary>Something outside the engine is worth an event: a disk, a log, a watchdog.</summary>
public sealed class ShellReported : ClusterInput
{
    /// <summary>What happened.</summary>
    public required EventKind Kind { get; init; }

    /// <summary>How bad it is.</summary>
    public required EventSeverity Severity { get; init; }

    /// <summary>What it is about.</summary>
    public required string Subject { get; init; }

    /// <summary>The entry of the catalog, with its facts.</summary>
    public required Message Message { get; init; }

    /// <summary>Further facts in machine form (<see cref="ClusterEvent.Data"/>); null: none.</summary>
    public ImmutableSortedDictionary<string, string>? Data { get; init; }
}
