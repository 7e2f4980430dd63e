namespace Ha.Core.Engine.Configuration;

/// <summary>Rejects a configuration that a node's release cannot read: that node could not take over.</summary>
internal static class PreviousRelease
{
    /// <param name="ignoresAbsent">Otherwise an absent node is expected back with the release that it had.</param>
    public static CommandRejection? Reject(
        IEnumerable<Peer> peers, ActiveConfiguration present, Func<ActiveConfiguration> wanted, bool ignoresAbsent)
    {
        var older = peers.FirstOrDefault(peer => (peer.IsAlive || !ignoresAbsent)
            && peer is { Product: NodeProduct.HaAppliance, Heartbeats.Protocol: < ClusterProtocol.Present });
        if (older is null || present.LatestServiceSetting is not null
            || wanted().LatestServiceSetting is not { } setting) return null;
        return new(RejectionCode.InvalidConfiguration,
            $"the release on {older.Name} cannot read {setting}; nothing was changed; "
            + $"{(older.IsAlive ? "upgrade" : "remove, or start and upgrade")} {older.Name}, "
            + "then submit the configuration again");
    }
}
