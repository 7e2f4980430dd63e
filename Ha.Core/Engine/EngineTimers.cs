using Ha.Core.Engine.Configuration;
using Ha.Core.Engine.Decisions;
using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Liveness;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Reports;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Fencing;
using Ha.Core.LocalResources;
using Ha.Core.Time;

namespace Ha.Core.Engine;

/// <summary>What is done by the clock, and when the next of it is due.</summary>
internal sealed class EngineTimers(EngineStep step, Departure departure, PeerTable peers, LocalResourceSet local,
    Fencer fencer, Joining joining, ViewAgreement views, IntentStore intents, ArbiterGrants arbiter, NodeChecks checks,
    AddressClaims claims, StatusBeat beat, Retransmission lost, NodeLists nodeLists, HeartbeatSharing sharing,
    TransitionWalk walk, Authority authority, Orders orders, PeerWatch watch, Coordinator coordinator,
    ConfigurationReplication replication, Submissions submissions, ReportWriter reportWriter, Commands commands)
{
    /// <summary>Time has passed.</summary>
    public void Advance()
    {
        beat.SendWhenDue();
        foreach (var peer in peers) watch.Judge(peer);
        foreach (var peer in peers) lost.RequestWhatIsMissing(peer);
        nodeLists.Ask();
        local.AdvanceTime(step.At, step.Effects);
        checks.AdvanceTime();
        views.RepeatMessages();
        orders.Repeat();
        coordinator.Recheck();
        commands.RepeatForwarded();
        replication.RepeatFetches();
        submissions.Repeat();
        intents.EndTimed();
    }

    /// <summary>When something is due at the latest.</summary>
    public MonotonicTime FindNext()
    {
        if (reportWriter.NextDeadline <= step.At && !step.IsStalled) return step.At;
        var next = MonotonicTime.Min(beat.NextDeadline, local.NextDeadline);
        if (!step.IsStalled) next = MonotonicTime.Min(next, reportWriter.NextDeadline);
        foreach (var peer in peers) next = MonotonicTime.Min(next, watch.NextDeadlineOf(peer));
        next = MonotonicTime.Min(next, views.NextDeadline);
        next = MonotonicTime.Min(next, walk.NextOrder);
        next = MonotonicTime.Min(next, step.NextDecision);
        next = MonotonicTime.Min(next, commands.NextForward);
        next = MonotonicTime.Min(next, intents.NextDeadline);
        next = MonotonicTime.Min(next, replication.NextDeadline);
        next = MonotonicTime.Min(next, checks.NextDeadline);
        next = MonotonicTime.Min(next, departure.NextDeadline);
        next = MonotonicTime.Min(next, authority.NextDeadline);
        next = MonotonicTime.Min(next, arbiter.NextDeadline);
        next = MonotonicTime.Min(next, fencer.NextDeadline);
        next = MonotonicTime.Min(next, claims.NextDeadline);
        if (sharing.Agreement is not null) next = MonotonicTime.Min(next, sharing.Agreement.NextDeadline);
        // The startup grace ends for everyone at the same time.
        if (step.At < joining.GraceEnd) next = MonotonicTime.Min(next, joining.GraceEnd);
        return next;
    }
}
