using Ha.Core.Engine.Membership;

namespace Ha.Core.Engine.Controller;

/// <summary>Derives the cause of the next transition from a new view, or from the changes in a peer's report.</summary>
internal sealed class TransitionCauses(EngineStep step, NodeTable nodes, RunningConfiguration running)
{
    public void Note(ViewChange change) => step.NoteCause(CauseOf(change.Before, change.After));

    public void Note(Peer peer, NodeReport report)
    {
        if (report.Leaving && peer.Report is { Leaving: false })
            step.NoteCause(LifecycleMessages.AgentStoppingCause(peer.Name));
        if (report.Releases > peer.Report?.Releases) step.NoteCause(ResourceMessages.ResourcesReleasedCause(peer.Name));
        foreach (var resource in report.Resources)
        {
            var before = running.Active.ReportOf(resource.Id, peer.Report?.Resources ?? []);
            if (before is not null && Failures(resource) > Failures(before) && resource.Detail.Length > 0)
                step.NoteCause(ResourceMessages.ResourceFailureCause(resource.Id, peer.Name, resource.Detail));
            if (before is not null && before.WaitsFor != resource.WaitsFor)
            {
                step.NoteCause(resource.WaitsFor.Length == 0 ? WaitMessages.WaitEndedCause(peer.Name, resource.Id)
                    : WaitMessages.WaitStartedCause(peer.Name, resource.Id, resource.WaitsFor));
            }
        }

        var network = peer.Report is null ? null : NetworkOf(report).CauseSince(NetworkOf(peer.Report), peer.Name);
        if (network is { } cause) step.NoteCause(cause);
        if (network is null && IsAsOrdered(peer.Report, report)) step.Proceed();
        else step.RequestPlan();
    }

    private static HostNetworkSeen NetworkOf(NodeReport report) =>
        new(report.Hardware, report.DefaultRouteSources, report.Mtu);

    // The failure or departure of a single node has already set the cause.
    private TransitionCause CauseOf(MembershipView? before, MembershipView agreed)
    {
        if (before is null)
        {
            var earlier =
                nodes.NamesOf(agreed.Members.Where(member => nodes.Find(member.Node)?.AnnouncedView.Exists == true));
            if (earlier.Length > 0) return MembershipMessages.MembershipEnteredCause(nodes.LocalName, earlier);
            return agreed.Members.Length > 1 || step.Plans.Cause.Kind == CauseKind.None
                ? MembershipMessages.MembershipFormedCause(nodes.NamesOf(agreed.Members)) : step.Plans.Cause;
        }

        var joined = nodes.NamesOf(agreed.Members.Where(member => !before.Contains(member)));
        if (joined.Length > 0) return MembershipMessages.MembershipGrewCause(joined);
        var dead = nodes.NamesOf(before.Members.Where(member => nodes.Find(member.Node)?.State == NodeState.Dead));
        return dead.Length > 1 ? NodeMessages.NodeUnreachableCause(dead) : step.Plans.Cause;
    }

    // A plan expects starts, stops and monitors to succeed, but cannot predict a probe's result.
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
