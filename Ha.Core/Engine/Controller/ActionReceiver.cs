using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Membership;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Passes the coordinator's actions to the executor, on every member. It rejects an action of another view or an older
/// transition (S7 of docs/simulation.md), and a start that is no longer safe.
/// </summary>
internal sealed class ActionReceiver(EngineStep step, NodeTable nodes, RunningConfiguration running,
    LocalResourceSet local, ClusterMembership membership, ClusterFencing fencing)
{
    private readonly SortedSet<string> fencings = new(StringComparer.Ordinal);

    /// <summary>The newest transition whose orders were obeyed here.</summary>
    public (ViewId View, long Transition) Newest { get; private set; }

    /// <summary>The coordinator has ordered something.</summary>
    public void Receive(Peer from, OrderMessage order)
    {
        // It waited in the socket while this node stood still, and what it is based on may be long over. A coordinator
        // that still means it says it again.
        if (step.IsStalled) return;
        if (nodes.View is null || from.Index != nodes.View.Coordinator || !nodes.IsMember(from)) return;
        Execute(order);
    }

    /// <summary>Whether the coordinator has ordered this node to fence another.</summary>
    public bool IsToFence(string node) => fencings.Contains(node);

    /// <summary>A node has begun a new life, which has nothing to be fenced for.</summary>
    public void ForgetFencing(string node) => fencings.Remove(node);

    /// <summary>Another view: its coordinator orders anew.</summary>
    public void ForgetFencing() => fencings.Clear();

    /// <returns>False when it is to be ordered again, if it is still meant.</returns>
    public bool Execute(OrderMessage order)
    {
        if (nodes.View is null || order.View != nodes.View.Id.ToString() || local.Releasing) return false;
        // Ordered by what ran here before this node gave it up: a service would start without its address.
        if (order.Releases != local.Releases) return false;
        if (Newest.View == nodes.View.Id && order.Transition < Newest.Transition) return false;
        if (Newest != (nodes.View.Id, order.Transition))
        {
            Newest = (nodes.View.Id, order.Transition);
            fencings.Clear();
            local.DropPendingOrders();
            local.Changed = true;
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
                Counterpart = action.Counterpart,
            };
            taken &= local.Execute(resource, pending, step.At, step.Effects);
        }

        return taken;
    }

    // Whatever the coordinator says. The order may have been on its way when this node said that it leaves, or that
    // what the resource needs has failed; without authority nothing is started; nor by what was ordered before others
    // may have gone on without this node.
    private bool MayBeginStart(string resource, long knownSetbacks) =>
        !nodes.IsLeaving && knownSetbacks == local.Setbacks
        && !fencing.HasAuthorityExpired
        && !RunsAtOneWayPeer(resource)
        && membership.Stalls.FindUnconfirmed() is null;

    // It would be given up at once, and ordered again by whoever does not hear that peer, without end.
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
