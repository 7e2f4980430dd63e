using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab.LoadBalancing;

namespace Ha.Packages.Tests;

/// <summary>What the agent of a server reports.</summary>
internal static class ServerState
{
    /// <summary>The cluster as the server sees it; null while its agent does not answer.</summary>
    public static ClusterSnapshot? Snapshot(this Server server) =>
        server.Try("ha-agent", "status", "--json").Output is { Length: > 0 } json
            ? JsonSerializer.Deserialize(json, HaJson.Default.ClusterSnapshot) : null;

    /// <summary>Where each group is active, as <c>vip: s1 | other: s1 s2</c>; empty during a transition.</summary>
    public static string Placement(this Server server) => server.Snapshot() is { Transition: null } cluster
        ? string.Join(" | ", cluster.Groups.Select(static group => $"{group.Id}: {string.Join(' ', group.ActiveOn)}"))
        : "";

    /// <summary>The newest events of the cluster.</summary>
    public static List<ClusterEvent> Events(this Server server) =>
    [
        .. server.Run("ha-agent", "events", "--limit", "500", "--json")
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(static line => JsonSerializer.Deserialize(line, HaJson.Default.JournalEntry)!.Event),
    ];

    /// <summary>The output of <c>ha-agent status</c>, for the message of a failed test.</summary>
    public static string StatusText(this Server server) => server.Try("ha-agent", "status").ToString();

    /// <summary>The status, the managed files and the logs, for the output of a failed test.</summary>
    public static string Diagnostics(this Server server) => !server.Host.IsRunning
        ? $"{server.Host.Name} is powered off"
        : new LoadBalancerClient(server.Host).Describe() + "\n" + server.Try("bash", "-c", """
            exec 2>&1
            ha-agent status; ha-agent certificate list; pgrep --list-full haproxy
            cat /etc/haproxy/ha-appliance/services.cfg
            journalctl --no-pager -n 80 -u ha-agent
            journalctl --no-pager -n 20 -u haproxy
            journalctl --no-pager -n 30 -u ha-api -u ha-web
            """).Output;

    /// <summary>Sends a request to the node's API with its token; the status is 0 without a response.</summary>
    public static (int Status, string Body) Rest(this Server server, string method, string route, params string[] more)
    {
        var output = server.Try(["curl", "-sk", "-m", "60", "-w", "%{http_code}", "-X", method, "--oauth2-bearer",
            server.Run("cat", "/etc/ha-appliance/api-token").Trim(), .. more,
            $"https://127.0.0.1:8443/api/v1/{route}"]).Output;
        return (int.Parse(output[^3..]), output[..^3]);
    }
}
