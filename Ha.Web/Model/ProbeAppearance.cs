namespace Ha.Web.Model;

public static class ProbeAppearance
{
    public static Appearance Of(ServiceProbe probe) => probe switch
    {
        { Problem: null } => new(Tone.Good, Shape.Disc, "Responding", "The last probe succeeded."),
        { IsNeverReached: true } => new(Tone.Unknown, Shape.Diamond, "Unverified",
            "The probing node cannot reach this port. A firewall may separate the nodes."),
        { IsStandby: true } =>
            new(Tone.Warning, Shape.Triangle, "Failing", "Clients would fail after a failover to this node."),
        _ => new(Tone.Bad, Shape.Cross, "Failing", "Clients get errors or no response."),
    };

    /// <summary>The address, port and protocol.</summary>
    public static string Target(ServiceProbe probe) =>
        $"{(probe.Address.Contains(':', StringComparison.Ordinal) ? $"[{probe.Address}]" : probe.Address)}"
            + $":{probe.Port} {probe.Protocol.ToUpperInvariant()}";
}
