using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>One TCP address of a <c>bind</c> line.</summary>
internal sealed record BindAddress(IPAddress Address, int Port, int LastPort)
{
    /// <summary>Reads <c>*:80</c>, <c>192.168.1.100:80-90</c> and the like; null for host names and other protocols.
    /// </summary>
    public static BindAddress? Read(string place)
    {
        var (family, text) = place.Split('@', 2) is [var prefix, var rest] ? (prefix, rest) : ("tcp", place);
        var colon = text.LastIndexOf(':');
        if (family is not ("ipv4" or "ipv6" or "tcp" or "tcp4" or "tcp6") || colon < 0) return null;
        var ports = text[(colon + 1)..].Split('-');
        if (!Unsigned.TryParse(ports[0], out ushort first)
            || !Unsigned.TryParse(ports[^1], out ushort last)) return null;
        var host = text[..colon].Trim('[', ']');
        if (host is "" or "*") host = family.EndsWith('6') ? "::" : "0.0.0.0";
        return IPAddress.TryParse(host, out var address) ? new(address, first, last) : null;
    }
}
