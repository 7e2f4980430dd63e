using System.Net;

namespace Ha.Core.Compatibility.Vrrp;

/// <summary>How an advertisement relates to a virtual router. keepalived drops one that differs in a setting,
/// except that later versions accept other addresses.</summary>
public enum VrrpMatch
{
    Equal,

    /// <summary>It belongs to another virtual router, or comes from outside the link.</summary>
    Unrelated,
    RouterId,
    Version,
    Password,
    Interval,
    Addresses,
    Destination,
}

public static class VrrpComparison
{
    public static VrrpMatch Compare(VrrpInstance instance, Advertisement received, VrrpEnvelope envelope)
    {
        var own = Advertisement.Of(instance);
        var isFromPeer = !envelope.IsMulticast && envelope.Source.ToString() == instance.UnicastPeer;
        // Unrelated pairs often share a link and the router ID of keepalived's examples.
        if (!own.Addresses.Intersect(received.Addresses).Any() || (envelope.HopLimit != 255 && !isFromPeer))
            return VrrpMatch.Unrelated;
        if (received.RouterId != own.RouterId) return VrrpMatch.RouterId;
        if (received.Version != own.Version) return VrrpMatch.Version;
        if (received.Authentication != own.Authentication || received.Password != own.Password)
            return VrrpMatch.Password;
        if (own.Version == 2 && received.Interval != own.Interval) return VrrpMatch.Interval;
        if (!own.Addresses.ToHashSet().SetEquals(received.Addresses)) return VrrpMatch.Addresses;
        return (instance.UnicastPeer is null ? envelope.Destination.Equals(DestinationOf(instance))
            : !envelope.IsMulticast)
            ? VrrpMatch.Equal : VrrpMatch.Destination;
    }

    public static bool IsV6(VrrpInstance instance) => IpText.IsV6(instance.Addresses[0]);

    public static IPAddress DestinationOf(VrrpInstance instance) => (instance.UnicastPeer ?? instance.MulticastGroup)
        is { } given ? IPAddress.Parse(given) : Advertisement.DefaultGroup(IsV6(instance));

    public static Message Describe(VrrpInstance instance, string source, VrrpMatch difference) =>
        VrrpMessages.VrrpMismatch(instance.RouterId, source, difference switch
        {
            VrrpMatch.RouterId => "virtual_router_id",
            VrrpMatch.Version => "version",
            VrrpMatch.Password => "authentication",
            VrrpMatch.Interval => "advert_int",
            VrrpMatch.Addresses => "virtual_ipaddress",
            VrrpMatch.Destination => "unicast_peer or the multicast group",
            VrrpMatch.Equal or VrrpMatch.Unrelated => throw new ArgumentOutOfRangeException(nameof(difference)),
        });
}
