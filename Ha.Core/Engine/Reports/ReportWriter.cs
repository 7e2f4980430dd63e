using Ha.Core.Contracts;
using Ha.Core.Effects;
using Ha.Core.Engine.Configuration;
using Ha.Core.Engine.Decisions;
using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Liveness;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Inputs;
using Ha.Core.LocalResources;
using Ha.Core.Messages;
using Ha.Core.Time;

namespace Ha.Core.Engine.Reports;

/// <summary>What this node tells the others of itself: one report that replaces the one before.</summary>
internal sealed class ReportWriter(EngineOptions options, EngineStep step, Departure departure, PeerTable peers,
    ReportSeries series, EventLog events, RunningConfiguration running, LocalResourceSet local, ViewAgreement views,
    IntentStore intents, ArbiterGrants arbiter, Reachability reach, NodeChecks checks, AddressClaims claims,
    ServiceFiles files, StatusBeat beat, TransitionWalk walk, QuorumWatch quorum, CommandTracker book, Orders orders,
    FencingDriver fencing, Coordinator coordinator, ConfigurationReplication replication, ContentChoice choice)
{
    private const int MaxReportedOperations = 8;

    /// <summary>How many steps in a row may begin something before others are told of it.</summary>
    private const int MaxDeferrals = 16;

    private int putOff;

    /// <summary>When what waits is to be told.</summary>
    public MonotonicTime NextDeadline => series.Turn ?? (putOff > 0 ? step.At : MonotonicTime.Never);

    /// <summary>Tells the others what has changed, in the order in which they wait for it.</summary>
    public void SendWhatChanged()
    {
        var isDue = local.Changed || step.ReportDue;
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
                local.Changed = false;
                step.ReportDue = false;
                step.Show();
                Send();
            }

            events.Share();
        }

        beat.SendWhenNews();
    }

    // What this step orders or begins shall be under way while reports are written and read: they come with the next
    // step, at once. In a planned move the address is away for so much less.
    private bool HasBegunWork()
    {
        foreach (var effect in step.NewEffects)
        {
            if (effect is RunOperation { Kind: not OperationKind.Monitor }) return true;
        }

        return walk.HasSentOrder;
    }

    private void Send()
    {
        step.Proceed();
        beat.ReportVersion++;
        ImmutableArray<ResourceReport> resources =
            [.. local.All.Select(resource => resource.Report(step.At))];
        orders.NoteActive(resources);
        if (!peers.AnyListens()) return;
        var report = new NodeReport
        {
            Version = beat.ReportVersion,
            View = views.Id.ToString(),
            Leaving = departure.IsLeaving,
            NewestTransition = orders.Newest.View == views.Id ? orders.Newest.Transition : 0,
            Releases = local.Releases,
            Setbacks = local.Setbacks,
            Resources = resources,
            Checks = checks.Report(),
            Connectivity = reach.Report(step.At),
            Nodes = options.Nodes,
            Directives = options.Directives,
            HasMetAll = running.Safety.WaitForAll && quorum.Current.SeenFullView,
            Intents = intents.Current,
            Safety = running.Safety.Watchdog is null ? null : fencing.OwnTimes(),
            Fencings = fencing.Recent(),
            FenceDevices = fencing.Devices.All,
            ArbiterProblem = arbiter.Problem,
            Configuration = replication.Borrowed?.Offer ?? replication.OwnOffer,
            Own = replication.Borrowed is null ? null : replication.OwnOffer,
            Differs = replication.Borrowed?.Difference,
            Holds = views.IsCoordinator ? choice.Current : null,
            Origin = replication.Origin,
            Refused = replication.Refusal,
            ServiceConfigurations = files.Own,
            FileSets = files.Installed.IsEmpty ? null : files.Installed,
            Mappings = claims.Mappings,
            Hardware = options.Hardware,
            Placements = views.IsCoordinator ? coordinator.Placements : null,
            Operations = views.IsCoordinator ? [.. book.All.Where(IsReported)] : null,
            Transition = views.IsCoordinator ? walk.Current?.Snapshot() : null,
        };
        series.Send(report);
    }

    // What is under way, and the last that ended. What only the node that was asked does, it tells itself.
    private bool IsReported(CommandSnapshot operation) =>
        operation.Kind is not (CommandKind.Fence or CommandKind.StartAlone)
        && (!CommandTracker.IsFinal(operation) || book.All.IndexOf(operation) < MaxReportedOperations);
}
