using System.Text.Json;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine;

/// <summary>
/// Sends reports: at once and in full in a small cluster, rate-limited and incremental in a large one.
/// </summary>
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

    public bool MustWait(bool isDue) => (Turn = isDue ? FindTurn() : null) is not null;

    private MonotonicTime? FindTurn()
    {
        if (!work.IsLarge) return null;
        if (!work.MayBegin()) return step.At;
        var turn = lastAt + (work.Resources * ChangesDistance);
        if (!AllFollow()) turn = MonotonicTime.Max(turn, wholeAt + (work.Resources * WholeDistance));
        return turn > step.At ? turn : null;
    }

    public void Send(NodeReport report)
    {
        // A node that joins may lack the previous report.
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
            wholeAt = step.At;
            step.Reports.NoteFullReport();
        }

        sender.Send();
        (last, lastAt) = (work.IsLarge ? report : null, step.At);
    }

    private bool AllFollow() => !step.Reports.IsFullDue && nodes.Peers.All(Follows);

    // A node that counts as dead may still receive reports, but cannot request a missed one.
    private bool Follows(Peer peer) => peer.Product != NodeProduct.HaAppliance || peer.State == NodeState.Left
        || (peer.Heartbeats.ReadsChanges && (peer.IsAlive || step.At < wholeAt + SilentNodesPause));
}
