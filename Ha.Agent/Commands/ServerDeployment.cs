using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands;

/// <summary><c>service drain</c> and <c>service enable</c>, the steps of a deployment without a failed request.
/// </summary>
/// <param name="given">The server's address or name.</param>
/// <param name="wait">The limit of the whole command; null returns once the cluster has accepted it.</param>
internal sealed class ServerDeployment(
    AgentPaths paths, ServiceStatus status, string given, string reason, TimeSpan? wait)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan PeerTimeout = TimeSpan.FromSeconds(2);

    private readonly Stopwatch clock = Stopwatch.StartNew();
    private readonly string server = NameOf(status, given) ?? throw new CommandException(
        $"{status.Service.Id} has no server {given}; 'ha-agent service show {status.Service.Id}' lists its servers",
        ExitCode.Refused);

    private ServiceDefinition Service => status.Service;

    /// <summary>The name of the server with this name or address; null if there is none.</summary>
    public static string? NameOf(ServiceStatus status, string server) => status.ServerNames.Contains(server) ? server
        : status.Service.Servers.Zip(status.ServerNames).FirstOrDefault(pair => pair.First.Address == server).Second;

    public int Drain(bool force)
    {
        if (ServiceRenderer.UsesOneServer(Service) && status.HasEarlierDefaults != true)
        {
            throw new CommandException(
                $"{Service.Id} uses one server at a time, so a drain would not move its clients; "
                + $"'ha-agent haproxy maint {status.Backend}/{server}' closes their connections", ExitCode.Refused);
        }

        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        if (!force && Service.Maintenance != true && Read(agent).Values.OfType<ServerStateResponse>().ToList()
            is [_, ..] reports && !reports.Exists(static report => report.HasOthersUp))
        {
            throw new CommandException($"no other server of {Service.Id} is up, so its clients would get errors; "
                + "enable another server first, or pass --force", ExitCode.Refused);
        }

        if (wait is null) return Set(HaproxyServerAdmin.Drain);
        // A draining server still gets its persistent clients. Disabling it lets HTTP requests finish, but closes TCP
        // connections.
        var isHttp = Service.Mode is null or ServiceMode.Http;
        var first = isHttp ? HaproxyServerAdmin.Maintenance : HaproxyServerAdmin.Drain;
        if (Set(first) is not ExitCode.Done and var code) return code;
        Await(agent, "is still in use", (_, state) => state.Admin != first ? "the change has not arrived"
            : state.Traffic.Sessions + state.Queued is > 0 and var open ? $"{open} open" : null);
        if (!isHttp && Set(HaproxyServerAdmin.Maintenance) is not ExitCode.Done and var failure) return failure;
        Console.Out.WriteLine($"{Service.Id}: {server} is idle and disabled");
        return ExitCode.Done;
    }

    public int Enable()
    {
        if (wait is null) return Set(HaproxyServerAdmin.Ready);
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        // HAProxy takes a server that leaves maintenance for healthy. While it drains, only its checks run.
        if (Read(agent).Values.Any(static report => report?.Server?.Admin == HaproxyServerAdmin.Maintenance)
            && Set(HaproxyServerAdmin.Drain) is not ExitCode.Done and var code) return code;
        var checkedAfter = clock.Elapsed + DurationText.TryParse(Service.Check?.Interval ?? "2s");
        Await(agent, "is not healthy, and gets no new clients", (node, state) =>
            node != (status.Health?.Node ?? node) ? null
            : Unhealthy(state) ?? (state.Check is null || clock.Elapsed >= checkedAfter ? null : "no check yet"));
        if (Set(HaproxyServerAdmin.Ready) is not ExitCode.Done and var failure) return failure;
        Await(agent, "is not enabled", static (_, state) =>
            state.Admin == HaproxyServerAdmin.Ready ? null : "the change has not arrived");
        Console.Out.WriteLine($"{Service.Id}: {server} is healthy and gets traffic");
        return ExitCode.Done;
    }

    // HAProxy appends a count, as in "DRAIN 1/3", until enough checks in a row have passed.
    private static string? Unhealthy(HaproxyServer state) =>
        state.State is HaproxyServerState.Up or HaproxyServerState.Drain or HaproxyServerState.Unchecked
        && !state.Status.Contains('/', StringComparison.Ordinal) ? null
            : $"{HaproxyText.StateOf(state)}, {state.Check?.Summarize() ?? "no check"}";

    private int Set(HaproxyServerAdmin state) => OperatorCommands.Run(paths,
        OperatorCommands.New(CommandKind.SetServer) with
        {
            Reason = reason,
            Server = new() { Resource = status.Resource, Backend = status.Backend, Server = server, State = state },
        }, wait);

    /// <param name="findObstacle">What is still missing on a node; null if nothing is.</param>
    private void Await(ControlClient agent, string failure, Func<string, HaproxyServer, string?> findObstacle)
    {
        while (true)
        {
            List<string> obstacles =
            [
                .. from report in Read(agent)
                   let obstacle = report.Value?.Server is { } state ? findObstacle(report.Key, state)
                       : "the server is not reported; that needs a responding HAProxy and version 0.3.0"
                   where obstacle is not null
                   select $"{report.Key}: {obstacle}",
            ];
            if (obstacles.Count == 0) return;
            if (clock.Elapsed >= wait)
            {
                throw new CommandException($"after {ValueText.Duration(wait.Value)}, {server} {failure} "
                    + $"({string.Join("; ", obstacles)}); repeat the command to keep waiting", ExitCode.Failed);
            }

            Thread.Sleep(PollInterval);
        }
    }

    // The reports of the online nodes that run the service's HAProxy; null for one that does not respond.
    private Dictionary<string, ServerStateResponse?> Read(ControlClient agent)
    {
        var cluster = agent.ReadSnapshot();
        var nodes = cluster.Groups.SelectMany(static group => group.Resources)
            .Where(resource => resource.Id == status.Resource).SelectMany(static resource => resource.Nodes)
            .Where(static on => on.State == ResourceState.Started).Select(static on => on.Node)
            .Intersect(cluster.View?.Members ?? []).ToList();
        var request = new ServerStateRequest(Guid.NewGuid().ToString("N"), status.Resource, status.Backend, server);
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
