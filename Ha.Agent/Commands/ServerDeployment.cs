using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Node.Control;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands;

/// <summary><c>service drain</c> and <c>service enable</c>, the steps of a deployment without a failed request.
/// </summary>
/// <param name="wait">The time limit; null returns once the cluster has accepted it.</param>
internal sealed class ServerDeployment(AgentPaths paths, ServerUse use, string reason, TimeSpan? wait)
{
    private readonly Stopwatch clock = new();
    private readonly ServiceStatus status = use.Status;
    private readonly string server = use.Name, backend = use.Backend.Name;

    private ServiceDefinition Service => use.Backend.Settings;

    // A draining server still gets its persistent clients. Disabling it lets HTTP requests finish, but closes TCP
    // connections.
    private HaproxyServerAdmin FirstState => wait is not null && Service.Mode is null or ServiceMode.Http
        ? HaproxyServerAdmin.Maintenance : HaproxyServerAdmin.Drain;

    /// <summary>The name of the server with this name or address; null if there is none.</summary>
    public static string? NameOf(ServiceStatus status, string server) => Find(status, server)?.Name;

    /// <summary>That server, followed by those with its address in all other backends.</summary>
    public static IEnumerable<ServerUse> UsesOf(ServiceStatus status, string server, IEnumerable<ServiceStatus> all)
    {
        var id = status.Service.Id;
        var named = Find(status, server) ?? throw new CommandException(
            $"{id} has no server {server}; 'ha-agent service show {id}' lists its servers", ExitCode.Refused);
        return all.SelectMany(ServerUse.In)
            .Where(other => other.Address == named.Address && other.Backend.Name != named.Backend.Name).Prepend(named);
    }

    /// <summary>Whether the agent would reject <see cref="Drain"/> in this state of the cluster.</summary>
    public bool IsIndispensable(ClusterSnapshot cluster, bool force) =>
        new ServerGuard(cluster, id => id == status.Service.Id ? status.Service : null, static _ => [])
            .Review(CommandFor(FirstState, force)).Rejection is not null;

    public int Drain(bool force)
    {
        if (wait is null) return Set(HaproxyServerAdmin.Drain, force);
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        var first = FirstState;
        clock.Start();
        if (Set(first, force) is not ExitCode.Done and var code) return code;
        Await(agent, "is still in use", (_, state) => state.Admin != first ? "the change has not arrived"
            : state.Traffic.Sessions + state.Queued is > 0 and var open ? $"{open} open" : null);
        if (first == HaproxyServerAdmin.Drain
            && Set(HaproxyServerAdmin.Maintenance, force: true) is not ExitCode.Done and var failure) return failure;
        Console.Out.WriteLine($"{Service.Id}: {server} is idle and disabled");
        return ExitCode.Done;
    }

    public int Enable()
    {
        clock.Start();
        if (Set(HaproxyServerAdmin.Ready) is var code && (code != ExitCode.Done || wait is null)) return code;
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        var checkedAfter = clock.Elapsed + DurationText.TryParse(Service.Check?.Interval ?? "2s");
        Await(agent, "is not healthy", (node, state) =>
            state.Admin != HaproxyServerAdmin.Ready ? "the change has not arrived"
            : node != (status.Health?.Node ?? node) ? null
            : Unhealthy(state) ?? (state.Check is null || clock.Elapsed >= checkedAfter ? null : "no check yet"));
        // The guard of the next drain relies on the cluster's list.
        Await(agent, "is still listed as down", (node, _) => node == (status.Health?.Node ?? node)
            && agent.ReadSnapshot().DownServers.Any(down =>
                (down.Node, down.Resource, down.Backend, down.Server) == (node, status.Resource, backend, server))
                ? "the report is pending" : null);
        Console.Out.WriteLine($"{Service.Id}: {server} is healthy and gets traffic");
        return ExitCode.Done;
    }

    private static ServerUse? Find(ServiceStatus status, string server) =>
        ServerUse.In(status).FirstOrDefault(use => use.Name == server)
        ?? ServerUse.In(status).FirstOrDefault(use => use.Server.Address == server);

    // HAProxy appends a count, as in "UP 1/3", until enough checks in a row have passed.
    private static string? Unhealthy(HaproxyServer state) =>
        state.State is HaproxyServerState.Up or HaproxyServerState.Drain or HaproxyServerState.Unchecked
        && state.Status != "NOLB" && !state.Status.Contains('/', StringComparison.Ordinal) ? null
            : $"{HaproxyText.StateOf(state)}, {state.Check?.Summarize() ?? "no check"}";

    private int Set(HaproxyServerAdmin state, bool force = false) =>
        OperatorCommands.Run(paths, CommandFor(state, force), wait);

    private OperatorCommand CommandFor(HaproxyServerAdmin state, bool force) =>
        OperatorCommands.New(CommandKind.SetServer) with
        {
            Reason = reason, Force = force,
            Server = new() { Resource = status.Resource, Backend = backend, Server = server, State = state },
        };

    /// <param name="findObstacle">What is still missing on a node; null if nothing is.</param>
    private void Await(ControlClient agent, string failure, Func<string, HaproxyServer, string?> findObstacle)
    {
        if (new ServerReports(agent, status.Resource, backend, server).Await(wait!.Value - clock.Elapsed,
                (node, report) => report?.Server is { } state ? findObstacle(node, state) : ServerReports.Unreported)
            is not { } obstacles) return;
        throw new CommandException($"after {ValueText.Duration(wait.Value)}, {server} {failure} ({obstacles}); "
            + "repeat the command to keep waiting", ExitCode.Failed);
    }
}
