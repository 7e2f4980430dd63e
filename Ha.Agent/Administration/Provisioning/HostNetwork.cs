using System.Net.NetworkInformation;
using NetworkInterface = System.Net.NetworkInformation.NetworkInterface;

namespace Ha.Agent.Administration.Provisioning;

/// <summary>The local interface and source address that reach another host.</summary>
internal sealed record LocalRoute(string Interface, IPAddress Own);

/// <summary>Network queries for setup. Only name resolution sends packets.</summary>
internal static class HostNetwork
{
    private const int AnyPort = 9;

    /// <exception cref="SetupException">There is no route, or the address is local.</exception>
    public static LocalRoute RouteTo(IPAddress address)
    {
        try
        {
            // Connecting a datagram socket sends nothing: the kernel chooses the route.
            using var probe = new Socket(address.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            probe.Connect(address, AnyPort);
            var own = ((IPEndPoint)probe.LocalEndPoint!).Address;
            var name = Of(own)?.Name;
            if (name is not null && !own.Equals(address) && !IPAddress.IsLoopback(own))
                return new LocalRoute(name, own);
            throw new SetupException($"{address} belongs to this host; use the other node's address");
        }
        catch (SocketException e)
        {
            throw new SetupException($"this host has no route to {address}: {e.Message}");
        }
    }

    /// <summary>Puts an IPv6 address in brackets.</summary>
    public static string InUrl(string host) => host.Contains(':', StringComparison.Ordinal) ? $"[{host}]" : host;

    public static bool IsOwn(IPAddress address) => Of(address) is not null;

    /// <summary>Prefers IPv4; null if the name does not resolve.</summary>
    public static IPAddress? Resolve(string name)
    {
        try
        {
            return Dns.GetHostAddresses(name).Where(static address => !IPAddress.IsLoopback(address))
                .OrderBy(static address => address.AddressFamily == AddressFamily.InterNetworkV6).FirstOrDefault();
        }
        catch (Exception e) when (e is SocketException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>The host name of an address; null if it has none.</summary>
    public static string? NameOf(IPAddress address)
    {
        try
        {
            return Dns.GetHostEntry(address).HostName is var name && !IPAddress.TryParse(name, out _) ? name : null;
        }
        catch (SocketException)
        {
            return null;
        }
    }

    public static bool IsOnLink(IPAddress address) => Addresses().Any(one => one.Unicast.Address is var own
        && own.AddressFamily == address.AddressFamily && !IPAddress.IsLoopback(own)
        && new IPNetwork(Masked(own, one.Unicast.PrefixLength), one.Unicast.PrefixLength).Contains(address));

    private static NetworkInterface? Of(IPAddress address) =>
        Addresses().FirstOrDefault(
            one => one.Unicast.Address.GetAddressBytes().SequenceEqual(address.GetAddressBytes())).Interface;

    private static IEnumerable<(NetworkInterface Interface, UnicastIPAddressInformation Unicast)> Addresses() =>
        NetworkInterface.GetAllNetworkInterfaces().SelectMany(static one =>
            one.GetIPProperties().UnicastAddresses.Select(unicast => (one, unicast)));

    private static IPAddress Masked(IPAddress address, int prefix)
    {
        var bytes = address.GetAddressBytes();
        for (var i = 0; i < bytes.Length; i++)
            bytes[i] &= (byte)(0xFF00 >> Math.Clamp(prefix - (8 * i), 0, 8));
        return new IPAddress(bytes);
    }
}
