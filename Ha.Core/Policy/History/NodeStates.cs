using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.History;

/// <summary>Decides which nodes are online and which are unclean.</summary>
internal static class NodeStates
{
    public static void Evaluate(WorkingCluster cluster)
    {
        foreach (var node in cluster.Nodes)
        {
            if (!node.Model.Seen)
            {
                if (cluster.Options is { FencingEnabled: true, StartupFencing: true })
                    node.MarkUnclean(UncleanCause.NotSeenSinceStart);
            }
            else if (cluster.Options.FencingEnabled)
            {
                EvaluateWithFencing(node);
            }
            else
            {
                EvaluateWithoutFencing(node);
            }

            if (node.Online && cluster.Options is { HaveQuorum: false, NoQuorumPolicy: NoQuorumPolicy.Fence })
                node.MarkUnclean(UncleanCause.NoQuorum);
        }
    }

    private static void EvaluateWithFencing(NodeView node)
    {
        var state = node.Model;
        node.Online = state.InMembership == true;
        if (state.ShuttingDown)
            node.Online = state.AgentOnline;
        else if (state.InMembership is null)
            node.MarkUnclean(UncleanCause.NeverSeen);
        else if (state.Join == NodeJoin.Banned)
            node.MarkUnclean(UncleanCause.JoinRejected);
        else if (!state.Expected && !node.Terminate)
            node.Pending = state.InMembership == true || state.AgentOnline;
        else if (node.Terminate && state is { Join: NodeJoin.Down, AgentOnline: false, InMembership: false })
            node.Online = false;
        else if (state.InMembership == false)
            node.MarkUnclean(UncleanCause.MembershipLost);
        else if (!state.AgentOnline)
            node.MarkUnclean(UncleanCause.AgentUnresponsive);
        else if (node.Terminate)
            node.MarkUnclean(UncleanCause.FencingRequested);
        else if (state.Join is NodeJoin.Down or NodeJoin.Pending)
            node.Pending = true;
        else if (state.Join == NodeJoin.Unknown)
            node.MarkUnclean(UncleanCause.JoinUnknown);
    }

    private static void EvaluateWithoutFencing(NodeView node)
    {
        var state = node.Model;
        if (state.InMembership != true) return;
        if (state.AgentOnline)
        {
            node.Online = state.Join == NodeJoin.Member;
            return;
        }

        if (state.Expected) node.MarkUnclean(UncleanCause.AgentLost);
    }
}
