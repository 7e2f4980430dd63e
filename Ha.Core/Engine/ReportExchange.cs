using Ha.Core.Engine.Configuration;
using Ha.Core.Engine.Controller;
using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine;

/// <summary>
/// Assembles this node's report from the parts of the components, and passes the peers' reports to them. Each report
/// replaces its predecessor.
/// </summary>
internal sealed class ReportExchange(EngineStep step, NodeTable nodes, ClusterTransport transport,
    ResourceExecutor executor, ClusterMembership membership, ClusterFencing fencing, ClusterController controller,
    ConfigurationStore configuration)
{
    /// <summary>The number of consecutive steps for which a report may be deferred.</summary>
    private const int MaxDeferrals = 16;

    private readonly LocalResourceSet local = executor.Resources;
    private readonly EventLog events = transport.Events;
    private readonly ReportSeries series = new(step, nodes, transport.Sender, membership.Workload);
    private int putOff;

    public MonotonicTime NextDeadline => series.Turn ?? (putOff > 0 ? step.At : MonotonicTime.Never);

    public void SendWhatChanged()
    {
        var isDue = local.Changed || step.Reports.IsDue;
        var mustSend = !series.MustWait(isDue) && (isDue || events.AnyToShare);
        if (mustSend && putOff < MaxDeferrals && HasBegunWork())
        {
            putOff++;
        }
        else if (mustSend)
        {
            putOff = 0;
            if (isDue)
            {
                local.NoteReported();
                step.Reports.Take();
                step.RequestSnapshot();
                Send();
            }

            events.Share();
        }
    }

    public void Receive(Peer peer, in HeartbeatMessage message)
    {
        if (transport.TryRead(message, EngineJson.Default.NodeReport, peer, out var report)) Take(peer, report);
    }

    /// <summary>Applies an incremental report, or requests the full one if its predecessor is missing.</summary>
    public void ReceiveChanges(Peer peer, in HeartbeatMessage message)
    {
        if (!transport.TryRead(message, EngineJson.Default.ReportChanges, peer, out var changes)
            || changes.Rest?.Version <= peer.Report?.Version) return;
        if (changes.ApplyTo(peer.Report) is { } report) Take(peer, report);
        else transport.Retransmission.RequestReport(peer);
    }

    private void Take(Peer peer, NodeReport report)
    {
        var before = peer.Report;
        if (report.Version <= before?.Version) return;
        // Each of these may set the cause of the next transition, and the last one wins.
        controller.Compare(peer, report);
        executor.Compare(peer, report);
        fencing.Connectivity.NotePeer(peer, report);
        membership.Sightings.Compare(peer, report);

        membership.Store(peer, report);
        controller.NoteReport(before, report);
        fencing.NoteReport(peer, report);
        transport.Retransmission.NoteReport(peer);
        configuration.NoteReport();
        membership.UpdateState(peer);
        if (nodes.View?.Coordinator == peer.Index) controller.FollowCoordinator();
    }

    // The report waits for the next step, so that operations begin first. This shortens a switchover's outage.
    private bool HasBegunWork()
    {
        foreach (var effect in step.NewEffects)
        {
            if (effect is RunOperation { Kind: not OperationKind.Monitor }) return true;
        }

        return controller.HasSentActions;
    }

    private void Send()
    {
        step.Proceed();
        var report = new NodeReport
        {
            Version = membership.NextReportVersion(),
            View = nodes.ViewId.ToString(),
            Leaving = nodes.IsLeaving,
            KeepsResources = nodes.KeepsResources,
            Copies = transport.Identity.Copies.Own,
            Resources = [.. local.All.Select(resource => resource.Report(step.At))],
            Intents = executor.Intents,
            Sightings = membership.Sightings.Shared,
        };
        controller.NoteActive(report.Resources);
        if (!nodes.AnyListens()) return;
        series.Send(configuration.AddTo(controller.AddTo(fencing.AddTo(executor.AddTo(report)))));
    }
}
