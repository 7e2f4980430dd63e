namespace Ha.Core.Engine.Configuration;

/// <summary>Rejects a configuration that a node's release cannot read: that node could not take over.</summary>
internal static class ReleaseSupport
{
    /// <param name="ignoresAbsent">Otherwise an absent node is expected back with the release that it had.</param>
    public static CommandRejection? Reject(IEnumerable<Peer> peers, ActiveConfiguration present,
        Func<ActiveConfiguration> wanted, bool ignoresAbsent = false)
    {
        foreach (var peer in peers.Where(peer =>
            peer.Product == NodeProduct.HaAppliance && (peer.IsAlive || !ignoresAbsent)))
        {
            // The check type came with the same release as encryption.
            if (peer.Heartbeats.CannotDecrypt && !HasServiceCheck(present) && HasServiceCheck(wanted()))
                return Unreadable(peer, "health checks of type service");
            if (peer.Heartbeats.LacksManagedFiles && !present.HasServices && wanted().HasServices)
                return Unreadable(peer, "the services section");
            if (peer.Heartbeats.LacksManagedFiles && FindLaterSetting(present) is null
                && FindLaterSetting(wanted()) is { } setting) return Unreadable(peer, setting);
            if (peer.Heartbeats.LacksNodeInterfaces && FindLatestSetting(present) is null
                && FindLatestSetting(wanted()) is { } latest) return Unreadable(peer, latest);
            if (peer.Heartbeats.LacksPathRules && present.LatestServiceSetting is null
                && wanted().LatestServiceSetting is { } service) return Unreadable(peer, service);
        }

        return null;
    }

    /// <summary>A coordinator of an earlier release would adopt the configuration without its files.</summary>
    public static CommandRejection? RejectFiles(IEnumerable<Peer> peers, OperatorCommand command) =>
        command.Files is not null
        && peers.FirstOrDefault(static peer => peer is { IsAlive: true, Heartbeats.LacksPathRules: true }) is { } older
            ? Unreadable(older, "one change of both the configuration and files or certificates") : null;

    private static CommandRejection Unreadable(Peer older, string feature) => new(RejectionCode.InvalidConfiguration,
        $"the release on {older.Name} cannot read {feature}; nothing was changed; "
        + $"{(older.IsAlive ? "upgrade" : "remove, or start and upgrade")} {older.Name}, "
        + "then submit the configuration again");

    private static bool HasServiceCheck(ActiveConfiguration configuration) =>
        configuration.Checks.Any(static check => check.Kind == CheckKind.Service);

    private static string? FindLatestSetting(ActiveConfiguration configuration) => configuration.Groups
        .SelectMany(static group => group.Resources).Where(static resource => resource.IsVip)
        .SelectMany(static vip => vip.Parameters.Keys)
        .Where(static name => VipParameters.IsNodeInterface(name) || name == VirtualIpNumbers.TrackCarrier.Name)
        .Select(static name => $"the parameter {name}")
        .Concat(configuration.Groups.Where(static group => !group.NodeFailbackDelays.IsEmpty)
            .Select(static _ => "failbackDelay in a location"))
        .Concat(configuration.Checks.Concat(configuration.VirtualServers.SelectMany(static service =>
                service.Servers.SelectMany(server => RealServerChecks.Of(service, server))))
            .Where(static check => check.Kind == CheckKind.Udp || check.Timeout > check.Interval
                || (check.Kind == CheckKind.Process && check.Parameters.ContainsKey(CheckParameters.Command)))
            .Select(static check => $"health check {check.Id}"))
        .Concat(configuration.StallTolerance.Configured > TimeSpan.Zero ? ["stallTolerance"] : [])
        .Concat(configuration.EarlyTakeover.Delay > TimeSpan.Zero ? ["earlyTakeover"] : [])
        .Concat(configuration.Safety.Witness is null ? [] : ["the witness"])
        .Concat(configuration.Bgp is null ? [] : ["the bgp section"])
        .Concat(configuration.Groups.SelectMany(static group => group.Resources)
            .Where(static resource => resource.IsCloudAddress).Select(static resource => resource.FullType))
        .FirstOrDefault() ?? configuration.LaterServiceSetting;

    private static string? FindLaterSetting(ActiveConfiguration configuration) => configuration switch
    {
        { RoleHooks.IsEmpty: false } => "roleHooks",
        { VirtualServers.IsEmpty: false } => "virtualServers",
        { Vrrp.IsEmpty: false } => "vrrp",
        _ when configuration.Groups.Any(static group => group.FailbackDelay is not null) => "failbackDelay",
        _ when configuration.Groups.Any(static group => !group.NonPreempting.IsEmpty) => "preempt",
        _ when configuration.Groups.SelectMany(static group => group.Resources).Any(static resource =>
            resource.IsVip && resource.Parameters.ContainsKey(VipParameters.Mac)) => "a virtual MAC address",
        _ when configuration.Groups.SelectMany(static group => group.Resources).Any(static resource =>
            resource.IsHaproxy && resource.Parameters.ContainsKey(HaproxyParameters.Unit)) => "the parameter unit",
        _ => configuration.Checks.Where(static check => check.Kind == CheckKind.Interface
                || check.Parameters.Keys.Any(static name => name is CheckParameters.Command or CheckParameters.User)
                || check.Parameter(CheckParameters.State) == CheckParameters.Zero)
            .Select(static check => $"health check {check.Id}").FirstOrDefault(),
    };
}
