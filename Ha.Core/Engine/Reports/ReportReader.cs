using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Engine.Configuration;
using Ha.Core.Engine.Decisions;
using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Liveness;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Fencing;
using Ha.Core.Heartbeat;
using Ha.Core.Inputs;
using Ha.Core.Messages;

namespace Ha.Core.Engine.Reports;

/// <summary>
/// What the others tell of themselves, each in a report that replaces the one before.
/// </summary>
internal sealed class ReportReader(EngineOptions options, EngineStep step, EventLog events, MessageReader reader,
    Fencer fencer, ViewAgreement views, IntentStore intents, Reachability reach, NodeChecks checks,
    AddressClaims claims, Retransmission lost, TransitionWalk walk, KnownCluster cluster,
    OrderedFencings orderedFencings, CommandTracker book, Orders orders, PeerWatch watch, FencingDriver fencing,
    ConfigurationReplication replication, RunningConfiguration running)
{
    /// <summary>A peer has reported.</summary>
    public void Receive(Peer peer, in HeartbeatMessage message)
    {
        if (reader.TryRead(message, EngineJson.Default.NodeReport, peer, out var report)) Take(peer, report);
    }

    /// <summary>A peer has told what has changed since its last report. Who lacks that one asks for all.</summary>
    public void ReceiveChanges(Peer peer, in HeartbeatMessage message)
    {
        if (!reader.TryRead(message, EngineJson.Default.ReportChanges, peer, out var changes)
            || changes.Rest?.Version <= peer.Report?.Version) return;
        if (changes.ApplyTo(peer.Report) is { } report) Take(peer, report);
        else if (peer.NextReportRequest == default) peer.NextReportRequest = step.At;
    }

    private void Take(Peer peer, NodeReport report)
    {
        if (peer.Report is { } known && report.Version <= known.Version) return;
        NoteCause(peer, report);
        if (IsAsOrdered(peer.Report, report)) step.Proceed();
        else step.Decide();
        var hasReleased = peer.Report is { } before && report.Releases > before.Releases;
        // The very same list, where only changes were told.
        var seesTheSame = !report.Mappings.IsEmpty && report.Mappings == peer.Report?.Mappings;
        peer.Report = report;
        if (report.View == peer.AnnouncedView.ToString() || report.View == views.Id.ToString())
            peer.MayHaveStarted = false;
        // It obeys nothing of before any more.
        if (hasReleased && walk.Current is not null) walk.Abort(step.Cause.Description);
        peer.ReportedAt = step.At;
        peer.NodeList.Read(report.Nodes, options.Nodes);
        if (!report.Hardware.IsEmpty) peer.Hardware = report.Hardware;
        orders.NoteActive(report.Resources);
        if (cluster.RunsTheSame(report)) fencing.JudgeProtection(peer, report.Safety);
        foreach (var record in report.Fencings) fencer.Learn(record, step.Now);
        peer.NextReportRequest = default;
        if (lost.ReportWait.HasCome(peer.Index))
        {
            events.Emit(EventKind.PeerAnswers, EventSeverity.Info, peer.Name,
                SnapshotMessages.ReportsResumed(peer.Name));
        }

        step.Show();
        replication.HearReport();
        if (!seesTheSame) claims.HearReport();
        if (peer.IsAlive) watch.Reconsider(peer);
        if (views.Current?.Coordinator == peer.Index && report.View == views.Current.Id.ToString())
            FollowCoordinator(report);
    }

    /// <summary>Takes from the coordinator what it decides for all.</summary>
    public void FollowCoordinator(NodeReport report)
    {
        if (report.Intents.Version != intents.Current.Version) intents.Adopt(report.Intents);
        if (report.Operations is { } known)
        {
            book.All.RemoveAll(one => !orderedFencings.IsOwn(one.Id));
            book.All.AddRange(known);
            book.Forwarded.RemoveAll(one => known.Any(operation => operation.Id == one.OperationId));
        }
    }

    // Derives the cause of the next transition from the changes in a peer's report.
    private void NoteCause(Peer peer, NodeReport report)
    {
        if (report.Leaving && peer.Report is { Leaving: false })
            step.Cause = LifecycleMessages.AgentStoppingCause(peer.Name);
        if (report.Releases > peer.Report?.Releases) step.Cause = ResourceMessages.ResourcesReleasedCause(peer.Name);
        foreach (var resource in report.Resources)
        {
            var before = running.Active.ReportOf(resource.Id, peer.Report?.Resources ?? []);
            if (before is not null && Failures(resource) > Failures(before) && resource.Detail.Length > 0)
                step.Cause = ResourceMessages.ResourceFailureCause(resource.Id, peer.Name, resource.Detail);
            if (before is not null && before.WaitsFor != resource.WaitsFor)
            {
                step.Cause = resource.WaitsFor.Length == 0 ? WaitMessages.WaitEndedCause(peer.Name, resource.Id)
                    : WaitMessages.WaitStartedCause(peer.Name, resource.Id, resource.WaitsFor);
            }
        }

        checks.NotePeer(peer, report);
        reach.NotePeer(peer, report);
    }

    // Nothing but starts, stops and monitors that begin or end well: a plan expects those, and no probe's answer.
    private static bool IsAsOrdered(NodeReport? before, NodeReport now) => before is not null
        && (before.View, before.Setbacks, before.Refused, before.Configuration?.Hash)
            == (now.View, now.Setbacks, now.Refused, now.Configuration?.Hash)
        && before.Resources.Length == now.Resources.Length
        && before.Resources.Zip(now.Resources).All(static pair => IsAsOrdered(pair.First, pair.Second));

    private static bool IsAsOrdered(ResourceReport before, ResourceReport now) =>
        before.Id == now.Id && before.Detail == now.Detail && before.Failures.Length == now.Failures.Length
        && (before.Busy == OperationKind.Probe) == (now.Busy == OperationKind.Probe)
        && (before.State == now.State || now.State is ResourceState.Starting or ResourceState.Stopping
            || !now.History.Any(static done => done.Kind == OperationKind.Probe));

    private static long Failures(ResourceReport resource)
    {
        var sum = 0L;
        foreach (var failure in resource.Failures) sum += failure.Count;
        return sum;
    }
}
