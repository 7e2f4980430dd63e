using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Membership;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Passes the coordinator's actions to the executor, on every member. It rejects an action of another view or an older
/// transition (S7 of docs/internals/simulation-testing.md), and a start that is no longer safe.
/// </summary>
internal sealed class ActionReceiver(EngineStep step, NodeTable nodes, RunningConfiguration running,
    LocalResourceSet local, ClusterMembership membership, ClusterFencing fencing)
{
    private readonly SortedSet<string> fencings = new(StringComparer.Ordinal);

    /// <summary>The newest transition whose actions this node has accepted.</summary>
    public (ViewId View, long Transition) Newest { get; private set; }

    public void Receive(Peer from, OrderMessage order)
    {
        // An action that queued up during a stall may be outdated. The coordinator repeats a valid one.
        if (step.IsStalled) return;
        if (nodes.View is null || from.Index != nodes.View.Coordinator || !nodes.IsMember(from)) return;
        Execute(order);
    }

    public bool IsToFence(string node) => fencings.Contains(node);

    public void ForgetFencing(string node) => fencings.Remove(node);

    public void ForgetFencing() => fencings.Clear();

    /// <returns>False if the coordinator must repeat the actions.</returns>
    public bool Execute(OrderMessage order)
    {
        if (nodes.View is null || order.View != nodes.View.Id.ToString() || local.Releasing) return false;
        // Planned before this node's release: a service would start without its address.
        if (order.Releases != local.Releases) return false;
        if (Newest.View == nodes.View.Id && order.Transition < Newest.Transition) return false;
        if (Newest != (nodes.View.Id, order.Transition))
        {
            Newest = (nodes.View.Id, order.Transition);
            fencings.Clear();
            local.DropPendingOrders();
            step.RequestReport();
        }

        var taken = true;
        foreach (var action in order.Actions)
        {
            if (action.Kind == OperationKind.Fence)
            {
                if (action.Resource != nodes.LocalName) fencings.Add(action.Resource);
                continue;
            }

            if (local.Find(action.Resource) is not { } resource) continue;
            if (action.Kind == OperationKind.Start
                && !(MayBeginStart(action.Resource, order.Setbacks)
                    && LocalResourceSet.MayStart(resource, step.At)))
            {
                taken = false;
                continue;
            }

            var token = new ActionToken(nodes.View.Id, order.Transition, action.Number).ToString();
            var pending = new PendingOrder(action.Kind, action.IntervalMs, token, action.Urgent)
            {
                Counterpart = action.Counterpart, IsUnplanned = action.IsUnplanned,
            };
            taken &= local.Execute(resource, pending, step.At, step.Effects);
        }

        return taken;
    }

    // The action may predate this node's shutdown, a failure of a dependency, a loss of authority or a stall.
    private bool MayBeginStart(string resource, long knownSetbacks) =>
        !nodes.IsLeaving && knownSetbacks == local.Setbacks
        && !fencing.HasAuthorityExpired
        && !RunsAtOneWayPeer(resource)
        && membership.Stalls.FindUnconfirmed() is null;

    // This node would release it at once, and a coordinator that cannot reach that peer would start it again.
    private bool RunsAtOneWayPeer(string resource)
    {
        if (!running.BelongsToOne(resource)) return false;
        foreach (var peer in nodes.Peers)
        {
            if (peer is not { State: NodeState.HalfConnected, IsDeaf: false, Report: { } report }) continue;
            if (report.View == nodes.ViewId.ToString() || report.View == ViewId.None.ToString()) continue;
            if (report.Runs(resource)) return true;
        }

        return false;
    }
}
