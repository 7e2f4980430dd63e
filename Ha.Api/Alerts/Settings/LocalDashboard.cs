using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Settings;

/// <summary>
/// The URL of this node's dashboard, as <c>ha-agent setup</c> configures it. It never uses a virtual IP, because an
/// alert is often about that address being down.
/// </summary>
internal static class LocalDashboard
{
    private const int Port = 8080;

    public static string UrlOf(ClusterSnapshot? cluster) => UrlOf(cluster, LocalAddresses());

    /// <summary>Prefers an address in the network of a virtual IP, which clients can reach, to the node name.</summary>
    internal static string UrlOf(ClusterSnapshot? cluster, IEnumerable<(IPAddress Address, int PrefixLength)> local)
    {
        IPAddress[] virtualIps = [.. (cluster?.Groups ?? []).SelectMany(static group => group.Resources)
            .Select(static resource => IPAddress.TryParse(resource.Vip?.Address, out var address) ? address : null)
            .OfType<IPAddress>()];
        var host = local.Where(own => !virtualIps.Contains(own.Address))
            .Where(own => virtualIps.Any(new IPNetwork(own.Address, own.PrefixLength).Contains))
            .OrderBy(static own => own.Address.AddressFamily != AddressFamily.InterNetwork)
            .Select(static own => own.Address.ToString()).FirstOrDefault();
        return new UriBuilder(Uri.UriSchemeHttps, host ?? cluster?.Node ?? Environment.MachineName, Port)
            .ToString().TrimEnd('/');
    }

    private static IEnumerable<(IPAddress, int)> LocalAddresses() => NetworkInterface.GetAllNetworkInterfaces()
        .SelectMany(static nic => nic.GetIPProperties().UnicastAddresses)
        .Select(static own => (own.Address, own.PrefixLength));
}
