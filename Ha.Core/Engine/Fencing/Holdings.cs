using Ha.Core.Engine.Executor;

namespace Ha.Core.Engine.Fencing;

/// <summary>Classifies what this node runs, for all rules of split-brain protection. It does not allocate.</summary>
internal sealed class Holdings(NodeTable nodes, RunningConfiguration running, LocalResourceSet local)
{
    public HeldResources Current => !NeedsAuthority() ? HeldResources.Nothing
        : nodes.Peers is [var peer] && StandsBy(peer.Report ?? peer.Past.Report) ? HeldResources.Clones
        : HeldResources.Exclusive;

    /// <summary>Whether this node of a pair leaves the exclusive resources to a peer that it reaches.</summary>
    public bool IsStandby => nodes.Peers is [var peer] && (local.AnyActive
        ? peer.State == NodeState.Online && StandsBy(peer.Report)
        : nodes.IsMember(peer) && PairDecision.EvidenceOf(peer) == PeerEvidence.Ok);

    private bool StandsBy(NodeReport? peerReport)
    {
        if (peerReport is null) return false;
        foreach (var resource in local.All)
        {
            if (resource.IsActive && !resource.Phase.IsClaim() && running.BelongsToOne(resource.Definition.Id))
                return false;
        }

        foreach (var resource in peerReport.Resources)
        {
            if (resource.State == ResourceState.Started && running.BelongsToOne(resource.Id)) return true;
        }

        return false;
    }

    private bool NeedsAuthority()
    {
        foreach (var resource in local.All)
        {
            if (resource.IsActive && running.Active.NeedsAuthority(resource.Definition)) return true;
        }

        return false;
    }
}
