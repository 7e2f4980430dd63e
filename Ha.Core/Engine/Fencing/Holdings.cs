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

    /// <summary>Whether a resource that must run only once is known to run here.</summary>
    public bool IsServing
    {
        get
        {
            foreach (var resource in local.All)
            {
                if (resource is { State: ResourceState.Started, IsGatedClaim: false }
                    && running.BelongsToOne(resource.Definition.Id)) return true;
            }

            return false;
        }
    }

    public bool HasLease => local.All.Exists(static resource => resource.IsGatedClaim);

    /// <summary>Whether a loss of authority leaves anything to stop.</summary>
    public bool AnyToRelease
    {
        get
        {
            foreach (var resource in local.All)
            {
                if (resource is { MayRun: true, IsUnmanaged: false, StopFailure: null, IsGated: false }
                    && running.Active.NeedsAuthority(resource.Definition)) return true;
            }

            return false;
        }
    }

    /// <summary>Whether a peer reports a resource that must run only once.</summary>
    public static bool Serves(NodeReport? report, RunningConfiguration running)
    {
        foreach (var resource in report?.Resources ?? [])
        {
            if (resource.State == ResourceState.Started && running.BelongsToOne(resource.Id)) return true;
        }

        return false;
    }

    private bool StandsBy(NodeReport? peerReport)
    {
        foreach (var resource in local.All)
        {
            if (resource.IsActive && !resource.Phase.IsClaim() && running.BelongsToOne(resource.Definition.Id))
                return false;
        }

        return Serves(peerReport, running);
    }

    private bool NeedsAuthority()
    {
        foreach (var resource in local.All)
        {
            if (resource is { IsActive: true, IsGatedClaim: false }
                && running.Active.NeedsAuthority(resource.Definition)) return true;
        }

        return false;
    }
}
