using Ha.Core.Configuration;

namespace Ha.Core.Engine.Configuration;

/// <summary>Rejects a configuration that a member's release cannot read: that member could not take over.</summary>
internal static class ReleaseSupport
{
    public static CommandRejection? Reject(
        IEnumerable<Peer> peers, ActiveConfiguration present, Func<ActiveConfiguration> wanted)
    {
        foreach (var peer in peers.Where(static peer => peer is { IsAlive: true, Product: NodeProduct.HaAppliance }))
        {
            // The check type came with the same release as encryption.
            if (peer.Heartbeats.CannotDecrypt && !HasServiceCheck(present) && HasServiceCheck(wanted()))
                return Unreadable(peer, "health checks of type service");
            if (peer.Heartbeats.LacksManagedFiles && !present.HasServices && wanted().HasServices)
                return Unreadable(peer, "the services section");
        }

        return null;
    }

    private static CommandRejection Unreadable(Peer older, string feature) => new(RejectionCode.InvalidConfiguration,
        $"the release on {older.Name} cannot read {feature}; nothing was changed; upgrade {older.Name}, "
        + "then submit the configuration again");

    private static bool HasServiceCheck(ActiveConfiguration configuration) =>
        configuration.Checks.Any(static check => check.Kind == CheckKind.Service);
}
