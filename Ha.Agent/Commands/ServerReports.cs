using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>Reads a backend server from the HAProxy of each node that runs it.</summary>
internal sealed class ServerReports(ControlClient agent, string resource, string backend, string server)
{
    public const string Unreported = "the server is not reported; that needs a responding HAProxy";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan PeerTimeout = TimeSpan.FromSeconds(2);

    /// <summary>An HAProxy takes an override at once, unless it is reloading.</summary>
    private static readonly TimeSpan OverrideLimit = TimeSpan.FromSeconds(10);

    /// <summary>Waits until each HAProxy has the override of a command that the cluster has stored.</summary>
    /// <exception cref="CommandException">One has not taken it.</exception>
    public static void AwaitOverride(AgentPaths paths, string command, TimeSpan limit)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        // The agent has completed the names.
        if (agent.ReadSnapshot().Operations.FirstOrDefault(operation => operation.Command?.Id == command)
            ?.Command?.Server is not { Resource: { } resource } change) return;
        if (limit > OverrideLimit) limit = OverrideLimit;
        if (new ServerReports(agent, resource, change.Backend, change.Server)
            .Await(limit, (_, report) => FindDifference(change, report)) is not { } obstacles) return;
        throw new CommandException($"the override of {change.Backend}/{change.Server} is stored, but not in effect "
            + $"({obstacles}); 'ha-agent haproxy' shows the server on each node", ExitCode.Failed);
    }

    /// <param name="findObstacle">What is still missing on a node; its report is null if it does not respond.</param>
    /// <returns>What is missing at the end of the time; null if nothing is.</returns>
    public string? Await(TimeSpan limit, Func<string, ServerStateResponse?, string?> findObstacle)
    {
        for (var clock = Stopwatch.StartNew(); ; Thread.Sleep(PollInterval))
        {
            List<string> obstacles =
            [
                .. from report in Read()
                   let obstacle = findObstacle(report.Key, report.Value)
                   where obstacle is not null
                   select $"{report.Key}: {obstacle}",
            ];
            if (obstacles.Count == 0) return null;
            if (clock.Elapsed >= limit) return string.Join("; ", obstacles);
        }
    }

    private static string? FindDifference(ServerChange change, ServerStateResponse? report) => report?.Server switch
    {
        _ when change.Until <= DateTimeOffset.UtcNow => null,
        // An override outlives its server, and must remain revertible.
        null => report is not null && change is { State: null or HaproxyServerAdmin.Ready, Weight: null }
            ? null : Unreported,
        { Admin: var state } when state != (change.State ?? state) => $"its state is {ValueText.Of(state)}",
        { UserWeight: { } weight } when weight != (change.Weight ?? weight) => $"its weight is {weight}",
        _ => null,
    };

    private Dictionary<string, ServerStateResponse?> Read()
    {
        var cluster = agent.ReadSnapshot();
        var nodes = cluster.Groups.SelectMany(static group => group.Resources)
            .Where(haproxy => haproxy.Id == resource).SelectMany(static haproxy => haproxy.Nodes)
            .Where(static on => on.State == ResourceState.Started).Select(static on => on.Node)
            .Intersect(cluster.View?.Members ?? []).ToList();
        var request = new ServerStateRequest(Guid.NewGuid().ToString("N"), resource, backend, server);
        var peers = new PeerResponses<ServerStateResponse>(nodes.Except([cluster.Node]), PeerTopics.ServerStateResponse,
            text => JsonSerializer.Deserialize(text, HaJson.Default.ServerStateResponse) is { } response
                && response.Id == request.Id ? response : null);
        agent.QueryPeers(
            PeerTopics.ServerStateRequest.Message(JsonSerializer.Serialize(request, HaJson.Default.ServerStateRequest)),
            peers, PeerTimeout);
        return nodes.ToDictionary(static node => node, node => node == cluster.Node
            ? request.Respond(agent.Request(new(ControlMethod.Haproxy)).Haproxy ?? [])
            : peers.Received.GetValueOrDefault(node));
    }
}
