using Ha.Core.Engine.Executor;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// A pause looks longer than it is: it lies between two heartbeats. With early takeover the deadtime is extended by
/// that difference, so that a shorter pause cuts no connection.
/// </summary>
internal sealed class PauseMargin(
    EngineOptions options, NodeTable nodes, RunningConfiguration running, LocalResourceSet local)
{
    private bool IsLeased => running.Active.EarlyTakeover.Lease is not null;

    /// <summary>Zero unless this node or a successor already serves everything that a failover would start.</summary>
    public TimeSpan Of(Peer peer)
    {
        var addresses = running.Active.EarlyTakeover.Addresses;
        if (addresses.IsEmpty || peer.Report is not { } report) return TimeSpan.Zero;
        foreach (var address in addresses)
        {
            if (!IsServed(address)) return TimeSpan.Zero;
        }

        // A node without a majority must still stop in time whatever has no gate.
        foreach (var resource in local.All)
        {
            if (IsLeased && resource is { MayRun: true, IsGated: false }
                && running.BelongsToOne(resource.Definition.Id)) return TimeSpan.Zero;
        }

        foreach (var resource in report.Resources)
        {
            if (resource.State != ResourceState.Stopped && running.BelongsToOne(resource.Id)
                && !addresses.Contains(resource.Id)) return TimeSpan.Zero;
        }

        var (usual, offered) = (options.Keepalive * 5 / 4, peer.Heartbeats.EarlyDelay);
        return offered > TimeSpan.Zero && offered < usual ? offered : usual;
    }

    private bool IsServed(string address)
    {
        if (local.Find(address)?.State == ResourceState.Started) return true;
        foreach (var peer in nodes.Peers)
        {
            if (IsLeased && running.Active.ReportOf(address, peer.Report?.Resources ?? []) is { IsTakenEarly: true })
                return true;
        }

        return false;
    }
}
