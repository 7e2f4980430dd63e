using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Ha.Agent.Provisioning;

/// <summary>By which interface, and from which address of its own, this host reaches another.</summary>
/// <param name="Interface">Name of the interface.</param>
/// <param name="Own">Own address.</param>
internal sealed record WayTo(string Interface, IPAddress Own);

/// <summary>What setting up asks of this host's network. Nothing is sent but what a resolver asks.</summary>
internal static class HostNetwork
{
    private const int AnyPort = 9;

    /// <summary>The way to an address.</summary>
    /// <exception cref="SetupException">There is none, or it does not leave this host.</exception>
    public static WayTo WayTo(IPAddress address)
    {
        try
        {
            // Connecting a datagram socket sends nothing: the kernel chooses the route.
            using var probe = new Socket(address.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            probe.Connect(address, AnyPort);
            var own = ((IPEndPoint)probe.LocalEndPoint!).Address;
            var name = Of(own)?.Name;
            if (name is not null && !own.Equals(address) && !IPAddress.IsLoopback(own)) return new WayTo(name, own);
            throw new SetupException($"{address} belongs to this host; use the other node's address");
        }
        catch (SocketException e)
        {
            throw new SetupException($"this host has no route to {address}: {e.Message}");
        }
    }

    /// <summary>An address or a name as it stands in a URL.</summary>
    public static string InUrl(string host) => host.Contains(':', StringComparison.Ordinal) ? $"[{host}]" : host;

    /// <summary>Whether this host has the address.</summary>
    public static bool IsOwn(IPAddress address) => Of(address) is not null;

    /// <summary>An address of a host by its name, IPv4 when it has one; null when nobody knows it.</summary>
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

    /// <summary>Whether an address is in a network that this host is in itself.</summary>
    public static bool IsOnLink(IPAddress address) => Addresses().Any(one => one.Unicast.Address is var own
        && own.AddressFamily == address.AddressFamily && !IPAddress.IsLoopback(own)
        && new IPNetwork(Masked(own, one.Unicast.PrefixLength), one.Unicast.PrefixLength).Contains(address));

    private static NetworkInterface? Of(IPAddress address) =>
        Addresses().FirstOrDefault(one => one.Unicast.Address.Equals(address)).Interface;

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
