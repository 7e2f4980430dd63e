using Ha.Core.Engine.Executor;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// A pause looks longer than it is: it lies between two heartbeats. With early takeover the deadtime is extended by
/// that difference, so that a shorter pause cuts no connection.
/// </summary>
internal sealed class PauseMargin(EngineOptions options, RunningConfiguration running, LocalResourceSet local)
{
    /// <summary>Zero unless this node already serves everything that a failover would start.</summary>
    public TimeSpan Of(Peer peer)
    {
        var addresses = running.Active.EarlyTakeover.Addresses;
        if (addresses.IsEmpty || peer.Report is not { } report) return TimeSpan.Zero;
        foreach (var address in addresses)
        {
            if (local.Find(address)?.State != ResourceState.Started) return TimeSpan.Zero;
        }

        foreach (var resource in report.Resources)
        {
            if (resource.State != ResourceState.Stopped && running.BelongsToOne(resource.Id)
                && !addresses.Contains(resource.Id)) return TimeSpan.Zero;
        }

        var (usual, offered) = (options.Keepalive * 5 / 4, peer.Heartbeats.EarlyDelay);
        return offered > TimeSpan.Zero && offered < usual ? offered : usual;
    }
}
