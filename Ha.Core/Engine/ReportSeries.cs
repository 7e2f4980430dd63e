using System.Text.Json;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine;

/// <summary>
/// When this node's reports leave, and in which form. In a small cluster at once and whole. In a large one they keep a
/// distance, so that what ends together is told together, and hold only what has changed.
/// </summary>
/// <remarks>The report writer asks <see cref="MustWait"/> in each step, then calls <see cref="Send"/>.</remarks>
internal sealed class ReportSeries(EngineStep step, NodeTable nodes, MessageSender sender, Workload work)
{
    // For each resource; about ten times what writing and reading it cost.
    private static readonly TimeSpan ChangesDistance = TimeSpan.FromMicroseconds(25);
    private static readonly TimeSpan WholeDistance = TimeSpan.FromMicroseconds(500);

    private static readonly TimeSpan SilentNodesPause = TimeSpan.FromSeconds(1);

    private NodeReport? last;
    private MonotonicTime lastAt = MonotonicTime.LongAgo;
    private MonotonicTime wholeAt = MonotonicTime.LongAgo;

    /// <summary>When the report that waits may leave; null: none waits.</summary>
    public MonotonicTime? Turn { get; private set; }

    /// <summary>Whether a report has to wait for its <see cref="Turn"/>.</summary>
    /// <param name="isDue">Whether there is one.</param>
    public bool MustWait(bool isDue) => (Turn = isDue ? FindTurn() : null) is not null;

    private MonotonicTime? FindTurn()
    {
        if (!work.IsLarge) return null;
        if (!work.MayBegin()) return step.At;
        var turn = lastAt + (work.Resources * ChangesDistance);
        if (!AllFollow()) turn = MonotonicTime.Max(turn, wholeAt + (work.Resources * WholeDistance));
        return turn > step.At ? turn : null;
    }

    /// <summary>Sends a report to all.</summary>
    public void Send(NodeReport report)
    {
        // Whoever joins a view may have forgotten what this node said before.
        if (last?.View == report.View && last.Version + 1 == report.Version && AllFollow())
        {
            // Of whole milliseconds, so that the sum of many is the time that has passed.
            var elapsedMs = (step.At.Microseconds / 1000) - (lastAt.Microseconds / 1000);
            sender.Begin(ClusterMessageTypes.ReportChanges);
            MessageBody.Add(sender.Encoder, JsonSerializer.SerializeToUtf8Bytes(
                ReportChanges.Between(last, report, elapsedMs), EngineJson.Default.ReportChanges));
        }
        else
        {
            sender.Begin(ClusterMessageTypes.Report);
            MessageBody.Add(sender.Encoder, JsonSerializer.SerializeToUtf8Bytes(report, EngineJson.Default.NodeReport));
            (wholeAt, step.Reports.IsFullDue) = (step.At, false);
        }

        sender.Send();
        (last, lastAt) = (work.IsLarge ? report : null, step.At);
    }

    private bool AllFollow() => !step.Reports.IsFullDue && nodes.Peers.All(Follows);

    // A node that is held for dead may still hear this one, but cannot ask for what it has missed.
    private bool Follows(Peer peer) => peer.Product != NodeProduct.HaAppliance || peer.State == NodeState.Left
        || (peer.Heartbeats.ReadsChanges && (peer.IsAlive || step.At < wholeAt + SilentNodesPause));
}
