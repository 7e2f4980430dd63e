using Ha.Core.Engine.Executor;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// The virtual IPs that this node has lost with its authority or quorum. Their connections survive if they return here.
/// </summary>
internal sealed class ReleasedAddresses(EngineStep step, NodeTable nodes, LocalResourceSet local)
{
    private ImmutableArray<string> released = [];

    /// <summary>Null if there are none.</summary>
    public ImmutableArray<string>? All => released.IsEmpty ? null : released;

    public void NoteLoss()
    {
        foreach (var resource in local.All)
        {
            if (resource is not { Definition: { IsVip: true, Id: var id }, State: ResourceState.Started }
                || released.Contains(id)) continue;
            released = released.Add(id);
            step.RequestReport();
        }
    }

    public void ForgetRunning()
    {
        if (local.Releasing) return;
        foreach (var id in released)
        {
            var runs = local.Find(id) is null or { State: ResourceState.Started };
            foreach (var peer in nodes.Peers) runs |= peer.Report?.Runs(id) == true;
            if (!runs) continue;
            released = released.Remove(id);
            step.RequestReport();
        }
    }
}
