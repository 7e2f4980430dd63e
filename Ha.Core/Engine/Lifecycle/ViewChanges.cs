using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Engine.Configuration;
using Ha.Core.Engine.Decisions;
using Ha.Core.Engine.Liveness;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Reports;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Heartbeat;
using Ha.Core.Inputs;
using Ha.Core.LocalResources;
using Ha.Core.Membership;

namespace Ha.Core.Engine.Lifecycle;

/// <summary>What happens when the nodes that act together change (<see cref="ViewAgreement"/>).</summary>
/// <remarks>The engine calls <see cref="Agree"/> after each change, and hands over what peers say about
/// views.</remarks>
internal sealed class ViewChanges(EngineOptions options, EngineStep step, Departure departure, PeerTable peers,
    EventLog events, LocalResourceSet local, ViewAgreement views, QuorumWatch quorum, NodeIdentity identity,
    Orders orders, PeerWatch watch, Coordinator coordinator, StepDown yielding, ConfigurationReplication replication,
    ReportReader reports)
{
    /// <summary>Leaves a view that goes on without this node, and proposes one where another is wanted.</summary>
    public void Agree()
    {
        if (departure.HasSaidGoodBye || identity.IsRefused) return;
        yielding.LeaveViewWhenEvicted();
        if (views.Agree() is { } agreed) Enter(agreed);
    }

    /// <summary>Whoever is confirmed to be off is not waited for any more.</summary>
    /// <param name="isMemberOff">Whether it was a member.</param>
    public void GoOnWithoutFenced(bool isMemberOff)
    {
        if (isMemberOff) Agree();
        quorum.StartAloneWhenTheOtherIsOff();
    }

    /// <summary>A peer proposes a view, or says that all have agreed to one.</summary>
    public void Hear(Peer from, in HeartbeatMessage message)
    {
        if (views.Hear(from, message) is { } agreed) Enter(agreed);
    }

    /// <summary>A peer agrees to what this node has proposed.</summary>
    public void HearAcknowledgement(Peer from, in HeartbeatMessage message)
    {
        if (views.HearAcknowledgement(from, message) is not { } agreed) return;
        Enter(agreed);
        views.Commit();
    }

    private void Enter(MembershipView agreed)
    {
        step.Cause = CauseOf(agreed);
        views.Install(agreed);
        foreach (var peer in peers)
        {
            if (peer.IsAlive) watch.Reconsider(peer);
        }

        events.Emit(EventKind.ViewInstalled, EventSeverity.Info, "membership",
            MembershipMessages.MembershipChanged(Names(agreed.Members), peers.NameOf(agreed.Coordinator)),
            data: ImmutableSortedDictionary<string, string>.Empty.Add("view", agreed.Id.ToString()));
        step.Report();
        local.DropPendingOrders();
        orders.ForgetFencing();
        coordinator.Begin();
        replication.BeginView();
        // The coordinator's report of this view may have overtaken its commit.
        if (peers.Find(agreed.Coordinator)?.Report is { } report && report.View == agreed.Id.ToString())
            reports.FollowCoordinator(report);
    }

    // The failure or departure of a single node has already set the cause.
    private TransitionCause CauseOf(MembershipView agreed)
    {
        if (views.Current is null)
        {
            var earlier = Names(agreed.Members.Where(member => peers.Find(member.Node)?.AnnouncedView.Exists == true));
            if (earlier.Length > 0) return MembershipMessages.MembershipEnteredCause(options.LocalNode, earlier);
            return agreed.Members.Length > 1 || step.Cause.Kind == CauseKind.None
                ? MembershipMessages.MembershipFormedCause(Names(agreed.Members)) : step.Cause;
        }

        var joined = Names(agreed.Members.Where(member => !views.Current.Contains(member)));
        if (joined.Length > 0) return MembershipMessages.MembershipGrewCause(joined);
        var dead = Names(views.Current.Members.Where(member => peers.Find(member.Node)?.State == NodeState.Dead));
        return dead.Length > 1 ? NodeMessages.NodeUnreachableCause(dead) : step.Cause;
    }

    private string[] Names(IEnumerable<Member> members) => [.. members.Select(member => peers.NameOf(member.Node))];
}
