using System.Net.Sockets;

namespace Ha.Web;

/// <summary>Lets the dashboard of a node reach that node's API after its address has changed.</summary>
internal static class LocalApi
{
    /// <summary>Whether <c>ha-agent setup</c> has configured this host, and so has listed the APIs.</summary>
    public static bool IsExpected => Directory.Exists("/etc/ha-appliance");

    /// <summary>Puts the API on loopback first if every listed address belongs to another host.</summary>
    public static ImmutableArray<Uri> AddTo(ImmutableArray<Uri> apis) => apis is [var first, ..] && apis.All(IsRemote)
        ? apis.Insert(0, new UriBuilder(first) { Host = $"{IPAddress.Loopback}" }.Uri) : apis;

    private static bool IsRemote(Uri api)
    {
        if (!IPAddress.TryParse(api.DnsSafeHost, out var address) || IPAddress.IsLoopback(address)) return false;
        try
        {
            // This sends nothing. Unlike a bind, it is not misled by ip_nonlocal_bind.
            using var socket = new Socket(address.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            socket.Connect(address, api.Port);
            return !address.Equals(((IPEndPoint)socket.LocalEndPoint!).Address);
        }
        catch (SocketException)
        {
            return true;
        }
    }
}
