namespace Ha.Simulation.Faults;

/// <summary>The amount of <see cref="FaultKind.Firewall"/>: what a host's own rules drop.</summary>
[Flags]
public enum Blocked
{
    None = 0,
    Heartbeats = 1,
    ServicePorts = 2,
    Arp = 4,
    Icmp = 8,

    /// <summary>The remaining ports except SSH, among them the witness's.</summary>
    OtherPorts = 16,
    Inbound = 32,
    Outbound = 64,

    /// <summary>Packets of established connections pass.</summary>
    WithTracking = 128,
}

/// <summary>The amount of <see cref="FaultKind.HostChanged"/>.</summary>
public enum HostChange
{
    /// <summary>The link is down, renamed or missing.</summary>
    NoLink = 0,

    /// <summary>The node's own address is gone, and with it the default route.</summary>
    NoAddress = 1,
    NoDefaultRoute = 2,
    SmallMtu = 3,

    /// <summary>The link is a port of a bridge that has no address.</summary>
    Bridged = 4,

    /// <summary>The node's own address is gone, and a virtual IP keeps the routes in place.</summary>
    OnlyVirtualIp = 5,
}

/// <summary>What still passes a host whose firewall or configuration has changed.</summary>
public sealed record HostPaths
{
    public static HostPaths Open { get; } = new();

    /// <summary>Whether frames leave and arrive, as a packet socket sees them.</summary>
    public bool HasLink { get; init; } = true;

    public bool AnswersArp { get; init; } = true;

    public bool ReceivesHeartbeats { get; init; } = true;

    public bool SendsHeartbeats { get; init; } = true;

    public bool AcceptsConnections { get; init; } = true;

    public bool HasOwnAddress { get; init; } = true;

    public bool HasDefaultRoute { get; init; } = true;

    public bool ReachesWitness { get; init; } = true;

    /// <summary>Whether new clients are served, on the link and behind the gateway.</summary>
    public bool Serves => HasLink && AnswersArp && AcceptsConnections && HasDefaultRoute;

    public static HostPaths Of(Fault fault) => fault.Kind switch
    {
        FaultKind.Firewall => Behind((Blocked)fault.Amount),
        FaultKind.HostChanged => After((HostChange)fault.Amount),
        _ => Open,
    };

    // Without ARP, no IP packet finds its way once the caches are empty.
    private static HostPaths Behind(Blocked rules)
    {
        var (inbound, outbound) = (rules.HasFlag(Blocked.Inbound), rules.HasFlag(Blocked.Outbound));
        var (isTracked, resolves) = (rules.HasFlag(Blocked.WithTracking), !rules.HasFlag(Blocked.Arp));
        return new()
        {
            AnswersArp = resolves,
            ReceivesHeartbeats = resolves && !(rules.HasFlag(Blocked.Heartbeats) && inbound),
            SendsHeartbeats = resolves && !(rules.HasFlag(Blocked.Heartbeats) && outbound),
            AcceptsConnections = resolves && !(rules.HasFlag(Blocked.ServicePorts) && (inbound || !isTracked)),
            ReachesWitness = resolves && !(rules.HasFlag(Blocked.OtherPorts) && (outbound || !isTracked)),
        };
    }

    private static HostPaths After(HostChange change) => change switch
    {
        HostChange.NoLink or HostChange.Bridged => new()
        {
            HasLink = false, AnswersArp = false, ReceivesHeartbeats = false, SendsHeartbeats = false,
            AcceptsConnections = false, ReachesWitness = false,
        },
        HostChange.NoAddress => new()
        {
            HasOwnAddress = false, HasDefaultRoute = false, ReceivesHeartbeats = false, ReachesWitness = false,
        },
        HostChange.OnlyVirtualIp => new() { HasOwnAddress = false, ReceivesHeartbeats = false },
        HostChange.NoDefaultRoute => new() { HasDefaultRoute = false },
        HostChange.SmallMtu => Open,
    };
}
