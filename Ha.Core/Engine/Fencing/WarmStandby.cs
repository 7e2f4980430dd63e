using Ha.Core.Engine.Executor;

namespace Ha.Core.Engine.Fencing;

/// <summary>A node of a pair that runs only clones, while its peer runs a resource that must run only once.</summary>
internal static class WarmStandby
{
    /// <summary>Whether this node is one; false without a report of the peer. It does not allocate.</summary>
    public static bool Applies(RunningConfiguration running, LocalResourceSet local, NodeReport? peerReport)
    {
        if (peerReport is null || !local.AnyActive) return false;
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

    /// <summary>
    /// Whether this node runs nothing that the arbiter's grant protects: without a virtual IP, a cloned HAProxy gets
    /// no client, and stopping it would only delay a takeover. A watchdog resets a node that runs anything without
    /// authority.
    /// </summary>
    public static bool NeedsNoGrant(RunningConfiguration running, LocalResourceSet local)
    {
        if (running.Safety is not { HasArbiter: true, Watchdog: null } || running.FencingEnabled) return false;
        foreach (var resource in local.All)
        {
            if (resource.IsActive && (!resource.Definition.IsHaproxy || running.BelongsToOne(resource.Definition.Id)))
                return false;
        }

        return true;
    }
}
