using System.Text.Json.Nodes;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Configuration.Routing;

namespace Ha.Agent.Addresses.Routing;

/// <summary>
/// The socket of FRR's bgpd, as <c>vtysh</c> uses it: a command ends with a zero byte, and its output with three and a
/// status.
/// </summary>
internal sealed class FrrDaemon(string socket = "/run/frr/bgpd.vty") : IRoutingDaemon
{
    /// <summary>Whether this host runs BGP with FRR.</summary>
    public static bool IsEnabled => File.Exists("/etc/frr/daemons")
        && FileErrors.OrDefault(static () => File.ReadAllLines("/etc/frr/daemons"))?.Any(static line =>
            line.Replace("\"", "", StringComparison.Ordinal).StartsWith("bgpd=yes", StringComparison.Ordinal)) == true;

    public string Name => "FRR";

    public List<BgpSession> ReadSessions()
    {
        var summary = Run("show bgp summary json");
        return
        [
            .. from family in (string[])["ipv4", "ipv6"]
            from peer in summary?[$"{family}Unicast"]?["peers"] as JsonObject ?? []
            where NodeRouting.FamilyOf(peer.Key) == family
            let state = $"{peer.Value?["state"]}"
            select new BgpSession(peer.Key, peer.Key, state == "Established", state),
        ];
    }

    // With add-path, each path has its own list.
    public bool Announces(BgpSession session, string address) =>
        Run($"show bgp {NodeRouting.FamilyOf(address)} unicast {NodeRouting.PrefixOf(address)} json") is { } route
        && (route["paths"] as JsonArray ?? []).Prepend(route)
            .Any(part => part?["advertisedTo"]?[session.Name] is not null);

    public bool IsBfdUp(BgpSession session) =>
        $"{Run($"show bgp neighbors {session.Name} json")?[session.Name]?["peerBfdInfo"]?["status"]}" == "Up";

    // Without a BGP instance the output is a plain sentence.
    private JsonObject? Run(string command)
    {
        var output = DaemonSocket.Exchange(socket, command + "\0", static reply => reply is [.., 0, 0, 0, _]);
        try
        {
            return JsonNode.Parse(output.Split('\0', 2)[0]) as JsonObject;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
